/** The last places of a hunt, when one range has used up its share of `join.max` and others cannot return theirs. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import { Cluster } from "./harness/nodes.js";
import { huntOf, join, storedMe, visit } from "./harness/steps.js";

const MAX = 8;
const LEVEL_WITHOUT_RETURNS = 11;

/** Joins until a key is rejected. Resolves to that key and the number of players. */
async function fillOneRange(node, id) {
  for (let joined = 0; ; joined++) {
    const key = randomUUID();
    try {
      await node.ask("POST", `/v1/hunts/${id}/join`, { key, code: "TENT" });
    } catch (error) {
      assert.match(error.message, /"code":"full"/);
      return { key, joined };
    }
  }
}

/** Halving `max` leaves each range its first share and nothing to ask for. Both may fill at once, hence the loop. */
async function unevenHunt({ cluster }) {
  for (let round = 0; ; round++) {
    const id = `last-place-${round}`;
    for (const max of [2 * MAX, MAX]) await cluster.play(huntOf(id, { join: { code: "TENT", max } }));
    const { key, joined } = await fillOneRange(cluster.nodes[0], id);
    if (joined < MAX) return { id, key, joined };
  }
}

async function takeLastPlaces(stage) {
  const { id, key, joined } = await unevenHunt(stage);
  const phone = async () => {
    const context = await stage.profile();
    const seed = ([name, me]) => location.protocol === "https:" && localStorage.setItem(name, JSON.stringify(me));
    await context.addInitScript(seed, [`cairn-play-${id}-me`, { key }]);
    return visit(stage, context, `/play/${id}`);
  };
  for (let players = joined; players < MAX; players++) {
    const page = await phone();
    await join(page, `Pupil ${players}`, "TENT");
    assert.notEqual((await storedMe(page, id)).key, key);
  }
  const late = await phone();
  let joins = 0;
  late.on("request", (request) => (joins += request.method() === "POST"));
  await late.getByLabel("Your name").fill("Late");
  await late.getByLabel("Hunt code").fill("TENT");
  await late.getByRole("button", { name: "Start" }).tap();
  await late.getByText(/is full/).waitFor();
  assert.equal(joins, 24);
}

export const longTests = {
  async "phones whose key meets a full range take the places that are left, and no more"(stage) {
    const shared = stage.cluster;
    stage.cluster = await Cluster.start({ certificate: shared.certificate, level: LEVEL_WITHOUT_RETURNS });
    try {
      stage.origins.push(...stage.cluster.nodes.map((node) => node.url));
      await takeLastPlaces(stage);
    } finally {
      await stage.cluster.stop();
      stage.cluster = shared;
    }
  },
};
