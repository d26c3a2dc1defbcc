/**
 * Moves an open page of release 0.5.0 to the current one. That page loads its result and its photos on demand, from
 * modules that have been replaced. The player and their queue are stored, so a reload loses nothing.
 */
import { sleep } from "../shared/cluster.js";
import { game, view } from "./session.js";

const ATTEMPTS = 4;
const RETRY_MS = 1500;
const TAKEOVER_MS = 20000;
const POLL_MS = 200;

/** Waits until the new service worker has taken over. In Chromium, a reload during that change may never finish. */
async function updateWorker() {
  const registration = await navigator.serviceWorker?.getRegistration();
  await registration?.update();
  const isChanging = () => registration?.installing || registration?.waiting;
  for (const until = Date.now() + TAKEOVER_MS; isChanging(); await sleep(POLL_MS))
    if (Date.now() > until) throw new Error("the new service worker has not taken over");
}

/** @param {Response} response */
const releaseOf = (response) => /[0-9a-f]{16}/.exec(response.headers.get("ETag") ?? "")?.[0];

/**
 * Whether a reload would get the current page, from the service worker's cache or from the nodes. While old and new
 * nodes answer in turn, it would mix their modules and stay blank.
 */
async function isCurrentPageServed() {
  const response = await fetch(new URL("play.html", import.meta.url));
  const page = await response.text();
  if (!page.includes("play-navigation.js")) return false;
  for (const [file] of page.matchAll(/play-[\w-]+\.js/g))
    if (releaseOf(await fetch(new URL(file, import.meta.url))) !== releaseOf(response)) return false;
  return true;
}

function reload() {
  // The page has taken the poster's code out of the address.
  if (view.joinCode && !game.isIn()) history.replaceState(null, "", `#j=${encodeURIComponent(view.joinCode)}`);
  location.reload();
}

/** Never resolves. It rejects if a reload would bring the same page, which then offers a button for later. */
export async function reloadCurrentPage() {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const isServed = await updateWorker()
      .then(isCurrentPageServed)
      .catch(() => false);
    if (isServed && !view.joining && !game.outbox?.isVolatile()) return new Promise(reload);
    await sleep(RETRY_MS);
  }
  throw new Error("the current page is not available yet");
}
