/** The texts of the event-day screen in French. */
import { count, counted } from "../words.js";

/** @type {typeof import("./invite-en.js").default} */
export default {
  noHunt: "Publiez la chasse avant d’ajouter des équipes.",
  needsJoin:
    "Personne ne peut s’inscrire à cette chasse\u00a0: elle ne peut donc pas avoir d’équipes. Activez d’abord les inscriptions.",
  noList: "La liste des équipes ne se met pas à jour. Demandez à votre administrateur de vérifier le serveur.",
  noPlace: (name) =>
    `Il ne reste plus de place pour «\u00a0${name}\u00a0». Augmentez le nombre maximal de joueurs dans l’éditeur, puis ajoutez les équipes restantes.`,
  tooFewPlaces: (max, needed) =>
    `La chasse a ${counted(max, "place", "places")}, mais il en faudrait ${count(needed)}. Augmentez le nombre maximal de joueurs dans l’éditeur, ou ajoutez moins d’équipes.`,
  ambiguous: (name) => `Plusieurs équipes s’appellent «\u00a0${name}\u00a0». Renommez d’abord l’une d’elles.`,
  tooManyNames: (max) => `Ajoutez au plus ${count(max)} équipes à la fois.`,
  emptyName: "Chaque équipe doit avoir un nom.",
  oddName: (name) => `«\u00a0${name}\u00a0» contient un caractère interdit dans les noms. Saisissez-le de nouveau.`,
  longName: (name, max) => `«\u00a0${name}\u00a0» est trop long. Un nom compte au plus ${count(max)} caractères.`,
  repeatedName: (name) => `«\u00a0${name}\u00a0» figure deux fois dans la liste.`,
};
