/** The titles that the forms add to a draft when it is published, so that no page has to show a random id. */
import { stationsOf } from "./stations/edits.js";
import { isGeneratedId } from "../../shared/names.js";

/** The most entries that `retired` can have. The oldest give way. */
export const RETIRED_MAX = 256;

/**
 * Names each untitled station after its number, or after the next number that no other station is named after.
 *
 * @param {Definition} tree
 * @param {(number: number) => string} untitled
 * @returns {Definition}
 */
export function withTitles(tree, untitled) {
  const taken = new Set(stationsOf(tree).map(({ title }) => title));
  const treasures = stationsOf(tree).map((station, at) => {
    if (station.title?.trim() || !isGeneratedId(station.id)) return station;
    let number = at + 1;
    while (taken.has(untitled(number))) number++;
    taken.add(untitled(number));
    return { ...station, title: untitled(number) };
  });
  return { ...tree, treasures };
}

/**
 * Lists under `retired` the titles of the stations that the draft removes, or that earlier versions have removed.
 *
 * @param {Definition} tree
 * @param {Definition} published
 * @returns {Definition}
 */
export function withRetired({ retired = [], ...tree }, published) {
  const known = [...(published.retired ?? []), ...retired, ...stationsOf(published)];
  const titles = new Map(known.map(({ id, title }) => [id, title]));
  for (const { id } of stationsOf(tree)) titles.delete(id);
  const entries = [...titles].flatMap(([id, title]) => (title ? { id, title } : []));
  return entries.length > 0 ? { ...tree, retired: entries.slice(-RETIRED_MAX) } : tree;
}
