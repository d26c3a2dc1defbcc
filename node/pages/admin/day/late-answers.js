/** The answers that phones saved before the end but sent too late, and counting them by hand. */
import { html, useRef, useState } from "../../vendor/preact.js";
import { useFollowing } from "./day.js";
import { WRONG_ANSWERS_MAX, grantAll, readWrongAnswers } from "./grants.js";
import { usePager } from "./pager.js";
import { Badge, Dialog, Trouble as ErrorMessage } from "../parts.js";
import { Typed } from "./quoted.js";
import { rescueWords as w } from "./rescue-words.js";
import { TeamMessage, reasonIn } from "./team-message.js";
import { roleOf } from "./timer-rules.js";
import { t } from "../team-rules.js";
import { moment } from "../words.js";
import { phaseOf } from "../../shared/hunt-model.js";
import { namesOf, stationTitle } from "../../shared/names.js";

/** @typedef {import("./rescue-rules.js").WrongAnswer} WrongAnswer */

const keyOf = (/** @type {Pick<WrongAnswer, "player" | "treasure">} */ one) => `${one.player} ${one.treasure}`;

/** @param {Day} day */
function useLateAnswers({ hunt, file, board }) {
  const mayExist = file.keep_answers && phaseOf(hunt, Date.now()) === "over";
  // useFollowing() keeps the first `read`, which may be from before the end.
  const wanted = useRef(mayExist);
  wanted.current = mayExist;
  const read = async () => (wanted.current ? readWrongAnswers(hunt.hunt, { late: true }) : undefined);
  const { value, trouble } = useFollowing(read, mayExist && board?.epoch);
  const ids = new Set(file.treasures.map((one) => one.id));
  const answers = mayExist && value ? value.list.filter((one) => ids.has(one.treasure)) : [];
  return { answers, complete: value?.complete, trouble };
}

/** @param {Day} day */
export function LateAnswersLink(day) {
  const { length } = useLateAnswers(day).answers;
  return length > 0 && html`<p><a href=${`#/hunt/${day.hunt.hunt}/stations`}>${w.arrivedLate(length)}</a></p>`;
}

/** @param {Day & { answers: WrongAnswer[], settle: (answer: WrongAnswer) => void, close: () => void }} props */
function Count({ hunt, file, doer, answers, settle, close }) {
  const act = async (/** @type {FormData} */ fields) => {
    let granted = 0;
    for (const station of file.treasures) {
      const given = new Map(answers.filter((one) => one.treasure === station.id).map((one) => [one.player, one]));
      const settled = (/** @type {string} */ player) => settle(/** @type {WrongAnswer} */ (given.get(player)));
      granted += await grantAll(hunt.hunt, [...given.values()], station, settled, reasonIn(fields) || w.lateReason);
    }
    doer.tell(w.areGranted(granted));
  };
  const [first] = answers;
  const one = html`<b><bdi>${first.name}</bdi></b
    ><br /><bdi>${stationTitle(first.treasure, undefined, file)}</bdi>: <${Typed} group=${first} />`;
  return html`<${Dialog} title=${w.count} label=${w.count} ...${{ close, act }}>
    <p class="whom">${answers.length === 1 ? one : w.rightAnswers(answers.length)}</p>
    <p>${w.lateCountHelp} ${answers.some(({ treasure }) => roleOf(file, treasure)) && w.timer.finishesThen}</p>
    <${TeamMessage} />
  <//>`;
}

/** @param {Day & { roster?: import("./roster.js").Roster }} props */
export function LateAnswers({ roster, ...day }) {
  const { answers, complete, trouble } = useLateAnswers(day);
  // The roster follows only with the next leaderboard, and lacks the finds of a large hunt.
  const [settled, setSettled] = useState(/** @type {Set<string>} */ (new Set()));
  const [asked, ask] = useState(/** @type {WrongAnswer[] | undefined} */ (undefined));
  const { first, inView, list, pager } = usePager(answers);
  if (answers.length === 0 || !roster) return html`<${ErrorMessage} trouble=${trouble} />`;
  const held = new Set(
    roster.people.flatMap(({ player, found = [] }) => found.map((treasure) => keyOf({ player, treasure }))),
  );
  const isCounted = (/** @type {WrongAnswer} */ one) => held.has(keyOf(one)) || settled.has(keyOf(one));
  const settle = (/** @type {WrongAnswer} */ one) => setSettled((before) => new Set(before).add(keyOf(one)));
  const right = answers.filter((one) => one.right && !isCounted(one));
  const names = namesOf(answers);
  const row = (/** @type {WrongAnswer} */ one, /** @type {number} */ at) => {
    const station = /** @type {Station} */ (day.file.treasures.find(({ id }) => id === one.treasure));
    const [name, title] = [names[first + at], stationTitle(station.id, station.title, day.file)];
    return html`<li key=${keyOf(one)}>
      <div>
        <p class="quiet">
          <a href=${`#/hunt/${day.hunt.hunt}/${one.player}`}><bdi>${name}</bdi></a> · <bdi>${title}</bdi>
          ${` · ${w.arrivedAt(moment(one.time_ms))}`}
        </p>
        <p>
          <b><${Typed} group=${one} /></b>${" "}
          <${Badge} kind=${one.right ? "" : "over"}>${one.right ? w.right : w.wrong}<//>
        </p>
        ${!one.right && station.answers && html`<p class="quiet">${t.solution}: <bdi>${station.answers.join(" · ")}</bdi></p>`}
      </div>
      ${
        isCounted(one)
          ? html`<p class="counted">${w.counted}</p>`
          : html`<button aria-label=${`${w.count}: ${name}, ${title}`} onClick=${() => ask([one])}>${w.count}</button>`
      }
    </li>`;
  };
  return html`<section class="late-answers" aria-labelledby="late-answers">
    <h3 id="late-answers">${w.arrivedLate(answers.length)}</h3>
    <p>${w.lateHelp}</p>
    <${ErrorMessage} trouble=${trouble} />
    ${!complete && html`<p class="advice">${w.firstLateAnswers(WRONG_ANSWERS_MAX)}</p>`}
    ${right.length > 1 && html`<p class="buttons"><button class="main" onClick=${() => ask(right)}>${w.countRight(right.length)}</button></p>`}
    <ul class="wrong-answers" role="list" tabindex="-1" ref=${list}>
      ${inView.map(row)}
    </ul>
    ${pager} ${asked && html`<${Count} ...${day} answers=${asked} settle=${settle} close=${() => ask(undefined)} />`}
  </section>`;
}
