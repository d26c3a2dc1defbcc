/** How far a player has got, and since when they have been searching. No I/O. */
import { isGivenUp } from "./rescue-rules.js";
import { roleOf } from "./timer-rules.js";

/**
 * @typedef {import("./roster.js").Person} Person
 * @typedef {Person & { lastFind?: number, since: number }} Row `since` is when the present search began, or NEVER.
 */

/** Without a find for this long, a player is marked as stuck. */
export const STUCK_MINUTES = 15;
const NEVER = Number.MAX_SAFE_INTEGER;
/** A grant may take a request of its own after the void that makes room for it. */
const REPLACED_MS = 10_000;
const FINDS = ["found", "pending", "won", "lost"];

/** The time of a stamp, which is 52 bits of microseconds and a 12-bit counter. */
const timeOf = (/** @type {string} */ hlc) => Number(BigInt(hlc) >> 12n) / 1000;

export const hasPrizes = (/** @type {Definition} */ file) => file.treasures.some((one) => one.supply);

/**
 * Counts stations, of which a `one_of` group is one. A treasure that has been removed does not count.
 *
 * @param {Station[]} treasures
 */
export function tallyOf(treasures) {
  const stations = new Map(treasures.map((one) => [one.id, one.one_of ?? one.id]));
  const held = (/** @type {Person} */ { found = [], won = [] }) =>
    new Set([...found, ...won].flatMap((id) => stations.get(id) ?? [])).size;
  return { total: new Set(stations.values()).size, held };
}

/**
 * Whether a player has something left to find. Prizes may have gone to others, so they count only in a hunt that has
 * nothing else. A player without a name in a hunt with `join` has usually been erased. With a timer, a player
 * searches from the start to the finish.
 *
 * @param {Definition} file
 * @returns {(person: Person) => boolean}
 */
function searchingIn(file) {
  const unlimited = file.treasures.filter((one) => !one.supply);
  const { total, held } = tallyOf(unlimited.length > 0 ? unlimited : file.treasures);
  const isUnderWay = (/** @type {Person} */ { timer }) =>
    timer ? !timer.finish_ms && !timer.cut_off : !file.timer?.start;
  return (one) =>
    one.found !== undefined &&
    !one.banned &&
    !(file.join && !one.name) &&
    (file.timer ? isUnderWay(one) : held(one) < total);
}

/**
 * A removed team, which is banned and erased, has no row.
 * Teams are often created days before the hunt, so a first search begins no earlier than the earliest known find.
 *
 * @param {Definition} file
 * @param {Person[]} listed
 * @param {Api.Event[]} events Newest first.
 * @returns {Row[]}
 */
export function rowsOf(file, listed, events) {
  const people = listed.filter((one) => !(one.banned && one.erased));
  const finds = events.filter((one) => FINDS.includes(one.type));
  const latestOf = (/** @type {typeof finds} */ some) => {
    const recent = new Map([...some].reverse().map((one) => [one.player, one.time_ms]));
    return people.map((one) => Math.max(one.hlc ? timeOf(one.hlc) : 0, recent.get(one.player) ?? 0) || undefined);
  };
  // A station that was skipped or failed is no find, but a new search begins with it.
  const times = latestOf(finds);
  const lastFinds = latestOf(finds.filter((one) => !isGivenUp(one.how) && !roleOf(file, one.treasure)));
  const began = Math.min(NEVER, ...times.flatMap((time) => time ?? []), ...finds.map((one) => one.time_ms));
  const opens = file.opens_at ? Date.parse(file.opens_at) : 0;
  const isSearching = searchingIn(file);
  return people.map((one, i) => {
    const hasFound = (one.found?.length ?? 0) + (one.won?.length ?? 0) > 0;
    const since =
      Math.max(times[i] ?? 0, one.timer?.start_ms ?? 0) || (hasFound ? NEVER : Math.max(began, one.joined_ms ?? 0));
    return { ...one, lastFind: lastFinds[i], since: isSearching(one) ? Math.max(since, opens) : NEVER };
  });
}

/**
 * @param {Row} row
 * @param {number} now
 */
export const isStuck = (row, now) => row.remaining !== 0 && now - row.since >= STUCK_MINUTES * 60_000;

/**
 * Events or corrections, with one line for a grant or a repair and the find that it replaced. Its points are the difference.
 *
 * @template {{ type: string, time_ms: number, player?: string, treasure?: string, how?: string, points?: number }} Line
 * @param {Line[]} lines
 * @returns {Line[]}
 */
export function mergeCredits(lines) {
  /** @type {(grant: Line, voided: Line) => boolean} */
  const replaces = (grant, voided) =>
    (grant.how === "granted" || grant.type === "timed") &&
    voided.type === "voided" &&
    grant.player === voided.player &&
    grant.treasure === voided.treasure &&
    grant.time_ms >= voided.time_ms &&
    grant.time_ms < voided.time_ms + REPLACED_MS;
  return lines
    .filter((line) => !lines.some((grant) => replaces(grant, line)))
    .map((line) => {
      const voided = lines.find((one) => replaces(line, one));
      return voided ? { ...line, points: (line.points ?? 0) + (voided.points ?? 0) } : line;
    });
}
