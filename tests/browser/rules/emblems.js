/** Which emblem a team gets. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";

import { ANIMALS } from "../../../node/pages/shared/animals.js";
import { emblemOf } from "../../../node/pages/shared/emblem.js";

const idOf = (number) =>
  createHash("sha256")
    .update(`${number}`)
    .digest("hex")
    .replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, "$1-$2-$3-$4-$5");
const PLAYER = idOf(0);
const describe = ({ animal, colour }) => `${animal.id} ${colour}`;

const NAMES = {
  en: "Owls Foxes Hares Badgers Whales Turtles Frogs Bears Bees Hedgehogs Penguins Crabs",
  de: "Eulen Füchse Hasen Dachse Wale Schildkröten Frösche Bären Bienen Igel Pinguine Krabben",
  fr: "Hiboux Renards Lièvres Blaireaux Baleines Tortues Grenouilles Ours Abeilles Hérissons Manchots Crabes",
  es: "Búhos Zorros Liebres Tejones Ballenas Tortugas Ranas Osos Abejas Erizos Pingüinos Cangrejos",
};

for (const [language, names] of Object.entries(NAMES)) {
  test(`a team that is named after an animal gets it (${language})`, () => {
    for (const form of [names, names.toUpperCase(), names.normalize("NFD")]) {
      const animals = form.split(" ").map((name) => emblemOf({ player: PLAYER, name: `6b: ${name}!` }).animal);
      assert.deepEqual(
        animals.map(({ id }) => id),
        ANIMALS.map(({ id }) => id),
        form,
      );
    }
  });
}

test("a word that merely contains an animal's name does not choose it", () => {
  for (const name of ["Bowlers", "Beetles", "Shareholders", "Walet"])
    assert.equal(describe(emblemOf({ player: PLAYER, name })), describe(emblemOf({ player: PLAYER })), name);
});

test("ids spread evenly over all 96 emblems", () => {
  const counts = new Map();
  for (let number = 0; number < 9600; number++) {
    const emblem = describe(emblemOf({ player: idOf(number) }));
    counts.set(emblem, (counts.get(emblem) ?? 0) + 1);
  }
  assert.equal(counts.size, 96);
  assert.ok(Math.min(...counts.values()) > 60, `the rarest occurs ${Math.min(...counts.values())} times`);
});

test("an id keeps its emblem, since printed cards show it", () => {
  assert.deepEqual(
    [1, 2, 3].map((number) => describe(emblemOf({ player: idOf(number) }))),
    ["hare #b5e05a", "frog #5fdccb", "owl #ffc53d"],
  );
});

test("initials are the first letters of two words, or a number of two digits", () => {
  const cases = {
    "Sales team north": "ST",
    finance: "F",
    "Team 7": "T7",
    12: "12",
    "émile zola": "ÉZ",
    "𠮷田 さん": "𠮷さ",
    "🎉": "",
  };
  for (const [name, initials] of Object.entries(cases)) {
    const emblem = emblemOf({ player: PLAYER, name, look: { emblems: "initials" } });
    assert.deepEqual([emblem.initials, emblem.animal], [initials, undefined], name);
  }
});
