/** The texts of the result, the ranking and the solutions in German. */
import { count } from "../../shared/words.js";

/** @type {typeof import("./result-en.js").default} */
export default {
  wellPlayed: "Gut gespielt!",
  wellPlayedBy: (name) => `Gut gespielt, ${name}!`,
  late: "Wir warten auf Telefone ohne Empfang …",
  counting: "Der Endstand wird ausgezählt …",
  bigScreen: "Alle Augen auf die Leinwand!",
  ready: "Das Ergebnis steht fest.",
  show: "Mein Ergebnis zeigen",
  showTeam: "Unser Ergebnis zeigen",
  solved: (solved, all) => `${count(solved)} von ${count(all)} gelöst`,

  solutions: "Lösungen",
  solution: "Lösung",
  yourAnswer: "Deine Antwort:",
  noQuestions: "Diese Schatzsuche hatte keine Fragen.",
  noSolutions: "Die Lösungen konnten nicht geladen werden.",
  retry: "Noch einmal versuchen",
  outcomes: { solved: "Gelöst", missed: "Nicht gelöst", skipped: "Ausgelassen" },

  stationsSolved: "gelöst",
  rankSoFar: "Platz bisher",
  comesAtEnd: "Das Ergebnis kommt am Ende der Schatzsuche.",
  timeIsUp: "Die Zeit ist um",

  allDivisions: "Alle Wertungsgruppen",
  rankIn: (rank, division) => `Platz ${rank} in „${division}“`,
  noPoints: "Hier hat noch niemand Punkte.",
  unlisted: (count) => `Nur die besten ${count} haben einen Platz`,
};
