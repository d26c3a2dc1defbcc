/** The service worker of /play across an upgrade. */
import { waitUntil } from "./nodes.js";

const updatedWorkers = (page) =>
  page.evaluate(async () => {
    const { installing, waiting, active } = await (await navigator.serviceWorker.ready).update();
    return { installing: installing !== null, waiting: waiting !== null, active: active.state };
  });

/**
 * Resolves once the worker that the nodes serve now controls the page.
 *
 * Chromium stops the old worker to activate the new one. A request at that moment restarts the old one, and the new
 * one waits until it stops again. An idle worker never does under a debugger, so this stops it. The new one still takes
 * over an open page only if it has called skipWaiting().
 */
export async function replaceWorker(page) {
  const session = await page.context().newCDPSession(page);
  let oldVersion;
  session.on("ServiceWorker.workerVersionUpdated", ({ versions }) => {
    oldVersion ??= versions.find(({ status }) => status === "activated")?.versionId;
  });
  await session.send("ServiceWorker.enable");
  await waitUntil("the new service worker", async () => {
    const { installing, waiting, active } = await updatedWorkers(page);
    if (waiting && oldVersion) await session.send("ServiceWorker.stopWorker", { versionId: oldVersion });
    return !installing && !waiting && active === "activated";
  });
  await session.detach();
}

export const isControlled = (page) => page.waitForFunction(() => navigator.serviceWorker.controller !== null);

export const isCached = (page, path) => page.evaluate(async (url) => (await caches.match(url)) !== undefined, path);
