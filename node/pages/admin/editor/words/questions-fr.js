/** The texts of the editor's questions, tips, vouchers and phone card, in French. */
import { counted } from "../../../shared/words.js";

/** @type {typeof import("./questions-en.js").default} */
export default {
  kind: "Type de réponse",
  kinds: { typed: "Réponse à saisir", choice: "Choix multiple" },
  answersHelp: (most) => `Jusqu’à ${most}, une par champ.`,
  splitHelp: (parts) =>
    `Il faudrait saisir tout ce texte. Vouliez-vous dire «\u00a0${parts.join("\u00a0» ou «\u00a0")}\u00a0»\u00a0?`,
  split: (parts) => `Séparer en ${parts} réponses`,
  match: "Comparaison",
  matches: {
    auto: "Normale",
    typos: "Tolérer une faute de frappe",
    exact: "Exacte",
    text: "Lettres et chiffres seulement",
  },
  matchHelps: {
    auto: "Majuscules, accents, articles et s du pluriel sont ignorés. Un nombre compte par sa valeur\u00a0: 2,5 vaut 2.50. Si toutes les réponses sont des nombres, un nombre est demandé. Dans une formule comme x/2, chaque signe compte.",
    typos:
      "Comme Normale, mais un mot de six lettres ou plus peut avoir une faute. Irlande passe alors pour Islande. Chiffres, chiffres romains et lettres isolées doivent être justes.",
    exact:
      "Seuls les majuscules, les accents et les espaces sont ignorés. À choisir si la question porte sur l’article ou le pluriel.",
    text: "La ponctuation est ignorée\u00a0: 5,0 vaut 50, et −5 vaut 5. Choisissez Normale pour les nombres.",
  },
  tolerance: "Tolérance",
  toleranceHelp: "Écart admis pour un nombre. Avec 5, la réponse 100 accepte de 95 à 105.",
  choices: "Propositions",
  choicesHelp: (least, most) =>
    `De ${least} à ${most}, dans l’ordre où les joueurs les voient. Cochez celles qui sont justes.`,
  choice: (number) => `Proposition ${number}`,
  anotherChoice: "Autre (facultatif)",
  right: "Juste",
  isRight: (number) => `Juste\u00a0: proposition ${number}`,
  tickOne: "Cochez la bonne proposition.",
  tries: "Essais",
  triesHelp: "Jusqu’à 8. Après le dernier, l’étape se ferme avec 0 point.",
  unlimited: "Illimités",
  wrongCost: "Coût d’une erreur",
  wrongCostHelp: "Points retirés à cette étape par mauvaise réponse.",
  prizeWithChoices: "Une question à choix multiple ne peut pas avoir de lot.",
  prizeWithScan: "Une question derrière une carte ne peut pas faire gagner de lot.",
  whereabouts: "Indice, carte et lieu",
  scoring: "Points, essais et comparaison",
  scan: "Scanner d’abord une carte",
  scanHelp:
    "Les joueurs ne voient la question qu’après avoir scanné une carte que vous placez à l’étape. Après la publication, imprimez-la dans «\u00a0Inviter\u00a0».",
  scanShort: "Carte d’abord",
  voucher: "Les gagnants reçoivent un bon",
  voucherHelp: "Leur téléphone affiche un code que vous scannez au stand. Il ne sert qu’une fois.",

  prizeWithPhoto: "Une étape photo ne peut pas avoir de lot, car toute image compte.",
  photoTask: "Sujet de la photo",
  photoTaskHelp: "Chaque photo rapporte aussitôt les points. Vous pouvez ensuite ajouter un bonus, ou la refuser.",
  photoTriesHelp: "Jusqu’à 8 photos. Les joueurs n’en renvoient une que si vous refusez la précédente.",

  story: "Aide et récit",
  link: "Lien",
  linkHelp: "Une page web ou une vidéo, proposée avec l’indice.",
  addTip: "Ajouter un coup de pouce",
  tipsHelp: (most) => `Jusqu’à ${most} coups de pouce, que les joueurs demandent l’un après l’autre.`,
  tip: (number) => `Coup de pouce ${number}`,
  tipCost: (number) => `Coût du coup de pouce ${number}, en points`,
  removeTip: (number) => `Retirer le coup de pouce ${number}`,
  skip: "Les joueurs peuvent passer cette étape",
  skipHelp: "Elle ne leur rapporte aucun point, et ils continuent.",
  after: "Texte après la trouvaille",
  afterHelp: "Affiché une fois l’étape trouvée ou passée\u00a0: la suite de votre récit, ou la solution.",
  afterVoucher: "Affiché sur le bon. Indiquez où retirer le lot.",

  phone: {
    caption: "Sur le téléphone des joueurs",
    answer: "Votre réponse",
    number: "Saisissez un nombre",
    verbs: {
      question: "Saisissez la réponse",
      choice: "Choisissez une réponse",
      place: "Allez à cet endroit",
      plan: "Touchez l’endroit sur le plan",
      code: "Trouvez le code",
      photo: "Défi photo",
    },
    check: "Valider la réponse",
    place: "Je suis ici",
    plan: "Chercher ici",
    code: "Saisir un code",
    photo: "Prendre une photo",
    tip: (cost) => `Coup de pouce${cost > 0 ? ` (−${counted(cost, "point", "points")})` : ""}`,
    skip: "Passer",
  },
};
