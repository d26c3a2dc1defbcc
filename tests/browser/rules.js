/** The rules for a phone's queue and for a rejected token: node/pages/play-rules.js. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

const source = readFileSync(new URL("../../node/pages/play-rules.js", import.meta.url), "utf8");
const { accessAfterRejection, fateByRefusal, fateByResult } = await import(
  "data:text/javascript," + encodeURIComponent(source)
);

const judged = (
  "found pending won lost tap nothing already sold_out closed not_open ended too_fast rate_limited " +
  "clock_skew expired full"
).split(" ");
for (const outcome of judged) assert.equal(fateByResult({ outcome }), "done", outcome);
assert.equal(fateByResult({ outcome: "ended", why: "banned" }), "done");

// It may not have been judged, or may be sent again: its number must stay, or it could count twice.
assert.equal(fateByResult({ outcome: "unavailable" }), "keep");
assert.equal(fateByResult({ outcome: "not_open", why: "paused" }), "keep");
for (const status of [401, 408, 429, 500, 502, 503, 504]) assert.equal(fateByRefusal(status), "keep", status);

// Its number belongs to another claim, so it never counted.
for (const outcome of ["conflict", "stale"]) assert.equal(fateByResult({ outcome }), "renumber", outcome);

for (const status of [400, 403, 404, 409, 413, 422]) assert.equal(fateByRefusal(status), "done", status);

// A rejected token: the player still exists, is missing from a restored cluster, or is gone.
const me = { key: "k", cluster: "a" };
const blank = { score: "0" };
for (const page of [{ ...blank, name: "Anna" }, { score: "-5" }, { ...blank, banned: true }])
  for (const cluster of ["a", "b"]) assert.equal(accessAfterRejection(me, page, cluster), "replaced");
assert.equal(accessAfterRejection(me, blank, "a"), "gone");
assert.equal(accessAfterRejection(me, blank, "b"), "restored");
assert.equal(accessAfterRejection({ key: "k" }, blank, "b"), "gone", "no evidence of a restore");
assert.equal(accessAfterRejection({ cluster: "a" }, blank, "b"), "gone", "no key to join with");
