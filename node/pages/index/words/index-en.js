/** The texts of the start page in English. */

export default {
  what: "Live treasure hunts: go to where a treasure is hidden, and Cairn tells you what you have found.",
  none: "No public hunts. If you were invited to one, open its link.",
  silent: "Cannot reach the server. Try again in a moment.",
  play: "Play",
  screen: "Big screen",
  admin: "For organisers",
  api: "API",
  lobby: "Starts soon",
  phases: { early: "Not open yet", open: "Open", paused: "Paused", over: "Ended" },
  opens: (/** @type {string} */ time) => `Opens ${time}`,
};
