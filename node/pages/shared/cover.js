/** A hunt's generated cover: hills in shades of its colour (colour.js), which its id varies. All are backgrounds. */
import { hashOf } from "./colour.js";
import { html } from "../vendor/preact.js";

/** Four stones, on a rectangle of 40 by 42 units. */
const STONES = html`<ellipse cx="20" cy="35" rx="19" ry="6.5" /><ellipse cx="21" cy="22" rx="13.5" ry="5.7" />
  <ellipse cx="19" cy="11" rx="9" ry="4.6" /><ellipse cx="20.5" cy="3" rx="4.6" ry="2.8" />`;

export const Cairn = () => html`<svg class="cairn" viewBox="0 0 40 42" aria-hidden="true">${STONES}</svg>`;

/** From the back: the mean height of each ridge, how far it rises and falls, and its number of slopes. */
const RIDGES = [
  { level: 28, swing: 14, slopes: 3 },
  { level: 52, swing: 9, slopes: 4 },
  { level: 77, swing: 6, slopes: 2 },
];

/** @param {{ hunt: string }} props Three ridges that stretch to fill their element. */
export function Hills({ hunt }) {
  const ridges = RIDGES.map(({ level, swing, slopes }, ridge) => {
    const sign = hashOf(`${ridge}${hunt}`) % 2 ? 1 : -1;
    const height = (/** @type {number} */ at) =>
      Math.round(level + sign * (-1) ** at * swing * (0.7 + (hashOf(`${ridge}${at}${hunt}`) % 50) / 100));
    const width = 396 / slopes;
    const curves = Array.from({ length: slopes }, (_, at) => {
      const [from, to, middle] = [height(at), height(at + 1), (at + 0.5) * width];
      return `C${middle} ${from} ${middle} ${to} ${(at + 1) * width} ${to}`;
    });
    return html`<path class="hill-${ridge + 1}" d="M0 ${height(0)}${curves.join("")}V104H0z" />`;
  });
  return html`<svg class="landscape" viewBox="0 0 396 104" preserveAspectRatio="none" aria-hidden="true">
    ${ridges}
  </svg>`;
}

const SLOPES = html`<path class="hill-1" d="M0 132C40 84 84 78 130 112S210 150 260 128 350 92 390 108V280H0z" />
  <path class="hill-2" d="M0 178C70 140 130 190 200 166S270 122 304 122 360 140 390 156V280H0z" />
  <path class="hill-3" d="M0 204C60 180 110 196 180 218S320 196 390 210V280H0z" />`;
/** Alternately mirrored copies on either side. They overlap a little, or a seam would show. */
const NEIGHBOURS = [1, 2, 3, 4, 5, 6, 7]
  .flatMap((at) => [at, -at])
  .map((at) => html`<g transform="matrix(${at % 2 ? -1 : 1} 0 0 1 ${389 * at + (at % 2 ? 390 : 0)} 0)">${SLOPES}</g>`);

/**
 * A path that leads over hills to a cairn, with the sun behind.
 *
 * @param {{ hunt: string, isWide?: boolean }} props `isWide`: it keeps its height, and more hills fill the width
 */
export function Cover({ hunt, isWide }) {
  const hash = hashOf(hunt);
  const sun = { cx: 170 + (hash % 5) * 12, cy: 128 + (hash % 3) * 6 };
  const fit = `xMidYMax ${isWide ? "meet" : "slice"}`;
  return html`<svg class="landscape" viewBox="0 0 390 280" preserveAspectRatio=${fit} aria-hidden="true">
    <g transform=${hash % 2 ? "matrix(-1 0 0 1 390 0)" : undefined}>
      <circle class="hill-1" ...${sun} r="75" opacity=".6" />
      <circle class="sun" ...${sun} r="52" />
      ${isWide && NEIGHBOURS}${SLOPES}
      <path class="footpath" d="M16 256C40 210 110 232 124 204S250 196 262 168 280 146 300 132" />
      <g transform="translate(272 56) scale(1.66)">${STONES}</g>
    </g>
  </svg>`;
}
