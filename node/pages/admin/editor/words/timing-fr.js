/** The texts of the editor's timer, timed stations and divisions in French. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./timing-en.js").default} */
export default {
  moreRules: "Chronomètre, étapes quotidiennes et catégories",
  unitOf: (label) => `Unité\u00a0: ${label}`,
  units: { seconds: "secondes", minutes: "minutes", hours: "heures", days: "jours" },

  timer: "Chronomètre",
  useTimer: "Chronométrer chaque joueur ou équipe",
  timerHelp: "Chacun a son propre temps, du départ à l’arrivée. À égalité de points, le plus rapide gagne.",
  timerOff: "Le chronomètre est désactivé.",
  roles: { start: "Lance le chronomètre", finish: "Arrête le chronomètre" },
  roleHelps: {
    start: "Le départ ne rapporte aucun point, et les joueurs ne voient rien d’autre avant lui.",
    finish: "L’arrivée met fin à la partie de qui la trouve. Les trouvailles suivantes ne comptent pas.",
  },
  cards: {
    start: { title: "Départ", hint: "Scannez la carte de départ quand vous êtes prêts." },
    finish: { title: "Arrivée", hint: "Scannez la carte d’arrivée pour arrêter le chronomètre." },
  },
  firstFind: "La première trouvaille",
  newCard: "Une nouvelle carte à QR code",
  limit: "Temps imparti",
  noLimit: "Vide\u00a0: aucune pénalité.",
  penalty: "Pénalité par minute",
  penaltyHelp: "Les points que coûte chaque minute entamée au-delà du temps imparti.",
  finishPoints: "Points de l’arrivée",
  finishHelp: "Toute pénalité est déduite de ces points.",
  giveFinish: (points) => `Donner ${counted(points, "point", "points")} à l’arrivée`,
  cutoff: "Temps maximal",
  cutoffHelp: "Passé ce temps, ni les trouvailles ni l’arrivée ne comptent.",
  noCutoff: "Vide\u00a0: il n’y en a pas.",
  ties: { first: "Le plus rapide gagne", shared: "Ex æquo, quel que soit le temps" },
  clock: "Horloge du chronomètre et de la limite d’essais",

  more: "Horaires, lot et ordre",
  moreOfRole: "Autres réglages",
  schedule: "Horaires d’ouverture",
  opens: "Ouverture",
  opensAt: (time) => `Ouverture\u00a0: ${time}`,
  closes: "Fermeture",
  staysOpen: "Vide\u00a0: une étape reste ouverte jusqu’à la fin de la chasse.",
  leavesRoute: "Une étape qui a ses propres horaires est hors parcours.",
  decay: "Les points diminuent avec le temps",
  decayHelp: "Dès l’ouverture de l’étape, ou sinon dès le début de la chasse.",
  decayPoints: "Points perdus",
  decayPeriod: "À intervalles de",
  decayFloor: "Minimum de points",
  decayDelay: "Délai de grâce",
  tipDelay: (number) => `Délai du coup de pouce ${number} après l’ouverture`,
  addOthers: (number) => `En ajouter ${count(number)} d’un coup`,
  howMany: "Il en faut",
  allOf: "Toutes",
  anyOf: (number) => `Au moins ${number}`,

  daily: "Une étape par jour",
  dailyHelp:
    "Attribue un jour à chaque étape, dans l’ordre de votre liste. Une finale qui s’ouvre après d’autres étapes n’en reçoit un que si elle a déjà des horaires.",
  replacesRoute: "Cela remplace le parcours.",
  firstDay: "Premier jour et heure",
  dailyClose: "Chacune ferme à",
  setDaily: "Fixer les horaires des étapes",
  dailySet: (first, last) => `La première étape s’ouvre le ${first}, et la dernière le ${last}.`,

  divisions: "Catégories",
  useDivisions: "Classer aussi par catégorie",
  divisionsHelp:
    "Par exemple des tranches d’âge ou des services. Les joueurs choisissent la leur en s’inscrivant, et chacune a son podium.",
  division: (number) => `Catégorie ${number}`,
  addDivision: "Ajouter une catégorie",
  removeDivision: (number) => `Supprimer la catégorie ${number}`,
};
