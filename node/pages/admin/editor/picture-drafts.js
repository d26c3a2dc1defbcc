/**
 * The pictures that an organiser has added in the editor, by their SHA-256. They are in IndexedDB, which unlike the
 * cache in picture-store.js exists without HTTPS. If it fails, they last while the page is open.
 */
import { endsWithTab, organiserOf } from "../session.js";
import { storageName } from "../../shared/base.js";

/**
 * @typedef {object} Entry
 * @property {string} file
 * @property {ArrayBuffer} bytes not a Blob, which Safari does not store in a private window
 * @property {string} type
 * @property {number} added_ms
 */

const DATABASE = storageName("cairn-draft-pictures");
const STORE = "pictures";
const TAB = storageName("cairn-draft-pictures-tab");
/** An administrator's drafts end with their tab, which gives no chance to delete their pictures. */
const TAB_LIFETIME_MS = 7 * 86_400_000;
/** For each owner: four times what a hunt may have, since replaced pictures stay for an undo. */
const BYTES_MAX = 32 << 20;

/** @type {Map<string, Blob>} those that could not be stored */
const unstored = new Map();

/** Whose drafts this tab edits: an organiser's, those of a browser that needs no token, or its own. */
function owner() {
  if (!endsWithTab()) return `hunt ${organiserOf()}`;
  if (!sessionStorage.getItem(TAB)) sessionStorage.setItem(TAB, crypto.getRandomValues(new Uint32Array(2)).join());
  return `tab ${sessionStorage.getItem(TAB)}`;
}

/**
 * The keys are [owner, file].
 *
 * @param {string} prefix of the owner
 */
const ownedBy = (prefix) => IDBKeyRange.bound([prefix], [`${prefix}\uffff`]);
const ownKeys = () => IDBKeyRange.bound([owner()], [owner(), []]);

/**
 * Runs one transaction.
 *
 * @param {IDBTransactionMode} mode
 * @param {(store: IDBObjectStore) => IDBRequest} work
 * @returns {Promise<any>} the request's result, once the transaction is committed
 */
function transact(mode, work) {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open(DATABASE);
    opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
    opening.onerror = reject;
    opening.onsuccess = () => resolve(opening.result);
  }).then((/** @type {IDBDatabase} */ database) => {
    const transaction = database.transaction(STORE, mode);
    database.close();
    // Safari suspends a page for the Back button with its transaction, which would block the next page's for good.
    const abort = () => {
      try {
        transaction.abort();
      } catch {
        // It is committing already.
      }
    };
    addEventListener("pagehide", abort);
    return new Promise((resolve, reject) => {
      const request = work(transaction.objectStore(STORE));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = reject;
    }).finally(() => removeEventListener("pagehide", abort));
  });
}

/** @returns {Promise<Entry[]>} */
const ownEntries = () => transact("readonly", (store) => store.getAll(ownKeys())).catch(() => []);

/**
 * Deletes the pictures of tabs that are long gone.
 *
 * @param {IDBObjectStore} store
 */
function expire(store) {
  const request = store.openCursor(ownedBy("tab "));
  request.onsuccess = () => {
    const cursor = request.result;
    const isForeign = /** @type {string[] | undefined} */ (cursor?.key)?.[0] !== owner();
    if (isForeign && cursor?.value.added_ms < Date.now() - TAB_LIFETIME_MS) cursor?.delete();
    cursor?.continue();
  };
}

/**
 * Makes room by deleting the oldest pictures that are not in use.
 *
 * @param {string} file
 * @param {Blob} picture
 * @param {string[]} used
 * @returns {Promise<boolean>} whether it will survive a reload
 */
export async function storeDraft(file, picture, used) {
  /** @type {Entry} */
  const entry = { file, bytes: await picture.arrayBuffer(), type: picture.type, added_ms: Date.now() };
  const newestFirst = (await ownEntries()).sort((a, b) => b.added_ms - a.added_ms);
  let bytes = picture.size;
  const surplus = newestFirst.filter((one) => (bytes += one.bytes.byteLength) > BYTES_MAX && !used.includes(one.file));
  try {
    await transact("readwrite", (store) => {
      expire(store);
      for (const one of surplus) store.delete([owner(), one.file]);
      return store.put(entry, [owner(), file]);
    });
    return true;
  } catch {
    unstored.set(file, picture);
    return false;
  }
}

/**
 * @param {string} file
 * @returns {Promise<Blob | undefined>}
 */
export async function readDraft(file) {
  /** @type {Entry | undefined} */
  const entry = await transact("readonly", (store) => store.get([owner(), file])).catch(() => undefined);
  return entry ? new Blob([entry.bytes], { type: entry.type }) : unstored.get(file);
}

/** @returns {Promise<[string, number][]>} each picture's hash and size */
export async function draftSizes() {
  /** @type {[string, number][]} */
  const stored = (await ownEntries()).map(({ file, bytes }) => [file, bytes.byteLength]);
  return stored.concat([...unstored].map(([file, { size }]) => [file, size]));
}

/** Call it before signing out, which for an organiser covers all hunts in this browser. Never rejects. */
export async function clearDrafts() {
  unstored.clear();
  try {
    const keys = organiserOf() ? ownedBy("hunt ") : ownKeys();
    await transact("readwrite", (store) => store.delete(keys));
  } catch {
    // Without storage there is nothing to delete.
  }
}
