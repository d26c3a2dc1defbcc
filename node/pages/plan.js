/** A plan of places on a flat hunt: x to the right, y upwards, in units of its own that fit any map. */
import { html } from "./vendor/preact.js";

/** @typedef {{ x: number, y: number }} Point */
/** @typedef {Point & { id: string, label: string, radius: number, mark: "open" | "done" }} Mark */

const WIDTH = 1000;
/** Around the outermost places, in shares of the whole. */
const MARGIN = 0.15;
/** A plan of places in one line is still high enough to touch. */
const FLATTEST = 0.6;

/**
 * The part of the map that holds all places. node/hunts/hunt_file_play_notes.c mirrors this geometry.
 *
 * @param {(Point & { radius: number })[]} places at least one
 */
export function frameOf(places) {
  const left = Math.min(...places.map((place) => place.x - place.radius));
  const right = Math.max(...places.map((place) => place.x + place.radius));
  const low = Math.min(...places.map((place) => place.y - place.radius));
  const high = Math.max(...places.map((place) => place.y + place.radius));
  const width = Math.max(right - left, (high - low) / 1.4) * (1 + 2 * MARGIN);
  const height = Math.max((high - low) * (1 + 2 * MARGIN), width * FLATTEST);
  const scale = WIDTH / width;
  const origin = { x: (left + right - width) / 2, y: (low + high + height) / 2 };
  return {
    scale,
    height: height * scale,
    /** @param {Point} point @returns {Point} */
    toPlan: (point) => ({ x: (point.x - origin.x) * scale, y: (origin.y - point.y) * scale }),
    /** @param {Point} point @returns {Point} */
    toMap: (point) => ({
      x: Math.round(point.x / scale + origin.x),
      y: Math.round(origin.y - point.y / scale),
    }),
  };
}

/**
 * @param {MouseEvent} event
 * @returns {Point} in the plan's units
 */
function touched(event) {
  const plan = /** @type {SVGSVGElement} */ (event.currentTarget);
  const bounds = plan.getBoundingClientRect();
  const scale = WIDTH / bounds.width;
  return { x: (event.clientX - bounds.left) * scale, y: (event.clientY - bounds.top) * scale };
}

/** No finger is more exact than that, in the plan's units. */
const FINGER = 55;

/**
 * The list beside it must offer the same: a plan is for those who see it.
 *
 * @param {{ label: string, marks: Mark[], onTouch?: (point: Point) => void }} props onTouch: a point of the map
 */
export function Plan({ label, marks, onTouch }) {
  const frame = frameOf(marks);
  /** @param {MouseEvent} event */
  const onClick = (event) => {
    const point = touched(event);
    const away = (/** @type {Mark} */ mark) => {
      const at = frame.toPlan(mark);
      return Math.hypot(at.x - point.x, at.y - point.y);
    };
    const [nearest] = [...marks].sort((a, b) => away(a) - away(b));
    onTouch?.(away(nearest) <= FINGER ? { x: nearest.x, y: nearest.y } : frame.toMap(point));
  };
  return html`<svg
    class="plan"
    role="img"
    aria-label=${label}
    viewBox="0 0 ${WIDTH} ${Math.round(frame.height)}"
    onClick=${onTouch && onClick}
  >
    ${marks.map((mark) => {
      const at = frame.toPlan(mark);
      const reach = Math.max(mark.radius * frame.scale, 24);
      return html`<g key=${mark.id} class=${mark.mark}>
        <circle class="reach" cx=${at.x} cy=${at.y} r=${reach} />
        <circle class="spot" cx=${at.x} cy=${at.y} r="11" />
        <text x=${at.x} y=${at.y + reach + 38} text-anchor="middle">${mark.label}</text>
      </g>`;
    })}
  </svg>`;
}
