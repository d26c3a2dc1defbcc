/**
 * Unpublished edits, one draft per hunt, in localStorage whoever is signed in. They hold secret codes, so publishing
 * and signing out delete them.
 */
import { useCallback, useEffect, useRef, useState } from "../../vendor/preact.js";
import { fileOf } from "../publish.js";
import { storageName } from "../../shared/base.js";

/**
 * @typedef {object} Draft
 * @property {string} base The published file that the edits started from; "" if there was none.
 * @property {Definition} [origin] The same as a tree, for merging later versions.
 * @property {Definition} [tree] What the forms edit. A new hunt has none until its start has been chosen.
 * @property {string} [text] What was typed as YAML since the last change in a form.
 * @property {boolean} [parsed] Whether `tree` is what `text` says.
 * @property {string} [kind] The kind of the first station, from the template.
 * @property {Station[]} [examples] The template's stations, as it made them.
 * @property {string} [teams] The names of teams to create, as typed.
 * @property {Unfinished} [unfinished]
 *
 * @typedef {object} Unfinished The hunt is published, but its pictures or teams may not be.
 * @property {boolean} first It was the hunt's first publication.
 * @property {Definition} [before] The replaced version, whose pictures may be unused now.
 * @property {"pictures" | "cleaning" | "teams"} [failed]
 * @property {string} [reason]
 */

const PREFIX = storageName("cairn-admin-draft-");

const keysIn = (/** @type {Storage} */ storage) => Object.keys(storage).filter((key) => key.startsWith(PREFIX));

/** The hunts that have a draft; "" for a new one. */
export const draftIds = () => keysIn(localStorage).map((key) => key.slice(PREFIX.length));

/**
 * @param {string} id The hunt's; "" for a new one.
 * @returns {Draft | undefined}
 */
export const readDraft = (id) => JSON.parse(localStorage.getItem(PREFIX + id) ?? "null") ?? undefined;

export const hasDraft = (/** @type {string} */ id) => PREFIX + id in localStorage;

/** The hashes that any draft mentions, in its tree or in typed YAML. */
export const draftedFiles = () => draftIds().flatMap((id) => localStorage[PREFIX + id].match(/[0-9a-f]{64}/g) ?? []);

export const discardDraft = (/** @type {string} */ id) => localStorage.removeItem(PREFIX + id);

export function discardAllDrafts() {
  for (const storage of [localStorage, sessionStorage]) keysIn(storage).forEach((key) => storage.removeItem(key));
}

/** Moves drafts from the tab's storage, where 0.5.0 wrote them. One whose place is taken waits for a later reload. */
export function adoptTabDrafts() {
  for (const key of keysIn(sessionStorage)) {
    const isStored = !(key in localStorage) && saveDraft(key.slice(PREFIX.length), JSON.parse(sessionStorage[key]));
    if (isStored) sessionStorage.removeItem(key);
  }
}

/** The hunt file that a draft would publish; "" before its start has been chosen. */
export const draftFile = (/** @type {Draft} */ { text, tree }) => text ?? fileOf({ hunt: tree });

export const changesFile = (/** @type {Draft} */ draft) =>
  (draft.tree ?? draft.text) !== undefined && draftFile(draft) !== draft.base;

export const isEdited = (/** @type {Draft} */ draft) =>
  changesFile(draft) || Boolean(draft.teams?.trim() || draft.unfinished);

/**
 * Returns false if the storage is full. The last draft that fitted is then kept.
 *
 * @param {string} id
 * @param {Draft} draft
 */
export function saveDraft(id, draft) {
  try {
    if (isEdited(draft)) localStorage.setItem(PREFIX + id, JSON.stringify(draft));
    else discardDraft(id);
    return true;
  } catch {
    return false;
  }
}

/**
 * The editor's state, saved with each change and shared with other tabs. It is undefined until the hunt has been read.
 * After the editor has closed, `update` changes the stored draft, so that a publication can finish. `show` does not
 * save: a tab that wrote back what it had read could restore a draft that another tab has just published.
 *
 * @param {string} id
 * @param {() => void} reopen Called when another tab has published or discarded the draft.
 */
export function useDraft(id, reopen) {
  const [state, setState] = useState(/** @type {{ draft?: Draft, saved: boolean }} */ ({ saved: true }));
  const live = useRef({ draft: state.draft, open: true }).current;
  const show = (/** @type {Draft} */ draft) => setState({ draft: (live.draft = draft), saved: true });
  useEffect(() => {
    const follow = (/** @type {StorageEvent} */ { key, storageArea }) => {
      if (key !== PREFIX + id || storageArea !== localStorage) return;
      const theirs = readDraft(id);
      if (!theirs || theirs.base !== live.draft?.base) return reopen();
      show(theirs);
    };
    addEventListener("storage", follow);
    return () => {
      live.open = false;
      removeEventListener("storage", follow);
    };
  }, []);
  const update = useCallback((/** @type {(draft: Draft) => Draft} */ edit) => {
    const before = live.open ? (live.draft ?? { base: "" }) : readDraft(id);
    if (!before) return;
    const draft = (live.draft = edit(before));
    setState({ draft, saved: saveDraft(id, draft) });
  }, []);
  return { ...state, show, update, isOpen: () => live.open };
}
