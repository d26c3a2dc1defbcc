/** The reminder of stored drafts on the pages to which an organiser returns. */
import { html, useState } from "../../vendor/preact.js";
import { discardDraft, draftIds, readDraft } from "./draft.js";
import { Dialog } from "../parts.js";
import { pruneDrafts } from "./picture-drafts.js";
import { e } from "./words.js";
import { w } from "../words.js";

/** @param {{ close: () => void, act: () => Promise<void> }} props */
export const Discard = ({ close, act }) =>
  html`<${Dialog} title=${e.discardTitle} label=${e.discard} danger ...${{ close, act }}>
    <p>${e.discardHelp} ${w.noWayBack}</p>
  <//>`;

/**
 * Without `only`, it also lists the drafts of hunts that have been deleted, which no other page leads to.
 *
 * @param {{ only?: string, discarded?: () => void }} props `only` is a hunt's id.
 */
export function DraftOffers({ only, discarded }) {
  const [asked, ask] = useState(/** @type {{ id: string } | undefined} */ (undefined));
  const discard = async (/** @type {string} */ id) => {
    discardDraft(id);
    await pruneDrafts();
    discarded?.();
  };
  const offer = (/** @type {string} */ id) =>
    html`<div key=${id} class="advice draft notice" role="group" aria-labelledby="draft-${id}">
      <p id="draft-${id}">${e.draftOf} <b dir="auto">${readDraft(id)?.tree?.title?.trim() || id || e.newHunt}</b></p>
      <a class="button main" href=${id ? `#/edit/${id}` : "#/new"}>${e.continue}</a>
      <button type="button" class="plain" onClick=${() => ask({ id })}>${e.discard}…</button>
    </div>`;
  const ids = draftIds().filter((id) => id === (only ?? id));
  return html`${ids.sort().map(offer)}
  ${asked && html`<${Discard} close=${() => ask(undefined)} act=${() => discard(asked.id)} />`}`;
}
