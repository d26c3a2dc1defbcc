// The places and search areas of a hunt, seen from above, on the hunt's own plan if it has one.
import { html, useLayoutEffect, useRef, useState } from "./vendor/preact.js";
import { w } from "./admin-words.js";
import { usePicture } from "./picture.js";

/**
 * @typedef {{ x: number, y: number } | { lat: number, lon: number }} Place
 * @typedef {{ id: string, title?: string, at?: Place, radius?: number, area?: { at: Place, radius: number },
 *             supply?: number, requires?: string[] }} Treasure
 * @typedef {{ x: number, y: number, r: number }} Circle
 */

const METRES_PER_DEGREE = 111_195;
/** Of the drawing: room for names at its edge, and what a circle has at least. */
const MARGIN = 32;
const RADIUS_MIN = 5;
const CHARACTER = { width: 7.5, height: 16 };
const LABEL_LENGTH_MAX = 24;

/**
 * Fits circles into a drawing of the given width; y grows to the south, as on a page.
 * @param {{ at: Place, radius?: number }[]} all At least one.
 * @param {number} width
 */
function fit(all, width) {
  const middle = all.reduce((sum, { at }) => sum + ("lat" in at ? at.lat : 0), 0) / all.length;
  const eastward = METRES_PER_DEGREE * Math.cos((middle * Math.PI) / 180);
  const flatten = (/** @type {Place} */ at) =>
    "lat" in at ? { x: at.lon * eastward, y: -at.lat * METRES_PER_DEGREE } : { x: at.x, y: -at.y };
  const flat = all.map(({ at, radius = 0 }) => ({ ...flatten(at), radius }));
  const left = Math.min(...flat.map((one) => one.x - one.radius));
  const top = Math.min(...flat.map((one) => one.y - one.radius));
  const across = Math.max(...flat.map((one) => one.x + one.radius)) - left || 1;
  const down = Math.max(...flat.map((one) => one.y + one.radius)) - top || 1;
  const scale = Math.min((width - 2 * MARGIN) / across, width / down);
  const shift = (width - across * scale) / 2;
  /** @type {(circle: { at: Place, radius?: number }) => Circle} */
  const draw = ({ at, radius = 0 }) => {
    const { x, y } = flatten(at);
    return { x: (x - left) * scale + shift, y: (y - top) * scale + MARGIN, r: Math.max(RADIUS_MIN, radius * scale) };
  };
  return { draw, height: down * scale + 2 * MARGIN };
}

/** @param {Treasure} treasure */
function labelOf({ id, title, supply }) {
  const characters = [...(title ?? "")];
  const short = characters.length > LABEL_LENGTH_MAX ? `${characters.slice(0, LABEL_LENGTH_MAX - 1).join("")}…` : title;
  return `${supply === undefined ? "" : "★ "}${short || id}`;
}

/** So that a name does not leave the drawing. */
const inside = (/** @type {string} */ label, /** @type {number} */ x, /** @type {number} */ width) => {
  const half = ((label.length + 1) * CHARACTER.width) / 2;
  return Math.min(Math.max(x, half), Math.max(half, width - half));
};

/**
 * Names that do not lie on others', the first ones first.
 * @param {(Circle & { id: string, label: string })[]} circles
 * @returns {Set<string>}
 */
function namesWithRoom(circles) {
  /** @type {{ left: number, right: number, y: number }[]} */
  const taken = [];
  const named = new Set();
  for (const { id, label, x, y, r } of circles) {
    const half = (label.length * CHARACTER.width) / 2;
    const box = { left: x - half, right: x + half, y: y - r };
    if (taken.some((one) => one.left < box.right && box.left < one.right && Math.abs(one.y - box.y) < CHARACTER.height))
      continue;
    taken.push(box);
    named.add(id);
  }
  return named;
}

/** @param {{ hunt: string, file?: string, corners: Circle[] }} props South-west, then north-east. */
function Backdrop({ hunt, file, corners: [low, high] }) {
  const href = usePicture(hunt, file);
  const box = { x: low.x, y: high.y, width: high.x - low.x, height: low.y - high.y };
  if (box.width <= 0) return null; // it crosses the antimeridian, which this drawing does not
  return href ? html`<image href=${href} preserveAspectRatio="none" ...${box} />` : html`<rect ...${box} />`;
}

/**
 * @param {{ hunt: string, map?: { picture?: string, bounds?: Place[] }, treasures: Treasure[], marked?: string[],
 *           pick: (id: string) => void }} props
 */
export function Plan({ hunt, map, treasures, marked = [], pick }) {
  const frame = useRef(/** @type {HTMLElement | null} */ (null));
  const [width, setWidth] = useState(600);
  useLayoutEffect(() => {
    const measure = () => setWidth(frame.current?.clientWidth || 600);
    measure();
    addEventListener("resize", measure);
    return () => removeEventListener("resize", measure);
  }, []);
  const placed = treasures.flatMap(({ at, ...rest }) => (at ? { at, ...rest } : []));
  const areas = treasures.flatMap(({ area }) => area ?? []);
  const corners = (map?.bounds ?? []).map((at) => ({ at }));
  if (placed.length + areas.length === 0) return html`<div ref=${frame}></div>`;
  const { draw, height } = fit([...placed, ...areas, ...corners], width);
  const circles = placed.map((one) => ({ ...one, ...draw(one), label: labelOf(one) }));
  const byId = new Map(circles.map((one) => [one.id, one]));
  const named = namesWithRoom(circles);
  return html`<div class="plan" ref=${frame}>
    <svg
      viewBox=${`0 0 ${width} ${height}`}
      width=${width}
      height=${height}
      role="img"
      aria-label=${w.planLabel(placed.length)}
    >
      ${corners.length > 0 && html`<${Backdrop} hunt=${hunt} file=${map?.picture} corners=${corners.map(draw)} />`}
      ${areas.map(draw).map(({ x, y, r }) => html`<circle class="area" cx=${x} cy=${y} r=${r} />`)}
      ${circles.flatMap((one) =>
        (one.requires ?? []).map((id) => {
          const from = byId.get(id);
          return from && html`<line x1=${from.x} y1=${from.y} x2=${one.x} y2=${one.y} />`;
        }),
      )}
      ${circles.map(
        (one) =>
          html`<g
            key=${one.id}
            class=${`${one.supply === undefined ? "" : "limited"} ${marked.includes(one.id) ? "marked" : ""}`}
            onClick=${() => pick(one.id)}
          >
            <title>${one.id}</title>
            <circle cx=${one.x} cy=${one.y} r=${one.r} />
            ${named.has(one.id) && html`<text x=${inside(one.label, one.x, width)} y=${one.y - one.r - 4} text-anchor="middle">${one.label}</text>`}
          </g>`,
      )}
    </svg>
  </div>`;
}
