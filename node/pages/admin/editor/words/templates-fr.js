/** The templates of a new hunt and their example stations, in French. */

const QUESTIONS = [
  {
    title: "Le temps",
    question: "Combien y a-t-il de minutes dans deux heures et demie\u00a0?",
    answers: "150",
    tip: "Une heure compte 60 minutes.",
  },
  {
    title: "Les arbres",
    question: "Quel arbre naît d’un gland\u00a0?",
    answers: "Chêne",
    choices: ["Hêtre", "Chêne", "Bouleau"],
  },
  {
    title: "La boussole",
    question: "De quel côté le soleil se lève-t-il\u00a0?",
    answers: "est; à l’est",
    after: "Et à midi, il est au plus haut.",
  },
];

const CARDS = [
  { title: "L’entrée", hint: "Cherchez là où tout le monde arrive." },
  { title: "La fenêtre", hint: "Cherchez là où entre le jour." },
  { title: "Le siège", hint: "Asseyez-vous, et regardez dessous." },
];

/** @type {typeof import("./templates-en.js").default} */
export default {
  templates: {
    walk: {
      name: "Balade en ville",
      help: "Les joueurs suivent la carte et marquent des points en arrivant sur place.",
      next: "À ajouter\u00a0: des lieux sur la carte",
      welcome: "Bienvenue\u00a0! Suivez la carte jusqu’aux étapes, et attention à la circulation.",
      stations: [
        { title: "L’éclaireur", hint: "Suivez la flèche, et regardez la distance diminuer." },
        { title: "Le compte-pas", hint: "Devinez combien de pas il faut. Puis comptez-les." },
        {
          title: "Le poste d’écoute",
          hint: "Une fois sur place, arrêtez-vous et écoutez. Combien de sons entendez-vous\u00a0?",
        },
      ],
    },
    rally: {
      name: "Rallye scolaire",
      help: "Les équipes répondent à des questions le long d’un parcours. Chacune part d’une étape différente.",
      next: "À ajouter\u00a0: des questions et des équipes",
      welcome: "Bienvenue\u00a0! Restez en équipe et répondez à la question de chaque étape.",
      stations: QUESTIONS,
    },
    home: {
      name: "Énigmes à la maison",
      help: "Chaque énigme ouvre la suivante. Chacun joue sous son nom, sans rien à imprimer.",
      next: "À ajouter\u00a0: des énigmes et leurs réponses",
      welcome: "Bienvenue\u00a0! Chaque énigme résolue ouvre la suivante.",
      stations: [
        {
          title: "Première énigme",
          question: "Il fait froid chez moi, et ma lumière s’allume quand on ouvre ma porte. Qui suis-je\u00a0?",
          answers: "frigo; réfrigérateur",
          tip: "Cherchez dans la cuisine.",
          after: "Allez maintenant dans la salle de bains.",
        },
        {
          title: "Deuxième énigme",
          question: "Plus je sèche, plus je suis mouillée. Qui suis-je\u00a0?",
          answers: "serviette; serviette de bain",
          tip: "Je sers après la douche.",
          after: "Allez maintenant dans la chambre.",
        },
        {
          title: "Dernière énigme",
          question: "Je porte votre tête toute la nuit, mais je ne rêve jamais. Qui suis-je\u00a0?",
          answers: "oreiller; coussin",
          tip: "Je suis sur votre lit.",
          after: "C’était la dernière\u00a0!",
        },
      ],
    },
    codes: {
      name: "Chasse aux QR codes",
      help: "Vous imprimez et cachez des cartes, que les joueurs scannent. Fonctionne en intérieur, sans GPS.",
      next: "À ajouter\u00a0: un indice par carte",
      welcome: "Bienvenue\u00a0! Trouvez les cartes cachées, scannez-les et laissez-les à leur place.",
      stations: CARDS,
    },
    safari: {
      name: "Safari photo",
      help: "Les équipes répondent en photos. Vous donnez des bonus, et montrez les meilleures à la fin.",
      next: "À ajouter\u00a0: des sujets à photographier",
      welcome: "Bienvenue\u00a0! Relevez chaque défi en photo. Demandez avant de photographier quelqu’un.",
      stations: [
        { title: "Le visage caché", hint: "Trouvez un objet qui semble avoir un visage." },
        { title: "La bête d’ombre", hint: "Avec toutes vos mains, formez l’ombre d’un grand animal." },
        { title: "L’arc-en-ciel", hint: "Réunissez cinq objets de cinq couleurs sur une photo." },
      ],
    },
    prizes: {
      name: "Course aux lots",
      help: "Les lots sont limités\u00a0: les premiers à les trouver les gagnent.",
      next: "À ajouter\u00a0: des lots et leur nombre",
      welcome: "Bienvenue\u00a0! Les lots reviennent aux premiers qui les trouvent. Bonne chance\u00a0!",
      stations: [
        { title: "Gros lot", hint: "Levez les yeux." },
        { title: "Boisson offerte", hint: "Cherchez là où l’on fait la queue." },
        { title: "Autocollant", hint: "Cherchez près de l’entrée." },
      ],
    },
    race: {
      name: "Rallye chronométré",
      help: "Les équipes partent quand elles sont prêtes. À égalité de points, la plus rapide gagne.",
      next: "À ajouter\u00a0: des questions et des équipes",
      welcome:
        "Bienvenue\u00a0! Votre temps court de la carte de départ à celle d’arrivée. Les points comptent d’abord.",
      stations: QUESTIONS,
    },
    trail: {
      name: "Parcours permanent",
      help: "Les visiteurs jouent n’importe quel jour, chacun avec son chronomètre. Pour un musée ou un parc.",
      next: "À ajouter\u00a0: un indice par carte",
      welcome: "Bienvenue\u00a0! Votre temps démarre à la première trouvaille, et s’arrête à la carte d’arrivée.",
      stations: CARDS,
    },
    score: {
      name: "Course au score",
      help: "Les coureurs ont une heure pour trouver des balises. Chaque minute de plus coûte des points.",
      next: "À ajouter\u00a0: des balises et leurs points",
      welcome: "Bienvenue\u00a0! Trouvez un maximum de balises, dans n’importe quel ordre, et arrivez à temps.",
      stations: [
        { title: "Balise 31", hint: "Croisement de chemins, côté nord." },
        { title: "Balise 32", hint: "Passerelle, extrémité est." },
        { title: "Balise 33", hint: "Sommet, près du rocher." },
      ],
    },
    advent: {
      name: "Calendrier de l’Avent",
      help: "Une nouvelle énigme s’ouvre chaque jour, dès aujourd’hui.",
      next: "À ajouter\u00a0: des énigmes et le premier jour",
      welcome: "Bienvenue\u00a0! Une nouvelle case s’ouvre chaque jour, alors revenez demain.",
      stations: [
        {
          title: "Case 1",
          question: "Plus je brille, plus je rapetisse. Qui suis-je\u00a0?",
          answers: "bougie; chandelle",
        },
        {
          title: "Case 2",
          question: "J’ai une carotte pour nez, et je crains le soleil. Qui suis-je\u00a0?",
          answers: "bonhomme de neige",
        },
        {
          title: "Case 3",
          question: "J’ai mille aiguilles, mais je ne couds jamais. Qui suis-je\u00a0?",
          answers: "sapin; sapin de Noël; pin",
        },
      ],
    },
  },
  timed: "Contre la montre, ou sur plusieurs jours",
  noStreetMap: "Ce serveur n’a pas de fond de carte. Placez chaque lieu en vous y rendant, ou collez ses coordonnées.",
  farewell: "Merci d’avoir joué\u00a0!",
  collect: "Présentez ce bon à l’accueil.",
};
