/**
 * Claims on their way. Each is written down before it is sent, with its number, so that a phone which loses the
 * network, its battery or its patience loses no find; play-rules.js says when one is done. Several windows may work on
 * the same queue: a claim that is sent twice counts once.
 */
import { ask, Problem } from "./cluster.js";
import { fateByRefusal, fateByResult } from "./play-rules.js";

/** Of one player in one request; the cluster takes no more. */
const CLAIMS_MAX = 16;
/** Those that are done stay for the player to look at. */
const KEPT = 50;

/** @typedef {import("./play-rules.js").Result} Result */
/** @typedef {{ x: number, y: number } | { lat: number, lon: number } | {}} Place */

/**
 * @typedef {object} Entry
 * @property {number} id
 * @property {string} player
 * @property {number} seq
 * @property {number} time_ms
 * @property {Place} place
 * @property {string} [code]
 * @property {Result} [result] it is done
 * @property {string} [refused] it is done: the request was refused, and why
 */

/**
 * @template T
 * @param {IDBRequest<T>} request
 * @returns {Promise<T>}
 */
export function settled(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/**
 * Each hunt has its own: a back end may know somebody by the same id in several.
 *
 * @param {string} hunt
 * @returns {Promise<IDBDatabase>}
 */
async function open(hunt) {
  const request = indexedDB.open(`cairn-play-${hunt}`, 1);
  request.onupgradeneeded = () => {
    const claims = request.result.createObjectStore("claims", { keyPath: "id", autoIncrement: true });
    claims.createIndex("player", "player");
    request.result.createObjectStore("numbers"); // the last one used, by player
  };
  return settled(request);
}

/** @param {Entry} entry */
export function isWaiting(entry) {
  return entry.result === undefined && entry.refused === undefined;
}

/** @param {Entry} entry */
function claimOf(entry) {
  return {
    player: entry.player,
    seq: entry.seq,
    time_ms: entry.time_ms,
    ...entry.place,
    ...(entry.code !== undefined && { code: entry.code }),
  };
}

export class Queue {
  /**
   * @param {string} hunt
   * @param {string} player
   */
  constructor(hunt, player) {
    this.hunt = hunt;
    this.player = player;
    this.opened = open(hunt);
  }

  /**
   * Browsers close the database when they are short of memory, and not all of them say so; or it could not be opened
   * the last time. Then it is opened again.
   *
   * @param {IDBTransactionMode} mode
   */
  async begin(mode) {
    const stores = ["claims", "numbers"];
    const opened = this.opened;
    try {
      return (await opened).transaction(stores, mode);
    } catch {
      if (this.opened === opened) this.opened = open(this.hunt);
      return (await this.opened).transaction(stores, mode);
    }
  }

  /**
   * Runs `work` in one transaction, and resolves when its writes are kept.
   *
   * @template T
   * @param {(claims: IDBObjectStore, numbers: IDBObjectStore) => Promise<T>} work
   * @returns {Promise<T>}
   */
  async change(work) {
    const transaction = await this.begin("readwrite");
    const kept = new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error);
    });
    const [made] = await Promise.all([
      work(transaction.objectStore("claims"), transaction.objectStore("numbers")),
      kept,
    ]);
    return made;
  }

  /** @returns {Promise<Entry[]>} the oldest first */
  async list() {
    const transaction = await this.begin("readonly");
    return settled(transaction.objectStore("claims").index("player").getAll(this.player));
  }

  /** Deletes the claims and numbers of everyone who has played this hunt on this phone. */
  clear() {
    return this.change((claims, numbers) => Promise.all([settled(claims.clear()), settled(numbers.clear())]));
  }

  /**
   * The cluster knows of numbers up to this one. It says so again to a claim that takes one of them all the same.
   *
   * @param {number} last
   */
  async skip(last) {
    const skipped = this.change(async (_, numbers) => {
      const used = (await settled(numbers.get(this.player))) ?? 0;
      if (last > used) await settled(numbers.put(last, this.player));
    });
    await skipped.catch(() => {});
  }

  /**
   * @param {IDBObjectStore} numbers
   * @param {number} atLeast
   */
  async nextNumber(numbers, atLeast = 0) {
    const next = Math.max((await settled(numbers.get(this.player))) ?? 0, atLeast) + 1;
    await settled(numbers.put(next, this.player));
    return next;
  }

  /**
   * @param {Place} place
   * @param {string} [code]
   */
  async add(place, code) {
    await this.change(async (claims, numbers) => {
      const entry = {
        player: this.player,
        seq: await this.nextNumber(numbers),
        time_ms: Date.now(),
        place,
        ...(code !== undefined && { code }),
      };
      await settled(claims.add(entry));
      const all = await settled(claims.index("player").getAll(this.player));
      for (const old of all.slice(0, -KEPT)) {
        if (!isWaiting(old)) await settled(claims.delete(old.id));
      }
    });
  }

  /**
   * Writes down what was heard of a claim, unless another window was faster. True: it is done now.
   *
   * @param {Entry} sent
   * @param {Partial<Entry>} heard
   * @param {import("./play-rules.js").Fate} fate
   */
  async note(sent, heard, fate) {
    if (fate === "keep") return false;
    return this.change(async (claims, numbers) => {
      const entry = await settled(claims.get(sent.id));
      if (entry === undefined || entry.seq !== sent.seq || !isWaiting(entry)) return false;
      if (fate === "renumber") entry.seq = await this.nextNumber(numbers, Number(heard.result?.last_seq ?? 0));
      else Object.assign(entry, heard);
      await settled(claims.put(entry));
      return fate === "done";
    });
  }

  /**
   * Sends claims that wait, the oldest first. Resolves to those that are done now; rejects when nothing was heard, or
   * the cluster refuses for now.
   *
   * @param {string | undefined} token
   * @returns {Promise<Entry[]>}
   */
  async deliver(token) {
    const waiting = (await this.list()).filter(isWaiting).slice(0, CLAIMS_MAX);
    if (waiting.length === 0) return [];
    try {
      return await this.deliverThese(waiting, token);
    } catch (error) {
      if (!(error instanceof Problem) || fateByRefusal(error.status) === "keep") throw error;
      if (waiting.length > 1) return this.deliverApart(waiting, token);
      return this.refuse(waiting[0], error);
    }
  }

  /**
   * One that cannot be read has the others refused with it.
   *
   * @param {Entry[]} waiting
   * @param {string | undefined} token
   */
  async deliverApart(waiting, token) {
    const done = [];
    for (const entry of waiting) {
      try {
        done.push(...(await this.deliverThese([entry], token)));
      } catch (error) {
        if (!(error instanceof Problem) || fateByRefusal(error.status) === "keep") throw error;
        done.push(...(await this.refuse(entry, error)));
      }
    }
    return done;
  }

  /**
   * @param {Entry} entry
   * @param {Problem} problem
   */
  async refuse(entry, problem) {
    const heard = { refused: problem.message };
    return (await this.note(entry, heard, "done")) ? [{ ...entry, ...heard }] : [];
  }

  /**
   * @param {Entry[]} waiting
   * @param {string | undefined} token
   */
  async deliverThese(waiting, token) {
    const results = await this.send(waiting, token);
    const done = [];
    for (const [at, entry] of waiting.entries()) {
      const heard = { result: results[at] };
      if (await this.note(entry, heard, fateByResult(heard.result))) done.push({ ...entry, ...heard });
    }
    return done;
  }

  /**
   * @param {Entry[]} entries
   * @param {string | undefined} token
   * @returns {Promise<Result[]>}
   */
  async send(entries, token) {
    const json = { claims: entries.map(claimOf) };
    return (await ask(`/v1/hunts/${this.hunt}/claims`, { method: "POST", token, json })).results;
  }

  /**
   * Sends a claim that cannot be written down. One that waits here may have its number, and gets another one then.
   *
   * @param {Pick<Entry, "place" | "code">} claim
   * @param {number} last the last number that the cluster is known to know
   * @param {string | undefined} token
   * @returns {Promise<Entry | undefined>} undefined: it is not judged now
   */
  async sendUnkept(claim, last, token) {
    const entry = { ...claim, id: 0, player: this.player, seq: last + 1, time_ms: Date.now() };
    for (;;) {
      const [result] = await this.send([entry], token);
      const fate = fateByResult(result);
      if (fate === "done") return { ...entry, result };
      const next = Number(result.last_seq ?? 0) + 1;
      if (fate === "keep" || next <= entry.seq) return undefined;
      entry.seq = next;
    }
  }
}
