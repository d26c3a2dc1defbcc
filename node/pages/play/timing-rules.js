/** The arithmetic of the player's timer and of timed stations. Like rules.js, it does no I/O. */

/** @typedef {import("./types").Page} Page */

const MINUTE_MS = 60000;
/** Phones spread their poll for a change over this time, which leaves the rest of a second for the request. */
const SPREAD_MS = 700;
/** How long a page that should have changed is polled again: the phone's clock may be slightly ahead. */
const DOUBT_MS = 10000;
const RETRY_MS = 1000;
/** A value may fall every second, which must not make every phone poll as often. */
const DROP_GAP_MS = 5000;
/** An ordinary poll comes before anything that is further away. */
const HORIZON_MS = MINUTE_MS;
/** The finish is suggested from this long before the limit. */
const DUE_MS = 5 * MINUTE_MS;

/**
 * The delay of the poll for the next opening, close, drop or tip; undefined if none is near.
 *
 * @param {Page} page
 * @param {{ nowMs: number, polledMs: number, others: number[] }} times `polledMs`: the last such poll
 * @param {number} random from 0 up to 1
 */
export function nextPollMs({ open, upcoming_ms = [] }, { nowMs, polledMs, others }, random) {
  const drops = open.flatMap(({ drop_ms }) => (drop_ms ? Math.max(drop_ms, polledMs + DROP_GAP_MS) : []));
  const closes = open.flatMap(({ closes_ms }) => closes_ms ?? []);
  // A tip keeps its time once that has passed.
  const tips = open.flatMap(({ tips = [] }) => tips.map(({ from_ms = 0 }) => from_ms)).filter((ms) => ms > nowMs);
  const delays = [...upcoming_ms, ...closes, ...drops, ...tips, ...others]
    .map((ms) => ms - nowMs)
    .filter((leftMs) => leftMs > -DOUBT_MS && leftMs < HORIZON_MS)
    .map((leftMs) => (leftMs > 0 ? leftMs : RETRY_MS));
  return delays.length > 0 ? Math.min(...delays) + random * SPREAD_MS : undefined;
}

/**
 * A player's time without pauses; undefined without a start.
 *
 * @param {Api.PlayerTimer} timer
 * @param {number} nowMs
 * @param {number} [pausedSinceMs] of the pause in force
 */
export function elapsedMs({ start_ms, finish_ms, elapsed_ms, paused_ms = 0 }, nowMs, pausedSinceMs = Infinity) {
  if (start_ms === undefined) return undefined;
  return elapsed_ms ?? Math.max(0, Math.min(finish_ms ?? nowMs, pausedSinceMs) - start_ms - paused_ms);
}

/**
 * How a time stands against the limit. Like the penalty, it goes by whole seconds.
 *
 * @param {number | undefined} ms undefined before the start
 * @param {number} limitMs 0 for none
 * @returns {"early" | "due" | "over"}
 */
export function urgencyOf(ms, limitMs) {
  if (ms === undefined || limitMs === 0 || limitMs - ms > DUE_MS) return "early";
  return Math.floor(ms / 1000) * 1000 > limitMs ? "over" : "due";
}
