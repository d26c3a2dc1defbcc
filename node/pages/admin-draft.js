/**
 * Unpublished edits of hunt files, one per hunt. They hold secret codes, so they are stored like the admin token: in
 * this tab only, and no longer than until the organiser signs out.
 */
import { useLayoutEffect, useState } from "./vendor/preact.js";
import { storageName } from "./base.js";

/**
 * @typedef {object} Draft
 * @property {string} text
 * @property {string} base The published file that the edits started from; "" if there was none.
 *
 * @typedef {Draft & { clean: string }} Editing `clean` is the text without the edits.
 */

const PREFIX = storageName("cairn-admin-draft-");

const draftKeys = () => Object.keys(sessionStorage).filter((key) => key.startsWith(PREFIX));

/**
 * @param {string} id The hunt's; "" for a new one.
 * @returns {Draft | undefined}
 */
export const readDraft = (id) => JSON.parse(sessionStorage.getItem(PREFIX + id) ?? "null") ?? undefined;

export const hasDraft = (/** @type {string} */ id) => PREFIX + id in sessionStorage;

export const countDrafts = () => draftKeys().length;

export const discardDraft = (/** @type {string} */ id) => sessionStorage.removeItem(PREFIX + id);

export const discardAllDrafts = () => draftKeys().forEach((key) => sessionStorage.removeItem(key));

/**
 * Returns false if the storage is full. The last draft that fitted is then kept.
 *
 * @param {string} id
 * @param {Editing} editing
 */
function saveDraft(id, { text, base, clean }) {
  try {
    if (text === clean) discardDraft(id);
    else sessionStorage.setItem(PREFIX + id, JSON.stringify({ text, base }));
    return true;
  } catch {
    return false;
  }
}

/**
 * The editor's state, saved after each change. It is undefined until the hunt has been read.
 *
 * @param {string} id
 */
export function useDraft(id) {
  const [editing, setEditing] = useState(/** @type {Editing | undefined} */ (undefined));
  const [saved, setSaved] = useState(true);
  useLayoutEffect(() => {
    if (editing) setSaved(saveDraft(id, editing));
  }, [id, editing]);
  return { editing, setEditing, saved };
}
