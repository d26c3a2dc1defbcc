/** The texts of a new hunt's first screen and of imports, in Spanish. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./import-en.js").default} */
export default {
  name: "Nombre de la búsqueda",
  nameHelp: "Es el nombre que verá quien juegue. Podrás cambiarlo más tarde, como todo lo demás.",
  untitled: "Búsqueda del tesoro",
  chooseTemplate: "Elige una plantilla",
  orFile: "O empieza con una lista de preguntas o lugares",
  fileHelp: "Elige o arrastra una hoja de cálculo (Excel, OpenDocument o CSV), o un mapa en GPX, KML, KMZ o GeoJSON.",
  fileLimits:
    "La hoja necesita una columna «nombre», y coordenadas o respuestas. Se omiten los recorridos y las fotos. Hasta unos 6 MB, sin contar las fotos.",
  chooseFile: "Elegir un archivo…",
  addFromFile: "Añadir desde un archivo…",
  reading: "Leyendo el archivo…",
  found: (stations) =>
    stations > 0
      ? `${counted(stations, "estación encontrada", "estaciones encontradas")}.`
      : "No se encontró ninguna estación.",
  kinds: {
    typed: "Respuestas escritas",
    choices: "Opción múltiple",
    tips: "Con ayudas",
    after: "Con texto tras el hallazgo",
  },
  kindCount: (kind, stations) => `${kind}: ${count(stations)}`,
  add: "Añadir",
  addStations: (stations) => `Añadir ${counted(stations, "estación", "estaciones")}`,
  noRoom: (room) => `En esta búsqueda solo queda sitio para ${count(room)}. Quita estaciones del archivo.`,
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
