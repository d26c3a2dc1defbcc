/** The import dialog's list of all rows as they were understood, with the importer's messages. */
import { html, useState } from "../../../vendor/preact.js";
import { explain } from "./faults.js";
import { count, wordsOf } from "../../../shared/words.js";

/**
 * @typedef {object} Row
 * @property {number} line
 * @property {boolean} imported
 * @property {string} [name]
 * @property {string} [question]
 * @property {string[]} [answers]
 * @property {string[]} [choices]
 * @property {string} [code]
 * @property {number} [lat]
 * @property {number} [lon]
 */

/** @type {typeof import("../words/import-en.js").default} */
const w = wordsOf("import");

/** Of the messages that belong to no row. */
const FAULTS_SHOWN = 20;
/** A longer list can be narrowed to the rows with messages. */
const ROWS_UNFILTERED = 10;

const nameIn = (/** @type {Fault} */ { field }) => field?.replace(/^"|"$/g, "");

/** Each text has a box of its own, because it may contain any separator. */
const boxes = (/** @type {string[] | undefined} */ texts, kind = "") =>
  texts?.map((text) => html`<bdi class="import-text ${kind}">${text}</bdi> `);

/** @type {[keyof typeof w.cells, (row: Row) => unknown][]} */
const CELLS = [
  ["name", ({ name }) => name && html`<bdi>${name}</bdi>`],
  ["question", ({ question }) => question && html`<bdi>${question}</bdi>`],
  ["answers", ({ answers }) => boxes(answers, "right")],
  ["choices", ({ choices }) => boxes(choices)],
  ["code", ({ code }) => code],
  ["place", ({ lat, lon }) => lat !== undefined && `${lat}, ${lon}`],
];

/** A row in one paragraph. */
export const Example = (/** @type {{ row: Row }} */ { row }) =>
  html`<span class="import-example">
    <span>${w.example(row.line)}</span>
    ${CELLS.map(([key, cell]) => cell(row) && html`<span>${w.cells[key]}: ${cell(row)}</span> `)}
  </span>`;

function Message(/** @type {{ fault: Fault }} */ { fault }) {
  const { text, translated } = explain(fault);
  return html`<span lang=${translated ? undefined : "en"}>${text}</span>`;
}

/** @param {{ title: string, faults: Fault[], unlisted?: number, kind: string }} props */
function Faults({ title, faults, unlisted = 0, kind }) {
  const total = faults.length + unlisted;
  if (total === 0) return null;
  const entry = (/** @type {Fault} */ fault) => {
    const where = [fault.line && w.line(fault.line), nameIn(fault)].filter(Boolean).join(", ");
    return html`<li>${where && html`<b>${where}</b>`} <${Message} fault=${fault} /></li>`;
  };
  const shown = faults.slice(0, FAULTS_SHOWN);
  return html`<section class="import-faults ${kind}">
    <h3>${title}</h3>
    <ul>
      ${shown.map(entry)} ${total > shown.length && html`<li>${w.more(total - shown.length)}</li>`}
    </ul>
  </section>`;
}

/**
 * The messages of each row, and under `undefined` all others. The rows of a map file may share a line.
 *
 * @param {Row[]} rows
 * @param {Fault[]} faults
 */
function messagesOf(rows, faults) {
  /** @type {Map<Row | undefined, Fault[]>} */
  const messages = new Map();
  for (const fault of faults) {
    const onLine = rows.filter(({ line }) => line === fault.line);
    const meant = onLine.length > 1 ? onLine.filter(({ name }) => name === nameIn(fault)) : onLine;
    const row = meant.length === 1 ? meant[0] : undefined;
    messages.set(row, [...(messages.get(row) ?? []), fault]);
  }
  return messages;
}

/** @param {{ rows: Row[], messages: Map<Row | undefined, Fault[]> }} props */
function Table({ rows, messages }) {
  const [narrowed, narrow] = useState(false);
  const flagged = rows.filter((row) => messages.has(row) || !row.imported);
  const canNarrow = rows.length > ROWS_UNFILTERED && flagged.length > 0;
  const cells = CELLS.filter(([, cell]) => rows.some(cell));
  const entry = (/** @type {Row} */ row) =>
    html`<tr class=${row.imported ? "" : "left-out"}>
      <th scope="row" data-label=${w.cells.line}>${row.line}</th>
      ${cells.map(([key, cell]) => html`<td data-label=${w.cells[key]}>${cell(row) || null}</td>`)}
      ${
        flagged.length > 0 &&
        html`<td class="import-messages">
          ${(messages.has(row) || !row.imported) && html`<b>${row.imported ? w.pleaseCheck : w.leftOut}</b> `}
          ${messages.get(row)?.map((fault) => html`<${Message} fault=${fault} /> `)}
        </td>`
      }
    </tr>`;
  return html`<h3 id="import-rows">${w.rows}</h3>
    ${
      canNarrow &&
      html`<label class="import-option">
        <input type="checkbox" checked=${narrowed} onChange=${() => narrow(!narrowed)} />
        ${w.onlyFlagged} (${count(flagged.length)})
      </label>`
    }
    <table class="import-rows" tabindex="0" aria-labelledby="import-rows">
      <thead>
        <tr>
          <th scope="col">${w.cells.line}</th>
          ${cells.map(([key]) => html`<th scope="col">${w.cells[key]}</th>`)}
          ${flagged.length > 0 && html`<th scope="col">${w.cells.messages}</th>`}
        </tr>
      </thead>
      <tbody>
        ${(canNarrow && narrowed ? flagged : rows).map(entry)}
      </tbody>
    </table>`;
}

/** @param {{ rows: Row[], errors: Fault[], unlisted: number, notes: Fault[] }} props `unlisted` counts further errors. */
export function Rows({ rows, errors, unlisted, notes }) {
  const messages = messagesOf(rows, [...errors, ...notes.map((fault) => ({ ...fault, note: true }))]);
  const others = messages.get(undefined) ?? [];
  const title = rows.some((row) => row.imported) ? w.leftOut : w.whatToDo;
  return html`<${Faults} title=${title} faults=${others.filter(({ note }) => !note)} unlisted=${unlisted} kind="bad" />
    <${Faults} title=${w.pleaseCheck} faults=${others.filter(({ note }) => note)} kind="" />
    ${rows.length > 0 && html`<${Table} ...${{ rows, messages }} />`}`;
}
