// Durations, as a stopwatch shows them.

/**
 * Formats whole seconds, rounded down, as 0:07, 40:00 or 1:02:01.
 * @param {number} ms
 * @returns {string}
 */
export function durationText(ms) {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  const padded = (/** @type {number} */ value) => String(value).padStart(2, "0");
  return `${hours > 0 ? `${hours}:${padded(minutes)}` : minutes}:${padded(seconds % 60)}`;
}

/**
 * The same, rounded up, so that a countdown reads 0:00 only once it has ended.
 * @param {number} ms
 */
export const countdownText = (ms) => durationText(Math.ceil(ms / 1000) * 1000);
