/** The player's map on /play, which is loaded on demand. */
import { boundsOf, placeOf } from "../shared/map-places.js";
import { HuntMap, mapWords } from "../shared/map.js";
import { usePicture } from "../shared/picture.js";
import { heldPlaces } from "./map.js";
import { askForPosition, usePosition } from "./place.js";
import { isAccepted } from "./rules.js";
import { game, hunt, titleOfTreasure, view } from "./session.js";
import { savedFor } from "./treasures.js";
import { phaseOf } from "../shared/hunt-model.js";
import { html } from "../vendor/preact.js";

export { loadMap } from "../shared/map.js";

/** @typedef {import("../shared/map-canvas.js").Mark} Mark */
/** @typedef {import("../shared/map-places.js").Plane} Plane */

/** The most misses that the map marks. */
const MISSES_MAX = 12;

/** In metres: how much of the streets around a single station is shown. */
const REACH = 90;

/**
 * An id often names the place, so it labels only a place that is shown anyway.
 *
 * @param {Plane} plane
 * @param {Api.OpenTreasure[]} open
 * @returns {Mark[]}
 */
function targetsOf(plane, open) {
  let untitled = 0;
  return open.flatMap(
    /** @returns {Mark[]} */ (one) => {
      const { id, title, radius = 0, display } = one;
      const at = placeOf(plane, one);
      if (at !== undefined)
        return [{ id, kind: "place", at, radius, label: titleOfTreasure(id), saved: !!savedFor(one) }];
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

/**
 * @typedef {object} Props
 * @property {Api.OpenTreasure} [next] the station to highlight
 * @property {boolean} [isAlone] no other open station is marked
 * @property {boolean} streets
 * @property {import("../vendor/preact.js").VNode} [me] stands for the player, or for their marker on a plan
 * @property {import("../shared/map.js").Props["onPick"]} onPick
 * @property {unknown} [children] shown on the map
 */

/** @param {Props} props */
export function PlayMap({ next, isAlone, streets, me, onPick, children }) {
  const { info, page } = game;
  const plan = usePicture(hunt, info?.display?.map?.picture);
  const over = info === undefined || phaseOf(info, game.now()) === "over";
  const isGeo = info?.plane === "geo";
  const { fix } = usePosition(isGeo && !over);
  if (info === undefined) return null;
  const { plane } = info;
  const open = isAlone && next ? [next] : (page?.open ?? []).filter((one) => !over && one.supply_left !== 0);
  const targets = targetsOf(plane, open);
  // Earlier finds would zoom the streets out, away from the station.
  const finds = isAlone && isGeo && targets.length > 0 ? [] : findsOf(plane);
  return html`<section>
    <${HuntMap}
      key=${plane}
      plane=${plane}
      plan=${plan}
      marks=${[...targets, ...finds, ...missesOf()]}
      bounds=${boundsOf(plane, info.display?.map?.bounds)}
      tiles=${isGeo && streets ? info.tiles : undefined}
      chosen=${next?.id}
      reach=${isGeo ? REACH : undefined}
      fix=${isGeo ? fix : view.marker && { ...view.marker, accuracy: 0 }}
      me=${me}
      onLocate=${isGeo && !over ? askForPosition : undefined}
      onPick=${over ? undefined : onPick}
    >
      ${children}
    <//>
  </section>`;
}
