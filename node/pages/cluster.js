/**
 * The nodes of the cluster. Any of them answers everything, so when one is silent the next one is asked, and goes on
 * being asked.
 */

const KEY = "cairn-nodes";
const PATIENCE_MS = 8000;

/**
 * @typedef {object} Asking
 * @property {string} [method]
 * @property {string} [token]
 * @property {unknown} [json] the body, as a value
 * @property {string} [text] the body, as it is
 * @property {Record<string, string>} [headers]
 * @property {AbortSignal} [signal]
 * @property {number} [patienceMs] for one node to answer
 */

/** The cluster has refused: another node would say the same. */
export class Problem extends Error {
  /**
   * @param {number} status
   * @param {{ code?: string, detail?: string, field?: string }} told all that the answer says (RFC 9457)
   */
  constructor(status, told) {
    super(told.detail ?? `HTTP ${status}`);
    this.status = status;
    this.code = told.code ?? "";
    this.field = told.field;
    this.told = told;
  }
}

/** No node has answered, or those that did could not say. */
export class Silence extends Error {}

/** Where this page came from is first: with one name for all nodes, or without `http.public`, it is the only one. */
let nodes = [location.origin, ...remembered()];
let present = location.origin;

/** @returns {string[]} */
function remembered() {
  try {
    return JSON.parse(localStorage.getItem(KEY) ?? "[]");
  } catch {
    return [];
  }
}

/** Asks which nodes there are, for when this one is gone. */
export async function learnNodes() {
  /** @type {{ members: { public?: string, state: string }[] }} */
  const cluster = await ask("/v1/cluster");
  const others = cluster.members
    .filter((member) => member.state !== "left")
    .flatMap((member) => member.public ?? [])
    .filter((node) => node !== location.origin);
  nodes = [location.origin, ...others];
  try {
    localStorage.setItem(KEY, JSON.stringify(others));
  } catch {
    // They are known as long as the page is open.
  }
}

/**
 * The node that answers now, first, and then the others.
 *
 * @returns {string[]}
 */
export function nodesInTurn() {
  const at = Math.max(0, nodes.indexOf(present));
  return [...nodes.slice(at), ...nodes.slice(0, at)];
}

/** @typedef {{ status: number, headers: Headers, text: string }} Answer */

/**
 * One node's answer, whatever it says. Rejects when it takes too long, or cannot be reached.
 *
 * @param {string} url
 * @param {Asking} asking
 * @returns {Promise<Answer>}
 */
async function askOne(url, asking) {
  const control = new AbortController();
  const giveUp = () => control.abort();
  const timer = setTimeout(giveUp, asking.patienceMs ?? PATIENCE_MS);
  asking.signal?.addEventListener("abort", giveUp);
  try {
    const answer = await fetch(url, {
      method: asking.method ?? "GET",
      headers: {
        ...(asking.json !== undefined && { "Content-Type": "application/json" }),
        ...(asking.token && { Authorization: `Bearer ${asking.token}` }),
        ...asking.headers,
      },
      body: asking.json !== undefined ? JSON.stringify(asking.json) : asking.text,
      signal: control.signal,
    });
    return { status: answer.status, headers: answer.headers, text: await answer.text() };
  } finally {
    clearTimeout(timer);
    asking.signal?.removeEventListener("abort", giveUp);
  }
}

/** @param {number} status */
function isOfNodeOnly(status) {
  return status >= 500 && status !== 501;
}

/**
 * The first answer that is more than a node's own trouble. What is asked must do the same when it is asked twice, as
 * all that Cairn offers does: an answer may be lost on its way.
 *
 * @param {string} path
 * @param {Asking} [asking]
 * @returns {Promise<Answer>}
 */
export async function send(path, asking = {}) {
  let trouble = "no node responded";
  for (const node of nodesInTurn()) {
    try {
      const answer = await askOne(node + path, asking);
      if (!isOfNodeOnly(answer.status)) {
        present = node;
        return answer;
      }
      trouble = readProblem(answer).message;
    } catch (error) {
      if (asking.signal?.aborted) throw error;
    }
  }
  throw new Silence(trouble);
}

/**
 * @param {Answer} answer
 * @returns {Problem}
 */
function readProblem(answer) {
  let told = {};
  try {
    told = JSON.parse(answer.text) ?? {};
  } catch {
    // A proxy on the way says what it likes.
  }
  return new Problem(answer.status, told);
}

/**
 * The value that an answer holds; a refusal is thrown as a Problem.
 *
 * @param {string} path
 * @param {Asking} [asking]
 * @returns {Promise<any>}
 */
export async function ask(path, asking) {
  const answer = await send(path, asking);
  if (answer.status >= 400) throw readProblem(answer);
  return JSON.parse(answer.text);
}
