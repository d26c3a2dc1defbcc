/** The texts of the event-day screen in German. */
import { count, counted } from "../words.js";

/** @type {typeof import("./invite-en.js").default} */
export default {
  noHunt: "Veröffentliche die Suche, bevor du Teams hinzufügst.",
  needsJoin:
    "Bei dieser Suche kann sich niemand anmelden, also gibt es auch keine Teams. Schalte zuerst die Anmeldung ein.",
  noList: "Die Liste der Teams wird nicht aktualisiert. Bitte die Administration, den Server zu prüfen.",
  noPlace: (name) =>
    `Für „${name}“ ist kein Platz mehr. Erhöhe im Editor die Höchstzahl der Spieler und füge dann die übrigen Teams hinzu.`,
  tooFewPlaces: (max, needed) =>
    `Die Suche hat ${counted(max, "Platz", "Plätze")}, bräuchte aber ${count(needed)}. Erhöhe im Editor die Höchstzahl der Spieler oder füge weniger Teams hinzu.`,
  ambiguous: (name) => `Mehrere Teams heißen „${name}“. Benenne zuerst eines davon um.`,
  tooManyNames: (max) => `Füge höchstens ${count(max)} Teams auf einmal hinzu.`,
  emptyName: "Jedes Team braucht einen Namen.",
  oddName: (name) => `„${name}“ enthält ein Zeichen, das in Namen nicht erlaubt ist. Tippe den Namen neu.`,
  longName: (name, max) => `„${name}“ ist zu lang. Ein Name hat höchstens ${count(max)} Zeichen.`,
  repeatedName: (name) => `„${name}“ steht zweimal in der Liste.`,
};
