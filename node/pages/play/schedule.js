/** The hunt's times on /play. */
import { duration, isFrozen, phaseOf } from "../shared/hunt-model.js";
import { Icon } from "../shared/icons.js";
import { timeOf as timeOn } from "../shared/words.js";
import { html, useEffect, useState } from "../vendor/preact.js";
import { draw, game, words } from "./session.js";

export const HOUR_MS = 3600000;
export const DAY_MS = 24 * HOUR_MS;
/** An end that is further away stands for "never". */
export const NEVER_MS = 365 * DAY_MS;
/** Phones that see the hunt open or end spread their requests over this time. */
const SPREAD_MS = 3000;

/** @param {number} ms */
export const timeOf = (ms) => timeOn(ms, game.now());

/** Redraws the page and polls whenever the hunt opens, freezes or ends. */
export function followSchedule() {
  const stateNow = () => game.info && `${phaseOf(game.info, game.now())} ${isFrozen(game.info, game.now())}`;
  let before = stateNow();
  setInterval(() => {
    if (stateNow() === before) return;
    if (before !== undefined) setTimeout(game.refresh, Math.random() * SPREAD_MS);
    before = stateNow();
    draw();
  }, 1000);
}

/** The cluster's time. The component is redrawn every second. */
export function useNow() {
  const [, tick] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => tick(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  return game.now();
}

/**
 * @param {import("./types").Hunt} info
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

/** When the hunt starts or ends, as a sentence. */
export function Schedule() {
  const now = useNow();
  const times = game.info === undefined ? "" : describeTimes(game.info, now);
  return times !== "" && html`<p class="times number" role="timer">${times}</p>`;
}

/** The time that is left, during the last hour. It takes the place of the title. */
export function Countdown() {
  const leftMs = (game.info?.closes_at_ms ?? Infinity) - useNow();
  if (leftMs <= 0 || leftMs >= HOUR_MS) return null;
  return html`<p class="chip clock number" role="timer" aria-label="${words.timeLeft} ${duration(leftMs)}">
    <${Icon} name="clock" />${duration(leftMs)}
  </p>`;
}
