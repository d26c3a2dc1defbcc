/** The texts of the start page in Spanish. */

/** @type {typeof import("./index-en.js").default} */
export default {
  what: "Búsquedas del tesoro en directo: ve adonde se esconde un tesoro y Cairn te dirá qué has encontrado.",
  none: "No hay búsquedas públicas. Si te han invitado a una, abre su enlace.",
  silent: "No se puede conectar con el servidor. Vuelve a intentarlo en un momento.",
  play: "Jugar",
  screen: "Pantalla grande",
  admin: "Para la organización",
  api: "API",
  lobby: "Empieza pronto",
  phases: { early: "Aún no ha empezado", open: "Abierta", paused: "En pausa", over: "Terminada" },
  opens: (time) => `Empieza el ${time}`,
};
