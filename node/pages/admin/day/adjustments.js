/** A hunt's adjustments of points, followed through its event feed. */
import { getWithRetries } from "../lists.js";

/** @typedef {With<Api.Event, "key" | "points">} Adjusted */

const BONUS_PREFIX = "photo-";

export const bonusKey = (/** @type {{ seq: string }} */ { seq }) => BONUS_PREFIX + seq;

export const isBonus = (/** @type {{ key?: string }} */ { key }) => key?.startsWith(BONUS_PREFIX) === true;

export class Adjustments {
  /** @param {string} id The hunt's. */
  constructor(id) {
    this.path = /** @type {const} */ (`/v1/hunts/${id}`);
    this.cursor = "";
    /** @type {Map<string, Adjusted>} By player and key: the latest event, with the points that count now. */
    this.sums = new Map();
  }

  /**
   * Reads the adjustments since the last call: usually one request, however many there are.
   * @param {AbortSignal} [signal]
   */
  async catchUp(signal) {
    for (let more = true; more;) {
      signal?.throwIfAborted();
      const after = this.cursor && `&cursor=${encodeURIComponent(this.cursor)}`;
      try {
        const page = await getWithRetries(`${this.path}/events?types=adjusted&limit=1000${after}`);
        for (const event of page.events) this.take(/** @type {Adjusted} */ (event));
        this.cursor = page.next_cursor;
        more = page.more === true;
      } catch (error) {
        if (/** @type {Refusal} */ (error).code !== "cursor_gone") throw error;
        this.forget();
      }
    }
  }

  /** The cluster was restored, and may have lost adjustments. */
  forget() {
    this.cursor = "";
    this.sums.clear();
  }

  /** A withdrawal has the points negated. Events may be delivered again. */
  take(/** @type {Adjusted} */ event) {
    const slot = `${event.player} ${event.key}`;
    const last = this.sums.get(slot) ?? { hlc: "0", points: 0 };
    if (BigInt(event.hlc) > BigInt(last.hlc)) this.sums.set(slot, { ...event, points: last.points + event.points });
  }

  bonusOf(/** @type {{ player: string, seq: string }} */ photo) {
    return this.sums.get(`${photo.player} ${bonusKey(photo)}`)?.points ?? 0;
  }
}
