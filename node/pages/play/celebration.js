/**
 * The celebration of a find: a card, confetti and a vibration. It takes no input, and screen readers get the page's
 * status message instead.
 */
import { draw, game, onNews, titleOfTreasure, words } from "./session.js";
import { html } from "../vendor/preact.js";
import { count } from "../shared/words.js";

/** As in celebration.css. */
const SHOWN_MS = 3000;
const PIECES = 28;

const openedAt = Date.now();
/** The queue reports a result again after a reload, until the player has dismissed it. */
const heldBefore = [game.page?.found, game.page?.won].flat();

/** @type {{ treasure: string, points?: number, key: number } | undefined} */
let shown;
let timer = 0;

function end() {
  shown = undefined;
  draw();
}

onNews((news) => {
  if (news.kind === "forgotten") shown = undefined;
  if (news.kind !== "found" && news.kind !== "won") return;
  const own = "entry" in news ? news : undefined;
  if (own && own.entry.made_ms < openedAt && heldBefore.includes(own.treasure)) return;
  clearTimeout(timer);
  timer = setTimeout(end, SHOWN_MS);
  shown = { treasure: news.treasure, points: own?.points, key: timer };
  if (!matchMedia("(prefers-reduced-motion: reduce)").matches) navigator.vibrate?.([60, 50, 120]);
});

/** @param {number} i */
function piece(i) {
  // The golden angle spreads the pieces evenly, without a visible pattern.
  const style = `--turn:${i * 137.5}deg;--reach:${90 + ((i * 53) % 110)}px;--hue:${i * 47}`;
  return html`<i style=${style}></i>`;
}

export function Celebration() {
  if (shown === undefined) return null;
  const { treasure, points, key } = shown;
  const gain = points ? `${points > 0 ? "+" : ""}${count(points)} ${words.points(points)}` : "";
  return html`<div class="celebration" key=${key} aria-hidden="true">
    ${Array.from({ length: PIECES }, (_, i) => piece(i))}
    <p data-title=${titleOfTreasure(treasure)} data-gain=${points === undefined ? words.won : gain}></p>
  </div>`;
}
