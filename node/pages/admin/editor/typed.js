/** Numbers, links and local times as people type them. */

/** Longer than any value in a hunt, and far from Infinity. */
const DIGITS_MAX = 40;

/**
 * Accepts a decimal comma or point, and spaces, apostrophes, commas or points between thousands. Returns undefined for
 * anything else.
 *
 * @param {string} text
 * @param {boolean} [fractions] Whether "1,500" is one and a half.
 */
export function parseNumber(text, fractions = false) {
  const plain = text
    .normalize("NFKC")
    .trim()
    .replace(/^[−–]/, "-")
    .replace(/^([+-])\s+/, "$1")
    .replace(/[\s'’](?=\d{3}(\D|$))/g, "");
  if (plain.length > DIGITS_MAX) return undefined;
  const grouped = /^([+-]?[1-9]\d{0,2}([.,])\d{3}(\2\d{3})*)(?:(?!\2)[.,](\d+))?$/.exec(plain);
  if (grouped && (!fractions || grouped[3] || grouped[4]))
    return Number(`${grouped[1].replace(/[.,]/g, "")}.${grouped[4] ?? 0}`);
  return /^[+-]?(\d+[.,]?\d*|[.,]\d+)$/.test(plain) ? Number(plain.replace(",", ".")) : undefined;
}

/**
 * The address that a browser would open, with https:// if it has no scheme. Other text is only trimmed, so that the dry
 * run names its fault.
 *
 * @param {string} text
 */
export function parseLink(text) {
  const typed = text.trim();
  const link = /^[^/:@.]+\.[^/:@]+(:\d+)?([/?#]|$)/.test(typed) ? `https://${typed}` : typed;
  try {
    return /^https:\/\/\S+$/i.test(link) ? new URL(link).href : typed;
  } catch {
    return typed;
  }
}

const two = (/** @type {number} */ number) => String(number).padStart(2, "0");

/**
 * A timestamp as the value of a `datetime-local` input; "" if it is none.
 *
 * @param {unknown} timestamp
 */
export function toLocal(timestamp) {
  const date = new Date(typeof timestamp === "string" && /^\d{4}-/.test(timestamp) ? timestamp : Number.NaN);
  if (Number.isNaN(date.getTime())) return "";
  const day = `${String(date.getFullYear()).padStart(4, "0")}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
  return `${day}T${two(date.getHours())}:${two(date.getMinutes())}`;
}

/**
 * The timestamp of a local time, or undefined. A time that the clocks skip moves forward with them, and one that they
 * repeat is the earlier.
 *
 * @param {string} local
 */
export function fromLocal(local) {
  const date = new Date(local);
  return Number.isNaN(date.getTime()) ? undefined : date.toISOString().replace(".000Z", "Z");
}
