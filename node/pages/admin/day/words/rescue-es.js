/** The texts for helping teams, removing one, and starting a hunt, in Spanish. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./rescue-en.js").default} */
export default {
  by: { team: "Por equipo", player: "Por participante", station: "Por estación" },
  stations: "Estaciones",
  retired: "eliminada",
  held: {
    found: (number) => `encontrada: ${number}`,
    skipped: (number) => `saltada: ${number}`,
    failed: (number) => `fallada: ${number}`,
  },
  givenUp: (stations) => counted(stations, "fallada", "falladas"),
  skipped: (stations) => counted(stations, "saltada", "saltadas"),
  lastSeen: (when) => `último contacto ${when}`,
  notSeen: "aún sin contacto",
  wrongAnswers: "Respuestas incorrectas",
  andMore: (others) => `y ${count(others)} más`,
  moreAnswers: (left) => `Mostrar más respuestas (${count(left)})`,
  firstAnswers: (max) => `Solo se muestran las primeras ${count(max)} respuestas incorrectas.`,
  answersFull: "El espacio para respuestas incorrectas está lleno. Pueden faltar las más recientes en esta lista.",
  notKept:
    "Esta búsqueda no guarda las respuestas incorrectas. Si lo hace, se avisa a quienes juegan de que puedes verlas.",
  keep: "Guardar las respuestas incorrectas",
  isKeeping: "A partir de ahora se mostrarán las respuestas incorrectas.",

  accept: "Aceptar esta respuesta",
  accepted: "aceptada",
  willGrant: (players) =>
    `Quienes respondieron así reciben los puntos de la estación, aunque la hayan saltado. Afectados: ${count(players)}.`,
  othersToo: "Quienes dieron una respuesta que así pasa a ser correcta también reciben los puntos.",
  addsInterval: (from, to) => `Por la tolerancia de la estación, pasa a ser correcto todo número de ${from} a ${to}.`,
  addsTolerance: (tolerance) =>
    `Por la tolerancia de la estación, también valdrán los números que difieran hasta en ${tolerance}.`,
  prizeHelp: "Un premio es solo para quien lo reclama, así que deben enviar esta respuesta otra vez.",
  answerAgain: "Quienes la dieron deben enviarla otra vez.",
  obstacles: {
    full: (max) =>
      `La estación ya tiene ${count(max)} respuestas, así que no se puede añadir esta. Quita una en el editor.`,
    cut: () => "Esta respuesta es demasiado larga para guardarse entera. Escríbela en el editor.",
    noChoice: () => "Ya no es una de las opciones, así que no se puede añadir.",
    noQuestion: () => "Esta estación ya no hace una pregunta, así que no se puede añadir ninguna respuesta.",
  },
  acceptedReason: "respuesta aceptada",
  isAccepted: "Respuesta aceptada. Contará dentro de unos segundos.",
  areGranted: (players) => `Dada por encontrada ${counted(players, "vez", "veces")}.`,
  choices: "Respuestas dadas",
  remedies: "Qué hacer con esta respuesta",
  replace: "Sustituir la solución",
  stopsBeingRight: (answers) => `Deja de valer: ${answers}`,
  staysRight: (answers) => `Sigue valiendo también: ${answers}`,
  staysWrong: "Sigue siendo incorrecta para los demás.",
  takeBack: {
    team: (teams) => `Retirar los puntos de ${counted(teams, "equipo", "equipos")}`,
    player: (players) => `Retirar los puntos de ${counted(players, "participante", "participantes")}`,
  },
  reopens: "La pregunta se les abre de nuevo.",
  takeBackHelp: "Dieron la solución anterior. Esto no se puede deshacer.",
  awaitingSolution: "Esperando a que se aplique la nueva solución. Mantén esta página abierta.",
  replacedReason: "solución sustituida",
  isReplaced: "Solución sustituida.",
  areTakenBack: (finds) => `${counted(finds, "hallazgo retirado", "hallazgos retirados")}.`,

  arrivedLate: (answers) => `${counted(answers, "respuesta llegó", "respuestas llegaron")} demasiado tarde`,
  lateHelp:
    "Solo cuentan si tú lo decides. Según los teléfonos, se dieron antes del final, pero un teléfono puede indicar una hora falsa.",
  firstLateAnswers: (max) => `Solo se muestran las primeras ${count(max)} respuestas tardías.`,
  right: "correcta",
  wrong: "incorrecta",
  counted: "contada",
  countRight: (answers) => `Contar las ${count(answers)} respuestas correctas`,
  rightAnswers: (answers) => `${count(answers)} respuestas correctas`,
  lateCountHelp:
    "Cada una da los puntos de su estación, menos las pistas y los fallos anteriores. La clasificación puede cambiar.",
  lateReason: "respuesta recibida tarde",

  teamsReady: (ready, all) => `${count(ready)} de ${counted(all, "equipo listo", "equipos listos")}`,
  readyHelp: "Un equipo está listo en cuanto uno de sus teléfonos abre la búsqueda.",
  ready: "Listo:",
  notReady: "No está listo:",
  showLobby: "Mostrar la sala de espera",
  scanYourCard: "Escanea la tarjeta de tu equipo para participar.",
  allReady: "¡Ya estamos todos!",

  tried: "Respuestas incorrectas:",
  count: "Dar por encontrada",
  countHelp:
    "Se conceden los puntos de la estación, menos las pistas, y el juego sigue. Puedes anular el hallazgo más tarde.",
  isCounted: (station, points) => `«${station}» se da por encontrada: ${counted(points, "punto", "puntos")}.`,
  skip: { team: "Saltar para este equipo", player: "Saltar para esta persona" },
  skipHelp: "El juego sigue, sin puntos por esta estación. Más tarde puedes anularlo, o darla por encontrada.",
  isSkipped: (station) => `Se ha saltado «${station}».`,
  otherStations: (stations) => `Estaciones ocultas o posteriores (${count(stations)})`,

  remove: { team: "Quitar equipo", player: "Quitar participante" },
  removeHelp:
    "Desaparece de la clasificación, del progreso y del libro de Excel. Su nombre se borra y su tarjeta deja de funcionar.",
  keepsPrizes: "Sus premios siguen asignados. Para volver a ofrecerlos, anúlalos antes.",
  removedReason: "baja",
  isRemoved: { team: "Se ha quitado el equipo.", player: "Se ha quitado a esta persona." },

  lobby: "en espera",
  startsAt: (time) => `inicio: ${time}`,
  startsIn: (time) => `empieza en ${time}`,
  start: "Empezar",
  startTitle: "¿Empezar la búsqueda ahora?",
  startHelp: "Tras una breve cuenta atrás, la búsqueda se abre a la vez en todos los móviles.",
  wasPlanned: (time) => `Estaba previsto empezar más tarde (${time}).`,
  moveAll: "Adelantar igual el final, la congelación y los horarios de las estaciones",
  endStays: (time) => `Final: ${time}, como antes.`,
  endMoves: (time) => `Final: ${time}, aproximadamente.`,
  isStarting: "Ha empezado la cuenta atrás.",
  waitAgain: "Que el nuevo grupo espere hasta que yo pulse Empezar",
  isWaiting: "La búsqueda está lista para un nuevo grupo, y espera a que pulses Empezar.",
  noLobby: "Los resultados se han borrado, pero no se ha podido activar la espera. Fija el inicio en el editor.",
};
