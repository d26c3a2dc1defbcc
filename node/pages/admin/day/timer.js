/** A player's timer on the event-day screen: its state, its card, and the dialog that repairs it. */
import { html, useEffect, useState } from "../../vendor/preact.js";
import { send } from "../api.js";
import { readClockAhead } from "./ending.js";
import { repairTimer } from "./grants.js";
import { Badge, Dialog, usePolled } from "../parts.js";
import { rescueWords as w } from "./rescue-words.js";
import { TeamMessage, reasonIn } from "./team-message.js";
import { LAG_MS, fieldOf, runningMs, splitPoints, timesOf } from "./timer-rules.js";
import { t } from "../team-rules.js";
import { datedClock, number, signed } from "../words.js";
import { durationText } from "../../shared/duration.js";

/** @typedef {{ day: Day, player: import("./player.js").Player, again: () => Promise<void> }} Subject */

const CLOCK_MS = 60_000;

/** How far the cluster's clock is ahead of this device's. It is read only for a hunt with a timer. */
export function useClockAhead(/** @type {Day["hunt"]} */ { hunt, timer }) {
  return usePolled(async () => timer && readClockAhead(hunt), CLOCK_MS, [!timer]).value ?? 0;
}

/** @param {{ hunt: Day["hunt"], timer?: Api.PlayerTimer, ahead: number }} props The time, or why there is none. */
export function Time({ hunt, timer, ahead }) {
  const running = runningMs(timer, hunt, Date.now() + ahead);
  const [, redraw] = useState({});
  useEffect(() => {
    const tick = running === undefined ? undefined : setTimeout(() => redraw({}), 1000 - (running % 1000));
    return () => clearTimeout(tick);
  });
  if (timer?.elapsed_ms) return durationText(timer.elapsed_ms);
  if (running !== undefined) return w.timer.running(durationText(running));
  return !timer ? w.timer.notStarted : timer.start_ms ? w.timer.notFinished : w.timer.noTime;
}

/** @param {{ timer?: Api.PlayerTimer }} props */
export const TimerBadges = ({ timer }) =>
  timer &&
  html`${timer.finish_ms && html`<${Badge}>${t.finished}<//>`}
  ${!timer.start_ms && !timer.elapsed_ms && html`<${Badge} kind="over">${w.timer.noStart}<//>`}
  ${timer.cut_off && html`<${Badge} kind="over">${w.timer.cutOff}<//>`}
  ${Number(timer.lag_ms) > LAG_MS && html`<${Badge} kind="over">${w.timer.delayed(durationText(Number(timer.lag_ms)))}<//>`}`;

/** @param {Subject & { finishMs?: number, close: () => void }} props `finishMs` is proposed as the finish time. */
export function Repair({ day: { hunt, doer }, player, again, finishMs, close }) {
  const [before] = useState(player.timer ?? {});
  const [fields, setFields] = useState({
    start: fieldOf(before.start_ms),
    finish: fieldOf(finishMs ?? before.finish_ms),
  });
  const { start_ms, finish_ms } = timesOf(fields);
  const between = start_ms && finish_ms ? finish_ms - start_ms : undefined;
  const act = async (/** @type {FormData} */ form) => {
    // The player may have started while the dialog was open. An unchanged finish is valued by the present rules.
    const times = { start_ms: finish_ms && start_ms === before.start_ms ? undefined : start_ms, finish_ms };
    const { timer } = await repairTimer(hunt.hunt, player.player, { ...times, reason: reasonIn(form) }).finally(again);
    doer.tell(timer.elapsed_ms ? w.timer.hasTime(durationText(timer.elapsed_ms)) : w.timer.isRepaired);
  };
  const row = (/** @type {"start" | "finish"} */ role) => {
    const set = (/** @type {import("./timer-rules.js").Field} */ field) =>
      setFields((all) => ({ ...all, [role]: field }));
    const type = (/** @type {{ target: HTMLInputElement }} */ { target: { value } }) =>
      set({ text: value, ms: Date.parse(value) || undefined, typed: true });
    const setNow = () => send("GET", "/v1/cluster").then(({ value }) => set(fieldOf(value.time_ms)), doer.fail);
    return html`<div class="time-field">
      <label>
        ${w.timer[role]}
        <input
          type="datetime-local"
          step="1"
          required=${Boolean(before[`${role}_ms`])}
          value=${fields[role].text}
          onInput=${type}
        />
      </label>
      <button type="button" class="plain" aria-label=${`${w.timer.now}: ${w.timer[role]}`} onClick=${setNow}>
        ${w.timer.now}
      </button>
    </div>`;
  };
  const isReversed = Number(between) < 0;
  const ready = Boolean(start_ms || finish_ms) && !isReversed;
  return html`<${Dialog} title=${w.timer.repair} label=${w.timer.save} ...${{ ready, close, act }}>
    <p class="whom">
      <b><bdi>${player.name}</bdi></b>
    </p>
    <p>${w.timer.repairHelp(Intl.DateTimeFormat().resolvedOptions().timeZone)} ${finishMs && w.timer.answerTime}</p>
    ${row("start")} ${row("finish")}
    <p role="status" class=${isReversed ? "trouble" : "quiet"}>
      ${isReversed ? w.timer.outOfRange : between !== undefined && w.timer.between(durationText(between))}
    </p>
    <${TeamMessage} />
  <//>`;
}

/** @param {Subject} props */
export function TimerCard(props) {
  const { hunt, file } = props.day;
  const { timer, points = {} } = props.player;
  const [asked, ask] = useState(false);
  const ahead = useClockAhead(hunt);
  const { stations, finish, penalty } = splitPoints(file, Object.entries(points), timer);
  const facts = [
    [w.timer.time, html`<b><${Time} ...${{ hunt, timer, ahead }} /></b>`],
    [w.timer.start, timer?.start_ms && datedClock(timer.start_ms)],
    [w.timer.finish, timer?.finish_ms && datedClock(timer.finish_ms)],
    [w.timer.paused, timer?.paused_ms && durationText(timer.paused_ms)],
    [w.timer.stationPoints, number(stations)],
    [w.timer.finishPoints, timer?.finish_ms && number(finish)],
    [w.timer.penalty, signed(-penalty)],
  ];
  return html`<section class="card timer" aria-labelledby="timer">
    <h2 id="timer">${w.timer.title}</h2>
    <p class="badges"><${TimerBadges} timer=${timer} /></p>
    <dl>
      ${facts.map(
        ([label, value]) =>
          value &&
          html`<dt>${label}</dt>
            <dd>${value}</dd>`,
      )}
    </dl>
    ${timer && !timer.start_ms && html`<p class="advice">${w.timer.noStartHelp}</p>`}
    ${Number(timer?.lag_ms) > LAG_MS && html`<p class="advice">${w.timer.delayedHelp}</p>`}
    <p class="buttons"><button onClick=${() => ask(true)}>${w.timer.repair}…</button></p>
    ${asked && html`<${Repair} ...${props} close=${() => ask(false)} />`}
  </section>`;
}
