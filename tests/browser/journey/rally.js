/** A team's rally on /play: a typed code, verdicts, stations without a signal, a voucher, the result and the next run. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import { runCairnctl } from "../harness/cairnctl.js";
import { waitUntil } from "../harness/nodes.js";
import { inLobby } from "../harness/play_steps.js";
import { huntOf, poll, said, scoreIs, sendCode } from "../harness/steps.js";

/** @typedef {import("./page.js").Page} Page */

const BASE = "/v1/hunts/rally";
const AFTER = "Oaks can live for a thousand years.";
const CODES = { gym: "GYM4K7QX", pond: "POND3WHJ", cup: "C9PV4XK2TM" };

/** The points are powers of two, so a score tells exactly which answers were counted. */
const QUESTIONS = [
  { id: "oak", question: "Which tree has acorns?", answers: ["oak"], tries: 3, after: AFTER, points: 1 },
  { id: "sky", question: "Which planet is red?", answers: ["Mars"], choices: ["Venus", "Mars"], tries: 1, points: 2 },
  { id: "gym", question: "How many hoops are there?", answers: ["6"], match: "auto", scan: CODES.gym, points: 4 },
  { id: "pond", question: "Who croaks here?", answers: ["frog"], scan: CODES.pond, points: 8 },
];
const CUP = { id: "cup", code: CODES.cup, supply: 1, voucher: true, points: 16 };

/**
 * @param {Pick<Page, "getByRole">} scope
 * @param {string} name
 */
const tap = (scope, name) => scope.getByRole("button", { name }).tap();

/**
 * @param {ReturnType<Page["locator"]>} card
 * @param {string} text
 */
async function answer(card, text) {
  await card.locator("input[name=answer]").fill(text);
  await tap(card, "Check");
}

/**
 * @param {Page} page
 * @param {string} selector
 * @param {string} property
 * @returns {Promise<string>}
 */
function styleOf(page, selector, property) {
  return page.evaluate(
    ([selector, property]) =>
      getComputedStyle(/** @type {Element} */ (document.querySelector(selector))).getPropertyValue(property),
    [selector, property],
  );
}

/**
 * Makes the page poll until it shows the text.
 *
 * @param {Page} page
 * @param {string} text
 */
function pollUntil(page, text) {
  return waitUntil(text, async () => {
    await poll(page);
    return page.evaluate(
      (text) => new Promise((resolve) => setTimeout(() => resolve(document.body.innerText.includes(text)), 400)),
      text,
    );
  });
}

/**
 * @param {Page} page
 * @param {import("../harness/nodes.js").Cluster} cluster of three nodes, one of which is killed for a while
 * @param {import("./proxy.js").NodeProxy} proxy
 * @returns {Promise<Record<string, () => Promise<void>>>}
 */
export async function rallySteps(page, cluster, proxy) {
  const { driver } = page;
  const [node, , doomed] = cluster.nodes;
  const link = `${node.url}/play/rally`;
  const [oak, gym, pond] = ["oak", "gym", "pond"].map((id) => page.locator(`.treasure:has(#answer-${id})`));
  const sky = page.locator(".treasure:has([type=radio])");
  const [verdict, unscanned, saved] = [".verdict", ".scan", ".is-saved"].map((selector) => page.locator(selector));
  const rally = { title: "School rally", plane: "geo", look: { teams: true }, treasures: [...QUESTIONS, CUP] };

  await cluster.play(huntOf("rally", { ...rally, lobby: true }));
  const { player } = await node.ask("POST", `${BASE}/join`, { key: randomUUID(), name: "Owls" });
  const card = await node.ask("PUT", `${BASE}/players/${player}/token`);
  const route = { order: "rotate", ahead: 64, stations: QUESTIONS.map(({ id }) => id), starts: { [player]: "oak" } };
  const publish = (more = {}) => cluster.play(huntOf("rally", { ...rally, route, ...more }));
  let closes_at = "";

  return {
    async "type the code of a team"() {
      await driver.goto(`${node.url}/`);
      await page.getByLabel("Link or code").fill(card.code.toLowerCase());
      await tap(page, "Open");
      await inLobby(page, "Owls");
    },
    async "load all stations at the start"() {
      await publish();
      await pollUntil(page, "Ready to play offline");
    },
    async "answer wrong"() {
      await answer(oak, "beech");
      await oak.getByText("Not quite. 2 tries left").waitFor();
      assert.equal(await styleOf(page, "input.struck", "text-decoration-line"), "line-through");
    },
    async "answer right"() {
      await answer(oak, "Oak");
      await verdict.getByText(AFTER).waitFor();
      await scoreIs(page, "1");
      const width = await styleOf(page, ".standing .cairn", "width");
      assert.ok(parseFloat(width) < 100, `the cairn is ${width} wide`);
    },
    async "use the last try"() {
      await tap(verdict, "Next");
      await sky.getByLabel("Venus").tap();
      await tap(sky, "Check");
      await verdict.getByText("No tries are left.").waitFor();
      const earlier = await page.evaluate(() => document.querySelector(".score strong")?.getAttribute("data-before"));
      assert.equal(earlier, null, "a wrong answer does not bring the earlier score back");
    },
    async "win a voucher while a node is dead"() {
      await tap(verdict, "Next");
      await cluster.kill(doomed);
      await sendCode(page, CODES.cup);
      await pollUntil(page, "Show at the desk");
      await node.ask("PUT", `${BASE}/players/${player}/adjustments/handed-cup`, { points: 0 });
      await pollUntil(page, "Collected");
    },
    async "scan and answer without a network"() {
      await proxy.stop();
      await unscanned.getByText("Scan the station's card").waitFor();
      await driver.openTab();
      await driver.goto(`${link}#q=${CODES.gym}`);
      await answer(gym, "6");
      await saved.getByText("How many hoops").waitFor();
      await unscanned.getByLabel("Or type its code").fill(CODES.pond.toLowerCase());
      await tap(unscanned, "Open");
      await said(page, "Scanned: Pond.");
      await answer(pond, "frog");
      await saved.getByText("Who croaks").waitFor();
      await scoreIs(page, "17");
    },
    async "deliver the answers after the end"() {
      closes_at = new Date().toISOString();
      await publish({ closes_at, frozen_at: closes_at, late_ms: 300000 });
      await proxy.start();
      await pollUntil(page, "Eyes on the big screen!");
      await scoreIs(page, "29");
    },
    async "show the result"() {
      const { instance } = await node.ask("GET", `${BASE}/info`);
      await publish({ closes_at, solutions: instance });
      await pollUntil(page, "Show our result");
      await tap(page, "Show our result");
      await page.locator(".medal.gold").waitFor();
      await page.locator(".award").getByText("Rank 1 of 1").waitFor();
      assert.equal(await page.evaluate(() => document.querySelector(".finale")?.scrollTop), 0);
      await scoreIs(page, "29");
    },
    async "read the solutions"() {
      await tap(page, "Solutions");
      await page.locator(".solution").getByText("Mars").waitFor();
      const outcomes = await page.evaluate(() =>
        [...document.querySelectorAll(".solution .outcome")].map((one) => one.textContent),
      );
      assert.deepEqual(outcomes, ["Solved", "Missed", "Solved", "Solved"]);
    },
    async "scan the same card in the next run"() {
      await cluster.restart(doomed);
      await runCairnctl(cluster, node, "hunts", "rerun", "rally", "--yes");
      await publish();
      await pollUntil(page, "Scan your card");
      await node.ask("POST", `${BASE}/join`, { token: card.token, name: "Owls" });
      await driver.goto(`${link}#t=${card.token}&e=${card.code}`);
      await oak.getByText("3 tries left").waitFor();
      await scoreIs(page, "0");
    },
  };
}
