/** The map's texts in English. */

export default {
  map: "Map",
  keys: "Arrow keys move the map. Enter selects its centre.",
  zoomIn: "Zoom in",
  zoomOut: "Zoom out",
  showAll: "Show everything",
  showMe: "Show my position",
  enlarge: "Enlarge the map",
  shrink: "Close the large map",
  area: "Search area",
  showWay: "Show the way",
  noPosition: "Waiting for your position…",
  useCompass: "Use the compass",
  inArea: "You are in the search area.",
  atPlace: "You have arrived.",
  bearings: ["north", "north-east", "east", "south-east", "south", "south-west", "west", "north-west"],
  turns: ["straight ahead", "to your right", "behind you", "to your left"],
  tapForCode: "Now tap the map where this station is.",

  north: "N",
  report: "Report an error",

  // Only for the cached pages of earlier releases, which may load this table.
  target: "Destination",
  tap: "Tap where you think a station is.",
  withoutPlace: "Send without a location",
  needsAnswer: "Answer this station's question in the list.",
};
