/** Which language a page speaks: the reader's choice, else the browser's, else English. */
import { storageName } from "./base.js";

const KEY = storageName("cairn-language");

/** @typedef {"en" | "de"} Language */

/** @returns {Language} */
function preferred() {
  const wanted = [read(), ...navigator.languages].map((tag) => tag.slice(0, 2));
  return wanted.find((tag) => tag === "de" || tag === "en") === "de" ? "de" : "en";
}

/** Some browsers keep nothing for a page, and say so by an exception. */
function read() {
  try {
    return localStorage.getItem(KEY) ?? "";
  } catch {
    return "";
  }
}

export const language = preferred();
document.documentElement.lang = language;

/**
 * The reader's conventions for numbers, also where the texts fall back to English: 1,090 is a fraction in Spain. A
 * reader who has switched the language gets that language's.
 */
function preferredLocale() {
  const tags = navigator.languages.filter((tag) => tag.startsWith(read()));
  try {
    return Intl.NumberFormat.supportedLocalesOf(tags)[0] ?? language;
  } catch {
    return language; // some browsers report tags such as "en-US@posix"
  }
}

export const locale = preferredLocale();
const numbers = new Intl.NumberFormat(locale);

/**
 * Each page has its texts as one table for each language.
 *
 * @template T
 * @param {{ en: T, de: T }} tables
 * @returns {T}
 */
export function choose(tables) {
  return tables[language];
}

/** What the switch offers: the other language, in its own words. */
export const other = language === "de" ? "English" : "Deutsch";

export function switchLanguage() {
  localStorage.setItem(KEY, language === "de" ? "en" : "de");
  location.reload();
}

/** @param {number} number */
export function count(number) {
  return numbers.format(number);
}

/**
 * A number with its noun: "1 point", "1,200 points".
 *
 * @param {number} number
 * @param {string} one
 * @param {string} many
 */
export function counted(number, one, many) {
  return `${count(number)} ${Math.abs(number) === 1 ? one : many}`;
}
