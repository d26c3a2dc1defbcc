/**
 * Re-encoding of a picture that the organiser has chosen: upright, small enough, and without metadata. A photo's EXIF
 * data often contains the position of the hiding place, so the original file never leaves the browser.
 */

/** @typedef {{ pixels: number, bytes: number }} Limits `pixels` is for the longer side. */
/** @typedef {{ width: number, height: number }} Size */
/** @typedef {"heic" | "unreadable" | "huge"} Failure */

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

/** @param {Blob} file */
async function isHeic(file) {
  return /^ftyp(hei|hev|mif1|msf1)/.test(ascii(new Uint8Array(await file.slice(4, 12).arrayBuffer())));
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
 * @param {number} scale
 */
function draw(image, scale) {
  const [width, height] = [image.naturalWidth, image.naturalHeight].map((side) => Math.round(side * scale) || 1);
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { willReadFrequently: true }));
  context.imageSmoothingQuality = "high";
  context.drawImage(image, 0, 0, width, height);
  return context;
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
 * @param {Limits} limits
 */
async function compress(image, { pixels, bytes }) {
  for (let scale = Math.min(1, pixels / Math.max(image.naturalWidth, image.naturalHeight)); ; scale *= SHRINK) {
    const context = draw(image, scale);
    // A browser that cannot write WebP writes PNG, which has no quality to lower.
    const type = hasTransparency(context) ? "image/webp" : "image/jpeg";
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
 * @returns {Promise<{ picture: Blob, size: Size }>} a JPEG; or a WebP or PNG, if the picture has transparency
 */
export async function encodePicture(file, limits) {
  if (file.size > SOURCE_BYTES_MAX) throw "huge";
  const url = URL.createObjectURL(file);
  try {
    return await compress(await decode(url), limits);
  } catch {
    throw (await isHeic(file).catch(() => false)) ? "heic" : "unreadable";
  } finally {
    URL.revokeObjectURL(url);
  }
}
