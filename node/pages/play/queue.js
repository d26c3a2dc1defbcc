/**
 * A player's queue of actions: the rules of rules.js, applied to the phone's storage and the cluster. Several tabs
 * may drive the same queue at once. They then send the same request, which counts once.
 */
import { ask, Problem } from "../shared/cluster.js";
import { addPlace, enqueue, heldMs, isClaim, isFinalError, markTold, prepare, record, reject } from "./rules.js";
import { QueueStore } from "./store.js";

/** @typedef {import("./rules.js").Entry} Entry */

export class Queue {
  /**
   * @param {string} hunt
   * @param {string} player
   * @param {() => number} [random] from 0 up to 1
   */
  constructor(hunt, player, random = Math.random) {
    this.hunt = hunt;
    this.player = player;
    this.random = random;
    this.store = new QueueStore(hunt, player);
  }

  /** @returns {Promise<Entry[]>} the oldest first */
  list() {
    return this.store.change((state) => state.entries);
  }

  /**
   * @param {import("./rules.js").Draft} draft
   * @returns {Promise<number | undefined>} the entry's id; undefined if the queue is full
   */
  add(draft) {
    const nowMs = Date.now();
    return this.store.change((state) => enqueue(state, draft, nowMs));
  }

  /**
   * @param {number} id
   * @param {import("./rules.js").Place} place
   * @param {number} accuracy
   */
  addPlace(id, place, accuracy) {
    return this.store.change((state) => addPlace(state, id, place, accuracy));
  }

  /** @param {number[]} ids */
  markTold(ids) {
    return this.store.change((state) => markTold(state, ids));
  }

  /**
   * Continues above a `seq` that the cluster has seen, which saves a round trip.
   *
   * @param {number} seq
   */
  skipTo(seq) {
    return this.store.change((state) => (state.last_seq = Math.max(state.last_seq, seq)));
  }

  /**
   * Sends the oldest waiting action once, unless it is held back, and records the response. Rejects if there was none,
   * or an error that may pass; the action then stays first.
   *
   * @param {string | undefined} token
   * @param {import("./rules.js").Limits} hunt
   * @returns {Promise<boolean>} whether an action was sent
   */
  async sendNext(token, hunt) {
    const entry = await this.store.change((state) => {
      const nowMs = Date.now();
      const next = prepare(state, hunt, nowMs, this.random());
      return next !== undefined && heldMs(next, nowMs) === 0 ? next : undefined;
    });
    if (entry === undefined) return false;
    const action = { player: this.player, seq: entry.seq, time_ms: entry.time_ms, ...entry.action };
    const json = { [isClaim(entry) ? "claims" : "reactions"]: [action] };
    try {
      const { results } = await ask(`/v1/hunts/${this.hunt}/claims`, { method: "POST", token, json });
      const [result] = results;
      await this.store.change((state) => record(state, entry, result, hunt, Date.now()));
    } catch (error) {
      if (!(error instanceof Problem) || !isFinalError(error.status, error.code)) throw error;
      const rejection = { code: error.code, field: error.field, detail: error.message };
      await this.store.change((state) => reject(state, entry, rejection));
    }
    return true;
  }
}
