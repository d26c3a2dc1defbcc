/**
 * The player's main journeys on /play, at real nodes, in the browsers that run.js cannot drive:
 *
 *     tests/browser/journey/isolate node tests/browser/journey/journey.js firefox|webkit
 *
 * CAIRN_SHOTS names a folder for screenshots, and CAIRN_ONLY selects `walk`, `plan`, `photo` or `rally`. Nothing in the
 * page is stubbed: the position comes through the browser's own Geolocation API, and the network is lost by cutting the
 * browser's proxy.
 */
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";

import { Program } from "./driver.js";
import * as firefox from "./firefox.js";
import { Page } from "./page.js";
import { NodeProxy } from "./proxy.js";
import { rallySteps } from "./rally.js";
import { join, openOverview, openStation, sendCode, tap, tapDock } from "./steps.js";
import * as webkit from "./webkit.js";
import { pictureOf, upload } from "../harness/map_steps.js";
import { Cluster, waitUntil } from "../harness/nodes.js";
import { inspectJpeg, storedPhotos } from "../harness/photo_steps.js";
import { gpsPhoto, hasMetadata } from "../harness/photos.js";
import { huntOf, said, scoreIs } from "../harness/steps.js";

/** @typedef {{ lat: number, lon: number }} Place */
/** @typedef {{ url: string, ask: (method: string, path: string) => Promise<any> }} Node */

const SKIPPED = 77;
const FIX_INTERVAL_MS = 1000;

/** @type {Record<string, import("./driver.js").Engine>} */
const ENGINES = { firefox, webkit };

const GATE = { lat: 52.498, lon: 13.4 };
const FOUNTAIN = { lat: 52.5, lon: 13.4 };
const BRIDGE = { lat: 52.502, lon: 13.4 };
const OAK = { lat: 52.504, lon: 13.4 };
const CODES = { cellar: "K7QXM2PLRA", tower: "WT4C93HNKX", chapel: "R8DN5VYEHB", stable: "M3FZ6TGJ9U" };

/** The points are powers of two, so a score tells exactly which treasures were counted. */
const HUNT = huntOf("park", {
  plane: "geo",
  treasures: [
    { id: "fountain", at: FOUNTAIN, radius: 30, points: 1, hint: "Where the water dances", shown: true },
    { id: "cellar", code: CODES.cellar, points: 2 },
    { id: "tower", code: CODES.tower, points: 4 },
    { id: "bridge", at: BRIDGE, radius: 30, points: 8, hint: "Three arches, one troll" },
    { id: "oak", at: OAK, radius: 30, points: 16, hint: "Older than the town", shown: true },
    { id: "chapel", code: CODES.chapel, points: 32 },
    { id: "stable", code: CODES.stable, points: 64 },
  ],
});

/** A browser with a satellite receiver, which reports a fix every second, and the player's actions on it. */
class Phone {
  /**
   * @param {string} name
   * @param {import("./driver.js").Driver} driver
   */
  constructor(name, driver) {
    this.name = name;
    this.driver = driver;
    this.page = new Page(driver);
    this.place = GATE;
    // If this keeps failing, walkTo() times out.
    setInterval(() => this.reportFix().catch(console.log), FIX_INTERVAL_MS);
  }

  reportFix() {
    return this.driver.setPosition({ latitude: this.place.lat, longitude: this.place.lon, accuracy: 5 });
  }

  /**
   * Resolves once the page's watches have received the new position.
   *
   * @param {Place} place
   */
  async walkTo(place) {
    this.place = place;
    await this.page.evaluate(
      ({ lat, lon }) =>
        new Promise((resolve, reject) => {
          const watch = navigator.geolocation.watchPosition(
            ({ coords }) => {
              if (coords.latitude !== lat || coords.longitude !== lon) return;
              navigator.geolocation.clearWatch(watch);
              resolve(true);
            },
            (error) => reject(new Error(error.message)),
          );
        }),
      place,
    );
  }

  /** @param {Place} place */
  async claimAt(place) {
    await this.walkTo(place);
    await tapDock(this.page, "I am here");
  }

  /** @param {string} name */
  async screenshot(name) {
    const folder = process.env.CAIRN_SHOTS;
    if (folder === undefined) return;
    await this.page.evaluate(() => {
      for (const one of document.getAnimations()) if (one.effect?.getTiming().iterations !== Infinity) one.finish();
      return new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    });
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${folder}/journey-${this.name}-${name}.png`, await this.driver.screenshot(), "base64");
  }
}

/**
 * @param {Page} page
 * @param {Node} node
 * @param {number} score
 */
async function expectScore(page, node, score) {
  await scoreIs(page, String(score));
  const entries = await waitUntil(`the score ${score} on the leaderboard`, async () => {
    const board = await node.ask("GET", `/v1/hunts/${HUNT.hunt}/leaderboard`);
    return board.entries[0]?.score === String(score) && board.entries;
  });
  assert.equal(entries.length, 1);
  assert.equal(entries[0].name, "Anna");
}

/**
 * @param {Phone} phone
 * @param {Node} node
 * @param {NodeProxy} proxy
 */
function stepsOf(phone, node, proxy) {
  const { driver, page } = phone;
  const link = `${node.url}/play/${HUNT.hunt}`;
  return {
    async "open the link"() {
      await driver.goto(link);
      await page.getByLabel("Your name").waitFor();
    },
    async join() {
      await join(page);
      await page.locator(".overview").getByText("0 of 7 found").waitFor();
    },
    async "follow the arrow"() {
      await openStation(page, "Where the water dances");
      // WebKit does not tell a page that it has the permission.
      if (phone.name === "webkit") await tap(page, "Show the way");
      await page.locator(".guide-way").getByText("222 m").waitFor();
      const height = await page.evaluate(() => document.querySelector(".arrow")?.getBoundingClientRect().height);
      assert.ok(height > 150, `the arrow is ${height} pixels high`);
    },
    async "find by position"() {
      await phone.claimAt(FOUNTAIN);
      await said(page, "Found: Fountain");
      await page.locator(".verdict .gain").getByText("+1").waitFor();
    },
    async "find by typed code"() {
      await sendCode(page, CODES.cellar);
      await said(page, "Found: Cellar");
    },
    async "find by scanned card"() {
      await driver.goto(`${link}#c=${CODES.tower}`);
      await said(page, "Found: Tower");
      await expectScore(page, node, 7);
    },
    async "find without a network"() {
      await waitUntil("the service worker", () => page.evaluate(() => navigator.serviceWorker.controller !== null));
      await proxy.stop();
      await openStation(page, "Three arches");
      await phone.claimAt(BRIDGE);
      await page.getByText("1 find to send").waitFor();
      await sendCode(page, CODES.chapel);
      await page.getByText("2 finds to send").waitFor();
    },
    async "reload without a network"() {
      await driver.reload();
      await page.getByText("2 finds to send").waitFor();
      await openStation(page, "Older than the town");
      await phone.claimAt(OAK);
      await page.getByText("3 finds to send").waitFor();
      await expectScore(page, node, 7);
    },
    async "deliver the finds"() {
      await proxy.start();
      await expectScore(page, node, 63);
      await waitUntil("an empty queue", () => page.evaluate(() => !/finds? to send/.test(document.body.innerText)));
      await openOverview(page);
      await page.getByText("6 of 7 found").waitFor();
    },
    async "leave the page while it writes to its queue"() {
      await page.evaluate(async () => {
        const { withQueues } = await import(new URL("/pages/play-store.js", location.href).href);
        const readOn = (/** @type {IDBObjectStore} */ queues) => (queues.count().onsuccess = () => readOn(queues));
        await new Promise((begun) => withQueues(async (/** @type {any} */ one) => begun(readOn(one))).catch(() => {}));
      });
      await driver.goto(`${node.url}/`);
      await driver.goto(`${link}#c=${CODES.tower}`);
      await said(page, "You already have this one.");
    },
    async "continue in a second tab"() {
      await driver.openTab();
      await driver.goto(`${link}#c=${CODES.stable}`);
      await said(page, "Found: Stable");
      await expectScore(page, node, 127);
    },
  };
}

/**
 * The editor runs /play in a frame without a URL, which each engine must allow under the security policy.
 *
 * @param {Phone} phone
 * @param {Node} node
 * @param {string} token the administrator's
 */
async function previewInEditor({ driver, page }, node, token) {
  const shows = (/** @type {string} */ text) =>
    waitUntil(text, () =>
      page.evaluate((text) => document.querySelector("iframe")?.contentDocument?.body?.innerText.includes(text), text),
    );
  await page.evaluate((token) => sessionStorage.setItem("cairn-admin-token", token), token);
  await driver.goto(`${node.url}/admin#/edit/${HUNT.hunt}/times`);
  await page.getByRole("button", { name: "Preview" }).tap();
  await shows("0 of 7 found");
  await page.evaluate(() => {
    const select = /** @type {HTMLSelectElement} */ (document.querySelector("#preview-place"));
    select.value = "bridge";
    select.dispatchEvent(new Event("change"));
    const rows = [...frames[0].document.querySelectorAll(".rows button")];
    /** @type {any} */ (rows.find((row) => row.textContent?.includes("Three arches"))).click();
  });
  await shows("Find this place");
  await page.evaluate(() => /** @type {any} */ (frames[0].document.querySelector(".dock .main")).click());
  await shows("Found: Bridge");
  const keys = await page.evaluate(() => Object.keys(localStorage));
  assert.ok(!keys.some((/** @type {string} */ key) => key.includes("srcdoc")), `the frame has stored ${keys}`);
}

/**
 * @param {Phone} phone
 * @param {Cluster} cluster
 */
function planSteps({ driver, page }, cluster) {
  const picture = pictureOf("plan");
  const map = {
    picture: picture.sha,
    bounds: [
      { x: 0, y: 0 },
      { x: 1000, y: 1000 },
    ],
  };
  const well = { id: "well", at: { x: 500, y: 500 }, radius: 50, hint: "In the middle of the island", points: 3 };
  return {
    async "set the marker on a plan"() {
      await cluster.play(huntOf("island", { map, treasures: [well] }));
      await upload(cluster, "island", picture);
      await driver.goto(`${cluster.nodes[0].url}/play/island`);
      await join(page);
      await page.locator(".leaflet-image-layer").waitFor();
      await page.locator(".map-canvas").tap();
      await page.locator(".map-me").waitFor();
    },
    async "search at the marker"() {
      await tapDock(page, "Search here");
      await scoreIs(page, "3");
    },
  };
}

/**
 * Each browser has its own JPEG encoder, and its own way with the EXIF orientation.
 *
 * @param {Phone} phone
 * @param {Cluster} cluster
 */
async function sendPhoto({ driver, page }, cluster) {
  await cluster.play(huntOf("safari", { plane: "geo", treasures: [{ id: "face", photo: true, points: 7 }] }));
  await driver.goto(`${cluster.nodes[0].url}/play/safari`);
  await join(page);
  const { buffer } = await gpsPhoto(page, { width: 2000, height: 1500, orientation: 6 });
  await page.getByLabel("Take a photo").waitFor();
  await page.evaluate((base64) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([Uint8Array.from(atob(base64), (one) => one.charCodeAt(0))], "IMG.jpg"));
    const input = /** @type {HTMLInputElement} */ (document.querySelector("input[capture]"));
    Object.assign(input, { files: transfer.files }).dispatchEvent(new Event("change"));
  }, buffer.toString("base64"));
  await scoreIs(page, "7");
  await waitUntil("the phone's copy of the photo", () =>
    page.evaluate(() => /** @type {HTMLImageElement | null} */ (document.querySelector(".print img"))?.naturalWidth),
  );
  const [{ body, photo }] = await storedPhotos(cluster, "safari");
  const { width, height, red } = await page.evaluate(inspectJpeg, photo.toString("base64"));
  assert.deepEqual([hasMetadata(body), red, (width / height).toFixed(2)], [false, ["topRight"], "0.75"]);
  assert.ok(height <= 1600 && photo.length <= 400 << 10, `${height} pixels, ${photo.length} bytes`);
}

/**
 * @param {Phone} phone
 * @param {Record<string, () => Promise<void>>} steps
 */
async function runSteps(phone, steps) {
  for (const [index, [name, step]] of Object.entries(steps).entries()) {
    const began = Date.now();
    try {
      await step();
      const errors = [...new Set(phone.driver.errors())];
      assert.equal(errors.length, 0, `uncaught errors or policy violations:\n${errors.join("\n")}`);
    } catch (error) {
      console.log([`FAILED  ${name}`, ...new Set(phone.driver.errors())].join("\n"));
      console.log("The page shows:", await phone.page.evaluate(() => document.body.innerText).catch(String));
      await phone.screenshot("failed").catch(console.log);
      throw error;
    }
    await phone.screenshot(`${index + 1}-${name.replaceAll(" ", "-")}`);
    console.log(`ok      ${name} (${Date.now() - began} ms)`);
  }
}

/**
 * @param {string} name
 * @returns {Promise<number>} the exit code
 */
async function main(name) {
  const engine = ENGINES[name];
  if (engine === undefined || process.env.CAIRN_ISOLATED === undefined) {
    console.log("usage: tests/browser/journey/isolate node tests/browser/journey/journey.js firefox|webkit");
    return 2;
  }
  const missing = engine.missing();
  if (missing !== undefined) {
    console.log(`skipped: ${missing} is missing (./dev soak browsers installs it)`);
    return SKIPPED;
  }
  try {
    const cluster = await Cluster.start();
    await cluster.play(HUNT);
    const proxy = new NodeProxy(cluster.nodes);
    await proxy.start();
    const phone = new Phone(name, await engine.launch(proxy.address));
    await phone.reportFix();
    console.log(name, phone.driver.version);
    const walk = {
      ...stepsOf(phone, cluster.nodes[0], proxy),
      "preview the hunt in the editor": () => previewInEditor(phone, cluster.nodes[0], cluster.token),
    };
    const rally = await rallySteps(phone.page, cluster, proxy);
    const plan = planSteps(phone, cluster);
    const photo = { "send a photo": () => sendPhoto(phone, cluster) };
    const parts = Object.entries({ walk, plan, photo, rally }).filter(
      ([part]) => part === (process.env.CAIRN_ONLY ?? part),
    );
    await runSteps(phone, Object.assign({}, ...parts.map(([, steps]) => steps)));
    return 0;
  } catch (error) {
    for (const { path, output } of Program.all) console.log(`Output of ${path}:\n${output}`);
    console.log(error instanceof Error ? error.stack : error);
    return 1;
  }
}

process.exit(await main(process.argv[2]));
