/**
 * The part of /play for the timer, timed stations and lent phones, which is loaded on demand. The page's views call
 * these functions, each of which returns nothing where it does not apply.
 */
import { html } from "../vendor/preact.js";
import { loadStyle } from "./on-demand.js";
import { game, view } from "./session.js";
import { describeClosed, judgeMissed, StationTimes } from "./timed-stations.js";
import { describeTimer, TimerNote, judgeTimer, purposeOf, timerMoments } from "./timer.js";
import { nextPollMs } from "./timing-rules.js";
import { remember, w } from "./timing-state.js";
import { recallJoinCode } from "./visitor.js";

export { comingRows, comingTip, missedRows, nextOpening } from "./timed-stations.js";
export { asksFirst, awaitsFinish, FinishQuestion, hidesFinish, isFinishDue, runningClock } from "./timer.js";
export { codeNote, scoreDetails, timeFigure, timerNotice, withoutTimer } from "./timer.js";
export { nextVisitor } from "./visitor.js";

/** Rejects if the style sheet or the texts are unavailable. */
export async function start() {
  await loadStyle("play-timing.css");
  if (w.tooLate === undefined) throw new Error("cannot load the timer's texts");
  view.describeTimed = (entry) => describeTimer(entry) ?? describeClosed(entry);
  recallJoinCode();
}

/** @type {{ page?: unknown, timer?: ReturnType<typeof setTimeout>, polledMs: number }} */
const plan = { polledMs: 0 };

/** After each poll, plans one for the next time at which the player's page changes. */
export function review() {
  const { page } = game;
  if (page === plan.page) return;
  plan.page = page;
  clearTimeout(plan.timer);
  if (page === undefined) return;
  remember(page);
  const times = { nowMs: game.now(), polledMs: plan.polledMs, others: timerMoments() };
  const delayMs = nextPollMs(page, times, Math.random());
  const poll = () => {
    plan.polledMs = game.now();
    game.refresh();
  };
  if (delayMs !== undefined) plan.timer = setTimeout(poll, delayMs);
}

/** @param {string} id of a station that is not open */
export const judge = (id) => judgeTimer(id) ?? judgeMissed(id);

/** @param {Api.OpenTreasure} open */
export const rowNote = (open) =>
  open.timer ? html`<small>${purposeOf(open)}</small>` : html`<${StationTimes} open=${open} isBrief />`;

/** @param {Api.OpenTreasure} open */
export const stationNotes = (open) =>
  html`${open.timer && html`<${TimerNote} open=${open} />`}<${StationTimes} open=${open} />`;
