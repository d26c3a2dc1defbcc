/**
 * The view that /play shows, and the phone's current station. Only a tap, a scan, the start or the end, also the
 * player's own, changes the view. It is kept in the history's state, so Back and a reload work, and no address names a station.
 */
import { modeOf, suggest } from "./itinerary.js";
import { game, hunt, onNews, phase, say, view } from "./session.js";
import { readLocal, writeLocal } from "./store.js";
import { clock, findable, isComplete, isFinished, unsaved } from "./treasures.js";

/** @typedef {import("./types").Route} Route */

/** @type {Route} whatever the player should see next */
const HOME = { name: "home" };

/** @type {Route} */
let route = history.state?.route ?? HOME;
/** The station as it was last seen, since the player's page omits it during a pause and after a find. */
let current = readLocal(hunt, "station");
/** @type {"lobby" | "play" | "finished" | "over" | undefined} in which `route` was chosen. A phone may discard the tab meanwhile. */
let stage = history.state?.stage;
/** @type {string[]} this page's own, in case storage is blocked */
let seen = [];
let moves = 0;

/** How often the player has changed the view. A result that arrives after that must not change it again. */
export const countMoves = () => moves;

/** @param {Route["name"][]} names */
export const isAt = (...names) => names.includes(route.name);

export const currentStation = () => current;

/** @param {Api.OpenTreasure | undefined} open */
function setCurrent(open) {
  if (open !== current) writeLocal(hunt, "station", (current = open));
}

/**
 * @param {Route} next
 * @param {boolean} [replace] Back then skips the present view
 */
function setRoute(next, replace = true) {
  route = next;
  try {
    history[replace ? "replaceState" : "pushState"]({ route, stage }, "");
  } catch {
    // Safari limits the rate of these calls.
  }
  return route;
}

/**
 * @param {Route} next
 * @param {boolean} [replace]
 */
export function go(next, replace = false) {
  moves++;
  view.marker = undefined;
  const open = next.name === "station" && findable().find(({ id }) => id === next.id);
  if (open) setCurrent(open);
  setRoute(next, replace);
  say("");
}

export const goHome = (replace = false) => go(HOME, replace);

/** Leaves the current station, unless it is still to do. */
export function goNext() {
  if (!unsaved().some(({ id }) => id === current?.id) || (route.name === "station" && route.id === current?.id))
    setCurrent(undefined);
  goHome(true);
}

/**
 * A station that the player can work on. During a pause, that is the current one.
 *
 * @param {string} [id]
 */
export function openStation(id) {
  const isHeld = phase() === "paused" && current?.id === id && game.page?.open.length === 0;
  return isHeld && !game.holds(id) ? current : findable().find((open) => open.id === id);
}

/** @returns {Route} "waiting" is provisional */
function chooseRoute() {
  if (phase() === "over") return { name: "finish" };
  if (current && (phase() === "paused" || unsaved().some(({ id }) => id === current?.id)))
    return { name: "station", id: current.id };
  if (isComplete()) return { name: "finish" };
  const open = unsaved();
  const [mode, next] = [modeOf(open, game.info?.plane, clock()), suggest(open, undefined, clock())];
  // The poll after a find may bring the next step of the route.
  if (next === undefined || (game.awaitsPage() && !next.step)) return { name: "waiting" };
  if (mode === "search" || mode === "prizes") return { name: mode };
  return mode === "station" ? { name: "station", id: next.id } : { name: "overview", tab: "stations" };
}

/** @returns {Route} the view to draw now, for a player who has joined */
export function presentRoute() {
  const now = phase() === "over" ? "over" : isFinished() ? "finished" : game.awaitsStart() ? "lobby" : "play";
  const before = stage ?? now;
  stage = now;
  if (now !== before) setRoute(HOME);
  if (now !== "play") setCurrent(undefined);
  if (now === "lobby") return route.name === "overview" ? { name: "overview", tab: "more" } : { name: "lobby" };
  const isSpent = isAt("search", "prizes") && (isComplete() || now === "over");
  // The organiser may add a station, or take a find back.
  const isResumed = route.name === "finish" && now === "play" && !isComplete();
  if (route.name === "home" || isSpent || isResumed) {
    const chosen = chooseRoute();
    if (chosen.name === "waiting") return chosen;
    setRoute(chosen);
    if (chosen.name === "station") setCurrent(openStation(chosen.id) ?? current);
  }
  if (current) setCurrent(openStation(current.id) ?? current);
  return route;
}

/** @returns {string[]} The camera opens each card in a new tab, so storage is read every time. */
const allSeen = () => [...seen, ...(readLocal(hunt, "seen") ?? [])];

/** @param {string} key of a message that the phone shows only once */
export const isSeen = (key) => allSeen().includes(key);

/** @param {string[]} keys */
export function markSeen(...keys) {
  if (!keys.every(isSeen)) writeLocal(hunt, "seen", (seen = [...new Set([...allSeen(), ...keys])]));
}

addEventListener("popstate", ({ state }) => {
  // A link that is opened in this tab has no state yet.
  if (state?.route === undefined) setRoute(route);
  else go(state.route, true);
});

onNews(({ kind }) => {
  if (kind !== "forgotten") return;
  [current, seen, stage] = [undefined, [], undefined];
  setRoute(HOME);
});
