/** The texts of /admin, and its formats for numbers, times and treasures. */
import { organiserOf } from "./session.js";
import { stationTitle } from "../shared/names.js";
import { count, formatTime, language, timeOf, wordsOf } from "../shared/words.js";

/** @type {typeof import("./words/admin-en.js").default} */
export const w = wordsOf("admin");

export const number = (/** @type {number | string} */ value) => count(Number(value));

/** To the second: two phones are told apart by it. */
export const clock = (/** @type {number} */ time) => formatTime(time, { timeStyle: "medium" });

/** The same, with its date unless that is today's. */
export const datedClock = (/** @type {number} */ time) =>
  new Date(time).toDateString() === new Date().toDateString()
    ? clock(time)
    : formatTime(time, { dateStyle: "medium", timeStyle: "medium" });

/** A time of today needs no date. */
export const moment = (/** @type {number | string} */ time) => timeOf(time);

/** How long ago that was, in the largest unit that fits. */
export function age(/** @type {number} */ time, now = Date.now()) {
  const minutes = Math.round((time - now) / 60_000);
  const words = new Intl.RelativeTimeFormat(language, { numeric: "auto" });
  if (minutes > -60) return words.format(minutes, "minute");
  return minutes > -48 * 60
    ? words.format(Math.round(minutes / 60), "hour")
    : words.format(Math.round(minutes / 1440), "day");
}

/**
 * Players know a treasure by its title; the hunt file and cairnctl know it by its id, which an organiser never sees.
 * @param {string} id
 * @param {string} [title]
 * @param {Parameters<typeof stationTitle>[2]} [definition]
 */
export const treasureName = (id, title, definition) =>
  title && !organiserOf() ? `${title} (${id})` : stationTitle(id, title, definition);

/**
 * @param {{ type: string, how?: string, treasure?: string, title?: string, reason?: string }} event
 * @param {Parameters<typeof stationTitle>[2]} [definition]
 */
export const whatHappened = ({ type, how = type, treasure, title, reason }, definition) =>
  [w.happened[how] ?? type, treasure && treasureName(treasure, title, definition), reason && `(${reason})`]
    .filter(Boolean)
    .join(" ");

/** Points that came or went. 0 is nothing to tell. */
export const signed = (points = 0) => (points === 0 ? "" : `${points > 0 ? "+" : "−"}${number(Math.abs(points))}`);
