// A hunt as the file that an organiser would write: what GET answers, without what is understood by
// itself. Putting it again changes nothing.

/** @typedef {Record<string, any>} Tree */

/** What GET adds to a hunt file, and what a file leaves out. */
const ADDED = ["version", "active_from_epoch", "play", "paused_since_ms", "message"];
/** @type {Tree} */
const DEFAULTS = {
  // Generated from hunt_key_table.c: defaults.
  lobby: false,
  ties: "first",
  claim_ttl_ms: 0,
  clock_tolerance_ms: 0,
  max_speed: 0,
  max_speed_misses: false,
  timing: "server",
  reuse: false,
  closed: false,
  open: false,
  keep_answers: false,
  reactions: [],
  match: "text",
  tolerance: 0,
  photo: false,
  skip: false,
  shown: false,
  voucher: false,
  requires: [],
  // End of generated lines.
};

/** Keys whose members get a line each. */
const NESTED = ["look", "map", "route", "starts"];
/** A treasure with one of these is too long for one line. */
const LONG = ["title", "question", "picture", "answers", "area"];

/** Words that YAML's readers take for something else than text. */
const SPECIAL = /^(null|true|false|yes|no|on|off|y|n)$/;

const isDefault = (/** @type {string} */ key, /** @type {unknown} */ value) =>
  key in DEFAULTS && JSON.stringify(DEFAULTS[key]) === JSON.stringify(value);

/**
 * Ids and moments stand for themselves; of other texts JSON's form is YAML's, too, but for some
 * characters that end a line there.
 * @param {string} text
 */
function scalar(text) {
  if (/^[a-z][a-z0-9-]*$/.test(text) && !SPECIAL.test(text)) return text;
  if (/^\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)$/.test(text)) return text;
  return JSON.stringify(text).replace(
    /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g,
    (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/**
 * On one line.
 * @param {unknown} value
 * @returns {string}
 */
function flow(value) {
  if (typeof value === "string") return scalar(value);
  if (Array.isArray(value)) return `[${value.map(flow).join(", ")}]`;
  if (value === null || typeof value !== "object") return JSON.stringify(value ?? null);
  return `{ ${members(/** @type {Tree} */ (value)).join(", ")} }`;
}

/** @param {Tree} object */
const entries = (object) =>
  Object.entries(object).filter(([key, value]) => value !== undefined && !isDefault(key, value));

/** @param {Tree} object */
const members = (object) => entries(object).map(([key, value]) => `${key}: ${flow(value)}`);

/**
 * Whether a text has several lines, and a literal block keeps all of it in plain sight.
 * @param {unknown} value
 * @returns {value is string}
 */
const isLiteral = (value) =>
  typeof value === "string" &&
  value.includes("\n") &&
  !/^\s|\s$|[^\S\n]\n|(?!\n)[\p{Cc}\u2028\u2029\ufeff\ufffe\uffff]/u.test(value);

const indent = (/** @type {string} */ line) => line && `  ${line}`;

/**
 * The lines of a mapping in block style.
 * @param {Tree} object
 * @returns {string[]}
 */
function block(object) {
  return entries(object).flatMap(([key, value]) => {
    if (isLiteral(value)) return [`${key}: |-`, ...value.split("\n").map(indent)];
    const lines = NESTED.includes(key) ? block(value) : [];
    return lines.length > 0 ? [`${key}:`, ...lines.map(indent)] : `${key}: ${flow(value)}`;
  });
}

/** @param {Tree} treasure */
function treasureEntry(treasure) {
  if (LONG.some((key) => key in treasure)) {
    const [first, ...others] = block(treasure);
    return [`- ${first}`, ...others.map(indent)].map(indent).join("\n");
  }
  const { hint, ...rest } = treasure;
  const last = hint === undefined ? "" : `,\n      hint: ${scalar(hint)}`;
  return `  - { ${members(rest).join(", ")}${last} }`;
}

/** @type {WeakMap<Tree, string>} The editor writes the file after each key, and never changes a treasure in place. */
const written = new WeakMap();

/** @param {Tree} treasure */
function cachedEntry(treasure) {
  if (!written.has(treasure)) written.set(treasure, treasureEntry(treasure));
  return written.get(treasure);
}

/** @type {(hunt: Tree) => Tree} A hunt as GET returns it, without its version and its state of play. */
export const withoutState = (hunt) => Object.fromEntries(Object.entries(hunt).filter(([key]) => !ADDED.includes(key)));

/**
 * The hunt need not be valid.
 * @param {Tree} hunt
 * @returns {string}
 */
export function toYaml(hunt) {
  const { treasures = [], ...rest } = withoutState(hunt);
  const list = treasures.length > 0 ? `\n${treasures.map(cachedEntry).join("\n")}` : " []";
  return `${block(rest).join("\n")}\ntreasures:${list}\n`;
}

/**
 * @typedef {{ field: string, before?: string, after?: string }} Difference
 *
 * What two hunts, or two treasures, say differently.
 * @param {Tree | undefined} before
 * @param {Tree} after
 * @returns {Difference[]}
 */
export function differences(before, after) {
  const keys = new Set([...Object.keys(before ?? {}), ...Object.keys(after)]);
  for (const key of [...ADDED, "treasures"]) keys.delete(key);
  const text = (/** @type {Tree | undefined} */ tree, /** @type {string} */ key) =>
    tree === undefined || tree[key] === undefined || isDefault(key, tree[key]) ? undefined : flow(tree[key]);
  const inner = (/** @type {string} */ key) =>
    differences(before?.[key], after[key] ?? {}).map((one) => ({ ...one, field: `${key}.${one.field}` }));
  return [...keys]
    .flatMap((field) =>
      NESTED.includes(field) ? inner(field) : { field, before: text(before, field), after: text(after, field) },
    )
    .filter((one) => one.before !== one.after);
}
