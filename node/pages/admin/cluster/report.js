/** One node's report on the cluster. */

/**
 * @typedef {Api.ClusterHistory["events"][0]} Reported
 * @typedef {Omit<Api.ClusterHistory, "events"> & { events: ClusterEvent[] }} History
 * @typedef {Omit<Reported, "type"> & { type: Reported["type"] | "history_began" }} ClusterEvent
 *   The page adds the last type.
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

/** @param {Api.Member} member */
export const isDown = (member) => member.state === "failed" || member.state === "left";

/**
 * @param {Request} request
 * @param {string} url
 * @returns {Promise<{ status: number, body: Partial<Api.Cluster & Api.NotReadyProblem> }>}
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
 * @returns {Promise<Api.Cluster>}
 */
export async function readCluster(request, node, withHistory) {
  const { status, body } = await getJson(request, `${node}/v1/cluster${withHistory ? "?history=true" : ""}`);
  if (!Array.isArray(body.members)) {
    const warnings = body.code === "not_ready" ? await readWarnings(request, node).catch(() => []) : [];
    throw new NoReport([...new Set([body.detail ?? `HTTP ${status}`, ...warnings])]);
  }
  const cluster = /** @type {Api.Cluster} */ (body);
  // The node is not in the cluster at present, so its view is old.
  if (cluster.health.state === "unknown") throw new NoReport(await readWarnings(request, node));
  cluster.members.sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  return cluster;
}
