/** Late claims on /play: finds that are made offline before `closes_at`, and arrive within `late_ms`. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";

import { waitUntil } from "./harness/nodes.js";
import { showResult } from "./harness/play_steps.js";
import { openTab, phoneIn, press, said, scoreIs, sendCode, waiting } from "./harness/steps.js";

const HOUR_MS = 3600000;
const OWN_CLOCK = { timing: "player", claim_ttl_ms: HOUR_MS };

function huntOf(id, { finds, keys }, closesMs, late_ms) {
  const treasures = [
    ...Array.from({ length: finds }, (_, at) => ({ id: `s${at}`, code: `S${at}`, points: 10 })),
    { id: "prize", code: "PRIZE", points: 500, supply: 1 },
    { id: "afterwards", code: "AFTERWARDS", points: 1 },
  ];
  const closes_at = new Date(closesMs).toISOString();
  return { hunt: id, plane: "flat", join: { code: "TENT" }, closes_at, late_ms, treasures, ...keys };
}

/** Goes offline, and makes the misses, the finds and a claim on the prize. */
async function playOffline({ context, page }, { finds, misses }) {
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}));
  await context.setOffline(true);
  const numbered = (prefix, length) => Array.from({ length }, (_, at) => `${prefix}${at}`);
  for (const [at, code] of [...numbered("WRONG", misses), ...numbered("S", finds), "PRIZE"].entries()) {
    await sendCode(page, code);
    await waiting(page, at + 1);
  }
}

/** The phone believes that the hunt has closed. */
async function expectNothingNew(page, count) {
  await page.getByText("The hunt is over", { exact: true }).waitFor();
  await openTab(page);
  assert.deepEqual(await page.locator(".dock button").allTextContents(), ["Continue"]);
  await press(page, "Continue");
  await page.goto(`${page.url()}#c=AFTERWARDS`);
  await said(page, "The hunt is over, so this was not saved.");
  await page.getByText("still count if they are sent by").waitFor();
  await waiting(page, count);
}

async function reconnect({ context, page }, id, { finds, misses }) {
  const began = Date.now();
  await context.setOffline(false);
  await scoreIs(page, `${10 * finds}`);
  console.log(`        ${id}: all points ${Date.now() - began} ms after reconnecting`);
  await said(page, `${finds} of ${finds + misses + 1} were finds`);
  await page.locator(".late", { hasText: "Sent later" }).getByText("prizes and timed stations").waitFor();
  const outcomes = await page.evaluate(async () => {
    const { game } = await import("/pages/play-session.js");
    return game.outbox.entries.map(({ result }) => result.outcome);
  });
  assert.deepEqual(outcomes, [...Array(misses).fill("nothing"), ...Array(finds).fill("found"), "closed"]);
}

const listOf = (stage, id) => stage.cluster.nodes.at(-1).ask("GET", `/v1/hunts/${id}/players`);

/** Waits until the list has all points, which would make it final without `late_ms`. */
async function expectNotFinal(stage, id, { finds }) {
  const list = await waitUntil("the late points on the board", async () => {
    const next = await listOf(stage, id);
    return next.players[0]?.score === `${10 * finds}` && next;
  });
  assert.equal(list.final, false);
}

/** In real time: the hunt's times are set once, before the phone goes offline. */
async function playInRealTime(stage, id, keys) {
  const size = { finds: 10, misses: 4, keys: { rate: { claims: 10, per_ms: 60000 }, ...keys } };
  const [closesMs, lateMs] = [Date.now() + 60000, 75000];
  await stage.cluster.play(huntOf(id, size, closesMs, lateMs));
  const phone = await phoneIn(stage, id, "Anna");
  await playOffline(phone, size);
  await sleep(closesMs - Date.now());
  await expectNothingNew(phone.page, 15);
  await reconnect(phone, id, size);
  await expectNotFinal(stage, id, size);
  await sleep(closesMs + lateMs - 10000 - Date.now());
  await waitUntil("the final list", async () => (await listOf(stage, id)).final);
  assert.ok(Date.now() >= closesMs + lateMs, "the list was final before late_ms had passed");
  await showResult(phone.page);
}

export const singleNode = true;

export const tests = {
  async "finds made offline before the end count when they arrive, but a prize does not"(stage) {
    const size = { finds: 3, misses: 1, keys: { rate: { claims: 2, per_ms: 400 } } };
    const plannedMs = Date.now() + HOUR_MS / 2;
    await stage.cluster.play(huntOf("grace", size, plannedMs, HOUR_MS));
    const phone = await phoneIn(stage, "grace", "Anna");
    await playOffline(phone, size);
    // Instead of waiting for the end, the organiser brings it forward, and the phone's clock skips to the planned one.
    const closesMs = Date.now() + 1;
    await stage.cluster.play(huntOf("grace", size, closesMs, HOUR_MS));
    await phone.page.evaluate((ms) => (Date.now = () => new Date().getTime() + ms), HOUR_MS / 2);
    await expectNothingNew(phone.page, 5);
    await stage.picture(phone.page, "play-grace");
    await reconnect(phone, "grace", size);
    await stage.picture(phone.page, "play-grace-sent");
    await expectNotFinal(stage, "grace", size);
    await stage.cluster.play(huntOf("grace", size, closesMs, 1));
    await waitUntil("the final list", async () => (await listOf(stage, "grace")).final);
    // The phone was offline, without a find, when it first needed the result's screen.
    await showResult(phone.page);
  },
};

export const longTests = {
  async "ten finds and four misses at ten a minute all arrive after the end, on either clock"(stage) {
    await Promise.all([playInRealTime(stage, "late-server", {}), playInRealTime(stage, "late-player", OWN_CLOCK)]);
  },
};
