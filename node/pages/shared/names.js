/** What players and treasures are called, where others read it. */
import { language } from "./words.js";

/** An id that the editor has generated (admin/tree.js). It means nothing to a reader. */
const GENERATED_ID = /^[cdfghjkmnprtwxz34679]{8}$/;
export const isGeneratedId = (/** @type {string} */ id) => GENERATED_ID.test(id);

const STATION = { en: "Station", de: "Station", fr: "Étape", es: "Estación" };

/**
 * Of all that stand on one page. Names are not unique: equal ones get the first digits of their players' ids.
 *
 * @param {{ player: string, name?: string }[]} players
 * @returns {string[]} in their order
 */
export function namesOf(players) {
  // A player may be listed more than once, and has no namesake for that.
  const owners = new Map(players.map(({ player, name }) => [name, player]));
  const shared = new Set(players.filter(({ player, name }) => owners.get(name) !== player).map(({ name }) => name));
  return players.map(({ player, name }) => {
    const digits = player.slice(0, 4);
    if (name === undefined) return digits;
    return shared.has(name) ? `${name} (${digits})` : name;
  });
}

/**
 * Ids are all that treasures are called by: "golden-frog" is "Golden frog".
 *
 * @param {string} id
 */
export function titleOf(id) {
  const text = id.replaceAll("-", " ");
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/**
 * A station's name: its title, also if it was removed from the hunt, else "Station 3", or a readable id in words.
 *
 * @param {string} id
 * @param {string} [title] if a response has one
 * @param {{ treasures?: { id: string, title?: string }[], retired?: { id: string, title?: string }[] }} [definition]
 *   without it, a station has no number
 */
export function stationTitle(id, title, definition) {
  const [treasures, retired] = [definition?.treasures ?? [], definition?.retired ?? []];
  const at = treasures.findIndex((one) => one.id === id);
  const given = title || (treasures[at] ?? retired.find((one) => one.id === id))?.title;
  if (given) return given;
  if (!isGeneratedId(id)) return titleOf(id);
  return at < 0 ? STATION[language] : `${STATION[language]} ${at + 1}`;
}
