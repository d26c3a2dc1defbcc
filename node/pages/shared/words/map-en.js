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

  north: "N",
  report: "Report an error",
};
