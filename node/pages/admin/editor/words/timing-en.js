/** The texts of the editor's timer, timed stations and divisions in English. */
import { count, counted } from "../../../shared/words.js";

export default {
  moreRules: "Timer, daily stations and divisions",
  unitOf: (/** @type {string} */ label) => `Unit: ${label}`,
  units: { seconds: "seconds", minutes: "minutes", hours: "hours", days: "days" },

  timer: "Timer",
  useTimer: "Time each player or team",
  timerHelp: "Each has their own clock, from start to finish. With equal points, the shorter time wins.",
  timerOff: "The timer is off.",
  roles: { start: "Starts the timer", finish: "Stops the timer" },
  roleHelps: {
    start: "The start gives no points, and players see nothing else before it.",
    finish: "The finish ends play for whoever finds it. Later finds do not count.",
  },
  cards: {
    start: { title: "Start", hint: "Scan the start card when you are ready." },
    finish: { title: "Finish", hint: "Scan the finish card to stop the clock." },
  },
  firstFind: "The first find",
  newCard: "A new card with a QR code",
  limit: "Time limit",
  noLimit: "Empty: there is no penalty.",
  penalty: "Penalty per minute",
  penaltyHelp: "The points that each started minute over the limit costs.",
  finishPoints: "Points for finishing",
  finishHelp: "Any penalty comes out of these points.",
  giveFinish: (/** @type {number} */ points) => `Give the finish ${counted(points, "point", "points")}`,
  cutoff: "Cut-off",
  cutoffHelp: "After this time, neither finds nor the finish count.",
  noCutoff: "Empty: there is none.",
  ties: { first: "The shorter time wins", shared: "They share the rank, whatever their times" },
  clock: "Clock for the timer and the limit on guesses",

  more: "Times, prize and order",
  moreOfRole: "More settings",
  schedule: "Opening times",
  opens: "Opens",
  opensAt: (/** @type {string} */ time) => `Opens ${time}`,
  closes: "Closes",
  staysOpen: "Empty: a station stays open until the hunt ends.",
  leavesRoute: "A station with its own times is off the route.",
  decay: "Points fall over time",
  decayHelp: "From when the station opens, or else from the start of the hunt.",
  decayPoints: "Points lost",
  decayPeriod: "Every",
  decayFloor: "Lowest points",
  decayDelay: "Extra time at full points",
  tipDelay: (/** @type {number} */ number) => `Wait for tip ${number} after the opening`,
  addOthers: (/** @type {number} */ number) => `Add ${count(number)} more at once`,
  howMany: "Players need",
  allOf: "All of these",
  anyOf: (/** @type {number} */ number) => `Any ${number} of these`,

  daily: "One station each day",
  dailyHelp:
    "Gives each station a day, in the order of your list. A finale that opens after other stations gets one only if it already has opening times.",
  replacesRoute: "This replaces the route.",
  firstDay: "First day and time",
  dailyClose: "Each closes at",
  setDaily: "Set the stations' times",
  dailySet: (/** @type {string} */ first, /** @type {string} */ last) =>
    `The first station opens on ${first}, and the last on ${last}.`,

  divisions: "Divisions",
  useDivisions: "Also rank by division",
  divisionsHelp:
    "Such as age groups or departments. Players choose theirs when they join, and each gets its own podium.",
  division: (/** @type {number} */ number) => `Division ${number}`,
  addDivision: "Add a division",
  removeDivision: (/** @type {number} */ number) => `Remove division ${number}`,
};
