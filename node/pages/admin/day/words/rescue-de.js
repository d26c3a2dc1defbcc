/** The texts for helping teams, removing one, and starting a hunt, in German. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./rescue-en.js").default} */
export default {
  by: { team: "Nach Team", player: "Nach Spieler", station: "Nach Station" },
  stations: "Stationen",
  retired: "entfernt",
  held: {
    found: (number) => `${number}× gefunden`,
    skipped: (number) => `${number}× übersprungen`,
    failed: (number) => `${number}× nicht gelöst`,
  },
  givenUp: (stations) => `${count(stations)} nicht gelöst`,
  skipped: (stations) => `${count(stations)} übersprungen`,
  lastSeen: (when) => `zuletzt gesehen ${when}`,
  notSeen: "noch nicht gesehen",
  wrongAnswers: "Falsche Antworten",
  andMore: (others) => `und ${count(others)} weitere`,
  moreAnswers: (left) => `Mehr Antworten anzeigen (noch ${count(left)})`,
  firstAnswers: (max) => `Nur die ersten ${count(max)} falschen Antworten werden aufgeführt.`,
  answersFull: "Der Speicher für falsche Antworten ist voll. Neuere können in dieser Liste fehlen.",
  notKept:
    "Diese Suche speichert keine falschen Antworten. Tut sie es, erfahren die Spieler, dass du sie sehen kannst.",
  keep: "Falsche Antworten speichern",
  isKeeping: "Falsche Antworten werden ab jetzt aufgeführt.",

  accept: "Antwort gelten lassen",
  accepted: "gilt",
  willGrant: (players) =>
    `Wer so geantwortet hat, bekommt jetzt die Punkte der Station, auch nach dem Überspringen. Betroffen: ${count(players)}.`,
  othersToo: "Wessen Antwort dadurch richtig wird, bekommt die Punkte auch.",
  addsInterval: (from, to) => `Wegen der Toleranz der Station wird jede Zahl von ${from} bis ${to} richtig.`,
  addsTolerance: (tolerance) =>
    `Wegen der Toleranz der Station werden auch Zahlen richtig, die um bis zu ${tolerance} abweichen.`,
  prizeHelp: "Einen Preis bekommt nur, wer ihn beansprucht. Die Antwort muss also noch einmal gesendet werden.",
  answerAgain: "Wer so geantwortet hat, muss die Antwort noch einmal senden.",
  obstacles: {
    full: (max) =>
      `Die Station hat schon ${count(max)} Antworten, also passt diese nicht dazu. Entferne eine im Editor.`,
    cut: () => "Diese Antwort ist zu lang, um ganz gespeichert zu werden. Trage sie im Editor ein.",
    noChoice: () => "Diese Antwort steht nicht mehr zur Auswahl und lässt sich nicht hinzufügen.",
    noQuestion: () => "Diese Station stellt keine Frage mehr, also lässt sich keine Antwort hinzufügen.",
  },
  acceptedReason: "Antwort gelten gelassen",
  isAccepted: "Die Antwort gilt in wenigen Sekunden für alle.",
  areGranted: (players) => `${count(players)}× als gefunden gewertet.`,
  choices: "Gegebene Antworten",
  remedies: "Was mit dieser Antwort geschieht",
  replace: "Lösung ersetzen",
  stopsBeingRight: (answers) => `Nicht mehr richtig: ${answers}`,
  staysRight: (answers) => `Weiterhin auch richtig: ${answers}`,
  staysWrong: "Für alle anderen bleibt sie falsch.",
  takeBack: {
    team: (teams) => `Die Punkte von ${counted(teams, "Team", "Teams")} zurücknehmen`,
    player: (players) => `Die Punkte von ${counted(players, "Person", "Personen")} zurücknehmen`,
  },
  reopens: "Die Frage öffnet sich für sie wieder.",
  takeBackHelp: "Sie haben die alte Lösung gegeben. Das lässt sich nicht rückgängig machen.",
  awaitingSolution: "Die neue Lösung gilt gleich. Lass diese Seite so lange offen.",
  replacedReason: "Lösung ersetzt",
  isReplaced: "Lösung ersetzt.",
  areTakenBack: (finds) => `${counted(finds, "Fund", "Funde")} zurückgenommen.`,

  arrivedLate: (answers) => `${counted(answers, "Antwort kam", "Antworten kamen")} zu spät an`,
  lateHelp:
    "Sie zählen nur, wenn du sie wertest. Laut den Telefonen wurden sie vor dem Ende gegeben, doch ein Telefon kann eine falsche Zeit melden.",
  firstLateAnswers: (max) => `Nur die ersten ${count(max)} verspäteten Antworten werden aufgeführt.`,
  right: "richtig",
  wrong: "falsch",
  counted: "gewertet",
  countRight: (answers) => `Die ${count(answers)} richtigen Antworten werten`,
  rightAnswers: (answers) => `${count(answers)} richtige Antworten`,
  lateCountHelp:
    "Jede bringt die Punkte ihrer Station, abzüglich der Tipps und früherer falscher Antworten. Die Rangliste kann sich ändern.",
  lateReason: "Antwort kam zu spät an",

  teamsReady: (ready, all) => `${count(ready)} von ${counted(all, "Team", "Teams")} bereit`,
  readyHelp: "Ein Team ist bereit, sobald eines seiner Telefone die Suche geöffnet hat.",
  ready: "Bereit:",
  notReady: "Nicht bereit:",
  showLobby: "Lobby zeigen",
  scanYourCard: "Scannt eure Teamkarte und seid dabei.",
  allReady: "Alle sind da!",

  tried: "Falsche Antworten:",
  count: "Als gefunden werten",
  countHelp:
    "Es gibt die Punkte der Station, abzüglich der Tipps, und es geht weiter. Du kannst den Fund später annullieren.",
  isCounted: (station, points) => `${station} gilt als gefunden: ${counted(points, "Punkt", "Punkte")}.`,
  skip: { team: "Für dieses Team überspringen", player: "Für diese Person überspringen" },
  skipHelp:
    "Es geht ohne Punkte für die Station weiter. Du kannst das später annullieren oder sie als gefunden werten.",
  isSkipped: (station) => `${station} ist übersprungen.`,
  otherStations: (stations) => `Verborgene oder spätere Stationen (${count(stations)})`,

  remove: { team: "Team entfernen", player: "Spieler entfernen" },
  removeHelp:
    "Der Eintrag verschwindet aus Rangliste, Stand und Arbeitsmappe. Der Name wird gelöscht, und die Karte gilt nicht mehr.",
  keepsPrizes: "Gewonnene Preise bleiben vergeben. Annulliere sie zuerst, wenn andere sie gewinnen sollen.",
  removedReason: "entfernt",
  isRemoved: { team: "Team entfernt.", player: "Spieler entfernt." },

  lobby: "wartet",
  startsAt: (time) => `Start ${time}`,
  startsIn: (time) => `Start in ${time}`,
  start: "Starten",
  startTitle: "Die Suche jetzt starten?",
  startHelp: "Nach einem kurzen Countdown beginnt die Suche auf allen Handys zugleich.",
  wasPlanned: (time) => `Geplant war ein späterer Start (${time}).`,
  moveAll: "Ende, Einfrieren und die Zeiten der Stationen ebenso weit vorziehen",
  endStays: (time) => `Ende: ${time}, wie bisher.`,
  endMoves: (time) => `Ende: etwa ${time}.`,
  isStarting: "Der Countdown läuft.",
  waitAgain: "Die neuen Spieler warten, bis ich „Starten“ drücke",
  isWaiting: "Die Suche ist bereit für neue Spieler und wartet auf „Starten“.",
  noLobby: "Die Ergebnisse sind gelöscht, aber das Warten ließ sich nicht einstellen. Lege den Start im Editor fest.",
};
