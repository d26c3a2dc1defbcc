/** The card of a question that this phone's answer has closed. It stays until the player presses Next. */
import { Confetti } from "./celebration.js";
import { PaidTips } from "./help.js";
import { cardId, keepFocus, showCard } from "./question.js";
import { isUnsolved } from "./rules.js";
import { authored, describe, draw, game, isMiss, titleOfTreasure, view, words } from "./session.js";
import { html, useLayoutEffect, useRef } from "../vendor/preact.js";
import { count } from "../shared/words.js";

const MARKS = {
  right: "M21 38l10 10 20-23",
  wrong: "M25 25l22 22M47 25L25 47",
  undecided: "M36 19v18l11 7",
  skipped: "M23 36h26",
};

/** @param {{ kind: keyof typeof MARKS }} props */
export const Mark = ({ kind }) =>
  html`<svg class="mark" viewBox="0 0 72 72" aria-hidden="true">
    <circle cx="36" cy="36" r="33" />
    <path pathLength="1" d=${MARKS[kind]} />
  </svg>`;

/**
 * Only the player's page tells who got a prize, and how a team-mate has closed a station.
 *
 * @param {string} id
 * @param {import("./rules.js").Entry} entry
 * @returns {{ kind: keyof typeof MARKS, headline?: string, note?: string }}
 */
function judge(id, entry) {
  const { outcome, how = game.about("how", id) } = entry.result ?? {};
  const { page } = game;
  const isHeld = [page?.found, page?.won].flat().includes(id);
  if (outcome === "already")
    return { kind: isUnsolved(how) ? "wrong" : isHeld ? "right" : "undecided", note: describe(entry) };
  if (isUnsolved(how)) return { kind: "wrong", headline: words.notQuite, note: words.noTries };
  if (outcome === "found" || isHeld) return { kind: "right", headline: words.right };
  const note = (page?.lost.includes(id) ? words.saidLost : words.saidPending)(titleOfTreasure(id));
  return { kind: "undecided", headline: words.right, note };
}

/**
 * Tells the style sheet how far the points have to fly.
 *
 * @param {HTMLElement} card
 */
function aimAtScore(card) {
  const [from, to] = [card.querySelector(".gain"), document.querySelector(".score strong")].map((one) =>
    one?.getBoundingClientRect(),
  );
  if (from && to) card.style.setProperty("--way", `${to.right - from.right}px ${to.top - from.top}px`);
}

/** @param {{ id: string, entry: import("./rules.js").Entry }} props */
export function Verdict({ id, entry }) {
  const card = useRef(/** @type {HTMLElement | null} */ (null));
  const { kind, headline, note } = judge(id, entry);
  const after = game.page?.vouchers?.some(({ treasure }) => treasure === id) ? undefined : game.about("after", id);
  const points = (kind === "right" && entry.result?.points) || 0;
  useLayoutEffect(() => {
    // A late verdict must not interrupt the next answer, an earlier verdict, or the list of what did not count.
    if (!document.activeElement?.closest("form, .verdict") && !game.outbox?.late().some(isMiss)) showCard(id);
  }, []);
  useLayoutEffect(() => {
    if (card.current === document.activeElement && after) showCard(id);
    if (card.current) aimAtScore(card.current);
  }, [after, kind]);
  const onNext = (/** @type {MouseEvent} */ { currentTarget }) => {
    view.verdicts.delete(id);
    game.setUnread(game.unread.filter((one) => one !== id));
    const next = document.querySelector(`#${cardId(id)} ~ :not(.is-folded)`);
    draw();
    keepFocus(/** @type {Element} */ (currentTarget), document.querySelector(".verdict") ?? next);
  };
  return html`<li id=${cardId(id)} class="treasure card verdict ${kind}" tabindex="-1" ref=${card}>
    <h3 ...${authored()}>${titleOfTreasure(id)}</h3>
    <div class="burst"><${Mark} key=${kind} kind=${kind} />${points > 0 && html`<${Confetti} />`}</div>
    ${headline && html`<p class="headline">${headline}</p>`}
    ${entry.result?.outcome !== "already" && html`<p class="given" ...${authored()}>${entry.action.answer}</p>`}
    ${note && html`<p>${note}</p>`}
    ${points > 0 && html`<p class="gain number" data-gain="+${count(points)}">+${count(points)}</p>`}
    <div class="sequel" aria-live="polite">
      ${after && html`<p class="after" ...${authored()}>${after}</p>`}<${PaidTips} id=${id} />
    </div>
    <button class="main" onClick=${onNext}>${words.next}</button>
  </li>`;
}
