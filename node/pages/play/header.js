/** The header of /play: the hunt's logo and title on its cover, and during play the team, its points and its trail. */
import { Cairn, Cover, Hills } from "../shared/cover.js";
import { TeamEmblem, teamStyle } from "../shared/emblem.js";
import { Icon } from "../shared/icons.js";
import { Emblem } from "../shared/logo.js";
import { titleOf } from "../shared/names.js";
import { count } from "../shared/words.js";
import { html } from "../vendor/preact.js";
import { sizeOf } from "./dock.js";
import { timing } from "./on-demand.js";
import { Countdown } from "./schedule.js";
import { authored, game, hunt, look, team, words } from "./session.js";
import { Trail } from "./trail.js";

export const huntTitle = () => game.info?.title ?? titleOf(hunt);

const Logo = () =>
  html`<${Emblem} hunt=${hunt} look=${look()}
    ><span class="plate"><${Cairn} /></span
  ><//>`;

function TeamChip() {
  const [{ name }, score] = [team(), Number(game.page?.score ?? 0)];
  return html`<p class="team" style=${teamStyle(team())}>
    <${TeamEmblem} ...${team()} /><bdi class="player">${name}</bdi>
    <span class="score">
      <${Icon} name="star" /><strong class="number" key=${score}>${count(score)}</strong>${" "}
      <span class="unseen">${words.points(score)}</span>
    </span>
  </p>`;
}

/** @param {{ isAtFind: boolean }} props */
export function Header({ isAtFind }) {
  return html`<header>
    <${Hills} hunt=${hunt} />
    <div class="bar">
      ${timing()?.runningClock(html`<${Logo} />`) || html`<${Logo} /><${Countdown} />`}
      <h1 ...${authored()}>${huntTitle()}</h1>
      <${TeamChip} />
    </div>
    <${Trail} isAtFind=${isAtFind} />
  </header>`;
}

/** @param {{ headline?: string, children?: unknown }} props `headline` takes the place of the title, which moves up */
export function CoverHeader({ headline, children }) {
  const title = html`<h1 class=${headline ? "" : `headline ${sizeOf(huntTitle())}`} ...${authored()}>
    ${huntTitle()}
  </h1>`;
  return html`<header class="cover">
    <${Cover} hunt=${hunt} isWide />
    <div class="bar"><${Logo} />${headline && title}${children}</div>
    ${headline ? html`<p class="headline">${headline}</p>` : title}
  </header>`;
}
