/** The texts of a new hunt's first screen and of imports, in French. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./import-en.js").default} */
export default {
  name: "Nom de la chasse",
  nameHelp: "Les joueurs voient ce nom. Vous pourrez le modifier plus tard, comme tout le reste.",
  untitled: "Chasse au trésor",
  chooseTemplate: "Choisissez un modèle",
  templates: {
    walk: {
      name: "Balade en ville",
      help: "Les joueurs suivent la carte et marquent des points en arrivant sur place.",
      next: "À ajouter\u00a0: des lieux sur la carte",
      welcome: "Bienvenue\u00a0! Suivez la carte jusqu’aux étapes, et attention à la circulation.",
    },
    rally: {
      name: "Rallye scolaire",
      help: "Les équipes répondent à des questions le long d’un parcours. Chacune part d’une étape différente.",
      next: "À ajouter\u00a0: des questions et des équipes",
      welcome: "Bienvenue\u00a0! Restez en équipe et répondez à la question de chaque étape.",
    },
    codes: {
      name: "Chasse aux QR codes",
      help: "Vous imprimez et cachez des cartes, que les joueurs scannent. Fonctionne en intérieur, sans GPS.",
      next: "À ajouter\u00a0: un indice par carte",
      welcome: "Bienvenue\u00a0! Trouvez les cartes cachées, scannez-les et laissez-les à leur place.",
    },
    prizes: {
      name: "Course aux lots",
      help: "Les lots sont limités\u00a0: les premiers à les trouver les gagnent.",
      next: "À ajouter\u00a0: des lots et leur nombre",
      welcome: "Bienvenue\u00a0! Les lots reviennent aux premiers qui les trouvent. Bonne chance\u00a0!",
    },
  },
  farewell: "Merci d’avoir joué\u00a0!",
  orFile: "Ou partez d’une liste de lieux",
  fileHelp: "Choisissez ou déposez un tableau enregistré en CSV, ou une carte en GPX, KML, KMZ ou GeoJSON.",
  fileLimits:
    "Un tableau doit avoir une colonne «\u00a0nom\u00a0», et des coordonnées ou des réponses. Les traces et les photos sont ignorées. Jusqu’à 6 Mo environ, hors photos.",
  chooseFile: "Choisir un fichier…",
  addFromFile: "Ajouter depuis un fichier…",
  reading: "Lecture du fichier…",
  found: (stations) =>
    stations > 0 ? `${counted(stations, "étape trouvée", "étapes trouvées")}.` : "Aucune étape trouvée.",
  add: "Ajouter",
  addStations: (stations) => `Ajouter ${counted(stations, "étape", "étapes")}`,
  noRoom: (room) => `Il ne reste de la place que pour ${count(room)} dans cette chasse. Retirez des lieux du fichier.`,
  leftOut: "Non importé",
  whatToDo: "Que faire",
  pleaseCheck: "À vérifier",
  line: (line) => `Ligne ${line}`,
  more: (faults) => `Et ${count(faults)} de plus.`,
  ignoredNames: (names) => `Colonnes non utilisées\u00a0: ${names}`,
  ignoredLines: (lines) => `Traces, lignes et formes non utilisées\u00a0: ${count(lines)}`,
  ignoredOthers: (others) => `Lignes au-dessus des en-têtes, images et liens non utilisés\u00a0: ${count(others)}`,
  showOnMap: "Afficher les lieux sur la carte des joueurs",
  useDescriptions: "Montrer les descriptions aux joueurs comme indices (les plus longues sont abrégées)",
  busy: "Le serveur est occupé. Réessayez dans un instant.",
  noConnection: "Le serveur ne répond pas. Vérifiez votre connexion et réessayez.",
  slowUpload: "L’envoi a pris trop de temps. Réessayez avec une meilleure connexion.",
  unreadable: "Le navigateur ne peut pas ouvrir ce fichier. Choisissez-le de nouveau.",
  failed: (reason) => `L’importation a échoué\u00a0: ${reason}`,
  faults: {
    spreadsheet: () => "Enregistrez le tableau au format CSV, puis choisissez ce fichier.",
    format: () => "Ce type de fichier ne peut pas être lu. Choisissez un fichier CSV, GPX, KML, KMZ ou GeoJSON.",
    damaged: () => "Le fichier est endommagé ou incomplet. Exportez-le de nouveau.",
    encoding: () =>
      "Certaines lettres sont illisibles. Enregistrez le fichier en UTF-8 (dans Excel, «\u00a0CSV UTF-8\u00a0»).",
    tooLarge: () =>
      "Le fichier est trop volumineux. Exportez seulement les lieux, sans traces ni formes, en CSV, GPX ou KML.",
    tooMany: (places, most) => `Le fichier contient ${places} lieux, et une chasse en accepte ${most}. Retirez-en.`,
    empty: () => "Le fichier ne contient aucun lieu. Ajoutez-en, puis exportez-le de nouveau.",
    onlyLines: () => "Le fichier ne contient que des traces ou des formes. Marquez chaque étape d’un repère.",
    networkLink: () =>
      "Le fichier ne fait que renvoyer à une carte en ligne. Exportez-le sans l’option de mise à jour des données.",
    columns: () =>
      "Nommez les colonnes sur la première ligne, par exemple «\u00a0nom, latitude, longitude\u00a0» ou «\u00a0nom, question, réponse\u00a0». Les adresses ne sont pas recherchées.",
    cells: () => "Cette ligne ne correspond pas aux colonnes. Vérifiez ses virgules et ses guillemets.",
    total: () => "Cela ressemble à une ligne de totaux. Si c’est un lieu, renommez-le.",
    noPosition: () => "La position manque. Saisissez ses coordonnées.",
    address: (text) =>
      `«\u00a0${text}\u00a0» ne contient pas de coordonnées, et les adresses ne sont pas recherchées. Copiez les coordonnées depuis une carte, par exemple 48.8584, 2.2945.`,
    shortLink: () =>
      "Ce lien ne contient pas de position. Ouvrez-le, appuyez longuement sur le lieu et copiez ses coordonnées.",
    viewCentre: () => "Le lien n’a pas de repère\u00a0: le centre de sa carte est utilisé. Vérifiez le lieu.",
    shortPlusCode: () => "Ce plus code est abrégé. Utilisez le code complet ou les coordonnées.",
    projected: () =>
      "Ces coordonnées ne sont pas des degrés de latitude et de longitude (WGS 84). Convertissez-les ou vérifiez le séparateur décimal.",
    swapped: () => "La latitude et la longitude semblent inversées.",
    position: () => "La position est illisible. Écrivez-la comme 48.8584, 2.2945.",
    wholeDegrees: () => "Les coordonnées n’ont pas de décimales. Ont-elles été perdues\u00a0?",
    far: (km) => `Ce lieu est à ${km} km des autres. Vérifiez ses coordonnées.`,
    radius: (low, high) => `Le rayon doit être compris entre ${count(Number(low))} et ${count(Number(high))} mètres.`,
    points: (low, high) =>
      `Les points doivent être un nombre entier de ${count(Number(low))} à ${count(Number(high))}.`,
    supply: (low, high) => `Le nombre de lots doit être un entier de ${count(Number(low))} à ${count(Number(high))}.`,
    longText: () => "L’indice, la question ou la réponse est trop long. Raccourcissez le texte.",
    sameCode: (first, second) => `Les lignes ${first} et ${second} ont le même code. Modifiez-en un.`,
    codeNeeded: () =>
      "À une étape avec un code, les joueurs doivent aussi saisir ce code. Si ce ne sont que des références, renommez leur colonne.",
    fromColumn: (column) => `Les positions proviennent de la colonne «\u00a0${column}\u00a0».`,
    xAndY: () => "X est lu comme la longitude et Y comme la latitude. Vérifiez les lieux sur la carte.",
  },
};
