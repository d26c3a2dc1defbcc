/** The texts of /play in French. */
import { count as number, counted, plural } from "../../shared/words.js";

/** @type {typeof import("./play-en.js").default} */
export default {
  title: "Chasse au trésor",
  loading: "Chargement…",
  noHunt: "Chasse introuvable. Vérifiez que le lien est complet.",
  noNode: "Pas de connexion. Veuillez réessayer.",

  join: "Participer",
  joinIntro: "Choisissez un nom, qui sera visible des autres, et saisissez le code que vous avez reçu.",
  joinIntroWithCode: "Choisissez un nom, qui sera visible des autres.",
  name: "Votre nom",
  code: "Code de la chasse",
  start: "C’est parti",
  joining: "Inscription…",
  wrongCode: "Code incorrect.",
  badName: {
    too_long: "Ce nom est trop long\u00a0: 40 caractères au maximum, et certains émojis en valent plusieurs.",
    nothing_visible: "Ce nom ne contient aucun caractère visible.",
    other: "Ce nom contient un caractère impossible à afficher. Saisissez-le à nouveau ou choisissez-en un autre.",
  },
  tooMany: "Trop de tentatives d’inscription en ce moment. Vérifiez le code et réessayez dans un instant.",
  noJoin: "Cette chasse se joue dans une autre application\u00a0: vous ne pouvez pas vous y inscrire ici.",
  huntFull: "La chasse est complète.",
  joinClosed: "Les inscriptions sont closes.",
  refused: (why) => `Demande refusée\u00a0: ${why}`,
  tokenDead: "Ce téléphone n’a plus accès à la chasse. Demandez un nouveau lien aux organisateurs.",
  joinAnew: "Faire une nouvelle inscription",
  gone: "Vos données ont été effacées, ou la chasse a été réinitialisée. Ce téléphone a oublié votre nom et vos trouvailles.",
  restored:
    "La chasse a été restaurée à partir d’une sauvegarde où vous ne figurez pas. Touchez «\u00a0C’est parti\u00a0» pour vous réinscrire et envoyer les trouvailles en attente sur ce téléphone.",
  forgetMe: "Supprimer mes données de ce téléphone",
  otherPlayer:
    "Ce lien appartient à quelqu’un d’autre. Continuer sous son nom\u202f? Ce téléphone oubliera votre accès actuel.",
  brokenLink: "Ce lien est incomplet. Copiez-le en entier ou scannez son QR code.",
  reset: "Les organisateurs ont relancé cette chasse. Réinscrivez-vous pour jouer.",
  dropped: (count) =>
    `${counted(count, "trouvaille non envoyée a aussi été supprimée", "trouvailles non envoyées ont aussi été supprimées")}.`,
  wouldDrop: (count) =>
    `${counted(count, "trouvaille reste à envoyer et ne comptera", "trouvailles restent à envoyer et ne compteront")} pas pour quelqu’un d’autre.`,
  playingAlready:
    "Vous jouez déjà sur un autre téléphone ou navigateur\u202f? Ne vous réinscrivez pas\u00a0: choisissez-y «\u00a0Continuer sur un autre téléphone ou navigateur\u00a0».",
  playingAlreadyCode:
    "Vous jouez déjà dans un autre navigateur\u202f? Ne vous réinscrivez pas. Saisissez-y ce code\u00a0:",
  transfer: "Continuer sur un autre téléphone ou navigateur",
  transferIntro:
    "Scannez ce code ou ouvrez le lien sur l’autre appareil. Il permet de jouer en votre nom\u00a0: gardez-le pour vous.",
  transferWaiting: (count) =>
    `${counted(count, "trouvaille n’est", "trouvailles ne sont")} encore que sur ce téléphone. Gardez cette page ouverte jusqu’à la fin de l’envoi.`,
  transferCode: "QR code de votre lien personnel",
  transferLink: "Votre lien personnel",
  copy: "Copier le lien",
  copied: "Copié",
  ok: "OK",

  startsAt: (time) => `Début\u00a0: ${time}`,
  startsIn: (left, time) => `Début dans ${left}, à ${time}`,
  endsAt: (time) => `Fin\u00a0: ${time}`,
  endsIn: (left, time) => `Fin dans ${left}, à ${time}`,
  endedAt: (time) => `La chasse est terminée (${time}).`,
  frozen: (time) =>
    `Le classement est figé (${time}). Vos trouvailles comptent toujours, et les organisateurs annonceront le résultat.`,
  deadline: (time) =>
    `Reconnectez-vous à temps (limite\u00a0: ${time}). Les trouvailles reçues plus tard ne comptent pas.`,

  points: (points) => plural(points, "point", "points"),
  rank: (rank, players) => `Rang ${rank} sur ${players}`,
  unranked: "Votre rang apparaîtra à la prochaine mise à jour",
  rankAtFreeze: (rank) => `${rank} avant le gel du classement`,
  counting: (rank) => `${rank}. Calcul des scores définitifs…`,
  finalRank: (rank) => `Résultat final\u00a0: ${rank}`,
  paused: "La chasse est en pause. Vos trouvailles sont enregistrées et compteront à la reprise.",
  banned:
    "Les organisateurs vous ont retiré l’accès à cette chasse. Vous ne pouvez plus trouver de trésors et ne figurez plus au classement.",
  nameLocked:
    "Les organisateurs ont supprimé votre nom. Vous pouvez continuer à jouer, mais eux seuls peuvent vous en donner un autre.",
  offline: "Hors ligne",
  waiting: (count) => `${counted(count, "trouvaille", "trouvailles")} à envoyer`,

  here: "J’y suis",
  locating: "Recherche de votre position…",
  accurateTo: (metres) => `Votre position est connue à ${metres}\u00a0m près.`,
  onlyAccurateTo: (metres) => `Votre position n’est connue qu’à ${metres}\u00a0m près.`,
  precise:
    "Activez «\u00a0Position exacte\u00a0» pour votre navigateur dans les réglages du téléphone, ou sortez à l’air libre.",
  showDistances: "Afficher les distances",
  noPosition: {
    denied: "L’accès à votre position est bloqué. Autorisez-le pour ce site dans les réglages du navigateur.",
    insecure:
      "Cette page a besoin de HTTPS pour vous localiser. Demandez aux organisateurs une adresse commençant par https://.",
    unknown: "Votre position est indisponible. Sortez à l’air libre et réessayez.",
  },
  haveCode: "J’ai un code",
  treasureCode: "Code du trésor",
  send: "Envoyer",
  cancel: "Annuler",
  reloadForMap: "Impossible de charger la carte. Recharger la page",

  open: "Trésors à trouver",
  nothingOpen: "Aucun trésor à trouver pour le moment.",
  notYetOpen: "Les trésors apparaîtront au début de la chasse.",
  notDuringPause: "Les trésors réapparaîtront à la reprise.",
  listIsOld: "Cette liste et les nouveaux indices seront mis à jour au retour de la connexion.",
  soldOut: (count) => `${counted(count, "trésor est épuisé", "trésors sont épuisés")}.`,
  left: (count) => `encore ${count}`,
  away: (metres) => `à ${metres}\u00a0m`,
  emojiMissing: (count) => `encore ${counted(count, "réaction", "réactions")} à recevoir pour le débloquer`,
  noHint: "Un trésor sans indice",
  noHintCode: "Un trésor à code, sans indice",
  claim: "Ramasser",

  finds: "Vos trouvailles",
  noFinds: "Aucune pour l’instant.",
  saveProof: "Enregistrer la preuve de mes trouvailles",
  found: "trouvé",
  pending: "en attente",
  won: "gagné",
  lost: "d’autres ont été plus rapides",
  neighbours: "Votre classement",
  showNeighbours: "Voir qui m’entoure",
  partial: "Certains scores manquent pour le moment.",
  noNeighbours: "Impossible de charger le classement. Réessayez dans un instant.",
  you: "vous",
  received: "Réactions reçues\u00a0:",
  reactTo: (name) => `Envoyer un émoji à ${name}`,
  sendEmoji: (emoji, name) => `Envoyer ${emoji} à ${name}`,
  reactionSent: (emoji, name) => `${emoji} envoyé à ${name}.`,
  reactionFailed: "Votre réaction n’a pas pu être envoyée. Réessayez plus tard.",
  reactionReceived: (emoji) => `Quelqu’un vous a envoyé ${emoji}`,

  sending: "Envoi…",
  kept: {
    offline: "Enregistré. L’envoi se fera au retour de la connexion.",
    busy: "Enregistré. Le serveur est occupé\u00a0: l’envoi se fera dans un instant.",
    unavailable: "Enregistré. Le serveur est occupé\u00a0: l’envoi se fera dans un instant.",
    paused: "Enregistré. L’envoi se fera à la reprise de la chasse.",
    rate: "Enregistré. Cette chasse limite le nombre d’essais\u00a0: l’envoi se fera dès que possible.",
    speed:
      "Enregistré. La vitesse est limitée dans cette chasse\u00a0: vos trouvailles en attente partent une par une.",
    slow: "Enregistré. La connexion est lente\u00a0: l’envoi se fera dans un instant.",
    denied: "Enregistré, mais pas encore envoyé.",
  },
  addingPosition: "Enregistré. Restez un instant sur place\u00a0: certains codes demandent aussi votre position.",
  keptInMemory: "Ce navigateur ne peut pas conserver vos trouvailles. Gardez cette page ouverte jusqu’à leur envoi.",
  queueFull: "Non enregistré\u00a0: trop de trouvailles attendent sur ce téléphone. Connectez-vous pour les envoyer.",
  late: "Envois différés",
  lateSummary: (finds, all) =>
    `Envoi terminé\u00a0: ${counted(finds, "trouvaille", "trouvailles")} sur ${counted(all, "essai", "essais")}.`,
  otherHunt: "Cet essai concernait une édition précédente de la chasse\u00a0: il ne compte pas.",
  badCode: "Ce n’est pas un code. Un code compte au plus 24 chiffres et lettres de A à Z.",
  nothingForCode: "Ce code ne vous donne rien ici.",
  codeWithoutPlace: "Ce code n’a rien donné. Il a été envoyé sans position, et certains codes en demandent une.",
  saidFound: (what, points) => `Trouvé\u00a0: ${what}. ${counted(points, "point", "points")}\u202f!`,
  saidPending: (what) => `${what}\u00a0: vous êtes dans la course. Résultat dans quelques secondes.`,
  saidWon: (what) => `Gagné\u00a0: ${what}\u202f!`,
  saidLost: (what) => `${what}\u00a0: d’autres ont été plus rapides.`,
  said: {
    tap: "C’est le bon endroit. Continuez\u202f!",
    nothing: "Rien à trouver ici pour vous.",
    already: "Vous avez déjà ce trésor.",
    sold_out: "Le dernier est parti.",
    closed: "Ce trésor n’est pas disponible pour le moment.",
    not_open: "La chasse n’a pas encore commencé.",
    ended: "Cet essai est arrivé après la fin de la chasse\u00a0: il ne compte pas.",
    too_fast: "Déplacement trop rapide depuis votre dernière trouvaille.",
    rate_limited: "Trop d’essais. Patientez un instant.",
    clock_skew: "Votre téléphone n’est pas à l’heure.",
    expired: "Votre trouvaille est arrivée trop tard pour compter.",
    full: "La chasse est complète.",
  },

  noLanguage: "Impossible de charger cette langue. Réessayez au retour de la connexion.",

  closedNow: "La chasse est terminée\u00a0: cet essai n’a pas été enregistré.",
  lateDeadline: (time) =>
    `Les trouvailles faites avant la fin comptent encore si elles sont envoyées à temps (limite\u00a0: ${time}). Gardez cette page ouverte et connectez-vous.`,
  lateClosed:
    "Cet essai est arrivé après la fin, quand les lots et les trésors à durée limitée étaient déjà attribués.",
  keptForNewLink: "Les trouvailles en attente seront envoyées quand vous ouvrirez le nouveau lien sur ce téléphone.",

  kinds: { answer: "Question", code: "Code", place: "Lieu" },
  progress: (done, all) => `${counted(done, "trouvé", "trouvés")} sur ${number(all)}`,
  later: (count) => `${counted(count, "autre trésor apparaîtra", "autres trésors apparaîtront")} plus tard.`,
  toClues: (count) => `Voir ${counted(count, "indice", "indices")} ↓`,
  complete: "Vous voilà à l’arrivée\u202f!",
  picture: "Indice en image",
  enlarge: "Agrandir",
  close: "Fermer",

  answer: "Votre réponse",
  answerThere: "Votre réponse, à donner sur place",
  check: "Valider",
  checking: "Vérification…",
  wrongAnswer: (answer) => `Ce n’est pas «\u00a0${answer}\u00a0». Essayez encore\u202f!`,
  wrongAnswerOrPlace: (answer) =>
    `Ce n’est pas «\u00a0${answer}\u00a0», ou vous n’êtes pas au bon endroit. Essayez encore\u202f!`,
  tooFar: (metres) => `Vous êtes encore à ${metres}\u00a0m. Répondez une fois sur place.`,
  answerTooLong: "Cette réponse est trop longue. Quelques mots suffisent.",
  badAnswer: "Une réponse doit contenir au moins une lettre, un chiffre ou un symbole.",
  answerKept: {
    offline: "Réponse enregistrée. Elle sera vérifiée au retour de la connexion.",
    rate: "Réponse enregistrée. Après tant d’essais, elle sera vérifiée au bout d’une courte attente.",
    paused: "Réponse enregistrée. Elle sera vérifiée à la reprise de la chasse.",
    other: "Réponse enregistrée. Elle sera vérifiée dans un instant.",
  },

  addPhone: "Ajouter un téléphone",
  addPhoneIntro:
    "Scannez ce code avec un autre téléphone de l’équipe. Toute personne qui l’a peut jouer pour votre équipe.",
  teamLink: "Lien de votre équipe",
  teamCode: "QR code du lien de votre équipe",
  teamFound: (what) => `Votre équipe a trouvé\u00a0: ${what}.`,
  teamCardReplaced:
    "Votre équipe a une nouvelle carte\u00a0: ce téléphone est déconnecté. Scannez-la ou demandez-la aux organisateurs.",
  team: {
    joinIntro:
      "Choisissez un nom d’équipe et saisissez le code que vous avez reçu. Vous pourrez ensuite ajouter d’autres téléphones.",
    joinIntroWithCode: "Choisissez un nom d’équipe. Vous pourrez ensuite ajouter d’autres téléphones.",
    name: "Nom de l’équipe",
    joinAnew: "Inscrire une nouvelle équipe",
    playingAlready:
      "Votre équipe joue déjà\u202f? Ne vous réinscrivez pas\u00a0: choisissez «\u00a0Ajouter un téléphone\u00a0» sur un téléphone de l’équipe.",
    finds: "Trouvailles de l’équipe",
    neighbours: "Classement de l’équipe",
    you: "votre équipe",
  },
};
