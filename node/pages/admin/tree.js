/** Paths into a hunt's tree, changes that leave the original alone, and random ids and codes. */

/** @typedef {(string | number)[]} Path Such as ["treasures", 3, "at", "lat"]. */
/** @typedef {Record<string, unknown> | undefined} Mapping */

/** The server's name for a path: "treasures[3].at.lat". */
export const fieldOf = (/** @type {Path} */ path) =>
  path.map((key, i) => (typeof key === "number" ? `[${key}]` : i > 0 ? `.${key}` : key)).join("");

/** @type {(field: string) => Path} */
export const pathOf = (field) =>
  (field.match(/\[\d+]|[^.[]+/g) ?? []).map((key) => (key.startsWith("[") ? Number(key.slice(1, -1)) : key));

/** Whether a field is `outer` or a part of it. */
export const isWithin = (/** @type {string} */ field, /** @type {string} */ outer) =>
  field.startsWith(outer) && /^$|^[.[]/.test(field.slice(outer.length));

/** @type {(tree: unknown, path: Path) => unknown} */
export const getAt = (tree, path) => path.reduce((inner, key) => /** @type {Mapping} */ (inner)?.[key], tree);

/**
 * A copy with one value replaced. `undefined` removes the key or the list item, and the mappings that this empties.
 *
 * @template T
 * @param {T} tree
 * @param {Path} path
 * @param {unknown} value
 * @returns {T}
 */
export function setAt(tree, [key, ...rest], value) {
  let next = rest.length > 0 ? setAt(getAt(tree, [key]), rest, value) : value;
  if (typeof key === "number") {
    const list = [.../** @type {unknown[]} */ (tree ?? [])];
    list.splice(key, 1, ...(next === undefined ? [] : [next]));
    return /** @type {T} */ (list);
  }
  if (value === undefined && next && !Array.isArray(next) && Object.keys(next).length === 0) next = undefined;
  const copy = { .../** @type {Mapping} */ (tree), [key]: next };
  if (next === undefined) delete copy[key];
  return /** @type {T} */ (copy);
}

/** The alphabet of `cairnctl codes`: no vowels, and no characters that look alike. */
const CHARACTERS = "CDFGHJKMNPRTWXY34679";

const random = (/** @type {number} */ length) =>
  Array.from(crypto.getRandomValues(new Uint32Array(length)), (n) => CHARACTERS[n % CHARACTERS.length]).join("");

/** An id that gives no place away. The dry run takes a `y` for the vowel of a word. */
export const randomId = () => random(8).toLowerCase().replaceAll("y", "z");

/** The code that uncovers a question. It is no secret, so it is short. */
export const randomScanCode = () => random(8);

/** Twelve characters, which is what a code needs to be safe from guessing. */
export const randomCode = () => [random(4), random(4), random(4)].join("-");
