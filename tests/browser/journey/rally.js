/** A team's rally on /play: a typed code, verdicts, stations without a signal, a voucher, the result and the next run. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import { openOverview, sendCode, tap, tapDock, typeCode } from "./steps.js";
import { runCairnctl } from "../harness/cairnctl.js";
import { waitUntil } from "../harness/nodes.js";
import { inLobby } from "../harness/play_steps.js";
import { huntOf, poll, said, scoreIs } from "../harness/steps.js";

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
 * @param {Page} page
 * @param {string} question the one in view
 * @param {string} text
 */
async function answer(page, question, text) {
  await page.locator(".question").getByText(question).waitFor();
  await page.locator("input[name=answer]").fill(text);
  await tapDock(page, "Check answer");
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
  const [oak, sky, gym, pond] = QUESTIONS.map(({ question }) => question);
  const [task, verdict, saved] = [".task", ".verdict", ".rows .is-saved"].map((selector) => page.locator(selector));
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
      await pollUntil(page, oak);
      await openOverview(page);
      await pollUntil(page, "Ready to play offline");
    },
    async "answer wrong"() {
      await tapDock(page, "Continue");
      await answer(page, oak, "beech");
      await task.getByText("Not quite. 2 tries left").waitFor();
      assert.equal(await styleOf(page, "input.struck", "text-decoration-line"), "line-through");
    },
    async "answer right"() {
      await answer(page, oak, "Oak");
      await verdict.getByText(AFTER).waitFor();
      await scoreIs(page, "1");
      const width = await styleOf(page, ".trail .cairn", "width");
      assert.ok(parseFloat(width) < 100, `the cairn is ${width} wide`);
    },
    async "choose an answer"() {
      await tapDock(page, "Next station");
      await task.getByText(sky).waitFor();
      await task.getByLabel("Venus").tap();
      await task.locator(".is-chosen").getByText("Venus").waitFor();
    },
    async "use the last try"() {
      await tapDock(page, "Check answer");
      await verdict.getByText("No tries are left.").waitFor();
      await scoreIs(page, "1");
    },
    async "win a voucher while a node is dead"() {
      await tapDock(page, "Next station");
      await cluster.kill(doomed);
      await sendCode(page, CODES.cup);
      await pollUntil(page, "Show at the desk");
      await verdict.locator(".qr").waitFor();
    },
    async "collect the prize"() {
      await node.ask("PUT", `${BASE}/players/${player}/adjustments/handed-cup`, { points: 0 });
      await pollUntil(page, "Collected");
    },
    async "scan and answer without a network"() {
      await proxy.stop();
      await tapDock(page, "Next station");
      await task.getByText("Scan the station's card").waitFor();
      await driver.openTab();
      await driver.goto(`${link}#q=${CODES.gym}`);
      await answer(page, gym, "6");
      await tapDock(page, "Type a code");
      await typeCode(page, CODES.pond.toLowerCase());
      await said(page, "Scanned: Pond.");
      await answer(page, pond, "frog");
      await page.locator(".waiting").getByText("Everything is saved.").waitFor();
      await openOverview(page);
      for (const question of [gym, pond]) await saved.getByText(question).waitFor();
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
      await pollUntil(page, "The result is ready.");
      await tap(page, "Show our result");
      await page.locator(".medal.gold").waitFor();
      await page.locator(".award").getByText("Rank 1 of 1").waitFor();
      assert.equal(await page.evaluate(() => document.querySelector(".finish")?.scrollTop), 0);
      await scoreIs(page, "29");
    },
    async "read the solutions"() {
      await tap(page, "Solutions");
      await page.locator(".solution").getByText("Mars").waitFor();
      const outcomes = await page.evaluate(() =>
        [...document.querySelectorAll(".solution .mark-line")].map((one) => one.textContent),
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
      await task.getByText("3 tries left").waitFor();
      await scoreIs(page, "0");
    },
  };
}
