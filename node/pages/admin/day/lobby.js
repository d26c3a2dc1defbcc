/** The card that shows who has joined while the hunt waits for its start. */
import { html } from "../../vendor/preact.js";
import { ShowLobby } from "./joining.js";
import { Trouble as ErrorMessage } from "../parts.js";
import { useRoster } from "./roster.js";
import { t } from "../team-rules.js";
import { currentTeams } from "../teams.js";
import { number } from "../words.js";
import { namesOf } from "../../shared/names.js";

/** The latest arrivals whose names are shown. */
const NAMES_MAX = 60;

/** @param {Day} day */
export function Lobby(day) {
  const { hunt, file, board } = day;
  const { value: roster, trouble } = useRoster(day);
  const listed = /** @type {import("../teams.js").Team[]} */ (roster?.people);
  const people = roster?.complete ? currentTeams(hunt.hunt, listed, roster.epoch).reverse() : [];
  const joined = roster?.complete ? people.length : (board?.players ?? 0);
  const shown = people.slice(0, NAMES_MAX);
  const entry = (/** @type {string} */ name, /** @type {number} */ i) =>
    html`<li key=${shown[i].player}>
      <a href=${`#/hunt/${hunt.hunt}/${shown[i].player}`}><bdi>${name}</bdi></a>
    </li>`;
  return html`<section class="card" aria-labelledby="arrivals">
    <h2 id="arrivals">${t.arrivals} <span class="quiet">${roster && number(joined)}</span></h2>
    <${ErrorMessage} trouble=${trouble} />
    <p>${roster && joined === 0 && t.nobodyYet} ${t.arrivalsHelp}</p>
    <ul class="arrivals" role="list">
      ${namesOf(shown).map(entry)}
    </ul>
    ${joined > shown.length && html`<p><a href=${`#/hunt/${hunt.hunt}`}>${t.showAll(joined)}</a></p>`}
    <${ShowLobby} file=${file} />
  </section>`;
}
