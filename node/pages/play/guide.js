/** Distance and direction from the player to one place or search area, with the phone's compass if it has one. */
import { bearing, positive } from "../shared/map-places.js";
import { lengthOf, mapWords } from "../shared/map.js";
import { distance } from "../shared/position.js";
import { html, useEffect, useState } from "../vendor/preact.js";

/** @typedef {import("../shared/map-canvas.js").Mark} Mark */
/** @typedef {import("../shared/map-places.js").Geo} Geo */

const COMPASS_EVENTS = ["deviceorientationabsolute", "deviceorientation"];
/** Finer than a phone's compass, and spares redraws. */
const STEP_DEGREES = 5;

/**
 * Where the top of the screen points, clockwise from north. Without `absolute`, `alpha` has an arbitrary zero.
 *
 * @param {any} event of the device's orientation
 * @returns {number | undefined}
 */
function headingOf({ absolute, alpha, webkitCompassHeading, webkitCompassAccuracy }) {
  const safari = webkitCompassAccuracy < 0 ? undefined : webkitCompassHeading;
  const heading = safari ?? (absolute && alpha !== null ? -alpha : undefined);
  if (heading === undefined) return undefined;
  return positive(Math.round((heading + (screen.orientation?.angle ?? 0)) / STEP_DEGREES) * STEP_DEGREES);
}

/** @returns {{ heading?: number, ask?: () => void }} Safari reports a heading only after `ask`, which needs a tap */
function useCompass() {
  const sensor = /** @type {any} */ (window).DeviceOrientationEvent;
  const [heading, setHeading] = useState(/** @type {number | undefined} */ (undefined));
  const [asked, setAsked] = useState("ondeviceorientationabsolute" in window || !sensor?.requestPermission);
  useEffect(() => {
    const listener = (/** @type {Event} */ event) => setHeading((before) => headingOf(event) ?? before);
    for (const name of COMPASS_EVENTS) addEventListener(name, listener);
    return () => COMPASS_EVENTS.forEach((name) => removeEventListener(name, listener));
  }, [asked]);
  const done = () => setAsked(true);
  return {
    heading,
    ask: asked || heading !== undefined ? undefined : () => sensor.requestPermission().then(done, done),
  };
}

/**
 * @param {Geo} fix
 * @param {Mark} target
 */
export const metresTo = (fix, target) => distance(fix, /** @type {Geo} */ (target.at));

/**
 * @param {string[]} names of equal sectors, clockwise; the first is centred on 0
 * @param {number} degrees
 */
const sector = (names, degrees) => names[Math.round((positive(degrees) * names.length) / 360) % names.length];

/** @param {{ fix: Geo, target: Mark }} props */
function Direction({ fix, target }) {
  const { heading, ask } = useCompass();
  const metres = metresTo(fix, target);
  if (metres <= target.radius)
    return html`<p class="guide-way">${target.kind === "area" ? mapWords.inArea : mapWords.atPlace}</p>`;
  const towards = bearing(fix, /** @type {Geo} */ (target.at));
  const turn = towards - (heading ?? 0);
  // The centre of a search area is not the treasure, so the distance is to its edge.
  const length = lengthOf(target.kind === "area" ? Math.max(1, metres - target.radius) : metres);
  const parts = [`${length} ${sector(mapWords.bearings, towards)}`];
  if (heading !== undefined) parts.push(sector(mapWords.turns, turn));
  return html`<p class="guide-way">
      <svg viewBox="0 0 24 24" aria-hidden="true" style=${{ transform: `rotate(${Math.round(turn)}deg)` }}>
        <path d="M12 2l8 19-8-4.5L4 21z" />
      </svg>
      ${parts.join(", ")}
    </p>
    ${ask && html`<button class="plain" onClick=${ask}>${mapWords.useCompass}</button>`}`;
}

/** @param {{ targets: Mark[], target: Mark, choose: (id: string) => void, fix?: Geo, ask?: () => void }} props */
export function Guide({ targets, target, choose, fix, ask }) {
  const onChange = (/** @type {Event} */ event) => choose(/** @type {HTMLSelectElement} */ (event.target).value);
  return html`<div class="guide">
    <select aria-label=${mapWords.target} value=${target.id} onChange=${onChange} dir="auto">
      ${targets.map(({ id, label }) => html`<option key=${id} value=${id} label=${label}></option>`)}
    </select>
    ${fix && html`<${Direction} fix=${fix} target=${target} />`}
    ${!fix && ask && html`<button class="plain" onClick=${ask}>${mapWords.showWay}</button>`}
    ${!fix && !ask && isSecureContext && html`<p class="guide-way quiet">${mapWords.noPosition}</p>`}
  </div>`;
}
