/** Edits of a draft's timer, as pure functions from one hunt file to the next. */
import { merged, orderOf, requiresOf, roleOf, stationsOf, withStations } from "./stations/edits.js";

/** @typedef {import("./stations/edits.js").Role} Role */

/** Finds made without a signal keep their time, and arrive at once when it returns. */
export const OFFLINE_FINDS = /** @type {const} */ ({ timing: "player", claim_ttl_ms: 4 * 3_600_000 });

/** @type {(keyof Station)[]} As in cluster/hunt/definition_check_timer.c. */
const NOT_FOR_FINISH = ["photo", "supply", "skip", "tries", "choices", "decay", "one_of"];
/** @type {Record<Role, (keyof Station)[]>} */
const NOT_FOR = { finish: NOT_FOR_FINISH, start: [...NOT_FOR_FINISH, "answers", "unlock"] };

/**
 * The stations that can take a role without losing a setting other than their points and their place in the order.
 *
 * @param {Definition} tree
 * @param {Role} role
 */
export function candidatesFor(tree, role) {
  const hasOwnRequires = orderOf(tree) !== "listed";
  const required = new Set(hasOwnRequires ? stationsOf(tree).flatMap(requiresOf) : []);
  const fits = (/** @type {Station} */ one) =>
    !required.has(one.id) &&
    !NOT_FOR[role].some((key) => one[key]) &&
    !(role === "start" && hasOwnRequires && requiresOf(one).length > 0);
  return stationsOf(tree).filter((one) => (roleOf(tree, one.id) ? roleOf(tree, one.id) === role : fits(one)));
}

/**
 * Gives a role to a station, which is added if it is new, or takes the start's away.
 *
 * @param {Definition} tree
 * @param {Role} role
 * @param {Station | undefined} station
 * @param {(previous: Station) => Station[]} release what becomes of the station that had the role
 * @returns {Definition}
 */
export function setRole(tree, role, station, release) {
  const isListed = orderOf(tree) === "listed";
  const chosen =
    station && merged(station, { ...(role === "start" && { points: 0 }), ...(isListed && { requires: undefined }) });
  const stations = stationsOf(tree).flatMap((one) =>
    one.id === chosen?.id ? chosen : one.id === tree.timer?.[role] ? release(one) : one,
  );
  if (chosen && !stations.includes(chosen)) stations.splice(role === "start" ? 0 : stations.length, 0, chosen);
  return withStations(tree, stations, isListed, merged(tree.timer ?? {}, { [role]: chosen?.id }));
}

/**
 * A route's common finish also stops the timer, if it can.
 *
 * @param {Definition} tree
 * @param {(role: Role) => Station} cardFor
 * @returns {Definition}
 */
export function withTimer(tree, cardFor) {
  const finish = candidatesFor(tree, "finish").find(({ id }) => id === tree.route?.last) ?? cardFor("finish");
  const timed = setRole(setRole(tree, "finish", finish, Array.of), "start", cardFor("start"), Array.of);
  return { ...timed, ...OFFLINE_FINDS, claim_ttl_ms: tree.claim_ttl_ms || OFFLINE_FINDS.claim_ttl_ms };
}

/**
 * Questions go back to the server's clock, with which they are harder to guess.
 *
 * @param {Definition} tree
 * @param {(previous: Station) => Station[]} release
 * @returns {Definition}
 */
export function withoutTimer(tree, release) {
  const stations = stationsOf(tree).flatMap((one) => (roleOf(tree, one.id) ? release(one) : one));
  const next = withStations(tree, stations, undefined, {});
  const reverts = stations.some((one) => one.answers) && tree.claim_ttl_ms === OFFLINE_FINDS.claim_ttl_ms;
  return reverts ? merged(next, { timing: undefined, claim_ttl_ms: undefined }) : next;
}
