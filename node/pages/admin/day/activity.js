/** A hunt's latest events. They are polled, because the stream of a large hunt would flood a phone. */
import { html, useRef } from "../../vendor/preact.js";
import { send } from "../api.js";
import { ShownToTeam, describe } from "./event-text.js";
import { usePolled } from "../parts.js";
import { mergeCredits } from "./progress-rules.js";
import { clock, signed, w } from "../words.js";

const EVENTS = 50;
const EVERY_MS = 3000;

/**
 * The newest events, newest first, at the cost of at most two requests per poll.
 *
 * @param {string} hunt
 */
export function useEvents(hunt) {
  const held = useRef({ cursor: "", events: /** @type {Api.Event[]} */ ([]) });
  const readFrom = async (/** @type {string} */ cursor) =>
    (await send("GET", `/v1/hunts/${hunt}/events?limit=${EVENTS}&cursor=${encodeURIComponent(cursor)}`)).value;
  const read = async () => {
    let { events } = held.current;
    let page = held.current.cursor && (await readFrom(held.current.cursor).catch(() => undefined));
    // The events that are held may name a player who has now been erased.
    if (!page || page.more || page.events.some((one) => one.type === "erased")) {
      page = await readFrom("latest");
      events = [];
    }
    const byId = new Map([...events, ...page.events].map((one) => [one.id, one]));
    events = [...byId.values()].sort((a, b) => b.time_ms - a.time_ms).slice(0, EVENTS);
    held.current = { cursor: page.next_cursor, events };
    return events;
  };
  return usePolled(read, EVERY_MS, [hunt]).value;
}

/** @param {{ hunt: string, file?: Definition, events: Api.Event[] }} props */
export function Activity({ hunt, file, events }) {
  const erased = new Set(events.filter((one) => one.type === "erased").map((one) => one.player));
  const nameOf = (/** @type {Api.Event} */ { name, player }) =>
    name || (erased.has(player) ? w.erasedPlayer : player?.slice(0, 8));
  return html`<section class="card" aria-labelledby="events">
    <h2 id="events">${w.events}</h2>
    ${events.length === 0 && html`<p class="quiet">${w.noEvents}</p>`}
    <ol class="events latest" role="list">
      ${mergeCredits(events).map(
        (event) =>
          html`<li key=${event.id}>
            <time>${clock(event.time_ms)}</time>
            <a href=${`#/hunt/${hunt}/${event.player}`}>${nameOf(event)}</a>
            <span>${describe(event, file)}<${ShownToTeam} line=${event} /></span>
            <b>${signed(event.points)}</b>
          </li>`,
      )}
    </ol>
  </section>`;
}
