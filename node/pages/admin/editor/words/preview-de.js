/** The texts of the editor's preview, in German. */
import { counted } from "../../../shared/words.js";

/** @type {typeof import("./preview-en.js").default} */
export default {
  title: "Vorschau",
  phone: "Das Handy beim Spielen",
  loading: "Wird geladen …",
  retry: "Erneut versuchen",
  tooLong: "Eine Vorschau endet nach 1.000 Versuchen und Reaktionen. Beginne von vorn.",
  team: (number) => `Team ${number}`,
  player: (number) => `Person ${number}`,
  standAt: "Gespielter Standort",
  away: "Keine Station",
  real: "Mein echter Standort",
  openNow: "Jetzt offen",
  others: "Andere Stationen",
  scan: "Code scannen",
  tap: "Ort antippen",
  code: (text) => `Code: ${text}`,
  answer: (text) => `Antwort: ${text}`,
  restart: "Von vorn",
  nextTeam: "Anderes Team",
  skipTo: (time) => `Vorspulen: ${time}`,
  skipToEnd: "Zum Ende vorspulen",
  skips: {
    drop: "Zum nächsten Punktabzug vorspulen",
    limit: "Hinter das Zeitlimit vorspulen",
    cutoff: "Hinter die Höchstzeit vorspulen",
  },
  receive: (number) => `${counted(number, "Reaktion", "Reaktionen")} erhalten`,
  nothingKept:
    "Du spielst den Entwurf allein. Nichts wird gespeichert, und die echten Teams und Preise bleiben unberührt.",
  clock: (time) => `Die Vorschau hat ihre eigene Uhr: ${time}.`,
  noLimits: "Versuche und Tempo sind hier nicht begrenzt, und Preise gewinnst du sofort.",
};
