/** The exported workbook: its file format and its sheets, as another program reads them. */
import assert from "node:assert/strict";
import { test } from "node:test";

import { readWorkbook } from "../harness/workbook.js";

const PAGES = new URL("../../../node/pages/", import.meta.url);

process.env.TZ = "Europe/Berlin";
Object.defineProperty(globalThis, "navigator", { value: { languages: ["en"] } });
globalThis.document = { documentElement: {} };
const { xlsxFile } = await import(new URL("admin/day/xlsx.js", PAGES));
const { sheetsOf } = await import(new URL("admin/day/workbook.js", PAGES));
const { LANGUAGES, wordsOf } = await import(new URL("shared/words.js", PAGES));
const tableOf = async (path) => (await import(new URL(`admin/${path}.js`, PAGES))).default;
Object.assign(wordsOf("admin"), await tableOf("words/admin-en"));
Object.assign(wordsOf("finale"), await tableOf("day/words/finale-en"));
Object.assign(wordsOf("rescue"), await tableOf("day/words/rescue-en"));

const roundTrip = async (sheets) => readWorkbook(Buffer.from(await xlsxFile(sheets).arrayBuffer()));

test("every text comes back as the same text", async () => {
  const texts = ["007", "3E5", "1/2", "TRUE", "=1+1", "+49 30", "-x", "@home", "'quoted", "#N/A", " spaced ", "🦜 שרה"];
  texts.push("<b>&amp;</b>", "]]>", "a\u0000\u0007\u001f\u007f\u0085\ufffe\uffff", "a\r\nb\tc", "_x0041_", "_x005F_");
  // Escapes that overlap, or that another escape completes.
  const pieces = ["_", "x", "_x0041", "005f", "_x", "\u0001", "&", "A"];
  for (const a of pieces) for (const b of pieces) for (const c of pieces) texts.push(a + b + c);
  const rows = texts.map((text) => [text]);
  assert.deepEqual(await roundTrip([{ name: "A & <B>", head: ["=A2"], rows }]), { "A & <B>": [["=A2"], ...rows] });
});

test("numbers are numbers, times are local in summer and winter, and columns go beyond ZZ", async () => {
  const head = Array.from({ length: 1026 }, (_, at) => `column ${at}`);
  const row = [0, -5, undefined, new Date("2031-07-01T10:00:00.999Z"), new Date("2031-12-31T23:30:00Z")];
  const expected = [0, -5, null, { date: "2031-07-01T12:00:00" }, { date: "2032-01-01T00:30:00" }];
  assert.deepEqual(await roundTrip([{ name: "A", head, rows: [row] }]), { A: [head, expected] });
});

test("a spreadsheet accepts the sheets' names in every language", async () => {
  for (const language of Object.keys(LANGUAGES)) {
    const names = Object.values((await tableOf(`day/words/finale-${language}`)).sheets);
    assert.equal(new Set(names).size, 5);
    for (const name of names) assert.match(name, /^[^:\\/?*[\]']{1,31}$/);
  }
});

const timeAt = (minute) => Date.UTC(2031, 6, 1, 10, minute);
const dateAt = (minute) => ({ date: `2031-07-01T12:0${minute}:00` });
const claim = (player, treasure, minute, more) => ({
  ...{ player, treasure, outcome: "found", points: 10, hlc: String(BigInt(timeAt(minute) * 1000) << 12n) },
  ...more,
});

test("the sheets have names, titles and local times, rows that add up, and no removed team", async () => {
  const file = {
    look: { teams: true },
    treasures: [{ id: "kjjdc499" }, { id: "oak", title: "Old oak" }, { id: "cup", title: "Cup", supply: 1 }],
    retired: [{ id: "k9xcrtph", title: "Statue" }],
  };
  const win = claim("p1", "cup", 5, { outcome: "won", place: 1 });
  const lists = {
    players: [
      { player: "p2", erased: true, rank: 2, score: "10" },
      { player: "p3", erased: true, banned: true, rank: 3, score: "10" },
      { player: "p4", name: "Idle", rank: 4, score: "0" },
      { player: "p1", name: "007", rank: 1, score: "35", joined_ms: timeAt(0), misses: 1, wrong_codes: 2 },
    ],
    finds: [
      claim("p1", "kjjdc499", 2, { how: "skipped", points: 0, voided: true }),
      claim("p1", "kjjdc499", 6, { how: "granted" }),
      claim("p2", "kjjdc499", 3, { how: "failed", points: 0 }),
      claim("p3", "oak", 1),
      claim("p1", "oak", 4, { how: "skipped", points: 0 }),
      claim("p1", "k9xcrtph", 1),
      claim("p2", "g9pgxhwx", 8),
      win,
      claim("p2", "cup", 7, { outcome: "lost" }),
    ],
    wins: [win],
    treasures: [
      { id: "oak", title: "Oak" },
      { id: "g9pgxhwx", title: "Well" },
    ],
  };
  const list = [{ player: "p1", name: "007", treasure: "oak", answer: "=1789", cut: true, time_ms: timeAt(3) }];
  const handoverOf = () => ({ time_ms: timeAt(9), by: "Desk" });
  const adjustments = [
    { player: "p1", key: "photo-2", points: 5 },
    { player: "p1", key: "photo-3", points: 3 },
    { player: "p1", key: "hand-a", points: -3 },
    { player: "p2", key: "handed-cup", points: 0 },
    { player: "p3", key: "hand-b", points: 9 },
  ];
  const time = "Time (Europe/Berlin)";
  assert.deepEqual(
    await roundTrip(sheetsOf(lists, { file, adjustments, handoverOf, wrong: { list, complete: false } })),
    {
      Ranking: [
        ["Team", "Rank", "Points", "Stations found", "Wrong tries", "Joined (Europe/Berlin)"],
        ["007", 1, 35, 3, 3, dateAt(0)],
        ["Erased player", 2, 10, 1, 1],
        ["Idle", null, 0, 0, 0],
      ],
      Stations: [
        ["Team", "Total", "Station 1", "Old oak", "Cup", "Statue", "Well", "Photo bonus", "Adjustments"],
        ["007", 35, 10, "skipped", 10, 10, null, 8, -3],
        ["Erased player", 10, "failed", null, null, null, 10],
        ["Idle", 0],
      ],
      Finds: [
        ["Team", "Station", "Result", "Points", time],
        ["007", "Statue", "found", 10, dateAt(1)],
        ["007", "Station 1", "voided", 0, dateAt(2)],
        ["Erased player", "Station 1", "failed", 0, dateAt(3)],
        ["007", "Old oak", "skipped", 0, dateAt(4)],
        ["007", "Cup", "won", 10, dateAt(5)],
        ["007", "Station 1", "counted as found", 10, dateAt(6)],
        ["Erased player", "Cup", "too late", 0, dateAt(7)],
        ["Erased player", "Well", "found", 10, dateAt(8)],
      ],
      Winners: [
        ["Team", "Prize", "Place", time, "Handed over (Europe/Berlin)", "Handed over by", "Note"],
        ["007", "Cup", 1, dateAt(5), dateAt(9), "Desk"],
      ],
      "Wrong answers": [
        ["Team", "Station", "Answer", time],
        ["007", "Old oak", "=1789…", dateAt(3)],
        ["Further wrong answers are left out."],
      ],
    },
  );
});
