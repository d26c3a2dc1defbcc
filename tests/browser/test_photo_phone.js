/** Photo stations on /play, and the link in a clue. */
import assert from "node:assert/strict";
import { renameSync } from "node:fs";
import { join as joinPath } from "node:path";

import { cachedPaths } from "./harness/map_steps.js";
import { waitUntil } from "./harness/nodes.js";
import { inspectJpeg, sendPhoto, storedPhotos, takePhoto } from "./harness/photo_steps.js";
import { drawing, gpsPhoto, hasMetadata } from "./harness/photos.js";
import { rowOf, show, skip, stationOf } from "./harness/play_steps.js";
import * as steps from "./harness/steps.js";

const { eventually, huntOf, join, openTab, phoneIn, poll, press } = steps;
const { said, scoreIs, sendCode, storedMe, visit, waiting } = steps;

const station = (title, points, more) => ({ id: title.toLowerCase(), title, photo: true, points, ...more });
const [OAK, ELM] = [station("Oak", 1, { hint: "Hug the oldest tree in the park." }), station("Elm", 2)];
const GATE = { id: "gate", title: "Gate", code: "K7QXM2PLRA", points: 4 };
const PRIVACY = "https://school.example/privacy";

const small = (page, seed = 0) => drawing(page, { width: 96, height: 64, seed });
const shows = (scope, text) => scope.getByText(text).first().waitFor();
const printOf = (scope) => scope.getByRole("img", { name: "Your photo" });
const UPLOAD = /\/photos\?treasure=/;

const play = (stage, id, treasures, more) =>
  stage.cluster.play(huntOf(id, { plane: "geo", look: { privacy: PRIVACY }, treasures, ...more }));

/** Returns a list that receives the treasure of each upload that a node has accepted. */
function uploadsOf(context) {
  const uploads = [];
  context.on("response", (one) => UPLOAD.test(one.url()) && one.ok() && uploads.push(one.url().split("=")[1]));
  return uploads;
}

/** How many bodies of photos the browser has stored. */
const bodiesOf = (page) =>
  page.evaluate(async () => {
    const { settled, withQueues } = await import("/pages/play-store.js");
    return (await withQueues((queues) => settled(queues.getAll()))).filter((one) => one instanceof ArrayBuffer).length;
  });

/** The stations for which the browser has stored a copy of a photo. */
const copiesOf = (page) =>
  page.evaluate(async () => {
    const { settled, withQueues } = await import("/pages/play-store.js");
    const keys = await withQueues((queues) => settled(queues.getAllKeys()));
    return keys.filter((key) => key[2] === "sent").map((key) => key[3]);
  });

const hasCopies = (page, ...ids) =>
  waitUntil(`copies of just [${ids}]`, async () => `${await copiesOf(page)}` === `${ids}`);

/** Ends the backoff of an upload. */
const reconnect = (page) =>
  page.evaluate(() => ["offline", "online"].forEach((type) => dispatchEvent(new Event(type))));

/** The path of the player who has sent a station's latest photo, and the seq of its claim. */
async function claimOfPhoto(stage, hunt, id) {
  const { photos } = await stage.cluster.nodes[0].ask("GET", `/v1/hunts/${hunt}/photos`);
  const { player, seq } = photos.find(({ treasure }) => treasure === id);
  return { path: `/v1/hunts/${hunt}/players/${player}`, seq };
}

async function reject(stage, hunt, id, body = {}) {
  const { path, seq } = await claimOfPhoto(stage, hunt, id);
  await stage.cluster.nodes[0].ask("PUT", `${path}/actions/${seq}/void`, body);
}

export const singleNode = true;

export const tests = {
  async "two photos and a code wait offline, across a reload and in two tabs; the code scores first"(stage) {
    const cellar = { id: "cellar", code: "W3HJD9TNCF", requires: ["oak"], points: 8 };
    await play(stage, "offline", [OAK, ELM, GATE, cellar]);
    const { context, page } = await phoneIn(stage, "offline", "Anna");
    await shows(await show(stationOf(page, "Oak")), "Take a photo");
    await waitUntil("the photo code", async () => (await cachedPaths(page)).includes("/pages/words/photo-en.js"));
    await waitUntil("the worker", () => page.evaluate(() => navigator.serviceWorker.controller !== null));
    await context.setOffline(true);
    await sendPhoto(stationOf(page, "Oak"), await small(page, 1));
    const second = await visit(stage, context, "/play/offline");
    await waiting(second, 1); // the camera's shot has needed no second confirmation
    await sendPhoto(stationOf(second, "Elm"), await small(page, 2));
    await sendCode(second, GATE.code);
    await said(second, "Saved.");
    await sendCode(second, cellar.code);
    await waiting(second, 4);
    await page.reload();
    await shows(stationOf(page, "Oak"), "Your photo is sent when you are back online.");
    await printOf(await show(stationOf(page, "Elm"))).waitFor();
    await stage.accessible(page);
    await stage.picture(page, "photo-waiting");

    const uploads = uploadsOf(context);
    await context.setOffline(false);
    for (const tab of [page, second]) {
      const link = { offline: false, latency: 50, downloadThroughput: 12500, uploadThroughput: 12500 };
      await (await context.newCDPSession(tab)).send("Network.emulateNetworkConditions", link);
      await poll(tab);
    }
    await eventually(page, page.locator(".score strong").getByText("15", { exact: true }));
    const { player } = await storedMe(page, "offline");
    const actions = await page.evaluate(async () => (await import("/pages/play-session.js")).game.outbox.queue.list());
    const order = actions.sort((a, b) => a.seq - b.seq).map(({ result }) => `${result.outcome} ${result.treasure}`);
    assert.deepEqual(order, ["found gate", "found oak", "found elm", "found cellar"]);
    assert.deepEqual(uploads, ["oak", "elm"]);
    const rows = (await storedPhotos(stage.cluster, "offline")).map((one) => `${one.player} ${one.treasure}`);
    assert.deepEqual(rows.sort(), [`${player} elm`, `${player} oak`]);
    await waitUntil("no stored bodies", async () => (await bodiesOf(page)) === 0);
  },

  async "a route's photo is rejected, taken again, rejected, and skipped"(stage) {
    const oak = { ...OAK, tries: 2, link: "https://trees.example/oak?a=1" };
    const route = { order: "rotate", stations: ["oak", "elm"] };
    await play(stage, "route", [oak, ELM], { route, photo_days: 7 });
    const page = await visit(stage, await stage.profile({ serviceWorkers: "block" }), "/play/route");
    assert.equal(await page.getByRole("link", { name: "Privacy notice" }).getAttribute("href"), PRIVACY);
    await stage.picture(page, "photo-join");
    await join(page, "Anna", "TENT");
    const { player } = await storedMe(page, "route");
    await play(stage, "route", [oak, ELM], { route: { ...route, starts: { [player]: "oak" } }, photo_days: 7 });
    const card = stationOf(page, "Oak");
    await openTab(page);
    await eventually(page, rowOf(page, "Oak"));
    await shows(await show(card), /The organiser sees your photo.*after 7 days/);
    const links = await card.getByRole("link").evaluateAll((all) => all.map((a) => [a.text, a.href, a.target, a.rel]));
    assert.deepEqual(links, [
      ["Open trees.example ↗", oak.link, "_blank", "noopener noreferrer"],
      ["Privacy notice", PRIVACY, "_blank", "noopener noreferrer"],
    ]);
    assert.equal(await page.getByRole("button", { name: /Skip|I am here/ }).count(), 0);
    await stage.accessible(page);
    await stage.picture(page, "photo-card");

    for (const left of ["1 try left", "No tries are left."]) {
      await sendPhoto(card, await small(page));
      await said(page, "Found: Oak. 1 point!");
      await press(card, "Next station");
      await shows(stationOf(page, "Elm"), "Take a photo");
      await reject(stage, "route", "oak");
      await eventually(page, page.getByRole("alert").getByText("Oak: Photo rejected"));
      await said(page, "Oak: The organiser has rejected your photo.");
      await shows(await show(card), `The organiser has rejected your photo. ${left}`);
      await scoreIs(page, "0");
      await stage.picture(page, `photo-rejected-${left[0]}`);
    }
    assert.equal(await card.locator("input[type=file]").count(), 0);
    await skip(card);
    await sendPhoto(stationOf(page, "Elm"), await small(page));
    await scoreIs(page, "2");
  },

  async "only the sending phone shows its photo with the decision, until it is replaced or its days end"(stage) {
    await play(stage, "kept", [OAK, ELM], { look: { teams: true }, photo_days: 7 });
    const context = await stage.profile({ serviceWorkers: "block" });
    const page = await visit(stage, context, "/play/kept#j=TENT");
    await join(page, "Owls", undefined, { name: "Team name", start: "Start" });
    const { token } = await storedMe(page, "kept");
    const mate = await visit(stage, await stage.profile({ serviceWorkers: "block" }), `/play/kept#t=${token}`);
    await sendPhoto(stationOf(page, "Oak"), await small(page));
    await scoreIs(page, "1");
    // The reply to the second claim is lost, so the phone learns of the rejection before it learns of the find.
    await page.evaluate(() => {
      const { fetch } = window;
      window.fetch = (url, options) =>
        fetch(url, options).then((reply) => (`${options?.body}`.includes('"elm"') ? new Promise(() => {}) : reply));
    });
    await sendPhoto(stationOf(page, "Elm"), await small(page));
    await scoreIs(page, "3");
    await hasCopies(page, "elm", "oak");
    const { path, seq } = await claimOfPhoto(stage, "kept", "oak");
    const bonus = { points: 5, reason: "What a <b>hug</b>!", show_reason: true };
    await stage.cluster.nodes[0].ask("PUT", `${path}/adjustments/photo-${seq}`, bonus);
    await reject(stage, "kept", "elm", { reason: "That is a birch.", show_reason: true });

    await scoreIs(page, "6");
    await page.reload();
    const decisions = {
      Oak: ["+5 bonus from the organiser", bonus.reason],
      Elm: ["Photo rejected", "That is a birch."],
    };
    for (const phone of [page, mate]) {
      await eventually(phone, phone.locator(".score strong").getByText("6", { exact: true }));
      for (const [title, texts] of Object.entries(decisions)) {
        const view = (await show(stationOf(phone, title))).locator("main");
        for (const text of texts) await shows(view, text);
        if (phone === mate) assert.equal(await view.locator("img").count(), 0, title);
        else await waitUntil("the photo", () => printOf(view).evaluate((image) => image.naturalWidth === 96));
      }
    }
    await shows(page, "Does not count");
    await stage.accessible(page);

    await sendPhoto(stationOf(mate, "Elm"), await small(mate, 1));
    await scoreIs(mate, "8");
    await eventually(page, stationOf(page, "Elm").getByText("Your team found this"));
    await hasCopies(page, "oak");
    assert.equal(await printOf(page).count(), 0);

    // The team-mate's phone misses the time in which its photo's replacement counts.
    await reject(stage, "kept", "elm", { reason: "That is an ash.", show_reason: true });
    await eventually(mate, mate.getByText("That is an ash."));
    await hasCopies(mate, "elm");
    await mate.context().setOffline(true);
    await eventually(page, page.getByText("That is an ash."));
    await sendPhoto(stationOf(page, "Elm"), await small(page, 2));
    await scoreIs(page, "8");
    await reject(stage, "kept", "elm", { reason: "That is a fir.", show_reason: true });
    await mate.context().setOffline(false);
    await eventually(mate, mate.getByText("That is a fir."));
    await hasCopies(mate);

    const oak = await show(stationOf(page, "Oak"));
    const reloadAfter = async (days) => {
      await context.clock.setSystemTime(Date.now() + days * 86400000);
      await page.reload();
      await shows(oak, bonus.reason);
    };
    await reloadAfter(6.9);
    await printOf(oak).waitFor();
    await reloadAfter(7);
    await hasCopies(page);
    assert.equal(await printOf(oak).count(), 0);
  },

  async "a large photo arrives upright, small and without its position, from the place where it was taken"(stage) {
    const place = { at: { lat: 52.5, lon: 13.4 }, radius: 30, shown: true };
    await play(stage, "exif", [{ ...OAK, ...place }, ELM]);
    const { context, page } = await phoneIn(stage, "exif", "Anna", { serviceWorkers: "block" });
    const card = stationOf(page, "Oak");
    const unusable = {
      "cannot read HEIC photos": Buffer.from("\0\0\0\x18ftypheic\0\0\0\0mif1heic", "latin1"),
      "is not a photo": Buffer.from("Dear organiser"),
    };
    for (const [sentence, buffer] of Object.entries(unusable)) {
      await takePhoto(card, { name: "IMG.jpg", mimeType: "image/jpeg", buffer });
      await shows(card, sentence);
    }
    await card.getByLabel("Choose a photo").evaluate((input) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([new ArrayBuffer((64 << 20) + 1)], "film.jpg"));
      Object.assign(input, { files: transfer.files }).dispatchEvent(new Event("change"));
    });
    await shows(card, "That file is too large.");

    // As in Firefox with resistFingerprinting.
    await page.evaluate(() => {
      const { prototype } = CanvasRenderingContext2D;
      const { getImageData } = prototype;
      prototype.getImageData = function (...area) {
        prototype.getImageData = getImageData;
        return { data: crypto.getRandomValues(this.getImageData(...area).data) };
      };
    });
    await takePhoto(card, await gpsPhoto(page, { width: 40, height: 30 }));
    await shows(card, "would turn the photo into noise");

    const original = await gpsPhoto(page, { width: 2000, height: 1500, orientation: 6 });
    assert.ok(hasMetadata(original.buffer) && original.buffer.length > 1 << 20);
    await context.setGeolocation({ latitude: 52.5, longitude: 13.4, accuracy: 4 });
    await card.getByLabel("Choose a photo").setInputFiles(original);
    await printOf(card).waitFor();
    await page.getByText("Finding your location").waitFor({ state: "detached" });
    await stage.accessible(page);
    await stage.picture(page, "photo-preview");
    assert.equal(await bodiesOf(page), 0, "a chosen file is queued only once it is confirmed");
    await context.setGeolocation({ latitude: 52.51, longitude: 13.4, accuracy: 5 });
    await press(card, "Send photo");
    await scoreIs(page, "1");
    await sendPhoto(stationOf(page, "Elm"), await drawing(page, { width: 96, height: 64, alpha: 0 }));
    await scoreIs(page, "3");

    const stored = await storedPhotos(stage.cluster, "exif");
    const [oak, elm] = ["oak", "elm"].map((id) => stored.find(({ treasure }) => treasure === id));
    assert.ok(!hasMetadata(oak.body));
    for (const [bytes, pixels, kib] of [
      [oak.photo, 1600, 400],
      [oak.thumbnail, 320, 24],
    ]) {
      const { width, height, red } = await page.evaluate(inspectJpeg, bytes.toString("base64"));
      assert.deepEqual([red, (width / height).toFixed(2)], [["topRight"], "0.75"]);
      assert.ok(height > pixels / 2 && height <= pixels && bytes.length <= kib << 10, `${height}, ${bytes.length}`);
    }
    assert.deepEqual((await page.evaluate(inspectJpeg, elm.photo.toString("base64"))).centre, [255, 255, 255, 255]);
  },

  /** A real expiry takes three minutes: see the long tests. */
  async "an upload holds up no code, and is repeated without a message if its ticket is invalid"(stage) {
    await play(stage, "ticket", [OAK, GATE]);
    const { context, page } = await phoneIn(stage, "ticket", "Anna", { serviceWorkers: "block" });
    const uploads = uploadsOf(context);
    const framesOf = await page.evaluateHandle(() => {
      const texts = new Set();
      new MutationObserver(() => texts.add(document.body.innerText)).observe(document, {
        subtree: true,
        childList: true,
      });
      return texts;
    });
    const held = new Promise((resolve) => page.route(UPLOAD, resolve, { times: 1 }));
    await sendPhoto(stationOf(page, "Oak"), await small(page));
    const upload = await held;
    await shows(stationOf(page, "Oak"), "Uploading…");
    await sendCode(page, GATE.code);
    await scoreIs(page, "4");
    await shows(await show(stationOf(page, "Oak")), "Uploading…");
    await stage.accessible(page);
    await stage.picture(page, "photo-uploading");
    const damage = (route) => {
      const postData = route
        .request()
        .postData()
        .replace(/(?<="photo":"[^"]{20})./, (one) => (one === "1" ? "2" : "1"));
      return route.continue({ postData });
    };
    await page.route("**/claims", damage, { times: 1 });
    await upload.continue();
    await scoreIs(page, "5");
    assert.deepEqual(uploads, ["oak", "oak"]);
    assert.doesNotMatch(await framesOf.evaluate((texts) => [...texts].join()), /Sent later|rejected/);
  },

  async "the 51st waiting photo is refused but not lost, and an erasure deletes them all"(stage) {
    await play(stage, "many", [OAK, ELM]);
    const { context, page } = await phoneIn(stage, "many", "Anna", { serviceWorkers: "block" });
    const [oak, elm] = [stationOf(page, "Oak"), stationOf(page, "Elm")];
    await shows(await show(oak), "Take a photo");
    await context.setOffline(true);
    await sendPhoto(oak, await small(page));
    await page.evaluate(async () => {
      const { readBody, submitPhoto } = await import("/pages/play-photo-lane.js");
      const { outbox } = (await import("/pages/play-session.js")).game;
      const [{ id, action }] = outbox.photos();
      const taken = { body: await readBody(outbox, id), taken_ms: Date.now() };
      await Promise.all(Array.from({ length: 49 }, () => submitPhoto(outbox, { action }, taken)));
    });
    await takePhoto(elm, await small(page));
    await shows(elm, "Not saved: 50 photos are waiting on this phone already.");
    page.once("dialog", (dialog) => dialog.accept());
    await press(await show(oak), "Delete photo");
    await waiting(page, 49);
    await press(await show(elm), "Send photo");
    await waiting(page, 50);
    assert.equal(await bodiesOf(page), 50);
    await hasCopies(page, "elm", "oak");

    await stage.cluster.nodes[0].ask("DELETE", `/v1/hunts/many/players/${(await storedMe(page, "many")).player}`);
    await context.setOffline(false);
    await eventually(page, page.getByText("50 finds that had not been sent were deleted too."));
    await waitUntil("no stored bodies", async () => (await bodiesOf(page)) === 0);
    assert.deepEqual(await copiesOf(page), []);
  },
};

export const longTests = {
  async "a photo whose ticket has expired without a signal is uploaded again"(stage) {
    await play(stage, "expiry", [OAK]);
    const { context, page } = await phoneIn(stage, "expiry", "Anna");
    const uploads = uploadsOf(context);
    await page.route("**/claims", (route) => route.abort());
    await sendPhoto(stationOf(page, "Oak"), await small(page));
    await page.waitForRequest("**/claims");
    await page.waitForTimeout(181000);
    const response = page.waitForResponse("**/claims");
    await page.unrouteAll();
    await poll(page);
    assert.equal((await (await response).json()).results[0].why, "upload");
    await said(page, "Found: Oak. 1 point!");
    assert.deepEqual(uploads, ["oak", "oak"]);
  },

  async "a photo outlasts a store that is down or full and the rate limit, and its station says why it waits"(stage) {
    const [node] = stage.cluster.nodes;
    const setQuota = (photos_mib) => node.ask("PUT", "/v1/hunts/refused/organiser", { players_max: 9, photos_mib });
    const large = ["Ash", "Fir", "Yew"].map((title) => station(title, 10));
    await play(stage, "refused", [OAK, ELM, ...large, station("Box", 4)], { join: { code: "TENT", max: 9 } });
    const { page } = await phoneIn(stage, "refused", "Anna");
    const waits = async (title, sentence) => {
      await sendPhoto(stationOf(page, title), await small(page));
      await shows(stationOf(page, title), sentence);
    };

    const store = joinPath(stage.cluster.folder, "photos");
    renameSync(store, `${store}.away`);
    try {
      await waits("Oak", "The server cannot store photos right now.");
      await stage.picture(page, "photo-down");
    } finally {
      renameSync(`${store}.away`, store);
    }
    await scoreIs(page, "1");

    for (const { title } of large)
      await sendPhoto(stationOf(page, title), await drawing(page, { width: 900, height: 800 }));
    await scoreIs(page, "31");
    await setQuota(1);
    await waitUntil("the usage", async () => {
      const { hunts } = await node.ask("GET", "/v1/usage");
      return Number(hunts.find(({ hunt }) => hunt === "refused").photos) === 4;
    });
    await waits("Elm", "The server has no room for more photos.");
    await setQuota(1024);
    await reconnect(page);
    await scoreIs(page, "33");

    const [{ body }] = (await storedPhotos(stage.cluster, "refused")).sort((a, b) => a.bytes - b.bytes);
    const exhaust = async ([bytes, token]) => {
      const headers = { Authorization: `Bearer ${token}`, "Content-Type": "application/octet-stream" };
      const request = { method: "POST", headers, body: Uint8Array.from(bytes) };
      for (let count = 0; count < 60; count++) await fetch("/v1/hunts/refused/photos?treasure=box", request);
    };
    // The limit recovers within seconds, so the upload is held until it has been reached.
    const held = new Promise((resolve) => page.route(UPLOAD, resolve, { times: 1 }));
    await sendPhoto(stationOf(page, "Box"), await small(page));
    const upload = await held;
    await page.evaluate(exhaust, [[...body], (await storedMe(page, "refused")).token]);
    await upload.continue();
    await shows(stationOf(page, "Box"), "Many photos are being sent");
    await scoreIs(page, "37");
  },

  async "a photo from the wrong place, or one that arrives after the end, is explained"(stage) {
    const hidden = { ...OAK, at: { lat: 52.6, lon: 13.4 }, radius: 30 };
    const shown = station("Ash", 4, { at: { lat: 52.501, lon: 13.4 }, radius: 30, shown: true });
    await play(stage, "ended", [hidden, ELM, shown]);
    const { context, page } = await phoneIn(stage, "ended", "Anna");
    await takePhoto(stationOf(page, "Ash"), await small(page));
    await shows(stationOf(page, "Ash"), "You are still 111 m away. Send the photo when you get there.");
    await takePhoto(stationOf(page, "Oak"), await small(page));
    await shows(page.locator(".late"), "Oak: Your photo does not count: this was not the right place.");
    await context.setOffline(true);
    await sendPhoto(stationOf(page, "Elm"), await small(page));
    await play(stage, "ended", [hidden, ELM, shown], { closes_at: new Date().toISOString() });
    await context.setOffline(false);
    await eventually(page, page.locator(".late").getByText("Elm: Your photo arrived after the hunt had ended"));
    await stage.picture(page, "photo-ended");
  },

  async "without room in storage a photo is sent from memory, and a reload says that it is lost"(stage) {
    await play(stage, "memory", [OAK, ELM]);
    const { context, page } = await phoneIn(stage, "memory", "Anna");
    await page.evaluate(() => {
      const { put } = IDBObjectStore.prototype;
      IDBObjectStore.prototype.put = function (value, key) {
        if (value instanceof ArrayBuffer) throw new DOMException("full", "QuotaExceededError");
        return put.call(this, value, key);
      };
    });
    await sendPhoto(stationOf(page, "Oak"), await small(page));
    await scoreIs(page, "1");
    await context.setOffline(true);
    await sendPhoto(stationOf(page, "Elm"), await small(page));
    await said(page, "This browser cannot store your photo. Keep this page open");
    await page.close();
    await context.setOffline(false);
    const again = await visit(stage, context, "/play/memory");
    await shows(again.locator(".late"), "Elm: This browser could not keep your photo.");
  },

  async "the editor's preview plays a photo station, and uploads nothing"(stage) {
    await play(stage, "draft", [OAK, ELM]);
    const page = await steps.visitAdmin(stage, "/edit/draft/times");
    const uploads = uploadsOf(page.context());
    await press(page, "Preview");
    const phone = page.frameLocator("iframe");
    await sendPhoto(stationOf(phone, "Elm"), await small(page));
    await scoreIs(phone, "2");
    assert.deepEqual(uploads, []);
  },
};
