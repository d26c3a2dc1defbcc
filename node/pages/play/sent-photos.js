/**
 * The copies that a phone keeps of its own photos, one for each station, until the photo is replaced or the hunt's
 * `photo_days` end. They are stored beside the player's queue, so whatever deletes that deletes them too.
 */
import { encodePicture } from "../shared/picture-encode.js";
import { decisionsOn, isVoided } from "./decisions.js";
import { readBody } from "./photo-lane.js";
import { differ, isAccepted } from "./rules.js";
import { draw, game } from "./session.js";
import { settled, withQueues } from "./store.js";

/** @typedef {import("./outbox.js").Outbox} Outbox */

/**
 * @typedef {object} Copy
 * @property {ArrayBuffer} image
 * @property {number} photo_id
 * @property {string} [instance] of the hunt
 * @property {number} until_ms
 * @property {number} [seq] of its claim, once that was accepted
 */

const COPY = { pixels: 800, bytes: 80 << 10, opaque: true };
const DAY_MS = 86400000;
/** The part of a key that follows the hunt and the player. A waiting photo has its number there. */
const TAG = "sent";

/** @type {{ outbox?: Outbox, copies: Map<string, Copy & { url: string }>, copying: Set<number> }} */
let own = { copies: new Map(), copying: new Set() };

/** @param {ArrayBuffer} body of an upload: the photo, its thumbnail, and the thumbnail's length */
export function photoPart(body) {
  const end = body.byteLength - 2;
  return new Blob([body.slice(0, end - new DataView(body).getUint16(end))], { type: "image/jpeg" });
}

/**
 * @param {string} id of a station
 * @param {Copy | undefined} copy
 */
function remember(id, copy) {
  URL.revokeObjectURL(own.copies.get(id)?.url ?? "");
  own.copies.delete(id);
  if (copy) own.copies.set(id, { ...copy, url: URL.createObjectURL(new Blob([copy.image], { type: "image/jpeg" })) });
}

/**
 * If storage fails, the copy lasts while the page is open.
 *
 * @param {string} id of a station
 * @param {Copy | undefined} copy
 */
function store(id, copy) {
  const key = [...(own.outbox?.queue.store.key ?? []), TAG, id];
  remember(id, copy);
  withQueues(async (queues) => void (copy ? queues.put(copy, key) : queues.delete(key))).catch(() => {});
}

/** @param {Outbox} outbox Reads its player's copies, and deletes the expired ones of all hunts. */
async function load(outbox) {
  await withQueues(async (queues) => {
    for (const key of /** @type {string[][]} */ (await settled(queues.getAllKeys()))) {
      /** @type {Copy | undefined} */
      const copy = key[2] === TAG ? await settled(queues.get(key)) : undefined;
      const isOwn = outbox === own.outbox && String(key.slice(0, 2)) === String(outbox.queue.store.key);
      if (copy && copy.until_ms <= Date.now()) queues.delete(key);
      else if (copy && isOwn && !own.copies.has(key[3])) remember(key[3], copy);
    }
  }).catch(() => {});
  draw();
}

/**
 * @param {Outbox} outbox
 * @param {import("./rules.js").Photo} photo
 */
async function copyPhoto(outbox, { id, action, instance, made_ms }) {
  const body = await readBody(outbox, id);
  const image = body && (await (await encodePicture(photoPart(body), COPY)).picture.arrayBuffer());
  if (image === undefined || outbox !== own.outbox) return;
  store(action.treasure ?? "", {
    image,
    photo_id: id,
    instance,
    until_ms: made_ms + (game.info?.photo_days ?? 1) * DAY_MS,
  });
  draw();
}

/**
 * Whether a later photo has taken the place of a rejected one. It may have been rejected too.
 *
 * @param {string} id of a station
 * @param {number} [seq] of the earlier photo's claim
 */
function isReplaced(id, seq) {
  const lastVoid = decisionsOn(id).find(({ type }) => type === "voided");
  const isFoundAgain = game.holds(id) && game.about("how", id) !== "granted";
  return isVoided(id, seq) && (isFoundAgain || Number(lastVoid?.seq) !== seq);
}

/** Copies new photos, and deletes the copies of those that did not count. It follows the game after each render. */
export function reviewSent() {
  const { outbox } = game;
  if (outbox !== own.outbox) {
    for (const id of [...own.copies.keys()]) remember(id, undefined);
    own = { outbox, copies: new Map(), copying: new Set() };
    if (outbox) load(outbox);
  }
  if (outbox === undefined) return;
  for (const photo of outbox.photos().filter(({ id }) => !own.copying.has(id))) {
    own.copying.add(photo.id);
    if (own.copies.get(photo.action.treasure ?? "")?.photo_id !== photo.id) copyPhoto(outbox, photo).catch(() => {});
  }
  for (const [id, { image, photo_id, instance, until_ms, seq }] of [...own.copies]) {
    // Unlike outbox.entries, these are as new as outbox.photos().
    const accepted = outbox.queue.store.state.entries.find((entry) => entry.photo_id === photo_id && isAccepted(entry));
    const isLost = seq === undefined && !accepted && !outbox.photos().some((photo) => photo.id === photo_id);
    const isStale = isReplaced(id, seq) || until_ms <= Date.now() || differ(instance, game.info?.instance);
    if (isLost || isStale) store(id, undefined);
    else if (seq === undefined && accepted) store(id, { image, photo_id, instance, until_ms, seq: accepted.seq });
  }
}

/** @param {string} id of a station @returns {string | undefined} the URL of this phone's photo for it */
export const sentPhoto = (id) => own.copies.get(id)?.url;

/** The stations for which this phone has a copy, the oldest first. */
export const sentStations = () => [...own.copies].sort(([, a], [, b]) => a.photo_id - b.photo_id).map(([id]) => id);
