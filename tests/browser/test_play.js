/** A player with a phone in the park. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join as pathOf } from "node:path";

import { programOf, waitUntil } from "./harness/nodes.js";
import { claimPin } from "./harness/plan_steps.js";
import { claimHere, next, rowOf, show, stationOf } from "./harness/play_steps.js";
import { join, openTab, press, said, sendCode } from "./harness/steps.js";

const PARK = `
hunt: park
title: Park
plane: geo
join: { code: HAFEN, max: 50 }
treasures:
  - { id: fountain, at: { lat: 52.5, lon: 13.4 }, radius: 30, points: 10, hint: Where the water dances, shown: true }
  - { id: old-bridge, at: { lat: 52.502, lon: 13.4 }, radius: 30, points: 20, hint: "Three arches, <i>one troll</i>" }
  - { id: golden-frog, at: { lat: 52.504, lon: 13.4 }, radius: 30, points: 100, supply: 1, hint: Only one can have it }
`;

const QUAY = `
hunt: quay
title: Old quay
plane: flat
join: { code: ANKER, max: 50 }
treasures:
  - { id: crane, at: { x: 0, y: 0 }, radius: 40, points: 10, hint: It lifts no more, shown: true }
  - { id: lighthouse, at: { x: 900, y: 500 }, radius: 40, points: 30, hint: Blinks twice, shown: true }
  - { id: cellar, code: K7QXM2PLRA, points: 50 }
  - { id: tower, code: WT4C93HNKX, points: 70 }
`;

function moveTo(context, latitude) {
  return context.setGeolocation({ latitude, longitude: 13.4, accuracy: 5 });
}

const GERMAN = { name: "Dein Name", code: "Code der Schatzsuche", start: "Los geht’s" };

/** Storage that is gone is as if no receipt had ever come: all are asked for again. */
function loseProof(page) {
  return page.evaluate(
    () =>
      new Promise((resolve, reject) => {
        const request = indexedDB.deleteDatabase("cairn-proof");
        request.onsuccess = resolve;
        request.onerror = reject;
      }),
  );
}

/** Without an event, as Safari does it: the page notices when it needs its queue the next time. */
function closeStorage(page) {
  return page.evaluate(() => {
    const { transaction } = IDBDatabase.prototype;
    IDBDatabase.prototype.transaction = function (...how) {
      if (this.name === "cairn-queue") {
        IDBDatabase.prototype.transaction = transaction;
        this.close();
      }
      return transaction.apply(this, how);
    };
  });
}

/** What `cairnctl verify` says of the file that the page saves, beside the hunt's list. */
async function verifySaved(cluster, page) {
  const lists = await waitUntil("the prize in every node's list", async () => {
    const texts = await Promise.all(cluster.nodes.map((node) => node.read("/v1/hunts/park/proof")));
    return texts.every((text) => text.startsWith("won golden-frog 1 ")) && texts;
  });
  const saved = await waitUntil("three receipts and a checkpoint in the file", async () => {
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("button", { name: "Save proof of my finds" }).tap(),
    ]);
    assert.equal(download.suggestedFilename(), "park-proof.txt");
    const path = await download.path();
    return readFileSync(path, "utf8").split("\n— ").length === 5 && path;
  });
  const list = pathOf(cluster.folder, "park.proof");
  writeFileSync(list, lists[0]);
  const key = (await cluster.nodes[0].read("/v1/hunts/park/proof/key")).trim();
  const program = programOf("cairnctl");
  const verify = (...files) => execFileSync(program, ["verify", ...files, "--key", key], { encoding: "utf8" });
  verify(saved);
  return verify(saved, list);
}

export const tests = {
  async "a player joins, finds, loses the network, finds again, and wins though a node dies"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(PARK);
    const context = await stage.profile();
    const page = await context.newPage();

    await page.goto(`${home.url}/play/park`);
    await page.getByRole("heading", { name: "Join the hunt" }).waitFor();
    await stage.picture(page, "play-join");
    await stage.accessible(page);
    await join(page, "Anna", "HAFEN");
    await press(await show(stationOf(page, "Fountain")), "I am here");
    await said(page, "Found: Fountain. 10 points!");
    await next(stationOf(page, "Fountain"));
    await press(page, "See 2 clues");
    await page.getByText("Three arches, <i>one troll</i>").waitFor(); // text is text
    await stage.picture(page, "play");
    await stage.accessible(page);

    await page.evaluate(() => navigator.serviceWorker.ready);
    await context.setOffline(true);
    await moveTo(context, 52.502);
    await claimHere(page);
    await said(page, "Saved.");
    await page.reload();
    await page.getByText("1 find to send").waitFor();
    await stage.picture(page, "play-offline");

    // Who has the same id in another hunt has other claims there.
    await page.evaluate(() => {
      localStorage.setItem("cairn-play-quay-me", localStorage.getItem("cairn-play-park-me"));
    });
    const other = await context.newPage();
    await other.goto(`${home.url}/play/quay`);
    await other.locator(".connection", { hasText: "No signal", hasNotText: "to send" }).waitFor();
    await other.close();
    await context.setOffline(false);
    await said(page, "Found: Old bridge. 20 points!");

    await stage.cluster.kill(home);
    await moveTo(context, 52.504);
    await claimHere(page);
    await said(page, "Won: Golden frog!");
    assert.equal(await page.locator(".score strong").textContent(), "130");
    await stage.cluster.restart(home);

    await openTab(page, "More");
    await page.getByRole("button", { name: "Save proof of my finds" }).waitFor();
    await loseProof(page);
    const told = await verifySaved(stage.cluster, page);
    for (const find of ["fountain", "old-bridge", "golden-frog"])
      assert.match(told, new RegExp(`a receipt for ${find}, which agrees with the list`));
    assert.match(told, /the list still begins with the 1 line of this checkpoint/);
  },

  async "a flat hunt is played on its plan, by touch or by the list, in German, without storage"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(QUAY);
    const context = await stage.profile({ locale: "de-DE", serviceWorkers: "block" });
    const page = await context.newPage();
    await page.goto(`${home.url}/play/quay`);
    await join(page, "Ben", "ANKER", GERMAN);
    await openTab(page, "Karte");
    const plan = page.getByRole("application", { name: "Karte" });
    const { width, height } = await plan.boundingBox();
    await plan.tap({ position: { x: width / 2, y: height / 2 } });
    await plan.locator(".map-me .emblem").waitFor();
    assert.equal(await page.getByRole("status").textContent(), "", "a tap alone is no claim");
    await press(page, "Hier suchen");
    await said(page, "Hier ist nichts");
    await stage.picture(page, "play-plan");
    await stage.accessible(page);
    const crane = await plan.locator(".map-mark", { hasText: "Crane" }).locator(".map-pin").boundingBox();
    await page.touchscreen.tap(crane.x + crane.width / 2, crane.y + crane.height / 2);
    await press(page, "Hier suchen");
    await said(page, "Gefunden: Crane.");
    await closeStorage(page);
    await press(await show(stationOf(page, "Lighthouse")), "Hier suchen");
    await said(page, "Gefunden: Lighthouse.");

    await page.evaluate(() => {
      IDBFactory.prototype.open = () => {
        throw new DOMException("no storage", "UnknownError");
      };
    });
    await sendCode(page, "K7QXM2PLRA");
    await said(page, "Gefunden: Cellar.");
    await context.setOffline(true);
    await sendCode(page, "WT4C93HNKX");
    await said(page, "Lass die Seite offen");
    await stage.picture(page, "play-no-storage");
    await context.setOffline(false);
    await said(page, "Gefunden: Tower.");
  },

  async "a card's code is scanned before joining, another one is typed, and a pause loses nothing"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(QUAY);
    const page = await (await stage.profile({ serviceWorkers: "block" })).newPage();
    await page.goto(`${home.url}/play/quay#c=K7QXM2PLRA`);
    await join(page, "Dana", "anker");
    await said(page, "Found: Cellar. 50 points!");
    await next(stationOf(page, "Cellar"));
    const unnamed = rowOf(page, "A station with a code, and no hint").getByRole("button");
    await unnamed.waitFor();
    assert.doesNotMatch(await page.content(), /tower/i, "an id gives its place away");
    await unnamed.tap();
    await page.locator(".task").getByText("A station with a code, and no hint").waitFor();
    assert.doesNotMatch(await page.content(), /tower/i, "an id gives its place away");
    assert.equal(new URL(page.url()).hash, "");
    await press(page, "Type a code");
    await page.getByLabel("Station code").fill("wt4c 93hn kx");
    await stage.picture(page, "play-code");
    await stage.accessible(page);
    await page.getByRole("button", { name: "Send" }).tap();
    await said(page, "Found: Tower. 70 points!");

    // A poll during the pause empties the list, so the claim is made before it, and sent during it.
    await page.context().setOffline(true);
    await claimPin(page, "Crane");
    await page.getByText("1 find to send").waitFor();
    await home.ask("PUT", "/v1/hunts/quay/pause", {});
    const rejected = page.waitForResponse(
      async (response) => response.url().endsWith("/claims") && (await response.text()).includes('"paused"'),
    );
    await page.context().setOffline(false);
    await rejected;
    await page.getByText("The hunt is paused.").waitFor();
    await page.getByText("1 find to send").waitFor();
    await home.ask("DELETE", "/v1/hunts/quay/pause");
    await said(page, "Found: Crane.");

    // Somebody else's link asks first, and playwright says no.
    const { token } = await home.ask("POST", "/v1/hunts/quay/join", { key: "A".repeat(22), name: "Rival" });
    const asked = page.waitForEvent("dialog").then((dialog) => dialog.dismiss());
    await page.goto(`${home.url}/play/quay#t=${token}`);
    await asked;
    await claimPin(page, "Lighthouse");
    await said(page, "Found: Lighthouse.");
  },

  async "a link of the organiser's takes a player to another phone, and the old one is out"(stage) {
    const [home, other] = stage.cluster.nodes;
    await stage.cluster.play(PARK);
    const old = await (await stage.profile({ serviceWorkers: "block" })).newPage();
    await old.goto(`${home.url}/play/park`);
    await join(old, "Cleo", "hafen");
    await press(await show(stationOf(old, "Fountain")), "I am here");
    await said(old, "Found: Fountain.");

    const { player } = await old.evaluate(() => JSON.parse(localStorage.getItem("cairn-play-park-me")));
    await old.context().setOffline(true); // or a poll might notice the new token first
    const { token } = await home.ask("PUT", `/v1/hunts/park/players/${player}/token`);
    const fresh = await (await stage.profile({ serviceWorkers: "block" })).newPage();
    const held = new Promise((resolve) => void fresh.route(/consistent=true/, resolve, { times: 1 }));
    await fresh.goto(`${other.url}/play/park#t=${token}`);
    // The link stays in the address while it is checked, so that a reload does not lose it.
    const check = await held;
    assert.equal(await fresh.evaluate(() => location.hash), `#t=${token}`);
    await check.continue();
    await fresh.locator(".score strong").getByText("10").waitFor();
    assert.equal(new URL(fresh.url()).hash, "");
    await claimHere(fresh);
    await said(fresh, "You already have this one.");

    await claimHere(old);
    await old.getByText("1 find to send").waitFor();
    await old.context().setOffline(false);
    await old.getByText("This phone no longer has access.").waitFor();
    await stage.picture(old, "play-refused");
    await stage.accessible(old);

    // The claim that was rejected is still there when the link is opened on this phone.
    await old.goto(`${home.url}/play/park#t=${token}`);
    await said(old, "You already have this one.");
  },
};
