/** A group of radio buttons, for a choice that is no single key of the draft. */
import { html, useState } from "../../vendor/preact.js";

let groups = 0;

/**
 * @template {string} T
 * @param {{ legend: string, value: T, options: Record<T, string>, helps?: Record<T, string>, disabled?: T[],
 *           choose: (value: T) => void }} props With `helps` it is a list; otherwise a row.
 */
export function Choice({ legend, value, options, helps, disabled = [], choose }) {
  const [name] = useState(() => `choice-${++groups}`);
  return html`<fieldset class="choice ${helps ? "is-list" : ""}">
    <legend>${legend}</legend>
    ${
      /** @type {T[]} */ (Object.keys(options)).map(
        (one) =>
          html`<div key=${one}>
            <label>
              <input
                type="radio"
                name=${name}
                checked=${one === value}
                disabled=${disabled.includes(one)}
                aria-describedby=${helps && `${name}-${one}`}
                onChange=${() => choose(one)}
              />
              ${options[one]}
            </label>
            ${helps && html`<p id="${name}-${one}">${helps[one]}</p>`}
          </div>`,
      )
    }
  </fieldset>`;
}

/** @param {{ label: string, help?: string, checked: boolean, disabled?: boolean, set: (on: boolean) => void }} props */
export function Toggle({ label, help, checked, disabled, set }) {
  const [id] = useState(() => `choice-${++groups}`);
  return html`<div class="field check">
    <label for=${id}>${label}</label>
    <input
      type="checkbox"
      ...${{ id, checked, disabled }}
      aria-describedby="${id}-help"
      onChange=${(/** @type {EventOn} */ event) => set(event.target.checked)}
    />
    <p class="help" id="${id}-help">${help}</p>
  </div>`;
}
