/** The draft's stations: a list of cards, of which one is open, and the map. */
import { html, useLayoutEffect, useMemo, useRef, useState } from "../../../vendor/preact.js";
import { Messages, randomCode, randomId } from "../fields.js";
import { AddFromFile } from "../import/import.js";
import { EditorMap, hasBearings, useTileSource } from "./map.js";
import { StationForm } from "./card.js";
import * as edits from "./edits.js";
import { needsPlace, placed, RADIUS, stationLike, wayOf } from "./places.js";
import { nameOf, sw } from "./words.js";
import { w } from "../../words.js";

/**
 * @typedef {import("../../../shared/map-places.js").Place} Place
 * @typedef {ReturnType<typeof useActions>} Actions
 * @typedef {{ text: string, before: Tree, after: Tree, index?: number }} Undo `index` is that of a removed station.
 */

/** What the first station takes after, for each template. */
const MODELS = {
  place: { radius: RADIUS, shown: true },
  question: { answers: [] },
  code: { code: "" },
  prize: { code: "", supply: 1 },
};

const indexOfField = (field = "") => Number(/^treasures\[(\d+)\]/.exec(field)?.[1] ?? -1);

/**
 * Returns a function that moves the focus once the change in progress has been rendered.
 *
 * @param {{ current: HTMLElement | null }} root
 */
function useFocus(root) {
  const wanted = useRef("");
  useLayoutEffect(() => {
    const target = wanted.current && root.current?.querySelector(wanted.current);
    if (!(target instanceof HTMLElement)) return;
    wanted.current = "";
    target.focus({ preventScroll: true });
    (target.closest(".station, .map") ?? target).scrollIntoView({ block: "nearest" });
    target.scrollIntoView({ block: "nearest" });
  });
  return (/** @type {string} */ selector) => void (wanted.current = selector);
}

/**
 * @param {Form} form
 * @param {keyof typeof MODELS} kind
 * @param {{ current: HTMLElement | null }} root
 */
function useActions({ hunt, change }, kind, root) {
  const stations = edits.stationsOf(hunt);
  const [openId, setOpen] = useState("");
  const [undoable, setUndo] = useState(/** @type {Undo | undefined} */ (undefined));
  const [said, say] = useState({ text: "" });
  const focus = useFocus(root);
  const card = (/** @type {string} */ id) => `[data-station="${CSS.escape(id)}"]`;
  const indexOf = (/** @type {string} */ id) => stations.findIndex((one) => one.id === id);
  const named = (/** @type {string} */ id) => nameOf(stations[indexOf(id)], indexOf(id));
  const opened = stations[indexOf(openId)];
  /** Later edits would be lost, so they end the offer. */
  const undo =
    undoable?.after.treasures === hunt.treasures && undoable?.after.route === hunt.route ? undoable : undefined;

  const show = (/** @type {string} */ id, part = ".station-head button") => {
    setOpen(id);
    focus(`${card(id)} ${part}`);
    say({ text: "" });
  };
  /** @type {(after: Tree, text: string, index?: number) => void} */
  const offerUndo = (after, text, index) => {
    change(() => after);
    setUndo({ text, before: hunt, after, index });
    say({ text });
  };
  const add = (/** @type {Place | undefined} */ at) => {
    if (stations.length >= edits.STATIONS_MAX) return;
    const like = stationLike(stations.at(-1) ?? MODELS[kind] ?? MODELS.place, { id: randomId(), code: randomCode() });
    const after = edits.addStations(hunt, [at ? placed(like, at) : like]);
    show(like.id, "input");
    if (at) offerUndo(after, sw.added(stations.length + 1));
    else change(() => after);
  };
  return {
    ...{ opened, undo, said, add, show },
    toggle: (/** @type {string} */ id) => (id === openId ? setOpen("") : show(id)),
    move(/** @type {string} */ id, /** @type {number} */ step) {
      const to = indexOf(id) + step;
      if (to < 0 || to >= stations.length) return;
      change((tree) => edits.moveStation(tree, id, to));
      focus(`${card(id)} [data-step="${step}"]`);
      say({ text: sw.moved(named(id), to + 1, stations.length) });
    },
    remove(/** @type {string} */ id) {
      offerUndo(edits.removeStation(hunt, id), sw.removed(named(id)), indexOf(id));
      focus(".station-undo button");
    },
    takeBack() {
      if (!undo) return;
      const { treasures, route } = undo.before;
      change((tree) => edits.merged(tree, { treasures, route }));
      if (undo.index === undefined) focus(".map-canvas");
      else show(treasures[undo.index].id);
      say({ text: w.undone });
    },
    /** A click on the map opens the station there, or else places the open one, or else adds one. */
    pick(/** @type {Place} */ at, /** @type {string | undefined} */ hit) {
      const isWaiting = opened && needsPlace(opened) && !opened.at;
      if (hit && hit !== opened?.id && !isWaiting) return show(hit);
      if (!opened) return add(at);
      if (!opened.at && !opened.title) show(opened.id, "input");
      offerUndo(
        edits.editStation(hunt, opened.id, (one) => placed(one, at)),
        sw.isPlaced(named(opened.id)),
      );
    },
    showMap() {
      focus(".map-canvas");
      say({ text: "" });
    },
  };
}

/** @param {Tree} station @param {string} role on the route */
function summaryOf(station, role) {
  const way = wayOf(station);
  const place = needsPlace(station) && (station.at ? sw.short.place : sw.noPlaceYet);
  return [
    way !== "place" && sw.short[way],
    place,
    typeof station.points === "number" && sw.pointCount(station.points),
    station.picture && sw.short.picture,
    "supply" in station && sw.short.prize,
    station.one_of && sw.short.alternative,
    role,
  ]
    .filter(Boolean)
    .join(" · ");
}

/**
 * @param {{ station: Tree, index: number, isLast: boolean, isOpen: boolean, role: string, fault: string,
 *           actions: { current: Actions }, children?: unknown }} props
 */
function Card({ station, index, isLast, isOpen, role, fault, actions, children }) {
  const { id } = station;
  const name = nameOf(station, index);
  /** @type {(step: number, label: string, isEnd: boolean) => unknown} */
  const mover = (step, label, isEnd) =>
    html`<button
      type="button"
      class="station-move"
      data-step=${step}
      aria-label=${label}
      aria-disabled=${isEnd}
      onClick=${() => actions.current.move(id, step)}
    ></button>`;
  return html`<li class="station ${isOpen ? "is-open" : ""}" data-station=${id} data-field="treasures[${index}]">
    <div class="station-head">
      <button type="button" aria-expanded=${isOpen} onClick=${() => actions.current.toggle(id)}>
        <span class="station-number">${index + 1}</span>
        <span class="station-name" dir="auto">${name}</span>
        <span class="station-summary">
          ${fault && html`<span class="badge ${fault}">${fault === "error" ? sw.hasError : sw.hasNote}</span> `}
          ${summaryOf(station, role)}
        </span>
      </button>
      ${mover(-1, sw.moveUp(name), index === 0)}${mover(1, sw.moveDown(name), isLast)}
    </div>
    ${children}
  </li>`;
}

/**
 * A closed card is rendered only when it changes, as there may be a thousand.
 *
 * @param {Parameters<Card>[0]} props
 */
function Row(props) {
  const { station, index, isLast, isOpen, role, fault, children } = props;
  return useMemo(
    () => html`<${Card} ...${props} />`,
    [station, index, isLast, isOpen, role, fault, children, sw.untitled],
  );
}

/** @param {{ id: string, form: Form, actions: Actions, showMap?: () => void }} props */
function List({ id, form, actions, showMap }) {
  const { hunt, faults } = form;
  const { opened, undo } = actions;
  const latest = useRef(actions);
  latest.current = actions;
  const stations = edits.stationsOf(hunt);
  const stops = new Set(edits.stopsOf(hunt));
  /** @type {Map<number, string>} */
  const worst = new Map();
  for (const { field, note } of faults) {
    const index = indexOfField(field);
    if (!note) worst.set(index, "error");
    else if (!worst.has(index) && !field?.endsWith(".picture")) worst.set(index, "note");
  }
  const roleOf = (/** @type {Tree} */ station) =>
    station.id === hunt.route?.last
      ? sw.short.last
      : hunt.route && !stops.has(edits.stopOf(station))
        ? sw.short.offRoute
        : "";
  const rows = stations.map((station, index) => {
    const isOpen = station === opened;
    const remove = () => actions.remove(station.id);
    return html`<${Row}
      key=${station.id}
      ...${{ station, index, isOpen }}
      isLast=${index === stations.length - 1}
      role=${roleOf(station)}
      fault=${worst.get(index) ?? ""}
      actions=${latest}
      children=${isOpen && html`<${StationForm} ...${{ id, form, index, remove, showMap }} />`}
    />`;
  });
  if (undo?.index !== undefined) {
    const offer = html`<li key=" undo" class="station-undo">
      <span dir="auto">${undo.text}</span>
      <button type="button" onClick=${actions.takeBack}>${w.undo}</button>
    </li>`;
    rows.splice(undo.index, 0, offer);
  }
  return rows.length > 0
    ? html`<ol class="station-list">
        ${rows}
      </ol>`
    : html`<p class="quiet">${sw.noStations}</p>`;
}

/**
 * Says what a click on the map will do.
 *
 * @param {{ hunt: Tree, actions: Actions }} props
 */
function MapHelp({ hunt, actions: { opened, undo, takeBack, toggle, show } }) {
  const name = opened && nameOf(opened, hunt.treasures.indexOf(opened));
  const done = (/** @type {any} */ event) => {
    event.currentTarget.closest(".map").querySelector(".map-canvas").focus({ preventScroll: true });
    toggle(opened.id);
  };
  return html`<div class="map-banner">
    <p>${!opened ? sw.clickToAdd : opened.at ? sw.clickToMove(name) : sw.clickToPlace(name)}</p>
    ${undo && undo.index === undefined && html`<button type="button" class="plain" onClick=${takeBack}>${w.undo}</button>`}
    ${opened && html`<button type="button" class="plain to-card" onClick=${() => show(opened.id)}>${sw.toCard}</button>`}
    ${opened && html`<button type="button" class="plain" onClick=${done}>${sw.done}</button>`}
  </div>`;
}

/**
 * @param {Form & { id: string, kind?: keyof typeof MODELS, reveal?: { field?: string } }} props `kind` is what the
 *   first station is. Each new `reveal` opens the card of its field.
 */
export function Stations({ id, hunt, change, faults, kind = "place", reveal }) {
  const form = { hunt, change, faults };
  const root = useRef(/** @type {HTMLElement | null} */ (null));
  const actions = useActions(form, kind, root);
  const stations = edits.stationsOf(hunt);
  const tiles = useTileSource(id)?.tiles;
  useLayoutEffect(() => {
    const station = stations[indexOfField(reveal?.field)];
    if (station && station !== actions.opened) actions.show(station.id);
  }, [reveal]);
  const isFull = stations.length >= edits.STATIONS_MAX;
  const wantsMap = stations.length > 0 ? stations.some((one) => needsPlace(one) || one.area) : kind === "place";
  const showMap = hasBearings(hunt, tiles) ? actions.showMap : undefined;
  return html`<div class="stations ${wantsMap ? "has-map" : ""}" ref=${root}>
    ${
      wantsMap &&
      html`<div class="stations-map">
        <${EditorMap} ...${{ id, hunt }} chosen=${actions.opened?.id} pick=${actions.pick}>
          <${MapHelp} ...${{ hunt, actions }} />
        <//>
      </div>`
    }
    <div class="stations-cards">
      <${List} ...${{ id, form, actions, showMap }} />
      <${Messages} faults=${faults} path=${["treasures"]} exact />
      ${isFull && html`<p class="advice">${sw.stationsFull(edits.STATIONS_MAX)}</p>`}
      <div class="buttons">
        <button type="button" class="main" disabled=${isFull} onClick=${() => actions.add(undefined)}>${sw.add}</button>
        <${AddFromFile} ...${{ id, hunt, change }} />
      </div>
    </div>
    <p class="unseen" role="status">${actions.said.text}</p>
  </div>`;
}
