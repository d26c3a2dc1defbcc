/** The podium of a final board. Its places appear one after another, the first place last. */
import { html, useEffect, useState } from "./vendor/preact.js";
import { namesOf } from "./names.js";
import { podiumOf } from "./screen-state.js";
import { count, wordsOf } from "./words.js";

/** @type {typeof import("./words/screen-en.js").default} */
const w = wordsOf("screen");

/** The steps are empty at first: a screen reader announces only what is added to a region that it knows. */
const OPENING_MS = 700;
/** Time to read out a name. */
const STEP_MS = 3000;
const PLACES = ["first", "second", "third"];
const CONFETTI = 36;

/** The class that sets the size of a step's names. */
function sizeOf(/** @type {string[]} */ names) {
  if (names.length > 4) return "crowd";
  return names.length > 1 || names[0].length > 24 ? "small" : "";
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

/** @param {{ step: import("./screen-state.js").Step, names: string[] }} props */
const Holders = ({ step, names }) =>
  html`<div class="holders">
    <span class="unseen">${w.places[step.rank - 1]} </span>
    <p class="names">${names.map((name) => html`<bdi class="name">${name}</bdi>${" "}`)}</p>
    ${step.others > 0 && html`<p class="others">${step.others === Infinity ? w.manyMore : w.more(step.others)}</p>`}
    <p class="points">${w.points(Number(step.entries[0].score))}</p>
  </div>`;

/** @param {{ board: import("./screen-state.js").Board }} props The board must be final. */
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
        return html`<li key=${step.rank} class="${PLACES[step.rank - 1]} ${sizeOf(own)}" aria-atomic="true">
          ${steps.length - at <= shown && html`<${Holders} key=${holders} step=${step} names=${own} />`}
          <div class="step" aria-hidden="true"><b>${count(step.rank)}</b></div>
        </li>`;
      })}
    </ol>
    ${tieBroken && html`<p class="tie-rule">${w.tieRule}</p>`}
    ${
      shown === Infinity &&
      html`<div class="confetti" aria-hidden="true">${Array.from({ length: CONFETTI }, () => html`<i></i>`)}</div>`
    }`;
}
