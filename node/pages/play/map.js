/** The map's place on /play. The map itself (map-view.js) is loaded only for a hunt that has a background for it. */
import { html } from "../vendor/preact.js";
import { TeamEmblem } from "../shared/emblem.js";
import { go } from "./navigation.js";
import { parts, Reload } from "./on-demand.js";
import { isUnsolved } from "./rules.js";
import { draw, game, hunt, onNews, say, team, view, words } from "./session.js";
import { readLocal, writeLocal } from "./store.js";

/** @typedef {import("../shared/map-places.js").Flat} Flat */

let isHidden = readLocal(hunt, "hide-map") === true;

export const isStreetMapHidden = () => isHidden;

export function toggleStreetMap() {
  isHidden = !isHidden;
  writeLocal(hunt, "hide-map", isHidden || undefined);
  draw();
}

/** Tiles may not be stored for later, so without a signal there are no streets. */
const showsStreets = () => Boolean(game.info?.tiles) && game.online && !isHidden;

/** @returns {[string, Api.DisplayPoint][]} the treasures that the player holds,
 *   each with its place if the phone knows it */
export function heldPlaces() {
  if (game.page === undefined) return [];
  const { found, won, places = {} } = game.page;
  return [...found, ...won].flatMap((id) => {
    const known = [places, game.places].find((all) => Object.hasOwn(all, id));
    return known && !isUnsolved(game.about("how", id)) ? [[id, known[id]]] : [];
  });
}

/** Whether there are streets or a plan to show. A flat hunt is played by tapping, so its places get a plan even if it is blank. */
export function hasBackground() {
  const { info, page } = game;
  const { picture, bounds } = info?.display?.map ?? {};
  if (info?.plane !== "flat") return Boolean(picture) || showsStreets();
  const isPlaced = page?.open.some((open) => open.radius !== undefined || open.display?.area);
  return Boolean(picture || bounds || isPlaced || heldPlaces().length > 0);
}

// The cluster never tells a hidden place, so the map marks where the find was made.
onNews((news) => {
  if (news.kind === "forgotten") view.placing = undefined; // the next player must not send this one's code
  if (!("entry" in news) || Object.hasOwn(game.places, news.treasure) || !(hasBackground() || game.info?.tiles)) return;
  const { x, y, lat, lon } = news.entry.action;
  if ((x ?? lat) === undefined) return;
  game.places[news.treasure] = { id: news.treasure, points: news.points, x, y, lat, lon };
  writeLocal(hunt, "places", game.places);
});

/** @param {Flat | undefined} place for the code or the answer that waits for one */
export function supplyPlace(place) {
  view.placing?.(place);
  view.placing = view.marker = undefined;
  draw();
}

/**
 * The place to send with a code or an answer on a flat hunt. The player taps it, unless only one place can be meant.
 *
 * @param {Api.OpenTreasure[]} candidates the treasures that it may be for
 * @returns {Promise<Flat | undefined>} undefined: send it without one
 */
export async function placeOnMap(candidates) {
  const placed = candidates.filter((open) => !open.placeless);
  if (game.info?.plane !== "flat" || placed.length === 0 || !hasBackground()) return undefined;
  const [{ x, y }] = placed;
  if (placed.length === 1 && x !== undefined && y !== undefined) return { x, y };
  view.placing?.(undefined);
  return new Promise((resolve) => {
    Object.assign(view, { placing: resolve, marker: undefined });
    draw();
  });
}

/**
 * On a plan a tap sets the marker. A pin that needs more than a tap opens its station, as every pin does among streets.
 *
 * @param {boolean} isAlone
 * @param {import("../shared/map-places.js").Place} place
 * @param {import("../shared/map-canvas.js").Mark} [mark]
 */
function pick(isAlone, place, mark) {
  const open = game.page?.open.find(({ id }) => id === mark?.id);
  const needsMore = mark?.kind === "place" && (open?.by_code || open?.by_answer || open?.photo);
  if (open && !isAlone && !view.placing && (needsMore || !("x" in place))) return go({ name: "station", id: open.id });
  if (!("x" in place)) return undefined;
  view.marker = mark?.kind === "place" ? /** @type {Flat} */ (mark.at) : place;
  return say("");
}

/** @param {{ next?: Api.OpenTreasure, isAlone?: boolean, children?: unknown }} props
 *   `isAlone`: no other open station is marked */
export function HuntMap({ next, isAlone = false, children }) {
  const map = parts.map.get();
  if (map === undefined)
    return html`<div class="figure way is-large map-to-come">
      ${parts.map.isMissing() && html`${children}<${Reload} label=${words.reloadForMap} />`}
    </div>`;
  const onPick = pick.bind(undefined, isAlone);
  const me = html`<${TeamEmblem} ...${team()} />`;
  return html`<div class="figure map-figure">
    <${map.PlayMap} next=${next} isAlone=${isAlone} streets=${showsStreets()} me=${me} onPick=${onPick}>${children}<//>
  </div>`;
}
