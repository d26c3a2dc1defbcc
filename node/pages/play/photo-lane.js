/**
 * The upload lane: the rules of photo-rules.js, applied to the phone's storage and the cluster.
 *
 * A photo's body is stored beside its queue, under the queue's key and its id. One transaction therefore adds both, and
 * whatever deletes a player's queue deletes their photos.
 */
import { ask, backoffMs, Problem, Silence } from "../shared/cluster.js";
import * as rules from "./photo-rules.js";
import { repeat } from "./poll.js";
import { emptyState, isWaiting } from "./rules.js";
import { draw, game, hunt } from "./session.js";
import { settled, withQueues } from "./store.js";

/** @typedef {import("./outbox.js").Outbox} Outbox */

/** About what the largest body takes at the lowest rate that a node accepts. */
const PATIENCE_MS = 130000;
const IDLE_MS = 15000;
/** Each retry costs the player the whole photo, so the backoff is longer than a claim's. */
const BACKOFF_FACTOR = 4;

/** The outcome of this tab's last upload, and how many attempts its photo has taken. */
export const lane = { obstacle: /** @type {rules.Obstacle | undefined} */ (undefined), id: 0, attempts: 0, due_ms: 0 };

/** @type {(outbox: Outbox, id: number) => IDBValidKey} */
const keyOf = ({ queue }, id) => [...queue.store.key, id];

/**
 * Queues a photo. If storage fails, its body stays in this page's memory.
 *
 * @param {Outbox} outbox
 * @param {import("./rules.js").Draft} draft
 * @param {{ body: ArrayBuffer, taken_ms: number }} taken Safari can lose a stored Blob.
 * @returns {Promise<boolean>} false if too many photos are waiting
 */
export async function submitPhoto(outbox, draft, { body, taken_ms }) {
  const { store } = outbox.queue;
  const add = (/** @type {rules.State} */ state) => rules.addPhoto(state, draft, taken_ms);
  const addStored = async (/** @type {IDBObjectStore} */ queues) => {
    const state = (await settled(queues.get(store.key))) ?? emptyState();
    const id = add(state);
    if (id !== undefined)
      await Promise.all([queues.put(body, keyOf(outbox, id)), queues.put(state, store.key)].map(settled));
    return id;
  };
  const addUnstored = async () => {
    const id = await store.change(add);
    if (id !== undefined) outbox.unstored.set(id, body);
    return id;
  };
  const id = await (store.volatile ? addUnstored() : withQueues(addStored).catch(addUnstored));
  await outbox.reload();
  navigator.storage?.persist?.().catch(() => {});
  return id !== undefined;
}

/**
 * @param {Outbox} outbox
 * @param {number} id
 * @returns {Promise<ArrayBuffer | undefined>} undefined if it was in the memory of another page
 */
export async function readBody(outbox, id) {
  return outbox.unstored.get(id) ?? withQueues((queues) => settled(queues.get(keyOf(outbox, id))));
}

/**
 * Applies `work` to the queue, and deletes the bodies of the photos that have left it.
 *
 * @template T
 * @param {Outbox} outbox
 * @param {(state: rules.State) => T} work
 */
export async function changePhotos(outbox, work) {
  const value = await outbox.queue.store.change(work);
  for (const id of outbox.unstored.keys())
    if (!outbox.photos().some((one) => one.id === id)) outbox.unstored.delete(id);
  await withQueues(async (queues) => {
    /** @type {rules.State} */
    const { photos = [] } = (await settled(queues.get(outbox.queue.store.key))) ?? {};
    const keys = await settled(queues.getAllKeys(IDBKeyRange.bound(keyOf(outbox, 0), keyOf(outbox, Infinity))));
    for (const key of /** @type {IDBValidKey[][]} */ (keys))
      if (!photos.some(({ id }) => id === key[2])) queues.delete(key);
  }).catch(() => {});
  await outbox.reload();
  return value;
}

/**
 * Uploads a photo once. Rejects if it has to be retried.
 *
 * @param {Outbox} outbox
 * @param {rules.Photo} photo
 * @returns {Promise<(state: rules.State) => void>} the change that records the response
 */
async function upload(outbox, { id, action }) {
  const { token } = game.me;
  const body = await readBody(outbox, id);
  if (body === undefined) return (state) => rules.failPhoto(state, id, { code: "lost" });
  try {
    const { photo } = await ask(`/v1/hunts/${hunt}/photos?treasure=${action.treasure}`, {
      method: "POST",
      token,
      text: new Blob([body]),
      headers: { "Content-Type": "application/octet-stream" },
      patienceMs: PATIENCE_MS,
    });
    return (state) => rules.claimPhoto(state, id, photo);
  } catch (error) {
    if (!(error instanceof Problem) || rules.obstacleOf(error.status, error.code)) throw error;
    const rejection = { code: error.code, detail: error.message };
    return (state) => rules.failPhoto(state, id, rejection);
  }
}

/** @param {unknown} error @returns {rules.Obstacle | undefined} */
function obstacleAfter(error) {
  if (error instanceof Problem) return rules.obstacleOf(error.status, error.code);
  if (error instanceof Silence) return error.responded ? "down" : "offline";
  return error instanceof SyntaxError ? "offline" : "storage"; // a captive portal responds with a page
}

/**
 * @param {Outbox} outbox
 * @param {rules.Photo} photo on which this tab has the lease
 */
async function attempt(outbox, photo) {
  const renew = () => outbox.queue.store.change((state) => rules.leasePhoto(state, photo.id, Date.now()));
  const renewal = setInterval(renew, rules.LEASE_MS / 3);
  lane.attempts = lane.id === photo.id ? lane.attempts + 1 : 1;
  lane.id = photo.id;
  let record = (/** @type {rules.State} */ state) => rules.leasePhoto(state, photo.id, Date.now(), 0);
  try {
    record = await upload(outbox, photo);
    lane.obstacle = undefined;
  } catch (error) {
    lane.obstacle = obstacleAfter(error);
    game.refresh(); // the hunt may have ended, or the token been replaced
  }
  clearInterval(renewal);
  // The first ticket may expire by bad luck. If the next does too, a clock is wrong.
  const failures = lane.attempts - (lane.obstacle ? 0 : 1);
  lane.due_ms = Date.now() + (failures > 0 ? BACKOFF_FACTOR * backoffMs(failures) : 0);
  await changePhotos(outbox, record);
  game.deliver();
}

/** @returns {Promise<number>} when to go on */
async function step() {
  const { outbox } = game;
  if (outbox === undefined) return IDLE_MS;
  const before = outbox.photos().length;
  await changePhotos(outbox, rules.settlePhoto);
  if (outbox.photos().length < before) game.deliver();
  const [first] = outbox.photos();
  if (first === undefined) return IDLE_MS;
  const waitMs = first.id === lane.id ? Math.min(lane.due_ms - Date.now(), IDLE_MS) : 0;
  if (waitMs > 0) return waitMs;
  // A photo must not be sent to another hunt that has taken this one's id meanwhile.
  if (game.online && game.isOutOfTouch()) await game.lookAtHunt();
  if (outbox !== game.outbox || !game.mayPlay() || !game.online) return IDLE_MS;
  const photo = await changePhotos(outbox, (state) => rules.nextUpload(state, game.origin(), Date.now()));
  if (photo === undefined) return rules.LEASE_MS / 3;
  await attempt(outbox, photo);
  return 0;
}

let wake = () => {};
let seen = { conditions: "", online: true };

export function startLane() {
  wake = repeat(() => step().finally(draw), true);
}

/** Wakes the lane if something has changed that it may be waiting for. */
export function reviewLane() {
  const { outbox, online } = game;
  const claims = outbox?.entries.filter(isWaiting).length;
  const conditions = [online, game.mayPlay(), claims, outbox?.photos().map(({ id }) => id)].join();
  if (online && !seen.online) lane.due_ms = 0;
  if (conditions !== seen.conditions) wake();
  seen = { conditions, online };
}
