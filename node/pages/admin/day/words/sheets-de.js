/** The texts of the printed poster and cards in German. They follow the hunt's language, not the organiser's. */

/** @type {typeof import("./sheets-en.js").default} */
export default {
  join: "Scannen und mitspielen",
  joinAsTeam: "Scannen und Team anmelden",
  orOpen: "Oder öffne",
  andEnter: "und gib diesen Code ein",
  qrCode: "QR-Code",
  scanTeam: "Scannt die Karte mit jedem Telefon eures Teams. Zeigt sie keinem anderen Team.",
  firstStation: "Erste Station:",
  noCamera: "Keine Kamera? Öffnet",
  andEnterTeam: "und gebt ein:",
  orType: "Keine Kamera? Tippt diese Adresse genau so ein:",
  scanCode: "Scanne die Karte oder gib den Code im Spiel ein. Bitte lass sie hier.",
  scanQuestion: "Scanne die Karte oder gib den Code im Spiel ein, um die Frage zu sehen. Bitte lass sie hier.",
  division: "Wertungsgruppe:",
  start: "Start",
  finish: "Ziel",
  scanTimer: {
    start: "Scanne die Karte beim Loslaufen oder gib den Code im Spiel ein. Dann läuft deine Zeit.",
    finish: "Scanne die Karte zuletzt oder gib den Code im Spiel ein. Das stoppt deine Zeit und beendet dein Spiel.",
  },
  numbered: (number) => `Karte ${number}`,
};
