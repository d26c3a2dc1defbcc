/** The state machine of a phone's queue, and the diagnosis of a rejected token: node/pages/play/rules.js. */
import assert from "node:assert/strict";
import { test } from "node:test";

import { awaitsStart, lobbyPauseMs, nextAheadMs, nextEnding } from "../../../node/pages/play/poll.js";
import * as rules from "../../../node/pages/play/rules.js";

const HERE = { x: 1, y: 2 };
const REACTION = { to: "someone", emoji: "👏" };
const RATE = { claims: 10, per_ms: 60000 };

/** A queue with a clock. */
class Phone {
  constructor(hunt = {}) {
    Object.assign(this, { hunt, state: rules.emptyState(), now: 1e6 });
  }

  add(action = HERE, more = {}) {
    const id = rules.enqueue(this.state, { action, ...more }, this.now);
    return this.state.entries.find((entry) => entry.id === id);
  }

  /** Waits until the next entry is due, and returns it as sent. */
  send(random = 0) {
    const next = this.state.entries.find(rules.isWaiting);
    this.now += rules.heldMs(next, this.now);
    return structuredClone(rules.prepare(this.state, this.hunt, this.now, random));
  }

  exchange(outcome, more = {}) {
    const sent = this.send();
    rules.record(this.state, sent, { outcome, ...more }, this.hunt, this.now);
    return sent;
  }
}

test("a judged claim ends, and stays untold until the player has seen it", () => {
  const judged =
    "found pending won lost tap nothing already sold_out closed not_open ended too_fast clock_skew expired";
  for (const outcome of [...judged.split(" "), "full", "revealed"]) {
    const phone = new Phone();
    const entry = phone.add();
    phone.exchange(outcome);
    assert.deepEqual([entry.result, entry.untold], [{ outcome }, true]);
    rules.markTold(phone.state, [entry.id]);
    assert.equal(entry.untold, undefined);
  }
});

test("only the oldest action is numbered, by a step of 1 to 64", () => {
  const phone = new Phone();
  const [first, second] = [phone.add(), phone.add()];
  assert.equal(phone.send(0).seq, 1);
  assert.equal(second.seq, undefined);
  phone.exchange("found");
  assert.deepEqual([first.seq, phone.send(0.9999).seq], [1, 65]);
});

test("a claim that may have been judged is resent unchanged", () => {
  const phone = new Phone();
  phone.add();
  const bytes = ({ seq, time_ms, action }) => ({ seq, time_ms, action });
  const lost = bytes(phone.send(0.5));
  assert.deepEqual(bytes(phone.exchange("unavailable")), lost);
  assert.deepEqual(bytes(phone.exchange("not_open", { why: "paused" })), lost);
  assert.deepEqual(bytes(phone.send()), lost);
});

test("a waiting tip is dropped without a message once a later claim may close its station", () => {
  const TIP = { treasure: "oak", tip: 1 };
  const nextAfter = (later) => {
    const phone = new Phone();
    phone.add(TIP);
    phone.exchange("unavailable");
    phone.add(later);
    const { action } = phone.send();
    assert.ok(phone.state.entries.every((entry) => !entry.untold));
    return action;
  };
  for (const later of [{ treasure: "oak", answer: "acorn" }, { treasure: "oak", skip: true }, { code: "K7QX" }, HERE])
    assert.deepEqual(nextAfter(later), later);
  for (const later of [{ treasure: "elm", answer: "acorn" }, { treasure: "oak", tip: 2 }, REACTION])
    assert.deepEqual(nextAfter(later), TIP);
});

test("a stale or conflicting claim is resent at once above last_seq, with its time", () => {
  for (const outcome of ["stale", "conflict"]) {
    const phone = new Phone();
    const { time_ms } = phone.add();
    phone.add();
    phone.now += 5000;
    phone.exchange(outcome, { last_seq: "700" });
    const again = phone.send();
    assert.deepEqual([again.id, again.seq, again.time_ms, phone.now], [1, 701, time_ms, time_ms + 5000]);
  }
});

test("endless conflicts back off, and the highest seq wraps around", () => {
  const phone = new Phone();
  phone.add();
  const began = phone.now;
  for (let round = 0; round < 20; round++) phone.exchange("conflict", { last_seq: "4294967290" });
  assert.ok(phone.now - began >= 10 * 2000);
  assert.equal(phone.send(0.9).seq, 4294967295);
  phone.exchange("conflict", { last_seq: "4293918719" });
  assert.equal(phone.send().seq, 4293918720);
});

test("a response that another tab has already recorded changes nothing", () => {
  const phone = new Phone({ rate: RATE });
  phone.add();
  const sent = phone.exchange("rate_limited");
  phone.send();
  const before = structuredClone(phone.state);
  rules.record(phone.state, sent, { outcome: "rate_limited" }, phone.hunt, phone.now);
  rules.reject(phone.state, sent, { code: "malformed" });
  assert.deepEqual(phone.state, before);
});

test("a rate-limited claim stays first, and waits for one token under a new seq", () => {
  const phone = new Phone({ rate: RATE });
  phone.add();
  phone.add();
  const limited = phone.exchange("rate_limited");
  const again = phone.send();
  assert.deepEqual([again.id, again.time_ms, phone.now], [limited.id, limited.time_ms, limited.time_ms + 6000]);
  assert.ok(again.seq > limited.seq);
});

test("a hold ends within a minute, or when the clock is set back", () => {
  const phone = new Phone({ rate: { claims: 1, per_ms: 3600000 } });
  const entry = phone.add();
  phone.exchange("rate_limited");
  assert.deepEqual([rules.heldMs(entry, phone.now), rules.heldMs(entry, phone.now - 1)], [60000, 0]);
});

test("with the player's timing, rate-limited claims move forward together, never into the future", () => {
  const phone = new Phone({ rate: RATE, timing: "player" });
  const made = phone.add().time_ms;
  phone.now += 1000;
  const second = phone.add();
  phone.now += 600000;
  const online = phone.now;
  phone.exchange("rate_limited");
  assert.deepEqual([phone.send().time_ms, second.time_ms, phone.now], [made + 6000, made + 7000, online]);
  // Another phone has drained the bucket up to the present.
  let rounds = 0;
  while (phone.exchange("rate_limited").time_ms < online) rounds++;
  assert.ok(rounds < 10, `${rounds} rounds`);
  assert.ok(phone.send().time_ms <= phone.now);
});

/** A phone whose hunt closes in `inMs` and then accepts late claims. */
function closingIn(inMs, hunt) {
  const phone = new Phone();
  phone.hunt = { closes_at_ms: phone.now + inMs, late_ms: 900000, ...hunt };
  return phone;
}

test("only a hunt with late_ms closes the queue", () => {
  const hunt = { closes_at_ms: 1000, late_ms: 500 };
  assert.deepEqual(
    [rules.isClosed(hunt, 999), rules.isClosed(hunt, 1000), rules.lateUntilMs(hunt)],
    [false, true, 1500],
  );
  for (const late_ms of [0, undefined]) assert.equal(rules.isClosed({ ...hunt, late_ms }, 2000), false);
});

test("the limits never move a claim that was made in time past the end", () => {
  for (const outcome of ["rate_limited", "too_fast"]) {
    const phone = closingIn(10000, { rate: RATE, timing: "player" });
    phone.add();
    phone.state.entries[0].time_ms += 9000; // as if the limits had moved it
    const entry = phone.add();
    phone.now += 60000;
    phone.exchange("found");
    const times = [];
    while (rules.isWaiting(entry) && times.length < 20) times.push(phone.exchange(outcome).time_ms);
    assert.ok(Math.max(...times) < phone.hunt.closes_at_ms, outcome);
    assert.equal(entry.result.outcome, outcome, "it must not hold up the queue for ever");
    if (outcome === "rate_limited") assert.equal(times.at(-1), phone.hunt.closes_at_ms - 1);
  }
});

test("with the cluster's timing, a late claim waits for the rate limit and keeps its time", () => {
  const phone = closingIn(1, { rate: RATE });
  const { made_ms } = phone.add();
  phone.now += 60000;
  for (let round = 0; round < 5; round++) assert.equal(phone.exchange("rate_limited").time_ms, made_ms);
});

test("a fast clock does not make a claim late, and a claim after the end is not backdated", () => {
  const phone = closingIn(-60000, { rate: RATE, timing: "player" });
  phone.add(HERE, { ahead_ms: -120000 });
  const late = phone.add();
  const began = phone.now;
  assert.equal(phone.exchange("rate_limited").time_ms, phone.hunt.closes_at_ms - 1);
  phone.exchange("found");
  assert.ok(phone.now - began >= 6000, "the hunt is still open, so waiting helps");
  assert.equal(phone.send().time_ms, late.made_ms);
});

test("an answer is sent, and resent, as it was typed", () => {
  const phone = new Phone();
  const action = { treasure: "zoo", answer: "L’Éléphant !" };
  assert.ok(rules.isClaim(phone.add(action)));
  assert.deepEqual([phone.exchange("stale", { last_seq: "9" }).action, phone.send().action], [action, action]);
});

test("a queue that was stored before late claims existed is sent", () => {
  const phone = closingIn(5, {});
  const entry = { id: 3, action: { code: "A" }, made_ms: phone.now, time_ms: phone.now, seq: 40, sends: 1 };
  phone.state = { last_id: 4, last_seq: 40, entries: [entry, { id: 4, action: HERE, made_ms: 1e6, time_ms: 1e6 }] };
  phone.now += 60000;
  const sent = [phone.exchange("found"), phone.exchange("found")].map(({ seq, time_ms }) => `${seq} ${time_ms}`);
  assert.deepEqual(sent, ["40 1000000", "41 1000000"]);
});

test("a claim that is too fast only because it waited is retried, until its original gap has passed", () => {
  const phone = new Phone();
  phone.add();
  phone.now += 100000;
  const second = phone.add();
  phone.now += 500000;
  phone.exchange("found");
  const online = phone.now;
  while (rules.isWaiting(second)) phone.exchange("too_fast");
  assert.equal(phone.now - online, 100000);
  assert.ok(second.retries < 10);
});

test("a reaction never holds up a find, and never counts twice", () => {
  for (const outcome of ["rate_limited", "unavailable", "not_open"]) {
    const phone = new Phone();
    phone.add(REACTION);
    phone.exchange(outcome, { why: "paused" });
    assert.equal(phone.state.entries.some(rules.isWaiting), false, outcome);
  }
  const phone = new Phone();
  const reaction = phone.add(REACTION);
  phone.exchange("stale", { last_seq: "90" });
  assert.equal(phone.send().seq, 91); // and its response is lost
  phone.exchange("stale", { last_seq: "900" });
  assert.equal(reaction.result.outcome, "stale");
});

test("a code gets its position only after it has found nothing alone", () => {
  for (const early of [true, false]) {
    const phone = new Phone();
    const { id } = phone.add({ code: "A" }, { unplaced: true });
    phone.send();
    if (early) rules.addPlace(phone.state, id, HERE, 5);
    assert.deepEqual(phone.exchange("nothing").action, { code: "A" });
    if (!early) rules.addPlace(phone.state, id, HERE, 5);
    assert.deepEqual(phone.exchange("nothing").action, { code: "A", ...HERE });
    assert.equal(phone.state.entries.some(rules.isWaiting), false);
  }
  const phone = new Phone();
  const found = phone.add({ code: "A" });
  phone.exchange("found");
  rules.addPlace(phone.state, found.id, HERE, 5);
  assert.equal(found.result.outcome, "found");
});

test("actions for an earlier hunt with the same id are rejected unsent", () => {
  const phone = new Phone({ instance: "real" });
  const rehearsed = phone.add(HERE, { instance: "rehearsal" });
  const current = phone.add(HERE, { instance: "real" });
  assert.equal(phone.send().id, current.id);
  assert.deepEqual([rehearsed.rejection, rehearsed.untold], [{ code: "other_hunt" }, true]);
});

test("actions that were made with an earlier run's token are rejected unsent, even without an instance", () => {
  const phone = new Phone({ run: "second" });
  const earlier = phone.add(HERE, { run: "first" });
  const current = phone.add(HERE, { run: "second" });
  assert.equal(phone.send().id, current.id);
  assert.deepEqual(earlier.rejection, { code: "other_hunt" });
});

test("a full queue takes no more, and old results are pruned", () => {
  const phone = new Phone();
  for (let round = 0; round < 2; round++) {
    for (let count = 0; count < rules.WAITING_MAX; count++) assert.ok(phone.add());
    assert.equal(phone.add(), undefined);
    for (const entry of phone.state.entries) rules.reject(phone.state, entry, { code: "malformed" });
  }
  phone.add();
  assert.equal(phone.state.entries.length, rules.WAITING_MAX + 1);
  rules.markTold(
    phone.state,
    phone.state.entries.map(({ id }) => id),
  );
  phone.add();
  assert.equal(phone.state.entries.length, rules.TOLD_MAX + 2);
});

test("only Cairn's own verdict on the request ends an action", () => {
  for (const status of [400, 403, 413, 422]) {
    assert.equal(rules.isFinalError(status, "any"), true, status);
    assert.equal(rules.isFinalError(status, ""), false, "a proxy's");
  }
  for (const status of [401, 404, 408, 429, 500, 503]) assert.equal(rules.isFinalError(status, "any"), false, status);
});

test("a rejected token is replaced, for an earlier hunt, missing from a restored cluster, or erased", () => {
  const me = { key: "k", cluster: "a", instance: "1" };
  const access = (who, why, cluster, instance) => rules.accessAfterRejection(who, { why, cluster, instance });
  for (const cluster of ["a", "b"]) {
    assert.equal(access(me, "replaced", cluster, "1"), "replaced");
    assert.equal(access(me, "other_hunt", cluster, undefined), "reset");
    assert.equal(access(me, "unknown_player", cluster, "2"), "reset");
  }
  assert.equal(access(me, "unknown_player", "a", "1"), "gone");
  assert.equal(access(me, "unknown_player", "b", "1"), "restored");
  assert.equal(access({ key: "k" }, "unknown_player", "b"), "gone", "no evidence of a restore");
  assert.equal(access({ cluster: "a" }, "unknown_player", "b"), "gone", "no key to join with");
});

test("an answer, a tip or a skip whose seq a grant has taken is sent again above it, even after a lost response", () => {
  for (const request of [{ answer: "8" }, { tip: 1 }, { skip: true }]) {
    const phone = new Phone();
    const entry = phone.add({ treasure: "oak", ...request });
    const { seq } = phone.send();
    phone.exchange("conflict", { last_seq: `${seq}`, first: { outcome: "found", treasure: "pond", points: 10 } });
    assert.equal(entry.result, undefined);
    const again = phone.exchange("nothing");
    assert.deepEqual([again.seq, again.action], [seq + 1, { treasure: "oak", ...request }]);
  }
});

const NO_FINDS = { open: [], found: [], pending: [], won: [], lost: [] };

test("a phone waits for a hunt whose first version is not active yet", () => {
  const info = { play: "open", active_from_epoch: "10" };
  const waits = (page) => awaitsStart(info, { ...NO_FINDS, ...page }, 0);
  assert.deepEqual([{ epoch: "9" }, { epoch: "10" }, { epoch: "9", remaining: 0 }].map(waits), [true, false, false]);
});

test("the result is due once a current board is final, 20 s later after a freeze, and never while the hunt is open", () => {
  const over = { play: "open", closes_at_ms: 1000, active_from_epoch: "10" };
  const board = { epoch: "10", final: true };
  const after = (ending, info, around) => nextEnding(ending, info, around, 2000, 50);
  assert.deepEqual(after(undefined, over, board), { due_ms: 50 });
  for (const early of [undefined, { epoch: "10" }, { ...board, epoch: "8" }])
    assert.equal(after(undefined, over, early), undefined);
  assert.equal(after(undefined, { ...over, late_ms: 5000 }, board).due_ms, undefined);
  const frozen = after({ due_ms: 1, shown: true }, { ...over, frozen_at_ms: 500 }, board);
  assert.deepEqual(frozen, { frozen: true });
  assert.equal(after(frozen, over, board).due_ms, 20050);
  const shown = { due_ms: 1, shown: true };
  assert.deepEqual([after(shown, over, board), after(shown, over, { epoch: "11" })], [shown, shown]);
  assert.equal(after(shown, { ...over, closes_at_ms: undefined }, board), undefined);
});

test("a waiting phone sees the start within two seconds, also if its clock is fast", () => {
  const info = { play: "open", opens_at_ms: 60000 };
  for (const fastMs of [0, 700, 8000]) {
    for (const random of [0, 0.99]) {
      let [polls, now] = [0, 1234];
      for (; now < info.opens_at_ms; polls++) {
        assert.ok(awaitsStart(info, NO_FINDS, now + fastMs));
        now += lobbyPauseMs(info, now + fastMs, random);
      }
      assert.ok(now - info.opens_at_ms <= 1000 && polls <= 22, `${polls} polls, the last at ${now}`);
    }
  }
  assert.equal(lobbyPauseMs({ lobby: true }, 0, 0), 5000);
});

test("the wait for the start ends with the first open station, or when none comes", () => {
  const info = { play: "open", opens_at_ms: 60000 };
  assert.ok(awaitsStart({ play: "open", lobby: true }, undefined, 0));
  assert.ok(!awaitsStart(info, { ...NO_FINDS, open: [{}] }, 59000));
  assert.ok(!awaitsStart(info, { ...NO_FINDS, found: ["oak"] }, 61000));
  assert.ok(!awaitsStart(info, NO_FINDS, 70000));
  assert.ok(!awaitsStart({ play: "open" }, undefined, 0));
});

test("a claim's time is corrected once, and is that of the scan", () => {
  for (const offset_ms of [600000, -600000]) {
    const phone = new Phone({ timing: "player" });
    const made_ms = phone.now - 5000;
    const entry = phone.add(HERE, { offset_ms, made_ms });
    const first = phone.exchange("unavailable");
    const second = phone.exchange("found");
    assert.deepEqual(
      [first.time_ms, second.time_ms, second.seq],
      [made_ms + offset_ms, made_ms + offset_ms, first.seq],
    );
    assert.equal(entry.lag_ms, 0);
  }
});

test("a corrected claim waits for the rate limit as long as any other", () => {
  const waits = [0, 600000, -600000].map((offset_ms) => {
    const phone = new Phone({ timing: "player", rate: RATE });
    const entry = phone.add(HERE, { offset_ms });
    phone.exchange("rate_limited");
    return [rules.heldMs(entry, phone.now), entry.time_ms - offset_ms - phone.now];
  });
  assert.deepEqual(waits, Array(3).fill([6000, 6000]));
});

test("a claim after the finish or the cut-off ends, and the next one is sent", () => {
  for (const why of ["finished", "cutoff"]) {
    const phone = new Phone();
    const [late, next] = [phone.add(), phone.add()];
    phone.exchange("ended", { why });
    assert.deepEqual([late.result, phone.send().id], [{ outcome: "ended", why }, next.id]);
  }
});

test("the clock's offset changes only as far as a response proves it wrong", () => {
  const reading = { sentMs: 1000, clusterMs: 21100, receivedMs: 1400 };
  assert.deepEqual(
    [0, 19900, 60000].map((aheadMs) => nextAheadMs(aheadMs, reading)),
    [19700, 19900, 20100],
  );
});
