/**
 * A property of the phone's queue, with real storage and real nodes: lost requests and responses, reloads, several
 * tabs and phones, rate limits and offline periods never change the final score.
 *
 * A seed fixes the actions and the faults, though not their timing. CAIRN_SEED runs one seed.
 */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import { waitUntil } from "./harness/nodes.js";
import { visit } from "./harness/steps.js";

const STATIONS = 10;
const EMOJI = "👏";

/** Two chains, of which one takes codes: a claim that overtakes its predecessor finds nothing. */
function huntOf(id, more) {
  const chain = (name, where) =>
    Array.from({ length: STATIONS }, (_, at) => ({
      id: `${name}-${at}`,
      points: 1 + at,
      ...where(at),
      ...(at > 0 && { requires: [`${name}-${at - 1}`] }),
    }));
  const treasures = [
    ...chain("place", (at) => ({ at: { x: 100 * at, y: 0 }, radius: 10 })),
    ...chain("code", (at) => ({ code: `CODE${at}` })),
  ];
  return { hunt: id, plane: "flat", join: { code: "TENT" }, reactions: [EMOJI], treasures, ...more };
}

const FULL_SCORE = STATIONS * (STATIONS + 1);

/**
 * Runs in the page: one phone with two tabs makes `actions`, with misses and reactions among them. Resolves to its
 * entries once none is waiting.
 */
async function playPhone({ seed, hunt, me, friend, actions, emoji }) {
  const { Queue } = await import("/pages/play-queue.js");
  const { isWaiting } = await import("/pages/play-rules.js");
  const { findHunt, sleep } = await import("/pages/cluster.js");
  const info = await findHunt(hunt);
  const generator = (state) => () => (state = (Math.imul(state, 1664525) + 1013904223) >>> 0) / 2 ** 32;
  const [script, network, steps] = [1, 2, 3].map((stream) => generator(Math.imul(seed * 4 + stream, 2654435761)));

  const { fetch } = window;
  let offline = false;
  window.fetch = async (...request) => {
    const fate = network();
    if (offline || fate < 0.1) throw new TypeError("the request was lost");
    const response = await fetch(...request);
    if (fate < 0.3) throw new TypeError("the response was lost");
    if (fate > 0.9) await sleep(50);
    return response;
  };

  // A reloaded tab dies wherever it was: nothing that it receives from then on reaches storage.
  const open = () => {
    const tab = { queue: new Queue(hunt, me.player, steps), closed: false };
    const change = tab.queue.store.change.bind(tab.queue.store);
    tab.queue.store.change = (work) => (tab.closed ? Promise.reject(new Error("closed")) : change(work));
    (async () => {
      while (!tab.closed) {
        if (!(await tab.queue.sendNext(me.token, info).catch(() => false))) await sleep(10);
      }
    })();
    return tab;
  };
  const tabs = [open(), open()];
  const anyTab = () => Math.floor(script() * tabs.length);
  const reload = (at) => {
    tabs[at].closed = true;
    tabs[at] = open();
  };
  for (const action of actions) {
    if (script() < 0.25) offline = !offline;
    if (script() < 0.3) await tabs[anyTab()].queue.add({ action: { x: -500, y: -500 } });
    if (script() < 0.2) await tabs[anyTab()].queue.add({ action: { to: friend, emoji } });
    await tabs[anyTab()].queue.add({ action });
    await sleep(script() * 20);
    if (script() < 0.3) reload(anyTab());
  }
  offline = false;
  let entries;
  const until = Date.now() + 50000;
  while ((entries = await tabs[0].queue.list()).some(isWaiting) && Date.now() < until) {
    await sleep(20);
    if (script() < 0.1) reload(1);
  }
  for (const tab of tabs) tab.closed = true;
  window.fetch = fetch;
  return entries;
}

/** Two phones share one token. */
async function playSeed(node, pages, hunt, seed) {
  const path = `/v1/hunts/${hunt}`;
  const join = (name) => node.ask("POST", `${path}/join`, { key: randomUUID(), code: "TENT", name });
  const [me, friend] = await Promise.all([join("Team"), join("Friend")]);
  const stations = [...Array(STATIONS).keys()];
  const routes = [stations.map((at) => ({ x: 100 * at, y: 0 })), stations.map((at) => ({ code: `CODE${at}` }))];
  const common = { hunt, me, friend: friend.player, emoji: EMOJI };
  const phones = await Promise.all(
    pages.map((page, at) => page.evaluate(playPhone, { ...common, seed: 2 * seed + at, actions: routes[at] })),
  );
  const what = `${hunt}, seed ${seed}`;
  const outcomes = phones.map((entries) =>
    entries.filter(({ action }) => action.x !== -500 && !action.to).map(({ result }) => result?.outcome),
  );
  assert.deepEqual(outcomes, [stations.map(() => "found"), stations.map(() => "found")], what);
  assert.equal((await node.ask("GET", `${path}/players/${me.player}?consistent=true`)).score, `${FULL_SCORE}`, what);
  const entries = phones.flat();
  const reactions = (outcomes) => entries.filter(({ action, result }) => action.to && outcomes.test(result.outcome));
  return {
    what,
    friend: `${path}/players/${friend.player}`,
    surely: reactions(/reacted/).length,
    atMost: reactions(/reacted|stale|unavailable/).length,
    retried: entries.filter(({ retries }) => retries > 0).length,
    resent: entries.filter(({ sends }) => sends > 1).length,
  };
}

async function playSeeds(stage, seeds) {
  const [home] = stage.cluster.nodes;
  const rate = { claims: 2, per_ms: 250 };
  const hunts = [
    huntOf("queue-free", {}),
    huntOf("queue-rate", { rate }),
    huntOf("queue-own-clock", { rate, timing: "player", claim_ttl_ms: 3600000 }),
  ];
  await Promise.all(hunts.map((hunt) => stage.cluster.play(hunt)));
  const pages = await Promise.all([0, 1].map(async () => visit(stage, await stage.profile(), "/")));
  const runs = [];
  for (const seed of process.env.CAIRN_SEED ? [Number(process.env.CAIRN_SEED)] : seeds)
    runs.push(await playSeed(home, pages, hunts[seed % hunts.length].hunt, seed));

  const ended = BigInt((await home.ask("GET", "/v1/cluster")).epoch);
  for (const { what, friend, surely, atMost } of runs) {
    const { reactions } = await waitUntil("settled reactions", async () => {
      const page = await home.ask("GET", friend);
      return BigInt(page.settled_through_epoch ?? 0) >= ended && page;
    });
    const received = reactions[EMOJI] ?? 0;
    assert.ok(surely <= received && received <= atMost, `${what}: ${received} reactions, not ${surely} to ${atMost}`);
  }
  const total = (key) => runs.reduce((sum, run) => sum + run[key], 0);
  assert.ok(total("resent") > 0, "no fault was injected");
  // A single seed may play the hunt without a rate limit.
  assert.ok(total("retried") > 0 || runs.length === 1, "no action was retried under a new number");
  console.log(`        ${runs.length} seeds: ${total("retried")} actions renumbered, ${total("resent")} resent`);
}

export const tests = {
  "faults never change the final score": (stage) => playSeeds(stage, [1, 2, 3]),
};

export const longTests = {
  "faults never change the final score, with fresh seeds"(stage) {
    const first = Math.floor(Math.random() * 1e6);
    return playSeeds(
      stage,
      Array.from({ length: 24 }, (_, at) => first + at),
    );
  },
};
