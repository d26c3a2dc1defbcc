/** The device's position, once or continuously, and distances between positions. */

/**
 * @typedef {object} Fix
 * @property {number} lat
 * @property {number} lon
 * @property {number} accuracy in metres, as the phone says
 * @property {number} time_ms when the phone measured it
 */

/** @typedef {"denied" | "insecure" | "unknown"} Failure `insecure`: browsers give no position without HTTPS */
/** @typedef {{ onFix: (fix: Fix) => void, onFailure: (why: Failure, lasting: boolean) => void }} Watcher */

/** Good enough for any radius that a hunt should have. */
const GOOD_M = 15;
/** How long to wait for a better fix, since the first is often the worst. */
const BETTER_MS = 6000;
/** For the first fix. The browser does not count the time for which it asks for permission. */
const PATIENCE_MS = 20000;
/** A phone may first repeat the fix from before its screen was locked. */
const FRESH_MS = 10000;

/** @param {number} degrees */
function rounded(degrees) {
  return Number(degrees.toFixed(7));
}

/** @type {Set<Watcher>} */
const watchers = new Set();
/** @type {number | undefined} */
let watchId;

function stopWatching() {
  if (watchId !== undefined) navigator.geolocation.clearWatch(watchId);
  watchId = undefined;
}

/** All watchers share one watch, because a second one may get nothing until the phone moves. */
function restartWatching() {
  stopWatching();
  watchId = navigator.geolocation.watchPosition(
    ({ coords, timestamp }) => {
      const { latitude, longitude, accuracy } = coords;
      const fix = { lat: rounded(latitude), lon: rounded(longitude), accuracy, time_ms: timestamp };
      for (const watcher of [...watchers]) watcher.onFix(fix);
    },
    ({ code, PERMISSION_DENIED, POSITION_UNAVAILABLE }) => {
      const why = code === PERMISSION_DENIED ? "denied" : "unknown";
      for (const watcher of [...watchers]) watcher.onFailure(why, code !== POSITION_UNAVAILABLE);
    },
    { enableHighAccuracy: true, maximumAge: 0, timeout: PATIENCE_MS },
  );
}

/**
 * Reports each fix and each failure, never synchronously. The browser may ask for permission.
 *
 * @param {Watcher} watcher
 * @returns {() => void} stops it
 */
export function watch(watcher) {
  if (!isSecureContext || !navigator.geolocation) {
    const timer = setTimeout(() => watcher.onFailure(isSecureContext ? "unknown" : "insecure", true));
    return () => clearTimeout(timer);
  }
  watchers.add(watcher);
  restartWatching();
  return () => {
    watchers.delete(watcher);
    if (watchers.size === 0) stopWatching();
  };
}

/** Whether `watch` would work without asking the player. */
export async function isPermitted() {
  try {
    return (await navigator.permissions.query({ name: "geolocation" })).state === "granted";
  } catch {
    return false;
  }
}

/**
 * Rejects with a Failure.
 *
 * @param {(fix: Fix) => void} onFix gets the best one so far
 * @returns {Promise<Fix>} the best one
 */
export function locate(onFix) {
  const isFresh = (/** @type {Fix} */ fix) => fix.time_ms >= began - FRESH_MS;
  const began = Date.now();
  return new Promise((resolve, reject) => {
    /** @type {Fix | undefined} */
    let best;
    let timer = 0;
    const end = (/** @type {Failure} */ why = "unknown") => {
      clearTimeout(timer);
      stop();
      if (best !== undefined) resolve(best);
      else reject(why);
    };
    const stop = watch({
      onFix(fix) {
        if (best === undefined) {
          clearTimeout(timer);
          timer = setTimeout(end, BETTER_MS);
        }
        if (best === undefined || !isFresh(best) || fix.accuracy <= best.accuracy) best = fix;
        onFix(best);
        if (best.accuracy <= GOOD_M && isFresh(best)) end();
      },
      onFailure(why, lasting) {
        if (lasting) end(why);
        else if (timer === 0) timer = setTimeout(end, BETTER_MS); // the phone may find itself yet
      },
    });
  });
}

/**
 * In metres, on a sphere.
 *
 * @param {{ lat: number, lon: number }} from
 * @param {{ lat: number, lon: number }} to
 */
export function distance(from, to) {
  const radians = Math.PI / 180;
  const haversine = (/** @type {number} */ degrees) => Math.sin((degrees * radians) / 2) ** 2;
  const across = Math.cos(from.lat * radians) * Math.cos(to.lat * radians) * haversine(to.lon - from.lon);
  return 2 * 6371009 * Math.asin(Math.min(1, Math.sqrt(haversine(to.lat - from.lat) + across)));
}
