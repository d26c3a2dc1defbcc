/** Finds and identities on /play: offline finds, several tabs and phones, and a hunt that is created again. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import { waitUntil } from "./harness/nodes.js";
import { claimPin } from "./harness/plan_steps.js";
import { isCached } from "./harness/service_worker.js";
import {
  huntOf,
  join,
  openTab,
  phoneIn,
  poll,
  said,
  scoreIs,
  sendCode,
  storedMe,
  visit,
  waiting,
} from "./harness/steps.js";

const lateResults = (page) => page.locator(".late", { hasText: "Sent later" });
const listed = (page, title) => page.locator(".rows .treasure", { hasText: title }).waitFor();

/** Ten stations in a row, 100 units apart, of 10 points each. */
function stationsOf(id, more) {
  const treasures = Array.from({ length: 10 }, (_, at) => ({
    id: `s${at}`,
    at: { x: 100 * at, y: 0 },
    radius: 10,
    points: 10,
    shown: true,
  }));
  return huntOf(id, { treasures, ...more });
}

async function findOfflineUnderRate(stage, id, more, { misses = 4, finds = 10 } = {}) {
  await stage.cluster.play(stationsOf(id, more));
  const { context, page } = await phoneIn(stage, id, "Anna", { serviceWorkers: "block" });
  await listed(page, "S9");
  await context.setOffline(true);
  for (let miss = 1; miss <= misses; miss++) {
    await page.goto(`${page.url().split("#")[0]}#c=WRONG${miss}`);
    await waiting(page, miss);
  }
  for (let at = 0; at < finds; at++) {
    await claimPin(page, `S${at}`);
    await waiting(page, misses + at + 1);
  }
  await context.setOffline(false);
  await said(page, `${finds} of ${finds + misses} were finds`);
  await scoreIs(page, `${10 * finds}`);
  return page;
}

/** Stores claims as the page of release 0.2.0 does. */
function storeOldClaims(page, hunt, claims) {
  const store = ({ hunt, claims }) =>
    new Promise((resolve) => {
      const request = indexedDB.open(`cairn-play-${hunt}`, 1);
      request.onupgradeneeded = () => {
        const store = request.result.createObjectStore("claims", { keyPath: "id", autoIncrement: true });
        store.createIndex("player", "player");
        for (const claim of claims) store.add(claim);
        request.result.createObjectStore("numbers").put(claims.length, claims[0].player);
      };
      request.onsuccess = () => resolve(); // and stays open, like an old tab
    });
  return page.evaluate(store, { hunt, claims });
}

export const singleNode = true;

export const tests = {
  async "offline finds beyond the rate limit all count, and each miss is reported until dismissed"(stage) {
    const page = await findOfflineUnderRate(
      stage,
      "rated",
      { rate: { claims: 2, per_ms: 1200 } },
      { misses: 2, finds: 3 },
    );
    await page.reload();
    assert.match(await lateResults(page).textContent(), /finds nothing for you here\.\s+WRONG2.*Found: S0/s);
    await stage.picture(page, "play-late");
    await stage.accessible(page);
    await lateResults(page).getByRole("button", { name: "OK" }).tap();
    await lateResults(page).waitFor({ state: "detached" });
    await page.reload();
    await scoreIs(page, "30");
    assert.equal(await lateResults(page).count(), 0);
  },

  async "a second tab never makes a second player, and another phone continues by a link"(stage) {
    await stage.cluster.play(
      huntOf("tabs", { treasures: [...huntOf().treasures, { id: "c", code: "C1", points: 50 }] }),
    );
    const context = await stage.profile({ serviceWorkers: "block" });
    const [first, asleep] = [await visit(stage, context, "/play/tabs"), await context.newPage()];
    await asleep.addInitScript(() => {
      for (const type of ["storage", "visibilitychange"])
        addEventListener(type, (event) => event.stopImmediatePropagation(), true);
    });
    await asleep.goto(first.url());
    const scanned = await visit(stage, context, "/play/tabs#c=C1&j=TENT");
    await scanned.getByText("Playing already?", { exact: true }).tap();
    await scanned.getByText("Type this code there").waitFor();
    await scanned.getByText("C1", { exact: true }).waitFor();
    await stage.picture(scanned, "play-scanned", { fullPage: true });
    await stage.accessible(scanned);
    await scanned.getByLabel("Your name").fill("Ben");
    await scanned.getByRole("button", { name: "Start" }).tap();
    await scoreIs(scanned, "50");
    const { token } = await storedMe(scanned, "tabs");
    await listed(first, "Crane");
    await join(asleep, "Someone else", "TENT");
    await scoreIs(asleep, "50");
    assert.equal((await storedMe(asleep, "tabs")).token, token);

    await openTab(scanned, "More");
    await scanned.getByRole("button", { name: "Continue on another phone" }).tap();
    await scanned.getByRole("img", { name: "QR code of your personal link" }).waitFor();
    await stage.picture(scanned, "play-transfer");
    await stage.accessible(scanned);
    const link = await scanned.getByLabel("Your personal link", { exact: true }).inputValue();
    const other = await (await stage.profile({ serviceWorkers: "block" })).newPage();
    await other.goto(link.slice(0, -5));
    await other.getByText("This link is incomplete.").waitFor();
    await other.goto(link);
    await other.getByText("Ben", { exact: true }).waitFor();
    await claimPin(other, "Lighthouse");
    await claimPin(scanned, "Crane");
    await said(other, "Found: Lighthouse.");
    await scoreIs(scanned, "81");
  },

  async "a rehearsal's queued claim does not win the real prize, and the player is told"(stage) {
    const [home] = stage.cluster.nodes;
    const hunt = huntOf("rehearsed", { treasures: [{ id: "frog", code: "FROG", points: 100, supply: 1 }] });
    await stage.cluster.play(hunt);
    const phones = await Promise.all(
      ["Cleo", "Dana"].map((name) => phoneIn(stage, "rehearsed", name, { serviceWorkers: "block" })),
    );
    const [open, linked] = phones;
    const { player } = await storedMe(linked.page, "rehearsed");
    for (const { context, page } of phones) {
      await context.setOffline(true);
      await sendCode(page, "FROG");
      await waiting(page, 1);
    }
    await linked.page.close();
    await home.ask("DELETE", "/v1/hunts/rehearsed");
    await stage.cluster.play(hunt);
    for (const { context } of phones) await context.setOffline(false);
    await open.page.getByText("started this hunt again. Join again to play.").waitFor();
    await open.page.getByText("1 find that had not been sent was deleted too.").waitFor();
    await stage.picture(open.page, "play-reset");

    // The organiser gives the same player id a valid token for the new hunt.
    const path = `/v1/hunts/rehearsed/players/${player}`;
    await home.ask("PUT", `${path}/name`, { name: "Dana" });
    const { token } = await home.ask("PUT", `${path}/token`);
    const page = await visit(stage, linked.context, `/play/rehearsed#t=${token}`);
    await lateResults(page).getByText("This was for an earlier run").waitFor();
    assert.equal((await home.ask("GET", `${path}?consistent=true`)).last_seq, "0");
    await sendCode(page, "FROG");
    await said(page, "Won: Frog!");
  },

  async "claims that the page of release 0.2.0 has queued are delivered once"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("upgraded"));
    const context = await stage.profile({ serviceWorkers: "block" });
    const old = await visit(stage, context, "/");
    const key = randomUUID();
    const { player, token } = await home.ask("POST", "/v1/hunts/upgraded/join", { key, code: "TENT", name: "Eve" });
    const time_ms = Date.now();
    const claims = [0, 1, 2].map((at) => ({ player, seq: at + 1, time_ms, place: huntOf().treasures[at].at }));
    // The first was judged, but its response was lost.
    await home.ask("POST", "/v1/hunts/upgraded/claims", { claims: [{ player, seq: 1, time_ms, ...claims[0].place }] });
    await storeOldClaims(old, "upgraded", claims);
    await old.evaluate((me) => localStorage.setItem("cairn-play-upgraded-me", me), JSON.stringify({ player, token }));
    const page = await visit(stage, context, "/play/upgraded");
    await said(page, "3 of 3 were finds");
    await scoreIs(page, "51");
  },

  async "the browser is asked for lasting storage only when a find has to wait, and writes are synced"(stage) {
    await stage.cluster.play(huntOf("lasting"));
    const context = await stage.profile({ serviceWorkers: "block" });
    await context.addInitScript(() => {
      Object.assign(window, { persists: 0, durabilities: new Set() });
      if (navigator.storage) navigator.storage.persist = async () => ++window.persists > 0;
      const { transaction } = IDBDatabase.prototype;
      IDBDatabase.prototype.transaction = function (...how) {
        const made = transaction.apply(this, how);
        window.durabilities.add(made.durability);
        return made;
      };
    });
    const page = await visit(stage, context, "/play/lasting");
    await join(page, "Finn", "TENT");
    await claimPin(page, "Crane");
    await said(page, "Found: Crane.");
    assert.equal(await page.evaluate(() => window.persists), 0);
    await context.setOffline(true);
    await claimPin(page, "Lighthouse");
    await said(page, "Saved.");
    assert.deepEqual(await page.evaluate(() => [window.persists, ...window.durabilities]), [1, "strict"]);

    await page.evaluate(
      async ({ player }) => {
        const { QueueStore } = await import("/pages/play-store.js");
        const { enqueue } = await import("/pages/play-rules.js");
        await new QueueStore("lasting", player).change((state) => {
          while (enqueue(state, { action: { x: 9999, y: 0 } }, Date.now()) !== undefined);
        });
      },
      await storedMe(page, "lasting"),
    );
    await page.goto(`${page.url()}#c=ANY`);
    await said(page, "Not saved: too many finds are waiting");
  },

  async "the service worker serves a module that its successor has added to the cache"(stage) {
    await stage.cluster.play(huntOf("successor"));
    const page = await visit(stage, await stage.profile(), "/play/successor");
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    const served = await page.evaluate(async () => {
      const name = (await caches.keys()).find((one) => one.startsWith("cairn-play-"));
      await (await caches.open(name)).put("/pages/play-later.js", new Response("export {};"));
      return (await fetch("/pages/play-later.js")).text();
    });
    assert.equal(served, "export {};");
  },
};

export const longTests = {
  async "fourteen quick offline claims all count at ten a minute, on either clock"(stage) {
    const rate = { claims: 10, per_ms: 60000 };
    await Promise.all([
      findOfflineUnderRate(stage, "minute", { rate }),
      findOfflineUnderRate(stage, "own-minute", { rate, timing: "player", claim_ttl_ms: 3600000 }),
    ]);
  },

  async "finds that were made at a lawful speed count although they arrive together"(stage) {
    await stage.cluster.play(stationsOf("speed", { max_speed: 100 }));
    const { context, page } = await phoneIn(stage, "speed", "Gus");
    await listed(page, "S9");
    await context.setOffline(true);
    await claimPin(page, "S0");
    await waiting(page, 1);
    await page.waitForTimeout(2000); // the walk
    await claimPin(page, "S1");
    await waiting(page, 2);
    await claimPin(page, "S9");
    await waiting(page, 3);
    await context.setOffline(false);
    await said(page, "2 of 3 were finds");
    await lateResults(page).getByText("You moved too fast").waitFor();
  },

  async "on a slow network no result hides another, and a find is remembered without a poll"(stage) {
    await stage.cluster.play(huntOf("slow"));
    const context = await stage.profile();
    await context.addInitScript("delete Navigator.prototype.serviceWorker"); // its requests would bypass the routes
    const page = await visit(stage, context, "/play/slow");
    await join(page, "Kim", "TENT");
    await listed(page, "Crane");
    let release;
    const released = new Promise((resolve) => (release = resolve));
    await context.route(/\/claims$/, (route) => released.then(() => route.continue()));
    await context.route(/\/players\//, (route) => route.abort());
    await page.goto(`${page.url().split("#")[0]}#c=WRONG`);
    await page.waitForTimeout(2500); // the player's patience
    await claimPin(page, "Lighthouse");
    await said(page, "The connection is slow");
    release();
    await said(page, "1 of 2 was a find");
    await page.reload();
    await scoreIs(page, "30");
    await openTab(page);
    await page.locator(".is-done", { hasText: "Lighthouse" }).waitFor();
    assert.equal(await page.locator(".treasure", { hasText: "Lighthouse" }).count(), 0);
  },

  async "a proxy's error page drops no find"(stage) {
    await stage.cluster.play(huntOf("proxied"));
    const context = await stage.profile();
    await context.addInitScript("delete Navigator.prototype.serviceWorker"); // its requests would bypass the routes
    const page = await visit(stage, context, "/play/proxied");
    await join(page, "Hal", "TENT");
    for (const status of [200, 403, 404])
      await context.route(/\/claims$/, (route) => route.fulfill({ status, body: "<html>" }), { times: 1 });
    await claimPin(page, "Crane");
    await said(page, "Found: Crane.");
  },

  async "a player without a name or points whose token was replaced keeps the waiting finds"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("renewed"));
    const { context, page } = await phoneIn(stage, "renewed", "Ida");
    const path = `/v1/hunts/renewed/players/${(await storedMe(page, "renewed")).player}`;
    await listed(page, "Crane");
    await context.setOffline(true);
    await claimPin(page, "Crane");
    await waiting(page, 1);
    await home.ask("PUT", `${path}/name`, { name: "" });
    const { token } = await home.ask("PUT", `${path}/token`);
    await context.setOffline(false);
    await poll(page);
    await page.getByText("1 find has not been sent yet").waitFor();
    await page.goto(`${home.url}/play/renewed#t=${token}`);
    await said(page, "Found: Crane.");
  },

  async "the service worker completes a release that an older worker has cached in part"(stage) {
    await stage.cluster.play(huntOf("cached"));
    const { context, page } = await phoneIn(stage, "cached", "Jo");
    await waitUntil("the cached page", () => isCached(page, "/pages/play-store.js"));
    await page.evaluate(async () => {
      await navigator.serviceWorker.ready;
      for (const name of await caches.keys()) await (await caches.open(name)).delete("/pages/play-store.js");
    });
    await page.reload();
    await waitUntil("the missing file", () => isCached(page, "/pages/play-store.js"));
    await context.setOffline(true);
    await page.reload();
    await listed(page, "Crane");
  },
};
