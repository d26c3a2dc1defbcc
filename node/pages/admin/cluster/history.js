/** The history that the page shows. A restart clears a node's own, so the page keeps what it has already received. */

/** The limits of a node's history. */
export const HISTORY_SECONDS = 600;
const HISTORY_EVENTS = 100;
/** Nodes that were started together differ by less, and the steps of a rolling restart by more. */
const DIFFERENCE_MS = 5000;

/**
 * Returns the history of `node`, preceded by the part of an earlier one that it lacks. An event marks the seam.
 *
 * @param {import("./report.js").History | undefined} earlier
 * @param {import("./report.js").History} later
 * @param {string} node
 * @returns {import("./report.js").History}
 */
export function extendHistory(earlier, later, node) {
  const lackedMs = later.from_ms - (earlier?.from_ms ?? Infinity);
  const seconds = Math.min(Math.floor(lackedMs / 1000), HISTORY_SECONDS - later.actions_per_s.length);
  if (!earlier || lackedMs < DIFFERENCE_MS || seconds <= 0) return later;
  const skipped = Math.floor(lackedMs / 1000) - seconds;
  const rates = Array.from({ length: seconds }, (_, second) => earlier.actions_per_s[skipped + second] ?? null);
  const events = earlier.events.filter((event) => event.time_ms < later.from_ms);
  const seam = /** @type {const} */ ({ time_ms: later.from_ms, type: "history_began", node });
  return {
    ...later,
    from_ms: later.from_ms - 1000 * seconds,
    actions_per_s: [...rates, ...later.actions_per_s],
    events: [...events, seam, ...later.events].slice(-HISTORY_EVENTS),
  };
}
