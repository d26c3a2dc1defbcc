/** The texts of the dialogs for organiser links in French. */

/** @type {typeof import("./organiser-en.js").default} */
export default {
  invite: "Confier une chasse",
  inviteHelp:
    "Une chasse vide est créée, avec son lien. Ce lien permet de préparer et d’animer cette chasse, et aucune autre.",
  title: "Nom de la chasse",
  quota: "Nombre maximal de joueurs",
  quotaHelp: "Une équipe compte pour un joueur.",
  create: "Créer le lien",
  link: "Lien d’organisation",
  linkOf: (/** @type {string} */ title) => `Lien d’organisation\u00a0: ${title}`,
  shownOnce:
    "Envoyez ce lien maintenant\u00a0: il ne s’affiche qu’une fois. Toute personne qui le possède contrôle la chasse.",
  noneHelp:
    "Cette chasse n’a pas de lien d’organisation. Un tel lien permet de modifier et d’animer cette chasse, et aucune autre.",
  existsHelp: "Cette chasse a un lien d’organisation. Un nouveau lien le remplace, et l’ancien cesse de fonctionner.",
  needsLimit: "Fixez d’abord dans l’éditeur le nombre maximal de joueurs. Un lien d’organisation exige cette limite.",
  replace: "Remplacer le lien",
  revoke: "Révoquer le lien",
  revoked: "Lien d’organisation révoqué.",
};
