/** The header of /play: the hunt's logo, title and times, and the state of the connection. */
import { Emblem, Logo } from "../shared/logo.js";
import { titleOf } from "../shared/names.js";
import { Schedule } from "./notices.js";
import { authored, game, hunt, look, words } from "./session.js";
import { html } from "../vendor/preact.js";

export const huntTitle = () => game.info?.title ?? titleOf(hunt);

/** @param {{ timed: boolean }} props the lobby shows the times itself */
export function Header({ timed }) {
  const waiting = game.outbox?.waiting().length ?? 0;
  const state = [!game.online && words.offline, waiting > 0 && words.waiting(waiting)].filter(Boolean);
  return html`<header class=${game.isIn() ? "compact" : ""}>
      <${Emblem} hunt=${hunt} look=${look()}><${Logo} /><//>
      <div>
        <h1 ...${authored()}>${huntTitle()}</h1>
        ${timed && html`<${Schedule} />`}
      </div>
    </header>
    <div class="connection">${state.length > 0 && html`<p class="chip">${state.join(" · ")}</p>`}</div>`;
}
