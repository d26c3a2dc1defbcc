/** The map's place on /play. It loads the map itself (map-view.js) only for a hunt that has something to show. */
import { isUnsolved } from "./rules.js";
import { draw, game, hunt, onNews, view, words } from "./session.js";
import { writeLocal } from "./store.js";
import { html } from "../vendor/preact.js";

/** @typedef {import("./game.js").Open} Open */
/** @typedef {typeof import("./map-view.js")} MapModule */

/** @type {Promise<MapModule | undefined> | undefined} */
let loading;
/** @type {MapModule | undefined} */
let loaded;
let failed = false;
let drawn = false;

function load() {
  loading ??= import("./map-view.js")
    .then(async (module) => {
      await module.loadMap();
      return (loaded = module);
    })
    .catch(() => void (failed = true))
    .finally(draw);
  return loading;
}

/** @returns {[string, unknown][]} the treasures that the player holds, each with its place if the phone knows it */
export function heldPlaces() {
  if (game.page === undefined) return [];
  const { found, won, places = {} } = game.page;
  return [...found, ...won].flatMap((id) => {
    const known = [places, game.places].find((all) => Object.hasOwn(all, id));
    return known && !isUnsolved(game.about("how", id)) ? [[id, known[id]]] : [];
  });
}

/** Whether the hunt has anything to show on a map. */
export function hasMap() {
  const { info, page } = game;
  if (info === undefined || page === undefined) return false;
  const { picture, bounds } = info.display?.map ?? {};
  const placed = page.open.some((open) => open.radius !== undefined || open.display?.area);
  return Boolean(info.tiles || picture || (bounds && info.plane === "flat") || placed || heldPlaces().length > 0);
}

// The cluster never tells a hidden place, so the map marks where the find was made.
onNews((news) => {
  if (!drawn || !("entry" in news) || Object.hasOwn(game.places, news.treasure)) return;
  const { x, y, lat, lon } = news.entry.action;
  if ((x ?? lat) === undefined) return;
  game.places[news.treasure] = { id: news.treasure, points: news.points, x, y, lat, lon };
  writeLocal(hunt, "places", game.places);
});

/**
 * The place to send with a code or an answer on a flat hunt. The player taps it, unless only one place can be meant.
 *
 * @param {Open[]} candidates the treasures that it may be for
 * @returns {Promise<{ x: number, y: number } | undefined>} undefined: send it without one
 */
export async function placeOnMap(candidates) {
  const placed = candidates.filter((open) => !open.placeless);
  if (game.info?.plane !== "flat" || placed.length === 0 || !hasMap()) return undefined;
  // An older node does not say which treasures have no place.
  if (placed[0].by_code && !game.info.placed_codes) return undefined;
  const { x, y } = (placed.length === 1 ? placed[0] : placed.find(({ id }) => id === tapped.id)) ?? {};
  if (x !== undefined && y !== undefined) return { x, y };
  return (await load())?.askForPlace();
}

/** The treasure whose pin opened the form for a code. */
export const tapped = { id: "" };

export function MapSection() {
  if (view.codeForm === undefined) tapped.id = "";
  drawn = hasMap();
  if (!drawn) return null;
  load();
  if (loaded !== undefined) return html`<${loaded.PlayMap} key=${game.info?.plane} />`;
  if (!failed) return html`<section class="map-to-come"></section>`;
  // A browser never repeats a failed import.
  return html`<button class="plain" onClick=${() => location.reload()}>${words.reloadForMap}</button>`;
}
