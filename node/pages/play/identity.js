/** The player of a hunt on this phone. All tabs share it through local storage. */
import { ask, backoffMs, Problem, Silence, sleep } from "../shared/cluster.js";
import { readLocal, writeLocal } from "./store.js";

/**
 * @typedef {object} Me
 * @property {string} [key] stored before joining, so that a retry yields the same player
 * @property {string} [code]
 * @property {string} [player]
 * @property {string} [token]
 * @property {string} [name]
 * @property {true} [guest] joined without the form, under a generated name
 * @property {string} [cluster] the id of the cluster that last accepted the token
 * @property {string} [instance] of the hunt that last accepted the token
 * @property {import("./poll.js").Ending} [ending]
 * @property {true} [gone] the previous player was forgotten, and nobody has joined since
 * @property {true} [reset] with `gone`: because the hunt was run or created again
 * @property {number} [dropped] finds of the previous player that were deleted unsent, until the player has seen that
 */

/** Of a join that the cluster is too busy for. */
const JOIN_ATTEMPTS = 4;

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
 * The player id with which a token begins.
 *
 * @param {string} token
 * @returns {string | undefined} undefined if it is not a token, for example because the link was cut short
 */
export function playerOf(token) {
  if (!/^p1\.[\w-]{48}$/.test(token)) return undefined;
  const bytes = atob(token.slice("p1.".length).replaceAll("-", "+").replaceAll("_", "/"));
  const digits = [...bytes.slice(0, 16)].map((byte) => byte.charCodeAt(0).toString(16).padStart(2, "0"));
  return digits.join("").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

export class Identity {
  /** @param {string} hunt */
  constructor(hunt) {
    this.hunt = hunt;
    /** @type {Me} */
    this.me = {};
    /** What storage held when this page last looked. It differs from `me` if storage is full or blocked. */
    this.seen = "{}";
    this.reload();
  }

  /** Adopts what another tab has stored meanwhile. */
  reload() {
    const stored = readLocal(this.hunt, "me") ?? {};
    if (JSON.stringify(stored) !== this.seen) this.me = stored;
    this.seen = JSON.stringify(stored);
  }

  /** @param {Me} me */
  replace(me) {
    this.me = me;
    writeLocal(this.hunt, "me", me);
    this.seen = JSON.stringify(readLocal(this.hunt, "me") ?? {});
  }

  /** @param {Me} changes */
  update(changes) {
    this.replace({ ...this.me, ...changes });
  }

  /**
   * Registers this phone's key. It does not store the response.
   *
   * @param {string} name
   * @param {string} code
   * @param {string} [division]
   * @returns {Promise<{ player: string, token: string, name?: string, last_seq: string }>}
   */
  async register(name, code, division) {
    if (this.me.key === undefined) this.update({ key: base64url(crypto.getRandomValues(new Uint8Array(16))) });
    const json = { key: this.me.key, code, division, ...(name !== "" && { name }) };
    for (let attempt = 1; ; attempt++) {
      try {
        return await ask(`/v1/hunts/${this.hunt}/join`, { method: "POST", json });
      } catch (error) {
        if (!isBusy(error) || attempt === JOIN_ATTEMPTS) throw error;
        await sleep(backoffMs(attempt));
      }
    }
  }
}
