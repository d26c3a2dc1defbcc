/** The texts of the start page in German. */

/** @type {typeof import("./index-en.js").default} */
export default {
  what: "Schatzsuchen: Du gehst dahin, wo etwas versteckt ist, und Cairn sagt, was du gefunden hast.",
  none: "Hier gibt es keine öffentliche Suche. Wenn du zu einer eingeladen bist, öffne ihren Link.",
  silent: "Der Server ist nicht erreichbar. Versuch es gleich noch einmal.",
  play: "Mitspielen",
  screen: "Leinwand",
  admin: "Für Veranstalter",
  api: "API",
  lobby: "Beginnt bald",
  phases: { early: "Noch nicht offen", open: "Offen", paused: "Pause", over: "Vorbei" },
  opens: (time) => `Beginnt ${time}`,
};
