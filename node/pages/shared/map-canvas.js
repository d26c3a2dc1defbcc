/**
 * A Leaflet map in a hunt's coordinates; the only module that calls Leaflet. Leaflet parses strings as HTML, so it gets
 * text only as DOM nodes.
 */
import { COORDINATE_MAX, positive, signed } from "./map-places.js";
import "../vendor/leaflet.js";

const { L } = window;

/** @typedef {import("./map-places.js").Place} Place */
/** @typedef {import("../vendor/leaflet.js").Bounds} Bounds */
/** @typedef {import("../vendor/leaflet.js").LatLng} LatLng */
/** @typedef {import("../vendor/leaflet.js").Layer} Layer */

/**
 * @typedef {object} Mark
 * @property {string} id
 * @property {"place" | "area" | "found" | "miss"} kind
 * @property {boolean} [saved] a claim for it waits on the phone
 * @property {Place} at
 * @property {number} radius in metres or the hunt's units; 0 for none
 * @property {string} label
 */

/** A tap within this distance of a pin means that pin. */
const FINGER_PX = 22;
/** On a player's map, the head of the highlighted pin is this far above its place. */
const PIN_HEAD_PX = 26;
const SCALE_PX = 90;
/** Room for labels around what the map is fitted to. */
const MARGIN_PX = 28;
/** More labels than fit on any screen. */
const LABELS_MAX = 200;
const ZOOMS = { geo: { minZoom: 0, maxZoom: 21 }, flat: { minZoom: -25, maxZoom: 6 } };
/** The highest zoom that tile servers commonly have. */
const TILE_ZOOM_MAX = 19;
const REACH = 10;
/** In metres. A player who is further away is not on their way yet, and would make the map too coarse. */
const NEAR = 1500;
/** Room for what lies on a player's map: the arrow above, and the attribution below. */
const PLAYERS_MARGINS = { paddingTopLeft: [MARGIN_PX, 76], paddingBottomRight: [MARGIN_PX, 44] };
const STREET_ZOOM = 16;
/** Below it, a pixel is more than 10 m. */
const EXACT_ZOOM = 14;
const METRES_PER_DEGREE = 111195;

/**
 * @param {string} name
 * @param {string} [text]
 */
function span(name, text = "") {
  return Object.assign(document.createElement("span"), { className: name, textContent: text });
}

/**
 * @param {LatLng} at
 * @param {HTMLElement} node
 * @param {number} zIndexOffset
 */
function marker(at, node, zIndexOffset) {
  const icon = L.divIcon({ html: node, className: "", iconSize: [0, 0] });
  return L.marker(at, { icon, zIndexOffset, interactive: false, keyboard: false });
}

export class MapCanvas {
  /**
   * @param {HTMLElement} element
   * @param {import("./map-places.js").Plane} plane
   * @param {{ onPick: (at: LatLng) => void, onView: () => void }} listeners
   */
  constructor(element, plane, { onPick, onView }) {
    const animated = !matchMedia("(prefers-reduced-motion: reduce)").matches;
    this.plane = plane;
    /** The least that fit() shows around a mark, unless there is a plan. */
    this.reach = REACH;
    /** @type {number | undefined} longitudes are drawn within 180 degrees of this one, across the antimeridian */
    this.meridian = undefined;
    /** @type {Map<string, Layer>} */
    this.layers = new Map();
    /** @type {Mark[]} */
    this.marks = [];
    /** @type {string | undefined} the id of the highlighted one */
    this.chosen = undefined;
    /** @type {Map<string, { at: LatLng, label: HTMLElement, layer: Layer }>} the marks, the most important first */
    this.drawn = new Map();
    /** @type {Bounds | undefined} */
    this.planBounds = undefined;
    /** A player's map includes where they set out from, and stays fitted when its size changes. */
    this.isPlayers = false;
    /** @type {LatLng | undefined} the player's first position. The map does not follow them, as tile requests would. */
    this.start = undefined;
    /** The view after the last fit(). */
    this.fitted = "";
    this.me = span("map-me");
    this.map = L.map(element, {
      ...ZOOMS[plane],
      crs: plane === "geo" ? L.CRS.EPSG3857 : L.CRS.Simple,
      center: [0, 0],
      zoom: 0,
      zoomSnap: 0,
      zoomControl: false,
      attributionControl: false,
      doubleClickZoom: false, // its first click would be a pick
      trackResize: false,
      keyboardPanDelta: 16,
      zoomAnimation: false, // its timer outlives a map that is removed
      fadeAnimation: animated,
      inertia: animated,
    });
    this.map.createPane("plan");
    L.gridLayer({ ...ZOOMS[plane], tileSize: 64, className: "map-grid" }).addTo(this.map);
    // Leaflet's own focus() would scroll a partly hidden map during the tap, which would then pick another place.
    element.addEventListener("mousedown", () => element.focus({ preventScroll: true }), { capture: true });
    this.map.on("click", ({ latlng }) => onPick(latlng));
    this.map.on("moveend", () => {
      this.thinLabels();
      onView();
    });
    this.resizing = new ResizeObserver(() => (this.isFitted() ? this.fit() : this.map.invalidateSize()));
    this.resizing.observe(element);
  }

  close() {
    this.resizing.disconnect();
    this.map.remove();
  }

  /** @param {Place} place */
  toLatLng(place) {
    if ("x" in place) return L.latLng(place.y, place.x);
    const meridian = this.meridian ?? 0;
    return L.latLng(place.lat, meridian + signed(place.lon - meridian));
  }

  /**
   * @param {LatLng} at
   * @returns {Place} valid for a claim or a hunt file
   */
  toPlace({ lat, lng }) {
    if (this.plane === "geo") return { lat: Number(lat.toFixed(7)), lon: Number(signed(lng).toFixed(7)) };
    const whole = (/** @type {number} */ value) =>
      Math.max(-COORDINATE_MAX, Math.min(COORDINATE_MAX, Math.round(value)));
    return { x: whole(lng), y: whole(lat) };
  }

  /** @param {Place | undefined} place the first one decides */
  anchorAt(place) {
    if (place !== undefined && "lon" in place) this.meridian ??= place.lon;
  }

  /**
   * @param {string} name
   * @param {Layer | undefined} layer
   */
  replace(name, layer) {
    this.layers.get(name)?.remove();
    if (layer === undefined) this.layers.delete(name);
    else this.layers.set(name, layer.addTo(this.map));
  }

  /** @param {string | undefined} template */
  setTiles(template) {
    // Only tiles that are in view once the map is at rest are requested.
    const options = { ...ZOOMS.geo, maxNativeZoom: TILE_ZOOM_MAX, referrerPolicy: "origin", updateWhenIdle: true };
    this.replace("tiles", template ? L.tileLayer(template, { ...options, updateWhenZooming: false }) : undefined);
  }

  /**
   * @param {[Place, Place] | undefined} corners south-west and north-east
   * @param {string | undefined} url
   */
  setPlan(corners, url) {
    this.anchorAt(corners?.[0]);
    const [low, high] = (corners ?? []).map((corner) => this.toLatLng(corner));
    if (high !== undefined && this.plane === "geo") high.lng = low.lng + (positive(high.lng - low.lng) || 360);
    const bounds = (this.planBounds = corners && L.latLngBounds(low, high));
    this.replace("plan", bounds && url ? L.imageOverlay(url, bounds, { pane: "plan" }) : undefined);
  }

  /**
   * @param {Mark[]} marks
   * @param {string | undefined} chosen the id of the one to highlight
   */
  setMarks(marks, chosen) {
    this.anchorAt(marks[0]?.at);
    this.chosen = chosen;
    const rank = (/** @type {Mark} */ { id, kind }) =>
      id === chosen ? 2 : Number(kind === "place" || kind === "area");
    this.marks = [...marks].sort((a, b) => rank(b) - rank(a));
    // Only what has changed is redrawn, as an editor may show a thousand marks.
    const stale = this.drawn;
    this.drawn = new Map();
    for (const mark of this.marks) {
      const key = JSON.stringify([mark, rank(mark)]);
      this.drawn.set(key, this.drawn.get(key) ?? stale.get(key) ?? this.draw(mark, mark.id === chosen, rank(mark)));
      stale.delete(key);
    }
    for (const { layer } of stale.values()) layer.remove();
    this.thinLabels();
  }

  /**
   * @param {Mark} mark
   * @param {boolean} isChosen
   * @param {number} rank a higher one is drawn on top
   */
  draw(mark, isChosen, rank) {
    const at = this.toLatLng(mark.at);
    const state = `is-${mark.kind}${isChosen ? " is-chosen" : ""}${mark.saved ? " is-waiting" : ""}`;
    const [node, label] = [span(`map-mark ${state}`), span("map-label", mark.label)];
    label.dir = "auto";
    node.append(span("map-pin", mark.kind === "found" ? "✓" : ""), label);
    // An area's label is on its northern edge, where it does not cover what the player must search.
    const north = this.plane === "geo" ? mark.radius / METRES_PER_DEGREE : mark.radius;
    const anchor = mark.kind === "area" ? L.latLng(at.lat + north, at.lng) : at;
    const names = mark.radius > 0 ? [...(mark.kind === "area" ? ["map-halo"] : []), `map-circle ${state}`] : [];
    const circles = names.map((className) => L.circle(at, { radius: mark.radius, className, interactive: false }));
    return { at: anchor, label, layer: L.layerGroup([marker(anchor, node, 1000 * rank), ...circles]).addTo(this.map) };
  }

  /** @param {(Place & { accuracy: number }) | undefined} fix */
  setPosition(fix) {
    this.replace("position", undefined);
    if (fix === undefined) return;
    const at = this.toLatLng(fix);
    const accuracy = L.circle(at, { radius: fix.accuracy, className: "map-accuracy", interactive: false });
    this.replace("position", L.layerGroup([accuracy, marker(at, this.me, 3000)]));
    if (this.plane !== "geo" || !this.isPlayers || this.start !== undefined) return;
    this.start = at;
    if (this.isFitted()) this.fit();
  }

  describeView() {
    return JSON.stringify([this.map.getCenter(), this.map.getZoom()]);
  }

  /** Whether this is a player's map that they have not moved. */
  isFitted() {
    return this.isPlayers && this.fitted === this.describeView();
  }

  /** Keeps labels within the frame, and hides those that would cover a more important one. */
  thinLabels() {
    const [view, size] = [this.map.getBounds(), this.map.getSize()];
    const labels = [...this.drawn.values()];
    const inView = labels.filter(({ at }) => view.contains(at)).slice(0, LABELS_MAX);
    const surplus = new Set(labels.length > LABELS_MAX ? labels.filter((one) => !inView.includes(one)) : []);
    for (const one of labels)
      one.label.closest(".leaflet-marker-icon")?.classList.toggle("is-surplus", surplus.has(one));
    const widths = inView.map(({ label }) => label.offsetWidth);
    const height = inView[0]?.label.offsetHeight;
    /** @type {{ left: number, right: number, y: number }[]} */
    const taken = [];
    for (const { label } of labels) label.style.visibility = "hidden";
    inView.forEach(({ at, label }, i) => {
      const { x, y } = this.map.latLngToContainerPoint(at);
      const left = Math.max(2, Math.min(size.x - widths[i] - 2, x - widths[i] / 2));
      const right = left + widths[i];
      if (taken.some((one) => one.left < right && left < one.right && Math.abs(one.y - y) < height)) return;
      taken.push({ left, right, y });
      Object.assign(label.style, { visibility: "visible", left: `${left - x}px` });
    });
  }

  /**
   * The mark that a tap means: the nearest pin within reach of a finger, or else the smallest area around it.
   *
   * @param {LatLng} at
   */
  markAt(at) {
    const point = this.map.latLngToContainerPoint(at);
    const pixels = (/** @type {Mark} */ mark) => {
      const { x, y } = this.map.latLngToContainerPoint(this.toLatLng(mark.at));
      const head = this.isPlayers && mark.id === this.chosen ? y - PIN_HEAD_PX : y;
      return Math.min(Math.hypot(x - point.x, y - point.y), Math.hypot(x - point.x, head - point.y));
    };
    const pins = this.marks.filter((mark) => mark.kind === "place" && pixels(mark) <= FINGER_PX);
    const areas = this.marks.filter(
      (mark) => mark.kind === "area" && this.map.distance(at, this.toLatLng(mark.at)) <= mark.radius,
    );
    return pins.sort((a, b) => pixels(a) - pixels(b))[0] ?? areas.sort((a, b) => a.radius - b.radius)[0];
  }

  /** @param {Mark} mark */
  boundsOf({ at, radius }) {
    const centre = this.toLatLng(at);
    const reach = Math.max(radius, this.planBounds ? REACH : this.reach);
    if (this.plane === "geo") return centre.toBounds(2 * reach);
    return L.latLngBounds([centre.lat - reach, centre.lng - reach], [centre.lat + reach, centre.lng + reach]);
  }

  /** @param {Mark} mark */
  isInView(mark) {
    return this.map.getBounds().contains(this.toLatLng(mark.at));
  }

  /** Shows the plan and all marks, or else the player's surroundings. */
  fit() {
    const all = this.marks.filter(({ kind }) => kind !== "miss").map((mark) => this.boundsOf(mark));
    const { planBounds: plan, start } = this;
    const isNear = start && (all.length === 0 || all.some((one) => this.map.distance(one.getCenter(), start) < NEAR));
    if (isNear && !plan) all.push(start.toBounds(all.length === 0 ? 4 * this.reach : REACH));
    const planOnly = plan !== undefined && all.every((one) => plan.contains(one));
    const bounds = planOnly ? plan : [...all, ...(plan ? [plan] : [])].reduce((sum, one) => sum.extend(one), all[0]);
    const margins = planOnly ? {} : this.isPlayers ? PLAYERS_MARGINS : { padding: [MARGIN_PX, MARGIN_PX] };
    this.map.invalidateSize();
    if (bounds !== undefined) this.map.fitBounds(bounds, { ...margins, animate: false });
    this.fitted = this.describeView();
  }

  /** @param {Place} place */
  centreOn(place) {
    const zoom = this.map.getZoom();
    this.map.setView(this.toLatLng(place), this.plane === "geo" ? Math.max(zoom, STREET_ZOOM) : zoom, {
      animate: false,
    });
  }

  /**
   * Zooms in on a point if the map is too coarse for choosing a place.
   *
   * @param {LatLng} at
   * @returns {boolean} whether it was
   */
  approach(at) {
    const zoom = this.map.getZoom();
    if (this.plane !== "geo" || zoom >= EXACT_ZOOM) return false;
    this.map.setView(at, Math.min(STREET_ZOOM, zoom + 3), { animate: false });
    return true;
  }

  centre() {
    return this.map.getCenter();
  }

  /** @param {number} steps */
  zoomBy(steps) {
    this.map.setZoom(this.map.getZoom() + steps);
  }

  /** @param {boolean} all otherwise one finger and the wheel scroll the page */
  takeGestures(all) {
    this.map.dragging[all || !matchMedia("(any-pointer: coarse)").matches ? "enable" : "disable"]();
    this.map.scrollWheelZoom[all ? "enable" : "disable"]();
  }

  /** @returns {{ length: number, pixels: number }} a round length, in metres or the hunt's units, and its width */
  scale() {
    const y = this.map.getSize().y / 2;
    const most = this.map.distance(
      this.map.containerPointToLatLng([0, y]),
      this.map.containerPointToLatLng([SCALE_PX, y]),
    );
    const power = 10 ** Math.floor(Math.log10(most));
    const length = power * ([5, 2].find((digit) => digit * power <= most) ?? 1);
    return { length, pixels: (SCALE_PX * length) / most };
  }
}
