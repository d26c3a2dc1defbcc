/** The texts of a new hunt's first screen and of imports, in French. */
import { count, counted } from "../../../shared/words.js";

/** @type {typeof import("./import-en.js").default} */
export default {
  name: "Nom de la chasse",
  nameHelp: "Les joueurs voient ce nom. Vous pourrez le modifier plus tard, comme tout le reste.",
  untitled: "Chasse au trésor",
  chooseTemplate: "Choisissez un modèle",
  orFile: "Ou partez d’une liste de questions ou de lieux",
  fileHelp: "Choisissez ou déposez un tableau (Excel, OpenDocument ou CSV), ou une carte en GPX, KML, KMZ ou GeoJSON.",
  fileLimits:
    "Un tableau doit avoir une colonne «\u00a0nom\u00a0», et des coordonnées ou des réponses. Les traces et les photos sont ignorées. Jusqu’à 6 Mo environ, hors photos.",
  chooseFile: "Choisir un fichier…",
  addFromFile: "Ajouter depuis un fichier…",
  reading: "Lecture du fichier…",
  found: (stations) =>
    stations > 0 ? `${counted(stations, "étape trouvée", "étapes trouvées")}.` : "Aucune étape trouvée.",
  kinds: {
    typed: "Réponses à saisir",
    choices: "Choix multiple",
    tips: "Avec coup de pouce",
    after: "Avec un texte après la trouvaille",
  },
  kindCount: (kind, stations) => `${kind}\u00a0: ${count(stations)}`,
  add: "Ajouter",
  addStations: (stations) => `Ajouter ${counted(stations, "étape", "étapes")}`,
  noRoom: (room) => `Il ne reste de la place que pour ${count(room)} dans cette chasse. Retirez des étapes du fichier.`,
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
};
