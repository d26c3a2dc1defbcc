/**
 * The settings that a new hunt starts with. A template has no stations, so nothing made up can be published by mistake.
 */
import { randomCode, randomId } from "./fields.js";
import { language, wordsOf } from "../../shared/words.js";

/** @type {typeof import("./words/import-en.js").default} */
const w = wordsOf("import");

const PLAYERS_MAX = 500;
const SLUG_LENGTH_MAX = 30;

/** Finds made without a signal arrive at once when it returns. Not for typed answers, which could then be guessed. */
export const OFFLINE_FINDS = { timing: "player", claim_ttl_ms: 4 * 3_600_000 };

/**
 * `kind` is the kind of station that the editor adds first.
 *
 * @type {{ name: keyof typeof w.templates, kind: string, settings: () => Tree }[]}
 */
export const TEMPLATES = [
  { name: "walk", kind: "place", settings: () => ({ ...OFFLINE_FINDS, map: { tiles: true } }) },
  {
    name: "rally",
    kind: "question",
    settings: () => ({
      join: { rename: false },
      look: { teams: true },
      route: { order: "rotate", ahead: 2, stations: [] },
    }),
  },
  { name: "codes", kind: "code", settings: () => ({ ...OFFLINE_FINDS }) },
  { name: "prizes", kind: "prize", settings: () => ({ ...OFFLINE_FINDS, public: ["finds"] }) },
];

/** The suffix keeps strangers from guessing the address of the board. */
export function huntId(/** @type {string} */ title) {
  const words = title.normalize("NFKD").toLowerCase().replace(/\p{M}/gu, "").replaceAll("ß", "ss");
  const slug = words
    .replace(/[^a-z0-9]+/g, "-")
    .slice(0, SLUG_LENGTH_MAX)
    .replace(/^-|-$/g, "");
  return `${slug || "hunt"}-${randomId()}`;
}

/**
 * A hunt without stations that only invited players can find and join.
 *
 * @param {string} title
 * @param {Tree} settings
 * @param {Tree} [base] The placeholder that the hunt replaces. Its `join.max` is within the organiser's quota, and
 *   the administrator may have listed it.
 * @returns {Tree}
 */
export function newHunt(title, { join, map, ...settings }, base) {
  const plane = base?.plane ?? "geo";
  return {
    hunt: base?.hunt ?? huntId(title),
    title,
    plane,
    language,
    ...((!base || base.listed === false) && { listed: false }),
    join: { code: randomCode(), max: base?.join?.max || PLAYERS_MAX, ...join },
    rate: { claims: 10, per_ms: 60_000 },
    ...settings,
    ...(map && plane === "geo" && { map }),
    treasures: [],
  };
}

/**
 * @param {(typeof TEMPLATES)[number]} template
 * @param {string} title If it is empty, the template's name is used.
 * @param {Tree} [base]
 */
export function fromTemplate(template, title, base) {
  const { name, welcome } = w.templates[template.name];
  const settings = template.settings();
  return newHunt(title || name, { ...settings, look: { ...settings.look, welcome, farewell: w.farewell } }, base);
}
