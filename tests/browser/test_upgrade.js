/** Phones that have cached /play of release 0.2.0, while their cluster is upgraded to this build. */
import assert from "node:assert/strict";

import { isCurrentPage } from "./harness/earlier_steps.js";
import { isControlled, replaceWorker } from "./harness/service_worker.js";
import { huntOf, join, said, scoreIs, sendCode, storedMe, visit, waiting } from "./harness/steps.js";

const OLD = {
  name: "Your name",
  code: "Code of the hunt",
  start: "Start",
  open: "To be found",
  haveCode: "I have a code",
  treasureCode: "Code at the treasure",
  send: "Send",
};
const HUNT = huntOf("harbour", {
  treasures: [
    ...huntOf().treasures.slice(0, 2),
    { id: "cellar", code: "K7QXM2PLRA", points: 50 },
    { id: "frog", code: "WT4C93HNKX", points: 100, supply: 1 },
  ],
});
const PATH = "/play/harbour";

const claimOnOld = (page, treasure) => page.getByRole("button", { name: `I am there: ${treasure}` }).tap();
const isOld = (page) => page.getByRole("heading", { name: OLD.open }).waitFor();

/** A player who has joined, has the page in the cache, and has found the crane. */
async function oldPhone(stage, name) {
  const context = await stage.profile();
  const page = await visit(stage, context, PATH);
  await join(page, name, "TENT", OLD);
  await claimOnOld(page, "Crane");
  await said(page, "Found: Crane.");
  await isControlled(page);
  return { context, page };
}

/** The page that has stayed open delivers its queue, and plays on until it has a prize and its receipts. */
async function playOnWithTheOldPage({ context, page }) {
  await context.setOffline(false);
  await scoreIs(page, "31");
  await sendCode(page, "WRONG", OLD);
  await said(page, "Nothing here");
  await sendCode(page, "wt4c 93hn kx", OLD);
  await said(page, "Won: Frog!");
  await scoreIs(page, "131");
  await page.getByText(/^Place 1 of /).waitFor();
  await page.getByRole("button", { name: "Save proof of my finds" }).waitFor();
}

/** Neither the page nor its worker reaches a node meanwhile. */
async function whileAllAreDown(cluster, act) {
  await Promise.all(cluster.nodes.map((node) => cluster.kill(node)));
  await act();
  await Promise.all(cluster.nodes.map((node) => node.start(cluster.nodes.find((one) => one !== node).peer, node.peer)));
  await cluster.becomeWhole();
}

export const upgradeTests = {
  async "the cached page plays on after an upgrade, and its successor delivers what it has queued"(stage) {
    const { cluster } = stage;
    await cluster.play(HUNT);
    const [open, closed] = [await oldPhone(stage, "Anna"), await oldPhone(stage, "Ben")];
    await closed.page.close();
    await open.context.setOffline(true);
    await claimOnOld(open.page, "Lighthouse");
    await waiting(open.page, 1);
    await cluster.upgradeAndRise();
    await playOnWithTheOldPage(open);

    // The first opening after the upgrade still comes from the cache.
    const page = await visit(stage, closed.context, PATH);
    await isOld(page);
    await claimOnOld(page, "Lighthouse");
    await said(page, "Found: Lighthouse.");
    await replaceWorker(page);
    await whileAllAreDown(cluster, async () => {
      await sendCode(page, "K7QXM2PLRA", OLD);
      await sendCode(page, "WRONG", OLD);
      await waiting(page, 2);
      await page.reload();
      await isCurrentPage(page);
      await waiting(page, 2);
    });
    await said(page, "1 of 2 was a find");
    await scoreIs(page, "81");
    const { player } = await storedMe(page, "harbour");
    const stored = await cluster.nodes[0].ask("GET", `/v1/hunts/harbour/players/${player}?consistent=true`);
    assert.deepEqual([stored.name, stored.score], ["Ben", "81"]);
  },
};
