/** The celebration of a find: a vibration, and confetti on its verdict. */
import { html } from "../vendor/preact.js";
import { game, onNews } from "./session.js";

const openedAt = Date.now();
/** The queue reports a result again after a reload, until the player has dismissed it. */
const heldBefore = [game.page?.found, game.page?.won, game.page?.pending, game.page?.lost].flat();

/** @type {Set<string>} the finds whose verdict the player has not seen */
const uncheered = new Set();

export const isStill = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

export const vibrate = () => isStill() || navigator.vibrate?.([60, 50, 120]);

/** @param {string} id Whether its find is news, which it is only once. */
export const takeCheer = (id) => uncheered.delete(id);

onNews((news) => {
  if (news.kind === "forgotten") uncheered.clear();
  if (news.kind !== "found" && news.kind !== "won") return;
  if ("entry" in news && news.entry.made_ms < openedAt && heldBefore.includes(news.treasure)) return;
  uncheered.add(news.treasure);
  vibrate();
});

/** @param {number} i */
function piece(i) {
  // The golden angle spreads the pieces evenly, without a visible pattern.
  const style = `--turn:${i * 137.5}deg;--reach:${60 + ((i * i * 37) % 131)}px;--hue:${i * 47}`;
  return html`<i class="confetti" style=${style}></i>`;
}

/** @param {{ pieces?: number }} props They burst from the centre of a `.burst`. */
export const Confetti = ({ pieces = 28 }) => !isStill() && Array.from({ length: pieces }, (_, i) => piece(i));
