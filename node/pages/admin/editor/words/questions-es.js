/** The texts of the editor's questions, tips, vouchers and phone card, in Spanish. */
import { counted } from "../../../shared/words.js";

/** @type {typeof import("./questions-en.js").default} */
export default {
  kind: "Tipo de respuesta",
  kinds: { typed: "Respuesta escrita", choice: "Opción múltiple" },
  answersHelp: (most) => `Hasta ${most}, una en cada campo.`,
  splitHelp: (parts) => `Habría que escribir todo esto. ¿Querías decir «${parts.join("» o «")}»?`,
  split: (parts) => `Dividir en ${parts} respuestas`,
  match: "Comparación",
  matches: { auto: "Normal", typos: "Perdonar una errata", exact: "Exacta", text: "Solo letras y cifras" },
  matchHelps: {
    auto: "No importan las mayúsculas, las tildes, los artículos ni la s del plural. En los números cuenta el valor: 2,5 es igual a 2.50. Si todas las respuestas son números, se pide un número. En una fórmula como x/2 cuenta cada signo.",
    typos:
      "Como Normal, pero una palabra de seis letras o más puede tener un error. «Cabello» vale entonces por «caballo». Las cifras, los números romanos y las letras sueltas deben ser exactos.",
    exact:
      "Solo dan igual las mayúsculas, las tildes y los espacios. Elige esta opción si se pregunta por el artículo o el plural.",
    text: "La puntuación se ignora: 5,0 es igual a 50, y −5 a 5. Elige Normal para los números.",
  },
  tolerance: "Tolerancia",
  toleranceHelp: "Cuánto puede desviarse un número. Con 5, la respuesta 100 acepta de 95 a 105.",
  choices: "Opciones",
  choicesHelp: (least, most) => `De ${least} a ${most}, en el orden en que se muestran. Marca las que sean correctas.`,
  choice: (number) => `Opción ${number}`,
  anotherChoice: "Otra (opcional)",
  right: "Correcta",
  isRight: (number) => `Correcta: opción ${number}`,
  tickOne: "Marca la opción correcta.",
  tries: "Intentos",
  triesHelp: "Hasta 8. Tras el último, la estación se cierra con 0 puntos.",
  unlimited: "Sin límite",
  wrongCost: "Coste de un fallo",
  wrongCostHelp: "Puntos que resta a esta estación cada respuesta errónea.",
  prizeWithChoices: "Una pregunta de opción múltiple no puede tener premio.",
  prizeWithScan: "Una pregunta tras una tarjeta no puede tener premio.",
  whereabouts: "Pista, tarjeta y lugar",
  scoring: "Puntos, intentos y comparación",
  scan: "Escanear primero una tarjeta",
  scanHelp:
    "Los jugadores solo ven la pregunta tras escanear una tarjeta que colocas en la estación. Después de publicar, imprímela en «Invitar».",
  scanShort: "Tarjeta primero",
  voucher: "Quien gana recibe un vale",
  voucherHelp: "Su móvil muestra un código que escaneas en el mostrador. Sirve una sola vez.",

  prizeWithPhoto: "Una estación de foto no puede tener premio, porque cualquier imagen puntúa.",
  photoTask: "Qué hay que fotografiar",
  photoTaskHelp: "Cada foto recibe los puntos al instante. Después puedes darle puntos extra o rechazarla.",
  photoTriesHelp: "Hasta 8 fotos. Solo se puede enviar otra si rechazas la anterior.",

  story: "Ayuda e historia",
  link: "Enlace",
  linkHelp: "Una página web o un vídeo, que acompaña a la pista.",
  addTip: "Añadir una ayuda",
  tipsHelp: (most) => `Hasta ${most} ayudas, que se piden una tras otra.`,
  tip: (number) => `Ayuda ${number}`,
  tipCost: (number) => `Coste de la ayuda ${number} en puntos`,
  removeTip: (number) => `Quitar la ayuda ${number}`,
  skip: "Se puede saltar esta estación",
  skipHelp: "No da puntos, y el juego continúa.",
  after: "Texto tras el hallazgo",
  afterHelp: "Se muestra al encontrar o saltar la estación: la siguiente parte de tu historia, o la solución.",
  afterVoucher: "Aparece en el vale. Indica dónde recoger el premio.",

  phone: {
    caption: "En el móvil de los jugadores",
    answer: "Tu respuesta",
    number: "Escribe un número",
    check: "Probar",
    photo: "Hacer una foto",
    tip: (cost) => `Ver una ayuda${cost > 0 ? ` (−${counted(cost, "punto", "puntos")})` : ""}`,
    skip: "Saltar",
  },
};
