/**
 * The celebration of a find. A question gets a verdict on its card; any other find gets a label, which takes no input.
 * Screen readers get the page's status message instead.
 */
import { draw, game, onNews, phase, titleOfTreasure, view, words } from "./session.js";
import { html } from "../vendor/preact.js";
import { count } from "../shared/words.js";

/** As in celebration.css. */
const SHOWN_MS = 3000;

const openedAt = Date.now();
/** The queue reports a result again after a reload, until the player has dismissed it. */
const heldBefore = [game.page?.found, game.page?.won, game.page?.pending, game.page?.lost].flat();

/** @type {{ treasure: string, points?: number, key: number } | undefined} */
let shown;
let timer = 0;

function end() {
  shown = undefined;
  draw();
}

export const isStill = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

export const vibrate = () => isStill() || navigator.vibrate?.([60, 50, 120]);

/** @type {(treasure: string, entry: import("./rules.js").Entry) => boolean} */
const isOldNews = (treasure, entry) => entry.made_ms < openedAt && heldBefore.includes(treasure);

onNews((news) => {
  if (news.kind === "forgotten") shown = undefined;
  if (news.kind === "verdict") {
    const { treasure, answered } = news;
    if (isOldNews(treasure, answered) || view.verdicts.has(treasure) || phase() === "over") return;
    view.verdicts.set(treasure, answered);
    game.setUnread(game.unread.filter((id) => view.verdicts.has(id))); // earlier texts are out of date
  }
  if (news.kind !== "found" && news.kind !== "won") return;
  const own = "entry" in news ? news : undefined;
  if (own && isOldNews(own.treasure, own.entry)) return;
  vibrate();
  if (view.verdicts.has(news.treasure)) return;
  clearTimeout(timer);
  timer = setTimeout(end, SHOWN_MS);
  shown = { treasure: news.treasure, points: own?.points, key: timer };
});

/** @param {number} i */
function piece(i) {
  // The golden angle spreads the pieces evenly, without a visible pattern.
  const style = `--turn:${i * 137.5}deg;--reach:${60 + ((i * i * 37) % 131)}px;--hue:${i * 47}`;
  return html`<i class="confetti" style=${style}></i>`;
}

/** @param {{ pieces?: number }} props They burst from the centre of a `.burst`. */
export const Confetti = ({ pieces = 28 }) => !isStill() && Array.from({ length: pieces }, (_, i) => piece(i));

export function Celebration() {
  if (shown === undefined) return null;
  const { treasure, points, key } = shown;
  const gain = points ? `${points > 0 ? "+" : ""}${count(points)} ${words.points(points)}` : "";
  return html`<div class="celebration burst" key=${key} aria-hidden="true">
    <${Confetti} />
    <p data-title=${titleOfTreasure(treasure)} data-gain=${points === undefined ? words.won : gain}></p>
  </div>`;
}
