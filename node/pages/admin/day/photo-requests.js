/** The requests for a hunt's photos: listing and fetching them, bonuses, and rejecting one. All are idempotent. */
import { bonusKey } from "./adjustments.js";
import { correct, token } from "../api.js";
import { voidFind } from "./grants.js";
import { getWithRetries, pagesOf, withRetries } from "../lists.js";
import { photoWords as w } from "./photo-words.js";
import { w as admin } from "../words.js";
import { Silence, send } from "../../shared/cluster.js";

/**
 * @typedef {import("../api.js").Reason} Reason
 * @typedef {{ points?: number, reason: Reason }} Bonus
 * @typedef {Api.Photos["photos"][0]} Photo
 * @typedef {{ photos: Photo[], quota?: number, throttled?: boolean }} PhotoList
 * @typedef {{ photos: Photo[], cursor: string }} Prefix The first pages of the list, and the cursor that follows them.
 */

/** Pages are short, because the gallery reads the last one again for each new photo. */
const PAGE_PHOTOS = 200;
/** A node gives up on its store after 20 seconds. */
const PATIENCE_MS = 60_000;
/** Photos that are fetched at a time. A node lets only 32 requests wait for its store, uploads included. */
const LANES = 4;

/**
 * The photos, the oldest first.
 *
 * @param {string} hunt
 * @param {{ player?: string, prefix?: Prefix, signal?: AbortSignal }} options `prefix` is not read again.
 * @returns {Promise<PhotoList & { prefix: Prefix }>}
 */
export async function readPhotos(hunt, { player, prefix = { photos: [], cursor: "" }, signal } = {}) {
  const path = /** @type {`/v1/hunts/${string}/photos`} */ (
    `/v1/hunts/${hunt}/photos${player ? `?player=${player}` : ""}`
  );
  let { photos } = prefix;
  let quota, throttled;
  for await (const page of pagesOf(path, signal, PAGE_PHOTOS, prefix.cursor)) {
    photos = photos.concat(page.photos);
    ({ quota_bytes: quota, throttled } = page);
    if (page.next_cursor) prefix = { photos, cursor: page.next_cursor };
  }
  return { photos, quota, throttled, prefix };
}

/**
 * A JPEG file, or undefined if it is missing for good. It needs the token, so no element can load it by its URL.
 *
 * @param {string} hunt
 * @param {string} id
 * @param {AbortSignal} signal
 */
export async function fetchPhoto(hunt, id, signal, thumbnail = false) {
  signal.throwIfAborted();
  const path = `/v1/hunts/${hunt}/photos/${id}${thumbnail ? "?thumbnail=true" : ""}`;
  const { status, blob } = await withRetries(() =>
    send(path, { token: token(), binary: true, patienceMs: PATIENCE_MS, signal }),
  ).catch((error) => {
    throw error instanceof Silence ? new Error(error.responded ? w.storeDown : admin.outage.offline) : error;
  });
  if (!blob && status !== 404) throw new Error(status === 401 ? admin.linkInvalid : w.storeDown);
  return blob;
}

/** Returns a function that runs its steps in order, a few at a time. */
export function newLanes() {
  /** @type {Promise<unknown>[]} */
  const lanes = Array(LANES).fill(Promise.resolve());
  /** @type {<T>(step: () => Promise<T>) => Promise<T>} */
  const run = (step) => {
    const result = Promise.resolve(lanes.shift()).then(step);
    lanes.push(result.catch(() => {}));
    return result;
  };
  return run;
}

/** @type {(hunt: string, photo: Photo, method: "PUT" | "DELETE", body: Bonus) => Promise<unknown>} */
const changeBonus = (hunt, photo, method, body) =>
  withRetries(() => correct(method, `/v1/hunts/${hunt}/players/${photo.player}/adjustments/${bonusKey(photo)}`, body));

/** @type {(hunt: string, photo: Photo) => Promise<unknown>} */
export const withdrawBonus = (hunt, photo) => changeBonus(hunt, photo, "DELETE", { reason: w.withdrawnReason });

/**
 * What the organisers have done about a photo so far.
 *
 * @param {string} hunt
 * @param {Photo} photo
 * @returns {Promise<{ bonus?: number, rejected: boolean }>}
 */
export async function readReview(hunt, photo) {
  /** @type {{ corrections: (import("./player.js").Correction & { seq?: string })[] }} */
  const { corrections } = await getWithRetries(`/v1/hunts/${hunt}/players/${photo.player}/corrections?consistent=true`);
  // The entry that follows a withdrawn one is its withdrawal.
  const [last, before] = corrections.filter((one) => one.key === bonusKey(photo)).reverse();
  return {
    bonus: before?.withdrawn ? undefined : last?.points,
    rejected: corrections.some((one) => one.type === "voided" && one.seq === photo.seq),
  };
}

/**
 * Another organiser may have given a bonus or rejected the photo meanwhile.
 *
 * @param {string} hunt
 * @param {Photo} photo
 * @param {number} points
 * @param {Reason} reason
 */
export async function giveBonus(hunt, photo, points, reason) {
  if ((await readReview(hunt, photo)).rejected) throw new Error(w.removed);
  await changeBonus(hunt, photo, "PUT", { points, reason: reason || w.bonusReason }).catch(
    (/** @type {Refusal} */ refusal) => {
      throw refusal.code === "conflict" ? new Error(w.hasBonus) : refusal;
    },
  );
  if (!(await readReview(hunt, photo)).rejected) return;
  await withdrawBonus(hunt, photo);
  throw new Error(w.removed);
}

/**
 * The bonus goes first, so that a failure cannot leave points for a photo that is no longer listed. It is withdrawn
 * again afterwards, in case another organiser has given one in between.
 *
 * @param {string} hunt
 * @param {Photo} photo
 * @param {Reason} reason
 */
export async function rejectPhoto(hunt, photo, reason) {
  await withdrawBonus(hunt, photo);
  await withRetries(() => voidFind(hunt, photo.player, photo.seq, reason || w.rejectedReason));
  await withdrawBonus(hunt, photo);
}
