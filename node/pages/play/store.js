/** The phone's storage for one hunt: small values in local storage, and each player's queue in IndexedDB. */
import { storageName } from "../shared/base.js";
import { emptyState, isWaiting } from "./rules.js";

/** @typedef {import("./rules.js").State} State */

/** Safari sometimes never answers a request to open a database. */
const OPEN_MS = 5000;

/**
 * @param {string} hunt
 * @param {string} what
 */
export function localKey(hunt, what) {
  return storageName(`cairn-play-${hunt}-${what}`);
}

/**
 * @template {keyof import("./types").Local} What
 * @param {string} hunt
 * @param {What} what
 * @returns {import("./types").Local[What] | undefined} undefined if it is not stored, or storage is blocked
 */
export function readLocal(hunt, what) {
  try {
    return JSON.parse(localStorage.getItem(localKey(hunt, what)) ?? "null") ?? undefined;
  } catch {
    return undefined;
  }
}

/**
 * @param {string} hunt
 * @param {string} what
 * @param {unknown} value undefined deletes it
 */
export function writeLocal(hunt, what, value) {
  try {
    if (value === undefined) localStorage.removeItem(localKey(hunt, what));
    else localStorage.setItem(localKey(hunt, what), JSON.stringify(value));
  } catch {
    // The value then lasts only while the page is open.
  }
}

/**
 * @template T
 * @param {IDBRequest<T>} request
 * @returns {Promise<T>}
 */
export function settled(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/**
 * Runs `work` in one transaction, and resolves once its writes are on disk. The database is opened each time, because
 * browsers close idle ones without notice.
 *
 * @template T
 * @param {string} name
 * @param {string[]} stores those of the database, which is created with them; none: it must exist
 * @param {(transaction: IDBTransaction) => Promise<T>} work
 * @returns {Promise<T>}
 */
export async function transact(name, stores, work) {
  const request = indexedDB.open(storageName(name), 1);
  request.onupgradeneeded = () => {
    if (stores.length === 0) request.transaction?.abort();
    for (const store of stores) request.result.createObjectStore(store);
  };
  /** @type {IDBDatabase} */
  const database = await new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new DOMException("the database did not open", "TimeoutError")), OPEN_MS);
    settled(request)
      .then(resolve, reject)
      .finally(() => clearTimeout(timer));
  });
  /** @type {IDBTransaction} */
  let transaction;
  // Safari suspends a page for the Back button with its transaction, which would block the next page's for good.
  const abort = () => {
    try {
      transaction.abort();
    } catch {
      // It is committing already.
    }
  };
  try {
    transaction = database.transaction([...database.objectStoreNames], "readwrite", { durability: "strict" });
    addEventListener("pagehide", abort);
    const committed = new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error);
    });
    return (await Promise.all([work(transaction), committed]))[0];
  } finally {
    removeEventListener("pagehide", abort);
    database.close();
  }
}

/**
 * @template T
 * @param {(queues: IDBObjectStore) => Promise<T>} work a queue's key is its hunt and its player; a photo's has its id too
 */
export function withQueues(work) {
  return transact("cairn-queue", ["queues"], (transaction) => work(transaction.objectStore("queues")));
}

/**
 * The queue as release 0.2.0 has stored it: one record per claim, in a database per hunt. A claim expires only if its
 * hunt says so, so one that a phone still holds can count.
 *
 * @template T
 * @param {string} hunt
 * @param {(claims: IDBObjectStore, numbers: IDBObjectStore) => Promise<T>} work
 * @returns {Promise<T | undefined>} undefined if there is no such database
 */
function withOldQueue(hunt, work) {
  return transact(`cairn-play-${hunt}`, [], (transaction) =>
    work(transaction.objectStore("claims"), transaction.objectStore("numbers")),
  ).catch(() => undefined);
}

/**
 * Adds a claim of release 0.2.0 with its `seq`, under which it may have been sent. Idempotent.
 *
 * @param {State} state
 * @param {{ seq: number, time_ms: number, place: object, code?: string, result?: Api.Result, refused?: string }} claim
 */
function importOldClaim(state, { seq, time_ms, place, code, result, refused }) {
  state.last_seq = Math.max(state.last_seq, seq);
  const action = { ...place, ...(code !== undefined && { code }) };
  const same = (/** @type {import("./rules.js").Entry} */ entry) =>
    entry.made_ms === time_ms && JSON.stringify(entry.action) === JSON.stringify(action);
  if (refused === undefined && !state.entries.some(same))
    state.entries.push({ id: ++state.last_id, action, made_ms: time_ms, time_ms, seq, ...(result && { result }) });
}

/**
 * Deletes the queues of everyone who has played this hunt on this phone.
 *
 * @param {string} hunt
 */
export async function clearQueues(hunt) {
  await withOldQueue(hunt, (claims, numbers) => Promise.all([settled(claims.clear()), settled(numbers.clear())]));
  await withQueues((queues) => settled(queues.delete(IDBKeyRange.bound([hunt], [hunt, []]))));
}

/** One player's queue, which all tabs share. While storage fails, the queue lives in this page's memory. */
export class QueueStore {
  /**
   * @param {string} hunt
   * @param {string} player
   */
  constructor(hunt, player) {
    this.key = [hunt, player];
    /** As of this page's last change. */
    this.state = emptyState();
    /** `state` has entries that would be lost with the page. */
    this.volatile = false;
    /** @type {Promise<unknown>} */
    this.last = this.migrate(hunt, player).catch(() => {});
  }

  /**
   * @param {string} hunt
   * @param {string} player
   */
  async migrate(hunt, player) {
    const old = (await withOldQueue(hunt, (claims) => settled(claims.index("player").getAll(player)))) ?? [];
    if (old.length === 0) return;
    await this.changeStored((state) => old.forEach((claim) => importOldClaim(state, claim)));
    await withOldQueue(hunt, (claims) => Promise.all(old.map(({ id }) => settled(claims.delete(id)))));
  }

  /**
   * Applies `work` to the state atomically. A page's changes happen in the order of its calls.
   *
   * @template T
   * @param {(state: State) => T} work
   * @returns {Promise<T>}
   */
  change(work) {
    const changed = this.last.then(() =>
      this.volatile
        ? this.changeInMemory(work)
        : this.changeStored(work)
            .catch(() => this.changeStored(work))
            .catch(() => this.changeInMemory(work)),
    );
    this.last = changed.catch(() => {});
    return changed;
  }

  /**
   * @template T
   * @param {(state: State) => T} work
   */
  async changeStored(work) {
    const { state, value } = await withQueues(async (queues) => {
      /** @type {State} */
      const state = (await settled(queues.get(this.key))) ?? emptyState();
      const before = JSON.stringify(state);
      const value = work(state);
      if (JSON.stringify(state) !== before) await settled(queues.put(state, this.key));
      return { state, value };
    });
    this.state = state;
    return value;
  }

  /**
   * @template T
   * @param {(state: State) => T} work
   */
  changeInMemory(work) {
    this.state = JSON.parse(JSON.stringify(this.state)); // callers keep the entries that they were given
    const value = work(this.state);
    const { entries, photos = [] } = this.state;
    this.volatile = [...entries, ...photos].some((entry) => isWaiting(entry) || entry.untold);
    return value;
  }
}
