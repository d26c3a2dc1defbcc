/** Which station a player should do next. Like rules.js, it does no I/O. */
import { distance } from "../shared/position.js";

/** @typedef {import("../shared/map-places.js").Geo} Geo */

/** @typedef {{ nowMs?: number, isFinishDue?: boolean }} Clock `isFinishDue`: the player's time limit is near */

/** A station that closes within this time comes before the others. */
const SOON_MS = 15 * 60000;

/** @param {Api.OpenTreasure} open */
export const isByPlace = (open) => !open.by_code && !open.by_answer && !open.photo;

/**
 * Whether the player can do nothing there for now: it needs reactions, or every photo was rejected.
 *
 * @param {Api.OpenTreasure} open
 */
export const isBlocked = (open) => open.reactions_missing !== undefined || open.photo?.tries_left === 0;

/**
 * The distance to a station's place or to the edge of its search area; undefined if either position is unknown.
 *
 * @param {Api.OpenTreasure} open
 * @param {Geo} [fix]
 */
export function metresTo(open, fix) {
  const area = open.lat === undefined ? open.display?.area : undefined;
  const { lat, lon } = area?.at ?? open;
  const metres = fix ? distance(fix, { lat: Number(lat), lon: Number(lon) }) - (area?.radius ?? 0) : NaN;
  return Number.isNaN(metres) ? undefined : Math.max(0, metres);
}

/** @type {(open: Api.OpenTreasure, nowMs?: number) => boolean} */
export const closesSoon = ({ closes_ms = NaN }, nowMs = NaN) => closes_ms > nowMs && closes_ms - nowMs <= SOON_MS;

/**
 * Sorts by the first key that differs. An undefined value comes last.
 *
 * @param {Api.OpenTreasure[]} open
 * @param {((open: Api.OpenTreasure) => number | undefined)[]} keys
 */
const sortBy = (open, keys) =>
  [...open].sort((a, b) => keys.reduce((order, key) => order || (key(a) ?? Infinity) - (key(b) ?? Infinity), 0) || 0);

/** @param {Clock} clock */
const keysAt = ({ nowMs = NaN, isFinishDue }) => ({
  // Without a signal, a station that has closed is still listed.
  turn: (/** @type {Api.OpenTreasure} */ { timer, closes_ms = NaN }) =>
    closes_ms <= nowMs ? 2 : timer !== "finish" ? 0 : isFinishDue ? -1 : 1,
  soon: (/** @type {Api.OpenTreasure} */ one) => (closesSoon(one, nowMs) ? one.closes_ms : undefined),
});

/**
 * The stations that close soon, those of the route in their order, then the others as the hunt lists them. The finish
 * comes last, or first once it is due.
 *
 * @param {Api.OpenTreasure[]} open
 * @param {Clock} [clock]
 */
export function inOrder(open, clock = {}) {
  const { turn, soon } = keysAt(clock);
  return sortBy(open, [turn, soon, (one) => one.step]);
}

/**
 * The lowest step of the route, else a station that closes soon, else the nearest, else the first to close, else the
 * first. Blocked stations come last, and the finish just before them until it is due.
 *
 * @param {Api.OpenTreasure[]} open without those for which a claim is waiting
 * @param {Geo} [fix]
 * @param {Clock} [clock]
 * @returns {Api.OpenTreasure | undefined}
 */
export function suggest(open, fix, clock = {}) {
  const { turn, soon } = keysAt(clock);
  const playable = open.filter((one) => !isBlocked(one));
  return sortBy(playable.length > 0 ? playable : open, [
    turn,
    (one) => one.step,
    soon,
    (one) => metresTo(one, fix),
    (one) => one.closes_ms,
  ])[0];
}

/**
 * How the page presents these stations. "station": it opens the suggested one. "choice": the player picks one from the
 * overview. "search" and "prizes": one screen serves them all.
 *
 * @param {Api.OpenTreasure[]} all without those for which a claim is waiting
 * @param {"flat" | "geo"} [plane]
 * @param {Clock} [clock]
 * @returns {"none" | "station" | "choice" | "search" | "prizes"}
 */
export function modeOf(all, plane, clock) {
  const [next, open] = [suggest(all, undefined, clock), all.filter((one) => !one.timer)];
  if (next === undefined) return "none";
  if (next.step || next.timer) return "station";
  if (open.every((one) => one.by_code && one.supply_left !== undefined && !one.display)) return "prizes";
  if (open.length === 1) return "station";
  // A riddle about a plan must be on the screen together with the plan.
  const isHidden = (/** @type {Api.OpenTreasure} */ one) =>
    isByPlace(one) && one.radius === undefined && !one.display && (plane === "geo" || one.hint === undefined);
  return open.every(isHidden) ? "search" : "choice";
}
