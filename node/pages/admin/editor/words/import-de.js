/** The texts of a new hunt's first screen and of imports, in German. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./import-en.js").default} */
export default {
  name: "Name der Suche",
  nameHelp: "Diesen Namen sehen alle, die mitspielen. Du kannst ihn und alles andere später ändern.",
  untitled: "Schatzsuche",
  chooseTemplate: "Wähle eine Vorlage",
  orFile: "Oder beginne mit einer Liste von Fragen oder Orten",
  fileHelp:
    "Wähle eine Tabelle (Excel, OpenDocument, CSV) oder eine Karte (GPX, KML, KMZ, GeoJSON), oder ziehe sie hierher.",
  fileLimits:
    "Eine Tabelle braucht eine Spalte „Name“, dazu Koordinaten oder Antworten. Tracks und Fotos entfallen. Bis etwa 6 MB, ohne die Fotos.",
  chooseFile: "Datei wählen…",
  addFromFile: "Aus Datei hinzufügen…",
  reading: "Die Datei wird gelesen…",
  found: (stations) =>
    stations > 0 ? `${counted(stations, "Station", "Stationen")} gefunden.` : "Keine Stationen gefunden.",
  kinds: {
    typed: "Antwort zum Eintippen",
    choices: "Auswahlfragen",
    tips: "Mit Tipps",
    after: "Mit Text nach dem Fund",
  },
  kindCount: (kind, stations) => `${kind}: ${count(stations)}`,
  add: "Hinzufügen",
  addStations: (stations) => `${counted(stations, "Station", "Stationen")} hinzufügen`,
  noRoom: (room) => `In dieser Suche ist nur noch Platz für ${count(room)}. Entferne Stationen aus der Datei.`,
  leftOut: "Ausgelassen",
  whatToDo: "Was zu tun ist",
  pleaseCheck: "Bitte prüfen",
  line: (line) => `Zeile ${line}`,
  more: (faults) => `Und ${count(faults)} weitere.`,
  ignoredNames: (names) => `Nicht verwendete Spalten: ${names}`,
  ignoredLines: (lines) => `Nicht verwendete Tracks, Linien und Flächen: ${count(lines)}`,
  ignoredOthers: (others) => `Nicht verwendete Zeilen über den Überschriften, Bilder und Links: ${count(others)}`,
  showOnMap: "Die Orte beim Spielen auf der Karte zeigen",
  useDescriptions: "Die Beschreibungen als Hinweise zeigen (lange werden gekürzt)",
  busy: "Der Server ist beschäftigt. Versuche es gleich noch einmal.",
  noConnection: "Der Server antwortet nicht. Prüfe deine Verbindung und versuche es noch einmal.",
  slowUpload: "Das Hochladen hat zu lange gedauert. Versuche es mit einer besseren Verbindung.",
  unreadable: "Der Browser kann diese Datei nicht öffnen. Wähle sie noch einmal.",
  failed: (reason) => `Der Import ist fehlgeschlagen: ${reason}`,
};
