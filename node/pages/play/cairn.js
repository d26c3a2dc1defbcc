/** The player's progress as a cairn, with a stone for each station. */
import { isUnsolved } from "./rules.js";
import { game } from "./session.js";
import { missedPrizes } from "./treasures.js";
import { html } from "../vendor/preact.js";

/** By the number of stones: how many lie in each row, from the ground up. */
const ROWS = ["", "1", "11", "111", "1111", "221", "321", "3211", "3221", "3321", "4321", "33221", "43221"];
export const STONES_MAX = ROWS.length - 1;

/** The player's stations in numbers. `all` is 0 if the node does not say how many remain. */
export function tally() {
  if (game.page === undefined) return { done: 0, solved: 0, all: 0 };
  const { found, won, pending, how = {}, remaining } = game.page;
  const done = found.length + won.length + pending.length;
  const solved = done - Object.values(how).filter(isUnsolved).length;
  return { done, solved, all: remaining === undefined ? 0 : done + remaining + missedPrizes() };
}

/** @param {{ all: number, done: number, solved: number }} props a larger hunt is drawn to scale */
export function Cairn({ all, done, solved }) {
  const scale = Math.min(1, STONES_MAX / all);
  const rows = [...ROWS[Math.min(all, STONES_MAX)]].map(Number);
  const places = rows.flatMap((length, row) => {
    const rx = (46 - (row * 29) / Math.max(2, rows.length - 1)) / length;
    const ry = Math.min(10.5, 38 / rows.length);
    return Array.from({ length }, (_, at) => {
      const [cx, cy] = [50 + (2 * at + 1 - length) * rx, 78 - (2 * row + 1) * ry];
      return { cx, cy, rx: rx - 1, ry: ry - 1, transform: `rotate(${((row * 5 + at * 7) % 9) - 4} ${cx} ${cy})` };
    });
  });
  const stone = (/** @type {object} */ place, /** @type {number} */ at) =>
    html`<g class=${at < solved * scale ? "stone" : "stone grey"} style="--at:${at}"><ellipse ...${place} /></g>`;
  return html`<svg class="cairn" viewBox="0 0 100 80" aria-hidden="true">
    <g class="gaps">${places.map((place) => html`<ellipse ...${place} />`)}</g>
    ${places.slice(0, Math.ceil(done * scale)).map(stone)}
  </svg>`;
}
