// What the screen says.
import { choose } from "./words.js";

const en = {
  board: "Leaderboard",
  finds: "Latest finds",
  treasures: "Limited treasures",
  somebody: "Someone",
  players: (/** @type {string} */ count) => `${count} players`,
  next: (/** @type {string} */ time) => `Next update in ${time}`,
  coming: "Updating…",
  begins: "Starts in",
  ends: (/** @type {string} */ time) => `Ends in ${time}`,
  over: "The hunt is over",
  paused: "Paused",
  pausedSince: (/** @type {string} */ time) => `Since ${time}. Your finds are safe.`,
  frozen: (/** @type {string} */ time) => `Leaderboard frozen since ${time}. The winners will be announced on stage.`,
  silent: "No connection. Reconnecting…",
  noBoard: "Who will find the first treasure?",
  rose: (/** @type {number} */ places) => `up ${places}`,
  left: (/** @type {number} */ left, /** @type {number} */ supply) => `${left} of ${supply} left`,
  won: (/** @type {string} */ name, /** @type {string} */ treasure) => `${name} wins ${treasure}!`,
  more: (/** @type {number} */ count) => `and ${count} more`,
  missing: (/** @type {string} */ hunt) => `Hunt “${hunt}” not found`,
  others: "See all hunts",
  join: "Join the hunt",
  code: "QR code for the address shown next to it",
  full: "Full screen",
};

/** @type {typeof en} */
const de = {
  board: "Rangliste",
  finds: "Neue Funde",
  treasures: "Begrenzte Schätze",
  somebody: "Jemand",
  players: (count) => `${count} spielen mit`,
  next: (time) => `Neue Rangliste in ${time}`,
  coming: "Gleich kommt die neue Rangliste",
  begins: "Beginnt in",
  ends: (time) => `Endet in ${time}`,
  over: "Die Suche ist vorbei",
  paused: "Pause",
  pausedSince: (time) => `Seit ${time}. Was ihr gefunden habt, bleibt euch.`,
  frozen: (time) => `Die Rangliste steht seit ${time} still. Wer gewonnen hat, hört ihr auf der Bühne.`,
  silent: "Keine Verbindung. Es geht von selbst weiter.",
  noBoard: "Wer findet den ersten Schatz?",
  rose: (places) => `${places} aufgestiegen`,
  left: (left, supply) => `noch ${left} von ${supply}`,
  won: (name, treasure) => `${name} gewinnt: ${treasure}!`,
  more: (count) => `und ${count} weitere`,
  missing: (hunt) => `Die Suche „${hunt}“ gibt es hier nicht`,
  others: "Alle Suchen anzeigen",
  join: "Spielt mit",
  code: "QR-Code der Adresse daneben",
  full: "Vollbild",
};

export const w = choose({ en, de });
