/** The map's texts in French. */

/** @type {typeof import("./map-en.js").default} */
export default {
  map: "Carte",
  keys: "Les flèches déplacent la carte. Entrée sélectionne son centre.",
  zoomIn: "Zoom avant",
  zoomOut: "Zoom arrière",
  showAll: "Tout afficher",
  showMe: "Afficher ma position",
  enlarge: "Agrandir la carte",
  shrink: "Fermer la grande carte",
  area: "Zone de recherche",
  showWay: "Afficher la direction",
  noPosition: "Recherche de votre position…",
  useCompass: "Utiliser la boussole",
  inArea: "Vous êtes dans la zone de recherche.",
  atPlace: "Vous y êtes.",
  bearings: ["au nord", "au nord-est", "à l’est", "au sud-est", "au sud", "au sud-ouest", "à l’ouest", "au nord-ouest"],
  turns: ["droit devant", "à votre droite", "derrière vous", "à votre gauche"],

  north: "N",
  report: "Signaler une erreur",
};
