/** The player's stations, as the views of /play need them: which are open, saved or done, and what they are called. */
import { distance } from "../shared/position.js";
import { count } from "../shared/words.js";
import { isByPlace } from "./itinerary.js";
import { timing } from "./on-demand.js";
import { isUnsolved } from "./rules.js";
import { game, isolated, titleOfTreasure, words } from "./session.js";

/** The page lists a sold-out treasure as open. */
export function findable() {
  return isFinished() ? [] : (game.page?.open ?? []).filter((open) => open.supply_left !== 0);
}

/** Whether the timer has ended this player's play, or will once a saved claim is sent. */
export function isFinished() {
  const { timer, timer_treasures = {} } = game.page ?? {};
  const holdsFinish = Object.values(timer_treasures).includes("finish");
  return Boolean(holdsFinish || timer?.cut_off || game.outbox?.saved().some((entry) => entry.finish));
}

/** @returns {import("./itinerary.js").Clock} */
export const clock = () => ({ nowMs: game.now(), isFinishDue: timing()?.isFinishDue() });

/** How many prizes have gone to others. */
export function missedPrizes() {
  if (game.page === undefined) return 0;
  const { open, lost } = game.page;
  return new Set([...lost, ...open.filter((one) => one.supply_left === 0).map(({ id }) => id)]).size;
}

/** Whether the player has nothing left to find or to wait for. */
export const isComplete = () => isFinished() || (game.page?.remaining === 0 && game.page.pending.length === 0);

/** The player's stations in numbers. `all` is 0 if the node does not say how many remain. */
export function tally() {
  if (game.page === undefined) return { done: 0, solved: 0, all: 0 };
  const { found, won, pending, how = {}, remaining, missed = 0 } = game.page;
  const done = found.length + won.length + pending.length;
  const solved = done - Object.values(how).filter(isUnsolved).length;
  const counts = { done, solved, all: remaining === undefined ? 0 : done + remaining + missed + missedPrizes() };
  return timing()?.withoutTimer(counts) ?? counts;
}

/**
 * What has become of a station that the player has claimed.
 *
 * @param {string} id
 */
export const stateOf = (id) =>
  /** @type {const} */ (["pending", "won", "found", "lost"]).find((state) => game.page?.[state].includes(id));

/**
 * How far a claim is from a treasure that is found by its place alone. NaN for any other, or if either place is unknown.
 *
 * @param {import("./rules.js").Place} place
 * @param {Api.OpenTreasure} open
 */
export function distanceTo({ x = NaN, y = NaN, lat, lon = NaN }, open) {
  if (!isByPlace(open)) return NaN;
  if (lat === undefined) return Math.hypot(x - Number(open.x), y - Number(open.y));
  return distance({ lat, lon }, { lat: Number(open.lat), lon: Number(open.lon) });
}

/**
 * The last saved claim that is meant to close the treasure.
 *
 * @param {Api.OpenTreasure} open
 */
export function savedFor(open) {
  const isFor = (/** @type {import("./rules.js").Entry} */ { action, station }) =>
    action.treasure
      ? action.treasure === open.id && !action.tip
      : station === open.id || (!action.code && distanceTo(action, open) <= Number(open.radius));
  return game.outbox?.saved().filter(isFor).at(-1);
}

/** The stations that are still to do. */
export const unsaved = () => findable().filter((open) => !savedFor(open));

/** @param {Api.OpenTreasure} open */
export const kindOf = (open) => (open.photo ? "photo" : open.by_answer ? "answer" : open.by_code ? "code" : "place");

/** @type {Record<ReturnType<typeof kindOf>, import("../shared/icons.js").IconName>} */
export const KIND_ICONS = { photo: "camera", answer: "question", code: "code", place: "pin" };

/**
 * An id often names the place ("old-mill"), so it stands in for a missing title only if the place is shown anyway.
 *
 * @param {Api.OpenTreasure} open
 */
export function titleOfOpen({ id, title, radius, timer }) {
  if (title !== undefined) return isolated(title);
  return radius === undefined && !timer ? undefined : titleOfTreasure(id);
}

/** @param {number} points */
export const signed = (points) => `${points < 0 ? "−" : "+"}${count(Math.abs(points))}`;

/** @param {number} points */
export const worth = (points) => `${count(points)} ${words.points(points)}`;
