/** Positions on /play: distances, accuracy, permission, and codes that need a position. */
import assert from "node:assert/strict";

import { way } from "./harness/map_steps.js";
import { claimHere, rowOf } from "./harness/play_steps.js";
import { huntOf, join, openTab, phoneIn, said, scoreIs, sendCode, visit } from "./harness/steps.js";

const AT = { lat: 52.5, lon: 13.4 };
const WELL = { id: "well", at: AT, radius: 30, points: 10, shown: true };
const TOWER = { id: "tower", at: AT, radius: 30, points: 20, code: "TOWER" };
const CELLAR = { id: "cellar", points: 50, code: "CELLAR" };

const geoHunt = (id, treasures) => huntOf(id, { plane: "geo", treasures });

/** `metres` north of the treasures. */
function moveTo(context, metres, accuracy = 5) {
  return context.setGeolocation({ latitude: AT.lat + metres / 111195, longitude: AT.lon, accuracy });
}

/**
 * A phone with a fake clock, whose browser asks for permission until the test calls `answer` in the page. Playwright
 * cannot leave the real prompt open. `watches` counts the page's requests.
 */
async function phoneWithPrompt(stage, hunt, { fragment = "" } = {}) {
  const context = await stage.profile({ serviceWorkers: "block" });
  await context.clock.install();
  await context.addInitScript(() => {
    const listeners = new Map();
    window.watches = 0;
    navigator.permissions.query = async () => ({ state: "prompt" });
    navigator.geolocation.watchPosition = (...callbacks) => (
      listeners.set(++window.watches, callbacks),
      window.watches
    );
    navigator.geolocation.clearWatch = (id) => listeners.delete(id);
    window.answer = (position) => {
      for (const [onFix, onError] of [...listeners.values()]) {
        if (position === undefined) onError({ code: 1, PERMISSION_DENIED: 1, POSITION_UNAVAILABLE: 2 });
        else {
          const { lat: latitude, lon: longitude, accuracy = 5, ageMs = 0 } = position;
          onFix({ coords: { latitude, longitude, accuracy }, timestamp: Date.now() - ageMs });
        }
      }
    };
    window.isAsking = () => listeners.size > 0;
  });
  const page = await visit(stage, context, `/play/${hunt}${fragment}`);
  await join(page, "Anna", "TENT");
  const answer = async (position, afterMs = 0) => {
    await page.waitForFunction(() => window.isAsking());
    await context.clock.fastForward(afterMs);
    await page.evaluate((position) => window.answer(position), position);
  };
  return { context, page, answer };
}

export const singleNode = true;

export const tests = {
  async "the distance follows the phone without a press, but only a press asks for permission"(stage) {
    await stage.cluster.play(geoHunt("near", [WELL]));
    const { context, page } = await phoneIn(stage, "near", "Anna", { serviceWorkers: "block" });
    await moveTo(context, 334);
    await way(page, "334 m south");
    await moveTo(context, 44, 12);
    await way(page, "44 m south");
    assert.equal(await page.locator(".arrow circle + text").textContent(), "N", "this phone has no compass");
    await stage.picture(page, "play-distance");

    const asked = await phoneWithPrompt(stage, "near");
    await asked.page.getByRole("button", { name: "Show the way" }).waitFor();
    await openTab(asked.page);
    await asked.page.getByRole("button", { name: "Show distances" }).waitFor();
    assert.equal(await asked.page.evaluate(() => window.watches), 0, "it asks without being told to");
    await asked.page.getByRole("button", { name: "Show distances" }).tap();
    await asked.answer({ lat: 52.501, lon: 13.4 });
    await rowOf(asked.page, "Well").getByText("111 m").waitFor();
  },

  async "a poor position is explained, a useless one is not sent, and an old one is replaced"(stage) {
    await stage.cluster.play(geoHunt("vague", [{ ...WELL, shown: false }]));
    const { context, page, answer } = await phoneWithPrompt(stage, "vague");
    const press = async (position) => {
      await claimHere(page);
      await answer(position);
      await context.clock.fastForward(6000);
    };
    await press({ lat: 52.50054, lon: 13.4, accuracy: 120 });
    await said(page, /Nothing for you.* only accurate to 120 m\. Turn on Precise Location/);
    await stage.picture(page, "play-accuracy");
    await press({ ...AT, accuracy: 3000 });
    await said(page, /^Your position is only accurate to 3,000 m\. Turn on Precise Location/);
    await scoreIs(page, "0");
    await claimHere(page);
    await answer({ lat: 52.6, lon: 13.4, ageMs: 60000 });
    await answer({ ...AT, accuracy: 10 });
    await said(page, "Found: Well.");
  },

  async "a code with a place waits for a late permission, and is offered again after a denial"(stage) {
    await stage.cluster.play(geoHunt("placed", [TOWER]));
    const late = await phoneWithPrompt(stage, "placed", { fragment: "#c=TOWER" });
    await late.answer(AT, 25000);
    await said(late.page, "Found: Tower.");

    const { page, answer } = await phoneWithPrompt(stage, "placed");
    await page.getByText("A station with a code").waitFor();
    await sendCode(page, "TOWER");
    await answer(undefined);
    await said(page, /No position was sent.*Location access is blocked/);
    assert.equal(await page.getByLabel("Station code").inputValue(), "TOWER");
    await stage.picture(page, "play-denied");
    await page.getByRole("button", { name: "Send" }).tap();
    await page.waitForFunction(() => window.isAsking());
    await page.reload(); // some browsers need that after the setting has changed
    await answer(AT);
    await said(page, "Found: Tower.");
  },

  async "a code without a place needs no position, beside codes that do"(stage) {
    const more = [
      { ...TOWER, id: "gate", code: "GATE" },
      { ...CELLAR, id: "attic", code: "ATTIC" },
    ];
    await stage.cluster.play(geoHunt("mixed", [TOWER, CELLAR, ...more]));
    const { context, page, answer } = await phoneWithPrompt(stage, "mixed");
    await page.getByText("A station with a code").first().waitFor();
    await context.clock.pauseAt(Date.now() + 5000); // however slow the response, it is prompt
    await sendCode(page, "CELLAR");
    await said(page, "Found: Cellar.");
    assert.equal(await page.evaluate(() => window.watches), 0);
    await context.clock.resume();
    await sendCode(page, "TOWER");
    await answer(AT);
    await said(page, "Found: Tower.");
    await context.setOffline(true);
    await sendCode(page, "GATE");
    await said(page, "Saved. Stay here");
    await answer(AT);
    await said(page, "Saved. It will be sent");
    await context.setOffline(false);
    await scoreIs(page, "90");
  },

  async "a code with a place is found although the page does not list its treasure yet"(stage) {
    const treasures = [CELLAR, { ...CELLAR, id: "attic", code: "ATTIC" }, { ...TOWER, requires: ["cellar"] }];
    await stage.cluster.play(geoHunt("chained", treasures));
    const { page, answer } = await phoneWithPrompt(stage, "chained");
    await page.getByText("A station with a code").first().waitFor();
    await page.evaluate(() => {
      const { fetch } = window;
      window.fetch = (url, options) => (url.includes("/players/") ? new Promise(() => {}) : fetch(url, options));
    });
    await sendCode(page, "CELLAR");
    await said(page, "Found: Cellar.");
    await sendCode(page, "TOWER");
    await answer(AT);
    await said(page, "Found: Tower.");
  },

  async "a hunt in which no code has a place never asks for a position with one"(stage) {
    await stage.cluster.play(geoHunt("cards", [{ ...WELL, shown: false }, CELLAR]));
    const { context, page } = await phoneWithPrompt(stage, "cards");
    await context.setOffline(true);
    await sendCode(page, "CELLAR");
    await said(page, "Saved. It will be sent");
    assert.equal(await page.evaluate(() => window.watches), 0);
  },

  async "without HTTPS the page names the cause"(stage) {
    await stage.cluster.play(geoHunt("plain", [WELL]));
    const context = await stage.profile({ serviceWorkers: "block" });
    // The nodes of these tests have certificates.
    await context.addInitScript('Object.defineProperty(window, "isSecureContext", { value: false })');
    const page = await visit(stage, context, "/play/plain");
    await page.getByText("This page needs HTTPS").waitFor();
    await join(page, "Anna", "TENT");
    await claimHere(page);
    await said(page, "This page needs HTTPS");
  },
};
