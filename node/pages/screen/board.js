/** The leaderboard: a lane for each team, on which its emblem advances with its share of the leader's points. */
import { html, useLayoutEffect, useRef, useState } from "../vendor/preact.js";
import { durationText } from "../shared/duration.js";
import { TeamEmblem, teamStyle } from "../shared/emblem.js";
import { isPartial } from "../shared/hunt-model.js";
import { namesOf } from "../shared/names.js";
import { count } from "../shared/words.js";
import { hasTeams, LISTED_MAX, nameClass, RankingButtons, teamOf, useHeight, useTurn, w } from "./parts.js";
import { rankingsOf } from "./rankings.js";

/**
 * @typedef {import("./parts.js").View} View
 * @typedef {Omit<import("./rankings.js").Entry, "rank"> & { rank?: number, label: string }} Lane
 * @typedef {{ id: string, title: string, lanes: Lane[] }} Race
 */

const COLUMN_LANES = 8;
const PAGE_LANES = 2 * COLUMN_LANES;
const GLIDE = { duration: 900, easing: "cubic-bezier(.2, .8, .2, 1)" };

/**
 * The overall ranking, and those of the divisions that have anyone to show. The public board omits teams without
 * points. They follow without a rank, if the board is known to lack nobody else.
 * @param {View} view
 * @returns {Race[]}
 */
function racesOf({ hunt, board, teams = [] }) {
  if (!board) return [{ id: "", title: "", lanes: [] }];
  const ranked = new Set(board.entries.map(({ player }) => player));
  const others = isPartial(board) || board.next_cursor ? [] : teams.filter(({ player }) => !ranked.has(player));
  return rankingsOf(board, hunt?.display?.divisions).flatMap(({ id, title, board: { entries } }) => {
    const unranked = others.filter(({ division }) => !id || division === id).map((team) => ({ ...team, score: "0" }));
    const all = [...entries, ...unranked].slice(0, LISTED_MAX);
    const lanes = namesOf(all).map((label, at) => ({ ...all[at], label }));
    return id && lanes.length === 0 ? [] : { id, title, lanes };
  });
}

const startsOf = (/** @type {Race} */ { lanes }) =>
  Array.from({ length: Math.ceil(lanes.length / PAGE_LANES) || 1 }, (_, page) => page * PAGE_LANES);

/**
 * The pages of all rankings take turns, unless the button of a ranking or of a page is pressed.
 * @param {Race[]} races
 */
function useRace(races) {
  const [held, hold] = useState(/** @type {{ id?: string, from?: number }} */ ({}));
  const all = races.flatMap((race) => startsOf(race).map((from) => ({ race, from })));
  const chosen = all.filter(({ race, from }) => race.id === held.id && from === (held.from ?? from));
  const pages = chosen.length > 0 ? chosen : all;
  return { ...pages[useTurn(pages.length)], held, hold };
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

/** @param {{ view: View, race: Race, lane: Lane, best: number }} props */
function Row({ view, race, lane, best }) {
  const { player, rank, label, score, elapsed_ms, division, division_rank } = lane;
  const before = view.before.get(player);
  const rankBefore = !race.id ? before?.rank : before?.division === division ? before?.division_rank : undefined;
  const rose = rank ? (rankBefore ?? rank) - rank : 0;
  const title = race.id ? undefined : view.hunt?.display?.divisions?.find(({ id }) => id === division)?.title;
  return html`<li
    data-player=${player}
    class=${rank === 1 && !isPartial(view.board) ? "first" : ""}
    style=${{ ...teamStyle(teamOf(view, lane)), "--share": `${Number(score) / (best || 1)}` }}
  >
    <span class="rank">${rank ? count(rank) : "–"}</span>
    <p class=${title ? "divided" : ""}>
      <bdi class=${nameClass(label)}>${label}</bdi>
      ${rose > 0 && html`<span class="rose" role="img" aria-label=${w.rose(rose)}>▲${count(rose)}</span>`}
      ${title && html`<small>${division_rank ? w.rankIn(division_rank, title) : title}</small>`}
    </p>
    <div class="lane">
      <span class="bar"><${TeamEmblem} ...${teamOf(view, lane)} /></span>
      <span class="score">${count(Number(score))}</span>
      ${elapsed_ms && html`<span class="time">${durationText(elapsed_ms)}</span>`}
    </div>
  </li>`;
}

/** @param {{ view: View }} props */
export function Board({ view }) {
  const races = racesOf(view);
  const { race, from, held, hold } = useRace(races);
  const { lanes } = race;
  const starts = startsOf(race);
  const list = useHeight();
  useGlide(list);
  const columns = lanes.length > COLUMN_LANES ? 2 : 1;
  const rows = Math.min(COLUMN_LANES, Math.max(3, Math.ceil(lanes.length / columns)));
  const best = Number(lanes[0]?.score);
  const longest = Math.max(0, ...lanes.map(({ elapsed_ms = 0 }) => elapsed_ms));
  const widths = { "--digits": `${count(best).length}`, "--time": `${longest && durationText(longest).length}` };
  const style = { "--columns": `${columns}`, "--rows": `${rows}`, ...widths };
  const divided = races.length > 1;
  const wide = lanes.some(({ label }) => label.length > 9) ? "wide" : "";
  const players = divided || isPartial(view.board) ? 0 : (view.board?.players ?? 0);
  const isHeld = (/** @type {number} */ at) => held.id === race.id && held.from === at;
  const button = (/** @type {number} */ at) =>
    html`<button
      aria-current=${at === from}
      aria-pressed=${isHeld(at)}
      onClick=${() => hold(isHeld(at) ? {} : { id: race.id, from: at })}
    >
      ${count(at + 1)}–${count(Math.min(at + PAGE_LANES, lanes.length))}
    </button>`;
  return html`<section class="race" aria-labelledby="board">
    <div class="heading">
      <h2 id="board" class=${divided ? "unseen" : ""}>${w.board}</h2>
      ${divided && html`<${RankingButtons} view=${view} rankings=${races} current=${race.id} held=${held.id} hold=${(/** @type {string=} */ id) => hold({ id })} />`}
      ${starts.length > 1 && starts.map(button)}
      ${players > 0 && html`<span class="count">${hasTeams(view) ? w.teams(players) : w.players(players)}</span>`}
    </div>
    ${
      lanes.length === 0
        ? html`<p class="wait">${w.noBoard}</p>`
        : html`<ol class="board ${columns > 1 ? "double" : wide}" role="list" ref=${list} style=${style}>
            ${lanes.slice(from, from + PAGE_LANES).map((lane) => html`<${Row} key=${lane.player} ...${{ view, race, lane, best }} />`)}
          </ol>`
    }
  </section>`;
}
