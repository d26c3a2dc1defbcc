/** The texts of photo stations in Spanish. */

/** @type {typeof import("./photo-en.js").default} */
export default {
  take: "Hacer una foto",
  choose: "Elegir una foto",
  send: "Enviar foto",
  discard: "Descartar",
  delete: "Borrar foto",
  askDelete: "Esta foto aún no se ha enviado. ¿Borrarla?",
  yourPhoto: "Tu foto",
  there: "Hazla en el lugar.",
  about: (what, text) => `${what}: ${text}`,

  preparing: "Preparando tu foto…",
  badFile: {
    heic: "Este navegador no puede leer fotos HEIC. Haz la foto desde aquí o elige un JPEG.",
    tiff: "Este navegador no puede leer archivos TIFF o RAW. Haz la foto desde aquí o elige un JPEG.",
    huge: "Ese archivo es demasiado grande. Elige una foto más pequeña.",
    scrambled:
      "La protección de este navegador contra la huella digital convertiría la foto en ruido. Permite que esta página use datos de canvas o usa otro navegador.",
    unreadable: "Ese archivo no es una foto o está dañado. Elige otro.",
  },
  tooFar: (metres) => `Aún estás a ${metres} m. Envía la foto cuando llegues.`,
  tooMany: (count) => `No se ha guardado: ya hay ${count} fotos pendientes en este teléfono. Conéctate para enviarlas.`,

  saved: "Foto guardada.",
  keptInMemory: "Este navegador no puede guardar tu foto. Deja la página abierta hasta que se envíe.",
  uploading: "Subiendo…",
  checking: "Subida. Esperando el resultado…",
  waiting: {
    turn: "Tu foto se enviará enseguida. Puedes seguir jugando.",
    offline: "Tu foto se enviará cuando vuelvas a tener conexión.",
    paused: "Tu foto contará en cuanto continúe el juego.",
    down: "El servidor no puede guardar fotos ahora. La tuya se queda en este teléfono y se enviará más tarde.",
    full: "El servidor no tiene sitio para más fotos. Avisa a la organización. Mientras tanto, la tuya se queda en este teléfono.",
    rate: "Se están enviando muchas fotos, así que la tuya irá tras una breve espera.",
    large: "El servidor rechaza las fotos de este tamaño. Avisa a la organización. La tuya se queda en este teléfono.",
    denied: "Tu foto se enviará cuando este teléfono vuelva a tener acceso.",
    storage: "Este navegador no puede leer ahora tu foto guardada. Recarga la página.",
  },
  overtaken: "Aún no has encontrado nada. Se volverá a intentar cuando se haya enviado tu foto.",

  rejected: "La organización ha rechazado tu foto.",
  misplaced: "Tu foto no cuenta: no era el lugar correcto.",
  failed: {
    ended: "Tu foto ha llegado después del final, así que no cuenta.",
    nothing: "Tu foto no cuenta: esta estación no acepta ahora ninguna tuya.",
    closed: "Tu foto no cuenta: la estación está cerrada o no quedan intentos.",
    invalid_photo: "El servidor no ha podido leer tu foto. Haz otra.",
    lost: "Este navegador no ha podido conservar tu foto. Haz otra.",
    other_hunt: "Tu foto era de una partida anterior, así que no cuenta.",
  },

  takeAgain: "Otra foto",
  goesHere: "Tu foto aparecerá aquí",
  doesNotCount: "No cuenta",
};
