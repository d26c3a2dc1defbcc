/** The texts of the event-day screen in French. */
import { count, counted } from "../../shared/words.js";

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

  sections: "Jour de l’événement",
  invite: "Inviter",
  progress: "Suivi",
  reveal: "Résultats",
  winners: "Gagnants",
  export: "Export",
  announce: "Annonce",
  pause: "Pause",
  isPaused: "Chasse en pause. Personne ne peut rien trouver avant la reprise.",
  resumeHelp: "La chasse reprend dans un instant, pour tout le monde en même temps. Un classement gelé le reste.",
  extend: "Décaler ses horaires de la durée de la pause",
  frozenHelp: (time) =>
    `Le classement public est gelé (${time}). Les résultats en direct ne sont visibles qu’ici, jusqu’à ce que vous les dévoiliez sous Résultats.`,
  revoked:
    "Votre lien d’organisation a été remplacé ou révoqué\u00a0: vous ne pouvez plus gérer cette chasse. Demandez un nouveau lien à la personne qui vous l’a envoyé.",

  placeholder:
    "Personne ne peut encore s’inscrire, car la chasse n’a pas d’étapes. Ajoutez-les dans l’éditeur, puis publiez.",
  over: (time) =>
    `La chasse est terminée (${time})\u00a0: plus personne ne peut jouer. Pour la relancer, choisissez une fin plus tardive dans l’éditeur.`,
  early: (time) => `Les inscriptions sont déjà possibles. Début du jeu\u00a0: ${time}.`,
  openEditor: "Ouvrir l’éditeur",
  notActive: "Vos dernières modifications prennent effet dans un instant.",
  noJoin:
    "Personne ne peut s’inscrire sur la page des joueurs, car les inscriptions sont désactivées. Ne les laissez ainsi que si vos joueurs utilisent votre propre application.",
  turnOn: "Activer les inscriptions",
  isOn: "Inscriptions activées.",
  joinOpen: "Toute personne qui a ce lien ou scanne son QR code peut s’inscrire.",
  cardsOnly: "Seules les équipes qui ont une carte peuvent jouer. Personne ne peut s’inscrire avec un lien.",
  placesTaken: (taken, max) => `Places prises\u00a0: ${count(taken)} sur ${count(max)}.`,
  full: (max) => `La chasse est complète (${counted(max, "place", "places")})\u00a0: plus personne ne peut s’inscrire.`,
  askForMore: "Pour plus de places, adressez-vous à la personne qui vous a envoyé votre lien d’organisation.",
  raise: "Augmenter la limite",
  limit: "Nombre maximal de joueurs ou d’équipes",
  quota: (max) => `Votre lien d’organisation en autorise jusqu’à ${count(max)}.`,
  isRaised: "Limite augmentée.",
  huntCode: "Code de la chasse\u00a0:",
  qrCodeOf: (link) => `QR code\u00a0: ${link}`,
  share: "Partager",
  copy: "Copier le lien",
  copied: "Lien copié.",
  notCopied: "Le navigateur a refusé la copie. Sélectionnez le lien et copiez-le vous-même.",

  teams: "Équipes",
  teamCards: "Cartes d’équipe",
  teamsHelp: "Donnez sa carte à chaque équipe. Tout téléphone qui la scanne joue pour cette équipe.",
  tooManyTeams: (max) =>
    `La chasse compte plus de ${count(max)} joueurs. Pour obtenir une carte, ouvrez le joueur sous Suivi.`,
  namesake: (name) =>
    `Quelqu’un a aussi choisi le nom «\u00a0${name}\u00a0». Ce n’est pas votre équipe, et cette personne ne reçoit pas de carte.`,
  showNamesake: "Renommer ou exclure cette personne",
  addTeams: "Ajouter des équipes",
  teamNames: "Noms des équipes, un par ligne",
  addTeamsHelp: "Vous pouvez coller une colonne d’un tableur. Les équipes existantes gardent leur carte.",
  listing: "Vérification des équipes existantes. Cela peut prendre une minute\u00a0; gardez cette page ouverte.",
  creating: (done, all) => `Création des équipes\u00a0: ${count(done)} sur ${count(all)}. Gardez cette page ouverte.`,
  starting: "Les cartes seront prêtes dans un instant, dès que les modifications auront pris effet.",
  unspread: (teams) =>
    `Équipes sans étape de départ\u00a0: ${count(teams)}. Répartissez-les pour qu’elles ne partent pas du même endroit.`,
  spread: "Répartir les équipes",
  startsFull: (max) =>
    `Seules ${count(max)} équipes peuvent recevoir une étape de départ. Les autres partent d’une étape au hasard.`,
  startsAt: (station) => `Départ\u00a0: ${station}`,
  showAll: (teams) => `Afficher les ${count(teams)}`,
  showFewer: "Afficher moins",
  card: "Carte",
  cardOf: (name) => `Carte\u00a0: ${name}`,
  cardOrPhone: "Carte ou téléphone perdu",
  cardHelp: "Tout téléphone qui scanne ce code joue sous ce nom.",
  cardLink: "Lien de la carte",
  lostCard: "Remplacer une carte perdue",
  replaceTitle: (name) => `Remplacer la carte\u00a0: ${name}`,
  replace: "Remplacer la carte",
  replaceHelp:
    "En cas de carte ou de téléphone perdu. L’ancienne carte ne fonctionne plus, et tous les téléphones sont déconnectés jusqu’à ce qu’ils scannent la nouvelle. Les points et les trouvailles sont conservés.",
  isReplaced: "Voici la nouvelle carte. Chaque téléphone doit la scanner.",

  print: "Imprimer",
  back: "Retour",
  poster: "Affiche",
  printPoster: "Imprimer l’affiche",
  posterHelp: "Toute personne qui voit l’affiche peut s’inscrire. Elle tient sur une feuille A4 ou Letter.",
  printTeamCards: "Imprimer les cartes d’équipe",
  teamSheetHelp:
    "Découpez le long des pointillés. Quiconque voit une carte peut jouer pour son équipe. Une nouvelle impression donne les mêmes cartes.",
  preparing: "Préparation des cartes…",
  codeCards: "Cartes d’étape",
  codeCardsHelp: (stations) =>
    `Étapes à code\u00a0: ${count(stations)}. Placez à chacune une carte que les joueurs scanneront.`,
  printCodeCards: "Imprimer les cartes d’étape",
  codeSheetHelp:
    "Découpez le long des pointillés. Une carte porte un numéro au lieu du nom de son étape si tous les joueurs ne connaissent pas ce nom dès le départ.",
  keyTitle: "Où placer chaque carte",
  keyHelp: "Gardez cette page pour vous\u00a0: elle contient tous les codes.",

  nobodyYet: "Personne n’est encore inscrit.",
  invitePlayers: "Inviter des joueurs",
  leadersOnly: "Voici les premiers du classement. Lancez une recherche pour trouver les autres.",
  searching: "Recherche en cours…",
  byRank: "Par rang",
  byWait: "Sans trouvaille depuis longtemps",
  stuckCount: (stuck, minutes) => `${count(stuck)} sans trouvaille depuis au moins ${count(minutes)} minutes`,
  stuck: "en difficulté\u00a0?",
  finished: "terminé",
  foundOf: (found, all) => `${count(found)} sur ${count(all)}`,
  lastFind: (time) => `dernière trouvaille ${time}`,
  justNow: "à l’instant",
  wrongTries: (tries) => `${counted(tries, "essai manqué", "essais manqués")}`,
  lookingFor: (stations) => `Cherche\u00a0: ${stations}`,
  manyOpen: (stations) => `${count(stations)} étapes au choix`,
  nothingOpen: "Aucune étape n’est ouverte pour le moment.",
  previous: "Précédents",
  next: "Suivants",
  rows: (first, last, all) => `${count(first)}–${count(last)} sur ${count(all)}`,
  sought: "Cherche en ce moment",
  solution: "Solution",
  unbanFull: "Sa place a été prise, et la chasse est complète. Augmentez la limite sous Inviter, puis réessayez.",
};
