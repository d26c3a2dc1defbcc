/** The texts of the start page in English. */
import { counted } from "../../shared/words.js";

export default {
  tagline: "Turn any place into a treasure hunt.",
  what: "Riddles, maps and a live leaderboard on every phone. No app, no account.",
  silent: "Cannot reach the server. Try again in a moment.",
  play: "Play",
  resume: "Continue",
  code: "Enter code",
  results: "Results",
  screen: "Big screen",
  admin: "For organisers",
  lobby: "Starts soon",
  phases: { early: "Not open yet", open: "Open", paused: "Paused", over: "Ended" },
  opens: (/** @type {string} */ time) => `Opens ${time}`,
  needsCode: "Needs the organiser’s code",
  joinClosed: "Joining is closed",
  full: "All places are taken",
  noJoin: "Played in another app",

  invited: "Have an invitation?",
  invitation: "Link or code",
  go: "Open",
  finder: {
    unreadable: "That is neither a hunt’s link nor a code. Paste the whole link from your invitation.",
    unknownLink: "Hunt not found. Check that the link is complete.",
    elsewhere: "This link leads to another address. Open it there:",
    needsLink: "Code not recognised. Check each character, or use the link from your invitation.",
    wrongOrListed: "Code not recognised. Check each character, or choose the hunt that it is for:",
    tooMany: "Too many wrong codes have been entered. Try again in a minute, or scan the QR code.",
    whichHunt: "Which hunt is this code for?",
  },
  own: "Run your own",
  ownHelp: "Start from a template or a spreadsheet.",
  create: "Create a hunt",

  nodes: (/** @type {number} */ all) => counted(all, "node", "nodes"),
  nodesUp: (/** @type {number} */ up, /** @type {number} */ all) => `${up} of ${all} nodes up`,
  health: { healthy: "healthy", degraded: "degraded", down: "cluster down" },
  checking: "Checking the cluster…",
  unreachable: "No node responds",
};
