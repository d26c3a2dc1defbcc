/**
 * Keeps the page on the phone, so that it opens without a network. What is asked of the cluster passes by.
 *
 * All files of a release come with one tag (their ETag), so a kept page is always of one release: another one is
 * fetched as a whole, and used from the next opening on.
 */

/** As in base.js, which a classic worker cannot import. */
const BASE_PATH = new URL("..", location.href).pathname.slice(0, -1);
const PREFIX = BASE_PATH === "" ? "cairn-play-" : `${BASE_PATH}#cairn-play-`;

const PAGE = `${BASE_PATH}/pages/play.html`;
const FILES = [
  "/pages/base.js",
  "/pages/cluster.js",
  "/pages/colour.js",
  "/pages/icon.svg",
  "/pages/languages.js",
  "/pages/logo.js",
  "/pages/names.js",
  "/pages/picture-store.js",
  "/pages/picture.css",
  "/pages/picture.js",
  "/pages/play-access.js",
  "/pages/play-actions.js",
  "/pages/play-browser-check.js",
  "/pages/play-cairn.js",
  "/pages/play-celebration.css",
  "/pages/play-celebration.js",
  "/pages/play-deck.js",
  "/pages/play-entrance.js",
  "/pages/play-game.js",
  "/pages/play-greetings.js",
  "/pages/play-header.js",
  "/pages/play-help.js",
  "/pages/play-identity.js",
  "/pages/play-install.js",
  "/pages/play-map.js",
  "/pages/play-neighbours.js",
  "/pages/play-notices.js",
  "/pages/play-outbox.js",
  "/pages/play-place.js",
  "/pages/play-poll.js",
  "/pages/play-proof.js",
  "/pages/play-question.js",
  "/pages/play-queue.js",
  "/pages/play-rules.js",
  "/pages/play-scan.js",
  "/pages/play-session.js",
  "/pages/play-store.js",
  "/pages/play-transfer.js",
  "/pages/play-treasures.js",
  "/pages/play-verdict.js",
  "/pages/play-voucher.js",
  "/pages/play.css",
  "/pages/play.html",
  "/pages/play.js",
  "/pages/position.js",
  "/pages/public-url.js",
  "/pages/screen-state.js",
  "/pages/style.css",
  "/pages/vendor/preact.js",
  "/pages/words.js",
].map((file) => BASE_PATH + file);

/** Kept only once a page has shown a map. */
const MAP_FILES = [
  "/pages/map-canvas.js",
  "/pages/map-places.js",
  "/pages/map.css",
  "/pages/map.js",
  "/pages/play-guide.js",
  "/pages/play-map-view.js",
  "/pages/vendor/leaflet.css",
  "/pages/vendor/leaflet.js",
].map((file) => BASE_PATH + file);

/** Kept only once a page has shown a prize, for its voucher. */
const QR_FILES = ["/pages/qr.js", "/pages/vendor/qrcode.js"].map((file) => BASE_PATH + file);

/** Kept only once the player has found something. */
const FINALE_FILES = ["/pages/play-finale.css", "/pages/play-finale.js", "/pages/play-solutions.js"].map(
  (file) => BASE_PATH + file,
);

/** Kept only for a hunt with photos. */
const PHOTO_FILES = [
  "/pages/admin-picture-format.js",
  "/pages/picture-encode.js",
  "/pages/play-photo-lane.js",
  "/pages/play-photo-rules.js",
  "/pages/play-photo.css",
  "/pages/play-photo.js",
].map((file) => BASE_PATH + file);

/** Kept only for a guest. */
const GUEST_FILE = `${BASE_PATH}/pages/play-guest.js`;

/** Texts are kept only in the languages that a page has used. */
const WORDS = `${BASE_PATH}/pages/words/`;

/** @typedef {{ language?: string, map?: boolean, qr?: boolean, guest?: boolean, finale?: boolean, photos?: boolean }} Parts */

const worker = /** @type {any} */ (self); // a checker takes it for a window

/** @param {Response} answer */
function tagOf(answer) {
  const tag = /^(?:W\/)?"([0-9a-f]{16})/.exec(answer.headers.get("ETag") ?? "");
  if (!answer.ok || tag === null) throw new Error(`cannot load the page: HTTP ${answer.status}`);
  return PREFIX + tag[1];
}

/** Those of this worker; while a new release is being fetched the one before is the first. */
async function kept() {
  return (await caches.keys()).filter((name) => name.startsWith(PREFIX));
}

/** @param {string} name */
async function pathsIn(name) {
  return (await (await caches.open(name)).keys()).map((request) => new URL(request.url).pathname);
}

/**
 * The browser's own cache usually has the file, from loading the page.
 *
 * @param {string} file
 * @param {string} name of the release's cache
 */
async function fetchOfRelease(file, name) {
  for (const cache of /** @type {const} */ (["force-cache", "no-cache"])) {
    const answer = await fetch(file, { cache });
    if (answer.ok && tagOf(answer) === name) return answer;
  }
  throw new Error("the page's files come from different releases");
}

/**
 * Fetches what is missing of the release that the node has now.
 *
 * @param {Parts} parts to keep from now on
 */
async function renew({ language, map, qr, guest, finale, photos }) {
  const name = tagOf(await fetch(PAGE, { cache: "no-cache" }));
  const before = await kept();
  const paths = before.length > 0 ? await pathsIn(before[0]) : [];
  const languages = new Set(paths.filter((path) => path.startsWith(WORDS)).map((path) => path.slice(-5, -3)));
  if (language !== undefined) languages.add(language);
  // The page of release 0.2.0 has its two languages in one file, and never names the one in use.
  if (paths.includes("/pages/play-words.js")) languages.add("en").add("de");
  const withMap = map || paths.includes(MAP_FILES[0]);
  const withFinale = finale || paths.includes(FINALE_FILES[0]);
  const withPhotos = photos || paths.includes(PHOTO_FILES[0]);
  const tables = ["play", withMap && "map", withFinale && "result", withPhotos && "photo"].filter(Boolean);
  const texts = [...languages].flatMap((one) => tables.map((table) => `${WORDS}${table}-${one}.js`));
  const withQr = qr || paths.includes(QR_FILES[0]);
  const forGuest = guest || paths.includes(GUEST_FILE) ? [GUEST_FILE] : [];
  const parts = [
    withMap ? MAP_FILES : [],
    withQr ? QR_FILES : [],
    withFinale ? FINALE_FILES : [],
    withPhotos ? PHOTO_FILES : [],
  ].flat();
  const missing = [...FILES, ...parts, ...forGuest, ...texts].filter(
    (file) => before[0] !== name || !paths.includes(file),
  );
  const answers = await Promise.all(missing.map((file) => fetchOfRelease(file, name)));
  const cache = await caches.open(name);
  await Promise.all(answers.map((answer, at) => cache.put(missing[at], answer)));
  await Promise.all(before.filter((old) => old !== name).map((old) => caches.delete(old)));
}

/** The last renewal. They run one at a time. */
let renewal = Promise.resolve();

/** @param {Parts} parts */
function renewNext(parts = {}) {
  renewal = renewal.catch(() => {}).then(() => renew(parts));
  return renewal;
}

/** @param {Request} request */
async function answer(request) {
  const [name] = await kept();
  const path = request.mode === "navigate" ? PAGE : new URL(request.url).pathname;
  const here = name !== undefined && (await caches.match(path, { cacheName: name }));
  return here || fetch(request);
}

/**
 * The page's relative URLs resolve only at /play/HUNT, not further down.
 *
 * @param {string} path within the worker's scope
 */
const isPage = (path) => !path.slice(`${BASE_PATH}/play/`.length).includes("/");

/**
 * Includes files that this worker does not list: it can stay in control for minutes after its successor has filled the
 * cache with a later release.
 *
 * @param {string} path
 */
const isPart = (path) => path.startsWith(`${BASE_PATH}/pages/`);

/*
 * The page names its language during the first renewal, and the installation waits for that one too. The worker then
 * takes over as soon as it can, because those of 0.4.0 and earlier serve only the files that they list.
 */
worker.addEventListener("install", (/** @type {any} */ event) => {
  worker.skipWaiting();
  event.waitUntil(renewNext().then(() => renewal));
});
worker.addEventListener("activate", (/** @type {any} */ event) => event.waitUntil(worker.clients.claim()));
worker.addEventListener("fetch", (/** @type {any} */ event) => {
  const url = new URL(event.request.url);
  const ours = url.origin === location.origin && event.request.method === "GET";
  if (ours && (event.request.mode === "navigate" ? isPage(url.pathname) : isPart(url.pathname)))
    event.respondWith(answer(event.request));
});
/* The page says when it has all its files: only then may they be replaced. */
worker.addEventListener("message", (/** @type {any} */ event) =>
  event.waitUntil(renewNext(event.data).catch(() => {})),
);
