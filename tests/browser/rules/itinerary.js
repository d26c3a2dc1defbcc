/** Which station /play opens or suggests, for each kind of hunt. */
import assert from "node:assert/strict";
import { test } from "node:test";

import { inOrder, metresTo, modeOf, suggest } from "../../../node/pages/play/itinerary.js";

const HERE = { lat: 52.5, lon: 13.4 };
const north = (metres) => ({ lat: HERE.lat + metres / 111195, lon: HERE.lon });
const shown = (id, metres, more) => ({ id, ...north(metres), radius: 20, ...more });
const question = (id, more) => ({ id, by_answer: true, ...more });
const prize = (id, more) => ({ id, by_code: true, supply_left: 1, ...more });

test("a route's lowest step is next, although another station is nearer or listed first", () => {
  const open = [shown("extra", 5), shown("last", 10, { step: 8 }), question("first", { step: 2 })];
  assert.deepEqual([modeOf(open, "geo"), suggest(open, HERE).id], ["station", "first"]);
});

test("in free order the nearest station is suggested, and without a position the first", () => {
  const open = [question("anywhere"), shown("far", 300), shown("near", 100)];
  assert.deepEqual([modeOf(open, "geo"), suggest(open, HERE).id, suggest(open).id], ["choice", "near", "anywhere"]);
});

test("a search area is as near as its edge", () => {
  const area = { id: "area", display: { area: { at: north(300), radius: 250 } } };
  assert.equal(Math.round(metresTo(area, HERE)), 50);
  assert.equal(metresTo(area, north(300)), 0);
  assert.equal(suggest([shown("place", 100), area], HERE).id, "area");
});

test("a malformed area has no distance", () => {
  for (const area of [{}, { at: "north" }, { at: { lat: 1 } }, "everywhere"])
    assert.equal(metresTo({ id: "a", display: { area } }, HERE), undefined, JSON.stringify(area));
});

test("a station at which nothing can be done is suggested only if there is no other", () => {
  const [locked, spent] = [
    question("locked", { step: 1, reactions_missing: 2 }),
    { id: "spent", step: 2, photo: { tries_left: 0 } },
  ];
  assert.equal(suggest([locked, spent, question("third", { step: 3 })]).id, "third");
  assert.equal(suggest([spent, locked]).id, "locked");
});

test("hidden places share one screen, unless a clue has to be seen with its picture or plan", () => {
  const hidden = [{ id: "a", hint: "Wet" }, { id: "b" }];
  const cases = [
    [hidden, "geo", "search"],
    [hidden, "flat", "choice"],
    [[{ id: "a" }, { id: "b" }], "flat", "search"],
    [[...hidden, { id: "c", display: { picture: "0" } }], "geo", "choice"],
    [[...hidden, shown("c", 1)], "geo", "choice"],
    [[hidden[0]], "geo", "station"],
    [[], "geo", "none"],
  ];
  for (const [open, plane, mode] of cases) assert.equal(modeOf(open, plane), mode, JSON.stringify([open, plane]));
});

test("prizes with codes share one screen, even the last one, unless they are on a route", () => {
  assert.equal(modeOf([prize("a"), prize("b")], "geo"), "prizes");
  assert.equal(modeOf([prize("a")], "geo"), "prizes");
  assert.equal(modeOf([prize("a", { step: 5 })], "geo"), "station");
  assert.equal(modeOf([prize("a"), { id: "b", by_code: true }], "geo"), "choice");
});

const MINUTE_MS = 60000;
const ids = (open) => open.map(({ id }) => id);

test("a station that closes soon is listed first, and is suggested unless there is a route", () => {
  const [later, soon, sooner, closed] = [16, 15, 2, 0].map((minutes) =>
    shown(`m${minutes}`, 500, { closes_ms: minutes * MINUTE_MS }),
  );
  const [near, clock] = [shown("near", 5), { nowMs: 0 }];
  assert.deepEqual(ids(inOrder([closed, later, near, soon, sooner], clock)), ["m2", "m15", "m16", "near", "m0"]);
  assert.equal(suggest([near, soon, sooner], HERE, clock).id, "m2");
  assert.equal(suggest([later, near], HERE, clock).id, "near");
  assert.equal(suggest([closed, near, later], undefined, clock).id, "m16");
  const step = question("step", { step: 3 });
  assert.deepEqual(
    [ids(inOrder([step, soon], clock)), suggest([soon, step], HERE, clock).id],
    [["m15", "step"], "step"],
  );
});

test("the finish comes last, and first once it is due", () => {
  const open = [shown("home", 1, { timer: "finish" }), shown("far", 900), question("step", { step: 1 })];
  assert.deepEqual([ids(inOrder(open)), suggest(open.slice(0, 2), HERE).id], [["step", "far", "home"], "far"]);
  const due = { isFinishDue: true };
  assert.deepEqual([ids(inOrder(open, due)), suggest(open, HERE, due).id], [["home", "step", "far"], "home"]);
});

test("the finish does not change how the stations are shown", () => {
  const [finish, hidden] = [{ id: "home", by_code: true, timer: "finish" }, [{ id: "a" }, { id: "b" }]];
  assert.equal(modeOf([finish, ...hidden], "geo"), "search");
  assert.equal(modeOf([finish, hidden[0]], "geo"), "station");
  assert.equal(modeOf([finish], "geo"), "station");
  assert.equal(modeOf([finish, ...hidden], "geo", { isFinishDue: true }), "station");
});
