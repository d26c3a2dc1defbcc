/** The view of a station that is closed: how it ended, the organiser's text, a photo or a voucher, and the way on. */
import { html, useRef } from "../vendor/preact.js";
import { Confetti, takeCheer } from "./celebration.js";
import { bonusOf, isVoided, StationDecisions } from "./decisions.js";
import { Heading, MainButton, NextButton, View } from "./dock.js";
import { PaidTips } from "./help.js";
import { currentStation, goNext } from "./navigation.js";
import { parts, timing } from "./on-demand.js";
import { isAccepted } from "./rules.js";
import { authored, game, isTeam, phase, titleOfTreasure, wording, words } from "./session.js";
import { numbered } from "./station.js";
import { isComplete, signed, stateOf, titleOfOpen, worth } from "./treasures.js";
import { Voucher } from "./voucher.js";

const MARKS = {
  right: "M21 38l10 10 20-23",
  wrong: "M25 25l22 22M47 25L25 47",
  undecided: "M36 19v18l11 7",
  skipped: "M23 36h26",
};
const ICONS = { right: "check", wrong: "cross", undecided: "clock", skipped: "dash" };

/** @typedef {{ kind: keyof typeof MARKS, headline: string, note?: string, title?: string, answer?: string }} Judgement */

/** @param {{ kind: keyof typeof MARKS }} props */
export const Mark = ({ kind }) =>
  html`<svg class="mark" viewBox="0 0 72 72" aria-hidden="true">
    <circle cx="36" cy="36" r="33" />
    <path pathLength="1" d=${MARKS[kind]} />
  </svg>`;

/**
 * This phone's claim that has closed the station, unless the organiser has taken that back.
 *
 * @param {string} id
 */
function ownClaim(id) {
  const last = game
    .ownEntries()
    .filter((entry) => isAccepted(entry) && entry.result?.treasure === id)
    .at(-1);
  return last && !isVoided(id, last.seq) ? last : undefined;
}

/**
 * The player's page decides, since the organiser or a team-mate may have changed what this phone's claim did.
 *
 * @param {string} id
 * @param {import("./rules.js").Entry} [own]
 * @returns {Judgement}
 */
function judge(id, own) {
  const [state, how, title] = [stateOf(id), game.about("how", id), titleOfTreasure(id)];
  const solved = own?.action.answer === undefined ? words.foundIt : words.right;
  if (state === "pending") return { kind: "undecided", headline: solved, note: words.saidPending(title) };
  if (state === "lost") return { kind: "skipped", headline: words.tooSlow, note: words.saidLost(title) };
  if (state === "won") return { kind: "right", headline: words.wonIt };
  if (state === undefined) {
    const isSoldOut = game.page?.open.some((one) => one.id === id && one.supply_left === 0);
    return { kind: "skipped", headline: isSoldOut ? words.said.sold_out : words.said.closed };
  }
  if (how === "skipped") return { kind: "skipped", headline: words.skipped };
  if (how === "failed")
    return { kind: "wrong", headline: words.notQuite, note: own ? words.noTries : wording().usedLastTry(title) };
  return { kind: "right", headline: own || how === "granted" || !isTeam() ? solved : words.teamFoundThis };
}

/** @param {{ id: string }} props */
export function Verdict({ id }) {
  const own = ownClaim(id);
  const { kind, headline, note, title: known, answer = own?.action.answer } = timing()?.judge(id) ?? judge(id, own);
  const isFresh = useRef(false);
  isFresh.current ||= takeCheer(id);
  const voucher = game.page?.vouchers?.find(({ treasure }) => treasure === id);
  const points = kind === "right" ? (game.about("points", id) ?? own?.result?.points ?? 0) : 0;
  const [after, current] = [game.about("after", id), currentStation()?.id === id ? currentStation() : undefined];
  const title = stateOf(id) ? titleOfTreasure(id) : (known ?? (current && titleOfOpen(current)));
  const print = kind === "right" && parts.photos.module?.printOf(id, points > 0 ? signed(points) : "");
  const card = html`<div class="figure outcome ${kind}">
    <div class="burst">
      <${Mark} key=${kind} kind=${kind} />${isFresh.current && kind === "right" && html`<${Confetti} />`}
    </div>
    <p class="headline">${headline}</p>
    ${answer && html`<p class="given" ...${authored()}>${answer}</p>`} ${note && html`<p>${note}</p>`}
    ${points > 0 && html`<p class="gain number">${signed(points)}</p>`}
  </div>`;
  const isLast = isComplete() || phase() === "over";
  const action = isLast
    ? html`<${MainButton} label=${words.resume} icon="next" onClick=${goNext} />`
    : html`<${NextButton} />`;
  const total = points + bonusOf(id);
  const verb = print ? words.photoSent : voucher ? words.wonIt : words.outcomes[kind];
  return html`<${View} kind="verdict ${isFresh.current ? "is-fresh" : ""}" action=${action}>
    <${Heading}
      icon=${ICONS[kind]}
      verb=${verb}
      chip=${total > 0 && worth(total)}
      title=${numbered(title, current?.step)}
    />
    ${voucher ? html`<${Voucher} voucher=${voucher} />` : print || card}
    <div class="sequel" aria-live="polite">
      ${after && !voucher && html`<p class="after" ...${authored()}>${after}</p>`}<${PaidTips} id=${id} />
      <${StationDecisions} id=${id} isOpen=${false} />
    </div>
  <//>`;
}
