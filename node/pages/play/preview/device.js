/**
 * The phone on which the preview runs /play. Importing this module replaces the frame's network, position and storage,
 * so it must precede the page's modules. The page then behaves as it does where storage is blocked.
 */

export const host = /** @type {Element & { game: import("./types").Host }} */ (frameElement).game;

/** In metres. */
const ACCURACY = 5;

/**
 * @param {object} owner
 * @param {Record<string, unknown>} members
 */
function replace(owner, members) {
  for (const [name, value] of Object.entries(members)) Object.defineProperty(owner, name, { value });
}

const realFetch = window.fetch;

/** @type {{ name?: string, division?: string }} what the player has entered in the join form */
let joined = {};

/**
 * The node's preview judges claims only, so this adds the join, and a board on which the lone player leads.
 *
 * @type {typeof host.respond}
 */
async function respond(path, body) {
  const { player } = host;
  if (path.endsWith("/join")) {
    joined = { name: body.name, division: body.division };
    return { status: 200, value: { player, token: "preview", name: body.name, last_seq: "0" } };
  }
  const isBoard = path.endsWith("/leaderboard");
  const { status, value } = await host.respond(isBoard ? `/players/${player}` : path, body);
  if (status !== 200 || !(isBoard || path.endsWith(player))) return { status, value };
  const page = { .../** @type {import("../types").Page & { neighbours: object }} */ (value), ...joined };
  const { name, score, division, timer } = page;
  const entry = { player, name, score, division, rank: 1, division_rank: 1, elapsed_ms: timer?.elapsed_ms };
  const neighbours = { ...page.neighbours, ...(Number(score) > 0 && { rank: 1, entries: [entry] }) };
  return { status, value: isBoard ? neighbours : { ...page, neighbours } };
}

/**
 * @param {string | URL} url
 * @param {{ body?: string }} request
 */
async function fetch(url, { body } = {}) {
  if (String(url).startsWith(new URL(".", import.meta.url).href)) return realFetch(url); // one of the page's own files
  const path = new URL(url).pathname;
  const [, file] = /\/files\/(\w+)$/.exec(path) ?? [];
  if (file !== undefined) {
    const picture = await host.picture(file);
    return new Response(picture, { status: picture ? 200 : 404 });
  }
  // The preview takes any ticket, so the photo never leaves the browser.
  if (path.endsWith("/photos")) return new Response(JSON.stringify({ photo: "preview" }));
  const { status, value } = await respond(path, body && JSON.parse(body));
  return new Response(JSON.stringify(value), { status });
}

// --- The position

const { geolocation: real } = navigator;
/** @type {Map<number, { start: () => () => void, stop: () => void }>} */
const watches = new Map();
let lastId = 0;

/** @type {Geolocation["watchPosition"]} */
function watchPosition(onFix, onFailure, options) {
  const start = () => {
    const { position } = host;
    if (position === "real") {
      const id = real.watchPosition(onFix, onFailure, options);
      return () => real.clearWatch(id);
    }
    const coords = { latitude: position.lat, longitude: position.lon, accuracy: ACCURACY };
    const timer = setTimeout(onFix, 0, { coords, timestamp: Date.now() });
    return () => clearTimeout(timer);
  };
  watches.set(++lastId, { start, stop: start() });
  return lastId;
}

/** @param {number} id */
function clearWatch(id) {
  watches.get(id)?.stop();
  watches.delete(id);
}

export function moved() {
  for (const watch of watches.values()) {
    watch.stop();
    watch.stop = watch.start();
  }
}

// The frame shares its history with the editor.
replace(history, { pushState: () => {}, replaceState: () => {} });
// A pretended position needs no HTTPS.
replace(window, { fetch, isSecureContext: true });
replace(window, { localStorage: undefined, sessionStorage: undefined, indexedDB: undefined, caches: undefined });
replace(navigator, {
  serviceWorker: undefined,
  storage: undefined,
  geolocation: { watchPosition, clearWatch },
  permissions: { query: async () => ({ state: "granted" }) },
});
