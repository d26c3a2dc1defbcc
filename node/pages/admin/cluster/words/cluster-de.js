/** The texts of the Cluster page in German. */
import { count, counted, plural } from "../../../shared/words.js";

/** @type {typeof import("./cluster-en.js").default} */
export default {
  live: (node, time) => `Live von ${node} · ${time}`,
  states: {
    healthy: "Intakt",
    degraded: "Beeinträchtigt",
    down: "Ausgefallen",
    unknown: "Unbekannt",
    checking: "Wird geprüft…",
  },
  colon: ":",
  semicolon: "; ",
  more: (nodes) => `${count(nodes)} weitere`,
  areDown: (names, nodes) => `${names} ${plural(nodes, "läuft", "laufen")} nicht`,
  areSuspected: (names, nodes) => `${names} ${plural(nodes, "antwortet", "antworten")} nicht`,
  between: (a, b) => `zwischen ${a} und ${b}`,
  linksBroken: (pairs, links) =>
    plural(
      links,
      `die Verbindung ${pairs} ist unterbrochen`,
      `${count(links)} Verbindungen sind unterbrochen: ${pairs}`,
    ),
  fewCopies: "einige Bereiche haben zu wenige Kopien",
  survives: (failures, further) =>
    failures > 1
      ? `übersteht ${count(failures)} ${further ? "weitere " : ""}Ausfälle`
      : `übersteht ${failures === 0 ? "keinen" : "einen"} ${further ? "weiteren " : ""}Ausfall`,
  causes: {
    no_quorum: "einige Bereiche haben kein Quorum und lehnen Funde ab",
    system_no_quorum: "ohne Quorum lassen sich Schatzsuchen nicht ändern",
    no_leader: "einige Bereiche haben keinen Leader",
    replica_not_started: "einige Kopien sind nicht gestartet",
    replica_failed: "einige Kopien wurden nach einem Fehler angehalten",
    voter_lagging: "einige Kopien sind im Rückstand",
    slow_pings: "das Netz zwischen den Knoten ist zu langsam",
    settling_stalled: "Preise werden nicht vergeben",
    moves_stalled: "das Verschieben von Bereichen stockt",
    other_cluster: "ein anderer Cluster sendet an diesen Knoten",
    disk_full: "die Festplatte ist voll",
    clock_not_synchronised: "die Uhr ist nicht synchronisiert",
    clock_set: "die Uhr wurde verstellt",
    join_stalled: "dieser Knoten kann dem Cluster nicht beitreten",
    certificate_expiring: "das Zertifikat muss erneuert werden",
    capacity_low: "der Cluster ist fast voll",
    capacity_full: "ein Bereich ist voll",
    few_ranges: "es gibt mehr Knoten als Bereiche",
    memory_limit: "der Arbeitsspeicher kann knapp werden",
    disk_slow: "die Festplatte ist zu langsam",
    zone_quorum: "der Ausfall einer Zone würde das Spiel anhalten",
    broken_link: "eine Verbindung zwischen Knoten ist unterbrochen",
    short_token: "ein Token ist so kurz, dass es erraten werden kann",
    photo_store_down: "der Fotospeicher ist ausgefallen",
    photo_store_split: "die Knoten haben keinen gemeinsamen Fotospeicher",
    photos_missing: "im Fotospeicher fehlen Fotos",
  },
  noneResponds: "kein Knoten antwortet",
  noneReady: "die Knoten, die antworten, sind nicht bereit",
  unknownHelp: "Der Cluster ist ausgefallen, oder dieser Browser hat keine Verbindung. Die Seite versucht es weiter.",
  aloneHelp:
    "Die anderen Knoten laufen vielleicht, aber diese Seite kann sie nicht fragen, weil sie kein http.public haben.",
  openPage: "nicht gefragt; seine eigene Seite öffnen",
  noResponse: "keine Antwort",
  outdated: (age) => `Die folgenden Daten sind ${age} alt.`,
  lastVerdict: (node, state) => `Letzte Meldung von ${node}: ${state}.`,
  notes: "Warnungen",

  nextStep: "Nächster Schritt",
  inProgress: "In Arbeit",
  startForQuorum: (names, nodes) =>
    `${plural(nodes, names, `Genügend Knoten von ${names}`)} starten, um das Quorum wiederherzustellen, oder das Netz prüfen.`,
  startOrAdd: (names) => `${names} wieder starten oder einen Knoten hinzufügen.`,
  rebuildIn: (names, time) => `Wiederaufbau auf ${names} in etwa ${time}.`,
  rebuild: (names) => `Wiederaufbau auf ${names} in Kürze.`,
  move: (ranges) => `${counted(ranges, "Bereich wird", "Bereiche werden")} verschoben.`,
  remove: (names, nodes) =>
    plural(
      nodes,
      `${names} hat keine Replikate. Wieder starten oder entfernen:`,
      `${names} haben keine Replikate. Wieder starten oder einzeln entfernen:`,
    ),
  add: (nodes) => `${count(nodes)} Knoten hinzufügen, damit jeder Bereich alle Kopien hat.`,
  network: (names) =>
    `Vor dem Stoppen eines Knotens Firewall und MTU zwischen ${names} prüfen. Das Spiel läuft weiter, wenn ein dritter Knoten beide erreicht.`,
  copy: "Kopieren",
  copied: "Kopiert.",
  notCopied: "Kopieren fehlgeschlagen. Bitte den Befehl markieren.",

  rate: "Aktionen je Sekunde",
  rateShort: "Aktionen/s",
  nodesAlive: "Aktive Knoten",
  rangesLed: "Bereiche mit Leader",
  since: (time) => `seit ${time}`,

  storage: "Speicher",
  diskFree: "Freier Speicherplatz",
  photoStore: "Fotospeicher",
  rangesHelp: "Jeder enthält einen Teil der Spieler",
  showList: "Als Liste",
  showRing: "Als Ring",
  ringLabel: "Die Replikate jedes Bereichs auf jedem Knoten. „Als Liste“ zeigt sie als Text.",
  rangeUnit: (ranges) => plural(ranges, "Bereich", "Bereiche"),
  leads: (ranges) => `führt ${count(ranges)}`,
  roles: {
    leader: "Leader",
    follower: "Follower",
    joining: "kommt hinzu",
    leaving: "wird abgebaut",
    failed: "Knoten läuft nicht",
  },
  replica: (range, node, role) => `Bereich ${range} auf ${node}: ${role}`,
  conditions: {
    leaderless: "ohne Leader",
    short: "mit ausgefallener Kopie",
    moving: "in Bewegung",
    whole: "in Ordnung",
  },
  tilesHelp:
    "Eine Kachel zeigt die Nummer eines Bereichs, seinen Leader und die übrigen Replikate: + kommt hinzu, − wird abgebaut, und ein Knoten, der nicht läuft, ist durchgestrichen.",

  throughput: "Durchsatz",
  window: (minutes) => `Versuche und Reaktionen je Sekunde, letzte ${plural(minutes, "Minute", `${minutes} Minuten`)}`,
  perSecond: (rate) => `${rate} je Sekunde`,
  chartLabel: (least, most) => `Von ${count(least)} bis ${count(most)} Aktionen je Sekunde`,
  noData: "keine Daten",
  noQuorum: "kein Quorum",

  timeline: "Verlauf",
  seenBy: (node, time) => `Aus Sicht von ${node} seit ${time}`,
  noEvents: "An den Knoten, Leadern und Bereichen hat sich nichts geändert.",
  events: {
    joined: ({ node }) => `${node} beigetreten`,
    failed: ({ node }) => `${node} ausgefallen`,
    left: ({ node }) => `${node} angehalten`,
    back: ({ node }) => `${node} ist zurück`,
    removed: ({ node }) => `${node} entfernt`,
    leaders_moved: (event) => `${count(event.count)} Leader gewechselt`,
    moves_began: (event) => `Umzug von ${counted(event.count, "Bereich", "Bereichen")} begonnen`,
    moves_ended: (event) => `${counted(event.count, "Bereich", "Bereiche")} verschoben`,
    history_began: ({ node }) => `${node} beginnt die Aufzeichnung`,
    quorum_lost: () => "Quorum verloren",
    quorum_back: () => "Quorum wiederhergestellt",
    link_broken: ({ node, peer, count: links }) =>
      plural(
        links,
        `Verbindung zwischen ${node} und ${peer} unterbrochen`,
        `${count(links)} Verbindungen unterbrochen, etwa zwischen ${node} und ${peer}`,
      ),
    detour_ended: ({ node, peer, count: links }) =>
      plural(
        links,
        `Umweg zwischen ${node} und ${peer} beendet`,
        `${count(links)} Umwege beendet, etwa zwischen ${node} und ${peer}`,
      ),
  },
};
