/** Shades of the organiser's colour that are readable, whichever colour that is. Contrast is as defined by WCAG 2. */

/** @typedef {number[]} Colour red, green and blue, from 0 to 255 */

const BLACK = [0, 0, 0];
const WHITE = [255, 255, 255];
/** Enough to make out a shape. */
const PLATE_CONTRAST = 2;
/** --paper and --card of style.css, and the least contrast. In the dark, the required 4.5 looks disabled. */
const SCHEMES = {
  light: { paper: [251, 250, 246], card: WHITE, towards: BLACK, least: 4.6 },
  dark: { paper: [17, 20, 15], card: [27, 31, 25], towards: WHITE, least: 7 },
};

/** @param {Colour} colour */
function luminance(colour) {
  const [r, g, b] = colour.map((part) => (part <= 10 ? part / 3294.6 : ((part / 255 + 0.055) / 1.055) ** 2.4));
  return 0.2126 * r + 0.7152 * g + 0.0722 * b + 0.05;
}

/** @type {(a: Colour, b: Colour) => number} */
const contrast = (a, b) => Math.max(luminance(a) / luminance(b), luminance(b) / luminance(a));
/** @type {(from: Colour, to: Colour, share: number) => Colour} */
const mix = (from, to, share) => from.map((part, at) => Math.round(part + (to[at] - part) * share));
/** @type {(colour: Colour) => Colour} */
const inkOn = (colour) => (contrast(colour, WHITE) >= 4.5 ? WHITE : BLACK);

/** @type {(text: unknown) => Colour | undefined} */
const parse = (text) =>
  typeof text === "string" && /^#[0-9a-f]{6}$/i.test(text)
    ? [1, 3, 5].map((at) => parseInt(text.slice(at, at + 2), 16))
    : undefined;

/**
 * The background that keeps a logo visible on the organiser's colour: white, unless the logo itself is light.
 *
 * @param {ArrayLike<number>} pixels of the logo: red, green, blue and alpha
 * @param {unknown} text #rrggbb; anything else is the default colour, which is dark
 */
export function plateFor(pixels, text) {
  const sums = [0, 0, 0, 0];
  for (let at = 0; at < pixels.length; at++) sums[at % 4] += at % 4 === 3 ? pixels[at] : pixels[at] * pixels[at | 3];
  const mean = sums.slice(0, 3).map((sum) => sum / (sums[3] || 1));
  if (contrast(mean, WHITE) >= PLATE_CONTRAST) return "white";
  return contrast(mean, parse(text) ?? BLACK) >= PLATE_CONTRAST ? "transparent" : "black";
}

/**
 * Values for the properties of style.css: `brand` is the colour itself, and `accent` the nearest shade of it that is
 * readable as text on every background.
 *
 * @param {unknown} text #rrggbb
 * @param {keyof typeof SCHEMES} scheme
 * @returns {Record<string, string>} empty for anything else
 */
export function paletteOf(text, scheme) {
  const brand = parse(text);
  if (brand === undefined) return {};
  const { paper, card, towards, least } = SCHEMES[scheme];
  const wash = mix(card, brand, 0.13);
  let accent = brand;
  for (let step = 1; [paper, card, wash].some((behind) => contrast(accent, behind) < least); step++)
    accent = mix(brand, towards, step / 50);
  const palette = { brand, "on-brand": inkOn(brand), accent, "on-accent": inkOn(accent), wash };
  return Object.fromEntries(Object.entries(palette).map(([name, colour]) => [`--${name}`, `rgb(${colour})`]));
}

/** @type {unknown} */
let applied;
/** @type {MediaQueryList | undefined} */
let dark;

function paint() {
  const { style } = document.documentElement;
  const palette = paletteOf(applied, dark?.matches ? "dark" : "light");
  for (const name of Object.keys(paletteOf("#000000", "light"))) style.setProperty(name, palette[name] ?? "");
}

/**
 * Colours the page, and follows the device between light and dark.
 *
 * @param {unknown} colour #rrggbb; anything else restores the default
 */
export function applyColour(colour) {
  if (colour === applied) return;
  applied = colour;
  dark ??= matchMedia("(prefers-color-scheme: dark)");
  dark.onchange = paint;
  paint();
}
