/** Edits of a station's question: its kind of answer, and answers that hold several alternatives. */
import { merged } from "./edits.js";

/** @typedef {"typed" | "choice"} AnswerKind */

export const ANSWERS_MAX = 8;
export const CHOICES_MIN = 2;
export const CHOICES_MAX = 6;

/** @type {(keyof Station)[]} The keys that only a station with `answers` can have. */
export const ANSWER_KEYS = ["answers", "match", "tolerance", "choices", "tries", "wrong_cost", "scan"];

/** @param {Station} station @returns {AnswerKind} */
export const answerKindOf = (station) => ("choices" in station ? "choice" : "typed");

/**
 * @param {Station} station
 * @param {AnswerKind} kind
 * @param {Station} [earlier] the station when it last had this kind
 */
export function withAnswerKind(station, kind, earlier) {
  const first = station.answers?.slice(0, 1);
  const fresh = kind === "choice" ? { answers: first, choices: first } : { answers: station.answers, match: "auto" };
  const { answers, match, tolerance, choices } = /** @type {Partial<Station>} */ (earlier ?? fresh);
  return merged(station, { answers, match, tolerance, choices });
}

/** Whether a comparison reads numbers as such. */
export const readsNumbers = (/** @type {string | undefined} */ match) => match === "auto" || match === "typos";

/** @param {Station} station @param {Station["match"]} match */
export const withMatch = (station, match) =>
  merged(station, {
    match: match === "text" ? undefined : match,
    tolerance: readsNumbers(match) ? station.tolerance : undefined,
  });

/** @param {Station} station @param {number | undefined} cost The key has no value for 0. */
export const withWrongCost = (station, cost) => merged(station, { wrong_cost: cost || undefined });

/**
 * Whether the form offers a tolerance. The dry run decides what is a number.
 *
 * @param {Station} station
 */
export const takesTolerance = (station) =>
  "tolerance" in station ||
  (readsNumbers(station.match) && station.answers?.some((text) => /^\P{L}*\p{N}/u.test(text)));

/** A comma or a slash between digits belongs to a number or a date. */
const SEPARATOR = /[;|，；、]|(?<!\d)[,/]|[,/](?!\d)|\s(?:or|oder|ou|o)\s/u;

/**
 * The alternatives in an answer such as "8, eight", "oak or elm" or "12 (twelve)". Empty if it seems to be one.
 *
 * @param {string} answer
 */
export function alternativesIn(answer) {
  const parts = answer
    .replace(/\s\(([^()]+)\)\s*$/, ";$1")
    .split(SEPARATOR)
    .map((part) => part.trim())
    .filter((part) => /[\p{L}\p{N}]/u.test(part));
  // A fraction can have spaces, and a unit a slash.
  return parts.length < 2 || /^\s*\d+\s*\/\s*\d+\s*$|\p{L}\/[hs]\s*$/u.test(answer) ? [] : [...new Set(parts)];
}
