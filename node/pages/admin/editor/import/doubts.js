/** The importer's `questions`, which the organiser answers before any station is added. */
import { html, useRef } from "../../../vendor/preact.js";
import { Menu, roleMenu, withRoles } from "./columns.js";
import { Message } from "./rows.js";
import { wordsOf } from "../../../shared/words.js";

/** @typedef {import("./columns.js").Plan} Plan */

/** @type {typeof import("../words/import-en.js").default} */
const w = wordsOf("import");

const keyOf = (/** @type {Api.ImportQuestion} */ { table, letter }) => `${table}.${letter}`;

/**
 * An answered question stays, or its menu would vanish at the first arrow key.
 *
 * @param {{ open: Api.ImportQuestion[], tables: Api.ImportTable[], plan: Plan, pending: boolean,
 *   change: (plan: Plan) => void }} props
 */
export function ColumnDoubts({ open, tables, plan, pending, change }) {
  const seen = useRef(/** @type {Map<string, Api.ImportQuestion>} */ (new Map())).current;
  for (const doubt of open) seen.set(keyOf(doubt), doubt);
  const entry = (/** @type {Api.ImportQuestion} */ doubt) => {
    const at = (doubt.table ?? 1) - 1;
    const column = tables[at]?.columns.find(({ letter }) => letter === doubt.letter);
    if (!column) return [];
    const { value, set, isChosen } = roleMenu({ tables, plan, pending, change }, at, column);
    if (!isChosen && !open.includes(doubt)) return [];
    const label = html`<${Message} fault=${doubt} /> <small dir="auto">${column.sample}</small>`;
    const options = isChosen ? w.roles : { "": w.choose, ...w.roles };
    return html`<${Menu} key=${keyOf(doubt)} value=${isChosen ? value : ""} ...${{ label, options, set }} />`;
  };
  const entries = [...seen.values()].flatMap(entry);
  const unused = open.filter(({ code }) => code === "unused_column");
  const ignore = () => change(withRoles(plan, tables, unused, "ignore"));
  if (entries.length === 0) return null;
  return html`<div class="import-doubts ${open.length > 0 ? "is-open" : ""}">
    ${entries}
    ${unused.length > 1 && html`<button type="button" onClick=${ignore}>${w.ignoreAll(unused.length)}</button>`}
  </div>`;
}

/** @param {{ doubts: Api.ImportQuestion[], accepted: boolean, accept: () => void }} props */
export const StationDoubts = ({ doubts, accepted, accept }) =>
  doubts.length > 0 &&
  html`<div class="import-doubts ${accepted ? "" : "is-open"}">
    ${doubts.map((doubt) => html`<p>${doubt.line && html`<b>${w.line(doubt.line)}</b>`} <${Message} fault=${doubt} /></p>`)}
    <label class="import-option"><input type="checkbox" checked=${accepted} onChange=${accept} />${w.goOn}</label>
  </div>`;
