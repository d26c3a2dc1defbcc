/** The Invite section: the link for joining, who is waiting, and all that can be printed. */
import { html } from "../../vendor/preact.js";
import { isPlaceholder } from "../api.js";
import { Joining } from "./joining.js";
import { OnlyThisMachine, PositionNeedsHttps } from "../links.js";
import { Lobby } from "./lobby.js";
import { ReadyTeams } from "./ready.js";
import { reuseWords } from "../reuse-words.js";
import { codedOf } from "./sheets.js";
import { Teams } from "./team-list.js";
import { t } from "../team-rules.js";
import { epochBefore } from "../teams.js";
import { moment } from "../words.js";
import { phaseOf } from "../../shared/hunt-model.js";

/** @param {Day} day */
function Stations({ hunt, file }) {
  const coded = codedOf(file).length;
  return html`<section class="card" aria-labelledby="codes">
    <h2 id="codes">${t.stations}</h2>
    <p>${coded > 0 && t.codeCardsHelp(coded)} ${t.answerSheet.help}</p>
    <p class="buttons">
      ${coded > 0 && html`<a class="button main" href=${`#/hunt/${hunt.hunt}/code-cards`}>${t.printCodeCards}</a>`}
      <a class="button" href=${`#/hunt/${hunt.hunt}/answer-sheet`}>${t.answerSheet.print}</a>
    </p>
  </section>`;
}

/** @param {Day} day */
export function Invite(day) {
  const { hunt, file, board } = day;
  /** @type {(text: string, href: string, label: string) => unknown} */
  const obstacle = (text, href, label) =>
    html`<div class="trouble obstacle">
      <p>${text}</p>
      <a class="button" href=${href}>${label}</a>
    </div>`;
  if (isPlaceholder(file)) return obstacle(t.placeholder, `#/edit/${hunt.hunt}`, t.openEditor);
  const joining = html`<${Joining} key="joining" ...${day} />`;
  const teams = file.join && html`<${Teams} key="teams" ...${day} />`;
  const stations = html`<${Stations} key="stations" ...${day} />`;
  const phase = phaseOf(hunt, Date.now());
  const forTeams = file.look?.teams && file.join;
  const ready = forTeams && phase !== "over" && html`<${ReadyTeams} key="ready" ...${day} />`;
  // With cards only, the list of teams has everyone.
  const hasArrivals = phase === "early" && file.join && !ready && !(forTeams && file.join.closed);
  const lobby = hasArrivals && html`<${Lobby} key="lobby" ...${day} />`;
  return html`<div class="notices">
      ${phase === "over" && obstacle(t.over(moment(hunt.closes_at_ms ?? 0)), `#/hunt/${hunt.hunt}/export`, reuseWords.runAgain)}
      <${OnlyThisMachine} />
      ${file.treasures.some((one) => one.at) && html`<${PositionNeedsHttps} plane=${hunt.plane} />`}
      ${Number(board?.epoch) < epochBefore(hunt) && html`<p class="advice">${t.notActive}</p>`}
    </div>
    <div class="columns">
      <div>${forTeams ? teams : [joining, lobby]}</div>
      <div>${forTeams ? [ready, lobby, stations, joining] : [stations, teams]}</div>
    </div>`;
}
