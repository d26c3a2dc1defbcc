/** The texts of the start page in Spanish. */
import { counted } from "../../shared/words.js";

/** @type {typeof import("./index-en.js").default} */
export default {
  tagline: "Convierte cualquier lugar en una búsqueda del tesoro.",
  what: "Acertijos, mapas y una clasificación en directo en cada teléfono. Sin aplicación y sin cuenta.",
  silent: "No se puede conectar con el servidor. Vuelve a intentarlo en un momento.",
  play: "Jugar",
  resume: "Continuar",
  code: "Escribir el código",
  results: "Resultados",
  screen: "Pantalla grande",
  admin: "Para la organización",
  lobby: "Empieza pronto",
  phases: { early: "Aún no ha empezado", open: "Abierta", paused: "En pausa", over: "Terminada" },
  opens: (time) => `Empieza el ${time}`,
  needsCode: "Hace falta un código",
  joinClosed: "La inscripción está cerrada",
  full: "No quedan plazas",
  noJoin: "Se juega en otra aplicación",

  invited: "¿Tienes una invitación?",
  invitation: "Enlace o código",
  go: "Abrir",
  finder: {
    unreadable: "Eso no es el enlace de una búsqueda ni un código. Pega el enlace completo de tu invitación.",
    unknownLink: "No se ha encontrado la búsqueda. Comprueba que el enlace esté completo.",
    elsewhere: "Este enlace lleva a otra dirección. Ábrelo allí:",
    needsLink: "Código no reconocido. Revisa cada carácter o usa el enlace de tu invitación.",
    wrongOrListed: "Código no reconocido. Revisa cada carácter o elige la búsqueda a la que pertenece:",
    tooMany: "Se han escrito demasiados códigos erróneos. Vuelve a intentarlo en un minuto o escanea el código QR.",
    whichHunt: "¿De qué búsqueda es este código?",
  },
  own: "Organiza la tuya",
  ownHelp: "Empieza con una plantilla o una hoja de cálculo.",
  create: "Crear una búsqueda",

  nodes: (all) => counted(all, "nodo", "nodos"),
  nodesUp: (up, all) => `${up} de ${all} nodos activos`,
  health: { healthy: "todo en orden", degraded: "servicio degradado", down: "clúster caído" },
  checking: "Comprobando el clúster…",
  unreachable: "Ningún nodo responde",
};
