/** The events that the reporting node has seen, newest first. */
import { html } from "../../vendor/preact.js";
import { clock } from "../words.js";
import { t } from "./cluster-words.js";
import { timeOf } from "../../shared/words.js";

/** @typedef {import("./report.js").ClusterEvent} ClusterEvent */

const CROSS = "M-4-4l8 8M4-4l-8 8";
const CHECK = "M-4.5 0l3 3.5 6-7";

/** @type {Record<string, { tone: string, path: string }>} */
const SYMBOLS = {
  joined: { tone: "good", path: "M-4.5 0h9M0-4.5v9" },
  failed: { tone: "bad", path: CROSS },
  left: { tone: "warn", path: "M-3.5-3.5h7v7h-7z" },
  back: { tone: "good", path: CHECK },
  removed: { tone: "plain", path: "M-4.5 0h9" },
  leaders_moved: { tone: "plain", path: "M0-4.5L4.5 0 0 4.5-4.5 0z" },
  moves_began: { tone: "plain", path: "M-4.5 0h9M1-3.5L4.5 0 1 3.5" },
  moves_ended: { tone: "plain", path: CHECK },
  quorum_lost: { tone: "bad", path: "M0-5v6M0 5v.1" },
  quorum_back: { tone: "good", path: CHECK },
  link_broken: { tone: "warn", path: "M-5.5 0h2M3.5 0h2M1.5-4l-3 8" },
  detour_ended: { tone: "plain", path: "M-4.5 0h9" },
};
const OTHER = { tone: "plain", path: "M0 0v.1" };

/** @param {ClusterEvent} event */
export const symbolOf = (event) => SYMBOLS[event.type] ?? OTHER;

/** @param {ClusterEvent} event A newer node may know other types. */
export const describeEvent = ({ type, node = "", peer = "", count = 0 }) =>
  t.events[type]?.({ node, peer, count }) ?? `${node} ${type}`.trim();

/** @param {{ cluster: Api.Cluster, history: import("./report.js").History }} props */
export function Timeline({ cluster, history }) {
  const dayOf = (/** @type {number} */ time) => new Date(time).toDateString();
  /** @type {(time: number) => string} */
  const when = (time) => (dayOf(time) === dayOf(cluster.time_ms) ? clock(time) : timeOf(time, cluster.time_ms));
  const row = (/** @type {ClusterEvent} */ event) => {
    const { tone, path } = symbolOf(event);
    return html`<li key="${event.time_ms} ${event.type} ${event.node}" class=${tone}>
      <time datetime=${new Date(event.time_ms).toISOString()}>${when(event.time_ms)}</time>${" "}
      <svg viewBox="-8 -8 16 16" aria-hidden="true"><path class="symbol" d=${path} /></svg>
      <span>${describeEvent(event)}</span>
    </li>`;
  };
  return html`<section class="card cluster-timeline" aria-labelledby="timeline">
    <header>
      <h2 id="timeline">${t.timeline}</h2>
      <p>${t.seenBy(cluster.node, timeOf(history.events_from_ms, cluster.time_ms))}</p>
    </header>
    ${
      history.events.length === 0
        ? html`<p class="help">${t.noEvents}</p>`
        : html`<div tabindex="0" role="group" aria-labelledby="timeline">
            <ol role="list">
              ${history.events.map(row).reverse()}
            </ol>
          </div>`
    }
  </section>`;
}
