/** The texts of the result, the ranking and the solutions in French. */
import { count, counted } from "../../shared/words.js";

/** @type {typeof import("./result-en.js").default} */
export default {
  wellPlayed: "Bien joué\u202f!",
  wellPlayedBy: (name) => `Bien joué, ${name}\u202f!`,
  late: "En attente des téléphones sans réseau…",
  counting: "Calcul des scores définitifs…",
  bigScreen: "Tous les yeux sur le grand écran\u202f!",
  ready: "Le résultat est prêt.",
  show: "Voir mon résultat",
  showTeam: "Voir notre résultat",
  solved: (solved, all) => `${counted(solved, "résolue", "résolues")} sur ${count(all)}`,

  solutions: "Solutions",
  solution: "Solution",
  yourAnswer: "Votre réponse\u00a0:",
  noQuestions: "Cette chasse n’avait pas de questions.",
  noSolutions: "Impossible de charger les solutions.",
  retry: "Réessayer",
  outcomes: { solved: "Résolue", missed: "Manquée", skipped: "Passée" },

  stationsSolved: "résolues",
  rankSoFar: "rang provisoire",
  comesAtEnd: "Le résultat viendra à la fin de la chasse.",
  timeIsUp: "Le temps est écoulé",

  allDivisions: "Toutes les catégories",
  rankIn: (rank, division) => `Rang ${rank} en «\u00a0${division}\u00a0»`,
  noPoints: "Personne n’a encore de points ici.",
  unlisted: (count) => `Seuls les ${count} premiers ont un rang`,
};
