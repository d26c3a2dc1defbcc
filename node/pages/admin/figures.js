/** What the nodes count, as figures that change while one looks: how much is played, and how late boards are. */
import { html, useRef } from "../vendor/preact.js";
import { usePolled } from "./parts.js";
import { ask, nodesInTurn } from "../shared/cluster.js";
import { age, number, w } from "./words.js";

/**
 * @typedef {{ started: number, claims: number, up: number, lag: number }} Counts
 * @typedef {{ epoch_ms: number, ranges_moving: number, last_backup_ms?: number, members: { state: string }[] }} Cluster
 */

/** Nodes whose figures are added up; a large cluster has other tools. */
const NODES = 9;
/** A node's rate counts for this many polls, because a load balancer may send them to other nodes. */
const POLLS_KEPT = 10;

/**
 * Of a page in Prometheus' text format.
 *
 * @param {string} page
 * @returns {Counts}
 */
function readCounts(page) {
  const one = (/** @type {string} */ name) => Number(new RegExp(`^${name} (\\S+)`, "m").exec(page)?.[1] ?? 0);
  const claims = [...page.matchAll(/^cairn_actions_total\{outcome="(\w+)"\} (\d+)/gm)]
    .filter(([, outcome]) => outcome !== "reacted")
    .reduce((sum, [, , count]) => sum + Number(count), 0);
  const [started, up, lag] = ["start_time", "uptime", "epoch_lag"].map((name) => one(`cairn_${name}_seconds`));
  return { started, claims, up, lag };
}

/** The cluster's claim rate. Nodes are told apart by their start times, since one URL may lead to several. */
export class RateMeter {
  /** @type {(Counts & { poll: number, rate?: number })[]} each node's last counts, the newest first */
  nodes = [];
  polls = 0;

  /**
   * Returns claims per second, or undefined until a node has been polled twice.
   *
   * @param {Counts[]} polled
   * @param {number} alive the number of nodes that are running; older entries are of nodes that have stopped
   */
  update(polled, alive) {
    const poll = ++this.polls;
    for (const now of polled) {
      const then = this.nodes.find(({ started }) => started === now.started);
      if (then?.poll === poll) continue;
      const rate = then && now.up > then.up ? (now.claims - then.claims) / (now.up - then.up) : undefined;
      this.nodes = [{ ...now, poll, rate }, ...this.nodes.filter((node) => node !== then)];
    }
    this.nodes = this.nodes.filter((node) => poll - node.poll < POLLS_KEPT).slice(0, alive);
    const rates = this.nodes.flatMap(({ rate }) => rate ?? []);
    return rates.length > 0 ? rates.reduce((sum, rate) => sum + rate) : undefined;
  }
}

/** @returns {Promise<Counts[]>} */
async function readNodes() {
  const pages = nodesInTurn()
    .slice(0, NODES)
    .map(async (node) => {
      const answer = await fetch(`${node}/metrics`);
      return answer.ok ? [readCounts(await answer.text())] : [];
    });
  const read = await Promise.allSettled(pages);
  return read.flatMap((one) => (one.status === "fulfilled" ? one.value : []));
}

export function Figures() {
  const meter = useRef(new RateMeter());
  const { value } = usePolled(
    async () => {
      const [cluster, counts] = await Promise.all([/** @type {Promise<Cluster>} */ (ask("/v1/cluster")), readNodes()]);
      const alive = cluster.members.filter((member) => member.state === "alive").length;
      const rate = meter.current.update(counts, alive);
      return { cluster, alive, rate, lag: Math.min(...counts.map((one) => one.lag)) };
    },
    3000,
    [],
  );
  if (!value) return html`<section class="figures"></section>`;
  const { cluster, alive, rate, lag } = value;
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
