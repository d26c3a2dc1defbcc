/** The changes to a hunt's times that end it now. No I/O. */

export const MINUTE_MS = 60_000;
const WAIT_MS = 5 * MINUTE_MS;
/** As in cluster/base/bounds.h. */
const LATE_MS_MAX = 24 * 60 * MINUTE_MS;

/**
 * The present, unless `time` has passed already: moving a freeze or an end forward would show or allow more play.
 *
 * @param {string | undefined} time
 * @param {number} now
 */
export const atLatest = (time, now) => (time && Date.parse(time) <= now ? time : new Date(now).toISOString());

/**
 * How long End now waits for phones. A time that is not in whole minutes is what Stop waiting has left of an earlier end.
 *
 * @param {{ late_ms?: number }} hunt
 */
export const waitOf = ({ late_ms }) => (late_ms && late_ms % MINUTE_MS === 0 ? late_ms : WAIT_MS);

/**
 * The keys that end a hunt. The wait counts from now, although the end of a paused hunt may have passed.
 *
 * @param {Definition} file
 * @param {number} now
 * @param {{ wait: boolean, secret: boolean }} choices
 * @returns {Partial<Definition>}
 */
export function endKeys(file, now, { wait, secret }) {
  const closes_at = atLatest(file.closes_at, now);
  const late_ms = Math.min(now - Date.parse(closes_at) + waitOf(file), LATE_MS_MAX);
  return {
    closes_at,
    late_ms: wait ? late_ms : undefined,
    ...(secret && { frozen_at: atLatest(file.frozen_at, now) }),
  };
}
