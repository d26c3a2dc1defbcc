/** The texts of a new hunt's first screen and of imports, in Spanish. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./import-en.js").default} */
export default {
  name: "Nombre de la búsqueda",
  nameHelp: "Es el nombre que verá quien juegue. Podrás cambiarlo más tarde, como todo lo demás.",
  untitled: "Búsqueda del tesoro",
  chooseTemplate: "Elige una plantilla",
  templates: {
    walk: {
      name: "Paseo por la ciudad",
      help: "Se sigue el mapa y se puntúa al llegar con el móvil a cada lugar.",
      next: "Tú añades: lugares en el mapa",
      welcome: "¡Hola! Sigue el mapa hasta las estaciones y ten cuidado con el tráfico.",
    },
    rally: {
      name: "Yincana escolar",
      help: "Los equipos responden preguntas a lo largo de una ruta. Cada uno empieza en una estación distinta.",
      next: "Tú añades: preguntas y equipos",
      welcome: "¡Hola! No os separéis del equipo y responded a la pregunta de cada estación.",
    },
    codes: {
      name: "Búsqueda de códigos QR",
      help: "Imprimes y escondes tarjetas, y los demás las escanean. Funciona en interiores, sin GPS.",
      next: "Tú añades: una pista por tarjeta",
      welcome: "¡Hola! Encuentra las tarjetas escondidas, escanéalas y déjalas en su sitio.",
    },
    prizes: {
      name: "Carrera de premios",
      help: "Los premios son limitados: gana quien los encuentra primero.",
      next: "Tú añades: premios y su cantidad",
      welcome: "¡Hola! Los premios son para quien los encuentre primero. ¡Suerte!",
    },
  },
  farewell: "¡Gracias por jugar!",
  orFile: "O empieza con una lista de lugares",
  fileHelp: "Elige o arrastra una hoja de cálculo guardada como CSV, o un mapa en GPX, KML, KMZ o GeoJSON.",
  fileLimits:
    "La hoja necesita una columna «nombre», y coordenadas o respuestas. Se omiten los recorridos y las fotos. Hasta unos 6 MB, sin contar las fotos.",
  chooseFile: "Elegir un archivo…",
  addFromFile: "Añadir desde un archivo…",
  reading: "Leyendo el archivo…",
  found: (stations) =>
    stations > 0
      ? `${counted(stations, "estación encontrada", "estaciones encontradas")}.`
      : "No se encontró ninguna estación.",
  add: "Añadir",
  addStations: (stations) => `Añadir ${counted(stations, "estación", "estaciones")}`,
  noRoom: (room) => `En esta búsqueda solo queda sitio para ${count(room)}. Quita lugares del archivo.`,
  leftOut: "Omitido",
  whatToDo: "Qué hacer",
  pleaseCheck: "Conviene revisar",
  line: (line) => `Línea ${line}`,
  more: (faults) => `Y ${count(faults)} más.`,
  ignoredNames: (names) => `Columnas no utilizadas: ${names}`,
  ignoredLines: (lines) => `Recorridos, líneas y formas no utilizados: ${count(lines)}`,
  ignoredOthers: (others) => `Filas sobre los encabezados, imágenes y enlaces no utilizados: ${count(others)}`,
  showOnMap: "Mostrar los lugares en el mapa del juego",
  useDescriptions: "Mostrar las descripciones como pistas (las largas se acortan)",
  busy: "El servidor está ocupado. Vuelve a intentarlo en un momento.",
  noConnection: "El servidor no responde. Comprueba tu conexión y vuelve a intentarlo.",
  slowUpload: "El envío tardó demasiado. Inténtalo con una conexión mejor.",
  unreadable: "El navegador no puede abrir este archivo. Elígelo de nuevo.",
  failed: (reason) => `La importación falló: ${reason}`,
};
