/** The map's texts in Spanish. */

/** @type {typeof import("./map-en.js").default} */
export default {
  map: "Mapa",
  keys: "Las flechas mueven el mapa. Intro selecciona su centro.",
  zoomIn: "Acercar",
  zoomOut: "Alejar",
  showAll: "Mostrar todo",
  showMe: "Mostrar mi ubicación",
  enlarge: "Ampliar el mapa",
  shrink: "Cerrar el mapa grande",
  area: "Zona de búsqueda",
  showWay: "Mostrar la dirección",
  noPosition: "Buscando tu ubicación…",
  useCompass: "Usar la brújula",
  inArea: "Estás en la zona de búsqueda.",
  atPlace: "Has llegado.",
  bearings: ["al norte", "al noreste", "al este", "al sureste", "al sur", "al suroeste", "al oeste", "al noroeste"],
  turns: ["todo recto", "a tu derecha", "detrás de ti", "a tu izquierda"],

  north: "N",
  report: "Informar de un error",
};
