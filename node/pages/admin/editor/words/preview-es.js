/** The texts of the editor's preview, in Spanish. */
import { counted } from "../../../shared/words.js";

/** @type {typeof import("./preview-en.js").default} */
export default {
  title: "Vista previa",
  phone: "El móvil de quien juega",
  loading: "Cargando…",
  retry: "Reintentar",
  tooLong: "Una vista previa termina tras 1000 intentos y reacciones. Empieza de nuevo.",
  team: (number) => `Equipo ${number}`,
  player: (number) => `Participante ${number}`,
  standAt: "Posición simulada",
  away: "Ninguna estación",
  real: "Mi posición real",
  openNow: "Abiertas ahora",
  others: "Otras estaciones",
  scan: "Escanear código",
  tap: "Tocar el lugar",
  code: (text) => `Código: ${text}`,
  answer: (text) => `Respuesta: ${text}`,
  restart: "Empezar de nuevo",
  nextTeam: "Probar otro equipo",
  skipTo: (time) => `Adelantar: ${time}`,
  skipToEnd: "Adelantar al final",
  skips: {
    drop: "Adelantar a la próxima bajada de puntos",
    limit: "Pasar el tiempo límite",
    cutoff: "Pasar el tiempo máximo",
  },
  receive: (number) => `Recibir ${counted(number, "reacción", "reacciones")}`,
  nothingKept: "Juegas el borrador a solas. No se guarda nada, y no afecta a los jugadores ni a los premios reales.",
  clock: (time) => `La vista previa tiene su propio reloj: ${time}.`,
  noLimits: "Aquí no hay límite de intentos ni de velocidad, y los premios se ganan al instante.",
};
