/** The Winners card of a hunt without prizes: the top of the leaderboard. */
import { html } from "../../vendor/preact.js";
import { send } from "../api.js";
import { useFollowing } from "./day.js";
import { Trouble } from "../parts.js";
import { number, w as admin } from "../words.js";
import { TeamEmblem } from "../../shared/emblem.js";
import { isLate } from "../../shared/hunt-model.js";
import { namesOf } from "../../shared/names.js";
import { wordsOf } from "../../shared/words.js";

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

const ROWS = 100;

/** @param {Day} day */
export function Ranking({ hunt, file, board }) {
  /** @returns {Promise<import("../../shared/hunt-model.js").Board>} */
  const read = async () => (await send("GET", `/v1/hunts/${hunt.hunt}/leaderboard?limit=${ROWS}`)).value;
  const { value, trouble } = useFollowing(read, board?.epoch);
  const entries = value?.entries.filter((one) => Number(one.score) > 0) ?? [];
  const names = namesOf(entries);
  const isFinal = value?.final && !isLate(hunt, Date.now());
  return html`<section class="card ranking" aria-labelledby="ranking-title">
    <h2 id="ranking-title">${w.sheets.ranking}</h2>
    <${Trouble} trouble=${trouble} />
    <p class="quiet" role="status">
      ${!value ? w.loading : entries.length === 0 ? w.noPoints : isFinal ? w.final : w.notFinal}
    </p>
    <ol class="standings" role="list">
      ${entries.map(
        ({ player, name, rank, score }, at) =>
          html`<li key=${player} class=${rank <= 3 ? "top-three" : ""}>
            <span class="rank"><span class="unseen">${admin.rank} </span>${number(rank)}</span>
            <p class="who">
              <${TeamEmblem} ...${{ player, name }} look=${file.look} />
              <a href=${`#/hunt/${hunt.hunt}/${player}`}><bdi>${names[at]}</bdi></a>
            </p>
            <b>${admin.hasPoints(Number(score))}</b>
          </li>`,
      )}
    </ol>
  </section>`;
}
