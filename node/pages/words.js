/** Which language a page speaks: the reader's choice, else the browser's, else English. */

const KEY = "cairn-language";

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
  return new Intl.NumberFormat(language).format(number);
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
