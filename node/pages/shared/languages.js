/** The buttons that switch a page to another language. */
import { html } from "../vendor/preact.js";
import { chooseLanguage, language, LANGUAGES } from "./words.js";

/** @param {{ onChange: (loaded: boolean) => void }} props the page must redraw itself; offline, loading may fail */
export function Languages({ onChange }) {
  const all = /** @type {import("./words.js").Language[]} */ (Object.keys(LANGUAGES));
  return html`<span class="languages">
    ${all.map(
      (one) =>
        html`<button
          type="button"
          class="plain"
          lang=${one}
          aria-pressed=${one === language}
          onClick=${() => chooseLanguage(one).then(onChange)}
        >
          ${LANGUAGES[one]}
        </button>`,
    )}
  </span>`;
}
