/** /play as an app: the service worker that opens it without a network, and the manifest for the home screen. */
import { BASE_PATH } from "../shared/base.js";
import { loadPicture } from "../shared/picture-store.js";
import { language } from "../shared/words.js";
import { html } from "../vendor/preact.js";
import { hasBackground } from "./map.js";
import { needsTiming, parts } from "./on-demand.js";
import { draw, game, hasPhotos, hunt, onNews, textOf, words } from "./session.js";
import { findable } from "./treasures.js";

/** What the service worker was last asked to keep. */
let asked = "";

/** Has the service worker keep the parts in use for a reload without a network, and fetch newer files. */
export async function keepOffline() {
  // The network may be gone right after a win, so a prize that can still be won is reason enough for the encoder.
  const { page } = game;
  const qr = Boolean(
    page && (page.vouchers?.length || page.pending.length || page.open.some((one) => one.supply_left)),
  );
  // A first visit has enough to load, so the result and the tabs Ranking and More wait for the first find.
  // With a timer, that may be the finish, without a signal.
  const finale = Boolean(game.me.ending || page?.found.length || page?.won.length || (page && game.info?.timer));
  const more = finale || parts.more.module !== undefined;
  const wanted = { language, map: hasBackground(), qr, more, finale, photos: hasPhotos(), timing: needsTiming() };
  if (JSON.stringify(wanted) === asked) return;
  asked = JSON.stringify(wanted);
  try {
    const { installing, waiting, active } = await navigator.serviceWorker.register(
      `${BASE_PATH}/pages/play-worker.js`,
      { scope: `${BASE_PATH}/play/` },
    );
    (installing ?? waiting ?? active)?.postMessage(wanted);
  } catch {
    // Without HTTPS there is none.
  }
}

/** @type {Set<string>} the pictures that the phone has */
const stored = new Set();
onNews(({ kind }) => kind === "forgotten" && stored.clear());
/** @type {unknown} the player's page whose pictures are being stored */
let storing;
let hasPage = !navigator.serviceWorker;
navigator.serviceWorker?.ready.then(() => {
  hasPage = true;
  draw();
});

const missingPictures = () =>
  findable()
    .flatMap(({ display }) => textOf(display?.picture) ?? [])
    .filter((file) => !stored.has(file));

/**
 * Stores the pictures of all open stations. They load one at a time, so that claims get through, and missing ones are
 * tried again after each poll.
 */
export async function storePictures() {
  const { page } = game;
  if (page === storing) return;
  storing = page;
  const missing = missingPictures();
  for (const file of missing) if (page === storing && (await loadPicture(hunt, file))) stored.add(file);
  if (missing.length > 0) draw();
}

/** For a route that is loaded in advance: whether the phone has all its stations, and the page where it can be kept. */
export function OfflineState() {
  if (!game.info?.preloaded || findable().length === 0) return null;
  const isReady = hasPage && missingPictures().length === 0 && !(hasPhotos() && !parts.photos.module);
  return html`<p class="quiet small footnote ${isReady ? "is-ready" : ""}" aria-live="polite">
    ${isReady ? words.readyOffline : words.preparing}
  </p>`;
}

/** Each hunt has a manifest of its own, which the page's HTML cannot name. */
export function linkManifest() {
  const href = `${BASE_PATH}/play/${encodeURIComponent(hunt)}/manifest.webmanifest`;
  // The editor's preview is no app.
  if (window === top) document.head.append(Object.assign(document.createElement("link"), { rel: "manifest", href }));
}
