/** The order of a hunt's photos, and their names in the gallery and in a download. No I/O. */
import { namesOf, stationTitle } from "../../shared/names.js";
import { language } from "../../shared/words.js";

/**
 * @typedef {import("./photo-requests.js").Photo} Photo
 * @typedef {Photo & { key: string, team: string, station: string }} NamedPhoto Two teams can share a photo's `id`.
 * @typedef {NamedPhoto & { path: string }} FiledPhoto
 * @typedef {"station" | "team" | "newest"} Order
 */

const PART_BYTES_MAX = 200_000_000;
/** The list of the photos that a zip file lacks. */
export const MISSING_FILE = "missing.txt";
/** More than a file's headers take. It also keeps a part below the 65 535 files that a zip file can have. */
const FILE_BYTES = 4096;
/** At up to four bytes each, these leave room for a suffix in the 255 bytes of a file's name. */
const NAME_CHARACTERS_MAX = 50;

/**
 * @param {Photo[]} photos
 * @param {Definition} file
 * @returns {NamedPhoto[]}
 */
export function withNames(photos, file) {
  const teams = namesOf(photos);
  return photos.map((one, at) => ({
    ...one,
    key: `${one.player} ${one.seq}`,
    team: teams[at],
    station: stationTitle(one.treasure, undefined, file),
  }));
}

/**
 * Stations are in the order of the hunt, the removed ones last.
 *
 * @param {NamedPhoto[]} photos The oldest first.
 * @param {Definition} file
 * @param {Order} order
 */
export function sortPhotos(photos, file, order) {
  if (order === "newest") return [...photos].reverse();
  const { compare } = new Intl.Collator(language, { numeric: true });
  const ids = new Set([...file.treasures.map((one) => one.id), ...photos.map((one) => one.treasure)]);
  const places = new Map([...ids].map((id, at) => [id, at]));
  /** @type {Record<typeof order, (a: NamedPhoto, b: NamedPhoto) => number>} */
  const by = {
    station: (a, b) => Number(places.get(a.treasure)) - Number(places.get(b.treasure)),
    team: (a, b) => compare(a.team, b.team) || compare(a.player, b.player) || by.station(a, b),
  };
  return [...photos].sort(by[order]);
}

/** A text as one part of a path that Windows, macOS and Linux accept, and that hides nothing from a reader. */
const safeName = (/** @type {string} */ text) =>
  [...text.normalize()]
    .slice(0, NAME_CHARACTERS_MAX)
    .join("")
    .replace(/[<>:"/\\|?*\p{Cc}\p{Bidi_Control}]/gu, "_")
    .replace(/^[\s.-]+|[\s.]+$/g, "")
    .replace(/^(?=(con|prn|aux|nul|(com|lpt)[\d¹²³]) *(\.|$)|$)/i, "_");

/**
 * Safe names that differ even on a file system that ignores case.
 *
 * @param {[id: string, label: string][]} labels
 */
function uniqueNames(labels) {
  const taken = new Set([MISSING_FILE.toUpperCase()]);
  const names = new Map();
  for (const [id, label] of new Map(labels)) {
    let name = safeName(label);
    for (let copy = 2; taken.has(name.toUpperCase()); copy++) name = `${safeName(label)} (${copy})`;
    taken.add(name.toUpperCase());
    names.set(id, name);
  }
  return names;
}

/**
 * The contents of the zip files, with paths such as `Station/Team-3.jpg`.
 *
 * @param {NamedPhoto[]} photos
 * @param {string} banned The word that marks a banned team.
 */
export function partsOf(photos, banned) {
  const folders = uniqueNames(photos.map((one) => [one.treasure, one.station]));
  const teams = uniqueNames(photos.map((one) => [one.player, one.banned ? `(${banned}) ${one.team}` : one.team]));
  /** @type {FiledPhoto[][]} */
  const parts = [];
  let room = 0;
  for (const one of photos) {
    if (room < one.bytes + FILE_BYTES) {
      parts.push([]);
      room = PART_BYTES_MAX;
    }
    room -= one.bytes + FILE_BYTES;
    parts[parts.length - 1].push({
      ...one,
      path: `${folders.get(one.treasure)}/${teams.get(one.player)}-${one.seq}.jpg`,
    });
  }
  return parts;
}
