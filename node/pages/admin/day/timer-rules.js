/** Players' timers as the organiser sees them (docs/hunts.md#the-timer). No I/O. */
import { phaseOf } from "../../shared/hunt-model.js";

/**
 * @typedef {Api.PlayerTimer} Timer
 * @typedef {{ text: string, ms?: number, typed?: true }} Field A time in the repair dialog.
 */

/** A longer delay in the arrival of a claim is marked. */
export const LAG_MS = 60_000;
/** After this long, a player has left without finishing. */
const RUNNING_MS_MAX = 86_400_000;

/** @type {(file: Definition | undefined, id: string | undefined) => "start" | "finish" | undefined} */
export const roleOf = (file, id) =>
  /** @type {const} */ (["start", "finish"]).find((role) => id && file?.timer?.[role] === id);

/** @type {(file: Definition) => Station[]} The treasures apart from the start and the finish. */
export const stationsOf = (file) => file.treasures.filter((one) => !roleOf(file, one.id));

/**
 * The time so far, without pauses. Undefined unless the timer is running.
 *
 * @param {Timer | undefined} timer
 * @param {Api.HuntInfo} hunt
 * @param {number} now
 */
export function runningMs(timer, hunt, now) {
  const { start_ms, finish_ms, cut_off, paused_ms = 0 } = timer ?? {};
  if (!start_ms || finish_ms || cut_off || phaseOf(hunt, now) === "over") return undefined;
  const ms = Math.max(0, Math.min(now, hunt.paused_since_ms ?? now) - start_ms - paused_ms);
  return ms < RUNNING_MS_MAX ? ms : undefined;
}

/**
 * The parts of a score. The finish's points are those before the penalty.
 *
 * @param {Definition} file
 * @param {[treasure: string, points: number][]} finds
 * @param {Timer} [timer]
 */
export function splitPoints(file, finds, timer) {
  const penalty = timer?.penalty ?? 0;
  const sum = (/** @type {boolean} */ finish) =>
    finds.reduce((all, [id, points]) => all + ((roleOf(file, id) === "finish") === finish ? points : 0), 0);
  return { stations: sum(false), finish: sum(true) + penalty, penalty };
}

/** @type {(ms?: number) => Field} Its text is that of a `datetime-local` input. */
export const fieldOf = (ms) => ({
  ms,
  text: ms ? new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 19) : "",
});

/**
 * The times of a repair. A typed one takes the other's fraction of a second: otherwise a finish that is typed 40
 * minutes after the start that the dialog shows would give 39:59.
 *
 * @param {{ start: Field, finish: Field }} fields
 */
export function timesOf({ start, finish }) {
  /** @type {(one: Field, other: Field) => number | undefined} */
  const aligned = ({ ms, typed }, other) => ms && ms + (typed ? (other.ms ?? 0) % 1000 : 0);
  return { start_ms: aligned(start, finish), finish_ms: aligned(finish, start) };
}
