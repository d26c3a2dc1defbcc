/** The form for divisions. Players are stored with a division's id, which is random so that its title can change. */
import { html, useRef } from "../../vendor/preact.js";
import { Toggle } from "./choice.js";
import { Group, Messages, TextField } from "./fields.js";
import { focusField } from "./summary.js";
import { randomId, setAt } from "../tree.js";
import { tw } from "./words.js";

/** @typedef {{ id: string, title?: string }} Division */

const DIVISIONS_MIN = 2;
const DIVISIONS_MAX = 16;

/** @param {{ form: Form }} props */
export function DivisionsForm({ form }) {
  /** @type {Division[] | undefined} */
  const divisions = form.hunt.divisions;
  /** So that the ids survive unticking. */
  const last = useRef(Array.from({ length: DIVISIONS_MIN }, () => ({ id: randomId() })));
  const list = (last.current = divisions ?? last.current);
  /** @type {(next: Division[] | undefined, focus?: number) => void} */
  const set = (next, focus) => {
    form.change((tree) => setAt(tree, ["divisions"], next));
    if (focus !== undefined) requestAnimationFrame(() => focusField(`divisions[${focus}].title`));
  };
  const add = () => set([...list, { id: randomId() }], list.length);
  /** @type {(division: Division, at: number) => unknown} */
  const row = ({ id }, at) => {
    const remove = () => set(setAt(list, [at], undefined), Math.max(0, at - 1));
    return html`<div class="division-row" key=${id}>
      <${TextField} ...${form} path=${["divisions", at, "title"]} label=${tw.division(at + 1)} />
      ${list.length > DIVISIONS_MIN && html`<button type="button" class="plain" aria-label=${tw.removeDivision(at + 1)} onClick=${remove}>×</button>`}
    </div>`;
  };
  return html`<${Group} title=${tw.divisions}>
    <${Toggle}
      label=${tw.useDivisions}
      help=${tw.divisionsHelp}
      checked=${Boolean(divisions)}
      set=${(/** @type {boolean} */ on) => set(on ? list : undefined)}
    />
    ${divisions?.map(row)}
    <${Messages} faults=${form.faults} path=${["divisions"]} exact />
    ${divisions && list.length < DIVISIONS_MAX && html`<p><button type="button" onClick=${add}>${tw.addDivision}</button></p>`}
  <//>`;
}
