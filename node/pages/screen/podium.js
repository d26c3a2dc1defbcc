/** The podium of a final board. Its places appear one after another, the first place last. */
import { html, useEffect, useLayoutEffect, useRef, useState } from "../vendor/preact.js";
import { namesOf } from "../shared/names.js";
import { podiumOf } from "../shared/hunt-model.js";
import { count, wordsOf } from "../shared/words.js";

/** @type {typeof import("./words/screen-en.js").default} */
const w = wordsOf("screen");

/** The steps are empty at first: a screen reader announces only what is added to a region that it knows. */
const OPENING_MS = 700;
/** Time to read out a name. */
const STEP_MS = 3000;
const PLACES = ["first", "second", "third"];
/** Each piece has its own place, delay, speed and drift, from 0 to 1. */
const CONFETTI = Array.from({ length: 70 }, () =>
  Object.fromEntries(["--x", "--delay", "--speed", "--drift"].map((name) => [name, String(Math.random())])),
);
/** More names than this on one step run on in lines. */
const LISTED_MAX = 4;
/** Shares of the largest size of names, to be tried in turn. */
const SCALES = [1, 0.88, 0.77, 0.68, 0.6, 0.52, 0.45];

/** Shrinks the names until all fit and no word is broken. At the smallest size, words do break. */
function fit(/** @type {HTMLElement} */ names) {
  names.classList.remove("tight");
  const fits = SCALES.some((scale) => {
    names.style.setProperty("--scale", String(scale));
    return names.scrollWidth <= names.clientWidth && names.scrollHeight <= names.clientHeight + 1;
  });
  names.classList.toggle("tight", !fits);
}

/**
 * The number of steps that are uncovered. Once all are, so is any that a correction adds.
 * @param {number} steps
 */
function useCeremony(steps) {
  const [shown, setShown] = useState(0);
  useEffect(() => {
    if (shown === Infinity) return undefined;
    const timer = setTimeout(() => setShown(shown + 1 < steps ? shown + 1 : Infinity), shown ? STEP_MS : OPENING_MS);
    return () => clearTimeout(timer);
  }, [shown, steps]);
  return shown;
}

/** @param {{ step: import("../shared/hunt-model.js").Step, names: string[] }} props */
function Holders({ step, names }) {
  const list = useRef(/** @type {HTMLElement | null} */ (null));
  // On every render, because an announcement can take some of the room.
  useLayoutEffect(() => {
    const refit = () => list.current && fit(list.current);
    refit();
    addEventListener("resize", refit);
    return () => removeEventListener("resize", refit);
  });
  return html`<div class="holders">
    <span class="unseen">${w.places[step.rank - 1]} </span>
    <p class="names" ref=${list}>${names.map((name) => html`<bdi class="name">${name}</bdi>${" "}`)}</p>
    ${step.others > 0 && html`<p class="others">${step.others === Infinity ? w.manyMore : w.more(step.others)}</p>`}
    <p class="points">${w.points(Number(step.entries[0].score))}</p>
  </div>`;
}

/** @param {{ board: import("../shared/hunt-model.js").Board }} props The board must be final. */
export function Podium({ board }) {
  const steps = podiumOf(board);
  const shown = useCeremony(steps.length);
  const names = new Map(namesOf(board.entries).map((name, at) => [board.entries[at].player, name]));
  const tieBroken = steps.some(({ rank, entries }) =>
    board.entries.some((one) => one.rank > rank && one.score === entries[0].score),
  );
  if (steps.length === 0) return html`<p class="wait">${w.nobodyScored}</p>`;
  return html`<ol class="podium" role="list" aria-live="polite">
      ${steps.map((step, at) => {
        const own = step.entries.map(({ player }) => names.get(player) ?? "");
        const holders = step.entries.map(({ player }) => player).join();
        return html`<li
          key=${step.rank}
          class="${PLACES[step.rank - 1]} ${own.length > LISTED_MAX ? "crowd" : ""}"
          aria-atomic="true"
        >
          ${steps.length - at <= shown && html`<${Holders} key=${holders} step=${step} names=${own} />`}
          <div class="step" aria-hidden="true"><b>${count(step.rank)}</b></div>
        </li>`;
      })}
    </ol>
    ${tieBroken && html`<p class="tie-rule">${w.tieRule}</p>`}
    ${
      shown === Infinity &&
      html`<div class="confetti" aria-hidden="true">${CONFETTI.map((style) => html`<i style=${style}></i>`)}</div>`
    }`;
}
