/** The YAML of the Advanced tab: the hunt file with line numbers, beside the dry run's verdict. */
import { html, useEffect, useMemo, useRef } from "../../vendor/preact.js";
import { e } from "./words.js";
import { Verdict } from "./verdict.js";

/** Whether a form above the text shows the fault. */
const hasField = (/** @type {Fault} */ { field = "" }) =>
  document.querySelector(`.advanced:enabled [data-field="${CSS.escape(field)}"]`) !== null;

/** Lines that a jump leaves above. */
const ABOVE = 4;

/**
 * @param {{ text: string, type: (text: string) => void, faults: Fault[], notes?: Fault[],
 *           area: { current: HTMLTextAreaElement | null } }} props
 */
function Text({ text, type, faults, notes, area }) {
  const gutter = useRef(/** @type {HTMLElement | null} */ (null));
  const lines = text.split("\n").length;
  const numbers = useMemo(() => {
    const [bad, noted] = [faults, notes ?? []].map((list) => new Set(list.map((fault) => fault.line)));
    const kind = (/** @type {number} */ line) => (bad.has(line) ? "bad" : noted.has(line) ? "noted" : "");
    return Array.from({ length: lines }, (_, i) => html`<span key=${i} class=${kind(i + 1)}>${i + 1}</span>`);
  }, [lines, faults, notes]);
  const scroll = () => {
    if (gutter.current && area.current) gutter.current.scrollTop = area.current.scrollTop;
  };
  return html`<div class="editor">
    <div class="gutter" ref=${gutter} aria-hidden="true">${numbers}</div>
    <textarea
      ref=${area}
      value=${text}
      onInput=${(/** @type {EventOn} */ event) => type(event.target.value)}
      onScroll=${scroll}
      wrap="off"
      spellcheck=${false}
      autocapitalize="off"
      aria-label=${e.file}
      aria-invalid=${faults.length > 0}
      aria-describedby="comments verdict"
    ></textarea>
  </div>`;
}

/**
 * @param {{ text: string, type: (text: string) => void, stored: Stored, stale: boolean,
 *           verdict: import("../publish.js").Verdict, reveal?: Fault }} props
 */
export function YamlTab({ text, type, stored, stale, verdict, reveal }) {
  const area = useRef(/** @type {HTMLTextAreaElement | null} */ (null));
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
  useEffect(() => void (reveal && !hasField(reveal) && go(reveal.line ?? 1)), [reveal]);
  return html`<div class="columns wide">
    <div>
      <h2>${e.fileTitle}</h2>
      <${Text} ...${{ text, type, area }} faults=${verdict.faults} notes=${verdict.checked?.notes} />
      <p id="comments" class="quiet">${e.commentsNotStored}</p>
    </div>
    <div><${Verdict} ...${{ stored, stale, verdict, go, pick }} /></div>
  </div>`;
}
