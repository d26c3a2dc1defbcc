/** What the conformance suite cannot express in JSON. Each case has its own server. test_package.py runs this. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { test } from "node:test";

import { Cairn, Device, Problem, Unavailable } from "cairn-client";

/** `respond` gives [status, JSON, headers], or nothing to drop the connection. Resolves to the server's address. */
async function serve(context, respond) {
  const server = createServer(async (request, response) => {
    const [status, value, headers] = (await respond(await text(request), request)) ?? [];
    if (status) response.writeHead(status, headers).end(JSON.stringify(value));
    else response.destroy();
  });
  context.after(() => {
    server.close();
    server.closeAllConnections();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${server.address().port}`;
}

const claim = (player, seq, more) => ({ player, seq, x: 0, y: 0, time_ms: 1, ...more });
const result = ({ player, seq }, outcome = "found") => ({ player, seq: String(seq), outcome });
const judge = (body) => [200, { results: JSON.parse(body).claims.map((one) => result(one)) }];

test("a call is serialised when it is made, and fails alone if that is impossible", async (context) => {
  const cairn = new Cairn(await serve(context, judge));
  const reused = claim("a", 1);
  const first = cairn.claimOne("park", reused);
  reused.seq = 2;
  const calls = [first, cairn.claimOne("park", claim("a", 3n)), cairn.claimOne("park", reused)];
  await assert.rejects(calls[1], TypeError);
  await assert.rejects(cairn.claim("park", reused), /^TypeError: .*claimOne/);
  assert.deepEqual([(await calls[0]).seq, (await calls[2]).seq], ["1", "2"]);
});

test("a position that is not a number is rejected, and not sent as none", async (context) => {
  const cairn = new Cairn(await serve(context, judge));
  const attempt = { treasure: "zoo", answer: "oak", lat: NaN, lon: 0, time_ms: 1 };
  const device = new Device(cairn, "park", "a");
  await assert.rejects(cairn.claimOne("park", claim("a", 1, { y: Infinity })), /^TypeError: y /);
  await assert.rejects(cairn.claimNext("park", "a", attempt), /^TypeError: lat /);
  await assert.rejects(device.add(attempt), /^TypeError: lat /);
  assert.deepEqual(device.queue.waiting, []);
});

test("a client remembers the numbers of at most 10 000 players", async (context) => {
  const replies = [[200, { results: [{ outcome: "stale", last_seq: "1000" }] }]];
  const cairn = new Cairn(await serve(context, (body) => replies.pop() ?? judge(body)));
  const seqOf = async (player) => Number((await cairn.claimNext("park", player, { code: "A", time_ms: 1 })).seq);
  const seqs = [await seqOf("first")];
  for (const others of [5000, 10_000]) {
    await Promise.all(Array.from({ length: others }, (_, at) => seqOf(`${others}-${at}`)));
    seqs.push(await seqOf("first"));
  }
  assert.ok(1000 < seqs[0] && seqs[0] < seqs[1] && seqs[2] <= 64, `${seqs}`);
});

test("a signal ends the events during a request and during a backoff", async (context) => {
  for (const reply of [new Promise(() => {}), [503, { code: "overloaded" }, { "Retry-After": "3600" }]]) {
    const abort = new AbortController();
    const node = await serve(context, () => {
      setTimeout(() => abort.abort(), 50);
      return reply;
    });
    const pages = new Cairn(node, { patienceMs: Infinity }).events("park", "", { signal: abort.signal });
    assert.equal((await pages.next()).done, true);
  }
});

test("a throttled caller does not turn to another node", async (context) => {
  const keys = [];
  const node = await serve(context, (body) => {
    keys.push(JSON.parse(body).key);
    return [429, { code: "too_many_joins" }, { "Retry-After": "3600" }];
  });
  // The patience grows if the machine was too slow for one attempt.
  for (let patienceMs = 200; patienceMs < 60_000; patienceMs *= 2) {
    const error = await new Cairn([node, node], { patienceMs })
      .join("park", `${patienceMs}`, "")
      .catch((error) => error);
    assert.ok(error instanceof Unavailable);
    if (error.message.includes("too_many_joins"))
      return assert.equal(keys.filter((key) => +key === patienceMs).length, 1);
  }
  assert.fail("the error does not name its cause");
});

test("a feature above the cluster's level is a Problem with all its members", async (context) => {
  const problem = { code: "not_supported", detail: "needs level 12", field: "claims[0].tip", level: { in_effect: 11 } };
  const cairn = new Cairn(await serve(context, () => [501, problem]));
  await assert.rejects(cairn.claimOne("park", claim("a", 1)), { name: "Problem", members: { level: problem.level } });
});

test("request() sends text and bytes as they are, and rejects what it cannot send", async (context) => {
  const cairn = new Cairn(await serve(context, (body, { headers }) => [200, [headers["content-type"], body]]));
  const options = { headers: { "content-type": "application/yaml" } };
  for (const body of ["title: é", Buffer.from("title: é"), new Blob(["title: é"])])
    assert.deepEqual(await cairn.request("PUT", "/v1/hunts/park", body, options), ["application/yaml", "title: é"]);
  await assert.rejects(cairn.request("GET", "v1/cluster"), TypeError);
  await assert.rejects(cairn.request("GET", "/v1/cluster", {}), TypeError);
});

test("a client needs an address, and does not print a password", () => {
  for (const nodes of [[], "", " , ", ["/prefix"], "http://", "http://me:secret@127.0.0.1", "me:secret@127.0.0.1"])
    assert.throws(() => new Cairn(nodes), /^TypeError: (?!.*secret).*address/);
});

test("the players of a lost range do not use up the requests", async (context) => {
  let isBack = false;
  let arrived;
  const node = await serve(context, (body) => {
    const { claims } = JSON.parse(body);
    if (claims.some(({ player }) => player === arrived.player)) arrived.resolve();
    return isBack || claims[0].player === "free" ? judge(body) : [503, { code: "unavailable" }, { "Retry-After": "1" }];
  });
  const cairn = new Cairn(node, { patienceMs: 600_000 });
  const stuck = [];
  for (let player = 0; player < 80; player++) {
    stuck.push(cairn.claimOne("park", claim(`${player}`, 1)));
    await new Promise((resolve) => (arrived = { player: `${player}`, resolve }));
  }
  assert.equal((await cairn.claimOne("park", claim("free", 1))).outcome, "found");
  isBack = true;
  assert.deepEqual(new Set((await Promise.all(stuck)).map(({ outcome }) => outcome)), new Set(["found"]));
});

const seed = Number(process.env.CAIRN_SEED ?? 1);

test(`random calls keep each player's order under random faults (seed ${seed})`, async (context) => {
  let state = seed;
  const random = (limit) => (state = (state * 48271) % 2147483647) % limit;
  const [inFlight, judged, violations] = [new Set(), new Map(), []];
  const node = await serve(context, async (body) => {
    const { claims } = JSON.parse(body);
    const players = new Set(claims.map(({ player }) => player));
    for (const player of players) if (inFlight.has(player)) violations.push(`${player} is in two requests`);
    players.forEach((player) => inFlight.add(player));
    await new Promise((resolve) => setTimeout(resolve, random(3)));
    players.forEach((player) => inFlight.delete(player));
    const invalid = claims.findIndex(({ x }) => x < 0);
    if (invalid >= 0) return [422, { code: "out_of_range", field: random(2) ? `claims[${invalid}].x` : undefined }];
    const [fault, lost] = [random(10), `${random(60)}`];
    if (fault < 2) return [undefined, [503, { code: "unavailable" }]][fault];
    for (const { player, seq } of claims.filter(({ player }) => player !== lost)) {
      if (seq <= judged.get(player)) violations.push(`${player} sent ${seq} after ${judged.get(player)}`);
      judged.set(player, seq);
    }
    return [200, { results: claims.map((one) => result(one, one.player === lost ? "unavailable" : "found")) }];
  });
  const cairn = new Cairn([node, node], { patienceMs: 600_000 });
  const checks = [];
  for (let seq = 0; seq < 600;) {
    const claims = Array.from({ length: 1 + random(3) }, () => claim(`${random(30)}`, ++seq, { x: random(30) - 1 }));
    const call = cairn.claim("park", claims);
    const expected = claims.map((one) => result(one));
    if (claims.some(({ x }) => x < 0)) checks.push(assert.rejects(call, Problem));
    else checks.push(call.then((results) => assert.deepEqual(results, expected)));
    if (random(10) === 0) await new Promise((resolve) => setTimeout(resolve, 1));
  }
  await Promise.all(checks);
  assert.deepEqual(violations, []);
  await new Promise(setImmediate);
  assert.equal(cairn.batchers.size, 0, "the client keeps a queue for a hunt without calls");
});
