/** Reading the API's paged lists. */
import { send } from "./api.js";
import { Silence, sleep } from "../shared/cluster.js";

/** A node that responds with 503 has usually waited seconds for a leader already, so the delay is short. */
const TRIES = 5;
const RETRY_MS = 300;

/**
 * A GET that outlasts an election or a moment of overload.
 *
 * @param {string} path
 * @returns {Promise<any>}
 */
export async function getWithRetries(path) {
  for (let tries = 1; ; tries++) {
    try {
      return (await send("GET", path)).value;
    } catch (error) {
      if (!(error instanceof Silence && error.busy) || tries === TRIES) throw error;
      await sleep(RETRY_MS * tries);
    }
  }
}

/**
 * The pages of a list, one request at a time.
 *
 * @param {string} path Without a query.
 * @param {AbortSignal} [signal] Ends the reading, with an error, before the next request.
 * @returns {AsyncGenerator<any>}
 */
export async function* pagesOf(path, signal) {
  let cursor = "";
  do {
    signal?.throwIfAborted();
    const page = await getWithRetries(`${path}?limit=1000${cursor && `&cursor=${encodeURIComponent(cursor)}`}`);
    yield page;
    cursor = page.next_cursor ?? "";
  } while (cursor);
}
