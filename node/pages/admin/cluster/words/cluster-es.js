/** The texts of the Cluster page in Spanish. */
import { count, counted, plural } from "../../../shared/words.js";

/** @type {typeof import("./cluster-en.js").default} */
export default {
  live: (node, time) => `En directo desde ${node} · ${time}`,
  states: {
    healthy: "En buen estado",
    degraded: "Degradado",
    down: "Caído",
    unknown: "Desconocido",
    checking: "Comprobando…",
  },
  colon: ":",
  semicolon: "; ",
  more: (nodes) => `${count(nodes)} más`,
  areDown: (names, nodes) => `${names} ${plural(nodes, "está", "están")} fuera de servicio`,
  areSuspected: (names, nodes) => `${names} no ${plural(nodes, "responde", "responden")}`,
  between: (a, b) => `entre ${a} y ${b}`,
  linksBroken: (pairs, links) =>
    plural(links, `la conexión ${pairs} está cortada`, `${count(links)} conexiones están cortadas: ${pairs}`),
  fewCopies: "a algunos rangos les faltan copias",
  survives: (failures, further) =>
    `${failures === 0 ? "no tolera ningún fallo" : `tolera ${counted(failures, "fallo", "fallos")}`}${further ? " más" : ""}`,
  noneResponds: "ningún nodo responde",
  noneReady: "los nodos que responden no están listos",
  unknownHelp: "El clúster está caído, o este navegador ha perdido la conexión. La página sigue intentándolo.",
  aloneHelp:
    "Puede que los demás nodos funcionen, pero esta página no puede consultarlos porque no tienen http.public.",
  openPage: "no consultado; abrir su propia página",
  noResponse: "sin respuesta",
  outdated: (age) => `Los datos siguientes son de hace ${age}.`,
  lastVerdict: (node, state) => `Último informe de ${node}: ${state}.`,
  notes: "Avisos",

  nextStep: "Siguiente paso",
  inProgress: "En curso",
  startForQuorum: (names, nodes) =>
    `Inicia ${plural(nodes, names, `suficientes nodos de entre ${names}`)} para recuperar el quórum, o revisa la red.`,
  startOrAdd: (names) => `Vuelve a iniciar ${names}, o añade un nodo.`,
  rebuildIn: (names, time) => `Reconstrucción en ${names} dentro de unos ${time}.`,
  rebuild: (names) => `Reconstrucción en ${names} en breve.`,
  move: (ranges) => `Trasladando ${counted(ranges, "rango", "rangos")}.`,
  remove: (names, nodes) =>
    plural(
      nodes,
      `${names} no tiene réplicas. Vuelve a iniciarlo, o elimínalo:`,
      `${names} no tienen réplicas. Vuelve a iniciarlos, o elimínalos uno a uno:`,
    ),
  add: (nodes) => `Añade ${counted(nodes, "nodo", "nodos")} para que cada rango tenga todas sus copias.`,
  network: (names) =>
    `Revisa el cortafuegos y la MTU entre ${names} antes de detener un nodo. El juego sigue si un tercer nodo llega a ambos.`,
  copy: "Copiar",
  copied: "Copiado.",
  notCopied: "No se ha podido copiar. Selecciona el comando.",

  rate: "Acciones por segundo",
  rateShort: "Acciones/s",
  nodesAlive: "Nodos activos",
  rangesLed: "Rangos con líder",
  since: (time) => `desde hace ${time}`,

  rangesHelp: "Cada uno tiene una parte de los jugadores",
  showList: "Ver como lista",
  showRing: "Ver como anillo",
  ringLabel: "Las réplicas de cada rango en cada nodo. «Ver como lista» las muestra como texto.",
  rangeUnit: (ranges) => plural(ranges, "rango", "rangos"),
  leads: (ranges) => `lidera ${count(ranges)}`,
  roles: { leader: "líder", follower: "seguidor", joining: "entra", leaving: "sale", failed: "nodo fuera de servicio" },
  replica: (range, node, role) => `Rango ${range} en ${node}: ${role}`,
  conditions: { leaderless: "sin líder", short: "con una copia caída", moving: "en traslado", whole: "en orden" },
  tilesHelp:
    "Cada casilla muestra el número de un rango, su líder y sus demás réplicas: + entra, − sale, y un nodo fuera de servicio aparece tachado.",

  throughput: "Rendimiento",
  window: (minutes) =>
    `Intentos y reacciones por segundo, ${plural(minutes, "último minuto", `últimos ${minutes} minutos`)}`,
  perSecond: (rate) => `${rate} por segundo`,
  chartLabel: (least, most) => `De ${count(least)} a ${count(most)} acciones por segundo`,
  noData: "sin datos",
  noQuorum: "sin quórum",

  timeline: "Cronología",
  seenBy: (node, time) => `Según ${node}; inicio: ${time}`,
  noEvents: "No ha habido cambios en los nodos, los líderes ni los rangos.",
  events: {
    joined: ({ node }) => `${node} se unió`,
    failed: ({ node }) => `${node} cayó`,
    left: ({ node }) => `${node} se detuvo`,
    back: ({ node }) => `${node} volvió`,
    removed: ({ node }) => `${node} fue eliminado`,
    leaders_moved: (event) => counted(event.count, "cambio de líder", "cambios de líder"),
    moves_began: (event) => `${counted(event.count, "rango", "rangos")} en traslado`,
    moves_ended: (event) => counted(event.count, "rango trasladado", "rangos trasladados"),
    history_began: ({ node }) => `Inicio del historial de ${node}`,
    quorum_lost: () => "Quórum perdido",
    quorum_back: () => "Quórum recuperado",
    link_broken: ({ node, peer, count: links }) =>
      plural(
        links,
        `Se cortó la conexión entre ${node} y ${peer}`,
        `Se cortaron ${count(links)} conexiones, por ejemplo entre ${node} y ${peer}`,
      ),
    detour_ended: ({ node, peer, count: links }) =>
      plural(
        links,
        `Terminó el desvío entre ${node} y ${peer}`,
        `Terminaron ${count(links)} desvíos, por ejemplo entre ${node} y ${peer}`,
      ),
  },
};
