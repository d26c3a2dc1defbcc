/** The result of the editor's dry run: problems, warnings, advice, and what publishing would change. */
import { html } from "../../vendor/preact.js";
import { e } from "./words.js";
import { PositionNeedsHttps } from "../links.js";
import { EditorMap } from "./stations/map.js";
import { needsPlace } from "./stations/places.js";
import { Trouble as ErrorMessage } from "../parts.js";
import { titlesOf } from "../publish.js";
import { treasureName, w } from "../words.js";
import { differences } from "../yaml.js";

/** The server puts keys and values in backticks. */
const withCode = (/** @type {string} */ detail) =>
  detail.split(/`([^`]+)`/).map((part, i) => (i % 2 === 1 ? html`<code>${part}</code>` : part));

/** @param {{ faults: Fault[], go: (line: number) => void }} props */
const Faults = ({ faults, go }) =>
  html`<ul class="faults" role="list">
    ${faults.map(
      (fault, i) =>
        html`<li key=${i}>
          ${fault.line !== undefined && html`<button type="button" onClick=${() => go(fault.line ?? 1)}>${e.line(fault.line)}</button>`}
          <span>${fault.field && html`<code>${fault.field}</code>`} ${withCode(fault.detail)}</span>
        </li>`,
    )}
  </ul>`;

/** @param {{ title: string, list: import("../yaml.js").Difference[] }} props */
const Differences = ({ title, list }) =>
  html`<li>
    <b>${title}</b>
    ${list.map(({ field, before, after }) => html`<br key=${field} /><code>${field}</code> ${before ?? w.nothing} → ${after ?? w.nothing}`)}
  </li>`;

/**
 * Returns a function from a treasure's id to that id with its title.
 *
 * @param {Definition} [hunt]
 */
function labelsOf(hunt) {
  const titles = titlesOf(hunt);
  return (/** @type {string} */ id) => (titles.get(id) ? treasureName(id, titles.get(id)) : id);
}

/** @param {{ stored: Stored, checked: Checked }} props */
export function Changes({ stored, checked }) {
  const { added, changed, removed, understood } = checked;
  const find = (/** @type {Definition | undefined} */ hunt, /** @type {string} */ id) =>
    hunt?.treasures.find((treasure) => treasure.id === id);
  const own = stored.hunt ? differences(stored.hunt, understood) : [];
  if (!stored.hunt) return html`<p>${e.isNew(understood.treasures.length)}</p>`;
  if (added.length + changed.length + removed.length + own.length === 0) return html`<p>${e.noChange}</p>`;
  const [labelBefore, labelAfter] = [stored.hunt, understood].map(labelsOf);
  return html`<ul class="changes">
    ${own.length > 0 && html`<${Differences} title=${e.theHunt} list=${own} />`}
    ${removed.map((id) => html`<li key=${id} class="removed"><b>− ${labelBefore(id)}</b> ${e.goes}</li>`)}
    ${changed.map((id) => html`<${Differences} key=${id} title=${labelAfter(id)} list=${differences(find(stored.hunt, id), find(understood, id) ?? {})} />`)}
    ${added.map((id) => html`<li key=${id}><b>+ ${labelAfter(id)}</b></li>`)}
  </ul>`;
}

/**
 * The server does not warn of a missing `join`, which is normal for a hunt with a back end of its own.
 *
 * @param {Checked} checked
 * @returns {Fault[]}
 */
function warningsOf({ notes, understood }) {
  const covered = understood.join !== undefined || notes.some(({ field }) => field === "join");
  return covered ? notes : [{ field: "join", detail: e.joinMissing }, ...notes];
}

/** @param {{ stored: Stored, stale: boolean, checked: Checked, go: (line: number) => void, pick: (id: string) => void }} props */
function Valid({ stored, stale, checked, go, pick }) {
  const warnings = warningsOf(checked);
  const { hunt, join, plane, closes_at, late_ms, treasures } = checked.understood;
  const hasPlaces = treasures.some((one) => one.at ?? one.area);
  const onPin = (/** @type {unknown} */ _, /** @type {string | undefined} */ id) => id && pick(id);
  return html`${join && treasures.some(needsPlace) && html`<${PositionNeedsHttps} plane=${plane} />`}
  ${
    warnings.length > 0 &&
    html`<h2>${e.notes}</h2>
      <${Faults} faults=${warnings} go=${go} />`
  }
  ${
    !stale &&
    html`<h2>${e.changes}</h2>
      <${Changes} ...${{ stored, checked }} />`
  }
  ${join && closes_at && !late_ms && html`<p class="advice">${e.lateFinds}</p>`}
  ${hasPlaces && html`<div aria-live="off"><${EditorMap} id=${hunt} hunt=${checked.understood} pick=${onPin} /></div>`}`;
}

/**
 * @param {{ stored: Stored, stale: boolean, verdict: import("../publish.js").Verdict, go: (line: number) => void,
 *           pick: (id: string) => void }} props
 */
export const Verdict = ({ stored, stale, verdict: { checked, faults, trouble }, go, pick }) =>
  html`<div id="verdict" aria-live="polite">
    <${ErrorMessage} trouble=${trouble} />
    ${
      faults.length > 0 &&
      html`<h2>${e.faults(faults.length)}</h2>
        <${Faults} ...${{ faults, go }} />`
    }
    ${checked && html`<${Valid} ...${{ stored, stale, checked, go, pick }} />`}
  </div>`;
