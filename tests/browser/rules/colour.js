/** Checks the shades of an organiser's colour against the backgrounds of style.css. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { paletteOf, plateFor } from "../../../node/pages/shared/colour.js";

const CSS = readFileSync(new URL("../../../node/pages/shared/style.css", import.meta.url), "utf8");

/** WCAG 2's formula, for "#rrggbb" or "rgb(r,g,b)". */
function luminance(colour) {
  const parts = colour[0] === "#" ? colour.match(/\w\w/g).map((hex) => parseInt(hex, 16)) : colour.match(/\d+/g);
  const [r, g, b] = parts.map((one) => one / 255).map((c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function contrast(a, b) {
  const [darker, lighter] = [luminance(a), luminance(b)].sort((x, y) => x - y);
  return (lighter + 0.05) / (darker + 0.05);
}

const PAIRS = [
  ["accent", "paper"],
  ["accent", "card"],
  ["accent", "wash"],
  ["ink", "wash"],
  ["quiet", "wash"],
  ["on-accent", "accent"],
  ["on-brand", "brand"],
  ["on-brand", "deep"],
];

for (const [at, scheme] of ["light", "dark"].entries()) {
  test(`all text has a contrast of 4.5 with each of 4096 colours in ${scheme} mode`, () => {
    const fixed = ["--paper", "--card", "--ink", "--quiet"].map((name) => [
      name,
      [...CSS.matchAll(new RegExp(`${name}: (#\\w+)`, "g"))][at][1],
    ]);
    for (let number = 0; number < 4096; number++) {
      const colour = `#${number.toString(16).padStart(3, "0").replace(/./g, "$&$&")}`;
      const all = { ...Object.fromEntries(fixed), ...paletteOf(colour, scheme) };
      for (const [text, behind] of PAIRS)
        assert.ok(contrast(all[`--${text}`], all[`--${behind}`]) >= 4.5, `${colour}: ${text} on ${behind}`);
    }
  });
}

test("anything but #rrggbb gives no shades", () => {
  for (const colour of [undefined, 7, ["#123456"], "red", "#123", "#123456;x"])
    assert.deepEqual(paletteOf(colour, "light"), {});
});

test("a logo of any colour stands out from its plate, or from the header if it has none", () => {
  const shades = [0, 85, 170, 255].flatMap((r) => [0, 85, 170, 255].flatMap((g) => [0, 255].map((b) => [r, g, b])));
  const hex = (parts) => `#${Buffer.from(parts).toString("hex")}`;
  for (const brand of shades.map(hex)) {
    for (const logo of shades) {
      const plate = plateFor([...logo, 255, 0, 0, 0, 0], brand);
      const behind = { white: "#ffffff", black: "#000000", transparent: brand }[plate];
      assert.ok(contrast(hex(logo), behind) >= 1.99, `${hex(logo)} on ${plate} on ${brand}`);
    }
  }
  assert.equal(plateFor([255, 255, 255, 255], "#0f6b78"), "transparent");
});
