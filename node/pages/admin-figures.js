/** What the nodes count, as figures that change while one looks: how much is played, and how late boards are. */
import { html, useRef } from "./vendor/preact.js";
import { usePolled } from "./admin-parts.js";
import { ask, nodesInTurn } from "./cluster.js";
import { age, number, w } from "./admin-words.js";

/**
 * @typedef {{ claims: number, up: number, lag: number }} Counts
 * @typedef {{ epoch_ms: number, ranges_moving: number, last_backup_ms?: number, members: { state: string }[] }} Cluster
 */

/** Nodes whose figures are added up; a large cluster has other tools. */
const NODES = 9;

/**
 * Of a page in Prometheus' text format.
 *
 * @param {string} page
 * @returns {Counts}
 */
export function readCounts(page) {
  const one = (/** @type {string} */ name) => Number(new RegExp(`^${name} (\\S+)`, "m").exec(page)?.[1] ?? 0);
  const claims = [...page.matchAll(/^cairn_actions_total\{outcome="(\w+)"\} (\d+)/gm)]
    .filter(([, outcome]) => outcome !== "reacted")
    .reduce((sum, [, , count]) => sum + Number(count), 0);
  return { claims, up: one("cairn_uptime_seconds"), lag: one("cairn_epoch_lag_seconds") };
}

/**
 * Claims a second between two looks at each node; one that was started meanwhile is left out.
 *
 * @param {Map<string, Counts>} before
 * @param {Map<string, Counts>} after
 * @returns {number | undefined}
 */
export function rateOf(before, after) {
  let rate;
  for (const [node, now] of after) {
    const then = before.get(node);
    if (then && now.up > then.up && now.claims >= then.claims)
      rate = (rate ?? 0) + (now.claims - then.claims) / (now.up - then.up);
  }
  return rate;
}

/** @returns {Promise<Map<string, Counts>>} */
async function readNodes() {
  const pages = nodesInTurn()
    .slice(0, NODES)
    .map(async (node) => {
      const answer = await fetch(`${node}/metrics`);
      return /** @type {[string, Counts]} */ ([node, readCounts(await answer.text())]);
    });
  const read = await Promise.allSettled(pages);
  return new Map(read.flatMap((one) => (one.status === "fulfilled" ? [one.value] : [])));
}

export function Figures() {
  const before = useRef(/** @type {Map<string, Counts>} */ (new Map()));
  const { value } = usePolled(
    async () => {
      const [cluster, counts] = await Promise.all([/** @type {Promise<Cluster>} */ (ask("/v1/cluster")), readNodes()]);
      const rate = rateOf(before.current, counts);
      before.current = counts;
      return { cluster, rate, lag: Math.min(...[...counts.values()].map((one) => one.lag)) };
    },
    3000,
    [],
  );
  if (!value) return html`<section class="figures"></section>`;
  const { cluster, rate, lag } = value;
  const alive = cluster.members.filter((member) => member.state === "alive").length;
  /** A board comes an epoch after the last one: what is more than that is late. */
  const late = Math.max(0, lag - cluster.epoch_ms / 1000);
  const figures = [
    [w.claimsPerSecond, rate === undefined ? "–" : number(Math.round(rate)), false],
    [
      w.boardsLate,
      Number.isFinite(lag) ? `${number(Math.round(late * 10) / 10)} s` : "–",
      late > cluster.epoch_ms / 1000,
    ],
    [w.nodes, `${number(alive)} / ${number(cluster.members.length)}`, alive < cluster.members.length],
    [w.backup, cluster.last_backup_ms ? age(cluster.last_backup_ms) : w.none, !cluster.last_backup_ms],
  ];
  return html`<section aria-label=${w.figures}>
    <dl class="figures">
      ${figures.map(
        ([name, figure, odd]) =>
          html`<div key=${name} class=${odd ? "odd" : ""}>
            <dt>${name}</dt>
            <dd>${figure}</dd>
          </div>`,
      )}
    </dl>
  </section>`;
}
