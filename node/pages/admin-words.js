/** What the organiser reads. Both tables have the same keys; a text with a gap is a function. */
import { titleOf } from "./names.js";
import { choose, count, counted, language } from "./words.js";

/** @typedef {Record<string, string>} Names What has no name here is shown as it is. */

const en = {
  parts: "Main navigation",
  hunts: "Hunts",
  cluster: "Cluster",
  signIn: "Sign in",
  signOut: "Sign out",
  signOutHelp: (/** @type {number} */ drafts) =>
    `Signing out discards ${counted(drafts, "unpublished draft", "unpublished drafts")}, because drafts contain secret codes.`,
  signInHelp: "Enter this cluster's admin token. It is kept until you close the tab.",
  token: "Token",
  yourName: "Your name, for the audit trail (optional)",
  wrongToken: "Incorrect admin token.",
  refused: "Request failed:",
  undo: "Undo",
  undone: "Change undone.",
  cancel: "Cancel",
  close: "Close",
  reason: "Reason (optional)",
  noWayBack: "This cannot be undone.",
  nothing: "not set",
  none: "none",

  figures: "Live statistics",
  claimsPerSecond: "Claims per second",
  boardsLate: "Leaderboard lag",
  nodes: "Nodes",
  backup: "Last backup",

  phases: { early: "not open yet", open: "open", paused: "paused", over: "ended" },
  since: (/** @type {string} */ time) => `since ${time}`,
  opens: (/** @type {string} */ time) => `opens ${time}`,
  freezes: (/** @type {string} */ time) => `leaderboard freezes ${time}`,
  closes: (/** @type {string} */ time) => `closes ${time}`,
  treasureCount: (/** @type {number} */ treasures) => counted(treasures, "treasure", "treasures"),
  noHunts: "No hunts yet.",
  newHunt: "New hunt",
  edit: "Edit",
  continueNewHunt: "Continue new hunt",
  continueDraft: "Continue draft",
  unlisted: "unlisted",
  screen: "Big screen",
  screenWithCode: "Big screen with hunt code",
  play: "Player page",
  noSuchHunt: "Hunt not found.",

  state: "Status",
  pause: "Pause",
  pauseHelp: "While the hunt is paused, nobody can find anything. Existing finds are kept.",
  isPaused: "Hunt paused.",
  resume: "Resume",
  resumeExtend: "Resume and extend",
  resumeHelp:
    "The hunt resumes for everyone at once, within two leaderboard updates. Extending postpones its times by the length of the pause. A frozen leaderboard stays frozen.",
  goesOn: "Hunt resumed.",
  message: "Announcement",
  messageLabel: "Shown on all phones and screens",
  messageExample: "Storm: come back to the tent",
  tell: "Send",
  untell: "Remove",
  isTold: "Announcement sent.",
  isUntold: "Announcement removed.",

  frozen: "leaderboard frozen",
  frozenHelp: (/** @type {string} */ time) =>
    `The public leaderboard has been frozen since ${time}. Only you see the live results here. To reveal them, remove frozen_at from the hunt file and publish it.`,
  revealing: "The public leaderboard is still frozen. It is revealed when the new version takes effect.",

  joining: "Joining",
  joinClosed: "joining closed",
  joinOpenHelp: "Anyone with the hunt code can join.",
  joinClosedHelp: "Nobody else can join. Players who have joined keep playing.",
  playLink: "Link for players",
  playLinkWithCode: "Link for players, with the hunt code",
  onlyThisMachine:
    "These links work only on this computer. Open this page at the server's public address for links that work on phones.",
  needsHttps:
    "This address uses plain HTTP, so phones cannot share their position with the player page. Serve Cairn over HTTPS.",
  closeJoining: "Close joining",
  reopenJoining: "Reopen joining",
  isClosed: "Joining closed.",
  isReopened: "Joining reopened.",
  banPeriod: "Ban by join time",
  banPeriodHelp:
    "Bans everyone who joined in this period, honest players included. They can only be unbanned one by one.",
  joinedFrom: "Joined from",
  joinedTo: "Joined before",
  badPeriod: "The period must end after it begins.",
  countPlayers: "Count players",
  wouldBan: (/** @type {number} */ players) => `This would ban ${counted(players, "player", "players")}.`,
  banCount: (/** @type {number} */ players) => `Ban ${counted(players, "player", "players")}`,
  areBanned: (/** @type {number} */ players) => `Banned ${counted(players, "player", "players")}.`,

  failedClaims: "Failed claims",
  failedClaimsHelp: "A player with far more than the others may be guessing places or codes.",
  listBy: { misses: "Most misses", wrong_codes: "Most wrong codes" },
  orders: { misses: "Misses", wrong_codes: "Wrong codes" },
  joinedAt: (/** @type {string} */ time) => `joined ${time}`,

  events: "Activity",
  noEvents: "No activity yet.",
  happened: /** @type {Names} */ ({
    found: "found",
    pending: "claimed",
    won: "won",
    lost: "was too late for",
    voided: "find voided:",
    adjusted: "points adjusted",
    banned: "banned",
    unbanned: "unbanned",
    erased: "erased",
  }),
  players: "Players",
  player: "Player",
  rank: "Rank",
  name: "Name",
  score: "Points",
  banned: "banned",
  searchLabel: "Search by name or ID",
  search: "Search",
  searchOn: "Search more",
  nobodyFound: "No players found.",
  foundPeople: (/** @type {number} */ people) => `${counted(people, "player", "players")} found`,

  hasPoints: (/** @type {number} */ points) => counted(points, "point", "points"),
  hasRank: (/** @type {number} */ rank) => `rank ${count(rank)}`,
  finds: "Treasures",
  noFinds: "None yet.",
  has: { won: "won", found: "found", pending: "pending", lost: "too late" },
  points: "Adjust points",
  pointsLabel: "Points (− to deduct)",
  adjust: "Apply",
  isAdjusted: (/** @type {string} */ name, /** @type {number} */ points) =>
    `${name}: ${points > 0 ? "+" : ""}${counted(points, "point", "points")}.`,
  nameLabel: "Shown on leaderboards and screens",
  rename: "Rename",
  unname: "Remove name",
  isNamed: (/** @type {string} */ name) => `Renamed to ${name}.`,
  isNameless: "Name removed.",
  corrections: "Corrections",
  hand: "More actions",
  ban: "Ban",
  banHelp:
    "The player's actions stop counting, and the player is left off the next leaderboard. You can unban them later.",
  isBanned: (/** @type {string} */ name) => `${name} is banned.`,
  unban: "Unban",
  unbanFull:
    "The player's place has been taken, and the hunt is full. Raise join.max in the hunt file, then unban them.",
  isUnbanned: (/** @type {string} */ name) => `${name} is unbanned.`,
  void: "Void",
  voidTitle: (/** @type {string} */ treasure) => `Void find: ${treasure}`,
  voidHelp: "The points are removed and the treasure can be found again. If it is limited, another player can win it.",
  noClaim: "The claim was not found, or is already voided.",
  claimedAt: (/** @type {string} */ time, /** @type {number} */ points) =>
    `Claimed at ${time}, for ${counted(points, "point", "points")}.`,
  isVoided: (/** @type {string} */ treasure, /** @type {string} */ name) => `Voided ${treasure} for ${name}.`,
  newToken: "Reset access",
  tokenHelp: "Use this for a lost phone. The old phone loses access, and you get a sign-in link for the new one.",
  tokenLink: "Open this link on the new phone",
  erase: "Erase",
  eraseHelp: "Removes the name and ID of a player who asks to be forgotten. Other players keep their ranks.",
  isErased: "Player erased.",

  editTitle: (/** @type {string} */ hunt) => `Edit ${hunt}`,
  file: "Hunt file",
  put: "Publish",
  line: (/** @type {number} */ line) => `Line ${line}`,
  faults: (/** @type {number} */ faults) => counted(faults, "problem", "problems"),
  notes: "Warnings",
  joinMissing: "is missing, so nobody can join on the player page. Add it, unless your players use an app of your own.",
  lateFinds:
    "Finds made offline count only if they arrive before closes_at. Leave your players time to get back online before the end.",
  commentsNotStored:
    "Comments and layout are not stored when you publish. Keep your own copy of the file if you need them.",
  draftKept: "Unpublished draft. It is kept until you sign out or close this tab.",
  draftNotKept:
    "This draft could not be saved, because the browser's storage is full. Publish or copy it before you leave this page.",
  draftStale: (/** @type {number} */ version) =>
    `Version ${version} was published after you began this draft. Publishing replaces it: check the changes below.`,
  draftOrphaned: "The hunt was deleted after you began this draft. Publishing creates it again.",
  discard: "Discard draft",
  discardTitle: "Discard draft?",
  discardHelp: "Your unpublished changes will be lost.",
  replaceTitle: "Replace the newer changes?",
  replaceHelp: "The hunt was changed after you began this draft. Publishing the draft undoes those changes.",
  conflict: "The hunt has changed in the meantime, so nothing was published. Your draft is kept.",
  idTaken: (/** @type {string} */ hunt) => `A hunt with the id “${hunt}” already exists. Choose another id.`,
  changes: "Changes",
  noChange: "No changes.",
  isNew: (/** @type {number} */ treasures) => `A new hunt with ${counted(treasures, "treasure", "treasures")}.`,
  theHunt: "Hunt settings",
  goes: "removed",
  removesTitle: "Remove treasures?",
  removesHelp: "Players who have found these treasures keep them, but nobody else can find them:",
  isPut: (/** @type {number} */ version, /** @type {number} */ seconds) =>
    seconds > 0 ? `Version ${version} takes effect in ${count(seconds)} s.` : `Version ${version} is live.`,
  delete: "Delete",
  deleteTitle: (/** @type {string} */ hunt) => `Delete ${hunt}`,
  deleteHelp: "The hunt is deleted with all of its players, finds and leaderboards.",
  deleteLabel: (/** @type {string} */ hunt) => `Type “${hunt}” to confirm`,
  isDeleted: (/** @type {string} */ hunt) => `Deleted ${hunt}.`,
  planLabel: (/** @type {number} */ places) =>
    `Map of the ${counted(places, "location", "locations")} listed in the file`,

  node: "Node",
  leads: "Leader of",
  holds: "Replicas",
  clockOffset: "Clock offset",
  version: "Version",
  address: "Address",
  memberStates: /** @type {Names} */ ({ alive: "alive", suspect: "suspect", failed: "failed", left: "left" }),
  draining: "draining",
  drained: "drained: safe to stop",
  ranges: "Ranges",
  noLeader: "no leader",
  moving: (/** @type {number} */ ranges) => `Ranges being moved: ${count(ranges)}`,
  still: "No ranges are being moved.",
  backupOf: (/** @type {string} */ time) => `The last backup covers everything up to ${time}.`,
  noBackup: "No backup recorded.",
  certificate: (/** @type {string} */ time) => `The certificate expires ${time}.`,
  asToldBy: (/** @type {string} */ node) => `Reported by ${node}.`,
};

/** @type {typeof en} */
const de = {
  parts: "Hauptnavigation",
  hunts: "Suchen",
  cluster: "Cluster",
  signIn: "Anmelden",
  signOut: "Abmelden",
  signOutHelp: (drafts) =>
    `Abmelden verwirft ${counted(drafts, "unveröffentlichten Entwurf", "unveröffentlichte Entwürfe")}, denn Entwürfe enthalten geheime Codes.`,
  signInHelp: "Mit dem Administrator-Token dieses Clusters. Der Tab vergisst es, wenn er geschlossen wird.",
  token: "Token",
  yourName: "Dein Name, fürs Protokoll (optional)",
  wrongToken: "Das ist nicht das Administrator-Token.",
  refused: "Anfrage fehlgeschlagen:",
  undo: "Rückgängig",
  undone: "Änderung zurückgenommen.",
  cancel: "Abbrechen",
  close: "Schließen",
  reason: "Grund (optional)",
  noWayBack: "Das lässt sich nicht zurücknehmen.",
  nothing: "nicht gesetzt",
  none: "keine",

  figures: "Live-Statistik",
  claimsPerSecond: "Versuche je Sekunde",
  boardsLate: "Verzug der Rangliste",
  nodes: "Knoten",
  backup: "Letzte Sicherung",

  phases: { early: "noch nicht offen", open: "offen", paused: "Pause", over: "vorbei" },
  since: (time) => `seit ${time}`,
  opens: (time) => `öffnet ${time}`,
  freezes: (time) => `Ranglisten stehen ab ${time}`,
  closes: (time) => `endet ${time}`,
  treasureCount: (treasures) => counted(treasures, "Schatz", "Schätze"),
  noHunts: "Es gibt noch keine Suche.",
  newHunt: "Neue Suche",
  edit: "Bearbeiten",
  continueNewHunt: "Neue Suche weiter bearbeiten",
  continueDraft: "Entwurf weiter bearbeiten",
  unlisted: "nicht gelistet",
  screen: "Leinwand",
  screenWithCode: "Leinwand mit Code",
  play: "Seite zum Mitspielen",
  noSuchHunt: "Diese Suche gibt es nicht.",

  state: "Status",
  pause: "Unterbrechen",
  pauseHelp: "In einer Pause lässt sich nichts finden. Was gefunden ist, bleibt.",
  isPaused: "Die Suche ist unterbrochen.",
  resume: "Fortsetzen",
  resumeExtend: "Fortsetzen und verlängern",
  resumeHelp:
    "Die Suche geht für alle zugleich weiter, nach höchstens zwei Ranglisten. Verlängern verschiebt die Zeiten um die Dauer der Pause. Eine eingefrorene Rangliste bleibt eingefroren.",
  goesOn: "Die Suche geht weiter.",
  message: "Nachricht an alle",
  messageLabel: "Auf allen Telefonen und Leinwänden",
  messageExample: "Gewitter: Kommt zum Zelt zurück",
  tell: "Senden",
  untell: "Entfernen",
  isTold: "Nachricht gesendet.",
  isUntold: "Nachricht entfernt.",

  frozen: "Rangliste eingefroren",
  frozenHelp: (time) =>
    `Die öffentliche Rangliste ist seit ${time} eingefroren. Den aktuellen Stand siehst nur du. Um ihn aufzudecken, entferne frozen_at aus der Datei und veröffentliche sie.`,
  revealing: "Die öffentliche Rangliste ist noch eingefroren. Sie wird aufgedeckt, sobald die neue Version gilt.",

  joining: "Anmeldung",
  joinClosed: "Anmeldung geschlossen",
  joinOpenHelp: "Wer den Code der Suche kennt, kann mitspielen.",
  joinClosedHelp: "Es kann niemand mehr dazukommen. Wer schon dabei ist, spielt weiter.",
  playLink: "Link zum Mitspielen",
  playLinkWithCode: "Link zum Mitspielen, mit dem Code der Suche",
  onlyThisMachine:
    "Diese Links funktionieren nur auf diesem Computer. Öffne diese Seite unter der öffentlichen Adresse des Servers, um Links für Telefone zu bekommen.",
  needsHttps:
    "Diese Adresse nutzt unverschlüsseltes HTTP. So geben Telefone ihren Standort nicht an die Seite zum Mitspielen weiter. Richte HTTPS für Cairn ein.",
  closeJoining: "Anmeldung schließen",
  reopenJoining: "Anmeldung wieder öffnen",
  isClosed: "Die Anmeldung ist geschlossen.",
  isReopened: "Die Anmeldung ist wieder offen.",
  banPeriod: "Nach Anmeldezeit sperren",
  banPeriodHelp:
    "Sperrt alle, die sich in diesem Zeitraum angemeldet haben, auch ehrliche Spieler. Entsperren lassen sie sich nur einzeln.",
  joinedFrom: "Angemeldet ab",
  joinedTo: "Angemeldet vor",
  badPeriod: "Das Ende muss nach dem Anfang liegen.",
  countPlayers: "Spieler zählen",
  wouldBan: (players) => `Das würde ${count(players)} Spieler sperren.`,
  banCount: (players) => `${count(players)} Spieler sperren`,
  areBanned: (players) => `${count(players)} Spieler gesperrt.`,

  failedClaims: "Fehlversuche",
  failedClaimsHelp: "Wer weit mehr hat als die anderen, rät vielleicht Orte oder Codes.",
  listBy: { misses: "Meiste falsche Orte", wrong_codes: "Meiste falsche Codes" },
  orders: { misses: "Falsche Orte", wrong_codes: "Falsche Codes" },
  joinedAt: (time) => `angemeldet ${time}`,

  events: "Aktivität",
  noEvents: "Noch ist nichts geschehen.",
  happened: {
    found: "gefunden:",
    pending: "beansprucht:",
    won: "gewonnen:",
    lost: "zu spät für",
    voided: "Fund annulliert:",
    adjusted: "Punkte angepasst",
    banned: "gesperrt",
    unbanned: "entsperrt",
    erased: "gelöscht",
  },
  players: "Spieler",
  player: "Spieler",
  rank: "Platz",
  name: "Name",
  score: "Punkte",
  banned: "gesperrt",
  searchLabel: "Nach Name oder ID suchen",
  search: "Suchen",
  searchOn: "Weiter suchen",
  nobodyFound: "Keine Spieler gefunden.",
  foundPeople: (people) => `${count(people)} Spieler gefunden`,

  hasPoints: (points) => counted(points, "Punkt", "Punkte"),
  hasRank: (rank) => `Platz ${count(rank)}`,
  finds: "Schätze",
  noFinds: "Noch keine.",
  has: { won: "gewonnen", found: "gefunden", pending: "noch nicht entschieden", lost: "zu spät" },
  points: "Punkte anpassen",
  pointsLabel: "Punkte (− zieht ab)",
  adjust: "Anrechnen",
  isAdjusted: (name, points) => `${name}: ${points > 0 ? "+" : ""}${counted(points, "Punkt", "Punkte")}.`,
  nameLabel: "So steht der Name auf Ranglisten und Leinwänden",
  rename: "Umbenennen",
  unname: "Namen entfernen",
  isNamed: (name) => `Der Name ist jetzt ${name}.`,
  isNameless: "Name entfernt.",
  corrections: "Korrekturen",
  hand: "Weitere Aktionen",
  ban: "Sperren",
  banHelp:
    "Nichts zählt mehr, was dieser Spieler tut, und die nächste Rangliste ist ohne ihn. Du kannst es zurücknehmen.",
  isBanned: (name) => `${name} ist gesperrt.`,
  unban: "Entsperren",
  unbanFull:
    "Der Platz ist inzwischen vergeben, und die Suche ist voll. Erhöhe join.max in der Datei und entsperre dann noch einmal.",
  isUnbanned: (name) => `${name} darf wieder mitspielen.`,
  void: "Annullieren",
  voidTitle: (treasure) => `Fund annullieren: ${treasure}`,
  voidHelp:
    "Die Punkte sind weg, und der Schatz lässt sich wieder finden. Ist er begrenzt, kann ihn jetzt jemand anders bekommen.",
  noClaim: "Der Fund existiert nicht oder ist schon annulliert.",
  claimedAt: (time, points) => `Gefunden um ${time}, für ${counted(points, "Punkt", "Punkte")}.`,
  isVoided: (treasure, name) => `${name} hat ${treasure} nicht mehr.`,
  newToken: "Zugang zurücksetzen",
  tokenHelp:
    "Für ein verlorenes Telefon. Das alte verliert den Zugang, und du bekommst einen Anmeldelink für das neue.",
  tokenLink: "Auf dem neuen Telefon öffnen",
  erase: "Löschen",
  eraseHelp: "Entfernt Name und ID eines Spielers, der vergessen werden will. Alle anderen behalten ihren Platz.",
  isErased: "Dieser Spieler ist gelöscht.",

  editTitle: (hunt) => `${hunt} bearbeiten`,
  file: "Datei der Suche",
  put: "Veröffentlichen",
  line: (line) => `Zeile ${line}`,
  faults: (faults) => `${count(faults)} Fehler`,
  notes: "Warnungen",
  joinMissing:
    "fehlt, also kann sich niemand auf der Seite zum Mitspielen anmelden. Ergänze es, wenn ihr keine eigene App nutzt.",
  lateFinds:
    "Funde ohne Netz zählen nur, wenn sie vor closes_at ankommen. Lass allen Zeit, vor dem Ende wieder online zu gehen.",
  commentsNotStored:
    "Kommentare und Formatierung werden beim Veröffentlichen nicht gespeichert. Bewahre eine eigene Kopie auf, wenn du sie brauchst.",
  draftKept: "Unveröffentlichter Entwurf. Er bleibt erhalten, bis du dich abmeldest oder diesen Tab schließt.",
  draftNotKept:
    "Der Entwurf ließ sich nicht speichern, weil der Speicher des Browsers voll ist. Veröffentliche oder kopiere ihn, bevor du die Seite verlässt.",
  draftStale: (version) =>
    `Version ${version} wurde veröffentlicht, nachdem du diesen Entwurf begonnen hast. Veröffentlichen ersetzt sie: Prüfe die Änderungen unten.`,
  draftOrphaned: "Die Suche wurde gelöscht, nachdem du diesen Entwurf begonnen hast. Veröffentlichen legt sie neu an.",
  discard: "Entwurf verwerfen",
  discardTitle: "Entwurf verwerfen?",
  discardHelp: "Deine unveröffentlichten Änderungen gehen verloren.",
  replaceTitle: "Neuere Änderungen ersetzen?",
  replaceHelp:
    "Die Suche wurde geändert, nachdem du diesen Entwurf begonnen hast. Veröffentlichen macht diese Änderungen rückgängig.",
  conflict: "Die Suche wurde inzwischen geändert, deshalb wurde nichts veröffentlicht. Dein Entwurf bleibt erhalten.",
  idTaken: (hunt) => `Eine Suche mit der ID „${hunt}“ gibt es schon. Wähle eine andere ID.`,
  changes: "Änderungen",
  noChange: "Keine Änderungen.",
  isNew: (treasures) => `Eine neue Suche mit ${counted(treasures, "Schatz", "Schätzen")}.`,
  theHunt: "Einstellungen der Suche",
  goes: "entfällt",
  removesTitle: "Schätze entfernen?",
  removesHelp: "Wer sie gefunden hat, behält sie. Sonst kann sie niemand mehr finden:",
  isPut: (version, seconds) =>
    seconds > 0 ? `Version ${version} gilt in ${count(seconds)} s.` : `Version ${version} gilt.`,
  delete: "Löschen",
  deleteTitle: (hunt) => `${hunt} löschen`,
  deleteHelp: "Die Suche wird mit allen Spielern, Funden und Ranglisten gelöscht.",
  deleteLabel: (hunt) => `Gib zur Bestätigung „${hunt}“ ein`,
  isDeleted: (hunt) => `${hunt} ist gelöscht.`,
  planLabel: (places) => `Plan mit ${counted(places, "Ort", "Orten")}; in der Datei stehen dieselben`,

  node: "Knoten",
  leads: "Leader von",
  holds: "Replikate",
  clockOffset: "Uhrabweichung",
  version: "Version",
  address: "Adresse",
  memberStates: { alive: "aktiv", suspect: "antwortet nicht", failed: "ausgefallen", left: "abgemeldet" },
  draining: "wird geleert",
  drained: "leer: kann angehalten werden",
  ranges: "Bereiche",
  noLeader: "kein Leader",
  moving: (ranges) => `Bereiche, die verschoben werden: ${count(ranges)}`,
  still: "Es werden keine Bereiche verschoben.",
  backupOf: (time) => `Die letzte Sicherung enthält alles bis ${time}.`,
  noBackup: "Keine Sicherung verzeichnet.",
  certificate: (time) => `Das Zertifikat gilt bis ${time}.`,
  asToldBy: (node) => `Gemeldet von ${node}.`,
};

export const w = choose({ en, de });

export const number = (/** @type {number | string} */ value) => count(Number(value));

/** To the second: two phones are told apart by it. */
export const clock = (/** @type {number} */ time) => new Date(time).toLocaleTimeString(language, { hourCycle: "h23" });

/** A time of today needs no date. */
export function moment(/** @type {number | string} */ time) {
  const date = new Date(time);
  const today = date.toDateString() === new Date().toDateString();
  return date.toLocaleString(language, {
    dateStyle: today ? undefined : "medium",
    timeStyle: "short",
    hourCycle: "h23",
  });
}

/** How long ago that was, in the largest unit that fits. */
export function age(/** @type {number} */ time) {
  const minutes = Math.round((time - Date.now()) / 60_000);
  const words = new Intl.RelativeTimeFormat(language, { numeric: "auto" });
  if (minutes > -60) return words.format(minutes, "minute");
  return minutes > -48 * 60
    ? words.format(Math.round(minutes / 60), "hour")
    : words.format(Math.round(minutes / 1440), "day");
}

/** @param {{ type: string, treasure?: string, reason?: string }} event */
export const whatHappened = ({ type, treasure, reason }) =>
  [w.happened[type] ?? type, treasure && titleOf(treasure), reason && `(${reason})`].filter(Boolean).join(" ");

/** Points that came or went. 0 is nothing to tell. */
export const signed = (points = 0) => (points === 0 ? "" : `${points > 0 ? "+" : "−"}${number(Math.abs(points))}`);
