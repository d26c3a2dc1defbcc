/**
 * The polls of the Cluster page, and the choice of the report that it shows.
 *
 * One node is polled each second. Others are asked as well while it fails, hangs or says that the cluster is down, since
 * a node that is cut off says so too. Reports are kept by the node's name, because one URL may lead to several nodes.
 * A report is as old as its request, so neither a slow response nor a wrong clock makes it look current.
 */
import { extendHistory, HISTORY_SECONDS } from "./history.js";
import { NoReport, readCluster } from "./report.js";

/**
 * @typedef {object} Report Its times are those of the monitor's clock.
 * @property {Api.Cluster} cluster
 * @property {string} url
 * @property {number} at
 * @property {number} historyAt
 * @property {number} [downSince] when this node began to say that the cluster is down
 *
 * @typedef {object} View
 * @property {"checking" | "unknown" | Api.ClusterHealth["state"]} state a verdict only if it is current
 * @property {Api.Cluster} [cluster]
 * @property {import("./report.js").History} [history]
 * @property {boolean} stale
 * @property {number} ageMs
 * @property {{ url: string, reasons: string[] }[]} failures of the last requests; no reasons means no response
 */

export const POLL_MS = 1000;
/** An older report is no longer current. */
const STALE_MS = 5000;
const HISTORY_MS = 4500;
/** The time that a node has to respond before others are asked, and that they have to contradict a "down". */
const PATIENCE_MS = 1500;
/** Reports that are this close count as equally new, so that the page does not switch between nodes. */
const RECENT_MS = 2500;
/** The number of other nodes that are asked at a time. */
const OTHERS = 4;
/** Another node is preferred if it has this many more seconds of history. */
const LONGER_HISTORY_S = 60;

/** Returns a clock that never runs backwards. Unlike performance.now(), it counts the time that the computer sleeps. */
export function steadyClock(monotonic = () => performance.now(), wall = () => Date.now()) {
  let offset = wall() - monotonic();
  let slept = 0;
  return () => {
    const next = wall() - monotonic();
    if (next - offset > POLL_MS) slept += next - offset;
    offset = next;
    return monotonic() + slept;
  };
}

/**
 * How much of the cluster a node sees. One that has only just started may miss an outage, so only the leaders that it
 * knows prove that there is none.
 *
 * @param {Report} report
 */
function reach({ cluster }) {
  if (cluster.health.state === "down") return cluster.members.filter((member) => member.state === "alive").length;
  return cluster.ranges.every((range) => range.leader) ? Infinity : 0;
}

/** @param {Report} report */
const historySeconds = ({ cluster }) => cluster.history?.actions_per_s.length ?? -LONGER_HISTORY_S;

/** @param {Api.Cluster} cluster What the timeline records the changes of. */
const fingerprint = ({ health, members, ranges_moving }) =>
  JSON.stringify([
    health.state,
    health.broken_links,
    ranges_moving > 0,
    members.map(({ name, state, leads }) => [name, state, leads]),
  ]);

export class Monitor {
  /** @type {Map<string, Report>} the newest of each node */
  reports = new Map();
  /** @type {Report | undefined} */
  shown;
  /** @type {import("./report.js").History | undefined} of the reports that have been shown */
  history;
  /** @type {Map<string, number>} the start of the request that is in flight, by URL */
  pending = new Map();
  /** @type {Map<string, string[]>} by URL */
  failures = new Map();
  tickedAt = -Infinity;
  resumedAt = 0;
  changedAt = -Infinity;
  /** The node for whose short history a longer one has been sought. */
  surveyed = "";
  turn = 0;

  /** @param {{ urls: () => string[], request: import("./report.js").Request, now: () => number, redraw: () => void }} host */
  constructor(host) {
    this.host = host;
  }

  /** To be called every POLL_MS while the page is visible. */
  tick() {
    const now = this.host.now();
    if (now - this.tickedAt > RECENT_MS) this.resumedAt = now;
    this.tickedAt = now;
    const url = this.shown?.url ?? this.host.urls()[0];
    const hangs = now - (this.pending.get(url) ?? now) > PATIENCE_MS;
    const saysDown = this.current(now).some((report) => report.url === url && report.downSince !== undefined);
    const short = this.shown && historySeconds(this.shown) < HISTORY_SECONDS ? this.shown.cluster.node : this.surveyed;
    if (hangs || saysDown || this.failures.has(url) || short !== this.surveyed) this.pollOthers(url);
    this.surveyed = short;
    void this.poll(url);
  }

  /** @returns {View} */
  view() {
    const now = this.host.now();
    this.show(this.choose(now));
    const cluster = this.shown?.cluster;
    const ageMs = now - (this.shown?.at ?? -Infinity);
    const stale = ageMs > STALE_MS;
    const hasTried = now - this.tickedAt <= RECENT_MS && now - this.resumedAt > RECENT_MS;
    const state = cluster && !stale ? cluster.health.state : hasTried ? "unknown" : "checking";
    const failures = [...this.failures].map(([url, reasons]) => ({ url, reasons }));
    return { state, cluster, history: cluster?.history && this.history, stale, ageMs, failures };
  }

  /** @param {Report | undefined} report */
  show(report) {
    if (!report || report === this.shown) return;
    const { cluster_id: id, history, node } = report.cluster;
    if (id !== this.shown?.cluster.cluster_id) this.history = undefined;
    if (history) this.history = extendHistory(this.history, history, node);
    this.shown = report;
  }

  /** @param {number} now */
  current(now) {
    return [...this.reports.values()].filter((report) => now - report.at <= STALE_MS);
  }

  /**
   * A "down" counts once the others have had time to respond, and none of them sees more of the cluster.
   *
   * @param {Report} report
   * @param {number} now
   */
  isCredible(report, now) {
    const { downSince } = report;
    if (downSince === undefined) return true;
    const contradicts = (/** @type {Report} */ other) => other.at >= downSince && reach(other) > reach(report);
    return now - downSince >= PATIENCE_MS && !this.current(now).some(contradicts);
  }

  /** @param {number} now */
  choose(now) {
    const { shown } = this;
    const credible = [...this.reports.values(), ...(shown ? [shown] : [])]
      .filter((report) => this.isCredible(report, now))
      .sort((a, b) => b.at - a.at);
    const recent = credible.filter((report) => credible[0].at - report.at <= RECENT_MS);
    const longest = Math.max(...recent.map(historySeconds));
    const best = recent.filter((report) => longest - historySeconds(report) < LONGER_HISTORY_S);
    return best.find((report) => report.cluster.node === shown?.cluster.node) ?? best[0] ?? shown;
  }

  /** @param {string} url the one that has been polled */
  pollOthers(url) {
    const others = this.host.urls().filter((other) => other !== url && !this.pending.has(other));
    for (let i = 0; i < Math.min(OTHERS, others.length); i++) void this.poll(others[this.turn++ % others.length]);
  }

  /**
   * @param {string} url
   * @param {number} now
   */
  needsHistory(url, now) {
    const isBalanced = [...this.reports.values()].filter((report) => report.url === url).length > 1;
    if (url !== this.shown?.url || isBalanced) return true;
    return now - this.shown.historyAt > HISTORY_MS || now - this.changedAt < RECENT_MS;
  }

  /** @param {string} url */
  async poll(url) {
    if (this.pending.has(url)) return;
    const at = this.host.now();
    const withHistory = this.needsHistory(url, at);
    this.pending.set(url, at);
    let isNews;
    try {
      const report = this.store(url, at, await readCluster(this.host.request, url, withHistory), withHistory);
      this.failures.delete(url);
      isNews = report.downSince === at;
    } catch (error) {
      isNews = !this.failures.has(url);
      this.failures.set(url, error instanceof NoReport ? error.reasons : []);
    }
    this.pending.delete(url);
    if (isNews && url === (this.shown?.url ?? this.host.urls()[0])) this.pollOthers(url);
    this.host.redraw();
  }

  /**
   * @param {string} url
   * @param {number} at
   * @param {Api.Cluster} cluster
   * @param {boolean} withHistory
   */
  store(url, at, cluster, withHistory) {
    const previous = this.current(at).find((report) => report.cluster.node === cluster.node);
    if (previous && previous.at > at) return previous;
    if (previous && fingerprint(previous.cluster) !== fingerprint(cluster)) this.changedAt = at;
    if (!withHistory) cluster.history = previous?.cluster.history;
    const historyAt = withHistory ? at : (previous?.historyAt ?? -Infinity);
    const downSince = cluster.health.state === "down" ? (previous?.downSince ?? at) : undefined;
    const report = { cluster, url, at, historyAt, downSince };
    this.reports.set(cluster.node, report);
    return report;
  }
}
