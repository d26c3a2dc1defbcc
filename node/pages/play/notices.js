/** The notices of /play: announcements, the hunt's times and state, and what became of finds that had to wait. */
import { lateUntilMs } from "./rules.js";
import {
  authored,
  describe,
  draw,
  game,
  hasClosed,
  hunt,
  isFind,
  isMiss,
  needsPosition,
  say,
  titleOfTreasure,
  words,
} from "./session.js";
import { readLocal, writeLocal } from "./store.js";
import { duration, isFrozen, phaseOf } from "../shared/hunt-model.js";
import { html, useEffect, useState } from "../vendor/preact.js";
import { timeOf as timeOn } from "../shared/words.js";

const DAY_MS = 86400000;
/** An end that is further away stands for "never". */
const NEVER_MS = 365 * DAY_MS;
/** Phones that see the hunt open or end spread their requests over this time. */
const SPREAD_MS = 3000;

/** @type {string | undefined} the announcement that the player has dismissed */
let dismissed = readLocal(hunt, "dismissed");

/** @param {string | undefined} message */
function dismiss(message) {
  dismissed = message;
  writeLocal(hunt, "dismissed", message);
}

/** @param {number} ms */
export const timeOf = (ms) => timeOn(ms, game.now());

/** The organiser's message stays in sight, however far the page is scrolled, until the player dismisses it. */
export function Announcement() {
  const message = game.info?.message;
  const pinned = message !== undefined && message !== dismissed;
  useEffect(() => {
    if (pinned) navigator.vibrate?.(400);
    // The same text is news again after another one, or after none.
    if (game.info !== undefined && message !== dismissed) dismiss(undefined);
  }, [message]);
  const onClick = () => {
    dismiss(message);
    draw();
  };
  return (
    pinned &&
    html`<div class="announcement">
      <p role="alert" ...${authored()} tabindex="0">${message}</p>
      <button onClick=${onClick}>${words.ok}</button>
    </div>`
  );
}

export function Notices() {
  const { info } = game;
  if (info === undefined) return null;
  return html`
    ${info.message !== undefined && info.message === dismissed && html`<p class="notice" ...${authored()}>${info.message}</p>`}
    ${phaseOf(info, game.now()) === "paused" && html`<p class="notice">${words.paused}</p>`}
    ${game.isIn() && game.isServerFailing() && html`<p class="notice" role="alert">${words.serverProblem}</p>`}
    ${!isSecureContext && needsPosition() && html`<p class="notice alarm">${words.noPosition.insecure}</p>`}
  `;
}

/**
 * @param {import("./game.js").Hunt} info
 * @param {number} now
 */
function describeTimes(info, now) {
  const phase = phaseOf(info, now);
  if (phase === "over") return words.endedAt(timeOf(info.closes_at_ms ?? 0));
  const next = phase === "early" ? info.opens_at_ms : info.closes_at_ms;
  if (next !== undefined && next <= now) return ""; // a pause holds the end back
  if (next === undefined || (phase !== "early" && next - now > NEVER_MS)) return "";
  const [at, within] = phase === "early" ? [words.startsAt, words.startsIn] : [words.endsAt, words.endsIn];
  return next - now < DAY_MS ? within(duration(next - now), timeOn(next, next)) : at(timeOf(next));
}

/** The countdown. It redraws the page when the hunt opens, freezes or ends. */
export function Schedule() {
  const { info } = game;
  const [, tick] = useState(0);
  const stateNow = () => game.info && `${phaseOf(game.info, game.now())} ${isFrozen(game.info, game.now())}`;
  useEffect(() => {
    let before = stateNow();
    const timer = setInterval(() => {
      tick(Date.now());
      if (stateNow() === before) return;
      before = stateNow();
      draw();
      setTimeout(game.refresh, Math.random() * SPREAD_MS);
    }, 1000);
    return () => clearInterval(timer);
  }, []);
  const times = info === undefined ? "" : describeTimes(info, game.now());
  return times !== "" && html`<p class="times number" role="timer">${times}</p>`;
}

/** Why the player's rank is missing or does not move. */
export function Freeze() {
  const { info } = game;
  const frozen = info !== undefined && isFrozen(info, game.now());
  return frozen && html`<p class="notice">${words.frozen(timeOf(info.frozen_at_ms ?? 0))}</p>`;
}

/** Whoever joins on this page gives a name, so a missing one was removed, and only the organiser can set another. */
export function Sanction() {
  if (game.page === undefined) return null;
  if (game.page.banned) return html`<p class="notice alarm">${words.banned}</p>`;
  return game.page.name === undefined && game.me.key !== undefined && html`<p class="notice">${words.nameLocked}</p>`;
}

/** Finds that were deleted with the previous player. */
export function Dropped() {
  const { dropped = 0 } = game.me;
  const onClick = () => {
    game.identity.update({ dropped: undefined });
    draw();
  };
  return (
    dropped > 0 &&
    html`<div class="notice alarm">
      <p>${words.dropped(dropped)}</p>
      ${game.isIn() && html`<button onClick=${onClick}>${words.ok}</button>`}
    </div>`
  );
}

/** What could cost the finds that are waiting. */
export function Waiting() {
  const { info, outbox } = game;
  if (outbox === undefined || outbox.waiting().length === 0) return null;
  const lateMs = info && lateUntilMs(info);
  const untilMs = lateMs ?? info?.closes_at_ms ?? 0;
  const urgent = (!game.online || hasClosed()) && game.now() < untilMs && untilMs - game.now() < NEVER_MS;
  return html`
    ${outbox.isVolatile() && html`<p class="notice alarm">${words.keptInMemory}</p>`}
    ${urgent && html`<p class="notice">${(lateMs ? words.lateDeadline : words.deadline)(timeOf(untilMs))}</p>`}
  `;
}

/** @param {{ action: import("./rules.js").Action }} props The station and the answer, if it was one. */
function Subject({ action: { treasure, answer } }) {
  if (treasure === undefined || answer === undefined) return null;
  return html`<span class="subject"><b>${titleOfTreasure(treasure)}</b> <q ...${authored()}>${answer}</q> </span>`;
}

/** The results of claims that had to wait, if any of them did not count. They stay until the player dismisses them. */
export function LateResults() {
  const { outbox } = game;
  const late = outbox?.late() ?? [];
  if (!late.some(isMiss)) return null;
  const onClick = () => {
    say("");
    outbox?.acknowledge(late);
  };
  return html`<section class="late card" aria-labelledby="late">
    <h2 id="late">${words.late}</h2>
    <ul class="rows">
      ${late.map(
        (entry) =>
          html`<li key=${entry.id}>
            <span class="quiet number">${timeOf(entry.made_ms)}</span>
            <span class="what">
              <${Subject} action=${entry.action} />
              ${describe(entry)}
              ${entry.action.code !== undefined && !isFind(entry) && html` <span class="code">${entry.action.code}</span>`}
            </span>
          </li>`,
      )}
    </ul>
    <button onClick=${onClick}>${words.ok}</button>
  </section>`;
}
