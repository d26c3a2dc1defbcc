/** The player's page after its token is rejected: erasure, a hunt that was created again, and a restore. */
import assert from "node:assert/strict";

import { waitUntil } from "./harness/nodes.js";
import { claimPin } from "./harness/plan_steps.js";
import { huntOf, join, openTab, poll, said, storedMe, visit } from "./harness/steps.js";

const GONE = "Your data was erased, or the hunt was reset.";
const RESTORED = "The hunt was restored from a backup";

/** Everything in local storage, IndexedDB and the history's state, as text. */
function storage(page) {
  return page.evaluate(async () => {
    const settled = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    const all = [{ ...localStorage }, history.state];
    for (const { name } of await indexedDB.databases()) {
      const database = await settled(indexedDB.open(name));
      for (const store of database.objectStoreNames) {
        const open = () => database.transaction(store).objectStore(store);
        all.push(await settled(open().getAllKeys()), await settled(open().getAll()));
      }
      database.close();
    }
    return JSON.stringify(all);
  });
}

/** A phone whose player has one find with its receipt. `joins` counts the phone's join requests from then on. */
async function play(stage, hunt, name, options) {
  const context = await stage.profile(options);
  const page = await visit(stage, context, `/play/${hunt}`);
  await join(page, name, "TENT");
  await claimPin(page, "Crane");
  await said(page, "Found: Crane. 1 point!");
  await openTab(page, "More");
  await page.getByRole("button", { name: "Save proof of my finds" }).waitFor();
  const phone = { context, page, me: await storedMe(page, hunt), joins: 0 };
  context.on("request", (request) => (phone.joins += request.url().endsWith("/join")));
  return phone;
}

async function queueFind({ context, page }) {
  await context.setOffline(true);
  await claimPin(page, "Lighthouse");
  await page.getByText("1 find to send").waitFor();
}

async function assertForgotten(phone, reason = GONE) {
  const { page, me } = phone;
  await page.getByText(reason).waitFor();
  const traces = new RegExp([me.name, me.key, me.token, me.player, "TENT", "crane", "lighthouse", '"seq"'].join("|"));
  await waitUntil("storage without the player", async () => !traces.test(await storage(page)));
  assert.equal(await page.getByLabel("Your name").inputValue(), "");
}

export const singleNode = true;

export const tests = {
  async "an erased player is forgotten by an open page, and by one that is opened later"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("erased"));
    const open = await play(stage, "erased", "Annabel", { serviceWorkers: "block" });
    const closed = await play(stage, "erased", "Benedikt", { serviceWorkers: "block" });
    assert.match(await open.page.locator(".score").textContent(), /^1 point$/);
    await stage.picture(open.page, "play-one-point");
    await queueFind(closed);
    assert.match(await storage(closed.page), /cairn receipt/);
    await closed.page.close();
    await closed.context.setOffline(false);
    for (const { me } of [open, closed]) await home.ask("DELETE", `/v1/hunts/erased/players/${me.player}`);

    await poll(open.page);
    closed.page = await visit(stage, closed.context, "/play/erased");
    for (const phone of [open, closed]) await assertForgotten(phone);
    await stage.picture(open.page, "play-erased");
    await stage.accessible(open.page);
    await open.page.reload();
    await open.page.getByText(GONE).waitFor();
    assert.equal(open.joins + closed.joins, 0);
    for (const { me } of [open, closed])
      assert.equal((await home.ask("GET", `/v1/hunts/erased/players/${me.player}`)).name, undefined);

    await join(closed.page, "Bea", "TENT");
    const me = await storedMe(closed.page, "erased");
    assert.notEqual(me.key, closed.me.key);
    assert.notEqual(me.player, closed.me.player);
  },
};

export const longTests = {
  async "a phone that was locked out forgets the player once they are erased"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("erased"));
    const phone = await play(stage, "erased", "Cleopatra");
    await home.ask("PUT", `/v1/hunts/erased/players/${phone.me.player}/token`);
    await poll(phone.page);
    await phone.page.getByText("This phone no longer has access.").waitFor();
    await home.ask("DELETE", `/v1/hunts/erased/players/${phone.me.player}`);
    await poll(phone.page);
    await assertForgotten(phone);
    assert.equal(phone.joins, 0);
  },

  async "a tab that notices an erasure late leaves the next player alone"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("erased"));
    const phone = await play(stage, "erased", "Henrietta");
    await openTab(phone.page);
    await phone.page.locator(".is-done.found", { hasText: "Crane" }).waitFor();
    const tab = await phone.context.newPage();
    await tab.addInitScript(() => {
      const { fetch } = window;
      const woken = new Promise((resolve) => (window.wake = resolve));
      window.fetch = (...request) => woken.then(() => fetch(...request));
    });
    await tab.goto(`${home.url}/play/erased`);
    await tab.locator(".treasure", { hasText: "Lighthouse" }).waitFor();
    await home.ask("DELETE", `/v1/hunts/erased/players/${phone.me.player}`);
    await poll(phone.page);
    await assertForgotten(phone);
    await join(phone.page, "Ida", "TENT");
    const { token } = await storedMe(phone.page, "erased");
    await tab.evaluate(() => window.wake());
    await tab.locator(".treasure", { hasText: "Crane" }).waitFor(); // Henrietta had found it
    assert.equal((await storedMe(tab, "erased")).token, token);
  },

  async "a claim from the rehearsal is not sent to the real hunt"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("twice"));
    const phone = await play(stage, "twice", "Dorothea");
    await queueFind(phone);
    await home.ask("DELETE", "/v1/hunts/twice");
    await stage.cluster.play(huntOf("twice"));
    await phone.context.setOffline(false);
    await assertForgotten(phone, "The organiser has started this hunt again");
    assert.equal(phone.joins, 0);
    assert.equal((await home.ask("GET", `/v1/hunts/twice/players/${phone.me.player}`)).last_seq, "0");
  },

  async "after a restore the player rejoins by pressing Start, and waiting finds count"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("restored"));
    const early = await play(stage, "restored", "Eleonora");
    const erased = await play(stage, "restored", "Gwendolyn");
    await erased.page.close();
    await home.ask("DELETE", `/v1/hunts/restored/players/${erased.me.player}`);
    const backup = stage.cluster.backUp();
    const late = await play(stage, "restored", "Ferdinand");
    await queueFind(late);
    await early.context.setOffline(true);
    await poll(early.page);
    await stage.cluster.restore(backup);

    await late.context.setOffline(false);
    await late.page.getByText(RESTORED).waitFor();
    assert.equal(late.joins, 0);
    assert.equal(
      await late.page.locator("main").evaluate((one) => one.scrollTop),
      0,
      "the explanation is out of sight",
    );
    assert.equal(await late.page.locator(".connection").innerText(), "1 find to send");
    await stage.picture(late.page, "play-restored");
    await stage.accessible(late.page);
    await late.page.getByRole("button", { name: "Start" }).tap();
    await said(late.page, "Found: Lighthouse.");
    assert.equal((await storedMe(late.page, "restored")).player, late.me.player);

    // A page that has missed both an erasure and the restore cannot tell them apart, but the cluster can.
    erased.page = await visit(stage, erased.context, "/play/restored");
    await erased.page.getByText(RESTORED).waitFor();
    assert.equal(erased.joins, 0);
    await erased.page.getByRole("button", { name: "Start" }).tap();
    await assertForgotten(erased);

    // The restore is no excuse for a later erasure of a player who survived it.
    await early.context.setOffline(false);
    await waitUntil(
      "the new cluster's id",
      async () => (await storedMe(early.page, "restored")).cluster !== early.me.cluster,
    );
    await home.ask("DELETE", `/v1/hunts/restored/players/${early.me.player}`);
    await poll(early.page);
    await assertForgotten(early);
  },
};
