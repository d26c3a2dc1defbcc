/** A hunt's map as a component, for any page. Import it on demand, and await loadMap() before rendering it. */
import { MapCanvas } from "./map-canvas.js";
import { html, render, useLayoutEffect, useRef, useState } from "../vendor/preact.js";
import { count, loadWords, wordsOf } from "./words.js";

/** @typedef {import("./map-canvas.js").Mark} Mark */
/** @typedef {import("./map-places.js").Place} Place */

/** @type {typeof import("./words/map-en.js").default} */
export const mapWords = wordsOf("map");

const OPENSTREETMAP = "https://www.openstreetmap.org/";

/** @param {string} file */
function loadStyle(file) {
  return new Promise((onload, onerror) => {
    const href = new URL(file, import.meta.url).href;
    document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href, onload, onerror }));
  });
}

/** Loads the map's style sheets and texts, once for a page. Rejects if one is unavailable. */
export async function loadMap() {
  await Promise.all([loadStyle("vendor/leaflet.css"), loadStyle("map.css"), loadWords()]);
  if (mapWords.map === undefined) throw new Error("cannot load the map's texts");
}

/**
 * Turns the https addresses in a text into links. Punctuation after an address is not part of it.
 * @param {string} text
 */
function withLinks(text) {
  return text
    .split(/\b(https:\/\/[^\s<>"]*[\p{L}\p{N}/])/iu)
    .map((part, index) => (index % 2 ? html`<a href=${part} target="_blank" rel="noreferrer">${part}</a>` : part));
}

/** @param {{ text: string }} props A text that ends in its only address becomes one link, to save room on the map. */
function Attribution({ text }) {
  const [, credit, href] = /^([^:]+) (https:\/\/\S+)$/.exec(text) ?? [];
  const link = (/** @type {string} */ url, /** @type {string} */ label) =>
    html`<a href=${url} target="_blank" rel="noreferrer">${label}</a>`;
  return html`<p class="map-attribution" dir="auto">
    ${href ? link(href, credit) : withLinks(text)}
    ${href?.startsWith(OPENSTREETMAP) && html` · ${link(`${OPENSTREETMAP}fixthemap`, mapWords.report)}`}
  </p>`;
}

/** @param {number} metres */
function lengthOf(metres) {
  return metres < 1000 ? `${count(Math.round(metres))} m` : `${count(Math.round(metres / 100) / 10)} km`;
}

const ICONS = {
  zoomOut: "M5 12h14",
  zoomIn: "M5 12h14M12 5v14",
  showAll: "M3 6l6-2 6 2 6-2v14l-6 2-6-2-6 2zM9 4v14M15 6v14",
  showMe: "M12 2v3M12 19v3M2 12h3M19 12h3M12 5a7 7 0 100 14 7 7 0 000-14M12 11a1 1 0 100 2 1 1 0 000-2",
  enlarge: "M14 4h6v6M20 4l-6 6M10 20H4v-6M4 20l6-6",
  shrink: "M6 6l12 12M18 6L6 18",
};

/** @param {{ name: keyof typeof ICONS, onClick: () => void }} props */
function Tool({ name, onClick }) {
  return html`<button type="button" aria-label=${mapWords[name]} title=${mapWords[name]} onClick=${onClick}>
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d=${ICONS[name]} /></svg>
  </button>`;
}

/**
 * @typedef {object} Props
 * @property {import("./map-places.js").Plane} plane it must not change
 * @property {Mark[]} marks
 * @property {string} [chosen] the id of the mark to highlight
 * @property {number} [reach] the map shows at least this much around its marks, and keeps the chosen
 *   one in view. It must not change
 * @property {[Place, Place]} [bounds] of the plan
 * @property {string} [plan] the URL of its picture
 * @property {{ url: string, attribution: string }} [tiles]
 * @property {import("./position.js").Fix} [fix] the reader's position
 * @property {import("../vendor/preact.js").VNode} [me] for a player: it marks `fix`. The map then fills its parent, shows
 *   `children` on top, and has its tools only while it is enlarged
 * @property {() => void} [onLocate] adds a button that centres the map on `fix`, once there is one
 * @property {(place: Place, mark: Mark | undefined) => void} [onPick] a tap, or Enter for the centre of the map
 * @property {boolean} [exact] a tap on a geo map zooms in instead, until the map shows single streets
 * @property {import("../vendor/preact.js").Children} [children] shown above the map, also while it is enlarged
 */

/**
 * Keeps a MapCanvas in step with the props.
 *
 * @param {{ current: HTMLElement | null }} element
 * @param {Props} props
 */
function useCanvas(element, props) {
  const { plane, marks, chosen, bounds, plan, tiles, fix } = props;
  const canvas = useRef(/** @type {MapCanvas | undefined} */ (undefined));
  const latest = useRef(props);
  const known = useRef(new Set());
  const [, setViews] = useState(0);
  latest.current = props;
  const pick = (/** @type {import("../vendor/leaflet.js").LatLng | undefined} */ at) => {
    if (!canvas.current || !at) return;
    if (latest.current.exact && canvas.current.approach(at)) return;
    latest.current.onPick?.(canvas.current.toPlace(at), canvas.current.markAt(at));
  };

  useLayoutEffect(() => {
    const onView = () => setViews((views) => views + 1);
    canvas.current = new MapCanvas(/** @type {HTMLElement} */ (element.current), plane, { onPick: pick, onView });
    canvas.current.reach = props.reach ?? canvas.current.reach;
    canvas.current.isPlayers = props.me !== undefined;
    return () => canvas.current?.close();
  }, []);
  useLayoutEffect(() => canvas.current?.setPlan(bounds, plan), [JSON.stringify(bounds), plan]);
  useLayoutEffect(() => canvas.current?.setMarks(marks, chosen), [JSON.stringify(marks), chosen]);
  useLayoutEffect(() => canvas.current?.fit(), [JSON.stringify(bounds)]);
  useLayoutEffect(() => {
    const added = marks.filter(({ id, kind }) => kind !== "found" && kind !== "miss" && !known.current.has(id));
    const first = known.current.size === 0 && bounds === undefined;
    // An editor's click must not move the map just because it put an area's centre out of view.
    const isLost = (/** @type {Mark} */ mark) =>
      !(props.reach && !props.me && mark.kind === "area") && !canvas.current?.isInView(mark);
    if (added.some((mark) => first || isLost(mark))) canvas.current?.fit();
    for (const { id } of marks) known.current.add(id);
  }, [marks]);
  const followed = props.reach && !props.me ? marks.find(({ id }) => id === chosen) : undefined;
  useLayoutEffect(() => {
    if (followed && !canvas.current?.isInView(followed)) canvas.current?.centreOn(followed.at);
  }, [chosen, JSON.stringify(followed?.at)]);
  useLayoutEffect(() => canvas.current?.setTiles(tiles?.url), [tiles?.url]);
  useLayoutEffect(() => canvas.current?.setPosition(fix), [fix, marks.length > 0]);
  useLayoutEffect(() => {
    if (props.me && canvas.current?.me) render(props.me, canvas.current.me);
  });
  return { canvas, pickCentre: () => pick(canvas.current?.centre()) };
}

/**
 * Whether the map fills the screen. Escape ends that, and so does a focus on something that the map covers.
 *
 * @param {{ current: HTMLElement | null }} frame
 */
function useEnlarged(frame) {
  const state = useState(false);
  const [enlarged, setEnlarged] = state;
  useLayoutEffect(() => {
    if (!enlarged) return undefined;
    const onKey = (/** @type {KeyboardEvent} */ { key }) => key === "Escape" && setEnlarged(false);
    const onFocus = (/** @type {FocusEvent} */ event) => {
      const target = /** @type {Element} */ (event.target);
      if (!frame.current?.contains(target) && target.closest("main")) setEnlarged(false);
    };
    document.addEventListener("keydown", onKey);
    document.addEventListener("focusin", onFocus);
    return () => {
      document.removeEventListener("keydown", onKey);
      document.removeEventListener("focusin", onFocus);
    };
  }, [enlarged]);
  return state;
}

/** @param {{ canvas: MapCanvas }} props */
function Scale({ canvas }) {
  const { length, pixels } = canvas.scale();
  if (!(pixels > 0)) return null;
  return html`<span class="map-scale" style=${{ width: `${pixels}px` }} aria-hidden="true">
    ${canvas.plane === "geo" ? lengthOf(length) : count(length)}
  </span>`;
}

/** @param {Props} props */
export function HuntMap(props) {
  const { plane, tiles, fix, onLocate, onPick, children } = props;
  const frame = useRef(/** @type {HTMLElement | null} */ (null));
  const element = useRef(/** @type {HTMLElement | null} */ (null));
  const { canvas, pickCentre } = useCanvas(element, props);
  const [enlarged, setEnlarged] = useEnlarged(frame);
  const [locating, setLocating] = useState(false);
  useLayoutEffect(() => canvas.current?.takeGestures(enlarged), [enlarged]);
  useLayoutEffect(() => {
    if (!locating || fix === undefined) return;
    canvas.current?.centreOn(fix);
    setLocating(false);
  }, [locating, fix]);
  const locate = () => {
    setLocating(true);
    onLocate?.();
  };
  // :focus-visible is not enough: it also matches after a tap if a text field had the focus.
  const [byKeyboard, setByKeyboard] = useState(false);
  const onKeyUp = (/** @type {KeyboardEvent} */ { key }) => key !== "Enter" && setByKeyboard(true);
  const onKeyDown = (/** @type {KeyboardEvent} */ { key, repeat }) => key === "Enter" && !repeat && pickCentre();
  const centre = canvas.current?.toPlace(canvas.current.centre());
  const tools = html`<${Tool} name="zoomOut" onClick=${() => canvas.current?.zoomBy(-1)} />
    <${Tool} name="zoomIn" onClick=${() => canvas.current?.zoomBy(1)} />
    <${Tool} name="showAll" onClick=${() => canvas.current?.fit()} />
    ${onLocate && html`<${Tool} name="showMe" onClick=${locate} />`}`;
  const isCompact = props.me !== undefined && !enlarged;
  return html`<div
    class="map ${props.me ? "is-players" : ""} ${isCompact ? "is-compact" : ""} ${enlarged ? "is-enlarged" : ""}"
    ref=${frame}
  >
    ${children}
    <div class="map-view ${byKeyboard ? "by-keyboard" : ""}" onPointerDown=${() => setByKeyboard(false)}>
      <div
        class="map-canvas"
        ref=${element}
        role="application"
        aria-label=${mapWords.map}
        aria-description=${onPick && mapWords.keys}
        onKeyDown=${onKeyDown}
        onKeyUp=${onKeyUp}
      ></div>
      ${
        onPick &&
        html`<p class="map-keys">
          ${mapWords.keys} <span aria-live="polite">${plane === "flat" && Object.values(centre ?? {}).join(", ")}</span>
        </p>`
      }
      ${canvas.current && !isCompact && html`<${Scale} canvas=${canvas.current} />`}
      ${tiles && html`<${Attribution} text=${tiles.attribution} />`}
    </div>
    <div class="map-tools">
      ${!isCompact && tools}
      <${Tool} name=${enlarged ? "shrink" : "enlarge"} onClick=${() => setEnlarged(!enlarged)} />
    </div>
  </div>`;
}
