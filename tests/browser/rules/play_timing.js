/** The arithmetic of the timer and of timed stations on /play. */
import assert from "node:assert/strict";
import { test } from "node:test";

import { elapsedMs, nextPollMs, urgencyOf } from "../../../node/pages/play/timing-rules.js";

const [NOW, HOUR_MS] = [1e9, 3600000];
const delay = (page, { random = 0, polledMs = 0, others = [] } = {}) =>
  nextPollMs({ open: [], ...page }, { nowMs: NOW, polledMs, others }, random);

test("a poll follows each opening, close, drop and tip within a second, spread over the phones", () => {
  const at = NOW + 3000;
  const opens = [{ closes_ms: at }, { drop_ms: at }, { tips: [{ text: "Taken" }, { from_ms: at }] }];
  for (const page of [{ upcoming_ms: [at, at + 5000] }, ...opens.map((one) => ({ open: [{}, one] }))])
    assert.deepEqual([delay(page), delay(page, { random: 1 })], [3000, 3700], JSON.stringify(page));
  assert.equal(delay({ upcoming_ms: [at] }, { others: [NOW + 2000] }), 2000);
});

test("a far time, and a tip that is available, need no poll", () => {
  assert.equal(delay({ upcoming_ms: [NOW + HOUR_MS], open: [{ tips: [{ from_ms: NOW - 1 }] }] }), undefined);
});

test("a page that should have changed is polled again, but not for ever", () => {
  assert.deepEqual(
    [0, 9999, 10000].map((ms) => delay({ upcoming_ms: [NOW - ms] })),
    [1000, 1000, undefined],
  );
});

test("a value that falls every second is polled every five", () => {
  assert.equal(delay({ open: [{ drop_ms: NOW + 900 }] }, { polledMs: NOW - 100 }), 4900);
});

test("the clock omits the pauses that have ended, and stands still in a pause and at the finish", () => {
  const timer = { start_ms: NOW - 50000, paused_ms: 10000 };
  assert.equal(elapsedMs({ finish_ms: NOW }, NOW), undefined);
  assert.equal(elapsedMs(timer, NOW), 40000);
  assert.equal(elapsedMs(timer, NOW, NOW - 15000), 25000);
  assert.equal(elapsedMs({ ...timer, finish_ms: NOW - 20000 }, NOW, NOW - 15000), 20000);
  assert.equal(elapsedMs({ ...timer, finish_ms: NOW, elapsed_ms: 39000 }, NOW), 39000);
  assert.equal(elapsedMs({ start_ms: NOW }, NOW, NOW - 15000), 0);
});

test("the finish is due five minutes before the limit, which is passed with the next whole second", () => {
  const urgencies = [-300001, -300000, 999, 1000].map((ms) => urgencyOf(HOUR_MS + ms, HOUR_MS));
  assert.deepEqual(urgencies, ["early", "due", "due", "over"]);
  assert.deepEqual([urgencyOf(HOUR_MS, 0), urgencyOf(undefined, 1000)], ["early", "early"]);
});
