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
  faults: {
    spreadsheet: () => "Guarda la hoja de cálculo como CSV y elige ese archivo.",
    format: () => "Este tipo de archivo no se puede leer. Elige un archivo CSV, GPX, KML, KMZ o GeoJSON.",
    damaged: () => "El archivo está dañado o incompleto. Expórtalo de nuevo.",
    encoding: () => "Algunas letras no se pueden leer. Guarda el archivo como UTF-8 (en Excel, «CSV UTF-8»).",
    tooLarge: () =>
      "El archivo es demasiado grande. Exporta solo los lugares, sin recorridos ni formas, como CSV, GPX o KML.",
    tooMany: (places, most) => `El archivo tiene ${places} lugares y una búsqueda admite ${most}. Quita algunos.`,
    empty: () => "El archivo no tiene lugares. Añádelos y expórtalo de nuevo.",
    onlyLines: () => "El archivo solo tiene recorridos o formas. Señala cada estación con un marcador.",
    networkLink: () =>
      "El archivo solo enlaza a un mapa en línea. Expórtalo sin la opción que mantiene los datos actualizados.",
    columns: () =>
      "Nombra las columnas en la primera fila, por ejemplo «nombre, latitud, longitud» o «nombre, pregunta, respuesta». No se buscan direcciones.",
    cells: () => "Esta fila no encaja con las columnas. Revisa sus comas y comillas.",
    total: () => "Parece una fila de totales. Si es un lugar, cámbiale el nombre.",
    noPosition: () => "Falta la posición. Escribe sus coordenadas.",
    address: (text) =>
      `«${text}» no tiene coordenadas y no se buscan direcciones. Copia las coordenadas de un mapa, por ejemplo 40.4169, -3.7035.`,
    shortLink: () =>
      "Este enlace no contiene una posición. Ábrelo, mantén pulsado el lugar en el mapa y copia sus coordenadas.",
    viewCentre: () => "El enlace no tiene marcador, así que se usa el centro de su mapa. Comprueba el lugar.",
    shortPlusCode: () => "Este plus code está abreviado. Usa el código completo o las coordenadas.",
    projected: () =>
      "Estas coordenadas no son grados de latitud y longitud (WGS 84). Conviértelas o revisa el separador decimal.",
    swapped: () => "La latitud y la longitud parecen estar intercambiadas.",
    position: () => "No se puede leer la posición. Escríbela como 40.4169, -3.7035.",
    wholeDegrees: () => "Las coordenadas no tienen decimales. ¿Se han perdido?",
    far: (km) => `Este lugar está a ${km} km de los demás. Revisa sus coordenadas.`,
    radius: (low, high) => `El radio debe estar entre ${count(Number(low))} y ${count(Number(high))} metros.`,
    points: (low, high) => `Los puntos deben ser un número entero de ${count(Number(low))} a ${count(Number(high))}.`,
    supply: (low, high) =>
      `La cantidad de premios debe ser un número entero de ${count(Number(low))} a ${count(Number(high))}.`,
    longText: () => "La pista, la pregunta o la respuesta es demasiado larga. Acórtala.",
    sameCode: (first, second) => `Las líneas ${first} y ${second} tienen el mismo código. Cambia uno.`,
    codeNeeded: () =>
      "En una estación con código también hay que escribir ese código. Si solo son referencias, cambia el nombre de su columna.",
    fromColumn: (column) => `Las posiciones se toman de la columna «${column}».`,
    xAndY: () => "X se lee como longitud e Y como latitud. Comprueba los lugares en el mapa.",
  },
};
