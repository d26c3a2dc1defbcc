/** The traits of a picture file that the browser's decoder does not report. */

/** @typedef {"heic" | "tiff" | "svg" | "other"} Format */

/** An SVG's root element may follow a licence and a DTD. */
const HEAD_BYTES = 16 << 10;

/** Each byte becomes one character, so indexes are offsets. */
const headOf = async (/** @type {Blob} */ file) =>
  new TextDecoder("latin1").decode(await file.slice(0, HEAD_BYTES).arrayBuffer());

/** @param {Blob} file @returns {Promise<Format>} */
export async function formatOf(file) {
  const head = await headOf(file);
  if (/^ftyp(hei|hev|mif1|msf1)/.test(head.slice(4))) return "heic";
  if (head.startsWith("II*\0") || head.startsWith("MM\0*")) return "tiff";
  return file.type === "image/svg+xml" || /^(ï»¿)?\s*<([^]*<)?svg\s/.test(head) ? "svg" : "other";
}

/**
 * The proportions of an SVG that has a `viewBox` but no size. Browsers give it a small default size, or none.
 *
 * @param {Blob} file
 * @returns {Promise<{ width: number, height: number } | undefined>}
 */
export async function viewBoxOf(file) {
  const root = /<svg\s[^>]*/.exec(await headOf(file))?.[0] ?? "";
  const box = /\sviewBox\s*=\s*["']\s*([^"']*)/.exec(root)?.[1] ?? "";
  const [, , width, height] = box.split(/[\s,]+/).map(Number);
  const hasSize = /\swidth\s*=\s*["'][^"'%]*["']/.test(root) && /\sheight\s*=\s*["'][^"'%]*["']/.test(root);
  return !hasSize && width > 0 && height > 0 ? { width, height } : undefined;
}

/** @param {Uint8Array} bytes of a GIF file */
function hasSecondFrame(bytes) {
  const [EXTENSION, IMAGE] = [0x21, 0x2c];
  const paletteBytes = (/** @type {number} */ flags) => (flags & 0x80 ? 6 << (flags & 7) : 0);
  let frames = 0;
  let at = 13 + paletteBytes(bytes[10]);
  while (bytes[at] === EXTENSION || bytes[at] === IMAGE) {
    if (bytes[at] === IMAGE && ++frames === 2) return true;
    at += bytes[at] === IMAGE ? 11 + paletteBytes(bytes[at + 9]) : 2;
    while (bytes[at] > 0) at += bytes[at] + 1;
    at++;
  }
  return false;
}

/** @param {Uint8Array} bytes of a PNG file */
function hasAnimationChunk(bytes) {
  const view = new DataView(bytes.buffer);
  for (let at = 8; at + 8 <= bytes.length; at += 12 + view.getUint32(at))
    if (String.fromCharCode(...bytes.subarray(at + 4, at + 8)) === "acTL") return true;
  return false;
}

/**
 * Whether it is an animated GIF, PNG, WebP or AVIF, of which a canvas gets only the first frame.
 *
 * @param {Blob} file
 */
export async function isAnimated(file) {
  const head = await headOf(file);
  const bytes = async () => new Uint8Array(await file.arrayBuffer());
  if (head.startsWith("GIF8")) return hasSecondFrame(await bytes());
  if (head.startsWith("PNG", 1)) return hasAnimationChunk(await bytes());
  if (head.startsWith("WEBPVP8X", 8)) return ((await bytes())[20] & 2) !== 0;
  return head.startsWith("ftypavis", 4);
}
