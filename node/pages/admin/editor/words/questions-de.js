/** The texts of the editor's questions, tips, vouchers and phone card, in German. */
import { counted } from "../../../shared/words.js";

/** @type {typeof import("./questions-en.js").default} */
export default {
  kind: "Art der Antwort",
  kinds: { typed: "Antwort eintippen", choice: "Auswahlfrage" },
  answersHelp: (most) => `Bis zu ${most}, eine pro Feld.`,
  splitHelp: (parts) => `Man müsste das alles eintippen. Meinst du „${parts.join("“ oder „")}“?`,
  split: (parts) => `In ${parts} Antworten aufteilen`,
  match: "Vergleich",
  matches: { auto: "Normal", typos: "Einen Tippfehler verzeihen", exact: "Genau", text: "Nur Buchstaben und Ziffern" },
  matchHelps: {
    auto: "Großschreibung, Akzente, Artikel und ein Plural-s sind egal. Bei Zahlen zählt der Wert: 2,5 ist gleich 2.50. Sind alle Antworten Zahlen, wird nach einer Zahl gefragt. In einer Formel wie x/2 zählt jedes Zeichen.",
    typos:
      "Wie Normal, aber ein Wort ab sechs Buchstaben darf einen Fehler haben. Irland gilt dann auch für Island. Ziffern, römische Zahlen und einzelne Buchstaben müssen stimmen.",
    exact:
      "Nur Großschreibung, Akzente und Leerzeichen sind egal. Wähle das, wenn nach dem Artikel oder dem Plural gefragt ist.",
    text: "Satzzeichen zählen nicht: 5,0 ist gleich 50 und −5 gleich 5. Wähle für Zahlen Normal.",
  },
  tolerance: "Toleranz",
  toleranceHelp: "So weit darf eine Zahl abweichen. Bei 5 gilt für die Antwort 100 alles von 95 bis 105.",
  choices: "Auswahl",
  choicesHelp: (least, most) => `${least} bis ${most}, in der Reihenfolge im Spiel. Hake alle richtigen an.`,
  choice: (number) => `Option ${number}`,
  anotherChoice: "Weitere (optional)",
  right: "Richtig",
  isRight: (number) => `Richtig: Option ${number}`,
  tickOne: "Hake die richtige Option an.",
  tries: "Versuche",
  triesHelp: "Bis zu 8. Nach dem letzten schließt die Station mit 0 Punkten.",
  unlimited: "Beliebig",
  wrongCost: "Abzug je Fehler",
  wrongCostHelp: "So viele Punkte dieser Station kostet jede falsche Antwort.",
  prizeWithChoices: "Eine Auswahlfrage kann keinen Preis haben.",
  prizeWithScan: "Eine Frage hinter einer Karte kann keinen Preis haben.",
  whereabouts: "Hinweis, Karte und Ort",
  scoring: "Punkte, Versuche und Vergleich",
  scan: "Zuerst eine Karte scannen",
  scanHelp:
    "Die Spieler sehen die Frage erst, wenn sie eine Karte scannen, die du an der Station aufhängst. Drucke sie nach dem Veröffentlichen unter „Einladen“.",
  scanShort: "Zuerst Karte",
  voucher: "Wer gewinnt, bekommt einen Gutschein",
  voucherHelp: "Das Handy zeigt einen Code, den ihr an der Ausgabe scannt. Er gilt einmal.",

  prizeWithPhoto: "Eine Fotostation kann keinen Preis haben, weil jedes Bild zählt.",
  photoTask: "Was soll aufs Foto?",
  photoTaskHelp: "Jedes Foto bekommt sofort die Punkte. Danach kannst du einen Bonus geben oder es ablehnen.",
  photoTriesHelp: "Bis zu 8 Fotos. Ein weiteres geht nur, wenn du eines ablehnst.",

  story: "Hilfe und Geschichte",
  link: "Link",
  linkHelp: "Eine Webseite oder ein Video, passend zum Hinweis.",
  addTip: "Tipp hinzufügen",
  tipsHelp: (most) => `Bis zu ${most} Tipps, die man nacheinander anfordern kann.`,
  tip: (number) => `Tipp ${number}`,
  tipCost: (number) => `Punktabzug für Tipp ${number}`,
  removeTip: (number) => `Tipp ${number} entfernen`,
  skip: "Die Station darf ausgelassen werden",
  skipHelp: "Dafür gibt es keine Punkte, aber es geht weiter.",
  after: "Text nach dem Fund",
  afterHelp:
    "Erscheint, wenn die Station gefunden oder ausgelassen ist: der nächste Teil deiner Geschichte oder die Lösung.",
  afterVoucher: "Steht auf dem Gutschein. Schreibe, wo es den Preis gibt.",

  phone: {
    caption: "Auf dem Handy im Spiel",
    answer: "Deine Antwort",
    number: "Gib eine Zahl ein",
    check: "Prüfen",
    photo: "Foto machen",
    tip: (cost) => `Tipp zeigen${cost > 0 ? ` (−${counted(cost, "Punkt", "Punkte")})` : ""}`,
    skip: "Auslassen",
  },
};
