/** The editor's state: the published version, the draft as a tree and as YAML, and the dry run's verdict on it. */
import { useCallback, useEffect, useState } from "../../vendor/preact.js";
import { isPlaceholder, organiserOf } from "../api.js";
import { changesFile, readDraft, useDraft } from "./draft.js";
import { e } from "./words.js";
import { mergeHunts } from "./merge.js";
import { check, fileOf, huntOf, read, UNPUBLISHED } from "../publish.js";
import { sameButForStarts, withNewStarts } from "./starts.js";
import { sw } from "./stations/words.js";
import { withRetired, withTitles } from "./titles.js";
import { getAt, pathOf } from "../tree.js";
import { withoutState } from "../yaml.js";
import { Silence } from "../../shared/cluster.js";
import { draftSizes, pruneDrafts } from "./picture-drafts.js";

/**
 * @typedef {import("./draft.js").Draft} Draft
 * @typedef {import("../publish.js").Verdict & { file: string }} Verdict
 * @typedef {ReturnType<typeof useHuntFile>} HuntFile
 */

/** After the last key. */
const REST_MS = 400;
/** After a dry run that got no response. */
const RETRY_MS = 5000;

/**
 * The draft to continue with, given the published version.
 *
 * @param {Draft | undefined} draft
 * @param {Stored} stored
 * @returns {Draft}
 */
export function rebase(draft, stored) {
  const base = fileOf(stored);
  const tree = stored.hunt && !isPlaceholder(stored.hunt) ? withoutState(stored.hunt) : undefined;
  if (!draft || (stored.hunt && !changesFile(draft))) return { ...draft, base, origin: tree, tree, text: undefined };
  if (!draft.tree) return { ...draft, tree };
  if (draft.text !== undefined) return draft;
  const merged = sameButForStarts(draft.base, base)
    ? withNewStarts(draft.tree, draft.base, stored.hunt)
    : tree && draft.origin && mergeHunts(draft.origin, draft.tree, tree);
  return merged ? { ...draft, base, origin: tree, tree: merged } : draft;
}

/**
 * The file that the forms publish.
 *
 * @param {Definition} tree
 * @param {Stored} stored
 */
export function formsFile(tree, { hunt: published }) {
  const titled = withTitles(tree, sw.untitled);
  const retires = published && published.hunt === tree.hunt && !isPlaceholder(published);
  return fileOf({ hunt: retires ? withRetired(titled, withTitles(published, sw.untitled)) : titled });
}

/** @param {string} id "" for a new hunt. */
export function useHuntFile(id) {
  const [stored, store] = useState(UNPUBLISHED);
  const [trouble, setTrouble] = useState(/** @type {Error | undefined} */ (undefined));
  const open = async (/** @type {boolean} */ keepDraft) => {
    const found = await (id ? read(id) : UNPUBLISHED);
    const kept = keepDraft ? readDraft(id) : undefined;
    store(found);
    if (keepDraft) show(rebase(kept, found));
    else update(() => rebase(undefined, found));
    setTrouble(id && !found.hunt && !kept ? new Error(e.noSuchHunt) : undefined);
  };
  const reopen = () => void open(true).catch(setTrouble);
  const { draft, saved, show, update, isOpen } = useDraft(id, reopen);
  useEffect(reopen, []);

  const change = useCallback(
    (/** @type {(tree: Definition) => Definition} */ edit) =>
      // A picture or a position may arrive late, and must not replace YAML that was typed meanwhile.
      update((now) =>
        now.tree && (now.text === undefined || now.parsed) ? { ...now, tree: edit(now.tree), text: undefined } : now,
      ),
    [],
  );
  const type = (/** @type {string | undefined} */ typed) =>
    update((now) => {
      const same = now.tree && typed === formsFile(now.tree, stored);
      return { ...now, text: same ? undefined : typed, parsed: false };
    });

  const placeholder = isPlaceholder(stored.hunt);
  const stale = draft !== undefined && !placeholder && !sameButForStarts(draft.base, fileOf(stored));
  const discard = () => open(false).then(pruneDrafts);
  return {
    id,
    stored,
    store,
    draft,
    saved,
    update,
    isOpen,
    trouble,
    reopen,
    change,
    type,
    placeholder,
    stale,
    discard,
  };
}

/**
 * Drops the notes that publishing from this page makes untrue.
 *
 * @param {Checked} checked
 * @param {HuntFile} huntFile
 */
async function relevantNotes({ notes, understood }, { placeholder, draft }) {
  const waiting = new Map(notes.some((note) => note.code === "picture_missing") ? await draftSizes() : []);
  const isRelevant = (/** @type {Fault} */ note) => {
    if (note.code === "picture_missing") return !waiting.has(String(getAt(understood, pathOf(note.field ?? ""))));
    if (note.code === "route_changed" && note.field === "route.starts") return draft?.text !== undefined;
    return !(placeholder && (note.code === "join_reopened" || note.code === "route_changed"));
  };
  return notes.filter(isRelevant).map((note) => ({ ...note, note: true }));
}

/**
 * Runs the dry run when the organiser stops typing, and when another version has been published. The server is the only
 * YAML parser: the forms get typed text once it has accepted it.
 *
 * @param {string} file
 * @param {HuntFile} huntFile
 */
export function useVerdict(file, huntFile) {
  const [verdict, setVerdict] = useState(/** @type {Verdict} */ ({ file: "", faults: [] }));
  /** @type {() => Promise<Verdict>} */
  const judge = async () => {
    const found = await check(file, organiserOf() || huntOf(file));
    // The first version with photos is refused for what later ones are warned of.
    const { code, message: reason = "" } = /** @type {Partial<Refusal>} */ (found.trouble ?? {});
    if (code === "photo_store")
      return { file, faults: [{ code, field: "treasures", detail: reason, args: { reason } }] };
    const checked = found.checked && { ...found.checked, notes: await relevantNotes(found.checked, huntFile) };
    return { ...found, checked, file };
  };
  const accept = (/** @type {Verdict} */ found) => {
    setVerdict(found);
    const tree = found.checked?.understood;
    if (tree && huntFile.draft?.text === file)
      huntFile.update((now) => (now.text === file && !now.parsed ? { ...now, tree, parsed: true } : now));
    return found;
  };
  useEffect(() => {
    if (!file) return setVerdict({ file, faults: [] });
    let old = false;
    const run = async () => {
      const found = await judge();
      if (!old && accept(found).trouble instanceof Silence) timer = setTimeout(run, RETRY_MS);
    };
    let timer = setTimeout(run, REST_MS);
    return () => {
      old = true;
      clearTimeout(timer);
    };
  }, [file, huntFile.stored]);
  return { verdict, checkNow: () => judge().then(accept) };
}
