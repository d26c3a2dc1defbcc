/** The texts of the editor's preview, in English. */
import { counted } from "../../../shared/words.js";

export default {
  title: "Preview",
  phone: "The player's phone",
  loading: "Loading…",
  retry: "Try again",
  tooLong: "A preview ends after 1,000 attempts and reactions. Start again.",
  team: (/** @type {number} */ number) => `Team ${number}`,
  player: (/** @type {number} */ number) => `Player ${number}`,
  standAt: "Pretend to stand at",
  away: "No station",
  real: "My real position",
  openNow: "Open now",
  others: "Other stations",
  scan: "Scan its code",
  tap: "Tap its place",
  code: (/** @type {string} */ text) => `Code: ${text}`,
  answer: (/** @type {string} */ text) => `Answer: ${text}`,
  restart: "Start again",
  nextTeam: "Try another team",
  skipTo: (/** @type {string} */ time) => `Skip to ${time}`,
  skipToEnd: "Skip to the end",
  skips: {
    drop: "Skip to the next fall in points",
    limit: "Skip past the time limit",
    cutoff: "Skip past the cut-off",
  },
  receive: (/** @type {number} */ number) => `Receive ${counted(number, "reaction", "reactions")}`,
  nothingKept: "You play the draft alone. Nothing is saved, and the real players and prizes are not affected.",
  clock: (/** @type {string} */ time) => `The preview has its own clock: ${time}.`,
  noLimits: "The limits on attempts and speed are off here, and you win prizes at once.",
};
