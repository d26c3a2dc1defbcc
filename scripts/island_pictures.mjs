/**
 * The renderer of the sample hunt's pictures:
 *
 *     node scripts/island_pictures.mjs [NAME ...]
 *
 * Converts configs/hunts/island/sources/NAME.svg to island/NAME.webp, by default for all of them, and updates the hash
 * on the line of island.yaml that ends in `# NAME.webp`. It needs the Chromium of `./dev install`, and DejaVu Serif.
 */
import { Buffer } from "node:buffer";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, join } from "node:path";
import process from "node:process";

const ROOT = join(import.meta.dirname, "..");
const HUNT = join(ROOT, "configs/hunts/island.yaml");
const PICTURES = join(ROOT, "configs/hunts/island");
const SOURCES = join(PICTURES, "sources");
const QUALITY = 0.8;

/** @param {string} name */
const readSource = (name) => readFileSync(join(SOURCES, `${name}.svg`), "utf8");

/**
 * An SVG image cannot load another file, so this copies the shared shapes into it.
 * @param {string} svg
 */
const withParts = (svg) => svg.replaceAll("parts.svg#", "#").replace("</svg>", `${readSource("parts")}</svg>`);

/**
 * Runs in the browser. Resolves to a data URL.
 * @param {{ svg: string, quality: number }} picture
 */
async function encode({ svg, quality }) {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = Object.assign(document.createElement("canvas"), { width: image.width, height: image.height });
  canvas.getContext("2d")?.drawImage(image, 0, 0);
  return canvas.toDataURL("image/webp", quality);
}

const all = readdirSync(SOURCES)
  .map((file) => basename(file, ".svg"))
  .filter((name) => name !== "parts");
const names = process.argv.length > 2 ? process.argv.slice(2) : all;
const unknown = names.find((name) => !all.includes(name));
if (unknown !== undefined) {
  console.error(`unknown picture "${unknown}"; the pictures are ${all.join(", ")}`);
  process.exit(2);
}

const { chromium } = createRequire(join(ROOT, "build/browser/node_modules/any.js"))("playwright-core");
const browser = await chromium.launch({ executablePath: "/usr/bin/chromium-headless-shell" });
try {
  const page = await browser.newPage();
  for (const name of names) {
    const url = await page.evaluate(encode, { svg: withParts(readSource(name)), quality: QUALITY });
    const bytes = Buffer.from(url.split(",")[1], "base64");
    const hash = createHash("sha256").update(bytes).digest("hex");
    writeFileSync(join(PICTURES, `${name}.webp`), bytes);
    writeFileSync(HUNT, readFileSync(HUNT, "utf8").replace(new RegExp(`\\S+(?= # ${name}\\.webp$)`, "gm"), hash));
    console.log(`${name}.webp: ${bytes.length} bytes`);
  }
} finally {
  await browser.close();
}
