/** The requests that rescue a game: reading wrong answers, accepting one, and granting stations. All are idempotent. */
import { correct } from "../api.js";
import { amend } from "./ending.js";
import { getWithRetries, pagesOf, withRetries } from "../lists.js";
import { ANSWERS_MAX, groupsOf, obstacleTo } from "./rescue-rules.js";
import { rescueWords as w } from "./rescue-words.js";
import { sleep } from "../../shared/cluster.js";

/** @typedef {import("./rescue-rules.js").WrongAnswer} WrongAnswer */
/** @typedef {import("../api.js").Reason} Reason */

/** The most wrong answers that a section reads at each leaderboard. */
export const WRONG_ANSWERS_MAX = 5000;
/** Grants in progress at a time. */
const LANES = 4;
/** How long to wait for a node to learn of a version that has just been published. */
const CATCH_UP_TRIES = 20;
const CATCH_UP_MS = 250;

/**
 * The earliest wrong answers.
 *
 * @param {string} hunt
 * @param {{ player?: string, late?: boolean, max?: number, signal?: AbortSignal }} options With `late`, it lists the
 *   answers that arrived after the end instead.
 * @returns {Promise<{ list: WrongAnswer[], complete: boolean, full: boolean, version: number }>}
 *   `version` is the oldest by which a page was judged.
 */
export async function readWrongAnswers(hunt, { player, late, max = WRONG_ANSWERS_MAX, signal } = {}) {
  /** @type {WrongAnswer[]} */
  const list = [];
  let full = false;
  let version = Infinity;
  /** @type {"" | `?${string}`} */
  const query = late ? "?late=true" : player ? `?player=${player}` : "";
  for await (const page of pagesOf(`/v1/hunts/${hunt}/wrong-answers${query}`, signal)) {
    list.push(...page.wrong_answers);
    full ||= page.full === true;
    version = Math.min(version, page.version);
    if (list.length > max) return { list: list.slice(0, max), complete: false, full, version };
  }
  return { list, complete: true, full, version };
}

/**
 * The station's wrong answers that are right from this version of the hunt on.
 *
 * @param {string} hunt
 * @param {Station} station
 * @param {number} version
 */
export async function readRightGroups(hunt, station, version) {
  for (let tries = 1; ; tries++) {
    const wrong = await readWrongAnswers(hunt);
    if (wrong.version >= version || tries === CATCH_UP_TRIES)
      return groupsOf(station, wrong.list).filter((one) => one.right);
    await sleep(CATCH_UP_MS);
  }
}

/** @type {(hunt: string, player: string, seq: string, reason?: Reason) => Promise<unknown>} */
export const voidFind = (hunt, player, seq, reason) =>
  correct("PUT", `/v1/hunts/${hunt}/players/${player}/actions/${seq}/void`, { reason });

/**
 * Counts a station as found, or skips it. A find replaces a skip or a failure, which is voided first.
 *
 * @param {string} hunt
 * @param {string} player
 * @param {string} station
 * @param {{ skip?: true, as_of?: string, reason?: Reason }} body
 * @returns {Promise<Api.Result>} The receipt, which may be an earlier one.
 */
export function grant(hunt, player, station, body) {
  const put = async () => (await correct("PUT", `/v1/hunts/${hunt}/players/${player}/finds/${station}`, body)).value;
  return withRetries(() =>
    put().catch(async (/** @type {Refusal} */ refusal) => {
      if (refusal.code !== "conflict" || refusal.told?.seq === undefined) throw refusal;
      // The team gets a message once, with the grant.
      await voidFind(hunt, player, refusal.told.seq, Object(body.reason).message ?? body.reason);
      return put();
    }),
  );
}

/**
 * @param {string} hunt
 * @param {string} player
 * @param {{ start_ms?: number, finish_ms?: number, reason?: Reason }} body An omitted time stays.
 * @returns {Promise<Api.TimerRepaired>}
 */
export const repairTimer = (hunt, player, body) =>
  withRetries(() => correct("PUT", `/v1/hunts/${hunt}/players/${player}/timer`, body)).then(
    ({ value }) => value,
    (/** @type {Refusal} */ refusal) => {
      if (refusal.code === "out_of_range") refusal.message = w.timer.outOfRange;
      throw refusal;
    },
  );

/**
 * Counts an answer as of the time that it was given. The finish cannot be granted, so the timer is repaired instead,
 * unless it had stopped by then.
 *
 * @param {string} hunt
 * @param {import("./rescue-rules.js").Group["players"][0]} answer
 * @param {string} station
 * @param {{ as_of?: string, reason: Reason }} body
 */
async function countAnswer(hunt, { player, time_ms }, station, body) {
  try {
    await grant(hunt, player, station, body);
  } catch (error) {
    if (/** @type {Refusal} */ (error).code !== "timed") throw error;
    const { timer } = await getWithRetries(`/v1/hunts/${hunt}/players/${player}?consistent=true`);
    if ((timer?.finish_ms ?? Infinity) > time_ms)
      await repairTimer(hunt, player, { finish_ms: time_ms, reason: body.reason });
  }
}

/**
 * Counts the station as found for players whose answer was right after all, except those who have been erased or now
 * have another member of its group, or who started after answering the finish. A find is replaced only by a better one.
 * The reason never quotes the answer, because corrections outlive an erasure.
 *
 * @param {string} hunt
 * @param {import("./rescue-rules.js").Group["players"]} players
 * @param {Station} station
 * @param {(player: string) => void} settled Called for each player who needs no further request.
 * @param {import("../api.js").Reason} reason
 * @returns {Promise<number>} How many have the station now.
 */
export async function grantAll(hunt, players, station, settled, reason = w.acceptedReason) {
  const waiting = [...players];
  let granted = 0;
  const work = async () => {
    for (let one; (one = waiting.shift());) {
      const { player, hlc } = one;
      try {
        await countAnswer(hunt, one, station.id, { as_of: hlc, reason });
        granted++;
      } catch (error) {
        const { code } = /** @type {Refusal} */ (error);
        if (code !== "unknown_player" && code !== "not_assigned" && code !== "out_of_range") {
          waiting.length = 0;
          throw error;
        }
      }
      settled(player);
    }
  };
  await Promise.all(Array.from({ length: LANES }, work));
  return granted;
}

/**
 * Publishes the hunt with one more answer at a station. Another organiser may have changed the station meanwhile.
 *
 * @param {string} hunt
 * @param {string} id The station's.
 * @param {import("./rescue-rules.js").Group} group
 */
export const addAnswer = (hunt, id, group) =>
  amend(hunt, ({ treasures }) => {
    const station = treasures.find((one) => one.id === id) ?? /** @type {Station} */ ({});
    const obstacle = obstacleTo(station, group);
    if (obstacle === "accepted") return {};
    if (obstacle) throw new Error(w.obstacles[obstacle](ANSWERS_MAX));
    const changed = { ...station, answers: [...(station.answers ?? []), group.answer] };
    return { treasures: treasures.map((one) => (one === station ? changed : one)) };
  });
