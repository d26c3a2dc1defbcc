/** Which teams have opened their cards: under Invite, and enlarged for a projector. */
import { html, useEffect, useRef, useState } from "../../vendor/preact.js";
import { Trouble } from "../parts.js";
import { rescueWords as w } from "./rescue-words.js";
import { useLiveTeams } from "./roster.js";
import { StartNow, isImminent, useNow } from "./start-now.js";
import { w as admin } from "../words.js";
import { BASE_PATH } from "../../shared/base.js";
import { duration, phaseOf } from "../../shared/hunt-model.js";

/** @typedef {import("./roster.js").NamedPerson} NamedPerson */

/** Of more teams, those that are missing are shown first. */
const TILES_MAX = 60;
/** The golden angle, which keeps neighbours' colours far apart. */
const HUE_STEP = 137.5;

const isReady = (/** @type {NamedPerson} */ team) => team.seen_ms !== undefined;

/** @param {{ teams: NamedPerson[] }} props */
function Tiles({ teams }) {
  const ordered = teams.length > TILES_MAX ? [...teams].sort((a, b) => +isReady(a) - +isReady(b)) : teams;
  const shown = ordered.slice(0, TILES_MAX);
  const tile = (/** @type {NamedPerson} */ team, /** @type {number} */ at) =>
    html`<li key=${team.player} class=${isReady(team) ? "ready" : ""} style=${{ "--hue": `${150 + at * HUE_STEP}` }}>
      <svg viewBox="0 0 24 24" role="img" aria-label=${isReady(team) ? w.ready : w.notReady}>
        <circle cx="12" cy="12" r="10.5" />
        <path d="m7 12.5 3.5 3.5 6.5-7.5" pathLength="1" />
      </svg>
      <bdi>${team.name}</bdi>
    </li>`;
  const columns = Math.max(3, Math.ceil(Math.sqrt(shown.length)));
  return html`<ul class="ready-tiles" role="list" style=${{ "--columns": `${columns}` }}>
      ${shown.map(tile)}
    </ul>
    ${teams.length > shown.length && html`<p class="quiet">${w.andMore(teams.length - shown.length)}</p>`}`;
}

const tallyOf = (/** @type {NamedPerson[]} */ teams) => w.teamsReady(teams.filter(isReady).length, teams.length);

/** @param {Day} day */
export function ReadyTeams(day) {
  const { hunt } = day;
  const { teams } = useLiveTeams(day);
  if (!teams?.length) return null;
  // With `opener`, the new tab inherits this one's session.
  const lobby = html`<p class="buttons">
    <a class="button" href=${`#/hunt/${hunt.hunt}/lobby`} target="_blank" rel="opener">${w.showLobby}</a>
  </p>`;
  return html`<section class="card" aria-labelledby="ready">
    <h2 id="ready" aria-live="polite">${tallyOf(teams)}</h2>
    <p class="quiet">${w.readyHelp}</p>
    <${Tiles} teams=${teams} />
    ${phaseOf(hunt, Date.now()) === "early" && lobby}
  </section>`;
}

/**
 * Fills the window, and gives way to the big screen at the start.
 * @param {Day} day
 */
export function ProjectedLobby(day) {
  const { hunt } = day;
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const { teams = [], trouble } = useLiveTeams(day);
  const [asked, ask] = useState(false);
  const now = useNow(hunt);
  const hasStarted = phaseOf({ ...hunt, play: "open" }, now) !== "early";
  useEffect(() => void dialog.current?.showModal(), []);
  useEffect(() => void (hasStarted && location.replace(`${BASE_PATH}/screen/${hunt.hunt}`)), [hasStarted]);
  const leave = () => void (location.hash = `#/hunt/${hunt.hunt}/invite`);
  const start = isImminent(hunt, now)
    ? html`<p role="timer">${w.startsIn(duration((hunt.opens_at_ms ?? now) - now))}</p>`
    : html`<button class="main" onClick=${() => ask(true)}>${w.start}</button>`;
  const allReady = teams.length > 0 && teams.every(isReady);
  return html`<dialog class="projected" ref=${dialog} onClose=${leave} aria-labelledby="projected-title">
      <header>
        <h2 id="projected-title" tabindex="-1" autofocus><bdi>${hunt.title || hunt.hunt}</bdi></h2>
        <p>${allReady ? w.allReady : w.scanYourCard}</p>
      </header>
      <div><${Trouble} trouble=${trouble} /><${Tiles} teams=${teams} /></div>
      <p class="tally" role="status">${teams.length > 0 && tallyOf(teams)}</p>
      <div class="buttons">${start}<button class="plain" onClick=${leave}>${admin.close}</button></div>
    </dialog>
    ${asked && html`<${StartNow} ...${day} now=${now} close=${() => ask(false)} />`}`;
}
