/** The Cluster page without a browser: which report it shows over a fake clock, its sentences, and its geometry. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";

Object.defineProperty(globalThis, "navigator", { value: { languages: ["en"] } });
globalThis.document = { documentElement: {} };
const load = (file) => import(new URL(`../../../node/pages/admin/cluster/${file}`, import.meta.url));
const { Monitor, steadyClock } = await load("monitor.js");
const { describeStep, describeVerdict, notesOf } = await load("status-rules.js");
const { arcPath, conditionOf, fitsRing, rolesOf, trackLabels, trackOf } = await load("range-rules.js");
const { LANES, outagesOf, placeMarks, runsOf, scalesOf } = await load("chart-rules.js");
const { describeEvent } = await load("timeline.js");
const { chooseLanguage, LANGUAGES } = await load("../../shared/words.js");
const { t } = await load("cluster-words.js");

/** Only a node serves all tables of texts from one folder, where the pages look for them. */
async function speak(language) {
  await chooseLanguage(language);
  Object.assign(t, (await load(`words/cluster-${language}.js`)).default);
}
await speak("en");

const FEW_COPIES = "2 ranges have fewer copies than wanted: 2 of 3; add nodes, or restart those that are down";
const namesOf = (count) => Array.from({ length: count }, (_, index) => `n${index + 1}`);
const json = (status, body) => ({ status, text: JSON.stringify(body) });

/** Nodes at URLs that are their names. Each is `state` with `failed` peers, or else `dead`, `frozen`, or `responds`. */
class World {
  now = 0;
  requests = [];
  responses = [];

  constructor(count = 3, urls = namesOf(count)) {
    this.nodes = Object.fromEntries(namesOf(count).map((name) => [name, { state: "healthy", seconds: 600 }]));
    const request = (url) => this.request(url);
    this.monitor = new Monitor({ urls: () => urls, request, now: () => this.now, redraw: () => this.monitor.view() });
  }

  pick = (host) => host;

  request(url) {
    this.requests.push(url);
    const [, host, path] = /^(\w+)(.*)/.exec(url);
    const name = this.pick(host);
    const { dead, frozen, delayMs = 0, responds } = this.nodes[name];
    return new Promise((resolve, reject) => {
      const response = responds?.(path) ?? json(200, this.report(name, path));
      const finish = () => (dead || frozen ? reject(new TypeError("failed")) : resolve(response));
      this.responses.push({ due: this.now + (frozen ? 8000 : delayMs), finish });
    });
  }

  report(node, path) {
    const { state, failed = [], events = [], seconds, leaderless = state === "down" } = this.nodes[node];
    return {
      node,
      time_ms: 5e11 + this.now,
      health: { state, down: failed, warnings: [] },
      members: Object.keys(this.nodes).map((name) => ({ name, state: failed.includes(name) ? "failed" : "alive" })),
      ranges: [{ range: 0, leader: leaderless ? undefined : node }],
      history: path.includes("history")
        ? { from_ms: this.now - 1000 * seconds, actions_per_s: Array(seconds).fill(7), events, by: node }
        : undefined,
    };
  }

  set(names, change) {
    for (const name of names) Object.assign(this.nodes[name], change);
  }

  /** Resolves to the successive things that the page shows, such as "healthy n1". */
  async run(ms) {
    const shown = [];
    for (const end = this.now + ms; this.now < end; this.now += 100) {
      if (this.now % 1000 === 0) this.monitor.tick();
      const due = this.responses.filter((response) => response.due <= this.now);
      this.responses = this.responses.filter((response) => response.due > this.now);
      for (const { finish } of due) finish();
      await setImmediate();
      const { state, cluster, stale } = this.monitor.view();
      const frame = stale ? state : `${state} ${cluster.node}`;
      if (frame !== shown.at(-1)) shown.push(frame);
    }
    return shown;
  }
}

async function healthyWorld(count, urls) {
  const world = new World(count, urls);
  assert.deepEqual(await world.run(3000), ["healthy n1"]);
  return world;
}

test("a healthy cluster costs one request a second, and every fifth has the history", async () => {
  const world = await healthyWorld();
  await world.run(7000);
  const five = ["n1/v1/cluster?history=true", ...Array(4).fill("n1/v1/cluster")];
  assert.deepEqual(world.requests, [...five, ...five]);
  assert.equal(world.monitor.view().cluster.history.by, "n1");
});

test("a change fetches the history at the next poll", async () => {
  const world = await healthyWorld();
  world.set(["n1"], { state: "degraded", failed: ["n3"] });
  await world.run(2000);
  assert.equal(world.requests[4], "n1/v1/cluster?history=true");
});

for (const fault of ["dead", "frozen"]) {
  test(`another node takes over from a ${fault} one before the data is stale`, async () => {
    const world = await healthyWorld();
    world.set(["n1"], { [fault]: true });
    world.set(["n2", "n3"], { state: "degraded", failed: ["n1"] });
    assert.match((await world.run(20_000)).join(), /^healthy n1,degraded n[23]$/);
    assert.ok(world.requests.filter((url) => url.startsWith("n1")).length < 8);
  });
}

test("without any node there is no verdict, and the last report has its age", async () => {
  const world = await healthyWorld();
  world.set(namesOf(3), { dead: true });
  assert.deepEqual(await world.run(9000), ["healthy n1", "unknown"]);
  const { cluster, ageMs, failures } = world.monitor.view();
  assert.deepEqual([cluster.node, ageMs, failures.length], ["n1", 10_000, 3]);
  world.set(["n3"], { dead: false });
  assert.equal((await world.run(1000)).at(-1), "healthy n3");
});

test("a response that took seven seconds is not current", async () => {
  const world = new World(1);
  world.set(["n1"], { delayMs: 7000 });
  assert.deepEqual(await world.run(20_000), ["checking", "unknown"]);
  assert.equal(world.monitor.view().cluster.node, "n1");
});

test("a node that is cut off does not make the cluster down", async () => {
  const world = await healthyWorld();
  world.set(["n1"], { state: "down", failed: ["n2", "n3"] });
  world.set(["n2", "n3"], { state: "degraded", failed: ["n1"], delayMs: 900 });
  assert.match((await world.run(20_000)).join(), /^healthy n1,degraded n[23]$/);
});

test("nor does it when the page is opened on it, or when a load balancer reaches it in turn", async () => {
  for (const urls of [namesOf(3), ["balancer"]]) {
    const world = new World(3, urls);
    let turn = 0;
    if (urls.length === 1) world.pick = () => `n${(turn++ % 3) + 1}`;
    world.set(["n1"], { state: "down", failed: ["n2", "n3"] });
    world.set(["n2", "n3"], { state: "degraded", failed: ["n1"] });
    assert.match((await world.run(30_000)).join(), /^checking(,degraded n[23])+$/);
    assert.match(world.monitor.view().cluster.history.by, /n[23]/);
  }
});

test("an outage shows within two seconds, and a node that knows no leader does not hide it", async () => {
  const world = await healthyWorld(5);
  world.set(["n3", "n4", "n5"], { dead: true });
  world.set(["n1"], { state: "down", failed: ["n3", "n4", "n5"] });
  world.set(["n2"], { leaderless: true, seconds: 1 });
  assert.deepEqual(await world.run(2000), ["healthy n1", "down n1"]);
  assert.deepEqual(await world.run(20_000), ["down n1"]);
});

test("of two sides of a partition that are both down, the larger one is shown", async () => {
  const world = await healthyWorld(4);
  world.set(["n1"], { state: "down", failed: ["n2", "n3", "n4"] });
  world.set(["n2", "n3", "n4"], { state: "down", failed: ["n1"] });
  assert.match((await world.run(20_000)).join(), /^healthy n1,down n[234]$/);
});

test("the last of 64 nodes is found, with a few requests at a time", async () => {
  const world = await healthyWorld(64);
  world.set(namesOf(63), { dead: true });
  await world.run(5000);
  assert.ok(world.requests.length <= 3 + 4 + 5 * 5);
  assert.equal((await world.run(15_000)).at(-1), "healthy n64");
});

test("after a restart, a node with a longer history is preferred", async () => {
  const world = new World();
  world.set(["n1", "n2"], { seconds: 5 });
  assert.deepEqual(await world.run(5000), ["healthy n1", "healthy n3"]);
});

test("an open tab keeps its history through restarts that are only seconds apart", async () => {
  const world = new World(1);
  world.set(["n1"], { seconds: 1 });
  await world.run(1000);
  const began = world.monitor.view().history.from_ms;
  await world.run(9000);
  assert.equal(world.monitor.view().history.from_ms, began);
});

test("an open tab keeps its history through a restart of its only node, within a node's limits", async () => {
  const world = new World(1);
  const events = Array.from({ length: 100 }, (_, index) => ({ time_ms: index - 100, type: "quorum_lost" }));
  world.set(["n1"], { events });
  await world.run(1000);
  world.set(["n1"], { dead: true });
  await world.run(11_000);
  world.set(["n1"], { dead: false, seconds: 2, events: [] });
  await world.run(1000);
  const { history } = world.monitor.view();
  assert.deepEqual(history.actions_per_s, [...Array(588).fill(7), ...Array(10).fill(null), 7, 7]);
  assert.deepEqual(history.events, [...events.slice(1), { time_ms: 10_000, type: "history_began", node: "n1" }]);
  assert.equal(outagesOf(history.events).at(-1).end, 10_000, "the new history does not continue the outage");
});

test("a tab that was hidden shows no verdict until it has a new one, and blames no node", async () => {
  const world = await healthyWorld();
  world.now += 60_000;
  assert.deepEqual([world.monitor.view().state, world.monitor.view().stale], ["checking", true]);
  world.set(["n1"], { delayMs: 500 });
  assert.deepEqual(await world.run(2000), ["checking", "healthy n1"]);
});

test("the clock counts sleep, and ignores a wall clock that is set back", () => {
  let [monotonic, wall] = [0, 9e11];
  const now = steadyClock(
    () => monotonic,
    () => wall,
  );
  const after = (monotonicMs, wallMs) => (([monotonic, wall] = [monotonic + monotonicMs, wall + wallMs]), now());
  assert.deepEqual(
    [after(1000, 1001), after(0, 60_000), after(1000, -5e6), after(0, 9000)],
    [1000, 61_000, 62_000, 71_000],
  );
});

test("the reasons of a node that is not ready, and the status of a proxy, are passed on", async () => {
  const world = new World();
  const notReady = (detail, warnings) => json(503, { code: "not_ready", detail, warnings });
  world.set(["n1"], {
    responds: (path) => (path === "/readyz" ? notReady("start n2", ["start n2"]) : notReady("not joined")),
  });
  world.set(["n2"], { responds: () => ({ status: 502, text: "<h1>Bad Gateway</h1>" }) });
  world.set(["n3"], { dead: true });
  assert.deepEqual(await world.run(4000), ["checking", "unknown"]);
  assert.deepEqual(world.monitor.view().failures, [
    { url: "n1", reasons: ["not joined", "start n2"] },
    { url: "n2", reasons: ["HTTP 502"] },
    { url: "n3", reasons: [] },
  ]);
});

test("a node that takes no part in the cluster is not believed", async () => {
  const world = new World();
  const starting = json(503, { code: "not_ready", detail: "waiting for n2", warnings: [] });
  world.set(["n1"], {
    state: "unknown",
    responds: (path) => (path === "/readyz" ? starting : undefined),
  });
  assert.deepEqual(await world.run(4000), ["checking", "healthy n2"]);
  assert.deepEqual(world.monitor.view().failures, [{ url: "n1", reasons: ["waiting for n2"] }]);
});

const healthOf = (more) => ({ state: "degraded", survives: 0, down: [], suspected: [], warnings: [], ...more });

test("the verdict names the nodes and the failures that the cluster survives", () => {
  const verdicts = [
    [{ state: "healthy", survives: 1 }, "survives 1 failure"],
    [{ state: "healthy" }, "survives no failure"],
    [{ down: ["n1"] }, "n1 is down; survives no further failure"],
    [
      { down: ["a", "b"], suspected: ["c"], survives: 2 },
      "a and b are down; c is not responding; survives 2 further failures",
    ],
    [{ down: namesOf(30) }, "n1, n2, n3, n4 and 26 more are down; survives no further failure"],
    [{ cause: "few_copies" }, "some ranges have too few copies; survives no further failure"],
  ];
  for (const [health, text] of verdicts) assert.equal(describeVerdict(healthOf(health)).text, text);
});

const brokenOf = (count) =>
  healthOf({
    cause: "broken_link",
    warnings: [{ cause: "broken_link", text: "in English" }],
    broken_links: namesOf(Math.min(count, 16)).map((name) => ["x", name]),
    broken_link_count: count,
  });

test("the verdict names a few broken links, and promises no failure that the cluster survives", () => {
  assert.deepEqual(describeVerdict(brokenOf(1)), { text: "the link between x and n1 is broken", cause: undefined });
  assert.deepEqual(notesOf(brokenOf(1)), []);
  assert.equal(
    describeVerdict(brokenOf(40)).text,
    "40 links are broken: between x and n1, between x and n2, between x and n3 and 37 more",
  );
});

test("the cause of a degraded state is shown once, and outside the live region", () => {
  const [settling, clock] = [
    { cause: "settling_stalled", text: "settling is 7 epochs behind" },
    { cause: "clock_set", text: "the clock was set" },
  ];
  const health = healthOf({ down: ["n1"], cause: settling.cause, warnings: [settling, clock] });
  assert.deepEqual(describeVerdict(health), { text: "n1 is down; prizes are not being decided", cause: settling.text });
  assert.deepEqual(notesOf(health), [{ summary: "the clock has jumped", detail: clock.text }]);
});

test("every cause of a warning has a summary, and an unknown one keeps the node's sentence", () => {
  const source = readFileSync(new URL("../../../node/turn/alarms.c", import.meta.url), "utf8");
  const causes = [...source.matchAll(/\[ALARM_\w+\] = "(\w+)"/g)].map(([, cause]) => cause);
  assert.deepEqual([...Object.keys(t.causes), "few_copies"].sort(), causes.sort());
  const health = healthOf({ state: "down", cause: "later", warnings: [{ cause: "later", text: "in English" }] });
  assert.deepEqual(describeVerdict(health), { text: "in English", lang: "en" });
});

test("a repair replaces the advice to add nodes", () => {
  const warnings = [{ cause: "few_copies", text: FEW_COPIES }];
  assert.deepEqual(notesOf(healthOf({ warnings })), [{ summary: t.fewCopies, detail: FEW_COPIES }]);
  assert.deepEqual(notesOf(healthOf({ warnings, next: { step: "rebuild" } })), []);
});

const STEPS = [
  [{ step: "start", nodes: ["n1"] }, "Start n1 again, or add a node."],
  [{ step: "rebuild", nodes: ["n4"], in_ms: 11_700 }, "Rebuilding on n4 in about 12\u00a0s."],
  [{ step: "rebuild", nodes: ["n4"], in_ms: 3_600_000 }, "Rebuilding on n4 in about 60\u00a0min."],
  [{ step: "rebuild", nodes: ["n4"], in_ms: 0 }, "Rebuilding on n4 shortly."],
  [{ step: "move", count: 5 }, "Moving 5 ranges."],
  [{ step: "remove", nodes: ["n2"] }, "n2 holds no replicas. Start it again, or remove it:"],
  [{ step: "add", count: 1 }, "Add 1 node, so that every range has all its copies."],
  [
    { step: "network", nodes: ["n1", "n2"] },
    "Check the firewall and the MTU between n1 and n2 before you stop any node. Play goes on if a third node reaches both.",
  ],
  [{ step: "of a later release", text: "Do this" }, "Do this"],
];

test("each step has its sentence", () => {
  for (const [next, text] of STEPS) assert.equal(describeStep(healthOf({ next })).text, text);
  const outage = healthOf({ state: "down", next: { step: "start", nodes: ["n1", "n2"] } });
  assert.match(describeStep(outage).text, /^Start enough of n1 and n2 to restore the quorum/);
});

test("every language names the node or the number of each step and event", async () => {
  const ofNodes = ["joined", "failed", "left", "back", "removed", "history_began", "of_a_later_release"];
  for (const language of Object.keys(LANGUAGES).reverse()) {
    await speak(language);
    for (const [next] of STEPS)
      assert.ok(describeStep(healthOf({ next })).text.includes(next.nodes?.[0] ?? next.count ?? next.text));
    for (const type of ofNodes) assert.match(describeEvent({ type, node: "n7" }), /n7/);
    for (const type of ["leaders_moved", "moves_began", "moves_ended"])
      assert.match(describeEvent({ type, count: 6 }), /6/);
    for (const [count, pattern] of [
      [1, /^\D*x \S+ n1/],
      [6, /6.*x \S+ n1/],
    ]) {
      assert.match(describeVerdict(brokenOf(count)).text, pattern);
      for (const type of ["link_broken", "detour_ended"])
        assert.match(describeEvent({ type, node: "x", peer: "n1", count }), pattern);
    }
  }
});

test("a replica has one role, and a range the gravest of its conditions", () => {
  const range = { leader: "a", voters: ["a", "b", "c", "d"], learners: ["e"], joining: ["e"], leaving: ["c", "d"] };
  const roles = { a: "leader", b: "follower", c: "leaving", d: "failed", e: "joining" };
  assert.deepEqual(Object.fromEntries(rolesOf(range, new Set(["d"]))), roles);
  const conditions = [[], ["d"], ["a"]].map((down) => conditionOf(range, new Set(down)));
  assert.deepEqual(conditions, ["moving", "short", "leaderless"]);
});

test("the ring holds 9 nodes and 128 ranges, and numbers the tracks of long names", () => {
  const fits = (members, ranges) => fitsRing({ members: Array(members), ranges: Array(ranges) });
  assert.deepEqual([fits(1, 1), fits(9, 128), fits(10, 16), fits(3, 129)], [true, true, false, false]);
  assert.ok(trackOf(8, 9).inner > 60 && trackOf(8, 9).outer < trackOf(7, 9).inner);
  assert.deepEqual([trackLabels(["a", "n-123"]), trackLabels(["a", "cairn-0"])].flat(), ["a", "n-123", "1", "2"]);
  assert.match(arcPath({ from: 0, to: 65535 }, trackOf(0, 1)), / 0 1 1 .* 0 1 0 /, "a single range is a large arc");
});

test("the chart draws no line across seconds without a sample", () => {
  const runs = runsOf({ from_ms: 5000, actions_per_s: [null, 3, 0, null, null, 9] });
  const expected = ["6000:3,7000:0", "10000:9"];
  assert.deepEqual(
    runs.map((run) => run.map(({ time, rate }) => `${time}:${rate}`).join()),
    expected,
  );
});

test("the chart's scales hold the whole history, up to ten minutes", () => {
  for (const [seconds, rate, minutes, top] of [
    [0, 0, 1, 10],
    [120, 101, 2, 120],
    [121, 801, 5, 1000],
    [600, 250_000, 10, 300_000],
  ]) {
    const scales = scalesOf({ from_ms: 1e6, actions_per_s: Array(seconds).fill(rate) });
    assert.deepEqual([scales.minutes, scales.top, scales.end], [minutes, top, 1e6 + 1000 * seconds]);
  }
});

test("an outage is shaded also if its start or its end is not in the history", () => {
  const events = ["quorum_back", "failed", "quorum_lost", "quorum_back", "quorum_lost"];
  assert.deepEqual(outagesOf(events.map((type, time_ms) => ({ type, time_ms }))).map(Object.values), [
    [-Infinity, 0],
    [2, 3],
    [4, Infinity],
  ]);
});

test("marks that crowd get a lane each while there is one, and a failure gets the first", () => {
  const types = [...Array(99).fill("leaders_moved"), "failed"];
  const marks = placeMarks(
    types.map((type) => ({ event: { type }, x: 290, label: "n1 failed" })),
    300,
  );
  assert.deepEqual([marks.length, marks[0].event.type, marks[0].side], [100, "failed", -1]);
  assert.deepEqual(
    marks.flatMap((mark) => mark.lane ?? []),
    [...Array(LANES).keys()],
  );
});
