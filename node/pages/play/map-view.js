/** The player's map on /play. On a geo hunt it guides them to a treasure; on a flat hunt a tap on it is a claim. */
import { boundsOf, placeOf } from "../shared/map-places.js";
import { HuntMap, mapWords } from "../shared/map.js";
import { usePicture } from "../shared/picture.js";
import { claim } from "./actions.js";
import { Guide, metresTo } from "./guide.js";
import { heldPlaces, tapped } from "./map.js";
import { askForPosition, usePosition } from "./place.js";
import { isAccepted } from "./rules.js";
import { draw, game, hunt, onNews, say, titleOfTreasure, view } from "./session.js";
// An open page of release 0.4.0 loads this file on demand, and has neither showCard() nor savedFor().
import * as question from "./question.js";
import * as treasures from "./treasures.js";
import { phaseOf } from "../shared/hunt-model.js";
import { html, useLayoutEffect, useRef, useState } from "../vendor/preact.js";

export { loadMap } from "../shared/map.js";

/** @typedef {import("../shared/map-canvas.js").Mark} Mark */
/** @typedef {import("../shared/map-places.js").Flat} Flat */
/** @typedef {import("../shared/map-places.js").Plane} Plane */
/** @typedef {import("./game.js").Open} Open */

/** The most misses that the map marks. */
const MISSES_MAX = 12;

/** @type {((place: Flat | undefined) => void) | undefined} set while a code or an answer waits for its place */
let waiting;

/** @param {Flat | undefined} place */
function supplyPlace(place) {
  waiting?.(place);
  waiting = undefined;
  draw();
}

/** @returns {Promise<Flat | undefined>} the player's next tap; undefined if they decline */
export function askForPlace() {
  supplyPlace(undefined);
  return new Promise((resolve) => {
    waiting = resolve;
    say(mapWords.tapForCode);
  });
}

// The next player must not send this one's code.
onNews(({ kind }) => kind === "forgotten" && (waiting = undefined));

/**
 * An id often names the place, so it labels only a place that is shown anyway.
 *
 * @param {Plane} plane
 * @param {Open[]} open
 * @returns {Mark[]}
 */
function targetsOf(plane, open) {
  let untitled = 0;
  return open.flatMap(
    /** @returns {Mark[]} */ (one) => {
      const { id, title, radius = 0, display } = one;
      const at = placeOf(plane, one);
      if (at !== undefined)
        return [{ id, kind: "place", at, radius, label: titleOfTreasure(id), saved: !!treasures.savedFor?.(one) }];
      const [centre, reach] = [placeOf(plane, display?.area?.at), display?.area?.radius];
      if (centre === undefined || typeof reach !== "number" || reach <= 0) return [];
      return [{ id, kind: "area", at: centre, radius: reach, label: title ?? `${mapWords.area} ${++untitled}` }];
    },
  );
}

/**
 * @param {Plane} plane
 * @returns {Mark[]}
 */
function findsOf(plane) {
  return heldPlaces().flatMap(([id, place]) => {
    const at = placeOf(plane, place);
    return at === undefined ? [] : [{ id, kind: "found", at, radius: 0, label: titleOfTreasure(id) }];
  });
}

/**
 * The taps that have found nothing. A find may open a treasure at any of them, so it clears them.
 *
 * @returns {Mark[]}
 */
function missesOf() {
  const entries = game.outbox?.entries ?? [];
  return entries
    .slice(entries.map(isAccepted).lastIndexOf(true) + 1)
    .flatMap(
      /** @returns {Mark[]} */ ({ id, action: { x, y, code, treasure }, result }) =>
        result?.outcome === "nothing" && x !== undefined && y !== undefined && (code ?? treasure) === undefined
          ? [{ id: `:${id}`, kind: "miss", at: { x, y }, radius: 0, label: "" }]
          : [],
    )
    .slice(-MISSES_MAX);
}

/** @typedef {{ map: import("../shared/map.js").Props, open: Open[], targets: Mark[], over: boolean }} Props */

/** @param {Props} props */
function GeoMap({ map, targets, over }) {
  const [chosen, choose] = useState("");
  const { fix, ask } = usePosition(!over);
  const nearest =
    fix &&
    targets
      .filter(({ saved }) => !saved)
      .sort((a, b) => metresTo(fix, a) - a.radius - (metresTo(fix, b) - b.radius))[0];
  const target = targets.find(({ id }) => id === chosen) ?? nearest ?? targets[0];
  /** @type {import("../shared/map.js").Props["onPick"]} */
  const onPick = (_, mark) => mark && choose(mark.id);
  return html`<section>
    <${HuntMap}
      ...${map}
      chosen=${target?.id}
      fix=${fix}
      onLocate=${over ? undefined : askForPosition}
      onPick=${onPick}
    >
      ${target && html`<${Guide} targets=${targets} target=${target} choose=${choose} fix=${fix} ask=${ask} />`}
    <//>
  </section>`;
}

/** @param {Props} props */
function FlatMap({ map, open, over }) {
  const section = useRef(/** @type {HTMLElement | null} */ (null));
  const isAsking = waiting !== undefined;
  useLayoutEffect(() => {
    if (!isAsking) return;
    /** @type {HTMLElement | null | undefined} */ (section.current?.querySelector(".map-canvas"))?.focus();
    section.current?.scrollIntoView();
  }, [isAsking]);
  // A miss counts against the hunt's rate limit. Offline or during a pause, the list does not tell what can be found.
  const byTap = open.some((one) => !one.by_code && !one.by_answer && !one.photo);
  const claims = !over && (byTap || open.length === 0 || !game.online);
  /** @type {import("../shared/map.js").Props["onPick"]} */
  const onPick = (place, mark) => {
    const pin = mark?.kind === "place" ? mark : undefined;
    const action = /** @type {Flat} */ (pin?.at ?? place);
    const treasure = open.find(({ id }) => id === pin?.id);
    if (waiting !== undefined) supplyPlace(action);
    else if (treasure?.photo) question.showCard?.(treasure.id);
    else if (treasure?.by_answer) say(mapWords.needsAnswer);
    else if (treasure?.by_code) {
      tapped.id = treasure.id;
      view.codeForm ??= "";
      draw();
    } else if (claims) claim({ action });
  };
  return html`<section ref=${section}>
    <${HuntMap} ...${map} onPick=${over ? undefined : onPick}>
      ${isAsking && html`<button onClick=${() => supplyPlace(undefined)}>${mapWords.withoutPlace}</button>`}
      ${!isAsking && byTap && html`<p class="map-help">${mapWords.tap}</p>`}
    <//>
  </section>`;
}

export function PlayMap() {
  const { info, page } = game;
  const plan = usePicture(hunt, info?.display?.map?.picture);
  if (info === undefined) return null;
  const { plane } = info;
  const over = phaseOf(info, game.now()) === "over";
  const open = over ? [] : (page?.open ?? []).filter((one) => one.supply_left !== 0);
  const targets = targetsOf(plane, open);
  const map = {
    plane,
    plan,
    marks: [...targets, ...findsOf(plane), ...missesOf()],
    bounds: boundsOf(plane, info.display?.map?.bounds),
    tiles: plane === "geo" ? info.tiles : undefined,
  };
  return html`<${plane === "geo" ? GeoMap : FlatMap} map=${map} open=${open} targets=${targets} over=${over} />`;
}
