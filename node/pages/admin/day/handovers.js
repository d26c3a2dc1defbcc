/**
 * The record of which prizes have been handed over. A handover is an adjustment of 0 points, with one key for each
 * prize, so it is replicated, idempotent and audited, and changes no score.
 */
import { Adjustments } from "./adjustments.js";
import { correct, send } from "../api.js";
import { getWithRetries } from "../lists.js";

/**
 * @typedef {{ player: string, treasure: string }} Win
 * @typedef {{ hlc: string, time_ms: number, by?: string, reason?: string }} Handover
 * @typedef {{ record: Handover, handed: boolean }} Entry The latest adjustment or withdrawal under a key.
 */

const PREFIX = "handed-";
const KEY_LENGTH_MAX = 63;
/** At up to four bytes each, these leave room for the tag in a reason's 200 bytes. */
const REASON_CHARACTERS_MAX = 46;

/** An id may be as long as a key, so the end of a long one is replaced with the id's 64-bit FNV-1a hash. */
export function keyOf(/** @type {string} */ treasure) {
  const key = PREFIX + treasure;
  if (key.length < KEY_LENGTH_MAX) return key;
  let hash = 0xcbf29ce484222325n;
  for (const letter of treasure) hash = BigInt.asUintN(64, (hash ^ BigInt(letter.charCodeAt(0))) * 0x100000001b3n);
  return key.slice(0, KEY_LENGTH_MAX - 16) + hash.toString(16).padStart(16, "0");
}

/** @param {{ key?: string, points?: number }} event */
export const isHandover = ({ key, points }) => key?.startsWith(PREFIX) === true && points === 0;

const slotOf = (/** @type {Win} */ { player, treasure }) => `${player} ${keyOf(treasure)}`;

const isAfter = (/** @type {Handover} */ record, /** @type {Entry | undefined} */ entry) =>
  entry === undefined || BigInt(record.hlc) > BigInt(entry.record.hlc);

export class Handovers extends Adjustments {
  /** @param {string} id The hunt's. */
  constructor(id) {
    super(id);
    /** @type {Map<string, Entry>} What the event feed has reported, by slot. */
    this.fed = new Map();
    /** @type {Map<string, Entry>} What was read from the player's range, which the feed may not have yet. */
    this.confirmed = new Map();
    /** @type {Map<string, string>} The tags of handovers with an unknown outcome. A retry must recognise its own. */
    this.tags = new Map();
    /** @type {Set<string>} The tags of all handovers that this page has sent. */
    this.ownTags = new Set();
  }

  /** Whether this page made a handover, even if the response was lost. */
  isOwn(/** @type {Handover} */ { reason = "" }) {
    return this.ownTags.has(reason.slice(reason.lastIndexOf(" #")));
  }

  /** The handover of a prize, if it stands. */
  of(/** @type {Win} */ win) {
    const slot = slotOf(win);
    const [fed, confirmed] = [this.fed.get(slot), this.confirmed.get(slot)];
    const entry = confirmed && isAfter(confirmed.record, fed) ? confirmed : fed;
    return entry?.handed ? entry.record : undefined;
  }

  forget() {
    super.forget();
    this.fed.clear();
    this.confirmed.clear();
  }

  /**
   * With 0 points, an adjustment's event looks like its withdrawal's. But a repeated request makes no event, so the two
   * alternate. Events may be delivered again.
   * @param {import("./adjustments.js").Adjusted} event
   */
  take(event) {
    super.take(event);
    if (!isHandover(event)) return;
    const slot = `${event.player} ${event.key}`;
    const last = this.fed.get(slot);
    if (isAfter(event, last)) this.fed.set(slot, { record: event, handed: !last?.handed });
  }

  /** Whether the player holds the prize at this moment, and whether they are banned. The list may be older. */
  async check(/** @type {Win} */ { player, treasure }) {
    const { value } = await send("GET", `${this.path}/players/${player}?consistent=true`);
    return { voided: !value.won?.includes(treasure), banned: value.banned === true };
  }

  /**
   * Records a handover. Resolves to the earlier one if the prize had been handed over already. The server accepts both
   * of two organisers' requests and keeps the first one's reason, so a random tag in the reason tells who was first.
   *
   * @param {Win} win
   * @param {string} reason For the audit trail.
   * @returns {Promise<Handover | undefined>}
   */
  async handOver(win, reason) {
    const slot = slotOf(win);
    const tag = this.tags.get(slot) ?? ` #${crypto.getRandomValues(new Uint32Array(1))[0].toString(36)}`;
    this.tags.set(slot, tag);
    this.ownTags.add(tag);
    const tagged = [...reason].slice(0, REASON_CHARACTERS_MAX).join("") + tag;
    await correct("PUT", this.pathOf(win), { points: 0, reason: tagged });
    await this.confirm(win);
    this.tags.delete(slot);
    const standing = this.of(win);
    return standing?.reason?.endsWith(tag) ? undefined : standing;
  }

  /**
   * @param {Win} win
   * @param {string} reason
   */
  async undo(win, reason) {
    await correct("DELETE", this.pathOf(win), { reason });
    await this.confirm(win);
  }

  pathOf(/** @type {Win} */ { player, treasure }) {
    return `${this.path}/players/${player}/adjustments/${keyOf(treasure)}`;
  }

  /** In a player's corrections, a withdrawal is what follows a withdrawn adjustment under the same key. */
  async confirm(/** @type {Win} */ win) {
    const { corrections } = await getWithRetries(`${this.path}/players/${win.player}/corrections?consistent=true`);
    const [record, before] = corrections.filter((one) => one.key === keyOf(win.treasure)).reverse();
    // A slow response may arrive after a newer one.
    if (record && isAfter(record, this.confirmed.get(slotOf(win))))
      this.confirmed.set(slotOf(win), { record, handed: !before?.withdrawn });
  }
}
