/** The texts for helping teams, removing one, and starting a hunt, in English. */
import { count, counted } from "../../../shared/words.js";

export default {
  by: { team: "By team", player: "By player", station: "By station" },
  stations: "Stations",
  retired: "removed",
  held: {
    found: (/** @type {string} */ number) => `${number} found`,
    skipped: (/** @type {string} */ number) => `${number} skipped`,
    failed: (/** @type {string} */ number) => `${number} out of tries`,
  },
  givenUp: (/** @type {number} */ stations) => `${count(stations)} failed`,
  skipped: (/** @type {number} */ stations) => `${count(stations)} skipped`,
  lastSeen: (/** @type {string} */ when) => `last seen ${when}`,
  notSeen: "not seen yet",
  wrongAnswers: "Wrong answers",
  andMore: (/** @type {number} */ others) => `and ${count(others)} more`,
  moreAnswers: (/** @type {number} */ left) => `Show more answers (${count(left)} left)`,
  firstAnswers: (/** @type {number} */ max) => `Only the first ${count(max)} wrong answers are listed.`,
  answersFull: "The storage for wrong answers is full, so newer ones may be missing from this list.",
  notKept: "This hunt does not keep wrong answers. If it does, players are told that you can see them.",
  keep: "Keep wrong answers",
  isKeeping: "Wrong answers will be listed from now on.",

  accept: "Accept this answer",
  accepted: "accepted",
  willGrant: (/** @type {number} */ players) =>
    `Those who gave it get the station's points now, even after a skip. This affects ${counted(players, "team or player", "teams or players")}.`,
  othersToo: "Those whose answer becomes right with it get the points too.",
  addsInterval: (/** @type {string} */ from, /** @type {string} */ to) =>
    `Because of the station's tolerance, every number from ${from} to ${to} becomes right.`,
  addsTolerance: (/** @type {string} */ tolerance) =>
    `Because of the station's tolerance, numbers within ${tolerance} of it become right too.`,
  prizeHelp: "A prize goes only to those who claim it, so they have to send this answer again.",
  answerAgain: "Those who gave it have to send it again.",
  obstacles: {
    full: (/** @type {number} */ max) =>
      `The station has ${count(max)} answers already, so this one cannot be added. Remove one in the editor.`,
    cut: () => "This answer is too long to be stored in full, so it cannot be added. Type it in the editor.",
    noChoice: () => "This is no longer one of the choices, so it cannot be added.",
    noQuestion: () => "This station no longer asks a question, so no answer can be added.",
  },
  acceptedReason: "answer accepted",
  isAccepted: "Answer accepted. It takes effect in a moment.",
  areGranted: (/** @type {number} */ players) => `${counted(players, "find", "finds")} counted.`,
  choices: "Answers given",
  remedies: "What to do with this answer",
  replace: "Replace the solution",
  stopsBeingRight: (/** @type {string} */ answers) => `No longer right: ${answers}`,
  staysRight: (/** @type {string} */ answers) => `Still right as well: ${answers}`,
  staysWrong: "It stays wrong for everyone else.",
  takeBack: {
    team: (/** @type {number} */ teams) => `Take back the points of ${counted(teams, "team", "teams")}`,
    player: (/** @type {number} */ players) => `Take back the points of ${counted(players, "player", "players")}`,
  },
  reopens: "The question reopens for them.",
  takeBackHelp: "They gave the old solution. This cannot be undone.",
  awaitingSolution: "Waiting for the new solution to take effect. Keep this page open.",
  replacedReason: "solution replaced",
  isReplaced: "Solution replaced.",
  areTakenBack: (/** @type {number} */ finds) => `${counted(finds, "find", "finds")} taken back.`,

  arrivedLate: (/** @type {number} */ answers) => `${counted(answers, "answer", "answers")} arrived too late`,
  lateHelp:
    "They count only if you say so. The phones report that they were given before the end, but a phone can misreport the time.",
  firstLateAnswers: (/** @type {number} */ max) => `Only the first ${count(max)} late answers are listed.`,
  right: "right",
  wrong: "wrong",
  counted: "counted",
  countRight: (/** @type {number} */ answers) => `Count the ${count(answers)} right answers`,
  rightAnswers: (/** @type {number} */ answers) => `${count(answers)} right answers`,
  lateCountHelp:
    "Each earns its station's points, less what tips and earlier wrong answers cost. The ranking can change.",
  lateReason: "answer arrived late",

  teamsReady: (/** @type {number} */ ready, /** @type {number} */ all) =>
    `${count(ready)} of ${counted(all, "team", "teams")} ready`,
  readyHelp: "A team is ready once one of its phones has opened the hunt.",
  ready: "Ready:",
  notReady: "Not ready:",
  showLobby: "Show the lobby",
  scanYourCard: "Scan your team's card to join in.",
  allReady: "Everyone is here!",

  tried: "Wrong answers:",
  count: "Count as found",
  countHelp: "They get the station's points, less any tips, and move on. You can void this find later.",
  isCounted: (/** @type {string} */ station, /** @type {number} */ points) =>
    `${station} counts as found: ${counted(points, "point", "points")}.`,
  skip: { team: "Skip for this team", player: "Skip for this player" },
  skipHelp: "They get no points for the station, and move on. You can void this, or count it as found, later.",
  isSkipped: (/** @type {string} */ station) => `${station} is skipped.`,
  otherStations: (/** @type {number} */ stations) => `Hidden or later stations (${count(stations)})`,

  remove: { team: "Remove team", player: "Remove player" },
  removeHelp:
    "They leave the leaderboard, Progress and the workbook. Their name is erased, and their card stops working.",
  keepsPrizes: "Their prizes stay taken. To offer them again, void those wins first.",
  removedReason: "removed",
  isRemoved: { team: "Team removed.", player: "Player removed." },

  lobby: "in the lobby",
  startsAt: (/** @type {string} */ time) => `starts ${time}`,
  startsIn: (/** @type {string} */ time) => `starts in ${time}`,
  start: "Start now",
  startTitle: "Start the hunt now?",
  startHelp: "After a short countdown, the hunt opens on all phones at the same moment.",
  wasPlanned: (/** @type {string} */ time) => `It was set to start later (${time}).`,
  moveAll: "Move the end, the freeze and the stations' times by as much",
  endStays: (/** @type {string} */ time) => `End: ${time}, as before.`,
  endMoves: (/** @type {string} */ time) => `End: about ${time}.`,
  isStarting: "The countdown has begun.",
  waitAgain: "Let the new players wait in a lobby until I press Start now",
  isWaiting: "The hunt is ready for new players, and waits for Start now.",
  noLobby: "The results are deleted, but the lobby could not be set. Set the start in the editor.",
};
