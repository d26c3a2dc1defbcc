/** The import dialog's list of all rows as they were understood, with the importer's messages. */
import { html, useState } from "../../../vendor/preact.js";
import { explain } from "./faults.js";
import { count, wordsOf } from "../../../shared/words.js";

/** @type {typeof import("../words/import-en.js").default} */
const w = wordsOf("import");

/** Of the messages that belong to no row. */
const FAULTS_SHOWN = 20;
/** A longer list can be narrowed to the rows with messages. */
const ROWS_UNFILTERED = 4;

const nameIn = (/** @type {Fault} */ { field }) => field?.replace(/^"|"$/g, "");

/** Each text has a box of its own, because it may contain any separator. */
const boxes = (/** @type {string[] | undefined} */ texts, kind = "") =>
  texts?.map((text) => html`<bdi class="import-text ${kind}">${text}</bdi> `);

const isolated = (/** @type {string | undefined} */ value) => value && html`<bdi>${value}</bdi>`;

const detail = (/** @type {string} */ value) => html`<small>${value}</small> `;

function answerOf(/** @type {Api.ImportRow} */ { photo, answers, tolerance }) {
  if (photo) return html`<b>${w.photoTask}</b>`;
  return answers && html`${boxes(answers, "right")}${tolerance ? detail(`± ${tolerance}`) : ""}`;
}

function scoringOf(/** @type {Api.ImportRow} */ { points, tries, supply }) {
  const texts = [points !== undefined && w.points(points), tries && w.tries(tries), supply && w.prizes(supply)];
  return texts.some(Boolean) && texts.map((one) => (one ? html`<span>${one}</span> ` : ""));
}

/** @type {[keyof typeof w.cells, (row: Api.ImportRow) => unknown][]} */
const CELLS = [
  ["name", ({ name }) => isolated(name)],
  ["hint", ({ hint }) => isolated(hint)],
  ["question", ({ question }) => isolated(question)],
  ["answers", answerOf],
  ["choices", ({ choices }) => boxes(choices)],
  [
    "tips",
    ({ tips }) => tips?.map((tip) => html`${isolated(tip.text)} ${detail(tip.cost ? w.costs(tip.cost) : w.free)}`),
  ],
  ["after", ({ after }) => isolated(after)],
  ["code", ({ code }) => code],
  [
    "place",
    ({ lat, lon, radius }) =>
      lat !== undefined && html`<span>${lat}, ${lon}</span> ${radius && detail(w.within(radius))}`,
  ],
  ["scoring", scoringOf],
];

/** A row in one paragraph. */
export const Example = (/** @type {{ row: Api.ImportRow }} */ { row }) =>
  html`<span class="import-example">
    <span>${w.example(row.line)}</span>
    ${CELLS.map(([key, cell]) => cell(row) && html`<span>${w.cells[key]}: ${cell(row)}</span> `)}
  </span>`;

export function Message(/** @type {{ fault: Fault }} */ { fault }) {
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
 * @param {Api.ImportRow[]} rows
 * @param {Fault[]} faults
 */
function messagesOf(rows, faults) {
  /** @type {Map<Api.ImportRow | undefined, Fault[]>} */
  const messages = new Map();
  for (const fault of faults) {
    const onLine = rows.filter(({ line }) => line === fault.line);
    const meant = onLine.length > 1 ? onLine.filter(({ name }) => name === nameIn(fault)) : onLine;
    const row = meant.length === 1 ? meant[0] : undefined;
    messages.set(row, [...(messages.get(row) ?? []), fault]);
  }
  return messages;
}

/** @param {{ rows: Api.ImportRow[], messages: Map<Api.ImportRow | undefined, Fault[]> }} props */
function Table({ rows, messages }) {
  const [narrowed, narrow] = useState(false);
  const flagged = rows.filter((row) => messages.has(row) || !row.imported);
  const canNarrow = rows.length > ROWS_UNFILTERED && flagged.length > 0;
  const cells = CELLS.filter(([, cell]) => rows.some(cell));
  const entry = (/** @type {Api.ImportRow} */ row) =>
    html`<tr class=${row.imported ? "" : "left-out"}>
      <th scope="row" data-label=${w.cells.line}>${row.line}</th>
      ${cells.map(([key, cell]) => html`<td class="is-${key}" data-label=${w.cells[key]}>${cell(row) || null}</td>`)}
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

/** @param {{ rows: Api.ImportRow[], errors: Fault[], unlisted: number, notes: Fault[] }} props
 *   `unlisted` counts further errors. */
export function Rows({ rows, errors, unlisted, notes }) {
  const messages = messagesOf(rows, [...errors, ...notes.map((fault) => ({ ...fault, note: true }))]);
  const others = messages.get(undefined) ?? [];
  const title = rows.some((row) => row.imported) ? w.leftOut : w.whatToDo;
  return html`<${Faults} title=${title} faults=${others.filter(({ note }) => !note)} unlisted=${unlisted} kind="bad" />
    <${Faults} title=${w.pleaseCheck} faults=${others.filter(({ note }) => note)} kind="" />
    ${rows.length > 0 && html`<${Table} ...${{ rows, messages }} />`}`;
}
