/**
 * Unfinished work: operations of several idempotent steps, stored in localStorage before their first step, so that
 * any tab can continue them. They hold names and card tokens, so whoever finishes one drops it at once.
 */
import { reuseWords as w } from "./reuse-words.js";
import { storageName } from "../shared/base.js";

/**
 * @typedef {object} Work Each kind adds its own members.
 * @property {"kept-teams" | "new-teams" | "take-back"} kind
 * @property {string} hunt
 * @property {string} [id] Tells several of one kind apart.
 * @property {number} run The first epoch of the run in which it began.
 */

const PREFIX = storageName("cairn-");
const KEY = /^(kept-teams|new-teams|take-back)-([a-z0-9-]+)(?: (.+))?$/;

const parseKey = (/** @type {string} */ key) => (key.startsWith(PREFIX) ? KEY.exec(key.slice(PREFIX.length)) : null);

const keyOf = (/** @type {Omit<Work, "run">} */ { kind, hunt, id }) => `${PREFIX}${kind}-${hunt}${id ? ` ${id}` : ""}`;

export const runOf = (/** @type {{ first_epoch?: string }} */ info) => Number(info.first_epoch ?? 0);

/**
 * Throws unless the work can be read back.
 *
 * @template {Work} T
 * @param {T} work
 */
export function saveWork(work) {
  const text = JSON.stringify(work);
  try {
    localStorage.setItem(keyOf(work), text);
  } catch {
    // The storage is full, which the comparison reports.
  }
  if (localStorage.getItem(keyOf(work)) !== text) throw new Error(w.notStored);
  sessionStorage.removeItem(keyOf(work));
  return work;
}

export function dropWork(/** @type {Omit<Work, "run">} */ work) {
  for (const storage of [localStorage, sessionStorage]) storage.removeItem(keyOf(work));
}

/**
 * Release 0.5.0 kept an administrator's teams in sessionStorage, and stored neither `kind` nor `hunt`.
 *
 * @param {string} [only] A hunt's id.
 * @returns {Work[]}
 */
export function listWork(only) {
  return Object.entries({ ...localStorage, ...sessionStorage }).flatMap(([key, text]) => {
    const [, kind, hunt, id] = parseKey(key) ?? [];
    return kind && hunt === (only ?? hunt) ? { ...JSON.parse(text), kind, hunt, id } : [];
  });
}

/** @param {string} [only] A hunt's id. */
export const dropAllWork = (only) => listWork(only).forEach(dropWork);

/** @type {Set<string>} */
const running = new Set();

export const isRunning = (/** @type {Omit<Work, "run">} */ work) => running.has(keyOf(work));

/**
 * Takes steps of a work. This tab does not offer to continue it meanwhile.
 *
 * @template T
 * @param {Omit<Work, "run">} work
 * @param {() => Promise<T>} steps
 */
export function runWork(work, steps) {
  running.add(keyOf(work));
  return steps().finally(() => running.delete(keyOf(work)));
}
