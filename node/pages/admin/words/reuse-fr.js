/** The texts for running a hunt again and duplicating it in French. */

/** @type {typeof import("./reuse-en.js").default} */
export default {
  runAgain: "Relancer",
  help: "Réutilisez cette chasse avec une autre classe ou un autre groupe. Téléchargez d’abord les résultats ci-dessus.",
  kept: "Les étapes, les images, les liens, le code de la chasse et les cartes d’étape imprimées restent les mêmes.",
  deleted:
    "Les joueurs, les équipes et les scores sont supprimés. Les cartes d’équipe cessent de fonctionner\u00a0: recréez les équipes et imprimez leurs cartes.",
  endStays: (time) => `Les horaires restent jusqu’à ce que vous en publiiez d’autres. Fin prévue\u00a0: ${time}.`,
  staysClosed: "Les inscriptions restent fermées jusqu’à ce que vous les ouvriez.",
  confirmTitle: "Supprimer les résultats et relancer\u00a0?",
  confirmHelp: "Les joueurs, les équipes, les scores et les gagnants sont supprimés, et chacun doit se réinscrire.",
  notOver: "La chasse n’est pas terminée. Des joueurs cherchent peut-être encore.",
  exported: "J’ai téléchargé les résultats, ou je n’en ai pas besoin",
  started: "La chasse est prête pour de nouveaux joueurs.",
  startedNeedsTimes: "Les résultats sont supprimés. Publiez de nouveaux horaires pour que les joueurs puissent partir.",
  busy: "La chasse vient d’être modifiée ou relancée. Réessayez dans quelques minutes.",
  full: "Le serveur n’a pas de place pour la relancer pour l’instant. Réessayez plus tard, ou contactez l’administrateur.",
  reopenTitle: "Rouvrir la chasse\u00a0?",
  reopenHelp:
    "La chasse est terminée. Si vous publiez, ses résultats ne seront plus définitifs, et ses joueurs garderont leurs scores et pourront continuer.",
  runAgainInstead: "Pour de nouveaux joueurs, relancez-la plutôt",
  duplicate: "Dupliquer",
  duplicateTitle: (title) => `Dupliquer\u00a0: ${title}`,
  duplicateHelp:
    "Une seconde chasse est publiée, avec les mêmes étapes, images et horaires. Elle n’a ni joueurs ni lien d’organisation, et reçoit ses propres liens et son propre code.",
  duplicateCodes:
    "Les codes des étapes et les réponses restent les mêmes. Les codes QR imprimés n’ouvrent que l’original\u00a0: imprimez de nouvelles cartes pour la copie.",
  copyName: "Nom de la copie",
  copyOf: (title) => `${title} (copie)`,
  pictureFailed: "Une image n’a pas pu être téléchargée. Réessayez.",
  duplicated: "La copie est publiée. Vérifiez ses horaires.",
};
