/** The cached /play of release 0.4.0, in a hunt that uses what this build has added. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import { answer, cardOf, choose, isEarlierPage } from "./harness/earlier_steps.js";
import { scan, showResult } from "./harness/play_steps.js";
import { isCached, isControlled, replaceWorker } from "./harness/service_worker.js";
import { eventually, huntOf, join, press, scoreIs, storedMe, visit, waiting } from "./harness/steps.js";

const BASE = "/v1/hunts/rally";
/** The points are powers of two, so a score tells exactly which answers were counted. */
const TREASURES = [
  { id: "oak", title: "Oak", question: "Which tree has acorns?", answers: ["oak"], tries: 3, points: 1 },
  { id: "gym", title: "Gym", question: "How many hoops?", answers: ["6"], match: "auto", scan: "GYM4K7QX", points: 2 },
  { id: "sky", title: "Sky", question: "Which is red?", answers: ["Mars"], choices: ["Venus", "Mars"], points: 4 },
  { id: "pond", title: "Pond", question: "Who croaks?", answers: ["frog"], points: 8 },
];
const rally = (more) =>
  huntOf("rally", {
    look: { teams: true },
    keep_answers: true,
    treasures: TREASURES,
    route: { order: "rotate", ahead: 64, stations: TREASURES.map(({ id }) => id) },
    ...more,
  });

/** A phone that has the page in its cache, from another hunt. */
async function cachedPhone(stage) {
  await stage.cluster.play(huntOf("earlier", { treasures: [TREASURES[0]] }));
  const context = await stage.profile({ reducedMotion: "reduce" });
  const page = await visit(stage, context, "/play/earlier");
  await join(page, "Anna", "TENT");
  await isControlled(page);
  await page.close();
  return context;
}

export const upgradeTests = {
  async "the cached page takes a new team card, and plays a rally to the end, partly offline"(stage) {
    const { cluster } = stage;
    const [node] = cluster.nodes;
    const context = await cachedPhone(stage);
    await cluster.upgradeAndRise();
    await cluster.play(rally());
    const { player } = await node.ask("POST", `${BASE}/join`, { key: randomUUID(), name: "Owls" });
    const card = await node.ask("PUT", `${BASE}/players/${player}/token`);
    assert.match(card.code, /^\w{4}-\w{4}-\w{4}$/);

    const page = await visit(stage, context, `/play/rally#t=${card.token}&e=${card.code}`);
    const [oak, gym, sky, pond] = TREASURES.map(({ title }) => cardOf(page, title));
    await gym.getByText("How many hoops?").waitFor(); // the new page would ask for the station's card
    assert.equal((await storedMe(page, "rally")).token, card.token);
    await answer(oak, "beech");
    await oak.getByText("2 tries left").first().waitFor();
    await answer(oak, "Oak");
    await scoreIs(page, "1");
    await replaceWorker(page);
    assert.ok(await isCached(page, "/pages/play-navigation.js"), "the cache lacks a module of the new page");

    await context.setOffline(true);
    await scan(page, "GYM4K7QX");
    await answer(gym, "6.0");
    await choose(sky, "Mars");
    await answer(pond, "frog");
    await waiting(page, 3);
    const closes_at = new Date().toISOString();
    await cluster.play(rally({ closes_at, late_ms: 300000 }));
    await context.setOffline(false);
    await scoreIs(page, "15");

    const { instance } = await node.ask("GET", `${BASE}/info`);
    await cluster.play(rally({ closes_at, solutions: instance }));
    await eventually(page, page.getByText("Final result: Rank 1 of 1"));
    await isEarlierPage(page);

    await page.reload();
    await (await showResult(page)).getByText("Rank 1 of 1").waitFor();
    await page.locator(".figures").getByText("4/4 solved").waitFor();
    await press(page, "Solutions");
    await page.locator(".solution").getByText("frog").first().waitFor();
  },
};
