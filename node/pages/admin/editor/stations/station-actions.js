/** The organiser's actions on the list of stations and its map, with their undo, focus and announcements. */
import { useLayoutEffect, useRef, useState } from "../../../vendor/preact.js";
import { randomCode, randomId } from "../fields.js";
import * as edits from "./edits.js";
import { lacksPlace, placed, RADIUS, stationLike } from "./places.js";
import { nextWindow } from "./schedule.js";
import { nameOf, sw } from "./words.js";
import { tw } from "../words.js";
import { randomScanCode } from "../../tree.js";
import { w } from "../../words.js";

/**
 * @typedef {import("../../../shared/map-places.js").Place} Place
 * @typedef {keyof typeof MODELS} Kind
 * @typedef {{ text: string, before: Definition, after: Definition,
 *   index?: number }} Undo `index` is that of a removed station.
 */

/** What the first station takes after, for each template. */
const MODELS = {
  place: { radius: RADIUS, shown: true },
  question: { answers: [] },
  code: { code: "" },
  photo: { photo: true },
  prize: { code: "", supply: 1 },
};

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
 * @param {Kind} kind
 * @param {{ current: HTMLElement | null }} root
 */
export function useActions({ hunt, change }, kind, root) {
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
  /** @type {(after: Definition, text: string, index?: number) => void} */
  const offerUndo = (after, text, index) => {
    change(() => after);
    setUndo({ text, before: hunt, after, index });
    say({ text });
  };
  const add = (/** @type {Place | undefined} */ at) => {
    if (stations.length >= edits.STATIONS_MAX) return;
    const fresh = { id: randomId(), code: randomCode(), scan: randomScanCode(), match: /** @type {const} */ ("auto") };
    const model = /** @type {Station} */ (edits.ordinaryStations(hunt).at(-1) ?? MODELS[kind] ?? MODELS.place);
    const window = nextWindow(hunt);
    const like = edits.merged(stationLike(model, fresh), { window, decay: window && model.decay });
    const after = edits.addStations(hunt, [at ? placed(like, at) : like]);
    show(like.id, "input");
    if (at) offerUndo(after, sw.added(edits.endOf(hunt) + 1));
    else change(() => after);
  };
  const moveTo = (/** @type {string} */ id, /** @type {number} */ to) => {
    change((tree) => edits.moveStation(tree, id, to));
    say({ text: sw.moved(named(id), to + 1, stations.length) });
  };
  /** The station that a click on the map places. */
  const target = opened ?? stations.find(lacksPlace);
  return {
    ...{ opened, target, undo, said, add, show, moveTo },
    toggle: (/** @type {string} */ id) => (id === openId ? setOpen("") : show(id)),
    move(/** @type {string} */ id, /** @type {number} */ step) {
      const to = indexOf(id) + step;
      if (to < 0 || to >= stations.length) return;
      moveTo(id, to);
      focus(`${card(id)} [data-step="${step}"]`);
    },
    duplicate(/** @type {Station} */ { id, title, code, scan }) {
      const own = { id: randomId(), title: title && sw.copyOf(title), code: code === undefined ? code : randomCode() };
      change((tree) => edits.duplicateStation(tree, id, { ...own, scan: scan && randomScanCode() }));
      show(own.id, "input");
    },
    remove(/** @type {string[]} */ ids, text = sw.removed(named(ids[0]))) {
      const after = ids.reduce(edits.removeStation, hunt);
      offerUndo(after, hunt.timer && !after.timer ? `${text} ${tw.timerOff}` : text, indexOf(ids[0]));
      focus(".station-undo button");
    },
    takeBack() {
      if (!undo) return;
      const { treasures, route, timer } = undo.before;
      change((tree) => edits.merged(tree, { treasures, route, timer }));
      if (undo.index === undefined) focus(".map-canvas");
      else show(treasures[undo.index].id);
      say({ text: w.undone });
    },
    /** A click on the map opens the station there, or else places the target, or else adds one. */
    pick(/** @type {Place} */ at, /** @type {string | undefined} */ hit) {
      if (hit && hit !== opened?.id && !(opened && lacksPlace(opened))) return show(hit);
      if (!target) return add(at);
      if (!target.at && !target.title) show(target.id, "input");
      offerUndo(
        edits.editStation(hunt, target.id, (one) => placed(one, at)),
        sw.isPlaced(named(target.id)),
      );
    },
    showMap() {
      focus(".map-canvas");
      say({ text: "" });
    },
  };
}
