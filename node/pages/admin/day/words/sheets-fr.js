/** The texts of the printed poster and cards in French. They follow the hunt's language, not the organiser's. */

/** @type {typeof import("./sheets-en.js").default} */
export default {
  join: "Scannez pour jouer",
  joinAsTeam: "Scannez pour inscrire votre équipe",
  orOpen: "Ou ouvrez",
  andEnter: "et saisissez le code",
  qrCode: "QR code",
  scanTeam: "Scannez cette carte avec chaque téléphone de l’équipe. Ne la montrez pas aux autres équipes.",
  firstStation: "Première étape\u00a0:",
  noCamera: "Sans caméra, ouvrez",
  andEnterTeam: "et saisissez",
  orType: "Sans caméra, tapez cette adresse, majuscules comprises\u00a0:",
  scanCode: "Scannez la carte ou saisissez le code dans le jeu. Merci de la laisser ici.",
  scanQuestion: "Pour voir la question, scannez la carte ou saisissez le code dans le jeu. Merci de la laisser ici.",
  division: "Catégorie\u202f:",
  start: "Départ",
  finish: "Arrivée",
  scanTimer: {
    start: "Scannez au moment de partir, ou saisissez le code dans le jeu. Le chronomètre démarre.",
    finish: "Scannez en dernier, ou saisissez le code dans le jeu. Le chronomètre s’arrête et la partie est finie.",
  },
  numbered: (number) => `Carte ${number}`,
};
