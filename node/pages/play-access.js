/**
 * Diagnosis of a rejected player token. A 401 does not say why, and joining again to find out would bring an erased
 * player back on a cluster below level 7. So this only reads.
 */
import { ask, Problem } from "./cluster.js";
import { accessAfterRejection } from "./play-rules.js";

/** @param {unknown} error */
export function isRejectedToken(error) {
  return error instanceof Problem && error.code === "unauthorized"; // a proxy's 401 has no code
}

/**
 * Rejects if the cluster cannot tell at the moment. The reads are linearisable, because a stale leader may not know a
 * new player yet, and what follows from "gone" cannot be undone.
 *
 * @param {string} hunt
 * @param {import("./play-game.js").Me} me
 * @returns {Promise<import("./play-rules.js").Access>}
 */
export async function checkAccess(hunt, me) {
  const path = `/v1/hunts/${hunt}/players/${me.player}?consistent=true`;
  try {
    await ask(path, { token: me.token });
    return "granted";
  } catch (error) {
    if (!isRejectedToken(error)) throw error;
  }
  const publicPage = await ask(path, { personal: true });
  const cluster = await ask("/v1/cluster");
  return accessAfterRejection(me, publicPage, cluster.cluster_id);
}
