/** The sample hunt, played to its end by tapping and typing. */
import assert from "node:assert/strict";

import { ISLAND_CODE, publishIsland } from "./harness/island.js";
import { waitUntil } from "./harness/nodes.js";
import { cardOf } from "./harness/play_steps.js";
import { eventually, scoreIs, visit } from "./harness/steps.js";

/**
 * What a player makes of each riddle: a text as they would type it, or the landmark to tap. Landmarks are in
 * thousandths of the plan from its top left corner, as in its drawing, and independent of the hunt file.
 */
const SOLUTIONS = {
  "The jetty": [560, 860],
  "The volcano": [430, 205],
  "The signal": "Faro",
  "The wreck": "dona ines",
  "Babies on the beach": "7",
  "The postcard": [705, 715],
  "The giant": [285, 470],
  "The guardian": [650, 230],
  "The traveller": [680, 480],
  "A year of coffee": [478, 470],
};
const VARIANTS = ["The giant", "The guardian", "The traveller"];

const openTitles = (page) => page.locator(".treasure h3").allTextContents();

async function touchPlan(page, gesture, [x, y]) {
  const plan = page.locator(".map img[src^='blob:']");
  await plan.evaluate((image) => image.closest(".map-view").scrollIntoView({ block: "center" }));
  const box = await plan.boundingBox();
  const pointer = gesture === "tap" ? page.touchscreen : page.mouse;
  await pointer[gesture](box.x + (box.width * x) / 1000, box.y + (box.height * y) / 1000);
}

async function solve(page, gesture, title) {
  const [card, solution] = [cardOf(page, title), SOLUTIONS[title]];
  if (typeof solution === "string") {
    await card.locator("button > img").waitFor();
    await card.getByRole("textbox").fill(solution);
    await card.getByRole("textbox").press("Enter");
  } else {
    await touchPlan(page, gesture, solution);
  }
  await card.waitFor({ state: "detached" });
}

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
    const open = await waitUntil("a riddle", async () => (await openTitles(page)).length > 0 && openTitles(page));
    assert.ok(open.length <= (solved.length === 0 ? 3 : 2), open.join());
    await solve(page, gesture, open[0]);
    solved.push(open[0]);
  }
  assert.equal(solved.length, 8, solved.join());
  assert.equal(solved.filter((title) => VARIANTS.includes(title)).length, 1);
  await eventually(page, page.getByText("Well done!"));
  await scoreIs(page, "250");
  assert.equal(await page.locator(".map-mark.is-found").count(), 5);
  await stage.picture(page, `${hunt}-farewell`);
}

export const tests = {
  async "the sample hunt can be played to its farewell on a phone"(stage) {
    await playToTheEnd(stage, await stage.profile({ permissions: [] }), "island-phone", "tap");
  },
};

export const longTests = {
  async "the sample hunt can be played to its farewell at a desk"(stage) {
    const laptop = await stage.screen({ permissions: [], viewport: { width: 1366, height: 700 } });
    await playToTheEnd(stage, laptop, "island-desk", "click");
  },
};
