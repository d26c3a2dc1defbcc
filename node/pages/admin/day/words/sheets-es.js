/** The texts of the printed poster and cards in Spanish. They follow the hunt's language, not the organiser's. */

/** @type {typeof import("./sheets-en.js").default} */
export default {
  join: "Escanea para jugar",
  joinAsTeam: "Escanea para inscribir a tu equipo",
  orOpen: "O abre",
  andEnter: "y escribe el código",
  qrCode: "Código QR",
  scanTeam: "Escanea la tarjeta con cada teléfono de tu equipo. No se la enseñes a otros equipos.",
  firstStation: "Primera estación:",
  noCamera: "¿Sin cámara? Abre",
  andEnterTeam: "y escribe",
  orType: "¿Sin cámara? Escribe esta dirección, con sus mayúsculas:",
  scanCode: "Escanea la tarjeta o escribe el código en el juego. Por favor, déjala aquí.",
  scanQuestion: "Para ver la pregunta, escanea la tarjeta o escribe el código en el juego. Por favor, déjala aquí.",
  division: "Categoría:",
  start: "Salida",
  finish: "Meta",
  scanTimer: {
    start: "Escanea la tarjeta al salir o escribe el código en el juego. Tu tiempo empieza a contar.",
    finish: "Escanea la tarjeta al final o escribe el código en el juego. Detiene tu tiempo y termina tu partida.",
  },
  numbered: (number) => `Tarjeta ${number}`,
};
