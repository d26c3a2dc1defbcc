/** The texts of the editor's preview, in French. */
import { counted } from "../../../shared/words.js";

/** @type {typeof import("./preview-en.js").default} */
export default {
  title: "Aperçu",
  phone: "Le téléphone du joueur",
  loading: "Chargement…",
  retry: "Réessayer",
  tooLong: "Un aperçu s’arrête après 1\u202f000 tentatives et réactions. Recommencez.",
  team: (number) => `Équipe ${number}`,
  player: (number) => `Joueur ${number}`,
  standAt: "Position simulée",
  away: "Aucune étape",
  real: "Ma position réelle",
  openNow: "Étapes ouvertes",
  others: "Autres étapes",
  scan: "Scanner le code",
  tap: "Toucher le lieu",
  code: (text) => `Code\u00a0: ${text}`,
  answer: (text) => `Réponse\u00a0: ${text}`,
  restart: "Recommencer",
  nextTeam: "Autre équipe",
  skipTo: (time) => `Avancer\u00a0: ${time}`,
  skipToEnd: "Avancer à la fin",
  skips: {
    drop: "Avancer à la prochaine baisse de points",
    limit: "Dépasser le temps imparti",
    cutoff: "Dépasser le temps maximal",
  },
  receive: (number) => `Recevoir ${counted(number, "réaction", "réactions")}`,
  nothingKept:
    "Vous testez le brouillon en solo. Rien n’est enregistré, et les vrais joueurs et prix ne sont pas touchés.",
  clock: (time) => `L’aperçu a sa propre horloge\u00a0: ${time}.`,
  noLimits: "Ici, les tentatives et la vitesse ne sont pas limitées, et les prix sont gagnés aussitôt.",
};
