/** The texts of the start page in German. */
import { counted } from "../../shared/words.js";

/** @type {typeof import("./index-en.js").default} */
export default {
  tagline: "Mach jeden Ort zur Schatzsuche.",
  what: "Rätsel, Karten und eine Live-Rangliste auf jedem Telefon. Ohne App, ohne Konto.",
  silent: "Der Server ist nicht erreichbar. Versuch es gleich noch einmal.",
  play: "Mitspielen",
  resume: "Weiterspielen",
  code: "Code eingeben",
  results: "Ergebnis",
  screen: "Leinwand",
  admin: "Für Veranstalter",
  lobby: "Beginnt bald",
  phases: { early: "Noch nicht offen", open: "Offen", paused: "Pause", over: "Vorbei" },
  opens: (time) => `Beginnt ${time}`,
  needsCode: "Nur mit Code",
  joinClosed: "Die Anmeldung ist geschlossen",
  full: "Alle Plätze sind vergeben",
  noJoin: "Läuft in einer anderen App",

  invited: "Hast du eine Einladung?",
  invitation: "Link oder Code",
  go: "Öffnen",
  finder: {
    unreadable: "Das ist weder der Link einer Suche noch ein Code. Füge den ganzen Link aus deiner Einladung ein.",
    unknownLink: "Diese Suche gibt es nicht. Ist der Link vollständig?",
    elsewhere: "Dieser Link führt zu einer anderen Adresse. Öffne ihn dort:",
    needsLink: "Code nicht erkannt. Prüfe jedes Zeichen oder nimm den Link aus deiner Einladung.",
    wrongOrListed: "Code nicht erkannt. Prüfe jedes Zeichen oder wähle die Suche, für die er gilt:",
    tooMany: "Es wurden zu viele falsche Codes eingegeben. Versuche es in einer Minute wieder oder scanne den QR-Code.",
    whichHunt: "Für welche Suche ist dieser Code?",
  },
  own: "Veranstalte deine eigene",
  ownHelp: "Fang mit einer Vorlage oder einer Tabelle an.",
  create: "Suche erstellen",

  nodes: (all) => counted(all, "Knoten", "Knoten"),
  nodesUp: (up, all) => `${up} von ${all} Knoten aktiv`,
  health: { healthy: "alles in Ordnung", degraded: "eingeschränkt", down: "Cluster ausgefallen" },
  checking: "Cluster wird geprüft …",
  unreachable: "Kein Knoten antwortet",
};
