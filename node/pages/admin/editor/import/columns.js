/** The import dialog's controls for how a table is read: a menu for each column, and the importer's questions. */
import { html, useState } from "../../../vendor/preact.js";
import { Choice } from "../choice.js";
import { explain } from "./faults.js";
import { Example } from "./rows.js";
import { wordsOf } from "../../../shared/words.js";

/**
 * @typedef {{ columns?: string, key?: string, header?: string, sheet?: string }} Plan The request's parameters.
 * @typedef {Api.ImportTable["columns"][0]} Column
 * @typedef {Api.ImportAsk["options"][0]} Option
 */

/** @type {typeof import("../words/import-en.js").default} */
const w = wordsOf("import");

const itemsOf = (/** @type {string | undefined} */ list) => list?.split(",") ?? [];

/** @type {(list: string | undefined, prefix: string) => string | undefined} */
const itemAt = (list, prefix) =>
  itemsOf(list)
    .reverse()
    .find((item) => item.startsWith(prefix))
    ?.slice(prefix.length);

/** @type {(list: string | undefined, prefix: string, value: string) => string} */
const withItem = (list, prefix, value) =>
  [...itemsOf(list).filter((item) => !item.startsWith(prefix)), prefix + value].join();

/** @type {(tables: Api.ImportTable[], at: number) => string} */
const prefixOf = (tables, at) => (tables.length > 1 ? `${at + 1}.` : "");

/** @type {(plan: Plan, tables: Api.ImportTable[], columns: Partial<Api.ImportQuestion>[], role: string) => Plan} */
export const withRoles = (plan, tables, columns, role) => ({
  columns: columns.reduce(
    (list, { table = 1, letter }) => withItem(list, `${prefixOf(tables, table - 1)}${letter}:`, role),
    plan.columns,
  ),
});

/**
 * The state of a column's menu. While `plan` is `pending`, the menu shows it instead of `tables`.
 *
 * @param {{ tables: Api.ImportTable[], plan: Plan, pending: boolean, change: (plan: Plan) => void }} state
 * @param {number} at The table's index.
 * @param {Column} column
 */
export function roleMenu({ tables, plan, pending, change }, at, { letter, role }) {
  const chosen = itemAt(plan.columns, `${prefixOf(tables, at)}${letter}:`);
  const set = (/** @type {string} */ next) => change(withRoles(plan, tables, [{ table: at + 1, letter }], next));
  return { value: (pending && chosen) || role, set, isChosen: chosen !== undefined };
}

/** @param {{ label: unknown, value: string, options: Record<string, string>, set: (value: string) => void }} props */
export const Menu = ({ label, value, options, set }) =>
  html`<label class=${value === "ignore" ? "unused" : ""}>
    <span>${label}</span>
    <select value=${value} onChange=${(/** @type {EventOn} */ event) => set(event.target.value)}>
      ${Object.entries(options).map(([one, text]) => html`<option key=${one} value=${one} disabled=${one === ""}>${text}</option>`)}
    </select>
  </label>`;

/** @param {{ line: number, lines: NonNullable<Api.ImportTable["lines"]>, set: (line: string) => void }} props */
function HeaderMenu({ line, lines, set }) {
  const first = Object.fromEntries(lines.map((one) => [one.line, `${w.line(one.line)} (${one.text})`]));
  const options = { [line]: w.line(line), ...first, 0: w.noHeader };
  return html`<${Menu} label=${w.header} value=${String(line)} ...${{ options, set }} />`;
}

/**
 * @param {{ tables: Api.ImportTable[], plan: Plan, pending: boolean, asking: boolean, found: boolean,
 *   change: (plan: Plan) => void }} props
 *   While the importer is `asking`, the key has no menu, which would suggest an answer.
 */
export function Columns({ tables, plan, pending, asking, found, change }) {
  // On a phone, the menus would push the rows out of sight.
  const [unfolded] = useState(() => !(found || asking) || !matchMedia("(max-width: 64rem)").matches);
  const menus = (/** @type {Api.ImportTable} */ { line, key, columns, lines = [] }, /** @type {number} */ at) => {
    const table = prefixOf(tables, at);
    const column = (/** @type {Column} */ one) => {
      const label = html`<i>${one.letter}</i> <bdi>${one.heading}</bdi> <small dir="auto">${one.sample}</small>`;
      const { value, set } = roleMenu({ tables, plan, pending, change }, at, one);
      return html`<${Menu} key=${one.letter} options=${w.roles} ...${{ label, value, set }} />`;
    };
    const setKey = (/** @type {string} */ value) => change({ key: withItem(plan.key, table, value) });
    const setHeader = (/** @type {string} */ header) => change({ header });
    return html`<details class="import-plan" open=${unfolded}>
      <summary>${w.columns}${table && ` (${w.line(line)})`}</summary>
      ${at === 0 && html`<${HeaderMenu} line=${Number(plan.header ?? line)} lines=${lines} set=${setHeader} />`}
      <div class="import-columns">${columns.map(column)}</div>
      ${key && !asking && html`<${Menu} label=${w.key} options=${w.keys} value=${(pending && itemAt(plan.key, table)) || key} set=${setKey} />`}
    </details>`;
  };
  return tables.length > 0 && html`<div class="import-side">${tables.map(menus)}</div>`;
}

/** @param {{ ask: Api.ImportAsk, tables: Api.ImportTable[], chosen?: number,
 *   choose: (option: number) => void }} props */
export function Question({ ask, tables, chosen, choose }) {
  const columns = tables[(ask.table ?? 1) - 1]?.columns ?? [];
  const assignment = (/** @type {[string, Api.ImportRole]} */ [letter, role]) =>
    w.assignment(letter, columns.find((one) => one.letter === letter)?.heading ?? "", w.roles[role]);
  const labelOf = (/** @type {Option} */ { key, roles = {} }) => {
    const used = Object.entries(roles).filter(([, role]) => role !== "ignore");
    return key
      ? `${w.key} ${w.keys[key]}`
      : (used.length > 0 ? used : Object.entries(roles)).map(assignment).join(" · ");
  };
  const { text, translated } = explain(ask);
  return html`<div class="import-ask">
    <${Choice}
      legend=${html`<span lang=${translated ? undefined : "en"}>${text}</span>`}
      value=${String(chosen)}
      options=${ask.options.map(labelOf)}
      helps=${ask.options.map(({ example }) => example && html`<${Example} row=${example} />`)}
      choose=${(/** @type {string} */ option) => choose(Number(option))}
    />
  </div>`;
}
