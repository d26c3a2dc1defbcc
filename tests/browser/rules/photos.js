/** The state machine of a phone's waiting photos: node/pages/play/photo-rules.js. */
import assert from "node:assert/strict";
import { test } from "node:test";

import * as photos from "../../../node/pages/play/photo-rules.js";
import * as rules from "../../../node/pages/play/rules.js";

const HERE = { x: 1, y: 2 };
const EXPIRED = { outcome: "expired", why: "upload" };

class Phone {
  constructor(hunt = {}) {
    Object.assign(this, { hunt, state: rules.emptyState(), now: 1e6 });
  }

  take(treasure, more = {}) {
    return photos.addPhoto(this.state, { action: { treasure, ...HERE }, ...more }, this.now);
  }

  add(action) {
    rules.enqueue(this.state, { action }, this.now);
    return this.state.entries.at(-1);
  }

  next() {
    photos.settlePhoto(this.state);
    return photos.nextUpload(this.state, this.hunt, this.now);
  }

  upload(ticket = "ticket") {
    photos.claimPhoto(this.state, this.next().id, ticket);
  }

  send() {
    return structuredClone(rules.prepare(this.state, this.hunt, this.now, 0));
  }

  exchange(result) {
    const sent = this.send();
    rules.record(this.state, sent, result, this.hunt, this.now);
    return sent;
  }
}

test("a photo has no seq and holds up no claim, and is claimed with the time and place of its taking", () => {
  const phone = new Phone();
  const takenMs = phone.now;
  phone.take("oak");
  assert.equal(phone.send(), undefined);
  phone.now += 60000;
  phone.add({ code: "A" });
  assert.equal(phone.next(), undefined, "a waiting claim gets the connection first");
  assert.equal(phone.exchange({ outcome: "found" }).seq, 1);
  phone.upload();
  const { seq, time_ms, action } = phone.exchange({ outcome: "found" });
  assert.deepEqual([seq, time_ms, action], [2, takenMs, { treasure: "oak", ...HERE, photo: "ticket" }]);
  assert.deepEqual([phone.next(), phone.state.photos], [undefined, []]);
});

test("an expired or invalid ticket is dropped without a message, and the photo is uploaded again", () => {
  const phone = new Phone();
  phone.take("oak");
  phone.upload("first");
  phone.exchange(EXPIRED);
  assert.equal(phone.state.entries[0].untold, undefined);
  phone.upload("second");
  rules.reject(phone.state, phone.send(), { code: "invalid_ticket" });
  assert.equal(phone.state.entries[0].untold, undefined);
  phone.upload("third");
  assert.equal(phone.exchange({ outcome: "expired" }).action.photo, "third");
  assert.equal(phone.next(), undefined, "a photo that is too old for the hunt has ended");
  assert.deepEqual(
    phone.state.entries.map(({ untold }) => untold),
    [true],
  );
});

test("a photo is uploaded again if the stored queue has ended or pruned its expired claim", () => {
  for (const end of [(entries) => Object.assign(entries[0], { result: EXPIRED, untold: true }), (all) => all.pop()]) {
    const phone = new Phone();
    const id = phone.take("oak");
    phone.upload();
    end(phone.state.entries);
    assert.deepEqual([phone.next().id, phone.state.entries], [id, []]);
  }
});

test("one tab uploads at a time, until its lease runs out, and only the first ticket is claimed", () => {
  const phone = new Phone();
  const id = phone.take("oak");
  assert.equal(phone.next().id, id);
  phone.now += photos.LEASE_MS - 1;
  assert.equal(phone.next(), undefined);
  photos.leasePhoto(phone.state, id, phone.now);
  phone.now += photos.LEASE_MS - 1;
  assert.equal(phone.next(), undefined);
  phone.now += 1;
  phone.upload("first");
  photos.claimPhoto(phone.state, id, "second");
  photos.failPhoto(phone.state, id, { code: "hunt_ended" });
  photos.discardPhoto(phone.state, id);
  assert.deepEqual([phone.state.entries.map(({ action }) => action.photo), phone.state.photos.length], [["first"], 1]);
});

test("a code that overtook photos and found nothing is retried once, after the last of them", () => {
  const phone = new Phone();
  const before = phone.add({ code: "EARLY" });
  phone.take("oak");
  phone.take("elm");
  const [code, answer] = [phone.add({ code: "A" }), phone.add({ treasure: "zoo", answer: "cat" })];
  phone.take("ash");
  for (let count = 0; count < 3; count++) phone.exchange({ outcome: "nothing" });
  const sent = [];
  for (let count = 0; count < 4; count++) {
    photos.settlePhoto(phone.state);
    if (!phone.state.entries.some(rules.isWaiting)) phone.upload();
    const { action, seq } = phone.exchange({ outcome: rules.isWaiting(code) ? "nothing" : "found" });
    sent.push(`${seq} ${action.code ?? action.treasure}`);
  }
  assert.deepEqual(sent, ["4 oak", "5 elm", "6 A", "7 ash"]);
  phone.next();
  assert.deepEqual([before, code, answer].map(rules.isWaiting), [false, false, false]);
});

test("a photo's claim does not count as a step for the speed limit", () => {
  const phone = new Phone();
  phone.take("oak");
  phone.now += 600000;
  phone.upload();
  phone.exchange({ outcome: "found" });
  const claim = phone.add(HERE);
  phone.exchange({ outcome: "too_fast" });
  assert.equal(claim.result?.outcome, "too_fast");
});

test("a photo for an earlier run is never uploaded, and the player is told", () => {
  const phone = new Phone({ instance: "real", run: "second" });
  phone.take("oak", { instance: "rehearsal" });
  phone.take("elm", { run: "first" });
  const id = phone.take("ash", phone.hunt);
  assert.equal(phone.next().id, id);
  assert.deepEqual(
    phone.state.entries.map(({ action, rejection, untold }) => `${action.treasure} ${rejection.code} ${untold}`),
    ["oak other_hunt true", "elm other_hunt true"],
  );
});

test("at most 50 photos wait, and they leave room for other claims", () => {
  const phone = new Phone();
  const ids = Array.from({ length: 51 }, (_, at) => phone.take(`s${at}`));
  assert.equal(ids.indexOf(undefined), 50);
  assert.deepEqual(phone.add(HERE).action, HERE);
  photos.discardPhoto(phone.state, ids[7]);
  assert.notEqual(phone.take("oak"), undefined);
});

test("only a refusal that nobody can lift ends a photo", () => {
  const expected = {
    "422 full": "full",
    "413 body_too_large": "large",
    "413 ": "large",
    "429 too_many_photos": "rate",
    "401 unauthorized": "denied",
    "403 banned": "denied",
    "408 request_timeout": "down",
    "400 ": "down",
    "409 hunt_ended": undefined,
    "409 no_photo_task": undefined,
    "422 invalid_photo": undefined,
  };
  for (const [refusal, obstacle] of Object.entries(expected))
    assert.equal(photos.obstacleOf(parseInt(refusal), refusal.slice(4)), obstacle, refusal);
});

/** Two tabs and a cluster. Each step is one transaction of a tab, or one response, which may be lost. */
function simulate(seed) {
  let bits = seed * 7919;
  const below = (limit) => (bits = (bits * 48271) % 2147483647) % limit;
  const phone = new Phone();
  const { state } = phone;
  const [taken, refused, found, judged] = [[], new Set(), [], new Map()];
  const judge = ({ seq, action: { treasure, photo } }) => {
    if (judged.has(seq)) return judged.get(seq);
    if (photo && phone.now - Number(photo) > 180000) return EXPIRED;
    if (photo) found.push(treasure);
    return judged.set(seq, { outcome: photo ? "found" : "nothing" }).get(seq);
  };
  const tabs = [{}, {}];
  for (let step = 0; step < 3000; step++) {
    const isFaulty = step < 600;
    const tab = tabs[below(2)];
    phone.now += isFaulty && below(30) === 0 ? 200000 : below(1000);
    const moves = [
      () => (tab.photo ??= structuredClone(phone.next())),
      () => {
        const { id, action } = tab.photo ?? {};
        if (id !== undefined && isFaulty && below(10) === 0) {
          refused.add(action.treasure);
          photos.failPhoto(state, id, { code: "invalid_photo" });
        } else if (id !== undefined) photos.claimPhoto(state, id, `${phone.now}`);
        tab.photo = undefined;
      },
      () => (tab.sent ??= phone.send()),
      () => {
        const result = tab.sent && judge(tab.sent);
        if (result && !(isFaulty && below(3) === 0)) rules.record(state, tab.sent, result, {}, phone.now);
        tab.sent = undefined;
      },
      () => below(4) === 0 && phone.take(`s${step}`) && taken.push(`s${step}`),
      () => below(8) === 0 && phone.add({ code: "A" }),
      () => below(3) === 0 && Object.assign(tab, { photo: undefined, sent: undefined }), // a reload
    ];
    moves[below(isFaulty ? moves.length : 4)]();
  }
  const failed = state.entries.filter((one) => one.rejection && one.untold).map(({ action }) => action.treasure);
  return { state, taken, found, failed, refused };
}

test("with two tabs, reloads and lost responses, each photo scores once and in order, or the player is told", () => {
  for (let seed = 1; seed <= 40; seed++) {
    const { state, taken, found, failed, refused } = simulate(seed);
    assert.ok(found.length > 3 && failed.every((one) => refused.has(one)), `seed ${seed}: ${found}; ${failed}`);
    assert.deepEqual(
      found,
      taken.filter((one) => !failed.includes(one)),
      `seed ${seed}`,
    );
    assert.deepEqual([state.photos, state.entries.filter(rules.isWaiting)], [[], []], `seed ${seed}`);
  }
});
