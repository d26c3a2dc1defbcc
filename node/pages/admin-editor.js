// The editor of a hunt file: its text, its draft, and publishing it.
import { html, useEffect, useRef, useState } from "./vendor/preact.js";
import { send } from "./admin-api.js";
import { discardDraft, readDraft, useDraft } from "./admin-draft.js";
import { exampleHunt } from "./admin-example.js";
import { Dialog, Trouble } from "./admin-parts.js";
import { check, fileOf, huntOf, publish, read, readAtLeast, UNPUBLISHED } from "./admin-publish.js";
import { labelsOf, Verdict } from "./admin-verdict.js";
import { w } from "./admin-words.js";

/**
 * @typedef {import("./admin-parts.js").Doer} Doer
 * @typedef {import("./admin-api.js").Refusal} Refusal
 * @typedef {import("./admin-publish.js").Fault} Fault
 * @typedef {import("./admin-publish.js").Stored} Stored
 */

/** After the last key. */
const REST_MS = 400;
/** Lines that a jump leaves above. */
const ABOVE = 4;

/**
 * @param {{ text: string, change: (text: string) => void, bad: Set<number>, noted: Set<number>,
 *           area: { current: HTMLTextAreaElement | null } }} props
 */
function Text({ text, change, bad, noted, area }) {
  const gutter = useRef(/** @type {HTMLElement | null} */ (null));
  const lines = text.split("\n").length;
  const scroll = () => {
    if (gutter.current && area.current) gutter.current.scrollTop = area.current.scrollTop;
  };
  return html`<div class="editor">
    <div class="gutter" ref=${gutter} aria-hidden="true">
      ${Array.from({ length: lines }, (_, i) => html`<span key=${i} class=${bad.has(i + 1) ? "bad" : noted.has(i + 1) ? "noted" : ""}>${i + 1}</span>`)}
    </div>
    <textarea
      ref=${area}
      value=${text}
      onInput=${(/** @type {any} */ event) => change(event.target.value)}
      onScroll=${scroll}
      wrap="off"
      spellcheck=${false}
      autocapitalize="off"
      aria-label=${w.file}
      aria-invalid=${bad.size > 0}
      aria-describedby="comments verdict"
    ></textarea>
  </div>`;
}

/** @param {{ id: string, close: () => void, doer: Doer }} props */
function Delete({ id, close, doer }) {
  const [typed, type] = useState("");
  const act = async () => {
    await send("DELETE", `/v1/hunts/${id}`);
    discardDraft(id);
    doer.tell(w.isDeleted(id));
    location.hash = "#/";
  };
  return html`<${Dialog}
    title=${w.deleteTitle(id)}
    label=${w.delete}
    danger
    ready=${typed.trim() === id}
    ...${{ close, act }}
  >
    <p><strong>${w.noWayBack}</strong> ${w.deleteHelp}</p>
    <label
      >${w.deleteLabel(id)}<input
        value=${typed}
        autocomplete="off"
        onInput=${(/** @type {any} */ event) => type(event.target.value)}
    /></label>
  <//>`;
}

/** @param {{ removed: string[], stale: boolean, close: () => void, act: () => Promise<void> }} props */
const Sure = ({ removed, stale, close, act }) =>
  html`<${Dialog} title=${stale ? w.replaceTitle : w.removesTitle} label=${w.put} danger ...${{ close, act }}>
    ${stale && html`<p>${w.replaceHelp}</p>`}
    ${
      removed.length > 0 &&
      html`<p>${w.removesHelp}</p>
        <ul>
          ${removed.map((label) => html`<li key=${label}>${label}</li>`)}
        </ul>`
    }
  <//>`;

/** @param {{ close: () => void, act: () => Promise<void> }} props */
const Discard = ({ close, act }) =>
  html`<${Dialog} title=${w.discardTitle} label=${w.discard} danger ...${{ close, act }}>
    <p>${w.discardHelp} ${w.noWayBack}</p>
  <//>`;

/** @param {{ stored: Stored, saved: boolean, stale: boolean, discard: () => void }} props */
const DraftState = ({ stored, saved, stale, discard }) =>
  html`<div class="draft">
    <p class=${saved ? "" : "trouble"}>${saved ? w.draftKept : w.draftNotKept}</p>
    <button onClick=${discard}>${w.discard}…</button>
    ${stale && html`<p class="trouble" role="alert">${stored.hunt ? w.draftStale(stored.hunt.version) : w.draftOrphaned}</p>`}
  </div>`;

/**
 * The text, the published version, and the actions that change both.
 *
 * @param {string} id
 * @param {Doer} doer
 */
function useHuntFile(id, doer) {
  const [stored, store] = useState(UNPUBLISHED);
  const { editing, setEditing, saved } = useDraft(id);
  const [trouble, setTrouble] = useState(/** @type {Error | undefined} */ (undefined));
  const text = editing?.text ?? "";

  const open = async (/** @type {import("./admin-draft.js").Draft | undefined} */ draft) => {
    const found = id ? await read(id) : UNPUBLISHED;
    const clean = id ? fileOf(found) : exampleHunt();
    store(found);
    setEditing({ text: clean, base: fileOf(found), ...draft, clean });
    setTrouble(id && !found.hunt && !draft ? new Error(w.noSuchHunt) : undefined);
  };
  useEffect(() => void open(readDraft(id)).catch(setTrouble), [id]);

  const save = async () => {
    // A file that names another hunt creates that hunt, and never replaces it.
    const same = huntOf(text) === id;
    const done = await publish(text, same ? stored : UNPUBLISHED).catch(async (/** @type {Refusal} */ refusal) => {
      if (refusal.status !== 412) throw refusal;
      if (same) store(await read(id));
      throw new Error(same ? w.conflict : w.idTaken(huntOf(text)));
    });
    discardDraft(id);
    const found = await readAtLeast(done.hunt, done.version).finally(() =>
      doer.tell(w.isPut(done.version, done.active_in_s)),
    );
    if (!same) return void (location.hash = `#/edit/${done.hunt}`);
    store(found);
    // If yet another version has been published already, further edits are not based on it.
    const base = found.hunt?.version === done.version ? fileOf(found) : "";
    setEditing((now) => ({ text: now?.text ?? text, base, clean: text }));
  };

  const edited = editing !== undefined && text !== editing.clean;
  return {
    stored,
    text,
    trouble,
    saved,
    edited,
    stale: editing !== undefined && editing.base !== fileOf(stored),
    change: (/** @type {string} */ typed) => editing && setEditing({ ...editing, text: typed }),
    discard: () => open(undefined),
    save,
  };
}

/**
 * Runs the dry run when the organiser stops typing, and when another version has been published.
 *
 * @param {string} text
 * @param {Stored} stored
 */
function useVerdict(text, stored) {
  const [verdict, judge] = useState(/** @type {import("./admin-publish.js").Verdict} */ ({ faults: [] }));
  useEffect(() => {
    if (!text) return judge({ faults: [] });
    let old = false;
    const timer = setTimeout(() => check(text).then((found) => old || judge(found)), REST_MS);
    return () => {
      old = true;
      clearTimeout(timer);
    };
  }, [text, stored]);
  return verdict;
}

/** @param {{ id: string, doer: Doer }} props `id` is empty for a new hunt. */
export function Editor({ id, doer }) {
  const area = useRef(/** @type {HTMLTextAreaElement | null} */ (null));
  const { stored, text, trouble, saved, edited, stale, change, discard, save } = useHuntFile(id, doer);
  const verdict = useVerdict(text, stored);
  const [asked, ask] = useState("");
  const close = () => ask("");

  const go = (/** @type {number} */ line) => {
    const field = area.current;
    if (!field) return;
    const lines = field.value.split("\n");
    const start = lines.slice(0, line - 1).join("\n").length + (line > 1 ? 1 : 0);
    field.focus();
    field.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
    field.scrollTop = Math.max(0, line - 1 - ABOVE) * Number.parseFloat(getComputedStyle(field).lineHeight);
  };
  const pick = (/** @type {string} */ treasure) => {
    const at = text
      .split("\n")
      .findIndex((line) => new RegExp(`\\bid["']?\\s*:\\s*["']?${treasure}\\b(?!-)`).test(line));
    if (at >= 0) go(at + 1);
  };
  const { checked, faults } = verdict;
  const lines = (/** @type {Fault[]} */ list) => new Set(list.flatMap((fault) => fault.line ?? []));
  const submit = () => (stale || checked?.removed.length ? ask("sure") : save().catch(doer.fail));

  return html`<p>${id && html`<a href=${`#/hunt/${id}`}>← ${id}</a>`}</p>
    <div class="title">
      <h1 tabindex="-1">${id ? w.editTitle(id) : w.newHunt}</h1>
      <button class="main" disabled=${!checked} onClick=${submit}>${w.put}</button>
      ${stored.hunt && html`<button class="danger" onClick=${() => ask("delete")}>${w.delete}…</button>`}
    </div>
    <${Trouble} trouble=${trouble} />
    <div class="columns wide">
      <div>
        <${Text} ...${{ text, change, area }} bad=${lines(faults)} noted=${lines(checked?.notes ?? [])} />
        <p id="comments" class="quiet">${w.commentsNotStored}</p>
      </div>
      <div>
        ${(edited || stale) && html`<${DraftState} ...${{ stored, saved, stale }} discard=${() => ask("discard")} />`}
        <${Verdict} stored=${checked?.hunt === id ? stored : UNPUBLISHED} ...${{ verdict, go, pick }} />
      </div>
    </div>
    ${asked === "delete" && html`<${Delete} ...${{ id, close, doer }} />`}
    ${asked === "discard" && html`<${Discard} close=${close} act=${discard} />`}
    ${asked === "sure" && checked && html`<${Sure} removed=${checked.removed.map(labelsOf(stored.hunt))} act=${save} ...${{ stale, close }} />`}`;
}
