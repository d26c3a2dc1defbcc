/** The texts of the result, the ranking and the solutions in English. */
import { count } from "../../shared/words.js";

export default {
  wellPlayed: "Well played!",
  wellPlayedBy: (/** @type {string} */ name) => `Well played, ${name}!`,
  late: "Waiting for phones without a signal…",
  counting: "Counting the final scores…",
  bigScreen: "Eyes on the big screen!",
  ready: "The result is ready.",
  show: "Show my result",
  showTeam: "Show our result",
  solved: (/** @type {number} */ solved, /** @type {number} */ all) => `${count(solved)} of ${count(all)} solved`,

  solutions: "Solutions",
  solution: "Solution",
  yourAnswer: "Your answer:",
  noQuestions: "This hunt had no questions.",
  noSolutions: "The solutions could not be loaded.",
  retry: "Try again",
  outcomes: { solved: "Solved", missed: "Missed", skipped: "Skipped" },

  stationsSolved: "solved",
  rankSoFar: "rank so far",
  comesAtEnd: "The result comes when the hunt ends.",
  timeIsUp: "Time is up",

  allDivisions: "All divisions",
  rankIn: (/** @type {string} */ rank, /** @type {string} */ division) => `Rank ${rank} in ${division}`,
  noPoints: "Nobody has points here yet.",
  unlisted: (/** @type {string} */ count) => `Only the best ${count} have a rank`,
};
