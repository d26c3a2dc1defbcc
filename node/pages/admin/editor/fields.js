/**
 * Form fields that are bound to a path in the draft, and show the dry run's faults for it:
 *
 *     html`<${NumberField} ...${form} path=${["treasures", 3, "radius"]} label=${w.radius} />`
 *
 * An emptied field removes its key. Input that is no number or time is stored as text, so that it survives a reload
 * and the dry run rejects it.
 */
import { html, useState } from "../../vendor/preact.js";
import { explain, f } from "./faults.js";
import { fieldOf, getAt, isWithin, setAt } from "../tree.js";
import { fromLocal, parseLink, parseNumber, toLocal } from "./typed.js";
import { tw } from "./words.js";
import { language, locale } from "../../shared/words.js";

export { fieldOf, getAt, randomCode, randomId, setAt } from "../tree.js";

/**
 * @typedef {import("../tree.js").Path} Path
 * @typedef {{ hunt: Definition, change: (edit: (tree: Definition) => Definition) => void, faults: Fault[] }} Form
 *
 * @typedef {object} Labelled
 * @property {Path} path
 * @property {string} label
 * @property {unknown} [help]
 * @property {string} [ifEmpty] Follows the help while the field has no value.
 * @property {(tree: Definition, value: unknown) => Definition} [write] Replaces `setAt`, if other keys are affected.
 *
 * @typedef {Form & Labelled} Bound
 */

/**
 * The faults of a path and of everything below it.
 *
 * @param {Fault[]} faults
 * @param {Path} path
 */
export function faultsAt(faults, path) {
  const outer = fieldOf(path);
  return faults.filter(({ field = "" }) => isWithin(field, outer));
}

/**
 * The messages for a path, where no field shows them. The summary leads here.
 *
 * @param {{ faults: Fault[], path: Path, exact?: boolean, id?: string }} props `exact` omits those below the path.
 */
export function Messages({ faults, path, exact = false, id }) {
  const field = fieldOf(path);
  const own = faultsAt(faults, path).filter((fault) => !exact || fault.field === field);
  const texts = new Map(own.map((fault) => [explain(fault), fault.note ? "note" : "error"]));
  return html`<div class="messages" id=${id} data-field=${field} tabindex="-1">
    ${[...texts].map(([text, kind]) => html`<p key=${text} class=${kind}>${text}</p>`)}
  </div>`;
}

/** @param {{ title: string, children: unknown }} props */
export const Group = ({ title, children }) =>
  html`<section class="card fields">
    <h2>${title}</h2>
    ${children}
  </section>`;

let fields = 0;

/**
 * A label, help and messages around any control. `control` gets the attributes for its input.
 *
 * @param {{ faults: Fault[], path: Path, label: string, help?: unknown, hunt?: Definition, ifEmpty?: string,
 *           kind?: string, control: (attributes: Record<string, unknown>) => unknown }} props
 */
export function Field({ faults, path, label, help, hunt, ifEmpty, kind = "", control }) {
  const [id] = useState(() => `field-${++fields}`);
  const invalid = faultsAt(faults, path).some((fault) => !fault.note);
  return html`<div class="field ${kind}" data-field=${fieldOf(path)}>
    <label for=${id}>${label}</label>
    ${control({ id, "aria-invalid": invalid, "aria-describedby": `${id}-messages ${id}-help` })}
    <${Messages} id="${id}-messages" ...${{ faults, path }} />
    <p class="help" id="${id}-help">${help}${ifEmpty && getAt(hunt, path) === undefined && ` ${ifEmpty}`}</p>
  </div>`;
}

/** @type {(props: Bound, value: unknown) => void} */
const store = ({ change, path, write }, value) =>
  change((tree) => (write ? write(tree, value) : setAt(tree, path, value)));

/** @param {Bound & { rows?: number, placeholder?: string, verbatim?: boolean }} props `verbatim` is for codes and ids. */
export function TextField(props) {
  const { hunt, path, rows, placeholder, verbatim } = props;
  const own = {
    value: getAt(hunt, path) ?? "",
    onInput: (/** @type {EventOn} */ event) => store(props, event.target.value || undefined),
    autocomplete: "off",
    placeholder,
    ...(verbatim ? { spellcheck: false, autocapitalize: "off" } : { dir: "auto" }),
  };
  const control = (/** @type {object} */ attributes) =>
    rows
      ? html`<textarea rows=${rows} ...${attributes} ...${own}></textarea>`
      : html`<input ...${attributes} ...${own} />`;
  return html`<${Field} ...${props} control=${control} />`;
}

/** @param {Bound} props */
export function LinkField(props) {
  const value = getAt(props.hunt, props.path) ?? "";
  const [typed, setTyped] = useState("");
  const onInput = (/** @type {EventOn} */ { target: { value: text } }) => {
    setTyped(text);
    store(props, parseLink(text) || undefined);
  };
  const control = (/** @type {object} */ attributes) =>
    html`<input
      ...${{ ...attributes, onInput, spellcheck: false }}
      value=${parseLink(typed) === value ? typed : value}
      inputmode="url"
      placeholder="https://"
      autocapitalize="off"
      autocomplete="off"
      onBlur=${() => setTyped("")}
    />`;
  return html`<${Field} ...${props} control=${control} />`;
}

/**
 * `unit` is what the tree holds for a typed 1, such as 60000 for minutes. `fractions` is for degrees. `signed` is for
 * numbers that can be negative, as the numeric keyboards of some phones have no minus.
 *
 * @param {Bound & { unit?: number, fractions?: boolean, signed?: boolean, placeholder?: string,
 *                  beside?: unknown }} props
 */
export function NumberField(props) {
  const { hunt, path, unit = 1, fractions = unit !== 1, signed, placeholder, beside } = props;
  const value = getAt(hunt, path);
  const [typed, setTyped] = useState(/** @type {{ text: string, value: unknown } | undefined} */ (undefined));
  const onInput = (/** @type {EventOn} */ { target: { value: text } }) => {
    const number = parseNumber(text, fractions);
    const next = number === undefined ? text.trim() || undefined : unit === 1 ? number : Math.round(number * unit);
    setTyped({ text, value: next });
    store(props, next);
  };
  const format = { useGrouping: false, maximumFractionDigits: 7, numberingSystem: "latn" };
  const stored = typeof value === "number" ? (value / unit).toLocaleString(locale, format) : (value ?? "");
  const input = (/** @type {object} */ attributes) =>
    html`<input
      ...${{ ...attributes, placeholder, onInput }}
      value=${typed && typed.value === value ? typed.text : stored}
      inputmode=${signed ? "text" : fractions ? "decimal" : "numeric"}
      autocomplete="off"
      onBlur=${() => setTyped(undefined)}
    />`;
  const control = (/** @type {object} */ attributes) =>
    beside ? html`<div class="beside">${input(attributes)}${beside}</div>` : input(attributes);
  return html`<${Field} ...${props} kind="short" control=${control} />`;
}

const UNITS = { seconds: 1000, minutes: 60_000, hours: 3_600_000, days: 86_400_000 };

/**
 * Milliseconds, as a number and its unit. Another unit keeps the number.
 *
 * @param {Bound & { placeholder?: string }} props
 */
export function DurationField(props) {
  const value = getAt(props.hunt, props.path);
  const fitting = Object.values(UNITS).filter(
    (ms) => Number(value) > 0 && (Number(value) % ms === 0 || ms === UNITS.seconds),
  );
  const [unit, setUnit] = useState(fitting.at(-1) ?? UNITS.minutes);
  const onChange = (/** @type {{ target: HTMLSelectElement }} */ { target }) => {
    setUnit(Number(target.value));
    if (typeof value === "number") store(props, Math.round((value / unit) * Number(target.value)));
  };
  const beside = html`<select aria-label=${tw.unitOf(props.label)} value=${unit} onChange=${onChange}>
    ${Object.entries(tw.units).map(([name, text]) => html`<option value=${Object(UNITS)[name]}>${text}</option>`)}
  </select>`;
  return html`<${NumberField} ...${{ ...props, unit, beside }} />`;
}

/**
 * A checkbox that stores `on` or `off`. For a key that is true by default, pass `on=${null} off=${false}`: null removes
 * the key.
 *
 * @param {Bound & { on?: unknown, off?: unknown }} props
 */
export function CheckField(props) {
  const { hunt, path, on = true, off = null } = props;
  const value = getAt(hunt, path) ?? null;
  const control = (/** @type {object} */ attributes) =>
    html`<input
      type="checkbox"
      ...${attributes}
      checked=${on === null ? value !== off : value === on}
      onChange=${(/** @type {EventOn} */ event) => store(props, (event.target.checked ? on : off) ?? undefined)}
    />`;
  return html`<${Field} ...${props} kind="check" control=${control} />`;
}

/**
 * A choice among pairs of value and label. The value "" removes the key. A stored value that is not offered is kept.
 *
 * @param {Bound & { options: [string, string][], fallback?: string }} props `fallback` is the key's default.
 */
export function SelectField(props) {
  const { hunt, path, options, fallback = "" } = props;
  const value = getAt(hunt, path) ?? fallback;
  const all = options.some(([one]) => one === value) ? options : [...options, [value, value]];
  const control = (/** @type {object} */ attributes) =>
    html`<select
      ...${attributes}
      value=${value}
      onChange=${(/** @type {EventOn} */ event) => store(props, event.target.value || undefined)}
    >
      ${all.map(([one, text]) => html`<option key=${one} value=${one}>${text}</option>`)}
    </select>`;
  return html`<${Field} ...${props} control=${control} />`;
}

export function zoneName() {
  const format = new Intl.DateTimeFormat(language, { timeZoneName: "longGeneric" });
  const id = format.resolvedOptions().timeZone.replaceAll("_", " ");
  return `${format.formatToParts().find(({ type }) => type === "timeZoneName")?.value} (${id})`;
}

/** Stands for a date without a time of day, or the reverse, which the browser does not let us read. */
const INCOMPLETE = "incomplete";

/**
 * A time in the browser's zone. The stored value keeps its seconds until the organiser changes it.
 *
 * @param {Bound} props
 */
export function TimeField(props) {
  const { hunt, path, label } = props;
  const value = /** @type {string | undefined} */ (getAt(hunt, path));
  const [typed, setTyped] = useState(/** @type {{ text: string, value: unknown } | undefined} */ (undefined));
  const stored = toLocal(value);
  const text = typed && typed.value === value ? typed.text : stored;
  const read = (/** @type {{ target: HTMLInputElement }} */ { target }) => {
    if (target.value === text && (text !== "" || !target.validity.badInput)) return;
    const next = fromLocal(target.value) ?? (target.value || target.validity.badInput ? INCOMPLETE : undefined);
    setTyped({ text: target.value, value: next });
    store(props, next);
  };
  const clear = (/** @type {EventOn} */ event) => {
    const input = /** @type {HTMLInputElement} */ (event.currentTarget.previousElementSibling);
    input.value = "";
    input.focus();
    store(props, undefined);
  };
  const control = (/** @type {object} */ attributes) =>
    html`<div class="beside">
        <input
          type="datetime-local"
          max="9999-12-31T23:59"
          ...${attributes}
          value=${text}
          onInput=${read}
          onBlur=${read}
        />
        ${value !== undefined && html`<button type="button" class="plain" aria-label=${f.clearField(label)} onClick=${clear}>${f.clear}</button>`}
      </div>
      <div class="messages" role="status">
        ${stored && text !== stored && html`<p class="note">${f.skippedTime(text.slice(-5), stored.slice(-5))}</p>`}
      </div>`;
  return html`<${Field} ...${props} kind="time" control=${control} />`;
}
