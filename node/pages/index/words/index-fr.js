/** The texts of the start page in French. */

/** @type {typeof import("./index-en.js").default} */
export default {
  what: "Des chasses au trésor en direct\u00a0: allez là où un trésor est caché, et Cairn vous dit ce que vous avez trouvé.",
  none: "Aucune chasse publique. Si vous avez reçu une invitation, ouvrez son lien.",
  silent: "Le serveur est injoignable. Réessayez dans un instant.",
  play: "Jouer",
  screen: "Grand écran",
  admin: "Espace organisateurs",
  api: "API",
  lobby: "Commence bientôt",
  phases: { early: "Pas encore ouverte", open: "Ouverte", paused: "En pause", over: "Terminée" },
  opens: (time) => `Ouvre le ${time}`,
};
