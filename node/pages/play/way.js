/** The way to a station: its map where there is a background and room for it, and otherwise an arrow. */
import { placeOf } from "../shared/map-places.js";
import { html } from "../vendor/preact.js";
import { Guide } from "./guide.js";
import { isByPlace } from "./itinerary.js";
import { hasBackground, HuntMap, isStreetMapHidden, toggleStreetMap } from "./map.js";
import { usePosition } from "./place.js";
import { game, words } from "./session.js";

/**
 * Where the arrow points: to the station's place or its search area.
 *
 * @param {Api.OpenTreasure} open
 * @returns {import("./guide.js").Target | undefined}
 */
function targetOf(open) {
  const { at, radius } = open.display?.area ?? {};
  const [place, centre] = [placeOf("geo", open), placeOf("geo", at)];
  if (place) return { kind: "place", at: place, radius: open.radius ?? 0 };
  return centre && typeof radius === "number" && radius > 0 ? { kind: "area", at: centre, radius } : undefined;
}

/** @param {Api.OpenTreasure} open Whether a map would help to find it. */
const isOnMap = (open) =>
  isByPlace(open) || (!open.photo && !open.by_answer && (open.radius ?? open.display?.area) !== undefined);

/** @param {Api.OpenTreasure} open */
export const showsMap = (open) => isOnMap(open) && hasBackground();

/** @param {{ open: Api.OpenTreasure, hasRoom: boolean, figure?: unknown }} props Without room, it takes one line. */
export function Way({ open, hasRoom, figure }) {
  const target = targetOf(open);
  const { fix, ask } = usePosition(target !== undefined);
  const guide = target && html`<${Guide} target=${target} fix=${fix} ask=${ask} />`;
  if (showsMap(open)) return html`<${HuntMap} next=${open} isAlone>${guide}<//>`;
  if (guide && hasRoom) return html`<div class="figure way is-large">${guide}</div>`;
  return html`${guide && html`<div class="way">${guide}</div>`}${figure}`;
}

/** @param {{ open?: Api.OpenTreasure }} props The street map's provider learns roughly where the player is,
 *   so they can decline. */
export function MapSwitch({ open }) {
  if (!game.info?.tiles || !game.online || (open && !isOnMap(open))) return null;
  return html`<button class="plain" onClick=${toggleStreetMap}>
    ${isStreetMapHidden() ? words.showMap : words.hideMap}
  </button>`;
}
