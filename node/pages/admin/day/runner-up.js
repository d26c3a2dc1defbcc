/** A prize's free units and runners-up, and the request that gives a unit. `cairnctl pass-on` has the same rule. */
import { correct, readInfo } from "../api.js";
import { getWithRetries, pagesOf, withRetries } from "../lists.js";

/**
 * @typedef {import("./rescue-rules.js").Finder} Finder
 * @typedef {{ player: string, name?: string, hlc?: string, time_ms?: number }} Heir A runner-up has the stamp and the
 *   time of their claim.
 *
 * @typedef {object} Prize
 * @property {Day["hunt"]} info
 * @property {Definition} file
 * @property {number} free The units that nobody has won or is about to win. A void counts before it is settled.
 * @property {Finder[]} holders The awards and the pending claims.
 * @property {Heir[]} runnersUp The earliest first.
 */

/** A rush can leave more lost claims than fit into memory. */
const LOST_MAX = 1000;
const RUNNERS_UP_MAX = 20;

/** A grant that has lost is no visit to the prize. */
const isVisit = (/** @type {Finder} */ one) => !one.banned && !one.erased && one.how !== "granted" && !one.as_of;

/**
 * @param {string} hunt
 * @param {string} treasure
 * @returns {Promise<Prize>}
 */
export async function readPrize(hunt, treasure) {
  const [info, file] = await Promise.all([readInfo(hunt), getWithRetries(`/v1/hunts/${hunt}`)]);
  const path = /** @type {const} */ (`/v1/hunts/${hunt}/treasures/${treasure}/finders`);
  /** @type {{ claims: Finder[], visits: Finder[] }} */
  const { claims, visits } = { claims: [], visits: [] };
  for (const list of [path, `${path}?sold_out=true`]) {
    for await (const page of pagesOf(/** @type {typeof path} */ (list))) {
      for (const one of page.finders) {
        if (one.outcome === "won" || one.outcome === "pending") claims.push(one);
        else if (isVisit(one) && visits.length < LOST_MAX) visits.push(one);
      }
    }
  }
  const passedOver = new Set(claims.map((one) => one.player));
  const runnersUp = visits.filter(({ player }) => !passedOver.has(player) && passedOver.add(player));
  const holders = claims.filter((one) => !one.voided);
  const supply = file.treasures.find((one) => one.id === treasure)?.supply ?? 0;
  return {
    info,
    file,
    free: supply - holders.length,
    holders,
    runnersUp: runnersUp.slice(0, RUNNERS_UP_MAX),
  };
}

/**
 * A runner-up gets the points and the tie-break of their claim. Idempotent.
 *
 * @param {string} hunt
 * @param {string} treasure
 * @param {Heir} heir
 * @param {import("../api.js").Reason} reason
 * @returns {Promise<Api.Result | undefined>} Undefined while no unit is free.
 */
export async function give(hunt, treasure, { player, hlc }, reason) {
  const body = hlc ? { as_of: hlc, reason } : { award: true, reason };
  try {
    return (await withRetries(() => correct("PUT", `/v1/hunts/${hunt}/players/${player}/finds/${treasure}`, body)))
      .value;
  } catch (error) {
    if (/** @type {Refusal} */ (error).code === "sold_out") return undefined;
    throw error;
  }
}
