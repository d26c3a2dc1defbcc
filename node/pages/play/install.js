/** /play as an app: the service worker that opens it without a network, and the manifest for the home screen. */
import { BASE_PATH } from "../shared/base.js";
import { loadPicture } from "../shared/picture-store.js";
import { useEffect, useState } from "../vendor/preact.js";
import { language } from "../shared/words.js";
import { hasMap } from "./map.js";
import { game, hasPhotos, hunt, textOf, view } from "./session.js";

/** What the service worker was last asked to keep. */
let asked = "";

/** Has the service worker keep the parts in use for a reload without a network, and fetch newer files. */
export async function keepOffline() {
  // The network may be gone right after a win, so a prize that can still be won is reason enough for the encoder.
  const { page } = game;
  const qr = Boolean(
    page && (page.vouchers?.length || page.pending.length || page.open.some((one) => one.supply_left)),
  );
  // A first visit has enough to load, so the result's screen waits for the first find.
  const finale = Boolean(game.me.ending || page?.found.length || page?.won.length);
  const parts = { language, map: hasMap(), qr, guest: game.me.guest, finale, photos: hasPhotos() };
  if (JSON.stringify(parts) === asked) return;
  asked = JSON.stringify(parts);
  try {
    const { installing, waiting, active } = await navigator.serviceWorker.register(
      `${BASE_PATH}/pages/play-worker.js`,
      { scope: `${BASE_PATH}/play/` },
    );
    (installing ?? waiting ?? active)?.postMessage(parts);
  } catch {
    // Without HTTPS there is none.
  }
}

/**
 * Stores the treasures' pictures, including those that no card shows yet. They load one at a time, so that claims get
 * through, and missing ones are tried again after each poll.
 *
 * @param {import("./game.js").Open[]} open
 * @returns {boolean} whether the phone has them all, and the page itself where the browser can keep it
 */
export function useReadyOffline(open) {
  const [stored, setStored] = useState(/** @type {string[]} */ ([]));
  const [hasPage, setHasPage] = useState(!navigator.serviceWorker);
  const missing = open
    .flatMap(({ display }) => textOf(display?.picture) ?? [])
    .filter((file) => !stored.includes(file));
  useEffect(() => void navigator.serviceWorker?.ready.then(() => setHasPage(true)), []);
  useEffect(() => {
    let isCurrent = true;
    (async () => {
      for (const file of missing) if (isCurrent && (await loadPicture(hunt, file))) setStored((all) => [...all, file]);
    })();
    return () => void (isCurrent = false);
  }, [game.page]);
  return hasPage && missing.length === 0 && !(hasPhotos() && !view.photos);
}

/** Each hunt has a manifest of its own, which the page's HTML cannot name. */
export function linkManifest() {
  const href = `${BASE_PATH}/play/${encodeURIComponent(hunt)}/manifest.webmanifest`;
  // The editor's preview is no app.
  if (window === top) document.head.append(Object.assign(document.createElement("link"), { rel: "manifest", href }));
}
