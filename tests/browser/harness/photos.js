/** Photos as a phone's camera saves them, for the tests of the editor's pictures. */

/** A big-endian TIFF directory. Each entry is [tag, type, count, value or offset]. */
function directory(entries) {
  const bytes = Buffer.alloc(2 + 12 * entries.length + 4);
  bytes.writeUInt16BE(entries.length);
  entries.forEach(([tag, type, count, value], i) => {
    bytes.writeUInt16BE(tag, 2 + 12 * i);
    bytes.writeUInt16BE(type, 4 + 12 * i);
    bytes.writeUInt32BE(count, 6 + 12 * i);
    bytes.writeUInt32BE(value, 10 + 12 * i);
  });
  return bytes;
}

/** EXIF data with an orientation, and the position 45°46'48"N 4°51'0"E. */
function exif(orientation) {
  const [ASCII, SHORT, LONG, RATIONAL] = [2, 3, 4, 5];
  const [GPS_AT, DEGREES_AT] = [38, 92];
  const degrees = Buffer.alloc(48);
  [45, 46, 48, 4, 51, 0].flatMap((part) => [part, 1]).forEach((word, i) => degrees.writeUInt32BE(word, 4 * i));
  return Buffer.concat([
    Buffer.from("Exif\0\0MM\0\x2a\0\0\0\x08", "latin1"),
    directory([
      [0x0112, SHORT, 1, orientation << 16],
      [0x8825, LONG, 1, GPS_AT],
    ]),
    directory([
      [1, ASCII, 2, "N".charCodeAt(0) << 24],
      [2, RATIONAL, 3, DEGREES_AT],
      [3, ASCII, 2, "E".charCodeAt(0) << 24],
      [4, RATIONAL, 3, DEGREES_AT + 24],
    ]),
    degrees,
  ]);
}

const XMP = Buffer.from(
  'http://ns.adobe.com/xap/1.0/\0<x:xmpmeta xmlns:x="adobe:ns:meta/"><exif:GPSLatitude>45,46.8N</exif:GPSLatitude></x:xmpmeta>',
);

const app1 = (body) =>
  Buffer.concat([Buffer.from([0xff, 0xe1, (body.length + 2) >> 8, (body.length + 2) & 255]), body]);

/** Runs in the page: grain, which compresses badly, with a red block at the top left. Other seeds give other grain. */
function paint({ width, height, seed, type, alpha }) {
  const canvasOf = (width, height) => Object.assign(document.createElement("canvas"), { width, height });
  const [grain, canvas] = [canvasOf(256, 256), canvasOf(width, height)];
  const pixels = new ImageData(256, 256);
  let state = seed + 1;
  pixels.data.forEach((_, i) => (pixels.data[i] = i % 4 === 3 ? alpha : (state = (state * 48271) % 2147483647) % 256));
  grain.getContext("2d").putImageData(pixels, 0, 0);
  const context = canvas.getContext("2d", { willReadFrequently: true });
  context.fillStyle = context.createPattern(grain, "repeat");
  context.fillRect(0, 0, width, height);
  context.fillStyle = "#f00";
  context.fillRect(0, 0, width / 4, height / 4);
  return canvas.toDataURL(type, 0.8).split(",")[1];
}

/** A picture without metadata, as an argument for setInputFiles(). `page` is any open page, which encodes it. */
export async function drawing(page, { width = 1600, height = 1200, seed = 0, type = "image/png", alpha = 255 } = {}) {
  const buffer = Buffer.from(await page.evaluate(paint, { width, height, seed, type, alpha }), "base64");
  return { name: `IMG_${seed}.${type.slice(6)}`, mimeType: type, buffer };
}

/** The same as a JPEG with a GPS position in both EXIF and XMP. With orientation 6 it must be turned clockwise. */
export async function gpsPhoto(page, { orientation = 1, ...options } = {}) {
  const { buffer, ...file } = await drawing(page, { ...options, type: "image/jpeg" });
  return {
    ...file,
    buffer: Buffer.concat([buffer.subarray(0, 2), app1(exif(orientation)), app1(XMP), buffer.subarray(2)]),
  };
}

/** Whether a JPEG, PNG or WebP file has EXIF or XMP data. */
export const hasMetadata = (bytes) => /Exif\0\0|eXIf|EXIF|ns\.adobe\.com/.test(Buffer.from(bytes).toString("latin1"));

const GIF_FRAME = "21f90400320000002c0000000001000100000202440100";
const gifOf = (frames) => Buffer.from(`47494638396101000100800000ffffff000000${GIF_FRAME.repeat(frames)}3b`, "hex");

const pngOf = (...chunks) =>
  Buffer.from(`\x89PNG\r\n\x1a\n${chunks.map((type) => `\0\0\0\x04${type}acTL\0\0\0\0`).join("")}`, "latin1");

const webpOf = (flags) => Buffer.from(`RIFF\0\0\0\0WEBPVP8X\n\0\0\0${String.fromCharCode(flags)}`, "latin1");

/** The GIFs are whole files of one pixel. Of the others, there is only what tells an animation from a still picture. */
export const ANIMATIONS = { gif: gifOf(2), png: pngOf("IHDR", "acTL", "IDAT"), webp: webpOf(0x12) };
export const STILLS = { gif: gifOf(1), png: pngOf("IHDR", "IDAT"), webp: webpOf(0x10) };
