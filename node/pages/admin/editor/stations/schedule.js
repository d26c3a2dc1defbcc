/** Edits of the stations' opening times. Days are those of the device's time zone, so one can have 23 or 25 hours. */
import { editStation, merged, orderOf, ordinaryStations, requiresOf, stopOf } from "./edits.js";
import { fromLocal, toLocal } from "../typed.js";

/** @typedef {Partial<NonNullable<Station["window"]>>} Window */

/**
 * The timestamp of the same time of day, some days later.
 *
 * @param {string} local as in a `datetime-local` input
 * @param {number} days
 */
function daysAfter(local, days) {
  const day = new Date(Date.parse(`${local.slice(0, 10)}T00:00Z`) + days * 86_400_000);
  return local ? fromLocal(day.toISOString().slice(0, 10) + local.slice(10)) : undefined;
}

/**
 * A tip's delay counts from the opening, so it goes with the window.
 *
 * @param {Station} station
 * @param {Window} window
 */
export function withWindow(station, window) {
  const given = merged(/** @type {Window} */ ({}), window);
  if (Object.keys(given).length > 0) return merged(station, { window: given });
  const tips = station.tips?.map((tip) => merged(tip, { delay_ms: undefined }));
  return merged(station, { window: undefined, tips });
}

/**
 * The stations that get a day: not the timer's, nor a finale that waits for others and has no window yet.
 *
 * @param {Definition} tree
 */
export function dailyStations(tree) {
  const isListed = orderOf(tree) === "listed";
  return ordinaryStations(tree).filter((one) => isListed || one.window || requiresOf(one).length === 0);
}

/**
 * Opens one station each day, in the order of the list. Alternatives share a day. A route cannot have such stations.
 *
 * @param {Definition} tree
 * @param {string} first a local date and time
 * @param {string} [closes] a time of day. Unless it is later than that of `first`, it is on the next day.
 * @returns {Definition}
 */
export function setDaily(tree, first, closes) {
  const stations = dailyStations(tree);
  const days = [...new Set(stations.map(stopOf))];
  const windowOn = (/** @type {number} */ day) => ({
    from: daysAfter(first, day),
    to: closes ? daysAfter(first.slice(0, 11) + closes, day + Number(closes <= first.slice(11))) : undefined,
  });
  return stations.reduce(
    (next, station) => editStation(next, station.id, (one) => withWindow(one, windowOn(days.indexOf(stopOf(one))))),
    merged(tree, { route: undefined }),
  );
}

/**
 * The next day's window, if the last two stations with a window open a day apart.
 *
 * @param {Definition} tree
 * @returns {Window | undefined}
 */
export function nextWindow(tree) {
  /** @type {Window[]} */
  const [before, last] = dailyStations(tree)
    .flatMap((one) => one.window ?? [])
    .slice(-2);
  const next = (/** @type {string | undefined} */ time) => daysAfter(toLocal(time), 1);
  const isDaily = last?.from && Date.parse(next(before.from) ?? "") === Date.parse(last.from);
  return isDaily ? merged(/** @type {Window} */ ({}), { from: next(last.from), to: next(last.to) }) : undefined;
}
