/** The wait until the whole cluster has confirmed a hunt's new end. It outlasts the page that changed the end. */
import { html, useEffect, useState } from "../../vendor/preact.js";
import { amend } from "./ending.js";
import { w } from "../words.js";
import { backoffMs, sleep } from "../../shared/cluster.js";

/** @type {Map<string, { missing: number }>} By hunt. A later change replaces the entry, which ends the earlier wait. */
const waits = new Map();
let redraw = () => {};

/** Whether a repetition may succeed. A silent cluster has no status. */
const isTransient = (/** @type {Refusal} */ error) =>
  "busy" in error || [409, 412, 429, 503, 504].includes(error.status ?? 0);

/**
 * Publishes the hunt again, unchanged, until no range is missing. That makes no new version. It never rejects.
 *
 * @param {string} id
 * @param {{ missing_ranges?: number[] }} response To the change of the end.
 * @param {Notifier} doer
 */
export async function confirmEnd(id, response, doer) {
  const wait = { missing: response.missing_ranges?.length ?? 0 };
  const isCurrent = () => waits.get(id) === wait;
  waits.set(id, wait);
  for (let tries = 1; wait.missing > 0 && isCurrent(); tries++) {
    redraw();
    await sleep(backoffMs(tries));
    try {
      wait.missing = (await amend(id, () => ({}))).value.missing_ranges?.length ?? 0;
      if (wait.missing === 0 && isCurrent()) doer.tell(w.endConfirmed);
    } catch (error) {
      if (isTransient(/** @type {Refusal} */ (error))) continue;
      doer.fail(/** @type {Error} */ (error));
      break;
    }
  }
  if (isCurrent()) waits.delete(id);
  redraw();
}

export function UnconfirmedEnds() {
  const [, update] = useState({});
  useEffect(() => void (redraw = () => update({})), []);
  return html`<div class="unconfirmed" role="status">
    ${[...waits].map(([id, { missing }]) => html`<p key=${id} class="caution">${w.endUnconfirmed(missing)}</p>`)}
  </div>`;
}
