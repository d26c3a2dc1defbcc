/** The texts for running a hunt again and duplicating it in English. */

export default {
  runAgain: "Run again",
  help: "Use this hunt with another class or group. Download the results above first.",
  kept: "The stations, pictures, links, hunt code and printed station cards stay the same.",
  deleted: "All players, teams and scores are deleted. Team cards stop working, so create and print teams again.",
  endStays: (/** @type {string} */ time) => `The times stay until you publish new ones. The end is set to ${time}.`,
  staysClosed: "Joining stays closed until you open it.",
  confirmTitle: "Delete the results and run again?",
  confirmHelp: "All players, teams, scores and prize winners are deleted, and everyone has to join again.",
  notOver: "The hunt has not ended. Players may still be out looking.",
  exported: "I have downloaded the results, or do not need them",
  started: "The hunt is ready for new players.",
  startedNeedsTimes: "The results are deleted. Set new times and publish them, so that new players can start.",
  busy: "The hunt was changed or run again a moment ago. Try again in a few minutes.",
  full: "The server has no room for another run at the moment. Try again later, or ask the administrator.",
  reopenTitle: "Reopen the hunt?",
  reopenHelp:
    "The hunt has ended. If you publish, its results are no longer final, and its players keep their scores and can play on.",
  runAgainInstead: "For new players, run it again instead",
  duplicate: "Duplicate",
  duplicateTitle: (/** @type {string} */ title) => `Duplicate: ${title}`,
  duplicateHelp:
    "This publishes a second hunt with the same stations, pictures and times. It has no players and no organiser link, and gets its own links and hunt code.",
  duplicateCodes:
    "Station codes and answers stay the same. Printed QR codes open only the original, so print new cards for the copy.",
  copyName: "Name of the copy",
  copyOf: (/** @type {string} */ title) => `${title} (copy)`,
  pictureFailed: "A picture could not be downloaded. Try again.",
  duplicated: "The copy is published. Check its times.",
};
