/** The Run again card, which follows the export: it replaces the hunt by a run without players or scores. */
import { html, useState } from "../../vendor/preact.js";
import { changeHunt, readInfo } from "../api.js";
import { Dialog } from "../parts.js";
import { read } from "../publish.js";
import { reuseWords as w } from "../reuse-words.js";
import { moment, w as admin } from "../words.js";
import { isFrozen, phaseOf } from "../../shared/hunt-model.js";

/** @typedef {import("./day.js").Hunt} Hunt */

/**
 * Ends the run that the organiser has seen, and never a later one. After a lost response, the hunt shows the outcome.
 *
 * @param {Hunt} hunt
 */
async function runAgain({ hunt: id, first_epoch }) {
  const isDone = async () => Number((await readInfo(id)).first_epoch) > Number(first_epoch);
  const { etag } = await read(id);
  if (await isDone()) return undefined;
  try {
    return await changeHunt("POST", `/v1/hunts/${id}/runs`, undefined, { "If-Match": etag });
  } catch (error) {
    if (await isDone()) return undefined;
    const { status, code } = /** @type {Refusal} */ (error);
    throw status === 409 || status === 412 ? new Error(code === "full" ? w.full : w.busy) : error;
  }
}

/** @param {Day & { close: () => void }} props */
function Confirm({ hunt, again, doer, close }) {
  const now = Date.now();
  const over = phaseOf(hunt, now) === "over";
  const needsTimes = over || isFrozen(hunt, now);
  const act = async () => {
    const response = await runAgain(hunt);
    await again();
    doer.tell(needsTimes ? w.startedNeedsTimes : w.started, undefined, response);
    location.hash = needsTimes ? `#/edit/${hunt.hunt}/times` : `#/hunt/${hunt.hunt}/invite`;
  };
  return html`<${Dialog} title=${w.confirmTitle} label=${w.runAgain} danger ...${{ close, act }}>
    ${!over && html`<p class="caution">${w.notOver}</p>`}
    <p><strong>${admin.noWayBack}</strong> ${w.confirmHelp}</p>
    <label class="tick"><input type="checkbox" required /> ${w.exported}</label>
  <//>`;
}

/** @param {Day} day */
export function RunAgain(day) {
  const { hunt } = day;
  const [asked, ask] = useState(false);
  return html`<section class="card run-again" aria-labelledby="run-again-title">
    <h2 id="run-again-title">${w.runAgain}</h2>
    <p>${w.help}</p>
    <ul>
      <li>${w.kept}</li>
      <li>${w.deleted}</li>
      ${hunt.closes_at_ms !== undefined && html`<li>${w.endStays(moment(hunt.closes_at_ms))}</li>`}
      ${hunt.join_closed && html`<li>${w.staysClosed}</li>`}
    </ul>
    <p class="buttons"><button class="danger" onClick=${() => ask(true)}>${w.runAgain}…</button></p>
    ${asked && html`<${Confirm} ...${day} close=${() => ask(false)} />`}
  </section>`;
}
