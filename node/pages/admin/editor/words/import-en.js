/** The texts of a new hunt's first screen and of imports, in English. */
import { count, counted } from "../../../shared/words.js";

export default {
  name: "Name of the hunt",
  nameHelp: "Players see this name. You can change it, and everything else, later.",
  untitled: "Treasure hunt",
  chooseTemplate: "Choose a template",
  orFile: "Or start from a list of questions or places",
  fileHelp: "Choose or drop a spreadsheet (Excel, OpenDocument or CSV), or a map saved as GPX, KML, KMZ or GeoJSON.",
  fileLimits:
    "A spreadsheet needs a name column, and coordinates or answers. Tracks and photos are left out. Up to about 6 MB, not counting photos.",
  chooseFile: "Choose a file…",
  addFromFile: "Add from a file…",
  reading: "Reading the file…",
  found: (/** @type {number} */ stations) =>
    stations > 0 ? `${counted(stations, "station", "stations")} found.` : "No stations found.",
  kinds: { typed: "Typed answers", choices: "Multiple choice", tips: "With tips", after: "With a text after the find" },
  kindCount: (/** @type {string} */ kind, /** @type {number} */ stations) => `${kind}: ${count(stations)}`,
  add: "Add",
  addStations: (/** @type {number} */ stations) => `Add ${counted(stations, "station", "stations")}`,
  noRoom: (/** @type {number} */ room) => `This hunt has room for only ${count(room)} more. Remove some from the file.`,
  leftOut: "Left out",
  whatToDo: "What to do",
  pleaseCheck: "Please check",
  line: (/** @type {number} */ line) => `Line ${line}`,
  more: (/** @type {number} */ faults) => `And ${count(faults)} more.`,
  ignoredNames: (/** @type {string} */ names) => `Columns not used: ${names}`,
  ignoredLines: (/** @type {number} */ lines) => `Tracks, lines and shapes not used: ${count(lines)}`,
  ignoredOthers: (/** @type {number} */ others) =>
    `Rows above the headings, images and links not used: ${count(others)}`,
  showOnMap: "Show the places on the players’ map",
  useDescriptions: "Show the descriptions to players as hints (long ones are shortened)",
  busy: "The server is busy. Try again in a moment.",
  noConnection: "The server does not respond. Check your connection, and try again.",
  slowUpload: "The upload took too long. Try again with a better connection.",
  unreadable: "The browser cannot open this file. Choose it again.",
  failed: (/** @type {string} */ reason) => `The import failed: ${reason}`,
};
