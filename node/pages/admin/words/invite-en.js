/** The texts of the event-day screen in English. */
import { count, counted } from "../../shared/words.js";

export default {
  noHunt: "Publish the hunt before you add teams.",
  needsJoin: "Nobody can join this hunt, so it cannot have teams. Turn on joining first.",
  noList: "The list of teams is not being updated. Ask your administrator to check the server.",
  noPlace: (/** @type {string} */ name) =>
    `The hunt has no place left for “${name}”. Raise its player limit in the editor, then add the remaining teams.`,
  tooFewPlaces: (/** @type {number} */ max, /** @type {number} */ needed) =>
    `The hunt has ${counted(max, "place", "places")}, but would need ${count(needed)}. Raise its player limit in the editor, or add fewer teams.`,
  ambiguous: (/** @type {string} */ name) => `Several teams are called “${name}”. Rename one of them first.`,
  tooManyNames: (/** @type {number} */ max) => `Add at most ${count(max)} teams at a time.`,
  emptyName: "Every team needs a name.",
  oddName: (/** @type {string} */ name) => `“${name}” contains a character that names cannot have. Type it again.`,
  longName: (/** @type {string} */ name, /** @type {number} */ max) =>
    `“${name}” is too long. A name has at most ${count(max)} characters.`,
  repeatedName: (/** @type {string} */ name) => `“${name}” is listed twice.`,

  sections: "Event day",
  invite: "Invite",
  progress: "Progress",
  reveal: "Reveal",
  winners: "Winners",
  export: "Export",
  announce: "Message",
  pause: "Pause",
  isPaused: "Hunt paused. Nobody can find anything until you resume it.",
  resumeHelp: "The hunt resumes for everyone at once, in a moment. A frozen leaderboard stays frozen.",
  extend: "Postpone its times by the length of the pause",
  frozenHelp: (/** @type {string} */ time) =>
    `The public leaderboard has been frozen since ${time}. Only you see the live results, until you show them under Reveal.`,
  revoked:
    "Your organiser link has been replaced or revoked, so you can no longer run this hunt. Ask the person who sent it for a new link.",

  placeholder: "Nobody can join yet, because the hunt has no stations. Add them in the editor, and publish.",
  over: (/** @type {string} */ time) =>
    `The hunt has ended (${time}), so nobody can play. To run it again, set a later end in the editor.`,
  early: (/** @type {string} */ time) => `Players can join now. Play begins later: ${time}.`,
  openEditor: "Open the editor",
  notActive: "Your latest changes take effect in a moment.",
  noJoin:
    "Nobody can join on the player page, because joining is turned off. Leave it off only if your players use an app of your own.",
  turnOn: "Turn on joining",
  isOn: "Joining turned on.",
  joinOpen: "Anyone who has this link or scans its QR code can join.",
  cardsOnly: "Only teams with a card can play. Nobody can join with a link.",
  placesTaken: (/** @type {number} */ taken, /** @type {number} */ max) =>
    `Places taken: ${count(taken)} of ${count(max)}.`,
  full: (/** @type {number} */ max) =>
    `The hunt is full (${counted(max, "place", "places")}), so nobody else can join.`,
  askForMore: "For more places, ask the person who sent you your organiser link.",
  raise: "Raise the limit",
  limit: "Most players or teams",
  quota: (/** @type {number} */ max) => `Your organiser link allows up to ${count(max)}.`,
  isRaised: "Limit raised.",
  huntCode: "Hunt code:",
  qrCodeOf: (/** @type {string} */ link) => `QR code: ${link}`,
  share: "Share",
  copy: "Copy link",
  copied: "Link copied.",
  notCopied: "The browser did not allow copying. Select the link and copy it yourself.",

  teams: "Teams",
  teamCards: "Team cards",
  teamsHelp: "Give each team its card. Every phone that scans it plays for that team.",
  tooManyTeams: (/** @type {number} */ max) =>
    `The hunt has more than ${count(max)} players. For a card, open the player under Progress.`,
  namesake: (/** @type {string} */ name) =>
    `A player has also chosen the name “${name}”. They are not your team, and get no card.`,
  showNamesake: "Rename or ban this player",
  addTeams: "Add teams",
  teamNames: "Team names, one per line",
  addTeamsHelp: "You can paste a column from a spreadsheet. Teams that exist already keep their cards.",
  listing: "Checking which teams exist. This can take a minute; keep this page open.",
  creating: (/** @type {number} */ done, /** @type {number} */ all) =>
    `Creating teams: ${count(done)} of ${count(all)}. Keep this page open.`,
  starting: "The cards are ready in a moment, once the changes have taken effect.",
  unspread: (/** @type {number} */ teams) =>
    `Teams without a starting station: ${count(teams)}. Spread them out, so that they do not start at the same one.`,
  spread: "Spread the teams",
  startsFull: (/** @type {number} */ max) =>
    `Only ${count(max)} teams can be given a starting station. The others start at a random one.`,
  startsAt: (/** @type {string} */ station) => `Starts at: ${station}`,
  showAll: (/** @type {number} */ teams) => `Show all ${count(teams)}`,
  showFewer: "Show fewer",
  card: "Card",
  cardOf: (/** @type {string} */ name) => `Card: ${name}`,
  cardOrPhone: "Card or lost phone",
  cardHelp: "Every phone that scans this code plays under this name.",
  cardLink: "The card's link",
  lostCard: "Replace a lost card",
  replaceTitle: (/** @type {string} */ name) => `Replace the card: ${name}`,
  replace: "Replace card",
  replaceHelp:
    "Use this for a lost card or phone. The old card stops working, and all phones are signed out until they scan the new one. Points and finds are kept.",
  isReplaced: "This is the new card. Each phone must scan it.",

  print: "Print",
  back: "Back",
  poster: "Poster",
  printPoster: "Print poster",
  posterHelp: "Anyone who sees the poster can join. It fits A4 and Letter paper.",
  printTeamCards: "Print team cards",
  teamSheetHelp:
    "Cut along the dashed lines. Anyone who sees a card can play for its team. Printing again gives the same cards.",
  preparing: "Preparing the cards…",
  codeCards: "Station cards",
  codeCardsHelp: (/** @type {number} */ stations) =>
    `Stations with a code: ${count(stations)}. Put up a card at each, for players to scan.`,
  printCodeCards: "Print station cards",
  codeSheetHelp:
    "Cut along the dashed lines. A card has a number instead of its station's name if not all players know that name from the start.",
  keyTitle: "Where each card goes",
  keyHelp: "Keep this page to yourself: it has all the codes.",

  nobodyYet: "Nobody has joined yet.",
  invitePlayers: "Invite players",
  leadersOnly: "These are the leaders. Search to find anyone else.",
  searching: "Searching…",
  byRank: "By rank",
  byWait: "Longest without a find",
  stuckCount: (/** @type {number} */ stuck, /** @type {number} */ minutes) =>
    `${count(stuck)} without a find for ${count(minutes)} minutes or more`,
  stuck: "stuck?",
  finished: "finished",
  foundOf: (/** @type {number} */ found, /** @type {number} */ all) => `${count(found)} of ${count(all)} found`,
  lastFind: (/** @type {string} */ time) => `last find ${time}`,
  justNow: "just now",
  wrongTries: (/** @type {number} */ tries) => `${counted(tries, "wrong try", "wrong tries")}`,
  lookingFor: (/** @type {string} */ stations) => `Looking for: ${stations}`,
  manyOpen: (/** @type {number} */ stations) => `${count(stations)} stations to choose from`,
  nothingOpen: "No station is open to them at the moment.",
  previous: "Previous",
  next: "Next",
  rows: (/** @type {number} */ first, /** @type {number} */ last, /** @type {number} */ all) =>
    `${count(first)}–${count(last)} of ${count(all)}`,
  sought: "Looking for",
  solution: "Solution",
  unbanFull: "Their place has been taken, and the hunt is full. Raise the limit under Invite, then unban them.",
};
