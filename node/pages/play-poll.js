/** The reads with which /play follows its player: the periodic poll, and the neighbours at any rank. */
import { ask, Problem } from "./cluster.js";

/** @typedef {import("./play-game.js").Around} Around */
/** @typedef {import("./play-identity.js").Me} Me */

const NEIGHBOURS = 5;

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
 * @returns {Promise<import("./play-game.js").Page & { info?: import("./play-game.js").Hunt, neighbours?: Around }>}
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
