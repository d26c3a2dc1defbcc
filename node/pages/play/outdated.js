/**
 * Moves an open page of release 0.5.0 to the current one. That page loads its result and its photos on demand, from
 * modules that have been replaced. The player and their queue are stored, so a reload loses nothing.
 */
import { sleep } from "../shared/cluster.js";
import { game } from "./session.js";

const ATTEMPTS = 20;
const RETRY_MS = 500;

/** Never resolves. It rejects if a reload would bring the same page, which then offers a button for later. */
export async function reloadCurrentPage() {
  await navigator.serviceWorker?.getRegistration().then((worker) => worker?.update());
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    // This is what a reload would get, from the service worker's cache or from a node.
    const page = await (await fetch(new URL("play.html", import.meta.url))).text();
    if (page.includes("play-navigation.js") && !game.outbox?.isVolatile()) return new Promise(() => location.reload());
    await sleep(RETRY_MS);
  }
  throw new Error("the current page is not available yet");
}
