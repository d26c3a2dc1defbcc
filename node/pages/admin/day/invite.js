/** The Invite section: the link for joining, the teams' cards and the stations' cards. */
import { html } from "../../vendor/preact.js";
import { isPlaceholder } from "../api.js";
import { Joining } from "./joining.js";
import { OnlyThisMachine, PositionNeedsHttps } from "../links.js";
import { Teams } from "./team-list.js";
import { t } from "../team-rules.js";
import { epochBefore } from "../teams.js";
import { moment } from "../words.js";
import { phaseOf } from "../../shared/hunt-model.js";

/** @param {Day} day */
function Codes({ hunt, file }) {
  const coded = file.treasures.filter((/** @type {{ code?: string }} */ one) => one.code).length;
  if (coded === 0) return null;
  return html`<section class="card" aria-labelledby="codes">
    <h2 id="codes">${t.codeCards}</h2>
    <p>${t.codeCardsHelp(coded)}</p>
    <p class="buttons"><a class="button main" href=${`#/hunt/${hunt.hunt}/code-cards`}>${t.printCodeCards}</a></p>
  </section>`;
}

/** @param {Day} day */
export function Invite(day) {
  const { hunt, file, board } = day;
  const toEditor = (/** @type {string} */ text) =>
    html`<div class="trouble obstacle">
      <p>${text}</p>
      <a class="button" href=${`#/edit/${hunt.hunt}`}>${t.openEditor}</a>
    </div>`;
  if (isPlaceholder(file)) return toEditor(t.placeholder);
  const joining = html`<${Joining} key="joining" ...${day} />`;
  const teams = file.join && html`<${Teams} key="teams" ...${day} />`;
  const codes = html`<${Codes} key="codes" ...${day} />`;
  return html`<div class="notices">
      ${phaseOf(hunt, Date.now()) === "over" && toEditor(t.over(moment(hunt.closes_at_ms ?? 0)))}
      <${OnlyThisMachine} />
      <${PositionNeedsHttps} plane=${hunt.plane} />
      ${Number(board?.epoch) < epochBefore(hunt) && html`<p class="advice">${t.notActive}</p>`}
    </div>
    <div class="columns">
      <div>${file.look?.teams && file.join ? teams : joining}</div>
      <div>${file.look?.teams && file.join ? [codes, joining] : [codes, teams]}</div>
    </div>`;
}
