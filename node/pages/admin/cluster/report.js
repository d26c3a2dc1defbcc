/** One node's report on the cluster. */

/**
 * @typedef {{ name: string, state: string, draining: boolean, drained?: boolean, zone?: string, http: string,
 *             public?: string, leads: number, replicas: number, version?: string, clock_offset_us?: number,
 *             actions_per_s?: number, state_since_ms?: number }} Member
 * @typedef {{ range: number, from: number, to: number, leader?: string, voters: string[], learners: string[],
 *             joining?: string[], leaving?: string[] }} Range
 * @typedef {{ step: string, nodes?: string[], in_ms?: number, count?: number, command?: string, text: string }} Step
 * @typedef {{ state: "healthy" | "degraded" | "down", survives?: number, down: string[], suspected?: string[],
 *             broken_links?: [string, string][], broken_link_count?: number,
 *             cause?: string, next?: Step, warnings: { cause?: string, text: string }[] }} Health
 * @typedef {{ time_ms: number, type: string, node?: string, peer?: string, count?: number }} ClusterEvent
 * @typedef {{ from_ms: number, actions_per_s: (number | null)[], events: ClusterEvent[], events_from_ms: number }} History
 * @typedef {{ cluster_id: string, node: string, time_ms: number, epoch: string, epoch_ms: number, epoch_lag_ms: number,
 *             members: Member[], ranges: Range[], ranges_moving: number, actions_per_s: number,
 *             last_backup_ms?: number, certificate_end_ms?: number, health: Health, history?: History }} Cluster
 *
 * @typedef {(url: string) => Promise<{ status: number, text: string }>} Request Rejects if there is no response.
 */

/** A node, or a proxy in front of it, has responded without a report. */
export class NoReport extends Error {
  /** @param {string[]} reasons in the node's own words */
  constructor(reasons) {
    super(reasons.join("; "));
    this.reasons = reasons;
  }
}

/** @param {Member} member */
export const isDown = (member) => member.state === "failed" || member.state === "left";

/**
 * @param {Request} request
 * @param {string} url
 * @returns {Promise<{ status: number, body: any }>}
 */
async function getJson(request, url) {
  const { status, text } = await request(url);
  try {
    return { status, body: JSON.parse(text) ?? {} };
  } catch {
    throw new NoReport([`HTTP ${status}`]);
  }
}

/**
 * The node's warnings, which a 503 has too, and the reason why it is not ready.
 *
 * @param {Request} request
 * @param {string} node
 * @returns {Promise<string[]>}
 */
async function readWarnings(request, node) {
  const { status, body } = await getJson(request, `${node}/readyz`);
  if (!Array.isArray(body.warnings)) throw new NoReport([body.detail ?? `HTTP ${status}`]);
  return [...new Set([body.detail ?? [], body.warnings].flat())];
}

/**
 * @param {Request} request
 * @param {string} node its base URL
 * @param {boolean} withHistory
 * @returns {Promise<Cluster>}
 */
export async function readCluster(request, node, withHistory) {
  const { status, body } = await getJson(request, `${node}/v1/cluster${withHistory ? "?history=true" : ""}`);
  if (!Array.isArray(body.members)) {
    const warnings = body.code === "not_ready" ? await readWarnings(request, node).catch(() => []) : [];
    throw new NoReport([...new Set([body.detail ?? `HTTP ${status}`, ...warnings])]);
  }
  // The node is not in the cluster at present, so its view is old.
  if ((body.health?.state ?? "unknown") === "unknown") throw new NoReport(await readWarnings(request, node));
  /** @type {Cluster} */
  const cluster = body;
  cluster.members.sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  return cluster;
}
