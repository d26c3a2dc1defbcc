// The hunt file: what is wrong stands at its line, and what putting it would change beside it.
import { html, useEffect, useMemo, useRef, useState } from "./vendor/preact.js";
import { send } from "./admin-api.js";
import { Dialog, Trouble } from "./admin-parts.js";
import { Plan } from "./admin-plan.js";
import { w } from "./admin-words.js";
import { differences, toYaml } from "./admin-yaml.js";

/**
 * @typedef {import("./admin-parts.js").Doer} Doer
 * @typedef {import("./admin-api.js").Refusal} Refusal
 * @typedef {import("./admin-yaml.js").Tree} Tree
 * @typedef {{ line?: number, field?: string, detail: string }} Fault
 * @typedef {{ hunt: string, added: string[], changed: string[], removed: string[], notes: Fault[], understood: Tree }} Checked
 * @typedef {{ hunt?: Tree, etag: string }} Stored What the cluster has; nothing: it is a new hunt.
 * @typedef {{ checked?: Checked, faults: Fault[], trouble?: Refusal }} Verdict
 */

/** After the last key. */
const REST_MS = 400;
/** Lines that a jump leaves above. */
const ABOVE = 4;

const EXAMPLE = `hunt: my-hunt
title: My hunt
plane: geo
# opens_at: 2030-06-01T14:00:00+02:00
# closes_at: 2030-06-01T18:00:00+02:00
treasures:
  - { id: fountain, at: { lat: 52.5163, lon: 13.3777 }, radius: 30, points: 10,
      hint: Where the water is }
  - { id: frog, at: { lat: 52.5170, lon: 13.3800 }, radius: 30, points: 100, supply: 1 }
`;

/** The path names the hunt, too. */
const huntOf = (/** @type {string} */ text) => /^["']?hunt["']?\s*:\s*["']?([a-z0-9-]+)/m.exec(text)?.[1] ?? "-";

/**
 * @param {string} text
 * @returns {Promise<Verdict>}
 */
async function check(text) {
  try {
    const { value } = await send("PUT", `/v1/hunts/${huntOf(text)}?dry_run=true&understood=true`, text);
    return { checked: value, faults: [] };
  } catch (error) {
    const refusal = /** @type {Refusal} */ (error);
    const faults = refusal.told?.errors;
    return faults ? { faults } : { faults: [], trouble: refusal };
  }
}

/** @returns {Promise<Stored>} */
export async function read(/** @type {string} */ id) {
  const { value, etag } = await send("GET", `/v1/hunts/${id}`);
  return { hunt: value, etag };
}

/**
 * Puts it unless somebody else has changed it meanwhile. That somebody has paused it, or told
 * something, is no change of the file.
 * @param {string} text
 * @param {Stored} stored
 * @returns {Promise<any>}
 */
export async function put(text, stored) {
  const path = `/v1/hunts/${huntOf(text)}`;
  /** @type {Record<string, string>} */
  const condition = stored.hunt ? { "If-Match": stored.etag } : { "If-None-Match": "*" };
  try {
    return (await send("PUT", path, text, condition)).value;
  } catch (error) {
    if (/** @type {Refusal} */ (error).status !== 412 || !stored.hunt) throw error;
    const present = await read(huntOf(text));
    if (present.hunt?.version !== stored.hunt.version) throw error;
    return (await send("PUT", path, text, { "If-Match": present.etag })).value;
  }
}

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
      aria-describedby="verdict"
    ></textarea>
  </div>`;
}

/** @param {{ faults: Fault[], go: (line: number) => void }} props */
const Faults = ({ faults, go }) =>
  html`<ul class="faults" role="list">
    ${faults.map(
      (fault, i) =>
        html`<li key=${i}>
          ${fault.line !== undefined && html`<button type="button" onClick=${() => go(fault.line ?? 1)}>${w.line(fault.line)}</button>`}
          <span>${fault.field && html`<code>${fault.field}</code>`} ${fault.detail}</span>
        </li>`,
    )}
  </ul>`;

/** @param {{ title: string, list: import("./admin-yaml.js").Difference[] }} props */
const Differences = ({ title, list }) =>
  html`<li>
    <b>${title}</b>
    ${list.map(({ field, before, after }) => html`<br key=${field} /><code>${field}</code> ${before ?? w.nothing} → ${after ?? w.nothing}`)}
  </li>`;

/** @param {{ stored: Stored, checked: Checked }} props */
function Changes({ stored, checked }) {
  const { added, changed, removed, understood } = checked;
  const find = (/** @type {Tree | undefined} */ hunt, /** @type {string} */ id) =>
    hunt?.treasures.find((/** @type {Tree} */ treasure) => treasure.id === id);
  const own = stored.hunt ? differences(stored.hunt, understood) : [];
  if (!stored.hunt) return html`<p>${w.isNew(added.length)}</p>`;
  if (added.length + changed.length + removed.length + own.length === 0) return html`<p>${w.noChange}</p>`;
  return html`<ul class="changes">
    ${own.length > 0 && html`<${Differences} title=${w.theHunt} list=${own} />`}
    ${removed.map((id) => html`<li key=${id} class="removed"><b>− ${id}</b> ${w.goes}</li>`)}
    ${changed.map((id) => html`<${Differences} key=${id} title=${id} list=${differences(find(stored.hunt, id), find(understood, id) ?? {})} />`)}
    ${added.map((id) => html`<li key=${id}><b>+ ${id}</b></li>`)}
  </ul>`;
}

/** @param {{ id: string, close: () => void, doer: Doer }} props */
function Delete({ id, close, doer }) {
  const [typed, type] = useState("");
  const act = async () => {
    await send("DELETE", `/v1/hunts/${id}`);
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

/** @param {{ removed: string[], close: () => void, act: () => Promise<void> }} props */
const Sure = ({ removed, close, act }) =>
  html`<${Dialog} title=${w.removesTitle} label=${w.put} danger ...${{ close, act }}>
    <p>${w.removesHelp}</p>
    <ul>
      ${removed.map((id) => html`<li key=${id}>${id}</li>`)}
    </ul>
  <//>`;

/** @param {{ id: string, doer: Doer }} props `id` is empty for a new hunt. */
export function Editor({ id, doer }) {
  const area = useRef(/** @type {HTMLTextAreaElement | null} */ (null));
  const [stored, store] = useState(/** @type {Stored | undefined} */ (id ? undefined : { etag: "" }));
  const [text, change] = useState(id ? "" : EXAMPLE);
  const [verdict, judge] = useState(/** @type {Verdict} */ ({ faults: [] }));
  const [trouble, setTrouble] = useState(/** @type {Refusal | undefined} */ (undefined));
  const [asked, ask] = useState("");
  const close = () => ask("");

  useEffect(() => {
    if (!id) return;
    read(id).then((found) => {
      store(found);
      change(toYaml(found.hunt ?? {}));
    }, setTrouble);
  }, [id]);
  useEffect(() => {
    if (!text) return;
    let old = false;
    const timer = setTimeout(() => check(text).then((found) => old || judge(found)), REST_MS);
    return () => {
      old = true;
      clearTimeout(timer);
    };
  }, [text]);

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
  const save = async () => {
    const done = await put(text, stored ?? { etag: "" });
    store(await read(done.hunt));
    doer.tell(w.isPut(done.version, done.active_in_s));
    if (!id) location.hash = `#/edit/${done.hunt}`;
  };
  const { checked, faults } = verdict;
  const lines = (/** @type {Fault[]} */ list) => new Set(list.flatMap((fault) => fault.line ?? []));
  const marked = useMemo(() => [...(checked?.added ?? []), ...(checked?.changed ?? [])], [checked]);
  const submit = () => (checked && checked.removed.length > 0 ? ask("sure") : save().catch(doer.fail));

  return html`<p>${id && html`<a href=${`#/hunt/${id}`}>← ${id}</a>`}</p>
    <div class="title">
      <h1 tabindex="-1">${id ? w.editTitle(id) : w.newHunt}</h1>
      <button class="main" disabled=${!checked || !stored} onClick=${submit}>${w.put}</button>
      ${id && html`<button class="danger" onClick=${() => ask("delete")}>${w.delete}…</button>`}
    </div>
    <${Trouble} trouble=${trouble} />
    <div class="columns wide">
      <${Text} ...${{ text, change, area }} bad=${lines(faults)} noted=${lines(checked?.notes ?? [])} />
      <div id="verdict" aria-live="polite">
        <${Trouble} trouble=${verdict.trouble} />
        ${
          faults.length > 0 &&
          html`<h2>${w.faults(faults.length)}</h2>
            <${Faults} ...${{ faults, go }} />`
        }
        ${
          checked &&
          checked.notes.length > 0 &&
          html`<h2>${w.notes}</h2>
            <${Faults} faults=${checked.notes} go=${go} />`
        }
        ${
          checked &&
          stored &&
          html`<h2>${w.changes}</h2>
            <${Changes} ...${{ stored, checked }} />`
        }
        ${checked && html`<${Plan} treasures=${checked.understood.treasures} ...${{ marked, pick }} />`}
      </div>
    </div>
    ${asked === "delete" && html`<${Delete} ...${{ id, close, doer }} />`}
    ${asked === "sure" && checked && html`<${Sure} removed=${checked.removed} close=${close} act=${save} />`}`;
}
