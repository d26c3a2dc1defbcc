/** The texts of the printed poster and cards in English. They follow the hunt's language, not the organiser's. */

export default {
  join: "Scan to play",
  joinAsTeam: "Scan to sign up your team",
  orOpen: "Or open",
  andEnter: "and enter the code",
  qrCode: "QR code",
  scanTeam: "Scan this with each of your team's phones. Do not show it to other teams.",
  firstStation: "First station:",
  noCamera: "No camera? Open",
  andEnterTeam: "and enter",
  orType: "No camera? Type this address, with its capitals:",
  scanCode: "Scan this, or enter the code in the game. Please leave the card here.",
  scanQuestion: "Scan this to see the question, or enter the code in the game. Please leave the card here.",
  division: "Division:",
  start: "Start",
  finish: "Finish",
  scanTimer: {
    start: "Scan this as you set off, or enter the code in the game. It starts your time.",
    finish: "Scan this last, or enter the code in the game. It stops your time and ends your hunt.",
  },
  numbered: (/** @type {number} */ number) => `Card ${number}`,
};
