/** The sample hunt, played to its end by tapping and typing. */
import assert from "node:assert/strict";

import { ISLAND_CODE, publishIsland, solve } from "./harness/island.js";
import { waitUntil } from "./harness/nodes.js";
import { eventually, openTab, press, scoreIs, visit } from "./harness/steps.js";

const VARIANTS = ["The giant", "The guardian", "The traveller"];

const openTitles = (page) => page.locator(".rows .treasure .what b").allTextContents();

/** Opens the link that ./dev up prints, and joins. */
async function comeAshore(stage, context, hunt, gesture) {
  const page = await visit(stage, context, `/play/${hunt}#j=${ISLAND_CODE}`);
  await page.getByText("Captain Inés buried").waitFor();
  await page.getByLabel(/name/).fill("Les Mouettes");
  await page.getByRole("button", { name: "Start" })[gesture]();
  return page;
}

/** @param {"tap" | "click"} gesture */
async function playToTheEnd(stage, context, hunt, gesture) {
  await publishIsland(stage.cluster, hunt);
  const page = await comeAshore(stage, context, hunt, gesture);
  const solved = [];
  while (solved.at(-1) !== "A year of coffee") {
    await openTab(page);
    const open = await waitUntil("a riddle", async () => (await openTitles(page)).length > 0 && openTitles(page));
    assert.ok(open.length <= (solved.length === 0 ? 3 : 2), open.join());
    const title = solved.length === 0 ? "The jetty" : open[0];
    await solve(page, gesture, title);
    await eventually(page, page.locator(".verdict .after"));
    solved.push(title);
  }
  assert.equal(solved.length, 8, solved.join());
  assert.equal(solved.filter((title) => VARIANTS.includes(title)).length, 1);
  await eventually(page, page.locator(".outcome").getByText("You won!"));
  await press(page, "Continue");
  await page.getByText("Well done!").waitFor();
  await scoreIs(page, "250");
  await stage.picture(page, `${hunt}-farewell`);
  await openTab(page, "Map");
  await page.locator(".leaflet-image-layer").waitFor();
  assert.equal(await page.locator(".map-mark.is-found").count(), 5);
}

export const singleNode = true;

export const tests = {
  async "the sample hunt can be played to its farewell on a phone"(stage) {
    await playToTheEnd(stage, await stage.profile({ permissions: [], serviceWorkers: "block" }), "island-phone", "tap");
  },
};

export const longTests = {
  async "the sample hunt can be played to its farewell at a desk"(stage) {
    const laptop = await stage.screen({ permissions: [], viewport: { width: 1366, height: 700 } });
    await playToTheEnd(stage, laptop, "island-desk", "click");
  },
};
