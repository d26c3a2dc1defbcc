/** The texts for helping teams, removing one, and starting a hunt, in French. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./rescue-en.js").default} */
export default {
  by: { team: "Par équipe", player: "Par joueur", station: "Par étape" },
  stations: "Étapes",
  retired: "retirée",
  held: {
    found: (number) => `trouvée ${number}\u00a0fois`,
    skipped: (number) => `passée ${number}\u00a0fois`,
    failed: (number) => `manquée ${number}\u00a0fois`,
  },
  givenUp: (stations) => counted(stations, "manquée", "manquées"),
  skipped: (stations) => counted(stations, "passée", "passées"),
  lastSeen: (when) => `dernier contact ${when}`,
  notSeen: "aucun contact pour l’instant",
  wrongAnswers: "Mauvaises réponses",
  andMore: (others) => `et ${counted(others, "autre", "autres")}`,
  moreAnswers: (left) => `Afficher d’autres réponses (encore ${count(left)})`,
  firstAnswers: (max) => `Seules les ${count(max)} premières mauvaises réponses sont affichées.`,
  answersFull: "L’espace réservé aux mauvaises réponses est plein. Les plus récentes peuvent manquer dans cette liste.",
  notKept:
    "Cette chasse ne conserve pas les mauvaises réponses. Si elle le fait, les joueurs sont avertis que vous pouvez les voir.",
  keep: "Conserver les mauvaises réponses",
  isKeeping: "Les mauvaises réponses seront désormais affichées.",

  accept: "Accepter cette réponse",
  accepted: "acceptée",
  willGrant: (players) =>
    `Ceux qui l’ont donnée reçoivent les points de l’étape, même s’ils l’ont passée. Concernés\u00a0: ${count(players)}.`,
  othersToo: "Ceux dont la réponse devient ainsi juste reçoivent aussi les points.",
  addsInterval: (from, to) => `Avec la tolérance de l’étape, tout nombre de ${from} à ${to} devient juste.`,
  addsTolerance: (tolerance) =>
    `Avec la tolérance de l’étape, les nombres à ${tolerance} près deviennent justes aussi.`,
  prizeHelp: "Un lot ne va qu’à ceux qui le réclament\u00a0: ils doivent donc renvoyer cette réponse.",
  answerAgain: "Ceux qui l’ont donnée doivent la renvoyer.",
  obstacles: {
    full: (max) =>
      `L’étape a déjà ${count(max)} réponses\u00a0: celle-ci ne peut pas être ajoutée. Retirez-en une dans l’éditeur.`,
    cut: () => "Cette réponse est trop longue pour être conservée en entier. Saisissez-la dans l’éditeur.",
    noChoice: () => "Ce n’est plus l’un des choix\u00a0: il ne peut pas être ajouté.",
    noQuestion: () => "Cette étape ne pose plus de question\u00a0: aucune réponse ne peut être ajoutée.",
  },
  acceptedReason: "réponse acceptée",
  isAccepted: "Réponse acceptée. Elle comptera dans quelques secondes.",
  areGranted: (players) => `Étape validée ${count(players)}\u00a0fois.`,
  choices: "Réponses données",
  remedies: "Que faire de cette réponse",
  replace: "Remplacer la solution",
  stopsBeingRight: (answers) => `Ne sera plus juste\u00a0: ${answers}`,
  staysRight: (answers) => `Reste juste aussi\u00a0: ${answers}`,
  staysWrong: "Elle reste fausse pour tous les autres.",
  takeBack: {
    team: (teams) => `Retirer les points de ${counted(teams, "équipe", "équipes")}`,
    player: (players) => `Retirer les points de ${counted(players, "joueur", "joueurs")}`,
  },
  reopens: "La question leur sera de nouveau posée.",
  takeBackHelp: "Leur réponse était l’ancienne solution. Ce retrait est définitif.",
  awaitingSolution: "La nouvelle solution va prendre effet. Gardez cette page ouverte.",
  replacedReason: "solution remplacée",
  isReplaced: "Solution remplacée.",
  areTakenBack: (finds) => `${counted(finds, "trouvaille retirée", "trouvailles retirées")}.`,

  arrivedLate: (answers) => `${counted(answers, "réponse arrivée", "réponses arrivées")} trop tard`,
  lateHelp:
    "Elles ne comptent que si vous les validez. D’après les téléphones, elles ont été données avant la fin, mais un téléphone peut indiquer une heure fausse.",
  firstLateAnswers: (max) => `Seules les ${count(max)} premières réponses tardives sont affichées.`,
  right: "juste",
  wrong: "fausse",
  counted: "validée",
  countRight: (answers) => `Valider les ${count(answers)} bonnes réponses`,
  rightAnswers: (answers) => `${count(answers)} bonnes réponses`,
  lateCountHelp:
    "Chacune rapporte les points de son étape, moins les indices et les erreurs précédentes. Le classement peut changer.",
  lateReason: "réponse arrivée en retard",

  teamsReady: (ready, all) => `${counted(ready, "équipe prête", "équipes prêtes")} sur ${count(all)}`,
  readyHelp: "Une équipe est prête dès qu’un de ses téléphones a ouvert la chasse.",
  ready: "Prête\u00a0:",
  notReady: "Pas prête\u00a0:",
  showLobby: "Afficher la salle d’attente",
  scanYourCard: "Scannez la carte de votre équipe pour participer.",
  allReady: "Tout le monde est là\u202f!",

  tried: "Mauvaises réponses\u00a0:",
  count: "Valider l’étape",
  countHelp:
    "Les points de l’étape sont accordés, moins les indices, et le jeu continue. Vous pourrez l’invalider plus tard.",
  isCounted: (station, points) =>
    `Étape «\u00a0${station}\u00a0» validée\u00a0: ${counted(points, "point", "points")}.`,
  skip: { team: "Passer pour cette équipe", player: "Passer pour ce joueur" },
  skipHelp: "Le jeu continue, sans points pour cette étape. Vous pourrez revenir dessus, ou la valider, plus tard.",
  isSkipped: (station) => `Étape «\u00a0${station}\u00a0» passée.`,
  otherStations: (stations) => `Étapes cachées ou à venir (${count(stations)})`,

  remove: { team: "Retirer l’équipe", player: "Retirer le joueur" },
  removeHelp:
    "Son nom est effacé, et sa carte ne fonctionne plus. Le classement, le suivi et le classeur ne l’affichent plus.",
  keepsPrizes: "Ses lots restent attribués. Pour les remettre en jeu, invalidez d’abord ces gains.",
  removedReason: "retrait",
  isRemoved: { team: "Équipe retirée.", player: "Joueur retiré." },

  lobby: "en attente",
  startsAt: (time) => `début\u00a0: ${time}`,
  startsIn: (time) => `début dans ${time}`,
  start: "Démarrer",
  startTitle: "Démarrer la chasse maintenant\u202f?",
  startHelp: "Après un court compte à rebours, la chasse s’ouvre au même instant sur tous les téléphones.",
  wasPlanned: (time) => `Elle devait commencer plus tard (${time}).`,
  moveAll: "Avancer d’autant la fin, le gel du classement et les horaires des étapes",
  endStays: (time) => `Fin\u00a0: ${time}, comme prévu.`,
  endMoves: (time) => `Fin\u00a0: ${time} environ.`,
  isStarting: "Le compte à rebours a commencé.",
  waitAgain: "Faire attendre les nouveaux joueurs jusqu’à ce que j’appuie sur Démarrer",
  isWaiting: "La chasse est prête pour de nouveaux joueurs, et attend que vous appuyiez sur Démarrer.",
  noLobby: "Les résultats sont supprimés, mais l’attente n’a pas pu être activée. Réglez le début dans l’éditeur.",
};
