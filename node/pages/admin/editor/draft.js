/**
 * Unpublished edits, one draft per hunt. They hold secret codes, so they are stored like the token, and no longer than
 * until signing out.
 */
import { useCallback, useEffect, useRef, useState } from "../../vendor/preact.js";
import { clearDraftPictures } from "./pictures.js";
import { fileOf } from "../publish.js";
import { endsWithTab, privateStorage } from "../session.js";
import { storageName } from "../../shared/base.js";

/**
 * @typedef {object} Draft
 * @property {string} base The published file that the edits started from; "" if there was none.
 * @property {Tree} [origin] The same as a tree, for merging later versions.
 * @property {Tree} [tree] What the forms edit. A new hunt has none until its start has been chosen.
 * @property {string} [text] What was typed as YAML since the last change in a form.
 * @property {boolean} [parsed] Whether `tree` is what `text` says.
 * @property {string} [kind] The kind of the first station, from the template.
 * @property {Tree[]} [examples] The template's stations, as it made them.
 * @property {string} [teams] The names of teams to create, as typed.
 * @property {Unfinished} [unfinished]
 *
 * @typedef {object} Unfinished The hunt is published, but its pictures or teams may not be.
 * @property {boolean} first It was the hunt's first publication.
 * @property {Tree} [before] The replaced version, whose pictures may be unused now.
 * @property {"pictures" | "cleaning" | "teams"} [failed]
 * @property {string} [reason]
 */

const PREFIX = storageName("cairn-admin-draft-");

const draftKeys = () => Object.keys(privateStorage()).filter((key) => key.startsWith(PREFIX));

/**
 * @param {string} id The hunt's; "" for a new one.
 * @returns {Draft | undefined}
 */
export const readDraft = (id) => JSON.parse(privateStorage().getItem(PREFIX + id) ?? "null") ?? undefined;

export const hasDraft = (/** @type {string} */ id) => PREFIX + id in privateStorage();

export const countDrafts = () => draftKeys().length;

export const discardDraft = (/** @type {string} */ id) => privateStorage().removeItem(PREFIX + id);

/** Has the browser ask before it closes a tab whose drafts would go with it. */
export function guardDrafts() {
  addEventListener("beforeunload", (event) => endsWithTab() && countDrafts() > 0 && event.preventDefault());
}

export async function discardAllDrafts() {
  await clearDraftPictures();
  draftKeys().forEach((key) => privateStorage().removeItem(key));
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
    if (isEdited(draft)) privateStorage().setItem(PREFIX + id, JSON.stringify(draft));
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
      if (key !== PREFIX + id || storageArea !== privateStorage()) return;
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
