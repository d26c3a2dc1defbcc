/** The player's timer on /play: the running clock, the start and the finish, and their part of the result. */
import { countdownText, durationText } from "../shared/duration.js";
import { phaseOf } from "../shared/hunt-model.js";
import { Icon } from "../shared/icons.js";
import { count } from "../shared/words.js";
import { html, useLayoutEffect, useRef } from "../vendor/preact.js";
import { claim, claimCode } from "./actions.js";
import { Heading, MainButton, Note, Placeholder, SideButton, View } from "./dock.js";
import { go, goHome, isSeen, markSeen } from "./navigation.js";
import { button } from "./notices.js";
import { isAccepted, isWaiting } from "./rules.js";
import { DAY_MS, useNow } from "./schedule.js";
import { game, phase, sayBriefly, view, words } from "./session.js";
import { elapsedMs, urgencyOf } from "./timing-rules.js";
import { knownStation, memory, w } from "./timing-state.js";
import {
  distanceTo,
  findable,
  isFinished,
  missedPrizes,
  savedFor,
  signed,
  tally,
  unsaved,
  worth,
} from "./treasures.js";

/** @typedef {import("./rules.js").Draft} Draft */
/** @typedef {import("./types").TimerRole} Role */

/** How long after a finish the page polls for a board that has it, and how often. */
const BOARD_WAIT_MS = 30000;
const BOARD_RETRY_MS = 2000;
/** A scan that has waited longer, for the player's page or for this module, finishes only with a tap. */
const SCAN_MS = 30000;

const rules = () => game.info?.timer ?? {};

/** The time to be back by; 0 if there is none. */
const limitMs = () => rules().limit_ms ?? rules().cutoff_ms ?? 0;

/** @param {Role} role */
const openAs = (role) => game.page?.open.find(({ timer }) => timer === role);

/** @param {Role} role */
const heldAs = (role) => Object.entries(game.page?.timer_treasures ?? {}).find(([, one]) => one === role)?.[0];

/**
 * The time of this phone's start or finish, until a poll brings it. A waiting claim has one only if the hunt goes by
 * the phone's clock.
 *
 * @param {Role} role
 */
function ownTimeMs(role) {
  const [id, open] = [heldAs(role), openAs(role)];
  const entries = game.ownEntries();
  if (id) return entries.filter((entry) => isAccepted(entry) && entry.result?.treasure === id).at(-1)?.time_ms;
  if (game.info?.timing !== "player") return undefined;
  const marked = entries.find((entry) => role === "finish" && entry.finish && isWaiting(entry));
  return (marked ?? (open && savedFor(open)))?.time_ms;
}

/** The player's time as of now; undefined without a start, or once it has run out. */
function timeMs() {
  const { info, page } = game;
  if (!info?.timer || page?.timer?.cut_off) return undefined;
  const timer = { start_ms: ownTimeMs("start"), finish_ms: ownTimeMs("finish"), ...page?.timer };
  return elapsedMs(timer, game.now(), phaseOf(info, game.now()) === "paused" ? info.paused_since_ms : undefined);
}

const urgency = () => (isFinished() || phase() === "over" ? "early" : urgencyOf(timeMs(), limitMs()));

export const isFinishDue = () => urgency() !== "early";

/** Whether the page knows of a finish that the cluster has not confirmed. */
export const awaitsFinish = () => isFinished() && !game.page?.timer?.finish_ms && !game.page?.timer?.cut_off;

/** Whether the finish is among the remaining treasures, but not listed. */
export const hidesFinish = () => game.info?.timer !== undefined && !openAs("finish");

const awaitsStart = () => rules().has_start && !game.page?.timer && !heldAs("start");

/** The times at which the timer changes the player's page: the cut-off, and the board that follows a finish. */
export function timerMoments() {
  const [nowMs, ms, { cutoff_ms }] = [game.now(), timeMs(), rules()];
  const { finish_ms, elapsed_ms } = game.page?.timer ?? {};
  if (!finish_ms) return cutoff_ms && ms !== undefined && phase() === "open" ? [nowMs - ms + cutoff_ms + 1000] : [];
  const own = game.around?.entries.find(({ player }) => player === game.me.player);
  const mayBeListed = Number(game.page?.score) > 0 && !game.around?.frozen_epoch;
  return mayBeListed && own?.elapsed_ms !== elapsed_ms && nowMs < finish_ms + BOARD_WAIT_MS
    ? [nowMs + BOARD_RETRY_MS]
    : [];
}

/**
 * The start and the finish are no stations. After the finish, the player's page no longer says how many remain.
 *
 * @param {{ done: number, solved: number, all: number }} counts of treasures
 */
export function withoutTimer({ done, solved, all }) {
  const { info, page } = game;
  if (!info?.timer) return undefined;
  const held = Object.keys(page?.timer_treasures ?? {}).length;
  const total = isFinished()
    ? (memory.total ?? Number(info.treasures) - (info.timer.has_start ? 2 : 1))
    : all - held - (awaitsStart() ? 2 : 1);
  return { done: done - held, solved: solved - held, all: all && Math.max(total, done - held) };
}

// --- While it runs

function Clock() {
  useNow();
  return html`<p class="chip clock stopwatch number is-${urgency()}" role="timer">
    <${Icon}
      name=${phase() === "paused" ? "pause" : isFinished() ? "flag" : urgency() === "over" ? "warning" : "clock"}
    />
    <span
      ><span class="unseen">${w.yourTime} </span
      ><b>${durationText(timeMs() ?? 0)}</b>
      ${limitMs() > 0 && html`<small>${w.of(durationText(limitMs()))}</small>`}</span
    >
  </p>`;
}

/**
 * The header's clock. The end of the hunt finishes nobody, and a day is no time to beat.
 *
 * @param {unknown} logo which leaves its room to a limit
 */
export function runningClock(logo) {
  const isShown = Number(timeMs()) < DAY_MS && (phase() !== "over" || isFinished());
  return isShown && html`${!limitMs() && logo}<${Clock} />`;
}

/** @param {{ route: import("./types").Route }} props */
function LimitNotice({ route }) {
  useNow();
  const [finish, now] = [openAs("finish"), urgency()];
  const isThere = route.name === "code" || (route.name === "station" && route.id === finish?.id);
  if (now === "early" || !finish || isThere || isSeen(now)) return null;
  const { penalty } = rules();
  const show = () => {
    markSeen(now);
    go({ name: "station", id: finish.id });
  };
  const text = now === "due" ? w.left(countdownText(limitMs() - Number(timeMs()))) : penalty && w.costs(worth(penalty));
  return html`<${Note} icon="flag" tone=${now === "due" ? "warm" : "alarm"} button=${button(show, words.scanOpen)}>
    <b role="alert">${now === "due" ? w.headForFinish : w.overLimit}</b> <span class="number">${text}</span>
  <//>`;
}

/** @param {import("./types").Route} route */
export function timerNotice(route) {
  const { info, page } = game;
  if (!info?.timer || isFinished() || phase() === "over") return undefined;
  const isForgotten = info.timer.has_start && page?.timer && !page.timer.start_ms && !isSeen("no start");
  if (!isForgotten) return html`<${LimitNotice} route=${route} />`;
  return html`<${Note} icon="warning" tone="warm" role="alert" button=${button(() => markSeen("no start"))}
    >${w.noStart}<//
  >`;
}

// --- The start and the finish

/** The stations that a finish would give up. Offline after the start, the phone has not loaded them. */
function stationsLeft() {
  const { all, done } = tally();
  const saved = findable().filter((open) => !open.timer && savedFor(open)).length;
  const missed = (game.page?.missed ?? 0) + missedPrizes();
  return isFinished() || phase() === "over" ? 0 : Math.max(0, all - done - saved - missed);
}

/** @param {Api.OpenTreasure} open the start or the finish */
export const purposeOf = ({ timer }) => (timer === "start" ? w.starts : w.stops);

function describeLimits() {
  const { limit_ms, penalty = 0, cutoff_ms } = rules();
  const limit = limit_ms && `${w.limit(durationText(limit_ms))} ${w.costs(worth(penalty))}`;
  return [limit, cutoff_ms && w.cutoff(durationText(cutoff_ms))].filter(Boolean).join(" ");
}

/** @param {{ open: Api.OpenTreasure }} props the start or the finish */
export function TimerNote({ open }) {
  const left = open.timer === "finish" ? stationsLeft() : 0;
  return html`<${Note} icon="flag" tone=${left > 0 ? "warm" : "calm"} title=${purposeOf(open)}>
    ${left > 0 ? `${w.stationsLeft(left)} ${w.nothingAfter}` : describeLimits()}
  <//>`;
}

/**
 * The page cannot tell whether a typed code is the finish's, so it warns beforehand.
 *
 * @param {Api.OpenTreasure} [open] the station from which the player came
 */
export const codeNote = (open) =>
  open?.timer
    ? html`<${TimerNote} open=${open} />`
    : !open && openAs("finish")?.by_code && html`<p class="quiet small">${w.finishCode} ${w.nothingAfter}</p>`;

/**
 * Opens the question if a place would find the finish, and no other station.
 *
 * @param {Draft} draft
 */
export function asksFirst(draft) {
  const { action, finish } = draft;
  const hits = unsaved().filter((open) => distanceTo(action, open) <= Number(open.radius));
  if (finish || action.code || action.treasure || hits.length !== 1 || hits[0].timer !== "finish") return false;
  go({ name: "code", finish: { ...draft, made_ms: Date.now() } });
  return true;
}

/**
 * Asks before a finish, unless nothing is left. That is decided once for each scan and kept in the history's state, so
 * that neither a later find, nor a reload, nor Back answers the question for the player.
 *
 * @param {{ draft: import("./types").Finish }} props
 */
export function FinishQuestion({ draft }) {
  const { action, left: leftAtScan, made_ms = 0, ...context } = draft;
  const [isDecided, isSent] = [useRef(leftAtScan !== undefined), useRef(false)];
  const left = stationsLeft();
  const send = async () => {
    isSent.current = true;
    // The time of the scan holds only if the team has not played on since.
    const finishMs = left < (leftAtScan ?? left) ? Date.now() : made_ms;
    const [open, known] = [openAs("finish"), { ...context, made_ms: finishMs, finish: /** @type {const} */ (true) }];
    await (action.code ? claimCode(action.code, open, known) : claim({ action, ...known }));
    // A finish that has not counted leaves this view too, but keeps its message.
    const { text, good } = view.said;
    if (!isSent.current) return;
    goHome(true);
    sayBriefly(text, good);
  };
  // It asks before the start too: a team-mate may have started, or may do so before the claim gets through.
  const skipsQuestion = !isDecided.current && game.page && left === 0 && Date.now() < made_ms + SCAN_MS;
  const isLoading = !isDecided.current && !game.page && game.online;
  useLayoutEffect(() => {
    if (isDecided.current || isLoading) return;
    [isDecided.current, isSent.current] = [true, Boolean(skipsQuestion)];
    // This render must end before the page is drawn again.
    queueMicrotask(() => {
      go({ name: "code", text: action.code, finish: { ...draft, left } }, true);
      if (skipsQuestion) send();
    });
  });
  useLayoutEffect(() => () => void (isSent.current = false), []);
  const isBusy = Boolean(isSent.current || isLoading || skipsQuestion);
  const side = html`<${SideButton} icon="cross" label=${w.keepPlaying} onClick=${() => goHome(true)} />`;
  const main = html`<${MainButton}
    label=${isBusy ? view.busy || words.sending : w.finishNow}
    icon="flag"
    busy=${isBusy}
    onClick=${send}
  />`;
  return html`<${View} kind="task finish-question" side=${side} action=${main}>
    <${Heading} icon="flag" verb=${w.stops} title=${isBusy ? words.roles.finish : w.askFinish} />
    <${Placeholder} icon="flag"
      >${!isBusy && (left > 0 ? `${w.stationsLeft(left)} ${w.nothingAfter}` : w.nothingAfter)}<//
    >
  <//>`;
}

/**
 * @param {string} id
 * @returns {import("./verdict.js").Judgement | undefined}
 */
export function judgeTimer(id) {
  if (id === heldAs("finish")) return { kind: "right", headline: words.finished };
  return id === heldAs("start")
    ? { kind: "right", headline: w.go, note: isFinished() ? undefined : w.running }
    : undefined;
}

/** @param {import("./rules.js").Entry} entry */
export function describeTimer({ action, finish, result: { outcome, why, treasure = "" } = { outcome: "" } }) {
  if (!game.info?.timer) return undefined;
  if (why === "finished") return finish ? w.stopped : w.afterFinish;
  if (why === "cutoff") return w.afterCutoff;
  if (outcome === "not_open") return words.scanAgain;
  const known = knownStation(treasure);
  const role = game.roleOf(treasure) ?? known?.timer ?? (finish && "finish");
  if (outcome === "found") return role && (role === "start" ? w.running : w.stopped);
  if (outcome === "already" && role === "start") return w.startedAlready;
  if (outcome !== "closed" || action.tip || Number(known?.closes_ms) <= game.now()) return undefined;
  if (role === "finish") return awaitsStart() ? w.startFirst : w.finishClosed;
  return role && (game.page?.timer?.start_ms ? w.startedAlready : w.noStart);
}

// --- The result

function Time() {
  useNow();
  const [ms, reason] = [isFinished() ? timeMs() : undefined, describeTime()];
  return html`<p class="time">
    <strong class="number">${ms === undefined ? "–" : durationText(ms)}</strong> <small>${reason || w.time}</small>
  </p>`;
}

export function timeFigure() {
  // The result says the same as the message about the finish.
  if (view.said.unseen === heldAs("finish")) view.said.unseen = true;
  return game.info?.timer && html`<${Time} />`;
}

/** Why there is no time, or none yet. */
function describeTime() {
  if (game.page?.timer?.cut_off) return w.cutOff;
  if (!isFinished()) return w.noFinish;
  if (awaitsFinish() && !heldAs("finish")) return game.info?.timing === "player" ? w.finishSaved : w.finishUnsent;
  return timeMs() === undefined && !awaitsFinish() && w.noTime;
}

/** The parts of the score. The finish's entry in `points` is after the penalty. */
export function scoreDetails() {
  if (!game.info?.timer) return undefined;
  const [finish, penalty] = [game.about("points", heldAs("finish") ?? "") ?? 0, game.page?.timer?.penalty ?? 0];
  const line = (/** @type {string} */ label, /** @type {string} */ value) =>
    html`<div>
      <dt>${label}</dt>
      <dd class="number">${value}</dd>
    </div>`;
  const lines = html`<dl class="score-details">
    ${line(words.stations, count(Number(game.page?.score) - finish))}${line(String(words.roles.finish), signed(finish + penalty))}
    ${(penalty > 0 || rules().penalty) && line(w.penalty, penalty > 0 ? signed(-penalty) : count(0))}
  </dl>`;
  return finish + penalty > 0 && lines;
}
