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
  "animals.js",
  "base.js",
  "cluster.js",
  "colour.js",
  "cover.js",
  "duration.js",
  "emblem.js",
  "icons.js",
  "languages.js",
  "logo.js",
  "map-places.js",
  "names.js",
  "picture-store.js",
  "picture.css",
  "picture.js",
  "play-access.js",
  "play-actions.js",
  "play-app.js",
  "play-browser-check.js",
  "play-cairn.js",
  "play-celebration.css",
  "play-celebration.js",
  "play-code.js",
  "play-decisions.js",
  "play-deck.js",
  "play-entrance.js",
  "play-game.js",
  "play-greetings.js",
  "play-guide.js",
  "play-header.js",
  "play-help.js",
  "play-identity.js",
  "play-install.js",
  "play-itinerary.js",
  "play-map.js",
  "play-navigation.js",
  "play-notices.js",
  "play-on-demand.js",
  "play-outbox.js",
  "play-overview.js",
  "play-place.js",
  "play-poll.js",
  "play-proof.js",
  "play-question.js",
  "play-queue.js",
  "play-rows.js",
  "play-rules.js",
  "play-scan.js",
  "play-schedule.js",
  "play-search.js",
  "play-session.js",
  "play-station.js",
  "play-store.js",
  "play-task.js",
  "play-treasures.js",
  "play-verdict.js",
  "play-viewport.js",
  "play-voucher.js",
  "play-way.js",
  "play.css",
  "play.html",
  "play.js",
  "position.js",
  "public-url.js",
  "screen-state.js",
  "style.css",
  "vendor/preact.js",
  "words.js",
];

/** The parts that are kept only once a page has asked for them. The first file of each tells whether one has. */
const PARTS = {
  map: {
    words: [],
    files: ["map-canvas.js", "map.css", "map.js", "play-map-view.js", "vendor/leaflet.css", "vendor/leaflet.js"],
  },
  more: {
    words: ["result"],
    files: ["play-guest.js", "play-more.css", "play-more.js", "play-neighbours.js", "play-transfer.js"],
  },
  qr: { words: [], files: ["qr.js", "vendor/qrcode.js"] },
  finale: { words: ["result"], files: ["play-finale.css", "play-result.js", "play-solutions.js"] },
  timing: {
    words: ["play-timing"],
    files: [
      "play-timing.js",
      "play-timed-stations.js",
      "play-timer.js",
      "play-timing-rules.js",
      "play-timing-state.js",
      "play-timing.css",
      "play-visitor.js",
    ],
  },
  photos: {
    words: ["photo"],
    files: [
      "admin-picture-format.js",
      "picture-encode.js",
      "play-photo-lane.js",
      "play-photo-rules.js",
      "play-photo-task.js",
      "play-photo.css",
      "play-sent-photos.js",
    ],
  },
};

/** @param {string} file */
const pathOf = (file) => `${BASE_PATH}/pages/${file}`;

/** Texts are kept only in the languages that a page has used. */
const WORDS = `${BASE_PATH}/pages/words/`;

/** @typedef {{ language?: string } & { [name in keyof typeof PARTS]?: boolean }} Parts */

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
async function renew({ language, ...asked }) {
  const name = tagOf(await fetch(PAGE, { cache: "no-cache" }));
  const before = await kept();
  const paths = before.length > 0 ? await pathsIn(before[0]) : [];
  const languages = new Set(paths.filter((path) => path.startsWith(WORDS)).map((path) => path.slice(-5, -3)));
  if (language !== undefined) languages.add(language);
  const parts = /** @type {(keyof typeof PARTS)[]} */ (Object.keys(PARTS))
    .filter((part) => asked[part] || paths.includes(pathOf(PARTS[part].files[0])))
    .map((part) => PARTS[part]);
  const tables = [...new Set(["play", "map", ...parts.flatMap(({ words }) => words)])];
  const texts = [...languages].flatMap((one) => tables.map((table) => `${WORDS}${table}-${one}.js`));
  const files = [...FILES, ...parts.flatMap((part) => part.files)].map(pathOf);
  const missing = [...files, ...texts].filter((file) => before[0] !== name || !paths.includes(file));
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
 * takes over as soon as it can, because only it knows the parts of its release.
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
