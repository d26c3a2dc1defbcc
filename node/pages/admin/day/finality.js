/**
 * Whether a hunt's results are final. The player list says so, but not in an epoch with an adjustment, and a handover is
 * one. While prizes are being handed over, the list alone might therefore never be final.
 */
import { isHandover } from "./handovers.js";
import { getWithRetries } from "../lists.js";
import { sleep } from "../../shared/cluster.js";

/** With more corrections than this in one epoch, the answer waits for the next. */
const CORRECTIONS = 100;
/** A node polls for new events, so they can lag behind the list. */
const TRIES = 4;
const RETRY_MS = 300;

/**
 * The corrections that the list of `epoch` does not count yet.
 *
 * @param {string} id
 * @param {string} epoch
 */
async function correctionsAfter(id, epoch) {
  const query = `cursor=latest&limit=${CORRECTIONS}&types=adjusted,voided,banned,unbanned,erased`;
  for (let tries = 1; ; tries++) {
    const { events } = await getWithRetries(`/v1/hunts/${id}/events?${query}`);
    const uncounted = events.filter((event) => Number(event.epoch) > Number(epoch));
    if (uncounted.length > 0 || tries === TRIES) return uncounted;
    await sleep(RETRY_MS);
  }
}

/**
 * Call it before reading the list. Resolves to a function that judges a page of the list.
 *
 * @param {string} id The hunt's.
 * @returns {Promise<(page: { final: boolean, epoch: string, behind_since_ms?: number }) => Promise<boolean>>}
 */
export async function finalityOf(id) {
  const board = await getWithRetries(`/v1/hunts/${id}/leaderboard?limit=1`);
  return async ({ final, epoch, behind_since_ms }) => {
    if (behind_since_ms !== undefined) return false;
    if (final) return true;
    if (!board.final || Number(board.epoch) > Number(epoch)) return false;
    const uncounted = await correctionsAfter(id, epoch);
    return uncounted.length > 0 && uncounted.length < CORRECTIONS && uncounted.every(isHandover);
  };
}
