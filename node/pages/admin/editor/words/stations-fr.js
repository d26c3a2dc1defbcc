/** The texts of the editor's stations, route, map and pictures in French. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./stations-en.js").default} */
export default {
  untitled: (number) => `Étape ${number}`,
  noStations: "Aucune étape pour le moment.",
  add: "Ajouter une étape",
  added: (number) => `Étape ${number} ajoutée.`,
  stationsFull: (most) => `Une chasse peut compter au plus ${count(most)} étapes.`,
  remove: "Supprimer cette étape",
  removed: (name) => `Étape «\u00a0${name}\u00a0» supprimée.`,
  duplicate: "Dupliquer l’étape",
  copyOf: (name) => `${name} (copie)`,
  example: "Exemple",
  examplesHelp: "Adaptez les exemples, ou supprimez-les.",
  removeExamples: "Supprimer les exemples",
  placeAround: "Les placer autour de moi",
  placedAround:
    "Les exemples sont maintenant autour de vous. Vérifiez que chacun est accessible sans danger, et déplacez-le sinon.",
  examplesRemoved: "Exemples supprimés.",
  drag: "Faire glisser pour réordonner",
  moveUp: (name) => `Monter «\u00a0${name}\u00a0»`,
  moveDown: (name) => `Descendre «\u00a0${name}\u00a0»`,
  moved: (name, number, total) => `«\u00a0${name}\u00a0» est maintenant en position ${number} sur ${total}.`,
  hasError: "Problème",
  hasNote: "Avertissement",
  noPlaceYet: "Lieu à définir",
  pointCount: (points) => counted(points, "point", "points"),
  short: {
    place: "Lieu",
    code: "QR code",
    question: "Question",
    photo: "Photo",
    picture: "Image",
    prize: "Lot",
    alternative: "Variante",
    last: "Arrivée",
    offRoute: "Hors parcours",
  },

  title: "Nom de l’étape",
  hint: "Indice",
  hintHelp: "Il mène les joueurs ici, par exemple en disant où chercher. Toujours visible, au-dessus de la question.",
  points: "Points",
  way: "Comment la valider",
  ways: {
    place: "Atteindre un lieu",
    code: "Scanner un QR code",
    question: "Répondre à une question",
    photo: "Prendre une photo",
  },
  code: "Code de la carte",
  codeHelp:
    "Après la publication, imprimez sa carte dans «\u00a0Inviter\u00a0». Si vous changez le code, réimprimez-la.",
  newCode: "Nouveau code",
  question: "Question",
  answers: "Réponses acceptées",
  answer: (number) => `Réponse ${number}`,
  anotherAnswer: "Autre formulation (facultatif)",
  answersHelp: (most) =>
    `Jusqu’à ${most}. Majuscules, accents, espaces et ponctuation sont ignorés, mais pas les fautes.`,
  alsoPlace: "Il faut aussi être sur place",
  more: "Lot et ordre",
  prize: "Cette étape fait gagner un lot",
  prizeHelp: "Seuls les premiers obtiennent le lot et les points.",
  prizeOffRoute: "Seuls les premiers obtiennent le lot et les points\u00a0: l’étape sort donc du parcours.",
  prizeInGroup: "Une étape qui a des variantes ne peut pas avoir de lot.",
  supply: "Nombre de lots",
  requires: "S’ouvre seulement après",
  requiresListed: "Cela découle de l’ordre de la liste. Si vous le modifiez, la liste ne fixe plus l’ordre.",
  oneOfSeveral: "En faire une étape parmi plusieurs",
  alternatives: "Variantes",
  alternativesHelp:
    "Chaque joueur ou équipe reçoit soit cette étape, soit une de ses variantes\u00a0: inutile de suivre les autres. Aucune étape ne peut en dépendre.",
  chooseStation: "Choisir une étape…",
  noStationFits: "Aucune étape à ajouter",
  link: "Ajouter",
  unlink: (name) => `Retirer «\u00a0${name}\u00a0» de cette liste`,
  onRoute: "Fait partie du parcours",
  onRouteHelp: "Une étape hors parcours est ouverte dès le départ, ou après les étapes de votre choix.",
  routeFull: (most) => `Un parcours peut compter au plus ${most} étapes.`,
  onlyInYaml: (names) =>
    `Cette étape a des réglages que seul le YAML, sous «\u00a0Avancé\u00a0», affiche\u00a0: ${names}. Ils sont conservés.`,
  settings: {
    window: "horaires d’ouverture",
    taps: "appuis répétés",
    unlock: "déblocage par réactions",
    decay: "points dégressifs",
    area: "une zone de recherche",
  },

  place: "Lieu",
  pastePlace: "Coordonnées ou lien de carte",
  standingHere: "Je suis sur place",
  chooseOnMap: "Choisir sur la carte",
  locating: "Recherche de votre position…",
  improving: (metres) => `Précision actuelle\u00a0: ${count(metres)} m…`,
  located: (metres) => `Position enregistrée, à ${count(metres)} m près.`,
  inaccurate: (metres) =>
    `Votre position n’est précise qu’à ${count(metres)} m près\u00a0: l’étape risque d’être introuvable. Réessayez dehors avec un téléphone, ou augmentez le rayon.`,
  noPosition: {
    denied:
      "Cette page n’a pas accès à votre position. Autorisez-la dans les réglages du navigateur pour ce site, ou collez des coordonnées.",
    insecure:
      "Les navigateurs ne donnent la position qu’aux pages en https. Demandez une telle adresse à votre administrateur, ou collez des coordonnées.",
    unknown: "Votre appareil n’a pas trouvé de position. Activez la localisation et réessayez dehors.",
  },
  metres: "mètres",
  units: "unités de la carte",
  radius: (unit) => `Rayon (${unit})`,
  radiusHelp: "Distance à laquelle il faut s’approcher. Un téléphone se trompe de 5 à 30 m.",
  visibility: "La carte des joueurs montre",
  visibilities: {
    shown: "Le lieu exact",
    area: "Une zone de recherche",
    hidden: "Rien",
  },
  areaRadius: (unit) => `Taille de la zone (rayon, ${unit})`,
  areaHelp: "Le lieu se trouve quelque part dans ce cercle, pas en son centre.",

  clickToAdd: "Cliquez sur la carte pour y ajouter une étape.",
  clickToPlace: (name) => `Cliquez sur la carte pour placer «\u00a0${name}\u00a0».`,
  clickToMove: (name) => `Cliquez sur la carte pour déplacer «\u00a0${name}\u00a0».`,
  isPlaced: (name) => `«\u00a0${name}\u00a0» a un nouveau lieu.`,
  toCard: "Retour à l’étape",
  done: "Terminé",
  noBearings:
    "Ce serveur n’a pas de fond de carte. Placez une étape avec «\u00a0Je suis sur place\u00a0», ou collez des coordonnées ou un lien de carte. Vos étapes apparaîtront alors ici sur une grille.",
  mapFailed: "La carte n’a pas pu être chargée. Rechargez la page\u00a0; votre brouillon est conservé.",

  picture: "Image",
  alt: "Description de l’image",
  altHelp: "Lue aux joueurs qui ne peuvent pas la voir. Ne révélez pas la réponse.",
  choosePicture: "Choisir une image",
  replacePicture: "Remplacer",
  takePhoto: "Prendre une photo",
  removePicture: "Retirer l’image",
  dropPicture: "ou déposez-la ici",
  preparing: "Préparation de l’image…",
  pictureAdded: "Image ajoutée, sans données de localisation.",
  pictureNotKept: "Ce navigateur ne peut pas conserver l’image. Publiez avant de fermer ou de recharger la page.",
  firstFrameOnly:
    "Seule la première image de cette animation est conservée. Vérifiez-la, ou choisissez une image fixe.",
  pictureMissing:
    "Cette image n’est pas dans ce navigateur, et le serveur ne l’a pas fournie. Si elle n’a jamais été publiée, choisissez-la de nouveau.",
  badPicture: {
    heic: "Ce navigateur ne lit pas les photos HEIC. Enregistrez la photo en JPEG, ou ajoutez-la depuis le téléphone qui l’a prise.",
    tiff: "Ce navigateur ne lit pas les fichiers TIFF. Enregistrez l’image en JPEG ou en PNG.",
    svg: "Ce navigateur ne peut pas convertir ce dessin SVG. Exportez-le en PNG.",
    unreadable:
      "Ce fichier n’est pas une image, ou il est endommagé. Choisissez un fichier JPEG, PNG ou WebP\u00a0; pour un PDF, faites une capture d’écran.",
    huge: "Ce fichier dépasse 64 Mo. Choisissez une image plus petite.",
    scrambled:
      "La protection de ce navigateur contre les empreintes numériques brouillerait l’image. Autorisez les données de canevas pour cette page, ou changez de navigateur.",
  },
  tooManyPictures: (most) => `Une chasse peut compter au plus ${most} images. Retirez-en une d’abord.`,
  picturesFull:
    "Les images d’une chasse sont limitées à 8 Mo, et celle-ci ne tient plus. Retirez-en une autre d’abord.",
  serverFull:
    "Le serveur n’a pas de place pour toutes les images. Retirez-en et publiez de nouveau, ou contactez votre administrateur.",
  serverLimit:
    "Une image dépasse la taille acceptée par ce serveur. Choisissez-en une plus petite, ou contactez votre administrateur.",

  order: "Ordre des étapes",
  orders: {
    any: "Ordre libre",
    listed: "Le même ordre pour tous",
    rotate: "Départs décalés",
    shuffle: "Ordre aléatoire",
  },
  orderHelps: {
    any: "Les joueurs choisissent où aller.",
    listed: "Chaque étape s’ouvre après la précédente de votre liste.",
    rotate: "Tous font la même boucle, mais partent d’étapes différentes. Idéal pour une classe.",
    shuffle: "Chacun reçoit son propre ordre. Les trajets sont plus longs.",
  },
  listedNeedsTwo: "Ajoutez d’abord deux étapes sans lot.",
  listedReplaces: "Cela remplace vos choix sous «\u00a0S’ouvre seulement après\u00a0».",
  stops: "Sur le parcours",
  or: "ou",
  stopsHelp: "Le parcours suit votre liste d’étapes.",
  stopsCustom: "Cet ordre vient du YAML et diffère de votre liste d’étapes.",
  sortStops: "Reprendre l’ordre de la liste",
  offRouteCount: (stations) => `${counted(stations, "étape est", "étapes sont")} hors parcours.`,
  loadAll: "Charger toutes les étapes à l’avance",
  loadsAllHelp:
    "Les joueurs peuvent y répondre sans réseau. L’ordre n’est qu’un conseil\u00a0: ils peuvent aussi lire la suite.",
  loadsSomeHelp: "Sinon, les joueurs sans réseau doivent s’arrêter après les étapes ouvertes.",
  needSignal: (names, more) =>
    `Ces étapes ne s’ouvrent qu’avec du réseau\u00a0: ${names}${more > 0 ? ` et ${count(more)} de plus` : ""}.`,
  ahead: "Étapes ouvertes à la fois",
  aheadHelp: "Avec 2, une énigme difficile ne bloque personne.",
  last: "Arrivée",
  lastHelp: "Cette étape s’ouvre une fois le parcours terminé, pour que tous finissent au même endroit.",
  noLast: "Pas d’arrivée commune",

  streetMap: "Montrer un fond de carte aux joueurs",
  streetMapHelp:
    "Le fournisseur de la carte voit l’adresse IP, le navigateur et la zone affichée de chaque téléphone, donc à peu près où sont les joueurs, mais ni les noms ni les réponses. Les écoles devraient l’indiquer dans leur avis de confidentialité, ou désactiver la carte et ajouter un plan. Il faut du réseau.",
  noStreetMap: "Ce serveur n’a pas de fond de carte. Votre administrateur peut en configurer un.",
  plan: "Votre propre plan",
  planHelp:
    "Facultatif\u00a0: un plan du parc ou de l’école, à l’échelle et avec le nord en haut. Il fonctionne aussi hors ligne.",
  alignStep: (step) => `Caler le plan, ${step} sur 2\u00a0: cliquez sur le plan à l’endroit de cette étape`,
  alignHelp: "Choisissez deux étapes éloignées. Ou saisissez les coins ci-dessous.",
  alignNeedsTwo:
    "Saisissez les coins du plan ci-dessous. Ou placez d’abord deux étapes\u00a0: vous pourrez alors caler le plan en deux clics.",
  aligned: "Le plan est calé. Vérifiez les étapes sur la carte ci-dessous.",
  misaligned:
    "Ces points sont trop proches, ou ne correspondent pas aux étapes. Vérifiez que le nord est en haut, puis recommencez.",
  geoCorners: ["Coin inférieur gauche (sud-ouest)", "Coin supérieur droit (nord-est)"],
  flatCorners: ["Coin inférieur gauche", "Coin supérieur droit"],
};
