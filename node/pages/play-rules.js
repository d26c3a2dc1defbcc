/**
 * What becomes of a claim in the queue when something is heard of it, or nothing. A claim must neither be lost nor
 * count twice: it keeps its number as long as it may have been judged under it, and it stays until the cluster has
 * said what became of it.
 */

/** @typedef {{ outcome: string, why?: string, treasure?: string, points?: number, score?: string, last_seq?: string }} Result */

/**
 * keep: it is sent again as it is. renumber: its number was used for something else, so it needs the next free one.
 * done: it leaves the queue, and its player is told.
 *
 * @typedef {"keep" | "renumber" | "done"} Fate
 */

/**
 * @param {Result} result
 * @returns {Fate}
 */
export function fateByResult(result) {
  if (result.outcome === "unavailable") return "keep";
  if (result.outcome === "not_open" && result.why === "paused") return "keep";
  // An accepted claim is known by its number for ever, so this one never was.
  if (result.outcome === "conflict" || result.outcome === "stale") return "renumber";
  return "done";
}

/**
 * Of a request that was refused as a whole.
 *
 * @param {number} status
 * @returns {Fate}
 */
export function fateByRefusal(status) {
  return status >= 500 || status === 401 || status === 408 || status === 429 ? "keep" : "done";
}

/**
 * granted: the token works. replaced: the organiser has issued another one. restored: the cluster was restored from a
 * backup that does not have the player. gone: the player was erased, or the hunt was deleted and created again.
 *
 * @typedef {"granted" | "replaced" | "restored" | "gone"} Access
 */

/**
 * @param {{ key?: string, cluster?: string }} me `cluster` is the id of the cluster that last accepted the token
 * @param {{ name?: string, score: string, banned?: boolean }} publicPage an unknown player's is blank
 * @param {string} cluster the present cluster's id
 * @returns {Access}
 */
export function accessAfterRejection(me, publicPage, cluster) {
  if (publicPage.name !== undefined || publicPage.score !== "0" || publicPage.banned) return "replaced";
  return me.key !== undefined && me.cluster !== undefined && me.cluster !== cluster ? "restored" : "gone";
}
