/**
 * The state machine of a phone's waiting photos. Like rules.js, it does no I/O.
 *
 * Photos wait in `state.photos`, which the queue of actions leaves alone. Only the oldest is worked on, and only while
 * no action waits. Its upload yields a ticket, with which it enters that queue as an ordinary claim. It stays in
 * `photos` until the claim has ended, since a ticket can expire.
 */
import { differ, enqueue, heldMs, isFinalError, isWaiting, lostTicket } from "./rules.js";

/** @typedef {import("./rules.js").Entry} Entry */
/** @typedef {import("./rules.js").Photo} Photo */
/** @typedef {import("./rules.js").State} State */

export const PHOTOS_MAX = 50;
/** The tab that uploads renews its lease. A lock would stay with a tab that the phone has suspended. */
export const LEASE_MS = 6000;

/**
 * @param {State} state
 * @param {import("./rules.js").Draft} draft
 * @param {number} takenMs
 * @returns {number | undefined} the photo's id; undefined if too many are waiting
 */
export function addPhoto(state, draft, takenMs) {
  state.photos ??= [];
  if (state.photos.length >= PHOTOS_MAX) return undefined;
  state.photos.push({ ...draft, id: ++state.last_id, made_ms: takenMs, time_ms: takenMs });
  return state.last_id;
}

/** @type {(state: State, id: number) => Photo | undefined} Another tab may have claimed or removed it. */
const unclaimed = ({ photos = [] }, id) => photos.find((photo) => photo.id === id && photo.claim === undefined);

/**
 * Whether the claim may have found nothing only because a photo that opens its station had not arrived yet.
 *
 * @param {Entry} entry
 * @param {Photo} photo
 */
export function hasOvertaken({ id, action, result }, photo) {
  return result?.outcome === "nothing" && !action.treasure && id > photo.id && id < (photo.claim ?? Infinity);
}

/**
 * Removes a photo. A claim that overtook photos is retried once, after the last of them.
 *
 * @param {State} state
 * @param {Photo} photo
 */
function remove(state, photo) {
  const others = (state.photos = (state.photos ?? []).filter((one) => one !== photo));
  for (const entry of state.entries) {
    if (!hasOvertaken(entry, photo) || others.some(({ id }) => id < entry.id)) continue;
    for (const key of /** @type {const} */ (["result", "lag_ms", "untold", "seq"])) delete entry[key];
  }
}

/**
 * @param {State} state
 * @param {Photo} photo
 * @param {{ photo?: string }} ticket
 * @returns {Entry | undefined} undefined if the queue is full
 */
function enqueueClaim(state, photo, ticket) {
  const { id, action, instance, run, title, accuracy, ahead_ms, offset_ms, made_ms } = photo;
  const draft = { action: { ...action, ...ticket }, instance, run, title, accuracy, ahead_ms, offset_ms, photo_id: id };
  return enqueue(state, draft, made_ms) === undefined ? undefined : state.entries.at(-1);
}

/**
 * Ends a photo that can never be uploaded. The player learns of it like of any claim that did not count.
 *
 * @param {State} state
 * @param {number} id
 * @param {import("./rules.js").Rejection} rejection
 */
export function failPhoto(state, id, rejection) {
  const photo = unclaimed(state, id);
  const entry = photo && enqueueClaim(state, photo, {});
  if (photo === undefined || entry === undefined) return;
  Object.assign(entry, { rejection, untold: true });
  remove(state, photo);
}

/**
 * Removes a photo at the player's request, unless its claim is under way.
 *
 * @param {State} state
 * @param {number} id
 */
export function discardPhoto(state, id) {
  const photo = unclaimed(state, id);
  if (photo !== undefined) remove(state, photo);
}

/**
 * Takes note of the end of the oldest photo's claim.
 *
 * @param {State} state
 */
export function settlePhoto(state) {
  const [photo] = state.photos ?? [];
  const entry = state.entries.find(({ id }) => id === photo?.claim);
  if (photo?.claim === undefined || (entry !== undefined && isWaiting(entry))) return;
  if (entry !== undefined && !lostTicket(entry)) return remove(state, photo);
  // If the entry was pruned, its result is unknown. A second claim is harmless.
  state.entries = state.entries.filter((one) => one !== entry);
  delete photo.claim;
}

/**
 * Takes or renews the lease on a photo. With a duration of 0, it releases it.
 *
 * @param {State} state
 * @param {number} id
 * @param {number} nowMs
 */
export function leasePhoto(state, id, nowMs, forMs = LEASE_MS) {
  const photo = unclaimed(state, id);
  if (photo !== undefined) photo.hold = { why: "unavailable", since_ms: nowMs, for_ms: forMs };
}

/**
 * Returns the photo to upload now, and takes the lease on it.
 *
 * @param {State} state
 * @param {{ instance?: string, run?: string }} hunt
 * @param {number} nowMs
 * @returns {Photo | undefined}
 */
export function nextUpload(state, hunt, nowMs) {
  for (const { id, instance, run } of state.photos ?? []) {
    if (differ(instance, hunt.instance) || differ(run, hunt.run)) failPhoto(state, id, { code: "other_hunt" });
  }
  const [photo] = state.photos ?? [];
  if (photo === undefined || photo.claim !== undefined) return undefined;
  if (heldMs(photo, nowMs) > 0 || state.entries.some(isWaiting)) return undefined;
  leasePhoto(state, photo.id, nowMs);
  return photo;
}

/**
 * Queues the claim of a photo that was uploaded.
 *
 * @param {State} state
 * @param {number} id
 * @param {string} ticket
 */
export function claimPhoto(state, id, ticket) {
  const photo = unclaimed(state, id);
  if (photo === undefined) return;
  photo.claim = enqueueClaim(state, photo, { photo: ticket })?.id;
  delete photo.hold;
}

/** @typedef {"offline" | "down" | "full" | "rate" | "large" | "denied" | "storage"} Obstacle */

/**
 * Why a refused upload has to wait. A quota, a limit on bodies and a ban can be lifted, so they keep the photo too.
 *
 * @param {number} status
 * @param {string} code
 * @returns {Obstacle | undefined} undefined if it can never succeed
 */
export function obstacleOf(status, code) {
  if (code === "full") return "full";
  if (status === 413) return "large";
  if (status === 429) return "rate";
  if (status === 401 || code === "banned") return "denied";
  return isFinalError(status, code) ? undefined : "down";
}
