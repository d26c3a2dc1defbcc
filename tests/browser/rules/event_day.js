/** The rules of the event-day screen: teams' names, their starting stations, and who is stuck. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const PAGES = new URL("../../../node/pages/", import.meta.url);

Object.defineProperty(globalThis, "navigator", { value: { languages: ["en"] } });
globalThis.document = { documentElement: {} };
const { checkTeamNames, firstStationOf, nameKey, needingStart, readTeamNames, splitTeamNames, spreadStarts } =
  await import(new URL("admin/team-rules.js", PAGES));
const { readPastedRoster, writeRoster } = await import(new URL("admin/team-names.js", PAGES));
const { isStuck, rowsOf, tallyOf } = await import(new URL("admin/day/progress-rules.js", PAGES));
const { runningMs } = await import(new URL("admin/day/timer-rules.js", PAGES));
const { startKeys } = await import(new URL("shared/start-rules.js", PAGES));
const { toYaml } = await import(new URL("admin/yaml.js", PAGES));
const { wordsOf } = await import(new URL("shared/words.js", PAGES));
Object.assign(wordsOf("invite"), (await import(new URL("admin/words/invite-en.js", PAGES))).default);
const { Adjustments } = await import(new URL("admin/day/adjustments.js", PAGES));
const { STORED_REASONS, describe } = await import(new URL("admin/day/event-text.js", PAGES));
const { keyOf } = await import(new URL("admin/day/handovers.js", PAGES));
const tableOf = async (name, language) =>
  (await import(new URL(`admin/${name === "admin" ? "" : "day/"}words/${name}-${language}.js`, PAGES))).default;
for (const name of ["admin", "finale", "photos", "rescue"]) Object.assign(wordsOf(name), await tableOf(name, "en"));
globalThis.sessionStorage = { getItem: () => "an-organisers-hunt" };

const range = (length) => [...Array(length).keys()];
const teamsOf = (count) => range(count).map((i) => ({ player: `team${i}`, found: [], won: [] }));
const routeOf = (count, starts) => ({ order: "rotate", stations: range(count).map(String), starts });

test("names are read as people paste them", () => {
  const pasted = "\ufeffFoxes\t\r\n\r\n \u200b\n\u00a04b\tOwls \rÉlans\u2028";
  assert.deepEqual(splitTeamNames(pasted), ["Foxes", "4b Owls", "Élans"]);
  assert.equal(nameKey("\u200eE\u0301lans"), "Élans");
});

for (const roster of JSON.parse(readFileSync(new URL("../../unit/node/ctl/rosters.json", import.meta.url), "utf8"))) {
  test(`a roster is read as cairnctl reads it: ${roster.about}`, () => {
    const { names, fault, note } = readTeamNames(roster.text, roster.column && roster.column.charCodeAt(0) - 65);
    assert.deepEqual(names, roster.names ?? []);
    assert.match(fault, roster.refused ? new RegExp(`^${roster.refused}`, "i") : /^$/);
    assert.match(note, { heading: /is a heading/, joined: /are joined/, repeated: /one team/ }[roster.note] ?? /^$/);
  });
}

test("any names survive a table as a spreadsheet writes it", () => {
  let seed = 1;
  const below = (limit) => (seed = (seed * 48271) % 2147483647) % limit;
  const text = () =>
    `x${range(below(8))
      .map(() => [...'é",;\t\n 🦊'][below(8)])
      .join("")}x`;
  for (const round of range(600)) {
    const separator = "\t;,"[round % 3];
    const cell = (value) =>
      /["\n]/.test(value) || value.includes(separator) ? `"${value.replaceAll('"', '""')}"` : value;
    const rows = range(1 + below(4)).map(() => [text(), text()]);
    const table = [["Class", "Team"], ...rows].map((row) => row.map(cell).join(separator)).join("\r\n");
    assert.deepEqual(
      splitTeamNames(table),
      [...new Set(rows.map(([, name]) => name.replace(/\s+/g, " ")))],
      JSON.stringify(table),
    );
  }
});

test("the names of a chosen column survive as a list", () => {
  for (const names of [
    ["Name", "Ana"],
    ["1,2", "3,4"],
    ['"Best"', "Go, Team!"],
    ["sep=x", "Owls"],
  ])
    assert.deepEqual(splitTeamNames(writeRoster(names)), names);
});

test("the columns A to Z can be chosen", () => {
  assert.deepEqual(readPastedRoster(range(27).join("\t")).columns, range(26).map(String));
});

test("a quoted cell has at most 32 lines", () => {
  const cellOf = (lines) => `Team,Members\nFoxes,"${"Ana\n".repeat(lines - 1)}Eva"`;
  assert.deepEqual(splitTeamNames(cellOf(32)), ["Foxes"]);
  assert.match(readTeamNames(cellOf(33)).fault, /^Line 2 has a quotation mark/);
});

test("names that differ only in their spaces are listed twice", () => {
  for (const name of ["Red  Team", "Red\u00a0Team", "Red \u200b Team"])
    assert.match(checkTeamNames(["Red Team", name]), /“Red Team” is listed twice/);
});

test("a name that a node would reject is named", () => {
  assert.equal(checkTeamNames(["🦊".repeat(40), "e\u0301".repeat(40), "👨‍👩‍👧", "foxes", "Foxes"]), "");
  assert.match(checkTeamNames(["ok", "x".repeat(41)]), /“x{41}” is too long/);
  assert.match(checkTeamNames(["Élans", "E\u0301lans "]), /“Élans” is listed twice/);
  for (const name of ["", "\u2800", "\u0301", "\u3164"]) assert.match(checkTeamNames([name]), /needs a name/);
  for (const name of ["a\u0007b", "a\u202eb", "\uf8ff", "a\ud800"]) assert.match(checkTeamNames([name]), /character/);
  assert.equal(checkTeamNames(range(1000).map(String)), "");
  assert.match(checkTeamNames(range(1001).map(String)), /at most 1,000/);
});

test("teams start at equal distances", () => {
  const teams = teamsOf(5);
  assert.deepEqual(Object.values(spreadStarts(routeOf(10), teams, teams)), ["0", "2", "4", "6", "8"]);
});

test("teams that are added later move nobody, and no station has two more than another", () => {
  for (const stations of [2, 7, 64]) {
    let starts = {};
    for (const count of [1, 3, 8, 9, 70, 256]) {
      const teams = teamsOf(count);
      const next = spreadStarts(routeOf(stations, starts), teams, teams);
      assert.deepEqual({ ...next, ...starts }, next);
      assert.equal(Object.keys(next).length, count);
      const loads = range(stations).map((at) => Object.values(next).filter((one) => one === String(at)).length);
      assert.ok(Math.max(...loads) - Math.min(...loads) <= 1, `${count} teams: ${loads}`);
      starts = next;
    }
    assert.equal(spreadStarts(routeOf(stations, starts), teamsOf(257), teamsOf(257)), undefined);
  }
});

test("a team on its way gets no start, and a banned team's station is free", () => {
  const [playing, fresh] = teamsOf(2);
  playing.found = ["1"];
  const teams = [playing, fresh];
  assert.deepEqual(spreadStarts(routeOf(2, { banned: "0" }), teams, teams), { banned: "0", team1: "0" });
  assert.equal(spreadStarts({ ...routeOf(2), order: "shuffle" }, teams, teams), undefined);
  assert.equal(spreadStarts(undefined, teams, teams), undefined);
});

test("only a single latecomer goes without a start", () => {
  const [playing, ...fresh] = teamsOf(3);
  const waiting = (teams) => needingStart(routeOf(4), teams, [playing, ...teams]).length;
  assert.equal(waiting(fresh.slice(1)), 1);
  playing.found = ["1"];
  assert.deepEqual([waiting(fresh.slice(1)), waiting(fresh)], [0, 2]);
});

test("a team's first station is that of the manual's example, unless it is given a start", () => {
  const player = "4be0643f-1d98-573b-97cd-ca98a65347dd";
  const trees = ["oak", "elm"].map((id) => ({ id, one_of: "trees" }));
  const treasures = [...trees, ...["gate", "zoo", "pond"].map((id) => ({ id }))];
  const route = { order: "rotate", stations: ["gate", "zoo", "pond", "trees"] };
  assert.equal(firstStationOf({ route, treasures }, player).id, "pond");
  assert.equal(firstStationOf({ route: { ...route, starts: { [player]: "trees" } }, treasures }, player).id, "elm");
  assert.equal(firstStationOf({ treasures }, player), undefined);
});

test("a team with a hashed id keeps its start, and occupies that station", () => {
  const starts = { "a11a5000-0000-3edb-9d74-c74fccb0d79a": "0" };
  const teams = [{ player: "4be0643f-1d98-573b-97cd-ca98a65347dd", found: [], won: [] }, ...teamsOf(1)];
  assert.deepEqual(spreadStarts(routeOf(2, starts), teams, teams), { ...starts, team0: "1" });
});

const MINUTE = 60_000;
const treasures = [{ id: "a" }, { id: "oak", one_of: "tree" }, { id: "elm", one_of: "tree" }, { id: "cup", supply: 1 }];
const stampAt = (minute) => String(BigInt(minute * MINUTE * 1000) << 12n);

/** The names of those who are stuck at the minute. */
function stuckAt(minute, people, events = [], file = {}) {
  const listed = people.map((one) => ({ player: one.name, found: [], won: [], joined_ms: 0, ...one }));
  const rows = rowsOf({ join: {}, treasures, ...file }, listed, events);
  return rows.filter((row) => isStuck(row, minute * MINUTE)).map((row) => row.name);
}

test("a group is one station, and a removed treasure is none", () => {
  const { total, held } = tallyOf(treasures);
  assert.deepEqual([total, held({ found: ["oak", "elm", "gone"], won: ["cup"] })], [3, 2]);
});

test("nobody is stuck before the first find, however long ago they joined", () => {
  const people = [{ name: "idle" }, { name: "late", joined_ms: 110 * MINUTE }];
  assert.deepEqual(stuckAt(1000, people), []);
  people.push({ name: "first", found: ["a"], hlc: stampAt(100) });
  assert.deepEqual(stuckAt(114, people), []);
  assert.deepEqual(stuckAt(115, people), ["idle", "first"]);
  assert.deepEqual(stuckAt(115, people, [{ type: "found", player: "first", time_ms: 101 * MINUTE }]), []);
  assert.deepEqual(stuckAt(115, people, [], { opens_at: new Date(105 * MINUTE).toISOString() }), []);
});

test("a player who has finished, is banned or was erased is not stuck", () => {
  const hlc = stampAt(1);
  const people = [{ name: "done", found: ["a", "elm"], hlc }, { name: "out", banned: true }, {}, { name: "idle" }];
  assert.deepEqual(stuckAt(60, people), ["idle"]);
});

test("what a page has stored in its language is shown in the reader's", () => {
  const long = "x".repeat(63);
  const file = { treasures: [{ id: "acorn", title: "Golden acorn" }], retired: [{ id: long, title: "Cup" }] };
  const adjusted = (key, points, reason, more) => ({ type: "adjusted", key, points, reason, ...more });
  for (const [line, text] of [
    [adjusted("handed-acorn", 0, "Übergeben: Golden acorn #egr10f"), "Prize handed over (Golden acorn)"],
    [adjusted(keyOf(long), 0, "Entregado: Cup #1"), "Prize handed over (Cup)"],
    [adjusted("handed-acorn", 0, "Remise annulée"), "Handover undone (Golden acorn)"],
    [adjusted("photo-3", 5, "Fotobonus"), "photo bonus"],
    [adjusted("photo-3", 5, "Sharp!", { show_reason: true }), "photo bonus (Sharp!)"],
    [adjusted("photo-3", -5, "bonus photo retiré"), "photo bonus removed"],
    [adjusted("hand-1", 5, "Team #1"), "points adjusted (Team #1)"],
    [{ type: "voided", treasure: "acorn", reason: "Lösung ersetzt" }, "find voided: Golden acorn (solution replaced)"],
    [{ type: "banned", reason: "baja" }, "banned (removed)"],
  ])
    assert.equal(describe(line, file), text);
});

test("every reason that a page stores by itself is recognised", async () => {
  for (const name of ["finale", "photos", "rescue"])
    for (const language of ["en", "de", "fr", "es"])
      for (const [key, text] of Object.entries(await tableOf(name, language)))
        if (key.endsWith("Reason")) assert.ok(STORED_REASONS[`${name}.${key}`]?.split("|").includes(text), text);
});

test("a bonus counts once although its event is repeated, and no longer once it is withdrawn", () => {
  const adjustments = new Adjustments("safari");
  const bonusAfter = ([hlc, points]) => {
    adjustments.take({ player: "owls", key: "photo-3", hlc, points });
    return adjustments.bonusOf({ player: "owls", seq: "3" });
  };
  assert.deepEqual(
    [
      ["9", 5],
      ["9", 5],
      ["10", -5],
      ["9", 5],
      ["11", 7],
    ].map(bonusAfter),
    [5, 5, 0, 0, 7],
  );
});

test("a running time leaves out past pauses and the one in force", () => {
  const timer = { start_ms: 1000, paused_ms: 500 };
  assert.equal(runningMs(timer, { play: "open" }, 9000), 7500);
  assert.equal(runningMs(timer, { play: "paused", paused_since_ms: 4000 }, 9000), 2500);
  assert.equal(runningMs(timer, { play: "open", closes_at_ms: 8000 }, 9000), undefined);
  assert.equal(runningMs(timer, { play: "open" }, 1500 + 86_400_000), undefined);
});

test("with a timer, only a team between its start and its finish can be stuck", () => {
  const file = { timer: { start: "go", finish: "home" }, treasures: [{ id: "go" }, { id: "hill" }, { id: "home" }] };
  const now = 60 * 60_000;
  const timers = [
    { start_ms: 1 },
    { start_ms: now - 60_000 },
    { start_ms: 1, finish_ms: 2 },
    { start_ms: 1, cut_off: true },
  ];
  const people = [...timers.map((timer) => ({ timer, found: ["go"] })), { found: [], joined_ms: 1 }];
  const rows = rowsOf(file, people, [{ type: "found", player: "other", time_ms: 1 }]);
  assert.deepEqual(
    rows.map((row) => isStuck(row, now)),
    [true, false, false, false, false],
  );
});

test("an early start moves a window that has no end", () => {
  const file = {
    opens_at: "2030-12-01T06:00:00Z",
    treasures: [{ id: "d2", window: { from: "2030-12-02T06:00:00Z" } }],
  };
  const moved = toYaml(startKeys(file, Date.parse("2030-12-01T05:00:00Z"), true));
  assert.match(moved, /window: \{ ?from: "?2030-12-02T05:00:00.000Z"? ?\}/);
});

test("a pasted table's divisions are read as cairnctl reads them, also after choosing a column", () => {
  const known = [
    { id: "sales", title: "Sales" },
    { id: "u18", title: "U18" },
    { id: "over", title: "Ü18" },
  ];
  const cases = JSON.parse(readFileSync(new URL("../../unit/node/ctl/roster_divisions.json", import.meta.url), "utf8"));
  for (const { about, text, divisions, refused } of cases) {
    const read = readTeamNames(text, undefined, known);
    if (refused) assert.match(read.fault, new RegExp(`^Line ${/\d+/.exec(refused)} .*division`), about);
    else assert.deepEqual([read.divisions, read.fault], [divisions, ""], about);
  }
  const names = ['"A", B', "Team", "Owls"];
  const again = readTeamNames(writeRoster(names, ["Ü18", "", "Sales"]), undefined, known);
  assert.deepEqual([again.names, again.divisions], [names, ["over", "", "sales"]]);
});
