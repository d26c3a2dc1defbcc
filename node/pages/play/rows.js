/** The rows that list stations on /play: open ones, those that are done, and vouchers. A tap opens the station. */
import { Icon } from "../shared/icons.js";
import { count } from "../shared/words.js";
import { html, useState } from "../vendor/preact.js";
import { bonusOf } from "./decisions.js";
import { formatLength } from "./guide.js";
import { closesSoon, metresTo } from "./itinerary.js";
import { go } from "./navigation.js";
import { parts, timing } from "./on-demand.js";
import { isUnsolved } from "./rules.js";
import { needsScan } from "./scan.js";
import { authored, game, textOf, titleOfTreasure, words } from "./session.js";
import { KIND_ICONS, kindOf, savedFor, signed, stateOf, titleOfOpen } from "./treasures.js";

/** @typedef {import("../vendor/preact.js").Children} Children */

const PAGE = 50;

/**
 * @template T
 * @param {{ items: T[], row: (item: T) => Children, children?: Children }} props `children` are rows before the others
 */
export function Rows({ items, row, children }) {
  const [length, setLength] = useState(PAGE);
  return html`<ul class="rows">
      ${children}${items.slice(0, length).map(row)}
    </ul>
    ${items.length > length && html`<button class="plain" onClick=${() => setLength(length + PAGE)}>${words.showMore(items.length - length)}</button>`}`;
}

/** @param {{ id?: string, kind?: string, badge: Children, title: Children, facts?: unknown[], note?: Children, children?: Children }} props */
export function Row({ id, kind = "", badge, title, facts = [], note, children }) {
  const content = html`<span class="badge number">${badge}</span>
    <span class="what"
      ><b ...${authored()}>${title}</b> <small dir="auto">${facts.filter(Boolean).join(" · ")}</small>${note}</span
    >
    ${children}`;
  return html`<li class=${kind}>
    ${id === undefined ? html`<div>${content}</div>` : html`<button onClick=${() => go({ name: "station", id })}>${content}</button>`}
  </li>`;
}

/** @param {import("../shared/icons.js").IconName} name */
const icon = (name) => html`<${Icon} name=${name} />`;

/** @param {{ open: Api.OpenTreasure, isNext?: boolean, fix?: import("../shared/position.js").Fix }} props */
export function OpenRow({ open, isNext, fix }) {
  const { id, step, hint, photo, supply_left, timer } = open;
  const title = titleOfOpen(open);
  const question = needsScan(open) ? undefined : textOf(open.display?.question);
  const name = title ?? hint ?? question ?? (open.by_code ? words.noHintCode : words.noHint);
  if (supply_left === 0)
    return html`<${Row} kind="is-off" badge=${icon("gift")} title=${name} facts=${[words.allGone]} />`;
  const [saved, metres] = [savedFor(open), metresTo(open, fix)];
  const state = saved ? words.saved : photo?.rejected ? words.photoRejected : isNext && step && words.yourNext;
  // A route's clues are read at their station. Elsewhere they help to choose one.
  const about = (!step && title && hint) || (supply_left ? words.prize : words.kinds[kindOf(open)]);
  const isHot = closesSoon(open, game.now());
  const badge =
    saved || isHot
      ? icon("clock")
      : timer
        ? icon("flag")
        : step
          ? count(step)
          : icon(supply_left ? "gift" : KIND_ICONS[kindOf(open)]);
  const facts = [metres !== undefined && formatLength(metres), state || about];
  return html`<${Row}
    id=${id}
    kind="treasure ${isNext ? "is-next" : ""} ${saved ? "is-saved" : isHot ? "is-hot" : ""}"
    badge=${badge}
    title=${name}
    facts=${facts}
    note=${timing()?.rowNote(open)}
  >
    ${supply_left ? html`<span class="left"><b>${count(supply_left)}</b> ${words.leftOver}</span>` : (!timer || open.points > 0) && html`<span class="number">${count(open.points)}</span>`}
  <//>`;
}

/** @param {{ id: string }} props */
export function DoneRow({ id }) {
  const [state = "found", how, bonus] = [stateOf(id), game.about("how", id), bonusOf(id)];
  const mark = isUnsolved(how)
    ? how === "failed"
      ? "cross"
      : "dash"
    : { pending: "clock", won: "star", found: "check", lost: "dash" }[state];
  const points = (game.about("points", id) ?? 0) + bonus;
  const badge =
    parts.photos.module?.thumbnailOf(id) ?? icon(/** @type {import("../shared/icons.js").IconName} */ (mark));
  const facts = [how ? words.how[how] : state !== "found" && words[state], bonus > 0 && words.withBonus(count(bonus))];
  return html`<${Row}
    id=${id}
    kind="is-done ${isUnsolved(how) ? how : state}"
    badge=${badge}
    title=${titleOfTreasure(id)}
    facts=${facts}
  >
    ${points !== 0 && html`<b class="number">${signed(points)}</b>`}
  <//>`;
}

/** The vouchers that have not been collected. */
export function VoucherRows() {
  return (game.page?.vouchers ?? [])
    .filter(({ collected_ms }) => collected_ms === undefined)
    .map(
      ({ treasure: id }) =>
        html`<${Row}
          key=${`voucher ${id}`}
          id=${id}
          kind="is-hot"
          badge=${icon("star")}
          title=${words.youWon(titleOfTreasure(id))}
          facts=${[words.showAtDesk]}
        >
          ${icon("next")}
        <//>`,
    );
}
