/** The texts of the editor's timer, timed stations and divisions in German. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./timing-en.js").default} */
export default {
  moreRules: "Zeitnahme, tägliche Stationen und Wertungsgruppen",
  unitOf: (label) => `Einheit: ${label}`,
  units: { seconds: "Sekunden", minutes: "Minuten", hours: "Stunden", days: "Tage" },

  timer: "Zeitnahme",
  useTimer: "Die Zeit jeder Person oder jedes Teams messen",
  timerHelp: "Alle haben ihre eigene Uhr, vom Start bis zum Ziel. Bei gleichen Punkten gewinnt die kürzere Zeit.",
  timerOff: "Die Zeitnahme ist aus.",
  roles: { start: "Startet die Zeit", finish: "Stoppt die Zeit" },
  roleHelps: {
    start: "Der Start gibt keine Punkte, und vor ihm ist nichts anderes zu sehen.",
    finish: "Wer das Ziel findet, beendet sein Spiel. Spätere Funde zählen nicht.",
  },
  cards: {
    start: { title: "Start", hint: "Scanne die Startkarte, wenn du bereit bist." },
    finish: { title: "Ziel", hint: "Scanne die Zielkarte, um die Uhr anzuhalten." },
  },
  firstFind: "Der erste Fund",
  newCard: "Eine neue Karte mit QR-Code",
  limit: "Zeitlimit",
  noLimit: "Leer: Es gibt keine Strafpunkte.",
  penalty: "Strafpunkte je Minute",
  penaltyHelp: "So viel kostet jede angefangene Minute über dem Zeitlimit.",
  finishPoints: "Punkte für das Ziel",
  finishHelp: "Strafpunkte werden von diesen Punkten abgezogen.",
  giveFinish: (points) => `Dem Ziel ${counted(points, "Punkt", "Punkte")} geben`,
  cutoff: "Höchstzeit",
  cutoffHelp: "Nach dieser Zeit zählen weder Funde noch das Ziel.",
  noCutoff: "Leer: Es gibt keine.",
  ties: { first: "Die kürzere Zeit gewinnt", shared: "Gleicher Platz, unabhängig von der Zeit" },
  clock: "Uhr für die Zeitnahme und die Grenze der Versuche",

  more: "Zeiten, Preis und Reihenfolge",
  moreOfRole: "Weitere Einstellungen",
  schedule: "Öffnungszeiten",
  opens: "Öffnet",
  opensAt: (time) => `Öffnet ${time}`,
  closes: "Schließt",
  staysOpen: "Leer: Eine Station bleibt bis zum Ende der Schatzsuche offen.",
  leavesRoute: "Eine Station mit eigenen Zeiten gehört nicht zur Route.",
  decay: "Die Punkte sinken mit der Zeit",
  decayHelp: "Ab der Öffnung der Station, sonst ab dem Beginn der Schatzsuche.",
  decayPoints: "Punktabzug",
  decayPeriod: "Alle",
  decayFloor: "Mindestpunkte",
  decayDelay: "Zusatzzeit mit vollen Punkten",
  tipDelay: (number) => `Wartezeit für Tipp ${number} ab Öffnung`,
  addOthers: (number) => `${count(number)} weitere auf einmal hinzufügen`,
  howMany: "Nötig sind",
  allOf: "Alle davon",
  anyOf: (number) => `Mindestens ${number} davon`,

  daily: "Jeden Tag eine Station",
  dailyHelp:
    "Gibt jeder Station einen Tag, in der Reihenfolge deiner Liste. Ein Finale, das erst nach anderen Stationen öffnet, bekommt nur einen, wenn es schon Öffnungszeiten hat.",
  replacesRoute: "Das ersetzt die Route.",
  firstDay: "Erster Tag und Uhrzeit",
  dailyClose: "Jede schließt um",
  setDaily: "Zeiten der Stationen setzen",
  dailySet: (first, last) => `Die erste Station öffnet am ${first}, die letzte am ${last}.`,

  divisions: "Wertungsgruppen",
  useDivisions: "Auch nach Wertungsgruppen werten",
  divisionsHelp:
    "Etwa Altersklassen oder Abteilungen. Man wählt seine beim Beitreten, und jede bekommt ihr eigenes Podest.",
  division: (number) => `Wertungsgruppe ${number}`,
  addDivision: "Wertungsgruppe hinzufügen",
  removeDivision: (number) => `Wertungsgruppe ${number} entfernen`,
};
