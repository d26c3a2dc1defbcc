/** The map's texts in German. */

/** @type {typeof import("./map-en.js").default} */
export default {
  map: "Karte",
  keys: "Die Pfeiltasten verschieben die Karte. Die Eingabetaste wählt ihre Mitte.",
  zoomIn: "Hineinzoomen",
  zoomOut: "Herauszoomen",
  showAll: "Alles zeigen",
  showMe: "Meinen Standort zeigen",
  enlarge: "Karte vergrößern",
  shrink: "Große Karte schließen",
  area: "Suchgebiet",
  showWay: "Weg zeigen",
  noPosition: "Dein Standort wird gesucht …",
  useCompass: "Kompass verwenden",
  inArea: "Du bist im Suchgebiet.",
  atPlace: "Du bist am Ziel.",
  bearings: [
    "nach Norden",
    "nach Nordosten",
    "nach Osten",
    "nach Südosten",
    "nach Süden",
    "nach Südwesten",
    "nach Westen",
    "nach Nordwesten",
  ],
  turns: ["geradeaus", "rechts von dir", "hinter dir", "links von dir"],

  north: "N",
  report: "Fehler melden",
};
