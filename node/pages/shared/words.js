/**
 * The language of a page: the reader's choice, else the hunt's, else the browser's, else English.
 *
 * Texts are in tables, one file for each language: words/NAME-LANGUAGE.js, beside the code that uses them. All are
 * served from /pages/words/. A page loads only the language in use.
 */
import { storageName } from "./base.js";

const KEY = storageName("cairn-language");

/** Each language's own name for itself. */
export const LANGUAGES = { en: "English", de: "Deutsch", fr: "Français", es: "Español" };

/** @typedef {keyof typeof LANGUAGES} Language */

/** @param {unknown} tag such as "fr-CA" */
function translated(tag) {
  const primary = String(tag).toLowerCase().split("-")[0];
  return Object.hasOwn(LANGUAGES, primary) ? /** @type {Language} */ (primary) : undefined;
}

/** @type {Language | undefined} */
let chosen;
try {
  chosen = translated(localStorage.getItem(KEY));
} catch {
  // Storage is blocked.
}
/** @type {string | undefined} */
let huntTag;

const preferred = () => chosen ?? translated(huntTag) ?? navigator.languages.map(translated).find(Boolean) ?? "en";

/** @type {Language} */
export let language;
/** For numbers and dates. */
export let locale = "";
/** @type {Intl.NumberFormat} */
let numbers;
/** @type {Intl.PluralRules} */
let plurals;

/**
 * Unless the reader or the hunt has set the language, numbers follow the browser even where the texts fall back to
 * English: 1,090 is a fraction in Italy.
 *
 * @param {Language} next
 */
function setLanguage(next) {
  const set = chosen ?? translated(huntTag);
  const tags = [...navigator.languages, huntTag ?? next].filter((tag) => !set || translated(tag) === next);
  language = document.documentElement.lang = next;
  try {
    locale = Intl.NumberFormat.supportedLocalesOf(tags)[0] ?? next;
  } catch {
    locale = next; // some browsers report tags such as "en-US@posix"
  }
  numbers = new Intl.NumberFormat(locale);
  plurals = new Intl.PluralRules(next);
}
setLanguage(preferred());

/** @type {Map<string, object>} */
const tables = new Map();

/**
 * The table words/NAME-LANGUAGE.js. It is empty until loadWords() has resolved, and changes with the language.
 *
 * @template {object} Table
 * @param {string} name
 * @returns {Table}
 */
export function wordsOf(name) {
  if (!tables.has(name)) tables.set(name, {});
  return /** @type {Table} */ (tables.get(name));
}

/** A browser never repeats a failed import of the same URL. */
const failures = { en: 0, de: 0, fr: 0, es: 0 };

/**
 * Changes all tables or none.
 *
 * @param {Language} next
 */
async function load(next) {
  const retry = failures[next] > 0 ? `?retry=${failures[next]}` : "";
  const names = [...tables.keys()];
  try {
    const modules = await Promise.all(names.map((name) => import(`./words/${name}-${next}.js${retry}`)));
    names.forEach((name, at) => Object.assign(wordsOf(name), modules[at].default));
  } catch {
    failures[next]++;
    return false;
  }
  setLanguage(next);
  return true;
}

/** The last load. They run one at a time, so that the last choice wins. */
let loading = Promise.resolve(false);

/**
 * Fills all tables. Offline, it falls back to a language that the browser has kept. Resolves to whether the preferred
 * language was loaded. A module that is imported later calls it again, without an argument.
 *
 * @param {string} [tag] the hunt's language; "" if it has none
 */
export function loadWords(tag = huntTag) {
  huntTag = tag || undefined;
  loading = loading.then(async () => {
    const wanted = preferred();
    for (const next of /** @type {Language[]} */ ([wanted, language, ...Object.keys(LANGUAGES)])) {
      if (await load(next)) return next === wanted;
    }
    return false;
  });
  return loading;
}

/**
 * The reader's choice, for all pages. Resolves like loadWords().
 *
 * @param {Language} next
 */
export function chooseLanguage(next) {
  chosen = next;
  try {
    localStorage.setItem(KEY, next);
  } catch {
    // The choice then lasts only while the page is open.
  }
  return loadWords();
}

/** @param {number} number */
export function count(number) {
  return numbers.format(number);
}

/**
 * A date or a time. A date has words, which must be in the page's language; its order follows the reader's region.
 *
 * @param {number | string} time
 * @param {Intl.DateTimeFormatOptions} options
 */
export function formatTime(time, options) {
  const tag = locale.startsWith(language) ? locale : language;
  return new Date(time).toLocaleString(tag === "en" ? "en-GB" : tag, options);
}

/**
 * A time of day, with its date unless that is the date of `today`.
 *
 * @param {number | string} time
 * @param {number} [today]
 */
export function timeOf(time, today = Date.now()) {
  const isToday = new Date(time).toDateString() === new Date(today).toDateString();
  return formatTime(time, { timeStyle: "short", dateStyle: isToday ? undefined : "medium" });
}

/**
 * The form that goes with a number. In French, 0 takes the singular.
 *
 * @param {number} number
 * @param {string} one
 * @param {string} many
 */
export function plural(number, one, many) {
  return plurals.select(number) === "one" ? one : many;
}

/**
 * A number with its noun: "1 point", "1,200 points".
 *
 * @param {number} number
 * @param {string} one
 * @param {string} many
 */
export function counted(number, one, many) {
  return `${count(number)} ${plural(number, one, many)}`;
}
