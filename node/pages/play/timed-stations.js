/** Timed stations on /play: those that are coming, the times of open ones, and those that have closed unfound. */
import { countdownText } from "../shared/duration.js";
import { Icon } from "../shared/icons.js";
import { formatTime, timeOf } from "../shared/words.js";
import { html } from "../vendor/preact.js";
import { Placeholder, RankingButton, View } from "./dock.js";
import { closesSoon } from "./itinerary.js";
import { Row } from "./rows.js";
import { HOUR_MS, useNow } from "./schedule.js";
import { game, phase, words } from "./session.js";
import { knownStation, memory, w } from "./timing-state.js";
import { isFinished, worth } from "./treasures.js";

/** Further openings are only counted, so that a calendar's list still reaches the stations that are done. */
const COMING_MAX = 3;
/** How far the phone's idea of the cluster's clock may be behind. */
const CLOCK_DOUBT_MS = 2000;

/**
 * A time, to end a sentence: "at 06:00", "tomorrow at 06:00" or "on Fri 3 Dec at 06:00".
 *
 * @param {number} ms
 */
function dayAndTime(ms) {
  const [today, time] = [new Date(game.now()), timeOf(ms, ms)];
  const tomorrow = new Date(today.getFullYear(), today.getMonth(), today.getDate() + 1);
  const isOn = (/** @type {Date} */ day) => new Date(ms).toDateString() === day.toDateString();
  if (isOn(today)) return w.at(time);
  return isOn(tomorrow)
    ? w.tomorrow(time)
    : w.on(formatTime(ms, { weekday: "short", day: "numeric", month: "short" }), time);
}

/** @param {{ ms: number, text: (when: string) => string }} props A sentence about a coming time, which counts down its last hour. */
function When({ ms, text }) {
  const leftMs = ms - useNow();
  return html`<span class="number">${text(leftMs < HOUR_MS ? w.within(countdownText(leftMs)) : dayAndTime(ms))}</span>`;
}

/** @type {(ms: number, text: (when: string) => string) => unknown} */
const when = (ms, text) => html`<${When} ms=${ms} text=${text} />`;

/** @param {{ open: Api.OpenTreasure, isBrief?: boolean }} props `isBrief`: in a row,
 *   which has room for the more pressing one */
export function StationTimes({ open, isBrief }) {
  const { closes_ms, drop_ms, drop_points = 0, points } = open;
  const close = closes_ms && (closes_ms > game.now() ? when(closes_ms, w.closes) : w.closed(dayAndTime(closes_ms)));
  const drop = drop_ms && when(drop_ms, (time) => w.drops(worth(points - drop_points), time));
  if (!close && !drop) return null;
  const isHot = closesSoon(open, game.now());
  if (isBrief) return html`<small>${isHot ? close : drop || close}</small>`;
  return html`<p class="station-times ${isHot ? "warm" : ""}" role="timer">
    <${Icon} name="clock" /><span>${close} ${drop}</span>
  </p>`;
}

/** @param {{ from_ms?: number }} tip */
export const comingTip = ({ from_ms = 0 }) =>
  from_ms > game.now() && html`<p class="coming-tip quiet"><${Icon} name="tip" />${when(from_ms, w.tipFrom)}</p>`;

const openings = () => (phase() === "over" || isFinished() ? [] : (game.page?.upcoming_ms ?? []));

const lock = html`<${Icon} name="lock" />`;

export const comingRows = () =>
  openings()
    .slice(0, COMING_MAX)
    .map((ms) => html`<${Row} kind="is-off is-coming" badge=${lock} title=${when(ms, w.opens)} />`);

/** @param {{ ms: number }} props */
function Opening({ ms }) {
  const leftMs = ms - useNow();
  return html`<${View} kind="task waiting" action=${html`<${RankingButton} />`}>
    <h2 tabindex="-1">${w.nextOpens(dayAndTime(ms))}</h2>
    <${Placeholder} icon="lock"
      >${leftMs < HOUR_MS ? html`<span class="big number" role="timer">${countdownText(leftMs)}</span>` : w.comeBack}<//
    >
  <//>`;
}

/** The view between two stations. Without a signal, an opening that has passed is no reason to wait. */
export function nextOpening() {
  const [ms] = openings();
  return ms !== undefined && (game.online || ms > game.now()) && html`<${Opening} ms=${ms} />`;
}

/** @param {import("./timing-state.js").Known} [known] */
const isMissed = (known) => Number(known?.closes_ms) <= game.now() + CLOCK_DOUBT_MS && !game.holds(known?.id);

/** Only a station that this phone has seen open has a name. */
export function missedRows() {
  const [missed, open] = [game.page?.missed ?? 0, game.page?.open ?? []];
  const known = memory.stations.filter((one) => missed > 0 && isMissed(one) && !open.some(({ id }) => id === one.id));
  const dash = html`<${Icon} name="dash" />`;
  return html`<ul class="rows">
    ${known.map(({ id, title }) => html`<${Row} key=${id} id=${id} kind="is-done" badge=${dash} title=${title ?? words.station} facts=${[w.tooLate]} />`)}
    ${missed > known.length && html`<${Row} kind="is-off" badge=${dash} title=${w.missed(missed - known.length)} />`}
  </ul>`;
}

/**
 * @param {string} id
 * @returns {import("./verdict.js").Judgement | undefined}
 */
export function judgeMissed(id) {
  const known = knownStation(id);
  if (!known?.closes_ms || !isMissed(known)) return undefined;
  const { action, result } = game.requestsFor(id).at(-1) ?? {};
  const answer = result?.outcome === "closed" ? action?.answer : undefined;
  return {
    kind: "skipped",
    headline: w.tooLate,
    note: w.closed(dayAndTime(known.closes_ms)),
    title: known.title,
    answer,
  };
}

/**
 * The result does not say why a station is closed, so this goes by what the phone knows.
 *
 * @param {import("./rules.js").Entry} entry
 */
export function describeClosed({ action, result }) {
  if (result?.outcome !== "closed" || phase() === "over") return undefined;
  const known = knownStation(action.treasure ?? result.treasure);
  // A tip that the queue has dropped names no treasure.
  if (action.tip) return result.treasure && !isMissed(known) ? w.tipClosed : undefined;
  const { missed, upcoming_ms } = game.page ?? {};
  if (known?.closes_ms && isMissed(known)) return `${w.tooLate}. ${w.closed(dayAndTime(known.closes_ms))}.`;
  if (missed && !upcoming_ms) return `${w.tooLate}. ${w.hasClosed}`;
  return upcoming_ms && !missed ? w.notYet : undefined;
}
