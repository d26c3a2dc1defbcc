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

/**
 * The hills of a cover, from the back. They turn towards yellow, and grow lighter, or darker below a light sky.
 *
 * @param {Colour} colour
 */
function hillsOf(colour) {
  const [r, g, b] = colour.map((part) => part / 2.55);
  const [most, least] = [Math.max(r, g, b), Math.min(r, g, b)];
  const hue = (Math.atan2(Math.sqrt(3) * (g - b), 2 * r - g - b) * 180) / Math.PI;
  const light = (most + least) / 2;
  const saturation = Math.min(52, ((most - least) * 100) / (100 - Math.abs(2 * light - 100) || 1));
  const towards = hue > 60 || hue < -120 ? -1 : 1;
  const steps = light > 55 ? [-10, -20, -32] : [10, 20, Math.max(34, 61 - light)];
  return [6, 20, 42].map((turn, at) => {
    const [h, s, l] = [hue + towards * turn, saturation, light + steps[at]].map(Math.round);
    return [`--hill-${at + 1}`, `hsl(${h} ${s}% ${l}%)`];
  });
}

/**
 * A number that varies a drawing, and is the same on every device: the upper 24 bits of FNV-1a.
 *
 * @param {string} text
 */
export const hashOf = (text) =>
  [...text].reduce((sum, one) => Math.imul(sum ^ one.charCodeAt(0), 16777619), 2166136261) >>> 8;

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
 * Values for the properties of style.css: `brand` is the colour itself, `accent` the nearest shade of it that is
 * readable as text on every background, and `deep` one on which `on-brand` stands out even more.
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
  const deep = mix(brand, inkOn(brand) === WHITE ? BLACK : WHITE, 0.42);
  const palette = { brand, "on-brand": inkOn(brand), deep, accent, "on-accent": inkOn(accent), wash };
  const shades = Object.entries(palette).map(([name, colour]) => [`--${name}`, `rgb(${colour})`]);
  return Object.fromEntries([...shades, ...hillsOf(brand)]);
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
