/** The texts of photo stations in French. */

/** @type {typeof import("./photo-en.js").default} */
export default {
  take: "Prendre une photo",
  choose: "Choisir une photo",
  send: "Envoyer la photo",
  discard: "Abandonner",
  delete: "Supprimer la photo",
  askDelete: "Cette photo n’a pas encore été envoyée. La supprimer\u202f?",
  yourPhoto: "Votre photo",
  there: "Prenez-la sur place.",
  about: (what, text) => `${what}\u00a0: ${text}`,

  preparing: "Préparation de votre photo…",
  badFile: {
    heic: "Ce navigateur ne lit pas les photos HEIC. Prenez la photo ici, ou choisissez un JPEG.",
    tiff: "Ce navigateur ne lit pas les fichiers TIFF ou RAW. Prenez la photo ici, ou choisissez un JPEG.",
    huge: "Ce fichier est trop volumineux. Choisissez une photo plus petite.",
    scrambled:
      "La protection de ce navigateur contre les empreintes numériques brouillerait la photo. Autorisez les données de canevas pour cette page, ou changez de navigateur.",
    unreadable: "Ce fichier n’est pas une photo, ou il est endommagé. Choisissez-en un autre.",
  },
  tooFar: (metres) => `Vous êtes encore à ${metres} m. Envoyez la photo une fois sur place.`,
  tooMany: (count) =>
    `Non enregistrée\u00a0: ${count} photos attendent déjà sur ce téléphone. Connectez-vous pour les envoyer.`,

  saved: "Photo enregistrée.",
  keptInMemory: "Ce navigateur ne peut pas conserver votre photo. Gardez cette page ouverte jusqu’à son envoi.",
  uploading: "Envoi en cours…",
  checking: "Envoyée. En attente du résultat…",
  waiting: {
    turn: "Votre photo sera bientôt envoyée. Vous pouvez continuer à jouer.",
    offline: "Votre photo sera envoyée au retour de la connexion.",
    paused: "Votre photo comptera dès la reprise du jeu.",
    down: "Le serveur ne peut pas enregistrer de photos pour le moment. La vôtre reste sur ce téléphone et sera envoyée plus tard.",
    full: "Le serveur n’a plus de place pour les photos. Prévenez les organisateurs. En attendant, la vôtre reste sur ce téléphone.",
    rate: "Beaucoup de photos sont en cours d’envoi. La vôtre suivra après une courte attente.",
    large: "Le serveur refuse les photos de cette taille. Prévenez les organisateurs. La vôtre reste sur ce téléphone.",
    denied: "Votre photo sera envoyée dès que ce téléphone aura de nouveau accès.",
    storage: "Ce navigateur ne peut pas lire votre photo enregistrée pour le moment. Rechargez la page.",
  },
  overtaken: "Rien trouvé pour l’instant. Un nouvel essai aura lieu après l’envoi de votre photo.",

  rejected: "Les organisateurs ont refusé votre photo.",
  misplaced: "Votre photo ne compte pas, car ce n’était pas le bon endroit.",
  failed: {
    ended: "Votre photo est arrivée après la fin de la chasse et ne compte donc pas.",
    nothing: "Votre photo ne compte pas, car cette étape n’en attend pas de vous pour le moment.",
    closed: "Votre photo ne compte pas, car l’étape est fermée ou il ne reste plus d’essai.",
    invalid_photo: "Le serveur n’a pas pu lire votre photo. Prenez-en une autre.",
    lost: "Ce navigateur n’a pas pu conserver votre photo. Prenez-en une autre.",
    other_hunt: "Votre photo concernait une partie précédente et ne compte donc pas.",
  },

  takeAgain: "Nouvelle photo",
  goesHere: "Votre photo s’affichera ici",
  doesNotCount: "Ne compte pas",
};
