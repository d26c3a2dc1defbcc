/** The result on /play, which is loaded on demand: the wait for it, the medal, and what the player can look at then. */
import { Cairn, STONES_MAX, tally } from "./cairn.js";
import { Confetti, isStill, vibrate } from "./celebration.js";
import { Greeting } from "./greetings.js";
import { hasNeighbours, Neighbours } from "./neighbours.js";
import { draw, game, isTeam, look, words } from "./session.js";
import { Solutions } from "./solutions.js";
import { isLate } from "../shared/hunt-model.js";
import { html, useEffect, useLayoutEffect, useRef, useState } from "../vendor/preact.js";
import { count, loadWords, wordsOf } from "../shared/words.js";

/** @type {typeof import("./words/result-en.js").default} */
const w = wordsOf("result");

/** The points count up while the stones are stacked. The medal follows, as in finale.css. */
const COUNT_MS = 1300;
const METALS = ["gold", "silver", "bronze"];

/** Loads the style sheet and the texts. Rejects if one is unavailable. */
export async function loadFinale() {
  const link = Object.assign(document.createElement("link"), { rel: "stylesheet" });
  link.href = new URL("play-finale.css", import.meta.url).href;
  const styled = new Promise((onload, onerror) => document.head.append(Object.assign(link, { onload, onerror })));
  await Promise.all([styled, loadWords()]);
  if (w.show === undefined) throw new Error("cannot load the result's texts");
}

/** @param {{ score: number, counts: boolean }} props */
function Points({ score, counts }) {
  const [share, setShare] = useState(counts ? 0 : 1);
  useEffect(() => {
    if (!counts) return undefined;
    const began = performance.now();
    const step = () => {
      const passed = Math.min(1, (performance.now() - began) / COUNT_MS);
      setShare(1 - (1 - passed) ** 2);
      if (passed < 1) frame = requestAnimationFrame(step);
    };
    let frame = requestAnimationFrame(step);
    return () => cancelAnimationFrame(frame);
  }, []);
  return html`<p class="score">
    <strong class="number">${count(Math.round(score * share))}</strong> ${words.points(score)}
  </p>`;
}

/** @param {{ rank: number }} props from 1 to 3 */
const Medal = ({ rank }) =>
  html`<svg class="medal ${METALS[rank - 1]}" viewBox="0 0 160 160" aria-hidden="true">
    <path class="ribbon" d="M38 0h34l24 52H62z" />
    <path class="ribbon front" d="M122 0H88L64 52h34z" />
    <circle class="rim" cx="80" cy="98" r="60" />
    <circle class="face" cx="80" cy="98" r="49" />
    <path class="gleam" d="M40 92a41 41 0 0 1 30-34" />
    <text x="80" y="121">${count(rank)}</text>
  </svg>`;

const Rosette = () =>
  html`<svg class="medal rosette" viewBox="0 0 160 160" aria-hidden="true">
    <path class="ribbon" d="M50 100l-16 52 20-7 12 15 18-54zM110 100l16 52-20-7-12 15-18-54z" />
    <circle class="petals" cx="80" cy="66" r="50" pathLength="16" />
    <circle class="face" cx="80" cy="66" r="44" />
    <path class="star" d="M80 38l8.5 18 19.5 2.5-14.3 13.5 3.6 19.5L80 82l-17.3 9.5 3.6-19.5L52 58.5 71.5 56z" />
  </svg>`;

/** Why the result is not shown yet. */
function describeWait() {
  const { info, me } = game;
  if (me.ending?.frozen) return w.bigScreen;
  return info !== undefined && isLate(info, game.now()) ? w.late : w.counting;
}

/** Whether the result may be shown. It redraws the page when that begins. */
function useResultDue() {
  const leftMs = (game.me.ending?.due_ms ?? Infinity) - Date.now();
  useEffect(() => {
    const timer = leftMs > 0 && leftMs < Infinity ? setTimeout(draw, leftMs) : undefined;
    return () => clearTimeout(timer);
  });
  return leftMs <= 0;
}

/** The final rank. As on the podium, it takes a point to have one. */
function finalRank() {
  const { around, page } = game;
  const rank = Number(page?.score) > 0 ? (around?.rank ?? page?.rank) : undefined;
  const text = rank && words.rank(count(rank), count(Math.max(rank, around?.players ?? 0)));
  return { rank, text, hasMedal: rank !== undefined && rank <= METALS.length };
}

/** @param {{ fresh: boolean }} props the player has just asked for it */
function Award({ fresh }) {
  const { rank = 0, text, hasMedal } = finalRank();
  const { solved, all } = tally();
  const lines = [text, all > 0 && w.solved(solved, all)].filter(Boolean);
  const [first, second] = hasMedal ? lines : lines.reverse();
  return html`<div class="award">
    <div class="burst">
      ${hasMedal ? html`<${Medal} rank=${rank} />` : html`<${Rosette} />`}
      ${hasMedal && fresh && html`<${Confetti} pieces=${60} />`}
    </div>
    <p class="headline">${first}</p>
    <p>${second}</p>
  </div>`;
}

/** @param {{ children: unknown }} props */
function Panel({ children }) {
  const panel = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    panel.current?.focus({ preventScroll: true });
    panel.current?.scrollIntoView({ behavior: isStill() ? "auto" : "smooth" });
  }, []);
  return html`<div class="panel" tabindex="-1" ref=${panel}>${children}</div>`;
}

export function Finale() {
  const { info, page, me } = game;
  const [fresh, setFresh] = useState(false);
  const [panel, setPanel] = useState("");
  const heading = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => scrollTo(0, 0), []);
  const isDue = useResultDue();
  const isShown = isDue && me.ending?.shown === true;
  const isReleased = info?.instance !== undefined && info.display?.solutions === info.instance;
  const show = () => {
    game.identity.update({ ending: { ...me.ending, shown: true } });
    setFresh(!isStill());
    heading.current?.focus({ preventScroll: true });
    vibrate();
    draw();
  };
  const tab = (/** @type {string} */ name, /** @type {string} */ label) =>
    html`<button aria-expanded=${panel === name} onClick=${() => setPanel(panel === name ? "" : name)}>
      ${label}
    </button>`;
  const [score, name, { text }, stones] = [Number(page?.score ?? 0), page?.name, finalRank(), tally()];
  const result = [text && words.finalRank(text), `${count(score)} ${words.points(score)}`].filter(Boolean).join(". ");
  return html`<section class="finish finale ${isShown ? "is-shown" : ""} ${isShown && fresh ? "is-fresh" : ""}">
      <h2 tabindex="-1" ref=${heading}>${w.wellPlayed}${name !== undefined && html` <bdi>${name}</bdi>`}</h2>
      ${isShown && html`<${Award} fresh=${fresh} />`}
      <div class="haul" key=${isShown}>
        <${Cairn} ...${stones.all > 0 ? stones : { ...stones, all: stones.done || STONES_MAX }} />
        <${Points} score=${score} counts=${isShown && fresh} />
      </div>
      <p class=${isDue ? "unseen" : "wait"} aria-live="polite">
        ${isShown ? result : isDue ? w.ready : describeWait()}
      </p>
      ${isDue && !isShown && html`<button class="main" onClick=${show}>${isTeam() ? w.showTeam : w.show}</button>`}
      ${
        isShown &&
        html`<div class="onwards">
          ${hasNeighbours() && tab("board", words.neighbours)} ${isReleased && tab("solutions", w.solutions)}
        </div>`
      }
      <${Greeting} text=${look().farewell} />
    </section>
    ${isShown && panel === "board" && html`<${Panel}><${Neighbours} /><//>`}
    ${isShown && isReleased && panel === "solutions" && html`<${Panel}><${Solutions} /><//>`}`;
}
