/**
 * Diagnosis of a rejected player token. It only reads, because joining again to find out could create a player.
 */
import { ask, findHunt, Problem } from "../shared/cluster.js";
import { accessAfterRejection } from "./rules.js";

/**
 * @param {unknown} error
 * @returns {error is Problem}
 */
export function isRejectedToken(error) {
  return error instanceof Problem && error.code === "unauthorized"; // a proxy's 401 has no code
}

/**
 * The token to use for a link: its own, or the current one of a team that was kept for another run. Rejects with a
 * Problem if the link no longer works, and with Silence if the cluster cannot tell.
 *
 * @param {string} hunt
 * @param {import("./identity.js").Me} me of the link
 * @param {string | null} code the team's, which outlasts a run
 * @returns {Promise<string | undefined>}
 */
export async function checkLink(hunt, { player, token }, code) {
  try {
    await ask(`/v1/hunts/${hunt}/players/${player}?consistent=true`, { token });
    return token;
  } catch (error) {
    if (error instanceof Problem && !isRejectedToken(error)) return token; // the page explains a missing hunt
    if (!code || !isRejectedToken(error) || /** @type {{ why?: string }} */ (error.told).why !== "other_hunt")
      throw error;
    const entered = await ask("/v1/enter", { method: "POST", json: { code } });
    if (entered.hunt !== hunt) throw error;
    return entered.token;
  }
}

/** @typedef {`/v1/hunts/${string}/players/${string}`} PlayerPath */
/**
 * A node gives no reason for a token that it cannot verify. An unknown player's public page is blank.
 *
 * @param {PlayerPath} path
 */
async function guessWhy(path) {
  const page = await ask(path, { personal: true });
  return page.name !== undefined || page.score !== "0" || page.banned ? "replaced" : "unknown_player";
}

/**
 * Rejects if the cluster cannot tell at the moment. The reads are linearisable, because a stale leader may not know a
 * new player yet, and what follows from "gone" cannot be undone.
 *
 * @param {string} hunt
 * @param {import("./identity.js").Me} me
 * @returns {Promise<import("./rules.js").Access>}
 */
export async function checkAccess(hunt, me) {
  /** @type {PlayerPath} */
  const path = `/v1/hunts/${hunt}/players/${me.player}?consistent=true`;
  try {
    await ask(path, { token: me.token });
    return "granted";
  } catch (error) {
    if (!isRejectedToken(error)) throw error;
    const why = /** @type {{ why?: string }} */ (error.told).why ?? (await guessWhy(path));
    const cluster = (await ask("/v1/cluster")).cluster_id;
    return accessAfterRejection(me, { why, cluster, instance: (await findHunt(hunt))?.instance });
  }
}
