/** The texts of a new hunt's first screen and of imports, in English. */
import { count, counted } from "../../../shared/words.js";

export default {
  name: "Name of the hunt",
  nameHelp: "Players see this name. You can change it, and everything else, later.",
  untitled: "Treasure hunt",
  chooseTemplate: "Choose a template",
  templates: {
    walk: {
      name: "City walk",
      help: "Players follow the map and score when their phone reaches a place.",
      next: "You add: places on the map",
      welcome: "Welcome! Follow the map to the stations, and mind the traffic.",
    },
    rally: {
      name: "School rally",
      help: "Teams answer questions along a route. Each team starts at a different station.",
      next: "You add: questions and teams",
      welcome: "Welcome! Stay together as a team, and answer the question at each station.",
    },
    codes: {
      name: "QR hunt",
      help: "You print and hide cards, and players scan them. Works indoors, without GPS.",
      next: "You add: a hint for each card",
      welcome: "Welcome! Find the hidden cards, scan them, and leave them where they are.",
    },
    prizes: {
      name: "Prize rush",
      help: "Prizes are limited, and the first players to find them win.",
      next: "You add: prizes, and how many of each",
      welcome: "Welcome! Prizes go to those who find them first. Good luck!",
    },
  },
  farewell: "Thank you for playing!",
  orFile: "Or start from a list of places",
  fileHelp: "Choose or drop a spreadsheet saved as CSV, or a map saved as GPX, KML, KMZ or GeoJSON.",
  fileLimits:
    "A spreadsheet needs a name column, and coordinates or answers. Tracks and photos are left out. Up to about 6 MB, not counting photos.",
  chooseFile: "Choose a file…",
  addFromFile: "Add from a file…",
  reading: "Reading the file…",
  found: (/** @type {number} */ stations) =>
    stations > 0 ? `${counted(stations, "station", "stations")} found.` : "No stations found.",
  add: "Add",
  addStations: (/** @type {number} */ stations) => `Add ${counted(stations, "station", "stations")}`,
  noRoom: (/** @type {number} */ room) =>
    `This hunt has room for only ${count(room)} more. Remove places from the file.`,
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
  faults: /** @type {Record<string, (...values: string[]) => string>} */ ({
    spreadsheet: () => "Save the spreadsheet as CSV, and choose that file.",
    format: () => "This kind of file cannot be read. Choose a CSV, GPX, KML, KMZ or GeoJSON file.",
    damaged: () => "The file is damaged or incomplete. Export it again.",
    encoding: () => "Some letters cannot be read. Save the file as UTF-8 (in Excel, “CSV UTF-8”).",
    tooLarge: () => "The file is too large. Export only the places, without tracks or shapes, as CSV, GPX or KML.",
    tooMany: (places, most) => `The file has ${places} places, and a hunt can have ${most}. Remove some.`,
    empty: () => "The file has no places. Add them, and export it again.",
    onlyLines: () => "The file has only tracks or shapes. Mark each station with a pin or a waypoint.",
    networkLink: () =>
      "The file only links to an online map. Export it again without the option that keeps its data up to date.",
    columns: () =>
      "Name the columns in the first row, for example “name, latitude, longitude” or “name, question, answer”. Addresses are not looked up.",
    cells: () => "This row does not fit the columns. Check its commas and quotation marks.",
    total: () => "This looks like a row of totals. If it is a place, rename it.",
    noPosition: () => "The position is missing. Enter its coordinates.",
    address: (text) =>
      `“${text}” has no coordinates, and addresses are not looked up. Copy the coordinates from a map, such as 52.5163, 13.3777.`,
    shortLink: () =>
      "This link does not contain a position. Open it, press and hold the place on the map, and copy its coordinates.",
    viewCentre: () => "The link has no pin, so the centre of its map is used. Check the place.",
    shortPlusCode: () => "This plus code is shortened. Use the full code, or the coordinates.",
    projected: () =>
      "These coordinates are not degrees of latitude and longitude (WGS 84). Convert them, or check the decimal point.",
    swapped: () => "Latitude and longitude seem to be swapped.",
    position: () => "The position cannot be read. Write it like 52.5163, 13.3777.",
    wholeDegrees: () => "The coordinates have no decimals. Were they lost?",
    far: (km) => `This place is ${km} km from the others. Check its coordinates.`,
    radius: (low, high) => `The radius must be from ${count(Number(low))} to ${count(Number(high))} metres.`,
    points: (low, high) => `The points must be a whole number from ${count(Number(low))} to ${count(Number(high))}.`,
    supply: (low, high) =>
      `The number of prizes must be a whole number from ${count(Number(low))} to ${count(Number(high))}.`,
    longText: () => "The hint, question or answer is too long. Shorten it.",
    sameCode: (first, second) => `Lines ${first} and ${second} have the same code. Change one of them.`,
    codeNeeded: () =>
      "At a station with a code, players must also enter that code. If the codes are only reference numbers, rename their column.",
    fromColumn: (column) => `The positions are taken from the column “${column}”.`,
    xAndY: () => "X is read as the longitude, and Y as the latitude. Check the places on the map.",
  }),
};
