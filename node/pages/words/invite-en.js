/** The texts of the event-day screen in English. */
import { count, counted } from "../words.js";

export default {
  noHunt: "Publish the hunt before you add teams.",
  needsJoin: "Nobody can join this hunt, so it cannot have teams. Turn on joining first.",
  noList: "The list of teams is not being updated. Ask your administrator to check the server.",
  noPlace: (/** @type {string} */ name) =>
    `The hunt has no place left for “${name}”. Raise its player limit in the editor, then add the remaining teams.`,
  tooFewPlaces: (/** @type {number} */ max, /** @type {number} */ needed) =>
    `The hunt has ${counted(max, "place", "places")}, but would need ${count(needed)}. Raise its player limit in the editor, or add fewer teams.`,
  ambiguous: (/** @type {string} */ name) => `Several teams are called “${name}”. Rename one of them first.`,
  tooManyNames: (/** @type {number} */ max) => `Add at most ${count(max)} teams at a time.`,
  emptyName: "Every team needs a name.",
  oddName: (/** @type {string} */ name) => `“${name}” contains a character that names cannot have. Type it again.`,
  longName: (/** @type {string} */ name, /** @type {number} */ max) =>
    `“${name}” is too long. A name has at most ${count(max)} characters.`,
  repeatedName: (/** @type {string} */ name) => `“${name}” is listed twice.`,
};
