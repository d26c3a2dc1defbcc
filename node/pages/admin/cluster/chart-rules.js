/** The layout of the chart of actions per second: its scales, its runs of samples, and the marks of events. */

/** @typedef {import("./report.js").ClusterEvent} ClusterEvent */

/** The chart grows with the history, so that a node's first minute is not squeezed into a corner. */
const WINDOWS = [
  { minutes: 1, tickMs: 15_000 },
  { minutes: 2, tickMs: 30_000 },
  { minutes: 5, tickMs: 60_000 },
  { minutes: 10, tickMs: 120_000 },
];
export const LANES = 3;
const MARK_PX = 16;
const CHARACTER_PX = 7;
/** These events are labelled only where the others leave room. */
const MINOR = ["leaders_moved", "moves_began", "moves_ended"];

/** @param {number} rate Returns the top of a scale that has room for it, and a whole number at its middle. */
function scaleTop(rate) {
  const power = 10 ** Math.floor(Math.log10(Math.max(10, rate)));
  return power * ([1, 1.2, 1.6, 2, 3, 4, 6, 8].find((factor) => factor * power >= rate) ?? 10);
}

/** @param {import("./report.js").History} history */
export function scalesOf({ from_ms: from, actions_per_s: rates }) {
  const { minutes, tickMs } = WINDOWS.find((one) => rates.length <= 60 * one.minutes) ?? WINDOWS[WINDOWS.length - 1];
  const end = from + 1000 * rates.length;
  const start = end - 60_000 * minutes;
  const ticks = [];
  for (let time = Math.ceil(start / tickMs) * tickMs; time <= end; time += tickMs) ticks.push(time);
  return { minutes, start, end, ticks, top: scaleTop(Math.max(0, ...rates.map((rate) => rate ?? 0))) };
}

/**
 * The runs of consecutive samples, between which no line may be drawn.
 *
 * @param {import("./report.js").History} history
 */
export function runsOf({ from_ms: from, actions_per_s: rates }) {
  /** @type {{ time: number, rate: number }[][]} */
  const runs = [];
  rates.forEach((rate, second) => {
    if (rate === null) return;
    if ((rates[second - 1] ?? null) === null) runs.push([]);
    runs[runs.length - 1].push({ time: from + 1000 * second, rate });
  });
  return runs;
}

/**
 * The periods without a quorum. One whose start or end is not recorded has an infinite bound.
 *
 * @param {ClusterEvent[]} events
 */
export function outagesOf(events) {
  /** @type {{ start: number, end: number }[]} */
  const outages = [];
  for (const { type, time_ms: time } of events) {
    if (type === "quorum_lost") outages.push({ start: time, end: Infinity });
    if (type === "quorum_back" && outages.length === 0) outages.push({ start: -Infinity, end: time });
    const last = outages.at(-1);
    if (last && (type === "quorum_back" || type === "history_began")) last.end = Math.min(last.end, time);
  }
  return outages;
}

/**
 * Puts the marks into lanes above the chart, so that none covers another. Major and new events come first. A label is on
 * the `side` of its mark (1: right, -1: left, 0: no room), and a mark without a `lane` is only a line.
 *
 * @template {{ event: ClusterEvent, x: number, label: string }} Mark
 * @param {Mark[]} marks
 * @param {number} width
 * @returns {(Mark & { lane?: number, side: number })[]}
 */
export function placeMarks(marks, width) {
  /** @type {number[][][]} */
  const lanes = Array.from({ length: LANES }, () => []);
  const isMinor = (/** @type {Mark} */ mark) => Number(MINOR.includes(mark.event.type));
  const place = (/** @type {Mark} */ mark) => {
    const length = mark.label.length * CHARACTER_PX + MARK_PX / 2;
    for (const side of [1, -1, 0]) {
      const from = mark.x - MARK_PX / 2 - (side < 0 ? length : 0);
      const to = mark.x + MARK_PX / 2 + (side > 0 ? length : 0);
      const lane = lanes.findIndex((taken) => taken.every(([start, end]) => end <= from || to <= start));
      if (lane < 0 || (side !== 0 && (from < 0 || to > width))) continue;
      lanes[lane].push([from, to]);
      return { ...mark, lane, side };
    }
    return { ...mark, side: 0 };
  };
  return [...marks].sort((a, b) => isMinor(a) - isMinor(b) || b.x - a.x).map(place);
}
