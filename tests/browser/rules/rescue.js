/** The rules for wrong answers, for starting and ending a hunt, and for a voucher's code at the desk. */
import assert from "node:assert/strict";
import { test } from "node:test";

const DAY = new URL("../../../node/pages/admin/day/", import.meta.url);

const { canGrant, creditedAmong, earliestOf, groupsOf, holdersOf, intervalOf, obstacleTo, remediesFor } = await import(
  new URL("rescue-rules.js", DAY)
);
const { earliestStart, lobbyKeys, startKeys } = await import(new URL("../../shared/start-rules.js", DAY));
const { endKeys } = await import(new URL("end-rules.js", DAY));
const { mergeCredits, rowsOf } = await import(new URL("progress-rules.js", DAY));
const { voucherCodeOf } = await import(new URL("voucher-code.js", DAY));

const wrong = (player, answer, more) => ({ player, answer, form: answer.toLowerCase(), treasure: "a", ...more });
const summary = (groups) => groups.map(({ answer, cut, players }) => [answer, cut, players.map((one) => one.player)]);

test("answers of one form are one group, which is accepted if the server finds it right", () => {
  const station = { id: "a", answers: ["1789"] };
  const answers = [wrong(1, "Élan", { form: "elan" }), wrong(2, "elan.", { form: "elan" })];
  answers.push(wrong(3, "1,789", { form: "1,789", right: true }));
  assert.deepEqual(
    groupsOf(station, answers).map((group) => [group.answer, group.players.length, obstacleTo(station, group)]),
    [
      ["Élan", 2, undefined],
      ["1,789", 1, "accepted"],
    ],
  );
});

test("a team with several answers that became right is credited for the first", () => {
  const given = ["100", "99", "101"].map((hlc) => ({ player: 1, hlc }));
  assert.deepEqual(earliestOf(given), [given[1]]);
});

test("an interval is stated only for a number with one reading", () => {
  assert.deepEqual(intervalOf(0.5, "-2,5"), [-3, -2]);
  for (const text of ["1,000", "1.000", "1/2", "15 m", "007"]) assert.equal(intervalOf(1, text), undefined, text);
});

test("a team counts once in a group, and an answer that was cut has a group of its own", () => {
  const answers = [wrong(1, "5.0"), wrong(1, "Élan vital"), wrong(1, "ÉLAN VITAL"), wrong(2, "élan vital")];
  answers.push(wrong(2, "50"), wrong(3, "50", { treasure: "b" }), wrong(3, "5.0", { cut: true }));
  assert.deepEqual(summary(groupsOf({ id: "a" }, answers)), [
    ["Élan vital", false, [1, 2]],
    ["5.0", false, [1]],
    ["50", false, [2]],
    ["5.0", true, [3]],
  ]);
});

test("a logged choice stands for the whole choice, and choices that differ in case stay apart", () => {
  const long = ` ${"x".repeat(30)}\n${"y".repeat(60)}`;
  const station = { id: "a", choices: ["Mb", "MB", long], answers: ["Mb"] };
  const logged = `${"x".repeat(30)} ${"y".repeat(33)}`;
  const groups = groupsOf(station, [wrong(1, "MB"), wrong(2, logged, { cut: true }), wrong(3, "kB"), wrong(4, "Mb")]);
  assert.deepEqual(
    groups.map((group) => [group.answer, obstacleTo(station, group)]),
    [
      ["MB", undefined],
      [long, undefined],
      ["kB", "noChoice"],
      ["Mb", "accepted"],
    ],
  );
});

test("a cut answer and a ninth one are not added, and neither is one to a station without a question", () => {
  const answers = [..."abcdefgh"];
  assert.equal(obstacleTo({ answers: answers.slice(1) }, { answer: "z" }), undefined);
  assert.equal(obstacleTo({ answers }, { answer: "z" }), "full");
  assert.equal(obstacleTo({ answers }, { answer: "H" }), "accepted");
  assert.equal(obstacleTo({ answers: ["a"] }, { answer: "z", cut: true }), "cut");
  assert.equal(obstacleTo({ code: "X" }, { answer: "z" }), "noQuestion");
});

test("a voided or lost claim holds nothing, and a skip is no find", () => {
  const finders = [{ how: "skipped", voided: true }, { how: "granted" }, { how: "skipped" }, { how: "failed" }];
  finders.push({ outcome: "won" }, { outcome: "lost" }, { outcome: "pending" }, {});
  const holders = holdersOf(finders.map((one, player) => ({ player, outcome: "found", ...one })));
  assert.deepEqual(holders, { found: new Set([1, 4, 7]), skipped: new Set([2]), failed: new Set([3]) });
});

test("an accepted answer can improve on a later find", () => {
  const finds = [
    { hlc: "100" },
    { hlc: "100", as_of: "20" },
    { hlc: "100", as_of: "30" },
    { hlc: "9", how: "skipped" },
  ];
  const finders = finds.map((one, player) => ({ player, outcome: "found", ...one }));
  const [{ players }] = groupsOf(
    { id: "a" },
    ["20", "40"].flatMap((hlc) => finders.map(({ player }) => wrong(player, "L", { hlc }))),
  );
  assert.deepEqual(creditedAmong(players, finders), new Set([1]));
});

test("no grant is offered for a prize, for a removed station, or for a back end's players", () => {
  const treasures = [{ id: "a" }, { id: "cup", supply: 1 }];
  const file = { join: {}, treasures };
  assert.deepEqual(
    [...treasures, { id: "gone" }].map((station) => canGrant(file, station)),
    [true, false, false],
  );
  assert.equal(canGrant({ treasures }, treasures[0]), false);
});

test("Progress omits a removed team, but not one that is only banned or only erased", () => {
  const people = [{ banned: true }, { erased: true }, { banned: true, erased: true }].map((one, player) => ({
    player,
    ...one,
  }));
  assert.deepEqual(
    rowsOf({ treasures: [] }, people, []).map((row) => row.player),
    [0, 1],
  );
});

const at = (time) => `2031-07-01T${time}:00.000Z`;
const NOON = Date.parse(at("12:00"));

test("a start is two epochs and five seconds ahead, and is never postponed", () => {
  assert.equal(earliestStart(NOON + 1, 10_000), NOON + 26_000);
  assert.deepEqual(startKeys({ lobby: true }, NOON, true), { lobby: undefined, opens_at: at("12:00") });
  for (const opens_at of [undefined, at("11:59"), at("12:00")])
    assert.deepEqual(startKeys({ opens_at }, NOON, true), {});
});

test("the other times come forward with the start only on request", () => {
  const treasures = [{ id: "a" }, { id: "b", window: { from: at("13:30"), to: "2031-07-01T15:45:00+02:00" } }];
  const file = { opens_at: at("13:00"), closes_at: at("15:00"), treasures };
  assert.deepEqual(startKeys(file, NOON, false), { opens_at: at("12:00") });
  assert.deepEqual(startKeys(file, NOON, true), {
    opens_at: at("12:00"),
    closes_at: at("14:00"),
    frozen_at: undefined,
    treasures: [{ id: "a" }, { id: "b", window: { from: at("12:30"), to: at("12:45") } }],
  });
});

test("a new lobby drops the times that have passed, the wait that went with the end, and released solutions", () => {
  const keys = (file) => JSON.parse(JSON.stringify({ ...file, ...lobbyKeys(file, NOON) }));
  const past = { closes_at: at("11:00"), late_ms: 300_000, frozen_at: at("11:00"), solutions: "0123456789abcdef" };
  assert.deepEqual(keys(past), { lobby: true });
  const future = { closes_at: at("13:00"), late_ms: 300_000, frozen_at: at("12:50") };
  assert.deepEqual(keys(future), { ...future, lobby: true });
});

test("End now waits as long as the file says, but not as briefly as an earlier Stop waiting", () => {
  const lateOf = (file, wait = true) => endKeys(file, NOON, { wait, secret: false }).late_ms;
  const planned = { closes_at: at("13:00") };
  assert.deepEqual(
    [undefined, 120_000, 12_345].map((late_ms) => lateOf({ ...planned, late_ms })),
    [300_000, 120_000, 300_000],
  );
  assert.equal(lateOf({ ...planned, late_ms: 120_000 }, false), undefined);
});

test("a hunt that was paused beyond its end keeps that end, and waits from now for at most a day", () => {
  const ended = (closes_at) => endKeys({ closes_at }, NOON, { wait: true, secret: false });
  assert.deepEqual(ended(at("11:00")), { closes_at: at("11:00"), late_ms: 65 * 60_000 });
  assert.equal(ended("2031-06-01T12:00:00Z").late_ms, 86_400_000);
});

test("replacing is the default for a choice, and remains for an answer that has been added", () => {
  const remedies = (station, answer, isOwed = true) => remediesFor(station, { answer }, isOwed).join();
  const choices = ["Venus", "Mercury"];
  assert.equal(remedies({ choices, answers: ["Venus"] }, "Mercury"), "replace,accept,count");
  assert.equal(remedies({ answers: ["Venus"] }, "Mercury"), "accept,count,replace");
  assert.equal(remedies({ choices, answers: choices }, "Mercury", false), "replace");
  assert.equal(remedies({ choices, answers: ["Mercury"] }, "Mercury", false), "");
  assert.equal(remedies({ answers: [..."abcdefgh"] }, "z"), "count,replace");
  assert.equal(remedies({ choices, answers: ["Venus"] }, "Pluto"), "count");
});

test("a failed station is no find, but a new search begins with it", () => {
  const people = [{ player: 1, found: ["a"] }];
  const events = [{ type: "found", how: "failed", player: 1, time_ms: NOON }];
  const [row] = rowsOf({ treasures: [{ id: "a" }, { id: "b" }] }, people, events);
  assert.deepEqual([row.lastFind, row.since], [undefined, NOON]);
});

test("a grant and the find that it replaced are one line, and any other void keeps its own", () => {
  const grant = { type: "found", how: "granted", player: 1, treasure: "a", points: 10, time_ms: NOON };
  const voided = (more) => ({ type: "voided", player: 1, treasure: "a", points: -8, time_ms: NOON, ...more });
  assert.deepEqual(mergeCredits([voided(), grant]), [{ ...grant, points: 2 }]);
  for (const other of [{ player: 2 }, { treasure: "b" }, { time_ms: NOON + 1 }, { time_ms: NOON - 60_000 }])
    assert.deepEqual(mergeCredits([voided(other), grant]), [voided(other), grant]);
});

test("a voucher's code is read as people and scanners type it", () => {
  const typed = ["01AB CD3Z", " oIab-cd3z\n", "Ol.AB\u00a0CD3Z", "０１ＡＢ–ＣＤ３Ｚ", "01AB%20CD3Z", "\u200e01ABCD3Z."];
  typed.push("https://example.org/admin#/hunt/fair/winners/01ABCD3Z", "HTTPS://X/ADMIN#/HUNT/A/WINNERS/01ABCD3Z");
  for (const text of typed) assert.equal(voucherCodeOf(text), "01ABCD3Z", text);
  for (const text of ["", "01ABCD3", "01ABCD3ZZ", "Zoë Lang1"]) assert.equal(voucherCodeOf(text), "", text);
});
