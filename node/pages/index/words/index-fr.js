/** The texts of the start page in French. */
import { counted } from "../../shared/words.js";

/** @type {typeof import("./index-en.js").default} */
export default {
  tagline: "Faites de n’importe quel lieu une chasse au trésor.",
  what: "Des énigmes, des cartes et un classement en direct sur chaque téléphone. Sans application ni compte.",
  silent: "Le serveur est injoignable. Réessayez dans un instant.",
  play: "Jouer",
  resume: "Continuer",
  code: "Saisir le code",
  results: "Résultats",
  screen: "Grand écran",
  admin: "Espace organisateurs",
  lobby: "Commence bientôt",
  phases: { early: "Pas encore ouverte", open: "Ouverte", paused: "En pause", over: "Terminée" },
  opens: (time) => `Ouvre le ${time}`,
  needsCode: "Code nécessaire",
  joinClosed: "Les inscriptions sont closes",
  full: "Toutes les places sont prises",
  noJoin: "Se joue dans une autre application",

  invited: "Vous avez une invitation\u00a0?",
  invitation: "Lien ou code",
  go: "Ouvrir",
  finder: {
    unreadable: "Ce n’est ni le lien d’une chasse ni un code. Collez le lien complet de votre invitation.",
    unknownLink: "Chasse introuvable. Vérifiez que le lien est complet.",
    elsewhere: "Ce lien mène à une autre adresse. Ouvrez-le là-bas\u00a0:",
    needsLink: "Code non reconnu. Vérifiez chaque caractère, ou utilisez le lien de votre invitation.",
    wrongOrListed: "Code non reconnu. Vérifiez chaque caractère, ou choisissez la chasse correspondante\u00a0:",
    tooMany: "Trop de codes erronés ont été saisis. Réessayez dans une minute, ou scannez le QR code.",
    whichHunt: "À quelle chasse ce code correspond-il\u00a0?",
  },
  own: "Organisez la vôtre",
  ownHelp: "Partez d’un modèle ou d’un tableur.",
  create: "Créer une chasse",

  nodes: (all) => counted(all, "nœud", "nœuds"),
  nodesUp: (up, all) => `${counted(up, "nœud actif", "nœuds actifs")} sur ${all}`,
  health: { healthy: "tout va bien", degraded: "mode dégradé", down: "cluster en panne" },
  checking: "Vérification du cluster…",
  unreachable: "Aucun nœud ne répond",
};
