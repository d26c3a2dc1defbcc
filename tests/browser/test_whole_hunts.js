/** Every template and sample hunt, with its defaults, played to its end by following the main button. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import { publishIsland, solve } from "./harness/island.js";
import { assertTaskVisible, LARGE, SMALL } from "./harness/layout.js";
import { pictureOf } from "./harness/map_steps.js";
import { waitUntil } from "./harness/nodes.js";
import { takePhoto } from "./harness/photo_steps.js";
import { answer, choose, mainButton, stationOf } from "./harness/play_steps.js";
import { eventually, join, press, visit, visitAdmin } from "./harness/steps.js";
import { publishTemplate, TEMPLATE_NAMES, TIMED_TEMPLATE_NAMES } from "./harness/template_steps.js";

const SAFARI = readFileSync(new URL("../../configs/hunts/safari.yaml", import.meta.url), "utf8");
const PHOTO = { name: "photo.webp", mimeType: "image/webp", buffer: pictureOf("beach").bytes };
const PHONES = [SMALL, LARGE].flatMap((viewport) =>
  ["light", "dark"].map((colorScheme) => ({ viewport, colorScheme })),
);

/** Resolves to the hunts of these templates, and the sample of a photo safari. */
async function publishAll(stage, templates) {
  const [node] = stage.cluster.nodes;
  const admin = await visitAdmin(stage, "/new", { viewport: { width: 1280, height: 720 } });
  const hunts = [];
  for (const name of templates) hunts.push(await publishTemplate(stage, admin, name));
  await admin.close();
  // This stands for Start now. The sample is published later, so it is the last to take effect.
  const started = { lobby: undefined, version: undefined, active_from_epoch: undefined };
  for (const hunt of hunts.filter(({ lobby }) => lobby))
    await node.ask("PUT", `/v1/hunts/${hunt.hunt}`, { ...hunt, ...started });
  await stage.cluster.play(SAFARI);
  return [...hunts, await node.ask("GET", "/v1/hunts/safari")];
}

/** Does what the task in view asks for. */
async function complete(page, hunt, { title, at, answers, choices, photo, code }) {
  const station = stationOf(page, title);
  if (hunt.plane === "flat") return solve(page, "tap", title);
  if (at) await page.context().setGeolocation({ latitude: at.lat, longitude: at.lon, accuracy: 5 });
  if (answers) return (choices ? choose : answer)(station, answers[0]);
  if (photo) return takePhoto(station, PHOTO);
  if (!code) return press(page, "I am here");
  await press(page, "Type a code");
  await assertTaskVisible(page);
  await page.keyboard.type(code);
  return press(page, "Send");
}

/** Waits until the view has all that it will show. */
async function settledView(page) {
  await page.locator("main:not(.waiting)").waitFor();
  await page
    .locator(".map-to-come, .dock [aria-disabled=true], .arrow.is-unknown")
    .first()
    .waitFor({ state: "detached" });
  await page.locator("main:not(.task) h2, .task:not(.waiting) .verb").first().waitFor({ state: "attached" });
  return page.locator("main").getAttribute("class");
}

/** `check` looks at each view. */
async function playToTheEnd(stage, hunt, phone, check) {
  const context = await stage.profile({ ...phone, serviceWorkers: "block" });
  const page = await visit(stage, context, `/play/${hunt.hunt}#j=${hunt.join.code}`);
  await join(page, `Owls ${phone.viewport.width} ${phone.colorScheme}`, undefined, { name: /name/i, start: "Start" });
  await eventually(page, page.locator(".task:not(.waiting), .overview"));
  const today = hunt.treasures.filter(({ window }) => !window || Date.parse(window.from) <= Date.now());
  const done = [];
  for (let view = await settledView(page); !view.includes("finish"); view = await settledView(page)) {
    await check(page);
    const isPrizes = view.includes("prizes");
    if (view.includes("overview")) await mainButton(page).click();
    else {
      const heading = await page
        .locator(isPrizes ? ".treasure b" : "main h2")
        .first()
        .textContent();
      const treasure = hunt.treasures.find(({ title }) => title === heading.replace(/^\d+\. /, ""));
      assert.ok(treasure && !done.includes(treasure), `${hunt.title} shows "${heading}" after ${done.length} stations`);
      await complete(page, hunt, treasure);
      await page.locator(".verdict :is(.right, .print, .voucher, .skipped), main.finish").first().waitFor();
      done.push(treasure);
      if (await page.locator("main.finish").isVisible()) break;
      await check(page);
      await mainButton(page).click();
      if (done.length === today.length) break;
    }
  }
  await (
    today.length < hunt.treasures.length ? page.getByText("Next station opens") : page.locator("main.finish")
  ).waitFor();
  await check(page);
  const variants = hunt.treasures.filter(({ one_of }) => one_of).length;
  const soldOut = hunt.treasures.filter((one) => !done.includes(one) && one.supply === 1).length;
  assert.equal(done.length + soldOut, today.length - Math.max(0, variants - 1), hunt.title);
  const points = done.reduce((sum, one) => sum + one.points, 0).toLocaleString("en-GB");
  await waitUntil(
    `${points} points in ${hunt.title}`,
    async () => (await page.locator(".score strong").textContent()) === points,
  );
  await page.close();
}

export const singleNode = true;

export const tests = {
  async "a rally, a prize rush and a safari show every task without scrolling on a small phone, and can be finished"(
    stage,
  ) {
    for (const [at, hunt] of (await publishAll(stage, ["School rally", "Prize rush"])).entries())
      await playToTheEnd(stage, hunt, PHONES[at % 2], assertTaskVisible);
  },
};

export const longTests = {
  async "each template and sample can be finished at both sizes, in light and dark, and every view is accessible"(
    stage,
  ) {
    const hunts = await publishAll(stage, [...TEMPLATE_NAMES, ...TIMED_TEMPLATE_NAMES]);
    await publishIsland(stage.cluster, "island");
    hunts.push(await stage.cluster.nodes[0].ask("GET", "/v1/hunts/island"));
    for (const phone of PHONES) {
      for (const hunt of hunts) {
        // These have the stations of other templates, so each size gets one scheme.
        if (hunt.timer && (phone.viewport === SMALL) !== (phone.colorScheme === "light")) continue;
        const seen = new Set();
        await playToTheEnd(stage, hunt, phone, async (page) => {
          await assertTaskVisible(page);
          const view = await page.locator("main").getAttribute("class");
          if (!seen.has(view)) await stage.accessible(page);
          seen.add(view);
        });
      }
    }
  },
};
