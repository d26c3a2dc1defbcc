/**
 * The podium of a final board. It reveals third, second and first place, and only then the other teams and the prizes.
 * The divisions' podiums come before the overall one, which would give their winners away.
 */
import { html, useEffect, useLayoutEffect, useRef, useState } from "../vendor/preact.js";
import { durationText } from "../shared/duration.js";
import { TeamEmblem, teamStyle } from "../shared/emblem.js";
import { podiumOf } from "../shared/hunt-model.js";
import { namesOf } from "../shared/names.js";
import { count } from "../shared/words.js";
import { Awards } from "./news.js";
import { LISTED_MAX, nameClass, PAGE_MS, RankingButtons, teamOf, useHeight, useTurn, w } from "./parts.js";
import { commonTime, rankingsOf, tieRulesOf } from "./rankings.js";
import { play } from "./sound.js";

/**
 * @typedef {import("./parts.js").View} View
 * @typedef {Api.Leaderboard["entries"][0] & { label: string }} Entry
 */

/** The steps are empty at first: a screen reader announces only what is added to a region that it knows. */
const OPENING_MS = 700;
/** Time to read out a name. */
const STEP_MS = 3000;
const PLACES = ["first", "second", "third"];
/** Each piece has a team's colour, and its own place, delay, speed and drift, from 0 to 1. */
const CONFETTI = Array.from({ length: 90 }, (_, at) => ({
  ...teamStyle({ player: `${at}` }),
  ...Object.fromEntries(["--x", "--delay", "--speed", "--drift"].map((name) => [name, String(Math.random())])),
}));
/** More names than this on one step run on in lines. */
const STEP_TEAMS_MAX = 4;
/** One page of the strip below the podium has five teams, or three with times or a name longer than this, and three prizes. */
const STRIP_NAME = 9;
/** Shares of the largest size of names, to be tried in turn. */
const SCALES = [1, 0.88, 0.77, 0.68, 0.6, 0.52, 0.45];

/** Shrinks the names until all fit and no word is broken. At the smallest size, words do break. */
function fit(/** @type {HTMLElement} */ names) {
  names.classList.remove("tight");
  const fits = SCALES.some((scale) => {
    names.parentElement?.style.setProperty("--scale", String(scale));
    return names.scrollWidth <= names.clientWidth && names.scrollHeight <= names.clientHeight + 1;
  });
  names.classList.toggle("tight", !fits);
}

/**
 * How many steps are uncovered, and Infinity once the rest is too. From then on, so is a step that a correction adds.
 * @param {number} steps
 * @param {boolean} known The audience has seen this podium.
 */
function useCeremony(steps, known) {
  const [shown, setShown] = useState(known ? Infinity : 0);
  useEffect(() => {
    if (shown === Infinity) return undefined;
    const next = () => {
      if (shown < steps) play(shown + 1 === steps ? "winner" : "place");
      setShown(shown < steps ? shown + 1 : Infinity);
    };
    const timer = setTimeout(next, shown ? STEP_MS : OPENING_MS);
    return () => clearTimeout(timer);
  }, [shown, steps]);
  return shown;
}

const timeSuffix = (/** @type {number | undefined} */ ms) => ms && `\u00a0·\u00a0${durationText(ms)}`;

/** @param {{ rank: number }} props A cairn of four, three or two stones. */
function Stones({ rank }) {
  const top = 80 * (4 - rank);
  const stone = (/** @type {unknown} */ _, /** @type {number} */ at) => {
    const [width, tilt] = [470 - 74 * at, (at + rank) % 2 ? 2 : -2];
    return html`<g
      transform="translate(${240 + 4 * tilt} ${top - 80 * at + 50}) rotate(${tilt}) scale(${width / 400} 1) translate(-200 -50)"
    >
      <path class=${tilt > 0 ? "dim" : ""} d="M4 60C6 26 40 6 130 2S330 8 372 26 410 92 300 97 2 104 4 60z" />
      <path class="shade" d="M4 60c20 28 340 30 386-4 0 22-24 38-90 41S2 104 4 60z" />
    </g>`;
  };
  return html`<svg class="stones" viewBox="0 0 480 ${top + 104}" aria-hidden="true">
    ${Array.from({ length: 5 - rank }, stone)}
    <text x="232" y="74">${count(rank)}</text>
  </svg>`;
}

/** @param {{ view: View, step: import("../shared/hunt-model.js").Step, teams: Entry[] }} props */
function Holders({ view, step, teams }) {
  const list = useRef(/** @type {HTMLElement | null} */ (null));
  // On every render, because an announcement can take some of the room. The podium is measured after its children.
  useEffect(() => {
    const refit = () => list.current && fit(list.current);
    refit();
    addEventListener("resize", refit);
    return () => removeEventListener("resize", refit);
  });
  useLayoutEffect(() => void (list.current && fit(list.current)), []);
  const emblem = (/** @type {Entry} */ team) => html`<${TeamEmblem} ...${teamOf(view, team)} />`;
  const crowd = teams.length > STEP_TEAMS_MAX;
  return html`<div class="holders" style=${{ "--count": `${teams.length}` }}>
    <span class="unseen">${w.places[step.rank - 1]} </span>
    ${!crowd && html`<div class="emblems">${teams.map(emblem)}</div>`}
    <p class="names" ref=${list}>
      ${teams.map((team) => html`<bdi class=${nameClass(team.label)} style=${teamStyle(teamOf(view, team))}>${team.label}</bdi>${" "}`)}
    </p>
    ${step.others > 0 && html`<p class="others">${step.others === Infinity ? w.manyMore : w.more(step.others)}</p>`}
    <p class="points">${w.points(Number(step.entries[0].score))}${timeSuffix(commonTime(step.entries))}</p>
  </div>`;
}

/**
 * The items whose turn it is.
 * @template T
 * @param {T[]} items
 * @param {number} size
 */
function usePage(items, size) {
  const from = size * useTurn(Math.ceil(items.length / size));
  return items.slice(from, from + size);
}

/**
 * @param {{ view: View, board: Api.Leaderboard, awards: View["awards"], known: boolean,
 *   next?: () => void }} props `next` ends this podium's turn.
 */
function Ceremony({ view, board, awards, known, next }) {
  const steps = podiumOf(board);
  const shown = useCeremony(steps.length, known);
  const podium = useHeight();
  const entries = namesOf(board.entries).map((label, at) => ({ ...board.entries[at], label }));
  const lower = entries.slice(0, LISTED_MAX).filter(({ rank }) => rank > 3);
  const perPage = lower.some(({ label, elapsed_ms }) => label.length > STRIP_NAME || elapsed_ms) ? 3 : 5;
  const rest = usePage(shown === Infinity ? lower : [], perPage);
  const prizes = usePage(shown === Infinity ? awards : [], 3);
  const tieRules = tieRulesOf(entries).map((rule) => w[rule]);
  // While podiums are still to be revealed, the audience does not wait for all the pages of the strip.
  const pages = known ? Math.ceil(Math.max(1, lower.length / perPage, awards.length / 3)) : 1;
  useEffect(() => {
    const timer = shown === Infinity && next ? setTimeout(next, pages * PAGE_MS) : undefined;
    return () => clearTimeout(timer);
  }, [shown, next === undefined]);
  const place = (/** @type {(typeof steps)[number]} */ step, /** @type {number} */ at) => {
    const teams = entries.filter(({ rank }) => rank === step.rank).slice(0, step.entries.length);
    const holders = teams.map(({ player }) => player).join();
    const kind = `${PLACES[step.rank - 1]} ${teams.length > STEP_TEAMS_MAX ? "crowd" : ""}`;
    return html`<li key=${step.rank} class=${kind} aria-atomic="true">
      ${steps.length - at <= shown && html`<${Holders} key=${holders} ...${{ view, step, teams }} />`}
      <${Stones} rank=${step.rank} />
    </li>`;
  };
  const other = (/** @type {Entry} */ team) =>
    html`<li key=${team.player}>
      ${count(team.rank)}<${TeamEmblem} ...${teamOf(view, team)} />
      <bdi class=${nameClass(team.label)}>${team.label}</bdi>${count(Number(team.score))}${timeSuffix(team.elapsed_ms)}
    </li>`;
  if (steps.length === 0) return html`<p class="wait">${w.nobodyScored}</p>`;
  return html`<ol class="podium" role="list" aria-live="polite" ref=${podium}>
      ${steps.map(place)}
    </ol>
    <div class="strip">
      ${
        lower.length > 0 &&
        html`<ol class="rest" role="list" aria-label=${w.board}>
          ${rest.map(other)}
        </ol>`
      }
      ${awards.length > 0 && html`<${Awards} view=${view} awards=${prizes} />`}
      ${tieRules.length > 0 && html`<p class="tie-rule">${shown >= steps.length && tieRules.join(" ")}</p>`}
    </div>
    ${
      shown >= steps.length &&
      !known &&
      html`<div class="confetti" aria-hidden="true">${CONFETTI.map((style) => html`<i style=${style}></i>`)}</div>`
    }`;
}

/** @param {{ view: View, board: Api.Leaderboard, awards: View["awards"] }} props */
export function Podium({ view, board, awards }) {
  const [overall, ...divisions] = rankingsOf(board, view.hunt?.display?.divisions);
  const rankings = [...divisions.filter((one) => podiumOf(one.board).length > 0), overall];
  const [turn, setTurn] = useState({ id: rankings[0].id, held: false, seen: /** @type {string[]} */ ([]) });
  const at = Math.max(
    0,
    rankings.findIndex(({ id }) => id === turn.id),
  );
  const { id } = rankings[at];
  /** @type {(to: string, held: boolean) => void} */
  const show = (to, held) => setTurn({ id: to, held, seen: to === id ? turn.seen : [...new Set([...turn.seen, id])] });
  const hold = (/** @type {string=} */ to) => show(to ?? id, to !== undefined);
  const next =
    rankings.length > 1 && !turn.held ? () => show(rankings[(at + 1) % rankings.length].id, false) : undefined;
  return html`<main class="result">
    ${
      rankings.length > 1 &&
      html`<div class="heading">
        <${RankingButtons} ...${{ view, rankings, hold }} current=${id} held=${turn.held ? id : undefined} />
        <span class="unseen" aria-live="polite">${rankings[at].title || w.board}</span>
      </div>`
    }
    <${Ceremony}
      key=${id}
      ...${{ view, next }}
      board=${rankings[at].board}
      awards=${id ? [] : awards}
      known=${turn.seen.includes(id)}
    />
  </main>`;
}
