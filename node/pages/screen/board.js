/** The leaderboard: a lane for each team, on which its emblem advances with its share of the leader's points. */
import { html, useLayoutEffect, useRef, useState } from "../vendor/preact.js";
import { TeamEmblem, teamStyle } from "../shared/emblem.js";
import { isPartial } from "../shared/hunt-model.js";
import { namesOf } from "../shared/names.js";
import { count } from "../shared/words.js";
import { hasTeams, LISTED_MAX, nameClass, teamOf, useHeight, useTurn, w } from "./parts.js";

/**
 * @typedef {import("./watch.js").View} View
 * @typedef {{ player: string, name?: string, score: string, rank?: number, label: string }} Lane
 */

const COLUMN_LANES = 8;
const PAGE_LANES = 2 * COLUMN_LANES;
const GLIDE = { duration: 900, easing: "cubic-bezier(.2, .8, .2, 1)" };

/**
 * The public board omits teams without points. They follow without a rank, if the board is known to lack nobody else.
 * @param {View} view
 * @returns {Lane[]}
 */
function lanesOf({ board, teams = [] }) {
  if (!board) return [];
  const ranked = new Set(board.entries.map(({ player }) => player));
  const others = isPartial(board) || board.next_cursor ? [] : teams.filter(({ player }) => !ranked.has(player));
  const all = [...board.entries, ...others.map((team) => ({ ...team, score: "0" }))].slice(0, LISTED_MAX);
  return namesOf(all).map((label, at) => ({ ...all[at], label }));
}

/**
 * Lanes that change places glide there, unless the viewer prefers reduced motion.
 * @param {{ current: HTMLElement | null }} list
 */
function useGlide(list) {
  const places = useRef(/** @type {Map<string | undefined, { at: number, x: number, y: number }>} */ (new Map()));
  useLayoutEffect(() => {
    const calm = matchMedia("(prefers-reduced-motion: reduce)").matches;
    const before = places.current;
    places.current = new Map();
    for (const [at, row] of /** @type {HTMLElement[]} */ (Array.from(list.current?.children ?? [])).entries()) {
      const [old, x, y] = [before.get(row.dataset.player), row.offsetLeft, row.offsetTop];
      places.current.set(row.dataset.player, { at, x, y });
      if (old && old.at !== at && !calm)
        row.animate({ transform: [`translate(${old.x - x}px, ${old.y - y}px)`, "none"] }, GLIDE);
    }
  });
}

/** @param {{ view: View, lane: Lane, best: number }} props */
function Row({ view, lane, best }) {
  const { player, rank, label, score } = lane;
  const rose = rank ? (view.before.get(player)?.rank ?? rank) - rank : 0;
  return html`<li
    data-player=${player}
    class=${rank === 1 && !isPartial(view.board) ? "first" : ""}
    style=${{ ...teamStyle(teamOf(view, lane)), "--share": `${Number(score) / (best || 1)}` }}
  >
    <span class="rank">${rank ? count(rank) : "–"}</span>
    <p>
      <bdi class=${nameClass(label)}>${label}</bdi>
      ${rose > 0 && html`<span class="rose" role="img" aria-label=${w.rose(rose)}>▲${count(rose)}</span>`}
    </p>
    <div class="lane">
      <span class="bar"><${TeamEmblem} ...${teamOf(view, lane)} /></span>
      <span class="score">${count(Number(score))}</span>
    </div>
  </li>`;
}

/** @param {{ view: View }} props Pages take turns, unless the button of one is pressed. */
export function Board({ view }) {
  const lanes = lanesOf(view);
  const starts = lanes.map((_, at) => at).filter((at) => at % PAGE_LANES === 0);
  const [held, hold] = useState(-1);
  const turn = useTurn(starts.length);
  const from = starts.includes(held) ? held : starts[turn];
  const list = useHeight();
  useGlide(list);
  const columns = lanes.length > COLUMN_LANES ? 2 : 1;
  const rows = Math.min(COLUMN_LANES, Math.max(3, Math.ceil(lanes.length / columns)));
  const best = Number(lanes[0]?.score);
  const style = { "--columns": `${columns}`, "--rows": `${rows}`, "--digits": `${count(best).length}` };
  const wide = lanes.some(({ label }) => label.length > 9) ? "wide" : "";
  const players = isPartial(view.board) ? 0 : (view.board?.players ?? 0);
  const button = (/** @type {number} */ at) =>
    html`<button aria-current=${at === from} aria-pressed=${at === held} onClick=${() => hold(at === held ? -1 : at)}>
      ${count(at + 1)}–${count(Math.min(at + PAGE_LANES, lanes.length))}
    </button>`;
  return html`<section class="race" aria-labelledby="board">
    <div class="heading">
      <h2 id="board">${w.board}</h2>
      ${starts.length > 1 && starts.map(button)}
      ${players > 0 && html`<span class="count">${hasTeams(view) ? w.teams(players) : w.players(players)}</span>`}
    </div>
    ${
      lanes.length === 0
        ? html`<p class="wait">${w.noBoard}</p>`
        : html`<ol class="board ${columns > 1 ? "double" : wide}" role="list" ref=${list} style=${style}>
            ${lanes.slice(from, from + PAGE_LANES).map((lane) => html`<${Row} key=${lane.player} ...${{ view, lane, best }} />`)}
          </ol>`
    }
  </section>`;
}
