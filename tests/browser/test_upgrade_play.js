/** Phones, links and cards of release 0.5.0, whose /play was another page, through a rolling upgrade to this build. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import * as earlier from "./harness/earlier_steps.js";
import { pointOf } from "./harness/map_steps.js";
import { Cluster as BaseCluster, waitUntil } from "./harness/nodes.js";
import { storedPhotos } from "./harness/photo_steps.js";
import { drawing } from "./harness/photos.js";
import { answer, rowOf, showResult, showVoucher, stationOf } from "./harness/play_steps.js";
import { withProxy } from "./harness/proxies.js";
import { allowTakeover, isControlled, replaceWorker } from "./harness/service_worker.js";
import {
  eventually,
  huntOf,
  join,
  openTab,
  poll,
  press,
  said,
  scoreIs,
  sendCode,
  visitAdmin,
  waiting,
} from "./harness/steps.js";

export const Cluster = { start: (options) => BaseCluster.start({ ...options, hasPhotos: true }) };

/** The points are powers of two, so a score tells exactly which claims were counted. */
const CUP = { id: "cup", code: "C9PV4XK2TM", supply: 1, voucher: true, points: 1 };
const OAK = { id: "oak", title: "Oak", question: "Which tree has acorns?", answers: ["oak"], points: 2 };
const GATE = { id: "gate", code: "K7QXM2PLRA", points: 4 };
const FACE = { id: "face", title: "Face", photo: true, points: 8 };
const GYM = { id: "gym", title: "Gym", question: "How many hoops?", answers: ["6"], scan: "GYM4K7QX", points: 16 };
const FROG = { id: "frog", code: "W3HJD9TNCF", points: 32 };
const CRANE = { id: "crane", at: { x: 0, y: 0 }, radius: 10, shown: true, points: 64 };

const RALLY = huntOf("rally", { plane: "geo", look: { teams: true }, treasures: [CUP, OAK, GATE, FACE, GYM, FROG] });
/** At first these have neither a place nor a photo station, so /play loads the code for neither. */
const harbour = (...more) => huntOf("harbour", { treasures: [GATE, FROG, ...more] });
const garden = (...more) => huntOf("garden", { treasures: [GATE, FROG, ...more] });

const API = "**/v1/**";
const NO_WORKER = { serviceWorkers: "block" };

/** Opens the URL on a new phone. `page.loads` counts the times that it has loaded the page. */
async function phoneAt(stage, url, options) {
  const page = await (await stage.profile({ reducedMotion: "reduce", ...options })).newPage();
  page.loads = 0;
  page.on("load", () => page.loads++);
  await page.goto(url);
  return page;
}

/** The service worker's requests ignore a context that is offline, so the proxy has to drop them. */
async function reloadOffline(page, proxy) {
  proxy.down = true;
  await page.reload();
  await waiting(page, 3);
  proxy.down = false;
}

/** The team wins a voucher, loses its connection, and queues an answer, a code and a photo. */
async function queueOnEarlierPage(page) {
  await sendCode(page, CUP.code);
  await eventually(page, page.locator(".voucher-code"));
  const voucher = await page.locator(".voucher-code").textContent();
  await isControlled(page);
  await page.context().route(API, (route) => route.abort());
  await earlier.answer(earlier.cardOf(page, "Oak"), "oak");
  await waiting(page, 1);
  await sendCode(page, GATE.code);
  await waiting(page, 2);
  await earlier.sendPhoto(earlier.cardOf(page, "Face"), await drawing(page, { width: 64, height: 48 }));
  await waiting(page, 3);
  return voucher;
}

/** Those nodes check no names, and report neither the points of each find nor the organiser's decisions. */
async function playAtEarlierNodes(page) {
  const check = page.waitForResponse("**/name-check");
  await join(page, "Anna", "TENT");
  assert.equal((await check).ok(), false);
  await sendCode(page, FROG.code);
  await page.locator(".verdict .gain").getByText("+32").waitFor();
  await scoreIs(page, "32");
  await openTab(page);
  await rowOf(page, "Frog").and(page.locator(".is-done")).waitFor();
  await openTab(page, "Ranking");
  await eventually(page, page.getByText("Rank 1 of 2"));
}

/** A reload would mix the modules of two releases, and leave the page blank. */
async function stayWhileNodesDiffer(page, cluster) {
  await cluster.play(garden(FACE));
  await eventually(page, page.getByRole("button", { name: "Reload the page for photos" }));
  await sendCode(page, GATE.code);
  await scoreIs(page, "4");
  assert.equal(page.loads, 1);
}

/** Runs in an earlier page that has its own English texts: those that this build's French tables lack. */
async function missingTexts() {
  const keysOf = async (table) =>
    Object.keys((await import(new URL(`../pages/words/${table}.js`, location.href))).default);
  const missing = [];
  for (const table of ["play", "photo"]) {
    const kept = await keysOf(`${table}-fr`);
    missing.push(...(await keysOf(`${table}-en`)).filter((key) => !kept.includes(key)));
  }
  return missing;
}

/** The earlier worker does not know the new page's modules, so it must keep the earlier page until it is replaced. */
async function keepQueueThroughReloads(page, proxy, requests) {
  // Each change of language makes the worker renew its cache.
  requests.length = 0;
  await earlier.switchLanguage(page, "Français", "fr");
  assert.deepEqual(await page.evaluate(missingTexts), []);
  await earlier.switchLanguage(page, "English", "en");
  await waitUntil("a renewal", () => requests.includes("/pages/play.html"));
  await page.context().serviceWorkers()[0].evaluate("renewal.catch(() => {})");
  await reloadOffline(page, proxy);
  await earlier.isEarlierPage(page);
  await replaceWorker(page);
  await reloadOffline(page, proxy);
  await earlier.isCurrentPage(page);
}

async function deliverOnce(page, cluster, player) {
  const seqs = new Set();
  page.on("request", (request) => {
    if (request.url().endsWith("/claims")) for (const { seq } of request.postDataJSON().claims) seqs.add(seq);
  });
  await page.context().unrouteAll();
  await poll(page);
  await scoreIs(page, "15");
  await page.getByText(/ to send$/).waitFor({ state: "detached" });
  const stored = await cluster.nodes[0].ask("GET", `/v1/hunts/rally/players/${player}?consistent=true`);
  assert.deepEqual([stored.found.sort(), seqs.size], [["face", "gate", "oak"], 3]);
  assert.equal((await storedPhotos(cluster, "rally")).length, 1);
}

async function redeem(stage, page, voucher) {
  assert.equal((await showVoucher(page)).code, voucher);
  await said(await visitAdmin(stage, `/hunt/rally/winners/${voucher}`), "Valid voucher");
}

async function scanCards(page, base, card) {
  await page.goto(`${base}/play/rally#t=${card.token}&e=${card.code}`);
  await scoreIs(page, "15");
  await page.goto(`${base}/play/rally#q=${GYM.scan}`);
  await page.getByText(GYM.question).waitFor();
  await answer(stationOf(page, "Gym"), "6");
  await scoreIs(page, "31");
  await page.goto(`${base}/play/rally#c=${FROG.code}`);
  await scoreIs(page, "63");
}

/** The cached page needs its photo module for the second poster, and so moves to the new page with the join code. */
async function scanPosters(page, base) {
  await page.goto(`${base}/play/harbour#j=TENT&guest=1`);
  await page.getByRole("button", { name: "Change name" }).waitFor();
  await earlier.isEarlierPage(page);
  await page.goto(`${base}/play/rally#j=TENT`);
  await earlier.isCurrentPage(page);
  assert.equal(await page.getByLabel("Hunt code").count(), 0, "the poster's join code is lost");
  await join(page, "Foxes", undefined, { name: "Team name", start: "Start" });
  assert.equal(page.loads, 3);
}

async function claimOnNewMap(page, cluster) {
  await cluster.play(harbour(CRANE));
  await eventually(page, page.locator(".map-pin"));
  await page.getByRole("application").evaluate((map) => map.scrollIntoView({ block: "center" }));
  const { x, y } = await pointOf(page.locator(".map-mark"));
  await page.touchscreen.tap(x, y);
  await scoreIs(page, "64");
  await earlier.isEarlierPage(page);
}

async function openTransferLink(page, link) {
  page.once("dialog", (dialog) => dialog.accept());
  await page.goto(link);
  await scoreIs(page, "64");
}

async function reachResult(page, rank) {
  await earlier.isCurrentPage(page);
  await (await showResult(page)).getByText(rank).waitFor();
  assert.equal(page.loads, 2);
}

async function endHunts(cluster, bare, tab) {
  // Without a signal, the earlier page stays, and asks for its result again after the next poll.
  await bare.route("**/pages/**", (route) => route.abort());
  const closes_at = new Date().toISOString();
  const closed = Promise.all([harbour(CRANE), garden(FACE)].map((hunt) => cluster.play({ ...hunt, closes_at })));
  const failed = bare.waitForEvent("requestfailed", (request) => request.url().includes("/pages/"));
  await Promise.all([failed, closed.then(() => poll(bare))]);
  await bare.unrouteAll();
  await Promise.all([bare, tab].map(poll));
  await reachResult(bare, "Rank 1 of 1");
  await reachResult(tab, /^Rank 1 of /);
}

export const upgradeTests = {
  async "links and cards still work, queues are delivered once, and open and cached pages play to the end"(stage) {
    const { cluster } = stage;
    const [first, ...others] = cluster.nodes;
    await Promise.all([RALLY, harbour(), garden()].map((hunt) => cluster.play(hunt)));
    const { player } = await first.ask("POST", "/v1/hunts/rally/join", { key: randomUUID(), name: "Owls" });
    const card = await first.ask("PUT", `/v1/hunts/rally/players/${player}/token`);
    const requests = [];
    let turn = 0;
    const mounts = {
      "/cairn": (path) => requests.push(path) && others[0],
      "/new-pages": (path) => (path.startsWith("/v1/") ? others[0] : first),
      // The requests that lead to a reload reach the first node to be upgraded.
      "/in-turn": (path) => (/play(-photo\.js|-outdated\.js|\.html)$/.test(path) ? first : cluster.nodes[turn++ % 2]),
    };
    await withProxy(stage, mounts, async (proxy) => {
      const base = `${proxy.url}/cairn`;
      const team = await phoneAt(stage, `${base}/play/rally#t=${card.token}&e=${card.code}`);
      const voucher = await queueOnEarlierPage(team);
      const [tab, visitor] = await Promise.all([0, 1].map(() => phoneAt(stage, `${base}/play/harbour`)));
      await join(tab, "Anna", "TENT");
      await press(tab, "Continue on another phone or browser");
      const transfer = new URL(await tab.getByLabel("Your personal link", { exact: true }).inputValue());
      await Promise.all([tab, visitor].map(isControlled));
      const bare = await phoneAt(stage, `${proxy.url}/in-turn/play/garden`, NO_WORKER);
      await join(bare, "Ben", "TENT");

      await cluster.upgrade(first);
      const fresh = await phoneAt(stage, `${proxy.url}/new-pages/play/harbour`, NO_WORKER);
      await Promise.all([playAtEarlierNodes(fresh), stayWhileNodesDiffer(bare, cluster)]);

      for (const node of others) await cluster.upgrade(node);
      await keepQueueThroughReloads(team, proxy, requests);
      await deliverOnce(team, cluster, player);
      await redeem(stage, team, voucher);
      await Promise.all([visitor, tab].map(allowTakeover));
      await scanPosters(visitor, base);
      await claimOnNewMap(tab, cluster);
      await openTransferLink(fresh, `${proxy.url}/new-pages/play/harbour${transfer.hash}`);
      await scanCards(fresh, `${proxy.url}/new-pages`, card);
      await endHunts(cluster, bare, tab);
    });
  },
};
