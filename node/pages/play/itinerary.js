/** Which station a player should do next. Like rules.js, it does no I/O. */
import { distance } from "../shared/position.js";

/** @typedef {import("./types").Open} Open */
/** @typedef {import("../shared/map-places.js").Geo} Geo */

/** @param {Open} open */
export const isByPlace = (open) => !open.by_code && !open.by_answer && !open.photo;

/**
 * Whether the player can do nothing there for now: it needs reactions, or every photo was rejected.
 *
 * @param {Open} open
 */
export const isBlocked = (open) => open.reactions_missing !== undefined || open.photo?.tries_left === 0;

/**
 * The distance to a station's place or to the edge of its search area; undefined if either position is unknown.
 *
 * @param {Open} open
 * @param {Geo} [fix]
 */
export function metresTo(open, fix) {
  const area = open.lat === undefined ? open.display?.area : undefined;
  const { lat, lon } = area?.at ?? open;
  const metres = fix ? distance(fix, { lat: Number(lat), lon: Number(lon) }) - (area?.radius ?? 0) : NaN;
  return Number.isNaN(metres) ? undefined : Math.max(0, metres);
}

/**
 * The stations of the route in their order, then the others as the hunt lists them.
 *
 * @param {Open[]} open
 */
export const inOrder = (open) => [...open].sort((a, b) => (a.step ?? Infinity) - (b.step ?? Infinity) || 0);

/**
 * The lowest step of the route, else the nearest station, else the first. Blocked stations come last.
 *
 * @param {Open[]} open without those for which a claim is waiting
 * @param {Geo} [fix]
 * @returns {Open | undefined}
 */
export function suggest(open, fix) {
  const playable = open.filter((one) => !isBlocked(one));
  const sorted = inOrder(playable.length > 0 ? playable : open);
  if (sorted[0]?.step) return sorted[0];
  return sorted.sort((a, b) => (metresTo(a, fix) ?? Infinity) - (metresTo(b, fix) ?? Infinity) || 0)[0];
}

/**
 * How the page presents these stations. "station": it opens the suggested one. "choice": the player picks one from the
 * overview. "search" and "prizes": one screen serves them all.
 *
 * @param {Open[]} open without those for which a claim is waiting
 * @param {"flat" | "geo"} [plane]
 * @returns {"none" | "station" | "choice" | "search" | "prizes"}
 */
export function modeOf(open, plane) {
  if (open.length === 0) return "none";
  if (suggest(open)?.step) return "station";
  if (open.every((one) => one.by_code && one.supply_left !== undefined && !one.display)) return "prizes";
  if (open.length === 1) return "station";
  // A riddle about a plan must be on the screen together with the plan.
  const isHidden = (/** @type {Open} */ one) =>
    isByPlace(one) && one.radius === undefined && !one.display && (plane === "geo" || one.hint === undefined);
  return open.every(isHidden) ? "search" : "choice";
}
