/** The reads with which /play follows its player: the periodic poll, and the neighbours at any rank. */
import { ask, Problem } from "../shared/cluster.js";

/** @typedef {import("./game.js").Around} Around */
/** @typedef {import("./identity.js").Me} Me */

const NEIGHBOURS = 5;
const RETRY_MS = 2000;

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
 * @returns {Promise<Around>}
 */
export function fetchNeighbours(hunt, { player, token }) {
  return ask(`/v1/hunts/${hunt}/leaderboard/around/${player}?limit=${NEIGHBOURS}`, { token });
}

/**
 * The player's page with the hunt's description and the neighbours, in one request. Either extra may be absent.
 *
 * @param {string} hunt
 * @param {Me} me
 * @returns {Promise<import("./game.js").Page & { info?: import("./game.js").Hunt, neighbours?: Around }>}
 */
export async function poll(hunt, me) {
  const path = `/v1/hunts/${hunt}/players/${me.player}`;
  try {
    return await ask(`${path}?info=true&neighbours=${NEIGHBOURS}`, { token: me.token });
  } catch (error) {
    if (!(error instanceof Problem && error.code === "unknown_field")) throw error;
  }
  // A node of an older release has no cheaper source of the number of players, or of whether the result is final.
  const page = await ask(path, { token: me.token });
  return { ...page, neighbours: await fetchNeighbours(hunt, me).catch(() => undefined) };
}
