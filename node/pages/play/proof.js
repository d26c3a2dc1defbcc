/**
 * What proves a player's finds, kept on his phone: a signed receipt of each, and checkpoints of the hunt's list of
 * winners. Whoever changes a winner later contradicts them (`cairnctl verify` tells), so they are worth something just
 * because they are in many hands. Claims never wait for any of it: what is not to be had now is asked for later.
 */
import { send } from "../shared/cluster.js";
import { isAccepted, isUnsolved } from "./rules.js";
import { settled, transact } from "./store.js";

/** The first one shows most of what was changed; the newest ones have the player's own prizes. */
const CHECKPOINTS_MAX = 5;
/** The list may be long, and thousands of phones ask for it: seldom, and not together. */
const LIST_MS = 600000;
const SPREAD_MS = 60000;

/** A proxy on the way may say anything, and one strange paragraph would spoil the file. */
const RECEIPT = /^cairn receipt\n.+\n.+\n\n— .+\n$/;
/** What a list ends with. One of no lines agrees with every list, so it is none. */
const CHECKPOINT = /cairn\/.+\n[1-9]\d*\n.+\n\n— .+\n$/;

/**
 * Receipts are keyed by hunt, player and `seq`. A hunt's checkpoints are one list, the oldest first.
 *
 * @template T
 * @param {"receipts" | "checkpoints"} name
 * @param {(store: IDBObjectStore) => Promise<T>} work
 * @returns {Promise<T>}
 */
function within(name, work) {
  return transact("cairn-proof", ["receipts", "checkpoints"], (transaction) => work(transaction.objectStore(name)));
}

/**
 * Deletes all receipts and checkpoints of a hunt.
 *
 * @param {string} hunt
 */
export async function clearProof(hunt) {
  await within("receipts", (store) => settled(store.delete(IDBKeyRange.bound([hunt], [hunt, []]))));
  await within("checkpoints", (store) => settled(store.delete(hunt)));
}

export class Proof {
  /** @param {import("./queue.js").Queue} queue */
  constructor(queue) {
    this.queue = queue;
    /** There is something to save. */
    this.any = false;
    /** Numbers of claims that there is no receipt for, or none while a hunt is frozen: asked again with the list. */
    this.refused = new Set();
    this.listAt = Date.now() + Math.random() * SPREAD_MS;
  }

  own() {
    const { hunt, player } = this.queue;
    return IDBKeyRange.bound([hunt, player], [hunt, player, []]);
  }

  /**
   * Asks for what is missing. Rejects when no node answers.
   *
   * @param {string | undefined} token
   */
  async complete(token) {
    const keys = await within("receipts", (store) => settled(store.getAllKeys(this.own())));
    const kept = keys.map((key) => /** @type {IDBValidKey[]} */ (key)[2]);
    this.any = kept.length > 0;
    const listDue = Date.now() >= this.listAt;
    if (listDue) {
      this.refused.clear();
      this.listAt = Date.now() + LIST_MS;
    }
    try {
      for (const entry of await this.queue.list()) {
        if (isUnsolved(entry.result?.how)) continue;
        if (isAccepted(entry) && !kept.includes(entry.seq ?? 0) && !this.refused.has(entry.seq))
          await this.fetchReceipt(entry, token);
      }
      if (listDue) await this.fetchCheckpoint();
    } catch (error) {
      if (listDue) this.listAt = Date.now() + SPREAD_MS;
      throw error;
    }
  }

  /**
   * @param {import("./rules.js").Entry} entry
   * @param {string | undefined} token
   */
  async fetchReceipt({ seq = 0, result }, token) {
    const { hunt, player } = this.queue;
    const { status, text } = await send(`/v1/hunts/${hunt}/players/${player}/actions/${seq}/proof`, { token });
    if (status === 200 && RECEIPT.test(text)) {
      await within("receipts", (store) => settled(store.put(text, [hunt, player, seq])));
      this.any = true;
      // By then it is decided, and stands in the list.
      if (result?.outcome === "pending")
        this.listAt = Math.min(this.listAt, Date.now() + SPREAD_MS * (1 + Math.random()));
    } else if (![401, 408, 429].includes(status)) this.refused.add(seq);
  }

  async fetchCheckpoint() {
    const { hunt } = this.queue;
    const { text } = await send(`/v1/hunts/${hunt}/proof`);
    const note = CHECKPOINT.exec(text)?.[0];
    if (note === undefined) return;
    await within("checkpoints", async (store) => {
      /** @type {string[]} */
      const [first = note, ...others] = (await settled(store.get(hunt))) ?? [];
      const newest = [...others.filter((one) => one !== note), ...(first === note ? [] : [note])];
      await settled(store.put([first, ...newest.slice(1 - CHECKPOINTS_MAX)], hunt));
    });
  }

  /** All that is kept, as `cairnctl verify` reads it. */
  async text() {
    const receipts = await within("receipts", (store) => settled(store.getAll(this.own())));
    const checkpoints = await within("checkpoints", (store) => settled(store.get(this.queue.hunt)));
    return [...receipts, ...(checkpoints ?? [])].join("\n");
  }
}
