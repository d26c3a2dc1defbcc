/**
 * Re-encoding of an organiser's picture or a player's photo: upright, small enough, and without metadata. EXIF data
 * often contains a position, so the original file never leaves the browser.
 */
import { formatOf, isAnimated, viewBoxOf } from "./picture-format.js";

/**
 * @typedef {object} Limits
 * @property {number} pixels of the longer side
 * @property {number} bytes
 * @property {boolean} [opaque] transparent parts become white, so that the result is a JPEG
 */
/** @typedef {{ width: number, height: number }} Size */
/** @typedef {"heic" | "tiff" | "svg" | "unreadable" | "huge" | "scrambled"} Failure */

/** @type {Record<"photo" | "logo" | "plan", Limits>} */
export const LIMITS = {
  photo: { pixels: 1280, bytes: 150 << 10 },
  logo: { pixels: 512, bytes: 150 << 10 },
  plan: { pixels: 3072, bytes: 512 << 10 },
};

/** More than any camera's JPEG. Decoding a larger file may crash a phone's browser. */
const SOURCE_BYTES_MAX = 64 << 20;
const QUALITIES = [0.85, 0.72, 0.6];
const SHRINK = 0.8;

const ascii = (/** @type {Uint8Array} */ bytes) => String.fromCharCode(...bytes);

/**
 * An SVG with HTML in it taints the canvas if it comes from an object URL.
 *
 * @param {Blob} file
 * @returns {Promise<string>}
 */
function svgDataUrl(file) {
  return new Promise((resolve, reject) => {
    const reader = Object.assign(new FileReader(), { onload: () => resolve(String(reader.result)), onerror: reject });
    reader.readAsDataURL(new Blob([file], { type: "image/svg+xml" }));
  });
}

/**
 * An image element applies the EXIF orientation.
 *
 * @param {string} url
 * @returns {Promise<HTMLImageElement>}
 */
function decode(url) {
  return new Promise((resolve, reject) => {
    const image = Object.assign(new Image(), { onload: () => resolve(image), onerror: reject, src: url });
  });
}

/**
 * @param {HTMLImageElement} image
 * @param {Size} size
 * @param {number} scale
 */
function draw(image, size, scale) {
  const [width, height] = [size.width, size.height].map((side) => Math.round(side * scale) || 1);
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { willReadFrequently: true }));
  context.imageSmoothingQuality = "high";
  context.drawImage(image, 0, 0, width, height);
  return context;
}

/**
 * A browser that resists fingerprinting may return noise or white instead of a canvas's pixels. Some only change the
 * lowest bits, which does no harm.
 */
function isCanvasScrambled() {
  const colour = [40, 120, 200, 255];
  const canvas = Object.assign(document.createElement("canvas"), { width: 16, height: 16 });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  context.fillStyle = `rgb(${colour.slice(0, 3)})`;
  context.fillRect(0, 0, 16, 16);
  return context.getImageData(0, 0, 16, 16).data.some((value, at) => Math.abs(value - colour[at % 4]) > 16);
}

/** @param {CanvasRenderingContext2D} context */
function flatten(context) {
  Object.assign(context, { globalCompositeOperation: "destination-over", fillStyle: "#fff" });
  context.fillRect(0, 0, context.canvas.width, context.canvas.height);
}

/** @param {CanvasRenderingContext2D} context */
function hasTransparency(context) {
  const { data } = context.getImageData(0, 0, context.canvas.width, context.canvas.height);
  for (let at = 3; at < data.length; at += 4) if (data[at] < 255) return true;
  return false;
}

/**
 * Removes the APP1 (EXIF, XMP) and APP13 (IPTC) segments of a JPEG, and the metadata chunks of a PNG. Safari's
 * encoders write EXIF data of their own.
 *
 * @param {Blob} picture from a canvas
 */
export async function withoutMetadata(picture) {
  const { type } = picture;
  if (type === "image/webp") return picture;
  const bytes = new Uint8Array(await picture.arrayBuffer());
  const view = new DataView(bytes.buffer);
  const png = type === "image/png";
  let at = png ? 8 : 2;
  const kept = [bytes.subarray(0, at)];
  while (at < bytes.length && (png || bytes[at + 1] !== 0xda)) {
    const end = at + (png ? 12 + view.getUint32(at) : 2 + view.getUint16(at + 2));
    const isMetadata = png
      ? /eXIf|iTXt|tEXt|zTXt/.test(ascii(bytes.subarray(at + 4, at + 8)))
      : [0xe1, 0xed].includes(bytes[at + 1]);
    if (!isMetadata) kept.push(bytes.subarray(at, end));
    at = end;
  }
  return new Blob([...kept, bytes.subarray(at)], { type });
}

/**
 * Lowers the quality, and then the size, until the picture fits.
 *
 * @param {HTMLImageElement} image
 * @param {Size} size
 * @param {Limits} limits
 * @param {boolean} isVector It has no resolution of its own, so it is drawn as large as the limits allow.
 */
async function compress(image, size, { pixels, bytes, opaque }, isVector) {
  const fitting = pixels / Math.max(size.width, size.height, 1);
  for (let scale = isVector ? fitting : Math.min(1, fitting); ; scale *= SHRINK) {
    const context = draw(image, size, scale);
    if (opaque) flatten(context);
    // A browser that cannot write WebP writes PNG, which has no quality to lower.
    const type = !opaque && hasTransparency(context) ? "image/webp" : "image/jpeg";
    for (const quality of QUALITIES) {
      /** @type {Blob} */
      const picture = await new Promise((resolve, reject) =>
        context.canvas.toBlob((blob) => (blob ? resolve(blob) : reject()), type, quality),
      );
      if (picture.size <= bytes) {
        const { width, height } = context.canvas;
        return { picture: await withoutMetadata(picture), size: { width, height } };
      }
      if (picture.type !== type || picture.size > 2 * bytes) break;
    }
  }
}

/**
 * Rejects with a Failure.
 *
 * @param {Blob} file in any format that the browser can show
 * @param {Limits} limits
 * @returns {Promise<{ picture: Blob, size: Size, animated: boolean }>} a JPEG; or a WebP or PNG, if the picture has
 *   transparency. `animated`: it is the first frame of an animation.
 */
export async function encodePicture(file, limits) {
  if (file.size > SOURCE_BYTES_MAX) throw "huge";
  if (isCanvasScrambled()) throw "scrambled";
  const format = await formatOf(file).catch(() => "other");
  const isVector = format === "svg";
  const url = URL.createObjectURL(file);
  try {
    const image = await decode(isVector ? await svgDataUrl(file) : url);
    const size = (isVector && (await viewBoxOf(file))) || { width: image.naturalWidth, height: image.naturalHeight };
    return { ...(await compress(image, size, limits, isVector)), animated: await isAnimated(file) };
  } catch {
    throw format === "other" ? "unreadable" : format;
  } finally {
    URL.revokeObjectURL(url);
  }
}
