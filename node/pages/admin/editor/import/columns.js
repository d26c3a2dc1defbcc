/** The import dialog's controls for how a table is read: a menu for each column, and the importer's questions. */
import { html, useState } from "../../../vendor/preact.js";
import { Choice } from "../choice.js";
import { explain } from "./faults.js";
import { Example } from "./rows.js";
import { wordsOf } from "../../../shared/words.js";

/**
 * @typedef {{ columns?: string, key?: string, header?: string, sheet?: string }} Plan The request's parameters.
 * @typedef {keyof typeof w.roles} Role
 * @typedef {keyof typeof w.keys} Key
 * @typedef {{ letter: string, heading: string, role: Role, sample: string }} Column
 * @typedef {{ line: number, key?: Key, columns: Column[], lines?: { line: number, text: string }[] }} Table
 * @typedef {{ parameters: Plan, key?: Key, roles?: Record<string, Role>, example?: import("./rows.js").Row }} Option
 * @typedef {Fault & { table?: number, options: Option[] }} Ask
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

/** @param {{ label: unknown, value: string, options: Record<string, string>, set: (value: string) => void }} props */
const Menu = ({ label, value, options, set }) =>
  html`<label class=${value === "ignore" ? "unused" : ""}>
    <span>${label}</span>
    <select value=${value} onChange=${(/** @type {any} */ event) => set(event.target.value)}>
      ${Object.entries(options).map(([one, text]) => html`<option key=${one} value=${one}>${text}</option>`)}
    </select>
  </label>`;

/** @param {{ line: number, lines: NonNullable<Table["lines"]>, set: (line: string) => void }} props */
function HeaderMenu({ line, lines, set }) {
  const first = Object.fromEntries(lines.map((one) => [one.line, `${w.line(one.line)} (${one.text})`]));
  const options = { [line]: w.line(line), ...first, 0: w.noHeader };
  return html`<${Menu} label=${w.header} value=${String(line)} ...${{ options, set }} />`;
}

/**
 * @param {{ tables: Table[], plan: Plan, pending: boolean, asking: boolean, found: boolean,
 *   change: (plan: Plan) => void }} props
 *   While `plan` is `pending`, the menus show it instead of `tables`. While the importer is `asking`, the key has no
 *   menu, which would suggest an answer.
 */
export function Columns({ tables, plan, pending, asking, found, change }) {
  // On a phone, the menus would push the rows out of sight.
  const [unfolded] = useState(() => !(found || asking) || !matchMedia("(max-width: 50rem)").matches);
  const menus = (/** @type {Table} */ { line, key, columns, lines = [] }, /** @type {number} */ at) => {
    const table = tables.length > 1 ? `${at + 1}.` : "";
    const menu = (/** @type {"columns" | "key"} */ name, /** @type {string} */ prefix, /** @type {string} */ read) => ({
      value: (pending && itemAt(plan[name], prefix)) || read,
      set: (/** @type {string} */ value) => change({ [name]: withItem(plan[name], prefix, value) }),
    });
    const column = (/** @type {Column} */ { letter, heading, role, sample }) => {
      const label = html`<i>${letter}</i> <bdi>${heading}</bdi> <small dir="auto">${sample}</small>`;
      return html`<${Menu}
        key=${letter}
        label=${label}
        options=${w.roles}
        ...${menu("columns", `${table}${letter}:`, role)}
      />`;
    };
    const setHeader = (/** @type {string} */ header) => change({ header });
    return html`<details class="import-plan" open=${unfolded}>
      <summary>${w.columns}${table && ` (${w.line(line)})`}</summary>
      ${at === 0 && html`<${HeaderMenu} line=${Number(plan.header ?? line)} lines=${lines} set=${setHeader} />`}
      <div class="import-columns">${columns.map(column)}</div>
      ${key && !asking && html`<${Menu} label=${w.key} options=${w.keys} ...${menu("key", table, key)} />`}
    </details>`;
  };
  return tables.map(menus);
}

/** @param {{ ask: Ask, tables: Table[], chosen?: number, choose: (option: number) => void }} props */
export function Question({ ask, tables, chosen, choose }) {
  const columns = tables[(ask.table ?? 1) - 1]?.columns ?? [];
  const assignment = (/** @type {[string, Role]} */ [letter, role]) =>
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
