/** The translation of the server's faults, checked against its tables of codes. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

const ROOT = new URL("../../../", import.meta.url);
const EDITOR = new URL("node/pages/admin/editor/", ROOT);

Object.defineProperty(globalThis, "navigator", { value: { languages: ["en"] } });
globalThis.document = { documentElement: {} };
const { LANGUAGES } = await import(new URL("node/pages/shared/words.js", ROOT));
const { explain, f } = await import(new URL("faults.js", EDITOR));
const wordsIn = async (language) => (await import(new URL(`words/faults-${language}.js`, EDITOR))).default;

/** The forms cannot provoke these, or only in rare cases. The pages show the server's `detail`. */
const IN_ENGLISH = `answer_dropped answer_split cancelled_hunt choice_missing colour_unquoted conflicting_key
  comma_in_number comma_in_text cut_by_comment database decimal_comma doubtful_degrees doubtful_number duplicate_answer
  duplicate_key duplicate_reaction hemisphere_column hemisphere_ignored hint_dropped id_retired inconsistent
  invalid_choice invalid_instance invalid_language invalid_link invalid_picture invalid_player invalid_plus_code
  invalid_point invalid_reaction missing_value name_dropped needs_key needs_level needs_unpacking not_boolean
  not_for_organisers not_list not_mapping not_string position_from_link position_ignored several_files
  several_positions speed_delays_finds stays_unlisted syntax time_zone_missing timing_needs_ttl too_many_answers
  too_many_hunts unclear_heading unclear_hemisphere unclear_order unclear_radius unknown_key unlock_impossible`.split(
  /\s+/,
);

const placeholders = (text) => [...new Set(text.match(/{\w+}/g))].sort();

/** For each code, the placeholders that all its wordings always fill. */
const codes = new Map();
for (const table of ["cluster/hunt/fault_table.h", "node/import/fault_table.h"]) {
  for (const [, row, message] of readFileSync(new URL(table, ROOT), "utf8").matchAll(/^FAULT_\d\((\w+),(.*)/gm)) {
    const [code] = row.split("__");
    const filled = placeholders(message.replace(/<.*?>/g, ""));
    codes.set(code, codes.get(code)?.filter((one) => filled.includes(one)) ?? filled);
  }
}

for (const language of Object.keys(LANGUAGES)) {
  test(`each code is either translated or listed as English, in ${language}`, async () => {
    const translated = Object.keys((await wordsIn(language)).codes).filter((kind) => !kind.includes(" "));
    assert.deepEqual([...translated, ...IN_ENGLISH].sort(), [...codes.keys()].sort());
  });

  test(`each translation uses arguments that its code always has, in ${language}`, async () => {
    const english = (await wordsIn("en")).codes;
    for (const [kind, text] of Object.entries((await wordsIn(language)).codes)) {
      const filled = codes.get(kind.split(" ")[0]);
      assert.ok(filled && placeholders(text).every((one) => filled.includes(one)), kind);
      assert.deepEqual(placeholders(text), placeholders(english[kind]), kind);
    }
  });
}

test("a fault is explained by its code, field and arguments, and else by its detail", async () => {
  Object.assign(f, await wordsIn("en"));
  const range = { code: "out_of_range", args: { low: 1, high: 5000 }, detail: "other words" };
  assert.equal(explain({ ...range, field: "radius" }), "Enter a whole number from 1 to 5,000.");
  assert.match(explain({ ...range, field: "late_ms" }), /^Enter up to 1440 minutes/);
  assert.match(explain({ ...range, field: "rate.per_ms" }), /^Enter a duration/);
  assert.match(explain({ code: "repeated_code", args: { first_line: 2, line: 1000 } }), /^Lines 2 and 1000 /);
  assert.match(explain({ code: "address", args: { got: "1000 $& {got}" } }), /^“1000 \$& {got}” has/);
  assert.equal(explain({ detail: "is missing" }), "is missing");
  assert.equal(explain({ code: "from_a_later_release", args: {}, detail: "is missing" }), "is missing");
});
