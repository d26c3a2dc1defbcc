/**
 * A hunt's pictures: downloaded from any node, verified against their SHA-256, and stored for offline use. Without
 * storage they last while the page is open.
 */
import { BASE_URL, storageName } from "./base.js";
import { nodesInTurn } from "./cluster.js";

/** One for all hunts below this path prefix, so that one limit covers them. Its keys are the files' URLs. */
const CACHE = storageName("cairn-pictures");
/** Twice what a hunt may have. */
const STORED_BYTES_MAX = 16 << 20;
const STORED_MAX = 512;
const IN_MEMORY_MAX = 64;
const HEADERS_MS = 8000;
const BODY_MS = 60000;
/** No SVG: a `blob:` URL has the page's origin, and SVG can contain scripts. */
const TYPES = ["image/jpeg", "image/png", "image/webp"];

/** @type {Map<string, Promise<Blob | undefined>>} by path, the least recently used first */
const inMemory = new Map();
/** @type {Set<string>} URLs whose response was corrupt, and may be in the browser's HTTP cache */
const corrupt = new Set();

const folderOf = (/** @type {string} */ hunt) => `/v1/hunts/${encodeURIComponent(hunt)}/files/`;

/**
 * @param {Response | undefined} response
 * @param {string} file
 * @returns {Promise<Blob | undefined>} undefined unless the response is that picture
 */
async function verified(response, file) {
  const type = response?.headers.get("Content-Type") ?? "";
  if (!response?.ok || !TYPES.includes(type)) return undefined;
  const bytes = await response.arrayBuffer();
  // Without HTTPS browsers offer neither digests nor a cache.
  if (crypto.subtle !== undefined) {
    const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
    if (Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("") !== file) return undefined;
  }
  return new Blob([bytes], { type });
}

/**
 * @param {string} url
 * @param {string} file
 */
async function download(url, file) {
  const control = new AbortController();
  let timer = setTimeout(() => control.abort(), HEADERS_MS);
  try {
    const response = await fetch(url, { signal: control.signal, cache: corrupt.delete(url) ? "reload" : "default" });
    clearTimeout(timer);
    timer = setTimeout(() => control.abort(), BODY_MS);
    const picture = await verified(response, file);
    if (response.ok && picture === undefined) corrupt.add(url);
    return picture;
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Deletes pictures until the rest is within the limits: those of other hunts first, and the oldest first.
 *
 * @param {Cache} cache
 * @param {string} hunt
 */
async function prune(cache, hunt) {
  const isOurs = (/** @type {Request} */ key) => Number(key.url.startsWith(BASE_URL + folderOf(hunt)));
  const keys = [...(await cache.keys())].sort((a, b) => isOurs(a) - isOurs(b)).reverse();
  const responses = await Promise.all(keys.map((key) => cache.match(key)));
  let bytes = 0;
  for (const [at, key] of keys.entries()) {
    bytes += Number(responses[at]?.headers.get("Content-Length"));
    if (at >= STORED_MAX || bytes > STORED_BYTES_MAX) await cache.delete(key);
  }
}

/** Rejects if storage is blocked or missing. */
const openCache = async () => caches.open(CACHE);

/**
 * @param {string} hunt
 * @param {string} file
 */
async function readOrDownload(hunt, file) {
  const path = folderOf(hunt) + file;
  const nothing = () => undefined;
  const cache = await openCache().catch(nothing);
  const stored = await cache
    ?.match(BASE_URL + path)
    .then((response) => verified(response, file))
    .catch(nothing);
  if (stored !== undefined) return stored;
  // After a 404 too, since that node may be behind.
  for (const node of nodesInTurn()) {
    const picture = await download(node + path, file).catch(nothing);
    if (picture === undefined) continue;
    const headers = { "Content-Type": picture.type, "Content-Length": String(picture.size) };
    await cache?.put(BASE_URL + path, new Response(picture, { headers })).catch(nothing);
    if (cache !== undefined) prune(cache, hunt).catch(nothing);
    return picture;
  }
  return undefined;
}

/**
 * Never rejects.
 *
 * @param {string} hunt
 * @param {string} file its SHA-256
 * @returns {Promise<Blob | undefined>} undefined if it is not stored and no node has it
 */
export async function loadPicture(hunt, file) {
  if (!/^[0-9a-f]{64}$/.test(file)) return undefined;
  const path = folderOf(hunt) + file;
  const loading = inMemory.get(path) ?? readOrDownload(hunt, file);
  inMemory.delete(path);
  inMemory.set(path, loading);
  if (inMemory.size > IN_MEMORY_MAX) inMemory.delete([...inMemory.keys()][0]);
  const picture = await loading;
  if (picture === undefined && inMemory.get(path) === loading) inMemory.delete(path);
  return picture;
}

/**
 * Deletes a hunt's stored pictures, which show how far a player got. Rejects if storage is blocked.
 *
 * @param {string} hunt
 */
export async function clearPictures(hunt) {
  inMemory.clear();
  const cache = await openCache();
  const keys = (await cache.keys()).filter(({ url }) => url.startsWith(BASE_URL + folderOf(hunt)));
  await Promise.all(keys.map((key) => cache.delete(key)));
}
