// How the organiser's pages ask the cluster: with his token, which this browser forgets when the tab
// is closed.
import { storageName } from "./base.js";
import { Problem, send as ask } from "./cluster.js";

/** @typedef {Error & { status?: number, code?: string, told?: Record<string, any> }} Refusal */

const TOKEN = storageName("cairn-admin-token");
const NAME = storageName("cairn-admin-name");

export const token = () => sessionStorage.getItem(TOKEN) ?? "";
/** Who signs corrections. */
export const signature = () => sessionStorage.getItem(NAME) ?? "";

/**
 * @param {string} token
 * @param {string} name
 */
export function signIn(token, name) {
  sessionStorage.setItem(TOKEN, token);
  sessionStorage.setItem(NAME, name);
}

export function signOut() {
  sessionStorage.removeItem(TOKEN);
}

/**
 * @param {string} method
 * @param {string} path
 * @param {unknown} [body] A text is a hunt file.
 * @param {Record<string, string>} [headers]
 * @returns {Promise<{ value: any, etag: string }>}
 */
export async function send(method, path, body, headers = {}) {
  const content =
    typeof body === "string"
      ? { text: body, headers: { "Content-Type": "application/yaml", ...headers } }
      : { json: body, headers };
  const answer = await ask(path, { method, token: token(), ...content });
  const value = answer.headers.get("Content-Type")?.includes("json") ? JSON.parse(answer.text) : {};
  if (answer.status >= 400) throw new Problem(answer.status, value);
  return { value, etag: answer.headers.get("ETag") ?? "" };
}

/**
 * A correction, signed, with its reason where there is one.
 * @param {string} method
 * @param {string} path
 * @param {Record<string, unknown>} [body]
 */
export const correct = (method, path, body = {}) => {
  const signed = { ...body, by: signature() || undefined, reason: body.reason || undefined };
  return send(method, path, signed);
};

/**
 * Whether orders are taken from us: nothing has this id.
 * @returns {Promise<Refusal | undefined>}
 */
export async function findRefusal() {
  try {
    await send("GET", "/v1/hunts/-");
  } catch (refusal) {
    const { status } = /** @type {Refusal} */ (refusal);
    if (status !== 404) return /** @type {Refusal} */ (refusal);
  }
  return undefined;
}
