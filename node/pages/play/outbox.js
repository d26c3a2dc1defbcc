/**
 * Delivery of one player's queue by this page. A result that arrives promptly goes to whoever submitted the action.
 * Any other is *late*, and stays in the queue until the player has seen it.
 */
import { Queue } from "./queue.js";
import { heldMs, isClaim, isWaiting } from "./rules.js";

/** @typedef {import("./rules.js").Entry} Entry */
/** @typedef {import("./rules.js").Delay | "offline" | "busy" | "denied" | "slow"} Obstacle */

/**
 * The first news of an action: its entry once it has ended, or why it has to wait.
 *
 * @typedef {{ entry: Entry } | { obstacle: Obstacle }} Reply
 */

/** A player who acts again while a result is this overdue could not read both results. */
const SLOW_MS = 2000;

export class Outbox {
  /**
   * @param {string} hunt
   * @param {string} player
   * @param {(ended: Entry[]) => void} changed gets the entries that have ended since its last call
   */
  constructor(hunt, player, changed) {
    this.queue = new Queue(hunt, player);
    this.changed = changed;
    /** @type {Entry[]} */
    this.entries = [];
    /** @type {Map<number, (reply: Reply) => void>} */
    this.expected = new Map();
    this.expectedSince = 0;
    /** Entries whose result went to their submitter, which may not have marked them as told yet. */
    this.replied = new Set();
    this.persisted = false;
    /** @type {Map<number, ArrayBuffer>} the bodies of photos that storage did not take */
    this.unstored = new Map();
  }

  photos() {
    return this.queue.store.state.photos ?? [];
  }

  /** Claims that have not been judged. A photo stands for its claim. */
  waiting() {
    return [...this.entries, ...this.photos()].filter((entry) => isClaim(entry) && isWaiting(entry) && !entry.photo_id);
  }

  /** Waiting claims whose submitter knows that they have to wait. */
  saved() {
    return this.waiting().filter(({ id }) => !this.expected.has(id));
  }

  /** Claims whose late result the player has not seen. */
  late() {
    return this.entries.filter((entry) => isClaim(entry) && entry.untold && !this.replied.has(entry.id));
  }

  /** Whether closing the page would lose claims. */
  isVolatile() {
    return (this.queue.store.volatile || this.unstored.size > 0) && this.waiting().length > 0;
  }

  /** @returns {number | undefined} when the next action is due; undefined if there is none */
  dueInMs() {
    const next = this.entries.find(isWaiting);
    return next && heldMs(next, Date.now());
  }

  /**
   * Resolves to the first news of an entry.
   *
   * @param {number} id
   * @returns {Promise<Reply>}
   */
  expect(id) {
    if (this.expected.size === 0) this.expectedSince = Date.now();
    const reply = new Promise((resolve) => this.expected.set(id, resolve));
    if (Date.now() - this.expectedSince > SLOW_MS) this.stall("slow");
    return reply;
  }

  /** Reads the queue, which another tab may have changed too. */
  async reload() {
    const expected = new Map(this.expected); // a later one's entry may be newer than this read
    const entries = await this.queue.list();
    const known = new Set(this.entries.filter((entry) => !isWaiting(entry)).map(({ id }) => id));
    const ended = entries.filter((entry) => entry.untold && !known.has(entry.id));
    this.entries = entries;
    for (const entry of entries.filter((one) => !isWaiting(one) && expected.has(one.id))) {
      this.replied.add(entry.id);
      this.expected.delete(entry.id);
      expected.get(entry.id)?.({ entry });
    }
    for (const { id } of entries.filter(isWaiting)) this.replied.delete(id); // a code that is tried again
    const hold = entries.find(isWaiting)?.hold;
    if (hold !== undefined) this.stall(hold.why);
    this.changed(ended);
  }

  /**
   * Tells all submitters that their actions have to wait.
   *
   * @param {Obstacle} obstacle
   */
  stall(obstacle) {
    for (const resolve of this.expected.values()) resolve({ obstacle });
    this.expected.clear();
    // Firefox asks the player for permission, so this waits until there is something to lose.
    if (!this.persisted && this.waiting().length > 0) {
      this.persisted = true;
      navigator.storage?.persist?.().catch(() => {});
    }
  }

  /** @param {Entry[]} entries whose results the player has seen */
  async acknowledge(entries) {
    await this.queue.markTold(entries.map(({ id }) => id));
    await this.reload();
  }
}
