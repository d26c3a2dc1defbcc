/** The player's standing on /play: score, rank, neighbours on the board, and reactions to and from them. */
import { backoffMs, sleep } from "../shared/cluster.js";
import { namesOf } from "../shared/names.js";
import { react } from "./actions.js";
import { Cairn, STONES_MAX, tally } from "./cairn.js";
import { fetchNeighbours } from "./poll.js";
import { game, view, wording, words } from "./session.js";
import { isFrozen, phaseOf } from "../shared/hunt-model.js";
import { html, useEffect, useRef, useState } from "../vendor/preact.js";
import { count } from "../shared/words.js";

/** @typedef {import("./game.js").Around} Around */

/** How long neighbours that were fetched on request are shown. Polls do not update them. */
const FETCHED_MS = 60000;

/**
 * The player's score is current, but the ranks are from the last board. Until the next one, this keeps a lower score
 * from showing the same rank as a higher one.
 *
 * @param {Around | undefined} around
 */
function neighbours(around) {
  const own = around?.frozen_epoch === undefined ? game.page?.score : undefined;
  const entries = (around?.entries ?? [])
    .map((entry) => ({ ...entry, score: (entry.player === game.me.player && own) || entry.score }))
    .sort((a, b) => Number(b.score) - Number(a.score));
  entries.forEach((entry, at) => {
    const above = entries[at - 1];
    if (entry.rank === undefined || above?.rank === undefined) return;
    entry.rank = Math.max(entry.rank, entry.score === above.score ? above.rank : (entries[0].rank ?? 1) + at);
  });
  return entries;
}

/** From then on, ranks are kept for the result's screen. */
export const hasEnded = () => game.info !== undefined && phaseOf(game.info, game.now()) === "over";

function describeRank() {
  const { info, around, page } = game;
  const own = neighbours(around).find(({ player }) => player === game.me.player);
  if (!Number(own?.score ?? page?.score) || hasEnded()) return "";
  const rank = own?.rank ?? page?.rank;
  const frozen = around?.frozen_epoch !== undefined || (info !== undefined && isFrozen(info, game.now()));
  if (rank === undefined) return frozen ? "" : words.unranked;
  const standing = words.rank(count(rank), count(Math.max(rank, around?.players ?? 0)));
  return frozen ? words.rankAtFreeze(standing) : standing;
}

/** @param {{ score: number }} props When it changes, the previous score stays in front until the points have landed. */
function Points({ score }) {
  const last = useRef({ score, before: /** @type {string | undefined} */ (undefined) });
  if (score !== last.current.score) last.current = { score, before: count(last.current.score) };
  if (view.verdicts.size === 0) last.current.before = undefined;
  const { before } = last.current;
  return html`<p class="score">
    <strong class="number" key=${score} data-before=${before}>${count(score)}</strong> ${words.points(score)}
  </p>`;
}

/** @param {{ children?: unknown }} props shown beside the name */
export function Score({ children }) {
  const name = game.page === undefined ? game.me.name : game.page.name;
  const received = Object.entries(game.page?.reactions ?? {});
  const { all, done, solved } = tally();
  const progress = html`<span id="progress" class="number"
    >${(solved < done ? words.progressDone : words.progress)(done, all)}</span
  >`;
  const hasCairn = all > 0 && all <= STONES_MAX;
  return html`<div class="standing card ${hasCairn ? "with-cairn" : ""} ${view.verdicts.size > 0 ? "is-pinned" : ""}">
    ${hasCairn && html`<${Cairn} all=${all} done=${done} solved=${solved} />`}
    <div class="who">
      ${name !== undefined && html`<p class="player"><bdi>${name}</bdi></p>`} ${children}
      ${hasCairn && html`<p class="quiet">${progress}</p>`}
      ${!game.page?.banned && html`<p class="quiet">${describeRank()}</p>`}
    </div>
    <${Points} score=${Number(game.page?.score ?? 0)} />
    ${all > STONES_MAX && html`<p class="progress"><progress max=${all} value=${done} aria-labelledby="progress" />${progress}</p>`}
    ${
      received.length > 0 &&
      html`<p class="received">
        <span class="quiet">${words.received}</span>
        ${received.map(([emoji, times]) => html` <span class="chip" key=${emoji}>${emoji} ${count(times)}</span>`)}
      </p>`
    }
  </div>`;
}

/** @param {{ player: string, name: string, emoji: string[] }} props */
function Reactions({ player, name, emoji }) {
  const [open, setOpen] = useState(false);
  const button = (/** @type {string} */ one) => {
    const onClick = () => {
      setOpen(false);
      react(player, name, one);
    };
    return html`<button class="emoji" key=${one} aria-label=${words.sendEmoji(one, name)} onClick=${onClick}>
      ${one}
    </button>`;
  };
  if (emoji.length === 1) return button(emoji[0]);
  return html`<button
      class="emoji"
      aria-label=${words.reactTo(name)}
      aria-expanded=${open}
      onClick=${() => setOpen(!open)}
    >
      ${open ? "×" : html`${emoji[0]}<small>+</small>`}
    </button>
    ${open && html`<div class="palette">${emoji.map(button)}</div>`}`;
}

/** @param {{ around: Around | undefined }} props */
function List({ around }) {
  const entries = neighbours(around);
  const names = namesOf(entries);
  const playing = game.info !== undefined && phaseOf(game.info, game.now()) === "open";
  const emoji = (playing && game.info?.reactions) || [];
  if (entries.length < 2) return null;
  return html`<section>
    <h2>${words.neighbours}</h2>
    ${Boolean(around?.missing_ranges?.length) && html`<p class="quiet">${words.partial}</p>`}
    <ol class="rows card neighbours ${emoji.length > 0 ? "with-emoji" : ""}">
      ${entries.map(({ player, rank, score }, at) => {
        const me = player === game.me.player;
        return html`<li key=${player} class=${me ? "me" : ""}>
          <span class="place number">${rank !== undefined && score !== "0" ? count(rank) : "–"}</span>
          <span class="what"><bdi>${names[at]}</bdi>${me && ` (${wording().you})`}</span>
          <span class="number">${count(Number(score))}</span>
          ${!me && emoji.length > 0 && html`<${Reactions} player=${player} name=${names[at]} emoji=${emoji} />`}
        </li>`;
      })}
    </ol>
  </section>`;
}

/** Neighbours that the board does not list are too costly to poll, so they are fetched when the player asks for them. */
function ListOnRequest() {
  const [around, setAround] = useState(/** @type {Around | undefined} */ (undefined));
  const [waiting, setWaiting] = useState(false);
  const [failures, setFailures] = useState(0);
  useEffect(() => {
    const timer = setTimeout(() => setAround(undefined), FETCHED_MS);
    return () => clearTimeout(timer);
  }, [around]);
  const onClick = async () => {
    setWaiting(true);
    try {
      setAround(await fetchNeighbours(game.hunt, game.me));
      setFailures(0);
    } catch {
      setFailures(failures + 1);
      await sleep(backoffMs(failures + 1));
    }
    setWaiting(false);
  };
  if (around !== undefined && around.entries.length > 1) return html`<${List} around=${around} />`;
  return html`<section class="on-request">
    <h2>${words.neighbours}</h2>
    <p class="quiet" aria-live="polite">${failures > 0 && words.noNeighbours}</p>
    <button disabled=${waiting} onClick=${onClick}>${words.showNeighbours}</button>
  </section>`;
}

/** During a freeze nobody else can be identified. */
export const hasNeighbours = () => (game.around?.players ?? 0) > 1 && game.around?.frozen_epoch === undefined;

export function Neighbours() {
  const { around, me } = game;
  // The board lists only the best 1000 with points.
  const unlisted = hasNeighbours() && (around?.entries.length ?? 0) < 2;
  return unlisted ? html`<${ListOnRequest} key=${me.token} />` : html`<${List} around=${around} />`;
}
