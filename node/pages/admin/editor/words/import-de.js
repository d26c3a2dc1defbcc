/** The texts of a new hunt's first screen and of imports, in German. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./import-en.js").default} */
export default {
  name: "Name der Suche",
  nameHelp: "Diesen Namen sehen alle, die mitspielen. Du kannst ihn und alles andere später ändern.",
  untitled: "Schatzsuche",
  chooseTemplate: "Wähle eine Vorlage",
  templates: {
    walk: {
      name: "Stadtspaziergang",
      help: "Alle folgen der Karte und punkten, wenn ihr Telefon einen Ort erreicht.",
      next: "Du ergänzt: Orte auf der Karte",
      welcome: "Willkommen! Folge der Karte zu den Stationen und achte auf den Verkehr.",
    },
    rally: {
      name: "Schulrallye",
      help: "Teams beantworten Fragen entlang einer Route. Jedes beginnt an einer anderen Station.",
      next: "Du ergänzt: Fragen und Teams",
      welcome: "Willkommen! Bleibt als Team zusammen und beantwortet an jeder Station die Frage.",
    },
    codes: {
      name: "QR-Suche",
      help: "Du druckst und versteckst Karten, die anderen scannen sie. Geht auch drinnen, ohne GPS.",
      next: "Du ergänzt: einen Hinweis je Karte",
      welcome: "Willkommen! Finde die versteckten Karten, scanne sie und lass sie an ihrem Platz.",
    },
    prizes: {
      name: "Preisjagd",
      help: "Die Preise sind begrenzt. Wer sie zuerst findet, gewinnt.",
      next: "Du ergänzt: Preise und ihre Anzahl",
      welcome: "Willkommen! Die Preise bekommt, wer sie zuerst findet. Viel Glück!",
    },
  },
  farewell: "Danke fürs Mitspielen!",
  orFile: "Oder beginne mit einer Liste von Orten",
  fileHelp: "Wähle eine Tabelle (CSV) oder eine Karte (GPX, KML, KMZ, GeoJSON), oder ziehe sie hierher.",
  fileLimits:
    "Eine Tabelle braucht eine Spalte „Name“, dazu Koordinaten oder Antworten. Tracks und Fotos entfallen. Bis etwa 6 MB, ohne die Fotos.",
  chooseFile: "Datei wählen…",
  addFromFile: "Aus Datei hinzufügen…",
  reading: "Die Datei wird gelesen…",
  found: (stations) =>
    stations > 0 ? `${counted(stations, "Station", "Stationen")} gefunden.` : "Keine Stationen gefunden.",
  add: "Hinzufügen",
  addStations: (stations) => `${counted(stations, "Station", "Stationen")} hinzufügen`,
  noRoom: (room) => `In dieser Suche ist nur noch Platz für ${count(room)}. Entferne Orte aus der Datei.`,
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
  faults: {
    spreadsheet: () => "Speichere die Tabelle als CSV und wähle diese Datei.",
    format: () => "Diese Art von Datei lässt sich nicht lesen. Wähle CSV, GPX, KML, KMZ oder GeoJSON.",
    damaged: () => "Die Datei ist beschädigt oder unvollständig. Exportiere sie noch einmal.",
    encoding: () => "Manche Buchstaben sind nicht lesbar. Speichere die Datei als UTF-8 (in Excel „CSV UTF-8“).",
    tooLarge: () => "Die Datei ist zu groß. Exportiere nur die Orte, ohne Tracks und Flächen, als CSV, GPX oder KML.",
    tooMany: (places, most) => `Die Datei hat ${places} Orte, eine Suche höchstens ${most}. Entferne einige.`,
    empty: () => "Die Datei enthält keine Orte. Trage sie ein und exportiere sie noch einmal.",
    onlyLines: () => "Die Datei enthält nur Tracks oder Flächen. Markiere jede Station mit einem Wegpunkt.",
    networkLink: () =>
      "Die Datei verweist nur auf eine Online-Karte. Exportiere sie ohne die Option, die die Daten aktuell hält.",
    columns: () =>
      "Benenne die Spalten in der ersten Zeile, etwa „Name, Breite, Länge“ oder „Name, Frage, Antwort“. Adressen werden nicht gesucht.",
    cells: () => "Diese Zeile passt nicht zu den Spalten. Prüfe ihre Kommas und Anführungszeichen.",
    total: () => "Das sieht nach einer Summenzeile aus. Wenn es ein Ort ist, benenne ihn um.",
    noPosition: () => "Die Position fehlt. Trage die Koordinaten ein.",
    address: (text) =>
      `„${text}“ enthält keine Koordinaten, und Adressen werden nicht gesucht. Kopiere die Koordinaten aus einer Karte, etwa 52.5163, 13.3777.`,
    shortLink: () =>
      "Dieser Link enthält keine Position. Öffne ihn, halte den Ort auf der Karte gedrückt und kopiere die Koordinaten.",
    viewCentre: () => "Der Link hat keine Markierung, daher gilt die Mitte seiner Karte. Prüfe den Ort.",
    shortPlusCode: () => "Dieser Plus Code ist gekürzt. Nimm den ganzen Code oder die Koordinaten.",
    projected: () =>
      "Diese Koordinaten sind keine Breiten- und Längengrade (WGS 84). Rechne sie um oder prüfe das Dezimalzeichen.",
    swapped: () => "Breite und Länge scheinen vertauscht zu sein.",
    position: () => "Die Position ist nicht lesbar. Schreibe sie wie 52.5163, 13.3777.",
    wholeDegrees: () => "Die Koordinaten haben keine Nachkommastellen. Sind sie verloren gegangen?",
    far: (km) => `Dieser Ort liegt ${km} km von den anderen entfernt. Prüfe seine Koordinaten.`,
    radius: (low, high) => `Der Radius muss zwischen ${count(Number(low))} und ${count(Number(high))} Metern liegen.`,
    points: (low, high) =>
      `Die Punkte müssen eine ganze Zahl von ${count(Number(low))} bis ${count(Number(high))} sein.`,
    supply: (low, high) =>
      `Die Anzahl der Preise muss eine ganze Zahl von ${count(Number(low))} bis ${count(Number(high))} sein.`,
    longText: () => "Hinweis, Frage oder Antwort ist zu lang. Kürze den Text.",
    sameCode: (first, second) => `Die Zeilen ${first} und ${second} haben denselben Code. Ändere einen davon.`,
    codeNeeded: () =>
      "An einer Station mit Code muss auch dieser Code eingegeben werden. Sind die Codes nur Nummern, benenne ihre Spalte um.",
    fromColumn: (column) => `Die Positionen stammen aus der Spalte „${column}“.`,
    xAndY: () => "X gilt als Länge und Y als Breite. Prüfe die Orte auf der Karte.",
  },
};
