/** Fixtures and checks for the tests of the big screen. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import { Player } from "./steps.js";

/** Publishes a hunt for teams. Resolves to a function that adds a team as the organiser does. */
export async function teamHunt({ cluster }, hunt) {
  const [node] = cluster.nodes;
  await cluster.play(hunt);
  return async (name, division) => {
    const request = { key: randomUUID(), name, division };
    const { player, token } = await node.ask("POST", `/v1/hunts/${hunt.hunt}/join`, request);
    return Object.assign(new Player(node, hunt.hunt, player), { token });
  };
}

/** Runs in the page. The parts of the screen that are cut off by the window, or by the element that holds them. */
function cutOff() {
  const isInside = (inner, outer) => {
    const [a, b] = [inner, outer].map((one) => one.getBoundingClientRect());
    return a.left >= b.left - 1 && a.right <= b.right + 1 && a.top >= b.top - 1 && a.bottom <= b.bottom + 1;
  };
  for (const animation of document.getAnimations()) animation.finish();
  const parts =
    "h1, .notice p, main, footer, :is(.tiles, .board, .rest, .podium) > li, .tiles li > *, .lane > *, .board .divided, .heading > *, .holders > *, .join, .join > *, .start";
  return [...document.querySelectorAll(parts)]
    .filter((one) => one.checkVisibility() && !one.matches(".unseen, .night .notice p"))
    .filter((one) => !isInside(one, one.parentElement) || !isInside(one, document.body))
    .map((one) => one.outerHTML.slice(0, 120));
}

export async function assertFits(page) {
  for (const [width, height] of [
    [1920, 1080],
    [1366, 768],
    [1024, 768],
  ]) {
    await page.setViewportSize({ width, height });
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
    assert.deepEqual(await page.evaluate(cutOff), [], `at ${width} by ${height}`);
  }
}
