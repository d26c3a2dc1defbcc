/** Distance and direction from the player to one place or search area, with the phone's compass if it has one. */
import { bearing, positive } from "../shared/map-places.js";
import { distance } from "../shared/position.js";
import { count, wordsOf } from "../shared/words.js";
import { html, useEffect, useState } from "../vendor/preact.js";

/** @typedef {import("../shared/map-places.js").Geo} Geo */
/** @typedef {Pick<import("../shared/map-canvas.js").Mark, "kind" | "at" | "radius">} Target */
/** @typedef {DeviceOrientationEvent & { webkitCompassHeading?: number, webkitCompassAccuracy: number }} Orientation */
/** @typedef {typeof DeviceOrientationEvent & { requestPermission(): Promise<void> }} Sensor Safari's */

/** @type {typeof import("../shared/words/map-en.js").default} */
const mapWords = wordsOf("map");

const COMPASS_EVENTS = ["deviceorientationabsolute", "deviceorientation"];
/** Finer than a phone's compass, and spares redraws. */
const STEP_DEGREES = 5;

/**
 * Where the top of the screen points, clockwise from north. Without `absolute`, `alpha` has an arbitrary zero.
 *
 * @param {Orientation} event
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
  const sensor = /** @type {Sensor} */ (window.DeviceOrientationEvent);
  const [heading, setHeading] = useState(/** @type {number | undefined} */ (undefined));
  const [asked, setAsked] = useState("ondeviceorientationabsolute" in window || !sensor?.requestPermission);
  useEffect(() => {
    const listener = (/** @type {Event} */ event) =>
      setHeading((before) => headingOf(/** @type {Orientation} */ (event)) ?? before);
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
 * @param {Target} target
 */
export const metresTo = (fix, target) => distance(fix, /** @type {Geo} */ (target.at));

/**
 * @param {string[]} names of equal sectors, clockwise; the first is centred on 0
 * @param {number} degrees
 */
const sector = (names, degrees) => names[Math.round((positive(degrees) * names.length) / 360) % names.length];

/** @param {number} metres */
export const formatLength = (metres) =>
  metres < 1000 ? `${count(Math.round(metres))} m` : `${count(Math.round(metres / 100) / 10)} km`;

/** @param {{ turn?: number, hasRing?: boolean, state?: string }} props The ring marks north, for a phone without a compass. */
function Arrow({ turn = 0, hasRing, state = "" }) {
  const shape = state === "has-arrived" ? "M18 52l10-10 15 15 30-32 10 10-40 42z" : "M50 8l32 40H62v42H38V48H18z";
  return html`<svg class="arrow ${state}" viewBox="0 0 100 100" aria-hidden="true">
    ${hasRing && html`<circle cx="50" cy="50" r="44" /><text x="50" y="10">${mapWords.north}</text>`}
    <path d=${shape} style=${{ transform: `rotate(${Math.round(turn)}deg) scale(${hasRing ? 0.68 : 1})` }} />
  </svg>`;
}

/** @param {{ fix: Geo, target: Target }} props */
function Direction({ fix, target }) {
  const { heading, ask } = useCompass();
  const metres = metresTo(fix, target);
  if (metres <= target.radius)
    return html`<${Arrow} state="has-arrived" />
      <p class="guide-way"><span>${target.kind === "area" ? mapWords.inArea : mapWords.atPlace}</span></p>`;
  const towards = bearing(fix, /** @type {Geo} */ (target.at));
  const turn = towards - (heading ?? 0);
  // The centre of a search area is not the treasure, so the distance is to its edge.
  const length = formatLength(target.kind === "area" ? Math.max(1, metres - target.radius) : metres);
  const parts = [sector(mapWords.bearings, towards), ...(heading === undefined ? [] : [sector(mapWords.turns, turn)])];
  return html`<${Arrow} turn=${turn} hasRing=${heading === undefined} />
    <p class="guide-way"><b class="number">${length}</b> <span>${parts.join(", ")}</span></p>
    ${ask && html`<button class="plain" onClick=${ask}>${mapWords.useCompass}</button>`}`;
}

/** @param {{ target: Target, fix?: Geo, ask?: () => void }} props `ask` asks for the phone's position */
export function Guide({ target, fix, ask }) {
  if (fix) return html`<div class="guide"><${Direction} fix=${fix} target=${target} /></div>`;
  return html`<div class="guide">
    <${Arrow} state="is-unknown" />
    ${ask ? html`<button onClick=${ask}>${mapWords.showWay}</button>` : isSecureContext && html`<p class="guide-way quiet">${mapWords.noPosition}</p>`}
  </div>`;
}
