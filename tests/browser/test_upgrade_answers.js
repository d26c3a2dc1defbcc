/** A hunt with typed answers, published and opened on release 0.3.0, while the level rises under its page. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";

import { programOf } from "./harness/nodes.js";
import { huntOf, join, poll, scoreIs, storedMe, visit, waiting } from "./harness/steps.js";

const OLD = { name: "Your name", code: "Hunt code", start: "Start", open: "Treasures to find" };
const HUNT = huntOf("quiz", {
  treasures: [
    { id: "zoo", question: "Who roars?", answers: ["lion"], points: 1 },
    { id: "sum", question: "What is half of 100?", answers: ["50"], points: 10, requires: ["zoo"] },
  ],
});
const BASE = "/v1/hunts/quiz";

async function answer(page, treasure, text) {
  await page.locator(`#answer-${treasure}`).fill(text);
  await page.keyboard.press("Enter");
}

export const upgradeTests = {
  async "an answer in flight counts once, and the old page plays to the end by the old rules"(stage) {
    const { cluster } = stage;
    const [node] = cluster.nodes;
    await cluster.play(HUNT);
    const context = await stage.profile({ reducedMotion: "reduce", serviceWorkers: "block" });
    const page = await visit(stage, context, "/play/quiz");
    await join(page, "Anna", "TENT", OLD);

    // The old cluster judges the answer, but the phone gets no response.
    await context.route("**/claims", (route) => route.abort());
    const [lost] = await Promise.all([page.waitForRequest("**/claims"), answer(page, "zoo", "Lion!")]);
    const [first] = (await node.ask("POST", `${BASE}/claims`, lost.postDataJSON())).results;
    assert.equal(first.outcome, "found");
    await waiting(page, 1);
    await cluster.upgradeAndRise();

    const retried = page.waitForResponse((response) => response.url().endsWith("/claims") && response.ok());
    await context.unrouteAll();
    await poll(page);
    assert.deepEqual((await (await retried).json()).results, [{ ...first, replayed: true }]);
    await answer(page, "sum", "49");
    await page.getByText("“49” is not it.").first().waitFor();
    await answer(page, "sum", "5.0");
    await page.getByText("You have reached the finish!").first().waitFor();
    await scoreIs(page, "11");

    const { player } = await storedMe(page, "quiz");
    assert.deepEqual((await node.ask("GET", `${BASE}/players/${player}`)).found, ["zoo", "sum"]);
    assert.deepEqual((await node.ask("GET", `${BASE}/wrong-answers`)).wrong_answers, []);
    assert.match(await node.read("/metrics"), /^cairn_range_used\{resource="attempts"\} 0$/m);
    assert.match(String(execFileSync(programOf("cairn-replay"), [cluster.backUp()])), /^Equal .*: [1-9]\d* claims/m);
  },
};
