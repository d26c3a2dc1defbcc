/** The Winners card of a hunt without prizes: the top of the leaderboard, or of one division. */
import { html } from "../../vendor/preact.js";
import { send } from "../api.js";
import { useFollowing } from "./day.js";
import { describeDivision, useDivisionFilter } from "./divisions.js";
import { Trouble as ErrorMessage } from "../parts.js";
import { number, w as admin } from "../words.js";
import { durationText } from "../../shared/duration.js";
import { TeamEmblem } from "../../shared/emblem.js";
import { isLate } from "../../shared/hunt-model.js";
import { namesOf } from "../../shared/names.js";
import { wordsOf } from "../../shared/words.js";

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

const ROWS = 100;
/** A division's best may be anywhere on the leaderboard. */
const ENTRIES_MAX = 1000;

/** @param {Day} day */
export function Ranking({ hunt, file, board }) {
  const read = async () =>
    (await send("GET", `/v1/hunts/${hunt.hunt}/leaderboard?limit=${file.divisions ? ENTRIES_MAX : ROWS}`)).value;
  const { value, trouble } = useFollowing(read, board?.epoch);
  const { division, menu, isIn } = useDivisionFilter(file);
  const entries = (value?.entries ?? [])
    .filter((one) => Number(one.score) > 0 && isIn(one))
    .slice(0, ROWS)
    .map((one) => ({ ...one, rank: (division && one.division_rank) || one.rank }));
  const names = namesOf(entries);
  const isFinal = value?.final && !isLate(hunt, Date.now());
  return html`<section class="card ranking" aria-labelledby="ranking-title">
    <h2 id="ranking-title">${w.sheets.ranking}</h2>
    ${menu}
    <${ErrorMessage} trouble=${trouble} />
    <p class="quiet" role="status">
      ${!value ? w.loading : entries.length === 0 ? w.noPoints : isFinal ? w.final : w.notFinal}
    </p>
    <ol class="standings" role="list">
      ${entries.map(
        ({ player, name, rank, score, elapsed_ms, ...member }, at) =>
          html`<li key=${player} class=${rank <= 3 ? "top-three" : ""}>
            <span class="rank"><span class="unseen">${admin.rank} </span>${number(rank)}</span>
            <p class="who">
              <${TeamEmblem} ...${{ player, name }} look=${file.look} />
              <a href=${`#/hunt/${hunt.hunt}/${player}`}><bdi>${names[at]}</bdi></a>
            </p>
            <b
              >${admin.hasPoints(Number(score))}${elapsed_ms && html`<small class="time">${durationText(elapsed_ms)}</small>`}</b
            >
            ${!division && member.division && html`<p class="quiet">${describeDivision(file, member)}</p>`}
          </li>`,
      )}
    </ol>
  </section>`;
}
