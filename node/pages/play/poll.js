/** The reads with which /play follows its player: the periodic poll, and the neighbours at any rank. */
import { ask } from "../shared/cluster.js";
import { nextBoard, phaseOf, standingOf } from "../shared/hunt-model.js";

/** @typedef {import("./identity.js").Me} Me */
/** @typedef {import("../shared/hunt-model.js").Board} Board */

const NEIGHBOURS = 5;
const RETRY_MS = 2000;
/** Shorter than the notice that "Start now" gives, so that every phone learns of the start in time. */
const LOBBY_MS = 5000;
/** Phones spread their first poll after the start over this time. */
const START_SPREAD_MS = 1000;
/** How far the phone's clock may be ahead of the cluster's without the page knowing. */
const START_DOUBT_MS = 10000;
/** The time that the big screen gets for its podium before phones offer the result. */
const PODIUM_MS = 20000;

/**
 * Whether the player waits for the start. Around it, the player's page counts for more than the phone's clock.
 *
 * @param {import("./types").Hunt | undefined} info
 * @param {import("./types").Page | undefined} page
 * @param {number} nowMs
 */
export function awaitsStart(info, page, nowMs) {
  if (info === undefined || page?.open.length) return false;
  const phase = phaseOf(info, nowMs);
  if (phase !== "open") return phase === "early";
  const hasPlayed = page !== undefined && [page.found, page.pending, page.won, page.lost].flat().length > 0;
  // The hunt's first version takes effect a few seconds after it is published.
  const isNew = page?.remaining === undefined && Number(page?.epoch) < Number(info.active_from_epoch);
  return !hasPlayed && (isNew || nowMs < (info.opens_at_ms ?? -Infinity) + START_DOUBT_MS);
}

/**
 * @typedef {object} Ending What this phone has seen of the hunt's end.
 * @property {true} [frozen] the board was frozen, so the organiser probably reveals it on a screen
 * @property {number} [due_ms] when the result may be shown, by the phone's clock; absent until it is final
 * @property {true} [shown]
 */

/**
 * The ending after a poll. A final result stays, although each later version of the hunt is counted again.
 *
 * @param {Ending | undefined} ending
 * @param {import("./types").Hunt} info
 * @param {Api.Around | undefined} around
 * @param {number} nowMs the cluster's time
 * @param {number} phoneMs
 * @returns {Ending | undefined}
 */
export function nextEnding(ending, info, around, nowMs, phoneMs) {
  const standing = standingOf(info, around && nextBoard(undefined, /** @type {Board} */ (around), info, nowMs), nowMs);
  if (standing === "live") return undefined;
  if (standing === "frozen") return { frozen: true };
  if (standing === "late") return { frozen: ending?.frozen };
  return standing === "final" ? { due_ms: phoneMs + (ending?.frozen ? PODIUM_MS : 0), ...ending } : ending;
}

/**
 * The delay of the next poll while the player waits for the start.
 *
 * @param {import("./types").Hunt} info
 * @param {number} nowMs
 * @param {number} random from 0 up to 1
 */
export function lobbyPauseMs({ opens_at_ms = Infinity }, nowMs, random) {
  const leftMs = opens_at_ms - nowMs;
  if (leftMs <= 0) return START_SPREAD_MS;
  return leftMs > LOBBY_MS ? LOBBY_MS : leftMs + random * START_SPREAD_MS;
}

/**
 * How far the cluster's clock is ahead of the phone's. The last estimate stays while the response allows it, so a slow
 * network cannot move the clock between a player's start and finish.
 *
 * @param {number} aheadMs the last estimate
 * @param {{ sentMs: number, clusterMs: number, receivedMs: number }} reading
 */
export function nextAheadMs(aheadMs, { sentMs, clusterMs, receivedMs }) {
  return Math.min(Math.max(aheadMs, clusterMs - receivedMs), clusterMs - sentMs);
}

/**
 * Runs `work` repeatedly: after the delay that it returns, or at once when triggered.
 *
 * @param {() => Promise<number>} work
 * @param {boolean} [whileHidden] otherwise nothing is done while nobody sees the page
 * @returns {() => void} triggers it
 */
export function repeat(work, whileHidden = false) {
  let called = false;
  let wake = () => {};
  const turn = async () => {
    called = false;
    const pauseMs = await work().catch(() => RETRY_MS);
    if (!called) {
      await new Promise((resolve) => {
        wake = () => resolve(undefined);
        setTimeout(wake, pauseMs);
      });
    }
    if (document.hidden && !whileHidden)
      await new Promise((resolve) => document.addEventListener("visibilitychange", resolve, { once: true }));
    turn();
  };
  turn();
  return () => {
    called = true;
    wake();
  };
}

/**
 * The neighbours at any rank. This queries every range leader, so it must not be part of a poll.
 *
 * @param {string} hunt
 * @param {Me} me
 * @returns {Promise<Api.Around>}
 */
export function fetchNeighbours(hunt, { player, token }) {
  return ask(`/v1/hunts/${hunt}/leaderboard/around/${player}?limit=${NEIGHBOURS}`, { token });
}

/**
 * The player's page with the hunt's description and the neighbours, in one request. Either extra may be absent.
 *
 * @param {string} hunt
 * @param {Me} me
 * @returns {Promise<import("./game.js").Page>}
 */
export function poll(hunt, { player, token }) {
  const path = /** @type {const} */ (`/v1/hunts/${hunt}/players/${player}?info=true&neighbours=${NEIGHBOURS}`);
  return /** @type {Promise<import("./game.js").Page>} */ (ask(path, { token }));
}
