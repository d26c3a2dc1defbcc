/** The Run again card, which follows the export: it replaces the hunt by a run without players or scores. */
import { html, useState } from "../../vendor/preact.js";
import { changeHunt, readInfo, readLevel } from "../api.js";
import { amend, readClockAhead } from "./ending.js";
import { versionsOf } from "../lists.js";
import { Dialog, usePolled } from "../parts.js";
import { read } from "../publish.js";
import { rescueWords } from "./rescue-words.js";
import { reuseWords as w } from "../reuse-words.js";
import { lobbyKeys } from "./start-rules.js";
import { persist } from "../teams.js";
import { moment, w as admin } from "../words.js";
import { isFrozen, phaseOf } from "../../shared/hunt-model.js";

/** @typedef {import("./day.js").Hunt} Hunt */

const LEVEL_LOBBY = 12;
const OFFER_MS = 60_000;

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

/**
 * Whether a lobby is possible, and whether this run had one. Start now removes it, so only an earlier version tells.
 * @param {Hunt} hunt
 */
async function readLobbyOffer({ hunt: id, join }) {
  if (!join || (await readLevel()) < LEVEL_LOBBY) return { possible: false, had: false };
  for await (const version of versionsOf(id)) if (version.lobby) return { possible: true, had: true };
  return { possible: true, had: false };
}

/**
 * It follows the new run, so that a refused Run again leaves the old one as it was. Resolves to whether the hunt is
 * still over.
 *
 * @param {string} id
 */
async function enterLobby(id) {
  const now = Date.now() + (await readClockAhead(id));
  const { before } = await persist(() => amend(id, (file) => lobbyKeys(file, now)));
  return Date.parse(lobbyKeys(before, now).closes_at) <= now;
}

/** @param {Day & { close: () => void }} props */
function Confirm({ hunt, again, doer, close }) {
  const now = Date.now();
  const over = phaseOf(hunt, now) === "over";
  const { value: offer, trouble } = usePolled(() => readLobbyOffer(hunt), OFFER_MS, []);
  const act = async (/** @type {FormData} */ fields) => {
    const response = await runAgain(hunt);
    const lobby = fields.has("lobby") || hunt.lobby;
    // The new run closes this dialog, which therefore cannot show a later error.
    try {
      const needsTimes = lobby ? await enterLobby(hunt.hunt) : over || isFrozen(hunt, now);
      await again();
      doer.tell(needsTimes ? w.startedNeedsTimes : lobby ? rescueWords.isWaiting : w.started, undefined, response);
      location.hash = needsTimes ? `#/edit/${hunt.hunt}/times` : `#/hunt/${hunt.hunt}/invite`;
    } catch (error) {
      doer.fail(new Error(`${rescueWords.noLobby} (${/** @type {Error} */ (error).message})`));
    }
  };
  const ready = offer !== undefined || trouble !== undefined;
  return html`<${Dialog} title=${w.confirmTitle} label=${w.runAgain} danger ...${{ ready, close, act }}>
    ${!over && html`<p class="caution">${w.notOver}</p>`}
    <p><strong>${admin.noWayBack}</strong> ${w.confirmHelp}</p>
    <label class="tick"><input type="checkbox" required /> ${w.exported}</label>
    ${
      offer?.possible &&
      !hunt.lobby &&
      html`<label class="tick">
        <input type="checkbox" name="lobby" defaultChecked=${offer.had} /> ${rescueWords.waitAgain}
      </label>`
    }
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
