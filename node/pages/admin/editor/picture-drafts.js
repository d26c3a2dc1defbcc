/**
 * The unpublished pictures of all drafts, by their SHA-256. They are in IndexedDB, which unlike the cache in
 * picture-store.js exists without HTTPS. If it fails, they last while the page is open.
 */
import { draftedFiles } from "./draft.js";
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
/** Four times what a hunt may have, since replaced pictures stay for an undo. */
const BYTES_MAX = 32 << 20;
/** The keys are [owner, file]. Only release 0.5.0 had several owners: each hunt, and each tab of an administrator. */
const OWNER = "hunt ";
/** Such a tab may still be open, with a draft that this one cannot see. */
const TAB_LIFETIME_MS = 7 * 86_400_000;

/** @type {Map<string, Blob>} those that could not be stored */
const unstored = new Map();

/**
 * Runs one transaction.
 *
 * @template T
 * @param {IDBTransactionMode} mode
 * @param {(store: IDBObjectStore) => IDBRequest<T>} work
 * @returns {Promise<T>} the request's result, once the transaction is committed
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

const allKeys = () =>
  /** @type {Promise<[string, string][]>} */ (transact("readonly", (store) => store.getAllKeys()).catch(() => []));

/** @returns {Promise<Entry[]>} */
const allEntries = () => transact("readonly", (store) => store.getAll()).catch(() => []);

/**
 * Deletes the entries that no stored draft mentions, and that `test` selects.
 *
 * @param {IDBObjectStore} store
 * @param {(entry: Entry, owner: string) => boolean} test
 */
function deleteUndrafted(store, test) {
  const drafted = new Set(draftedFiles());
  const request = store.openCursor();
  request.onsuccess = () => {
    const cursor = request.result;
    if (!cursor) return;
    if (!drafted.has(cursor.value.file) && test(cursor.value, /** @type {string[]} */ (cursor.key)[0])) cursor.delete();
    cursor.continue();
  };
  return request;
}

/**
 * Makes room by deleting the oldest pictures that are not in use.
 *
 * @param {Map<string, Blob>} pictures
 * @param {string[]} used by the open draft, which may not be stored
 * @returns {Promise<boolean>} whether they will survive a reload
 */
export async function storeDrafts(pictures, used) {
  /** @type {Entry[]} */
  const added = [];
  for (const [file, picture] of pictures)
    added.push({ file, bytes: await picture.arrayBuffer(), type: picture.type, added_ms: Date.now() });
  const newestFirst = [...added, ...(await allEntries()).sort((a, b) => b.added_ms - a.added_ms)];
  let bytes = 0;
  const surplus = newestFirst.filter((one) => (bytes += one.bytes.byteLength) > BYTES_MAX).map(({ file }) => file);
  try {
    await transact("readwrite", (store) => {
      for (const entry of added) store.put(entry, [OWNER, entry.file]);
      return deleteUndrafted(
        store,
        ({ file }) => surplus.includes(file) && !used.includes(file) && !pictures.has(file),
      );
    });
    return true;
  } catch {
    pictures.forEach((picture, file) => unstored.set(file, picture));
    return false;
  }
}

/**
 * @param {string} file
 * @returns {Promise<Blob | undefined>}
 */
export async function readDraft(file) {
  const key = (await allKeys()).find(([, one]) => one === file);
  /** @type {Entry | undefined} */
  const entry = key && (await transact("readonly", (store) => store.get(key)).catch(() => undefined));
  return entry ? new Blob([entry.bytes], { type: entry.type }) : unstored.get(file);
}

/** @returns {Promise<[string, number][]>} each picture's hash and size */
export async function draftSizes() {
  /** @type {[string, number][]} */
  const stored = (await allEntries()).map(({ file, bytes }) => [file, bytes.byteLength]);
  return stored.concat([...unstored].map(([file, { size }]) => [file, size]));
}

/** Deletes the pictures of a draft that has just been published or discarded. Never rejects. */
export async function pruneDrafts() {
  /** @type {Parameters<typeof deleteUndrafted>[1]} */
  const isOver = ({ added_ms }, owner) => !owner.startsWith("tab ") || added_ms < Date.now() - TAB_LIFETIME_MS;
  await transact("readwrite", (store) => deleteUndrafted(store, isOver)).catch(() => {});
}

/** Never rejects. */
export async function clearDrafts() {
  unstored.clear();
  await transact("readwrite", (store) => store.clear()).catch(() => {});
}
