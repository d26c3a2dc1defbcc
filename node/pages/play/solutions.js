/** The solutions on /play, once the organiser has released them, each marked with how the player did. */
import { ask } from "../shared/cluster.js";
import { Picture } from "../shared/picture.js";
import { authored, game, hunt, textOf, titleOfTreasure, words } from "./session.js";
import { Mark } from "./verdict.js";
import { html, useEffect, useRef, useState } from "../vendor/preact.js";
import { wordsOf } from "../shared/words.js";

/** @typedef {Api.Solutions["solutions"][0]} Solution */

/** @type {typeof import("./words/result-en.js").default} */
const w = wordsOf("result");

/** @param {string} id A right answer that came too late for a prize has solved its question too. */
function outcomeOf(id) {
  const { page } = game;
  const how = game.about("how", id);
  if (how === "skipped") return "skipped";
  return how !== "failed" && [page?.found, page?.won, page?.lost].flat().includes(id) ? "solved" : "missed";
}

/** @param {{ solution: Solution, at: number }} props */
function Row({ solution: { id, title, hint, display, answer }, at }) {
  const outcome = outcomeOf(id);
  const last = game
    .requestsFor(id)
    .filter(({ action }) => action.answer)
    .at(-1);
  const wasWrong = outcome === "missed" && (last?.result?.outcome === "nothing" || last?.result?.how === "failed");
  const question = textOf(display?.question) ?? hint;
  return html`<li class="card solution ${outcome}" style="--at:${at}">
    <p class="mark-line">
      <${Mark}
        kind=${outcome === "solved" ? "right" : outcome === "missed" ? "wrong" : "skipped"}
      />${w.outcomes[outcome]}
    </p>
    <h3 ...${authored()}>${title ?? titleOfTreasure(id)}</h3>
    <${Picture} hunt=${hunt} file=${display?.picture} alt=${textOf(display?.alt) ?? words.picture} />
    ${question !== undefined && html`<p class="hint" ...${authored()}>${question}</p>`}
    <p class="key"><span>${w.solution}</span> <strong ...${authored()}>${answer}</strong></p>
    ${wasWrong && html`<p class="quiet">${w.yourAnswer} <s ...${authored()}>${last?.action.answer}</s></p>`}
  </li>`;
}

export function Solutions() {
  const [solutions, setSolutions] = useState(/** @type {Solution[] | "failed" | undefined} */ (undefined));
  const load = () => {
    setSolutions(undefined);
    ask(`/v1/hunts/${hunt}/players/${game.me.player}/solutions`, { token: game.me.token }).then(
      (/** @type {{ solutions: Solution[] }} */ response) =>
        setSolutions(response.solutions.sort((a, b) => (a.step ?? 0) - (b.step ?? 0))),
      () => setSolutions("failed"),
    );
  };
  const heading = useRef(/** @type {HTMLElement | null} */ (null));
  useEffect(load, []);
  useEffect(() => heading.current?.focus(), []);
  const list = Array.isArray(solutions) ? solutions : [];
  const state = solutions === "failed" ? w.noSolutions : solutions ? list.length === 0 && w.noQuestions : words.loading;
  return html`<section class="solutions">
    <h2 tabindex="-1" ref=${heading}>${w.solutions}</h2>
    <p class="quiet" aria-live="polite">${state}</p>
    ${solutions === "failed" && html`<button onClick=${load}>${w.retry}</button>`}
    <ol class="cards">
      ${list.map((solution, at) => html`<${Row} key=${solution.id} solution=${solution} at=${at} />`)}
    </ol>
  </section>`;
}
