/** The server's errors and warnings about a hunt or an import, in the page's language and the words of the forms. */
import { count, wordsOf } from "../../shared/words.js";

/**
 * @typedef {Api.Fault & { note?: boolean }} Fault The server's or the page's own. A `note` does not prevent publishing.
 */

/** @type {typeof import("./words/faults-en.js").default} */
export const f = wordsOf("faults");

/** A code can have a translation of its own for the fields that end like this. The first match counts. */
const FIELDS = [".at", ".photo", "late_ms", "limit_ms", "_ms", "join.max", "timer", "divisions"];

const textOf = (/** @type {string} */ kind) => /** @type {Record<string, string>} */ (f.codes)?.[kind];

/** The key of a fault's translation, if it has one. */
export const kindOf = (/** @type {{ code?: string, field?: string }} */ { code = "", field = "" }) =>
  [...FIELDS.filter((end) => field.endsWith(end)).map((end) => `${code} ${end}`), code].find(textOf);

/** A sentence to show at the fault's field. Without a translation, it is the server's text. */
export function explain(/** @type {Fault} */ fault) {
  const kind = kindOf(fault);
  if (!kind) return fault.detail;
  return textOf(kind).replace(/{(\w+)}/g, (_, name) => {
    const value = fault.args?.[name];
    return typeof value === "number" && !name.endsWith("line") ? count(value) : String(value);
  });
}
