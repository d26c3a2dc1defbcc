/** A long list, shown a few rows at a time because each row in view costs a request. */
import { html, useRef, useState } from "../../vendor/preact.js";
import { t } from "../team-rules.js";

export const ROWS = 20;

/**
 * `list` is the ref of the list's element, which gets the focus on a new page, and `pager` has the buttons.
 *
 * @template Row
 * @param {Row[]} rows
 * @param {string} [selection] A new one starts at the top.
 */
export function usePager(rows, selection = "", size = ROWS) {
  const [wanted, setWanted] = useState({ selection, first: 0 });
  const first = wanted.selection === selection && wanted.first < rows.length ? wanted.first : 0;
  const list = useRef(/** @type {HTMLElement | null} */ (null));
  const go = (/** @type {number} */ to) => {
    setWanted({ selection, first: to });
    list.current?.focus({ preventScroll: true });
    list.current?.scrollIntoView();
  };
  const button = (/** @type {string} */ label, /** @type {number} */ to) => {
    const valid = to >= 0 && to < rows.length;
    return html`<button aria-disabled=${!valid} onClick=${() => valid && go(to)}>${label}</button>`;
  };
  const pager =
    rows.length > size &&
    html`<p class="pager">
      ${button(t.previous, first - size)}
      <span role="status">${t.rows(first + 1, Math.min(first + size, rows.length), rows.length)}</span>
      ${button(t.next, first + size)}
    </p>`;
  return { first, inView: rows.slice(first, first + size), list, pager };
}
