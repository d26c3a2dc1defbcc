/**
 * One player's hunt on one phone: who he is, what the cluster says of him, and the queue of his claims. Three things go
 * on by themselves while the page is to be seen: sending what waits, asking what is new, and keeping what proves it.
 */
import { ask, backoffMs, findHunt, learnNodes, Problem, Silence, sleep } from "./cluster.js";
import { checkAccess, isRejectedToken } from "./play-access.js";
import { clearProof, Proof } from "./play-proof.js";
import { isWaiting, Queue } from "./play-queue.js";

/** @typedef {import("./play-queue.js").Entry} Entry */
/** @typedef {import("./play-queue.js").Place} Place */

/** @typedef {import("./screen-state.js").Hunt & { plane: "flat" | "geo" }} Hunt */

/**
 * @typedef {object} Open a treasure that this player may find now
 * @property {string} id
 * @property {number} points
 * @property {string} [hint]
 * @property {number} [supply_left]
 * @property {number} [reactions_missing]
 * @property {true} [by_code]
 * @property {number} [x]
 * @property {number} [y]
 * @property {number} [lat]
 * @property {number} [lon]
 * @property {number} [radius]
 */

/**
 * @typedef {object} Page
 * @property {string} [name]
 * @property {string} score
 * @property {number} [rank]
 * @property {boolean} [banned]
 * @property {string[]} found
 * @property {string[]} pending
 * @property {string[]} won
 * @property {string[]} lost
 * @property {Open[]} open
 * @property {string} last_seq
 */

/** @typedef {{ rank?: number, player: string, name?: string, score: string }} Neighbour */
/** @typedef {{ rank?: number, players: number, entries: Neighbour[] }} Around */

/**
 * @typedef {object} Me
 * @property {string} [key] stored before joining, so that a retry yields the same player
 * @property {string} [code]
 * @property {string} [player]
 * @property {string} [token]
 * @property {string} [name]
 * @property {string} [cluster] the id of the cluster that last accepted the token
 * @property {true} [gone] the previous player was forgotten, and nobody has joined since
 */

/**
 * @typedef {{ kind: "done", entry: Entry } | { kind: "won", treasure: string } | { kind: "lost", treasure: string } |
 *   { kind: "kept" } | { kind: "unkept" } | { kind: "busy" } | { kind: "forgotten" }} News
 */

const NEIGHBOURS = 5;
const QUIET_MS = 15000;
/** While something is being decided. */
const BUSY_MS = 2000;
const RETRY_MS = 2000;
const RETRY_MAX_MS = 20000;
/** Who saves his proof gets the newest that comes within this time. */
const SAVE_MS = 3000;
/** Of a join that the cluster is too busy for. */
const JOIN_ATTEMPTS = 4;

/**
 * Does something again and again: after the pause that it asks for, or at once when it is called for. Nothing is done
 * while nobody sees the page.
 *
 * @param {() => Promise<number>} work
 * @returns {() => void} calls for it
 */
function repeat(work) {
  let called = false;
  let wake = () => {};
  const turn = async () => {
    called = false;
    const pauseMs = await work().catch(() => RETRY_MS);
    if (!called) {
      await new Promise((resolve) => {
        wake = () => resolve(undefined);
        setTimeout(wake, pauseMs);
      });
    }
    if (document.hidden)
      await new Promise((resolve) => document.addEventListener("visibilitychange", resolve, { once: true }));
    turn();
  };
  turn();
  return () => {
    called = true;
    wake();
  };
}

/** @param {Uint8Array} bytes */
function base64url(bytes) {
  return btoa(String.fromCharCode(...bytes))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
}

/** @param {unknown} error */
export function isBusy(error) {
  return error instanceof Silence ? error.busy : error instanceof Problem && error.status === 429;
}

/**
 * A token begins with whose it is.
 *
 * @param {string} token
 * @returns {string | undefined}
 */
export function playerOf(token) {
  try {
    const bytes = atob(token.slice("p1.".length).replaceAll("-", "+").replaceAll("_", "/"));
    const digits = [...bytes.slice(0, 16)].map((byte) => byte.charCodeAt(0).toString(16).padStart(2, "0"));
    if (!token.startsWith("p1.") || digits.length < 16) return undefined;
    return digits.join("").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  } catch {
    return undefined;
  }
}

export class Game {
  /**
   * @param {string} hunt its id
   * @param {() => void} changed something is to be shown
   * @param {(news: News) => void} tell
   */
  constructor(hunt, changed, tell) {
    this.hunt = hunt;
    this.changed = changed;
    this.tell = tell;
    /** @type {Me} */
    this.me = this.read("me") ?? {};
    /** @type {Hunt | undefined} */
    this.info = this.read("info");
    /** @type {Page | undefined} */
    this.page = this.read("page");
    /** @type {Around | undefined} */
    this.around = this.read("around");
    /**
     * Places that were shown: those of treasures that are found are not told any more.
     *
     * @type {Record<string, Open>}
     */
    this.places = this.read("places") ?? {};
    /** @type {Queue | undefined} */
    this.queue = undefined;
    /** @type {Proof | undefined} */
    this.proof = undefined;
    /** @type {Entry[]} */
    this.entries = [];
    /** Treasures whose winners are not known yet, as far as this phone's claims go. */
    this.undecided = new Set();
    this.online = true;
    this.unknown = false; // there is no such hunt
    /** @type {import("./play-rules.js").Access} */
    this.access = "granted";
    /** The cluster's id, or "" if it must be read again. */
    this.cluster = "";
    this.lookedAt = 0;
    this.failedLooks = 0;
    this.retryMs = 0;
    this.deliver = () => {};
    this.refresh = () => {};
    this.prove = () => {};
  }

  /** @param {string} what */
  read(what) {
    try {
      return JSON.parse(localStorage.getItem(`cairn-play-${this.hunt}-${what}`) ?? "null") ?? undefined;
    } catch {
      return undefined;
    }
  }

  /**
   * @param {string} what
   * @param {unknown} value
   */
  write(what, value) {
    try {
      localStorage.setItem(`cairn-play-${this.hunt}-${what}`, JSON.stringify(value));
    } catch {
      // It is there as long as the page is open.
    }
  }

  start() {
    if (this.me.gone) this.clearStores(); // the page may have been closed halfway through
    this.open();
    this.refresh = repeat(() => this.lookAround());
    this.deliver = repeat(() => this.sendWaiting());
    this.prove = repeat(() => this.keepProof());
    addEventListener("online", () => {
      this.deliver();
      this.refresh();
    });
    addEventListener("offline", () => {
      this.online = false;
      this.changed();
    });
  }

  isIn() {
    return this.me.player !== undefined && this.me.token !== undefined;
  }

  mayPlay() {
    return this.isIn() && this.access === "granted";
  }

  /** The queue of who plays here now. */
  open() {
    if (this.me.player === undefined) return;
    this.queue = new Queue(this.hunt, this.me.player);
    this.proof = new Proof(this.queue);
    this.showQueue();
  }

  async showQueue() {
    const { queue } = this;
    const entries = await queue?.list();
    if (entries !== undefined && queue === this.queue) this.entries = entries;
    this.changed();
  }

  // --- Coming in

  /**
   * Only the player calls for this, by pressing Start: the page never joins by itself.
   *
   * @param {string} name
   * @param {string} code
   */
  async join(name, code) {
    const told = await this.requestJoin(name, code).catch(async (error) => {
      if (!isRejectedToken(error)) throw error;
      // The key is an erased player's, or revoked. If the page still had the name, the player is told first.
      const wasIn = this.isIn();
      await this.forget(wasIn ? { gone: true } : {});
      return wasIn ? undefined : this.requestJoin(name, code);
    });
    if (told === undefined) return;
    const { key, token } = this.me;
    // After a restore the same player of the same hunt gets the same token. Anyone else must not inherit the claims.
    if (token !== undefined && token !== told.token) await this.forget();
    this.come({ key, code, player: told.player, token: told.token, name: told.name });
    await this.queue?.skip(Number(told.last_seq));
  }

  /**
   * @param {string} name
   * @param {string} code
   */
  async requestJoin(name, code) {
    if (this.me.key === undefined) this.remember({ key: base64url(crypto.getRandomValues(new Uint8Array(16))) });
    const json = { key: this.me.key, code, ...(name !== "" && { name }) };
    for (let attempt = 1; ; attempt++) {
      try {
        return await ask(`/v1/hunts/${this.hunt}/join`, { method: "POST", json });
      } catch (error) {
        if (!isBusy(error) || attempt === JOIN_ATTEMPTS) throw error;
        await sleep(backoffMs(attempt));
      }
    }
  }

  /** @param {Me} changes */
  remember(changes) {
    this.me = { ...this.me, ...changes };
    this.write("me", this.me);
  }

  /**
   * By a link of the organiser's.
   *
   * @param {string} token
   */
  comeWith(token) {
    const player = playerOf(token);
    if (player !== undefined) this.come({ player, token });
  }

  /** @param {Me} me */
  come(me) {
    this.me = me;
    this.write("me", me);
    this.access = "granted";
    navigator.storage?.persist?.();
    this.open();
    this.refresh();
    this.deliver();
  }

  // --- Leaving

  /** Finds out why the token is rejected, and whether it still is. */
  async reviewAccess() {
    const { token } = this.me;
    const access = await checkAccess(this.hunt, this.me);
    if (token !== this.me.token) return;
    /** @type {Me} */
    const stored = this.read("me") ?? {};
    if (stored.token !== undefined && stored.token !== token) {
      // Another tab has joined, or has opened the organiser's link. What is stored is now that player's.
      this.clearMemory();
      this.come(stored);
    } else if (access === "gone") await this.forget({ gone: true });
    else this.access = access;
  }

  /**
   * Deletes everything that this phone knows of the player.
   *
   * @param {Me} [me] what remains
   */
  async forget(me = {}) {
    this.clearMemory();
    this.me = me;
    this.write("me", me);
    for (const what of ["page", "around", "places"]) this.write(what, null);
    this.changed();
    await this.clearStores();
  }

  clearMemory() {
    this.page = this.around = this.queue = this.proof = undefined;
    this.places = {};
    this.entries = [];
    this.undecided.clear();
    this.access = "granted";
    this.tell({ kind: "forgotten" });
  }

  /** Storage that cannot be opened must not keep anyone from joining. */
  clearStores() {
    return Promise.allSettled([new Queue(this.hunt, "").clear(), clearProof(this.hunt)]);
  }

  // --- Claims

  /**
   * @param {Place} place
   * @param {string} [code]
   */
  async claim(place, code) {
    try {
      await this.queue?.add(place, code);
    } catch {
      return this.claimUnkept({ place, code });
    }
    await this.showQueue();
    if (!this.online) this.tell({ kind: "kept" });
    this.retryMs = 0;
    this.deliver();
  }

  /**
   * The phone cannot write it down: it is judged now, or its player has to try again.
   *
   * @param {Pick<Entry, "place" | "code">} claim
   */
  async claimUnkept(claim) {
    try {
      const entry = await this.queue?.sendUnkept(claim, Number(this.page?.last_seq ?? 0), this.me.token);
      if (entry === undefined) this.tell({ kind: "unkept" });
      else this.take(entry);
      this.refresh();
    } catch (error) {
      this.missed(error);
      this.tell({ kind: "unkept" });
      if (isRejectedToken(error)) this.refresh();
    }
  }

  /** @returns {Promise<number>} when to try again */
  async sendWaiting() {
    if (this.queue === undefined || !this.mayPlay()) return QUIET_MS;
    try {
      const done = await this.queue.deliver(this.me.token);
      if (done.length > 0) this.reached(); // with nothing to send nobody was asked
      for (const entry of done) this.take(entry);
      if (done.length > 0) {
        this.refresh();
        this.prove();
      }
      this.retryMs = done.length > 0 ? 0 : Math.min(RETRY_MAX_MS, this.retryMs + RETRY_MS);
    } catch (error) {
      const before = this.online;
      this.missed(error);
      if (before && !this.online) this.tell({ kind: "kept" });
      else if (isBusy(error) && this.retryMs === 0) this.tell({ kind: "busy" });
      if (isRejectedToken(error)) this.refresh();
      this.retryMs = Math.min(RETRY_MAX_MS, this.retryMs + RETRY_MS);
    }
    await this.showQueue();
    return this.entries.some(isWaiting) ? this.retryMs : QUIET_MS;
  }

  /** @param {Entry} entry */
  take(entry) {
    const { outcome, treasure, score } = entry.result ?? {};
    if (outcome === "pending") this.undecided.add(treasure);
    if (score !== undefined && this.page !== undefined) this.page = { ...this.page, score };
    this.tell({ kind: "done", entry });
  }

  // --- What proves them

  /** @returns {Promise<number>} when to go on */
  async keepProof() {
    if (this.mayPlay()) await this.proof?.complete(this.me.token).catch(() => {});
    this.changed();
    return QUIET_MS;
  }

  /** @returns {Promise<string>} for a file */
  async proofToSave() {
    if (this.proof === undefined) return "";
    this.proof.listAt = 0;
    await Promise.race([this.keepProof(), sleep(SAVE_MS)]);
    return this.proof.text();
  }

  // --- What is new

  reached() {
    if (!this.online) this.deliver();
    this.online = true;
  }

  /** @param {unknown} error */
  missed(error) {
    if (error instanceof DOMException) return; // of the phone's storage
    if (error instanceof Problem) return;
    this.online = isBusy(error);
    this.cluster = "";
  }

  /** @returns {Promise<number>} when to look again */
  async lookAround() {
    try {
      this.info = await findHunt(this.hunt);
      this.unknown = this.info === undefined;
      this.write("info", this.info);
      const cluster = await this.identifyCluster();
      if (this.mayPlay()) await this.lookAtMe(cluster);
      else if (this.isIn()) await this.reviewAccess();
      this.reached();
      this.failedLooks = 0;
    } catch (error) {
      this.missed(error);
      this.failedLooks = error instanceof Silence ? this.failedLooks + 1 : 0;
    }
    this.changed();
    if (this.failedLooks > 0) return backoffMs(this.failedLooks);
    return this.undecided.size > 0 ? BUSY_MS : QUIET_MS;
  }

  /** A restore changes the id. It takes the cluster down, so it can only have happened since an outage or a gap. */
  async identifyCluster() {
    if (this.cluster === "" || Date.now() - this.lookedAt > 2 * QUIET_MS)
      this.cluster = (await learnNodes()).cluster_id;
    this.lookedAt = Date.now();
    return this.cluster;
  }

  /**
   * One request after the other: in parallel they would hold two of the node's connections.
   *
   * @param {string} cluster its id
   */
  async lookAtMe(cluster) {
    const { player, token } = this.me;
    const path = `/v1/hunts/${this.hunt}`;
    let page;
    try {
      page = await ask(`${path}/players/${player}`, { token });
    } catch (error) {
      if (isRejectedToken(error)) return this.reviewAccess();
      throw error;
    }
    const around = await ask(`${path}/leaderboard/around/${player}?limit=${NEIGHBOURS}`, { token });
    if (player !== this.me.player) return; // somebody else plays here meanwhile
    const changed = page.name !== this.me.name || cluster !== this.me.cluster;
    if (changed && this.read("me")?.token === token) this.remember({ name: page.name, cluster });
    this.tellDecided(page);
    this.page = page;
    this.around = around;
    for (const open of page.open) {
      if (open.radius !== undefined) this.places[open.id] = open;
    }
    this.write("page", page);
    this.write("around", around);
    this.write("places", this.places);
    await this.queue?.skip(Number(page.last_seq));
  }

  /** @param {Page} page the new one */
  tellDecided(page) {
    for (const treasure of this.undecided) {
      if (page.won.includes(treasure)) this.tell({ kind: "won", treasure });
      else if (page.lost.includes(treasure)) this.tell({ kind: "lost", treasure });
    }
    const decided = [...page.won, ...page.lost];
    this.undecided = new Set([...this.undecided, ...page.pending].filter((treasure) => !decided.includes(treasure)));
  }
}
