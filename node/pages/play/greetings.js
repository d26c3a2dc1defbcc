/** The organiser's texts on /play as the game goes on: the lobby, the welcome, the text after a find, and the finish. */
import { Schedule } from "./notices.js";
import { authored, draw, game, look, textOf, titleOfTreasure, view, words } from "./session.js";
import { isComplete, missedPrizes } from "./treasures.js";
import { phaseOf } from "../shared/hunt-model.js";
import { html, useLayoutEffect, useRef, useState } from "../vendor/preact.js";

/** Characters that fit into the two lines of a folded welcome on a phone. */
const FOLDED_MAX = 70;

/** @param {{ text: unknown }} props the organiser's welcome or farewell */
export function Greeting({ text }) {
  return textOf(text) !== undefined && html`<p class="greeting" ...${authored()}>${text}</p>`;
}

/** @param {{ children?: unknown }} props shown below the name */
export function Lobby({ children }) {
  const { info, page, me } = game;
  const name = page === undefined ? me.name : page.name;
  const isDue = info !== undefined && phaseOf(info, game.now()) === "open";
  return html`<section class="lobby card">
    <h2>${words.youAreIn}${name !== undefined && html`, <bdi>${name}</bdi>`}</h2>
    ${children}
    <${Schedule} />
    ${info?.lobby && html`<p class="lobby-state">${words.lobby}</p>`}
    ${isDue && html`<p class="lobby-state">${words.starting}</p>`}
    <p class="quiet">${words.notYetOpen}</p>
    <${Greeting} text=${look().welcome} />
  </section>`;
}

/** A long welcome is folded, or it would push the first clue off the screen. */
function Welcome() {
  const [unfolded, setUnfolded] = useState(false);
  const text = textOf(look().welcome) ?? "";
  if (unfolded || text.length <= FOLDED_MAX) return html`<${Greeting} text=${text} />`;
  return html`<div class="greeting folded">
    <p ...${authored()}>${text}</p>
    <button class="plain" onClick=${() => setUnfolded(true)}>${words.more}</button>
  </div>`;
}

/** @param {{ title: string }} props */
function Finish({ title }) {
  return html`<section class="finish">
    <svg viewBox="0 0 24 24" aria-hidden="true">
      <path d="M5 22V3M5 4c5-3 9 3 14 0v10c-5 3-9-3-14 0" />
    </svg>
    <h2 tabindex="-1">${title}</h2>
    <${Greeting} text=${look().farewell} />
  </section>`;
}

/** The organiser's welcome until the first find, unless the join form has shown it; the farewell at the end. */
export function Greetings() {
  const { page, me } = game;
  if (view.verdicts.size > 0) return null;
  const fresh = page !== undefined && page.found.length + page.won.length === 0;
  if (isComplete() && page?.found.length === 0 && missedPrizes() > 0)
    return html`<${Finish} title=${fresh ? words.prizesGone : words.prizesGoneOrYours} />`;
  if (isComplete() && !fresh) return html`<${Finish} title=${words.complete} />`;
  if (isComplete()) return html`<${Greeting} text=${look().farewell} />`;
  return fresh && (me.key === undefined || me.guest) && html`<${Welcome} />`;
}

/** @param {{ id: string }} props */
function Story({ id }) {
  const card = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    if (!document.activeElement?.closest(".answer, .verdict")) card.current?.scrollIntoView({ block: "nearest" });
  }, []);
  const onClick = () => {
    game.setUnread(game.unread.filter((one) => one !== id));
    draw();
  };
  return html`<section class="story card" ref=${card}>
    <h2 ...${authored()}>${titleOfTreasure(id)}</h2>
    <p ...${authored()}>${game.about("after", id)}</p>
    <button onClick=${onClick}>${words.ok}</button>
  </section>`;
}

/** The texts after finds, until the player dismisses them. That of a prize is on its voucher. */
export function Stories() {
  const isShown = (/** @type {string} */ id) =>
    game.about("after", id) !== undefined &&
    !view.verdicts.has(id) &&
    !game.page?.vouchers?.some(({ treasure }) => treasure === id);
  return html`<div aria-live="polite">
    ${game.unread.filter(isShown).map((id) => html`<${Story} key=${id} id=${id} />`)}
  </div>`;
}
