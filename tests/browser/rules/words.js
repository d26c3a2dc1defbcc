/** Checks every table of texts of the pages against its English one. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

const PAGES = new URL("../../../node/pages/", import.meta.url);

Object.defineProperty(globalThis, "navigator", { value: { languages: ["en"] } });
globalThis.document = { documentElement: {} };
const { chooseLanguage, counted, LANGUAGES, timeOf } = await import(new URL("shared/words.js", PAGES));
const { stationTitle } = await import(new URL("shared/names.js", PAGES));
const { randomId } = await import(new URL("admin/tree.js", PAGES));

const files = readdirSync(PAGES, { recursive: true }).filter((file) => file.includes("/words/"));
const names = [...new Set(files.map((file) => file.replace(/-[a-z]{2}\.js$/, "")))];

/** A table's entries by their paths, such as "said.tap". */
function flatten(table, prefix = "") {
  return Object.entries(table).flatMap(([key, value]) =>
    typeof value === "object" ? flatten(value, `${prefix}${key}.`) : [[prefix + key, value]],
  );
}

async function entriesOf(name, language) {
  return flatten((await import(new URL(`${name}-${language}.js`, PAGES))).default);
}

const shapes = (entries) => Object.fromEntries(entries.map(([key, value]) => [key, typeof value]));

for (const name of names) {
  for (const language of Object.keys(LANGUAGES).filter((one) => one !== "en")) {
    test(`${name}-${language}.js has the keys of the English table`, async () => {
      assert.deepEqual(shapes(await entriesOf(name, language)), shapes(await entriesOf(name, "en")));
    });
  }

  test(`${name}-fr.js has French apostrophes, and no line break before a punctuation mark`, async () => {
    for (const [key, value] of await entriesOf(name, "fr")) {
      if (typeof value === "string") assert.doesNotMatch(value, /\p{L}'\p{L}| [:;!?»]|« |\p{L}[!?»]/u, key);
    }
  });
}

for (const language of Object.keys(LANGUAGES).filter((one) => one !== "en")) {
  test(`checklist-${language}.md has the steps of the English one, and names only texts of /admin`, async () => {
    const read = (path) => readFileSync(new URL(path, PAGES), "utf8");
    const english = read("../../docs/event-day.md").split("\n## ")[1];
    const checklist = read(`admin/help/checklist-${language}.md`);
    assert.deepEqual(checklist.match(/^\d+\./gm), english.match(/^\d+\./gm));
    const tables = names.filter((name) => name.startsWith("admin/")).map((name) => entriesOf(name, language));
    const texts = (await Promise.all(tables)).flat().map(([, text]) => text);
    for (const [, label] of checklist.matchAll(/\*\*(.+?)\*\*/g)) assert.ok(texts.includes(label), label);
  });
}

test('the German list of hunts is not called "Search"', async () => {
  const { hunts, search } = Object.fromEntries(await entriesOf("admin/words/admin", "de"));
  assert.notEqual(hunts, search);
});

test("numbers and plurals follow the language", async () => {
  const expected = {
    en: ["0 many", "1 one", "-1 one", "12,000 many"],
    de: ["0 many", "1 one", "-1 one", "12.000 many"],
    fr: ["0 one", "1 one", "-1 one", "12\u202f000 many"],
    es: ["0 many", "1 one", "-1 one", "12.000 many"],
  };
  for (const language of Object.keys(LANGUAGES)) {
    await chooseLanguage(language);
    assert.deepEqual(
      [0, 1, -1, 12000].map((number) => counted(number, "one", "many")),
      expected[language],
    );
  }
});

test("a date follows the reader's region, in the page's language, and today needs none", async () => {
  const time = new Date(2031, 1, 3, 16, 5).getTime();
  const dates = { "en-GB": /^3 Feb 2031.* 16:05$/, "en-US": /^Feb 3, 2031.* 4:05\sPM$/, it: /^3 Feb 2031/ };
  for (const [tag, date] of Object.entries(dates)) {
    navigator.languages = [tag];
    await chooseLanguage("en");
    assert.match(timeOf(time, 0), date);
    assert.doesNotMatch(timeOf(time, time + 1000), /2031/);
  }
});

test("a station is never called by a generated id, and keeps its title after its removal", async () => {
  await chooseLanguage("en");
  for (let round = 0; round < 200; round++) {
    const id = randomId();
    assert.equal(stationTitle(id, undefined, { treasures: [{ id: "mill" }, { id }] }), "Station 2");
    assert.equal(stationTitle(id, undefined, { retired: [{ id, title: "Statue" }] }), "Statue");
    assert.equal(stationTitle(id), "Station");
  }
  assert.deepEqual([stationTitle("old-mill"), stationTitle("old-mill", "Mühle")], ["Old mill", "Mühle"]);
});
