/** The lobby of /play, which also welcomes a team that arrives after the start. */
import { TeamEmblem } from "../shared/emblem.js";
import { phaseOf } from "../shared/hunt-model.js";
import { Icon } from "../shared/icons.js";
import { html } from "../vendor/preact.js";
import { MainButton, Note, sizeOf, View } from "./dock.js";
import { goHome, isSeen, markSeen } from "./navigation.js";
import { Schedule } from "./schedule.js";
import { authored, game, isTeam, look, phase, team, textOf, words } from "./session.js";
import { tally } from "./treasures.js";

/** @param {{ text: unknown }} props the organiser's welcome or farewell */
export function Greeting({ text }) {
  return textOf(text) !== undefined && html`<p class="greeting" ...${authored()}>${text}</p>`;
}

/** Whoever came by a card or as a guest has seen no join form, and so no welcome. */
export function needsWelcome() {
  const { page, me } = game;
  const isNew = page !== undefined && tally().done === 0 && game.outbox?.entries.length === 0 && phase() !== "over";
  return isNew && (me.key === undefined || me.guest) && textOf(look().welcome) !== undefined && !isSeen("welcome");
}

function Wait() {
  const { info, around } = game;
  const isDue = info !== undefined && phaseOf(info, game.now()) === "open";
  return html`<${Note} icon="clock" title=${isDue ? words.starting : info?.lobby ? words.lobby : undefined}>
    <${Schedule} />
    <p>
      ${words.keepOpen}${" "}
      ${Number(around?.players) > 1 && (isTeam() ? words.teamsIn : words.playersIn)(Number(around?.players))}
    </p>
  <//>`;
}

export function Lobby() {
  const { name } = team();
  const isWaiting = game.awaitsStart();
  // Just after the start, the lobby also stands in for a page that is still loading.
  if (isWaiting && game.page !== undefined) markSeen("welcome");
  const start = () => {
    markSeen("welcome");
    goHome(true);
  };
  const step = (/** @type {string} */ icon, /** @type {number} */ at) =>
    html`<li>
      <span class="badge"><${Icon} name=${icon} /></span>${words.howTo[at]}
    </li>`;
  const action = isWaiting
    ? html`<${Wait} />`
    : html`<${MainButton} label=${words.letsGo} icon="next" onClick=${start} />`;
  return html`<div class="crest"><${TeamEmblem} ...${team()} /></div>
    <${View} kind="hello lobby" side=${false} action=${action}>
      <h2 class=${sizeOf(name ?? "")} tabindex="-1"><small>${words.youAreIn}</small> <bdi>${name}</bdi></h2>
      <${Greeting} text=${look().welcome} />
      <ol class="how-to">
        ${["search", "check", "star"].map(step)}
      </ol>
    <//>`;
}
