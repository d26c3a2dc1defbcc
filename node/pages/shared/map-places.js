/** Places of both kinds of hunt: validation of untrusted ones, and geometry on a sphere. */

/** @typedef {"flat" | "geo"} Plane */
/** @typedef {{ lat: number, lon: number }} Geo */
/** @typedef {{ x: number, y: number }} Flat */
/** @typedef {Geo | Flat} Place */

export const COORDINATE_MAX = 2 ** 31 - 1;

/**
 * @param {unknown} value
 * @param {number} max
 * @returns {value is number}
 */
const isWithin = (value, max) => typeof value === "number" && Math.abs(value) <= max;

/**
 * @param {Plane} plane
 * @param {Api.DisplayPoint | undefined} value
 * @returns {Place | undefined} only the coordinates; undefined if it has none that are valid in this plane
 */
export function placeOf(plane, value) {
  const { lat, lon, x, y } = value ?? {};
  if (plane === "geo") return isWithin(lat, 90) && isWithin(lon, 180) ? { lat, lon } : undefined;
  return isWithin(x, COORDINATE_MAX) && isWithin(y, COORDINATE_MAX) ? { x, y } : undefined;
}

/**
 * @param {Plane} plane
 * @param {Api.DisplayPoint[] | undefined} value
 * @returns {[Place, Place] | undefined} the south-west and north-east corners
 */
export function boundsOf(plane, value) {
  const [low, high] = [placeOf(plane, value?.[0]), placeOf(plane, value?.[1])];
  return low && high && [low, high];
}

/** @param {number} degrees @returns {number} the same angle, from 0 up to 360 */
export const positive = (degrees) => ((degrees % 360) + 360) % 360;

/** @param {number} degrees @returns {number} the same angle, from -180 up to 180 */
export const signed = (degrees) => positive(degrees + 180) - 180;

/**
 * The initial bearing of the shortest path, in degrees clockwise from north.
 *
 * @param {Geo} from
 * @param {Geo} to
 */
export function bearing(from, to) {
  const [start, end, across] = [from.lat, to.lat, to.lon - from.lon].map((degrees) => (degrees * Math.PI) / 180);
  const east = Math.sin(across) * Math.cos(end);
  const north = Math.cos(start) * Math.sin(end) - Math.sin(start) * Math.cos(end) * Math.cos(across);
  return positive((Math.atan2(east, north) * 180) / Math.PI);
}
