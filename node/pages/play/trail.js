/** The player's progress as a trail of stones, along which their emblem walks to a cairn. */
import { Cairn } from "../shared/cover.js";
import { TeamEmblem } from "../shared/emblem.js";
import { html } from "../vendor/preact.js";
import { game, team } from "./session.js";
import { findable, isComplete, tally, unsaved } from "./treasures.js";

/** A longer trail is drawn to scale. */
const STONES_MAX = 12;

/** @param {{ isAtFind: boolean }} props the emblem stays on a stone until the player goes on */
export function Trail({ isAtFind }) {
  const { all, done, solved } = tally();
  const saved = game.outbox?.saved().length ? findable().length - unsaved().length : 0;
  const behind = Math.max(0, Math.min(all, done + saved) - Number(isAtFind));
  const ahead = Math.max(0, all - behind - 1);
  const stone = (/** @type {number} */ at) =>
    html`<li
      key=${at}
      class="stone ${at < solved ? "is-solved" : at < done ? "is-unsolved" : at < behind ? "is-saved" : ""}"
    ></li>`;
  const stones = (/** @type {number} */ from, /** @type {number} */ length) =>
    all > STONES_MAX
      ? html`<li class="stretch ${from === 0 ? "is-solved" : ""}" style=${{ flexGrow: length }}></li>`
      : Array.from({ length }, (_, at) => stone(from + at));
  return html`<ol class="trail ${isComplete() ? "is-complete" : ""}" aria-hidden="true">
    ${stones(0, behind)}
    <li class="walker" key=${`walker ${behind}`}><${TeamEmblem} ...${team()} /></li>
    ${stones(behind + 1, ahead)}
    <li><${Cairn} /></li>
  </ol>`;
}
