/** The changes to a hunt's times that start it now, or make it wait for that. No I/O. */

/** For the publication, and for each phone in a lobby to poll once. */
const NOTICE_MS = 5000;

/**
 * The first whole second at which a version that is published now is sure to be active.
 *
 * @param {number} now
 * @param {number} epochMs
 */
export const earliestStart = (now, epochMs) => Math.ceil((now + 2 * epochMs + NOTICE_MS) / 1000) * 1000;

/**
 * The keys that open a hunt at `start`. There are none if it opens by then anyway, so a second press changes nothing.
 *
 * @param {Definition} file
 * @param {number} start
 * @param {boolean} moveAll The end, the freeze and the stations' windows come as much earlier as the start.
 * @returns {Partial<Definition>}
 */
export function startKeys(file, start, moveAll) {
  const opens_at = new Date(start).toISOString();
  if (file.lobby) return { lobby: undefined, opens_at };
  const gained = Date.parse(file.opens_at ?? "") - start;
  if (!(gained > 0)) return {};
  if (!moveAll) return { opens_at };
  const move = (/** @type {string | undefined} */ time) => time && new Date(Date.parse(time) - gained).toISOString();
  const treasures = file.treasures.map((one) =>
    one.window
      ? { ...one, window: { from: /** @type {string} */ (move(one.window.from)), to: move(one.window.to) } }
      : one,
  );
  return { opens_at, closes_at: move(file.closes_at), frozen_at: move(file.frozen_at), treasures };
}

/**
 * The keys that put a new run into the lobby, without the last run's end, freeze and release of the solutions.
 *
 * @param {Definition} file
 * @param {number} now
 * @returns {Partial<Definition>}
 */
export function lobbyKeys(file, now) {
  const unlessPast = (/** @type {string | undefined} */ time) => (time && Date.parse(time) <= now ? undefined : time);
  const closes_at = unlessPast(file.closes_at);
  return {
    lobby: true,
    opens_at: undefined,
    closes_at,
    late_ms: closes_at ? file.late_ms : undefined,
    frozen_at: unlessPast(file.frozen_at),
    solutions: undefined,
  };
}
