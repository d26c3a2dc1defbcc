/** The editor's edits of the timer, of "any of these" and of daily stations, without a browser. */
import assert from "node:assert/strict";
import { test } from "node:test";

import * as edits from "../../../node/pages/admin/editor/stations/edits.js";
import { nextWindow, setDaily, withWindow } from "../../../node/pages/admin/editor/stations/schedule.js";
import { candidatesFor, setRole, withoutTimer, withTimer } from "../../../node/pages/admin/editor/timer-edits.js";

process.env.TZ = "Europe/Berlin";

const station = (id, more) => ({ id, code: id, points: 1, ...more });
const huntOf = (ids, more = {}) => ({ treasures: [...ids].map((id) => station(id, more[id])) });
const timed = (tree) => withTimer(tree, (role) => station(role, { points: 0 }));
const idsOf = (stations) => stations.map(({ id }) => id).join(" ");
const get = (tree, id) => tree.treasures.find((one) => one.id === id);
const describe = (tree) =>
  tree.treasures
    .map(({ id, requires, requires_any = "" }) => (requires ? `${id}<${requires_any}${requires}` : id))
    .join(" ");

test("start and finish stay out of the listed order, and new stations go between them", () => {
  let tree = edits.addStations(timed(edits.setOrder(huntOf("ab"), "listed")), [station("c"), station("d")]);
  assert.equal(describe(tree), "start a b<a c<b d<c finish");
  assert.deepEqual([tree.timer, tree.timing], [{ finish: "finish", start: "start" }, "player"]);
  tree = edits.moveStation(tree, "finish", 2);
  assert.equal(describe(tree), "start a finish b<a c<b d<c");
  tree = setRole(tree, "start", get(tree, "c"), () => []);
  assert.deepEqual([describe(tree), get(tree, "c").points], ["a finish b<a c d<b", 0]);
  assert.equal(idsOf(edits.requirableBy(tree, get(tree, "d"))), "a");
  assert.equal(describe(withoutTimer(tree, Array.of)), "a finish<a b<finish c<b d<c");
});

test("start and finish stay off the route, whose common finish can stop the timer", () => {
  const route = edits.setLast(edits.setOrder(huntOf("abcd"), "rotate"), "d");
  let tree = timed(route);
  assert.deepEqual([tree.timer.finish, tree.route.last, tree.route.stations], ["d", "d", [..."abc"]]);
  tree = setRole(tree, "finish", get(tree, "a"), Array.of);
  assert.deepEqual([tree.route.last, tree.route.stations], ["d", [..."bc"]]);
  tree = setRole(tree, "start", get(tree, "d"), () => []);
  assert.deepEqual([tree.route.last, tree.route.stations], [undefined, [..."bc"]]);
  assert.deepEqual(withoutTimer(tree, Array.of).route.stations, [..."abcd"]);
  assert.deepEqual(edits.setOrder(timed(huntOf("ab")), "shuffle").route.stations, [..."ab"]);
});

test("removing the start keeps the timer, and removing the finish does not", () => {
  assert.deepEqual(edits.removeStation(timed(huntOf("a")), "start").timer, { finish: "finish" });
  assert.equal("timer" in edits.removeStation(timed(huntOf("a")), "finish"), false);
});

test("only stations that can take a role are offered it", () => {
  const more = { a: { answers: ["x"] }, b: { skip: true }, c: { supply: 1 }, e: { requires: ["d"] } };
  const tree = timed(huntOf("abcdef", more));
  assert.equal(idsOf(candidatesFor(tree, "start")), "start f");
  assert.equal(idsOf(candidatesFor(tree, "finish")), "a e f finish");
});

test("a hunt with questions gets the server's clock back when its timer goes", () => {
  const quiz = huntOf("a", { a: { answers: ["x"] } });
  assert.deepEqual(
    withoutTimer(timed(quiz), () => []),
    quiz,
  );
  assert.equal(withoutTimer(timed(huntOf("a")), () => []).timing, "player");
});

test('"any of these" never exceeds its list, and inherits nothing that would change its meaning', () => {
  const more = { b: { requires: ["a"] }, e: { requires: [..."bcd"], requires_any: 2 }, f: { requires: ["e"] } };
  const tree = huntOf("abcdef", more);
  assert.equal(describe(edits.removeStation(tree, "b")), "a c d e<c,d f<e");
  assert.equal(describe(edits.removeStation(tree, "e")), "a b<a c d f<2b,c,d");
  assert.equal(describe(edits.groupStations(tree, "c", "d", "pair")), "a b<a c d e<b f<e");
  assert.equal(describe(edits.setOrder(tree, "listed")), "a b<a c<b d<c e<d f<e");
  const wider = edits.editStation(tree, "e", (one) => edits.requiring(one, [..."abcd"]));
  assert.equal(describe(edits.removeStation(wider, "c")), "a b<a d e<2a,b,d f<e");
});

test("one station each day keeps its time of day when the clocks change", () => {
  const windows = (...times) =>
    setDaily(huntOf("abc"), ...times).treasures.map(({ window }) => Object.values(window).join());
  assert.deepEqual(windows("2030-03-30T07:00"), [
    "2030-03-30T06:00:00Z",
    "2030-03-31T05:00:00Z",
    "2030-04-01T05:00:00Z",
  ]);
  assert.deepEqual(windows("2030-03-30T02:30"), [
    "2030-03-30T01:30:00Z",
    "2030-03-31T01:30:00Z",
    "2030-04-01T00:30:00Z",
  ]);
  assert.deepEqual(windows("2030-10-26T00:00", "00:00").slice(1), [
    "2030-10-26T22:00:00Z,2030-10-27T23:00:00Z",
    "2030-10-27T23:00:00Z,2030-10-28T23:00:00Z",
  ]);
  assert.equal(windows("2030-12-31T07:00", "20:00")[1], "2031-01-01T06:00:00Z,2031-01-01T19:00:00Z");
});

test("days skip the timer and a finale, are shared by alternatives, and replace a route", () => {
  const more = { b: { one_of: "pair" }, c: { one_of: "pair" }, e: { requires: ["a"] } };
  const tree = setDaily(edits.setOrder(timed(huntOf("abcde", more)), "rotate"), "2030-12-01T07:00");
  assert.equal(tree.treasures.map(({ window }) => window?.from.slice(8, 10) ?? "-").join(" "), "- 01 02 02 03 - -");
  assert.equal(tree.route, undefined);
  const dated = edits.editStation(tree, "e", (one) => withWindow(one, { from: "2020-01-01T00:00:00Z" }));
  assert.equal(get(setDaily(dated, "2030-12-01T07:00"), "e").window.from, "2030-12-04T06:00:00Z");
});

test("a new station continues daily times, and no others", () => {
  const daily = setDaily(huntOf("ab"), "2030-03-29T07:00", "20:00");
  assert.deepEqual(nextWindow(daily), { from: "2030-03-31T05:00:00Z", to: "2030-03-31T18:00:00Z" });
  for (const from of ["2030-03-30T09:00:00Z", "incomplete", undefined])
    assert.equal(nextWindow(edits.editStation(daily, "b", (one) => withWindow(one, { from }))), undefined, from);
});

test("a window takes its station off the route, and takes the tips' delays with it when it goes", () => {
  const route = edits.setOrder(huntOf("abc", { b: { tips: [{ text: "Up", delay_ms: 5 }] } }), "rotate");
  const set = (tree, window) => edits.editStation(tree, "b", (one) => withWindow(one, window));
  const windowed = set(route, { from: "2030-01-01T00:00:00Z" });
  assert.deepEqual(windowed.route.stations, [..."ac"]);
  const plain = set(windowed, { from: undefined });
  assert.deepEqual([plain.route.stations, get(plain, "b")], [[..."abc"], station("b", { tips: [{ text: "Up" }] })]);
});
