/** Reading the API's paged lists. */
import { send } from "./api.js";
import { Silence, sleep } from "../shared/cluster.js";

/** A node that responds with 503 has usually waited seconds for a leader already, so the delay is short. */
const TRIES = 5;
const RETRY_MS = 300;
/** The number of a hunt's versions whose definitions the cluster keeps. */
const VERSIONS_KEPT = 16;

/**
 * @template Url
 * @typedef {import("./api.js").Privileged<ResponseOf<"GET", Url>>} Got
 */

/**
 * Repeats idempotent requests, to outlast an election or a moment of overload.
 *
 * @template T
 * @param {() => Promise<T>} step
 * @returns {Promise<T>}
 */
export async function withRetries(step) {
  for (let tries = 1; ; tries++) {
    try {
      return await step();
    } catch (error) {
      if (!(error instanceof Silence && error.busy) || tries === TRIES) throw error;
      await sleep(RETRY_MS * tries);
    }
  }
}

/** @type {<Url extends string>(path: Url) => Promise<Got<Url>>} */
export const getWithRetries = async (path) =>
  (await withRetries(() => send("GET", /** @type {string} */ (path)))).value;

/**
 * The pages of a list, one request at a time.
 *
 * @template {string} Url
 * @param {Url} path
 * @param {AbortSignal} [signal] Ends the reading, with an error, before the next request.
 * @param {number} [limit] For each page.
 * @param {string} [cursor] Where to begin.
 * @returns {AsyncGenerator<Got<Url>>}
 */
export async function* pagesOf(path, signal, limit = 1000, cursor = "") {
  const first = `${path}${path.includes("?") ? "&" : "?"}limit=${limit}`;
  do {
    signal?.throwIfAborted();
    const url = /** @type {Url} */ (`${first}${cursor && `&cursor=${encodeURIComponent(cursor)}`}`);
    const page = await getWithRetries(url);
    yield page;
    cursor = /** @type {{ next_cursor?: string }} */ (page).next_cursor ?? "";
  } while (cursor);
}

/**
 * The retained versions of a hunt, the newest first.
 *
 * @param {string} id
 * @returns {AsyncGenerator<Api.Hunt>}
 */
export async function* versionsOf(id) {
  const newest = await getWithRetries(`/v1/hunts/${id}`);
  yield newest;
  for (let back = 1; back < Math.min(VERSIONS_KEPT, newest.version); back++) {
    try {
      yield await getWithRetries(`/v1/hunts/${id}?version=${newest.version - back}`);
    } catch (error) {
      const { code } = /** @type {Refusal} */ (error);
      if (code !== "version_gone" && code !== "unknown_version") throw error;
    }
  }
}
