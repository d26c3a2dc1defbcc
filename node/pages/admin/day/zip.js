/** A writer of uncompressed zip archives (PKWARE's APPNOTE, 4.3), of up to 4 GiB and 65 535 files. No I/O. */

/** @typedef {{ name: Uint8Array, fields: number[], data: Blob }} ZipEntry `fields` are common to both its headers. */

const CRC_TABLE = Int32Array.from({ length: 256 }, (_, crc) => {
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? 0xedb88320 ^ (crc >>> 1) : crc >>> 1;
  return crc;
});

/** @param {Uint8Array} bytes */
function crc32(bytes) {
  let crc = -1;
  for (let at = 0; at < bytes.length; at++) crc = CRC_TABLE[(crc ^ bytes[at]) & 0xff] ^ (crc >>> 8);
  return ~crc;
}

const u16 = (/** @type {number} */ value) => [value & 0xff, (value >>> 8) & 0xff];
const u32 = (/** @type {number} */ value) => [...u16(value), ...u16(value >>> 16)];

/** Zip 2.0, names in UTF-8, and no compression. */
const STORED = [20, 1 << 11, 0].flatMap(u16);
/** Made on Unix, because unzip recodes the names of an archive from MS-DOS. The mode is that of a plain file. */
const MADE_BY = u16((3 << 8) | 20);
const MODE = u32(0o100644 << 16);

/** @param {Date} date */
const dosTime = (date) => [
  ...u16((date.getHours() << 11) | (date.getMinutes() << 5) | (date.getSeconds() >> 1)),
  ...u16(((date.getFullYear() - 1980) << 9) | ((date.getMonth() + 1) << 5) | date.getDate()),
];

/**
 * It keeps the content as a Blob, which the browser may move to its disk.
 *
 * @param {string} path
 * @param {string | Uint8Array<ArrayBuffer>} content
 * @returns {ZipEntry}
 */
export function zipEntry(path, content, modified = new Date(1980, 0, 1)) {
  const encoder = new TextEncoder();
  const [name, data] = [encoder.encode(path), typeof content === "string" ? encoder.encode(content) : content];
  const sizes = [crc32(data), data.length, data.length].flatMap(u32);
  return {
    name,
    fields: [...STORED, ...dosTime(modified), ...sizes, ...u16(name.length), 0, 0],
    data: new Blob([data]),
  };
}

/** @param {ZipEntry[]} entries */
export function zipFile(entries, type = "application/zip") {
  const parts = [];
  const directory = [];
  let offset = 0;
  for (const { name, fields, data } of entries) {
    const header = Uint8Array.of(...u32(0x04034b50), ...fields, ...name);
    // The zeros are the comment's length, the disk and the internal attributes.
    directory.push(...u32(0x02014b50), ...MADE_BY, ...fields, ...Array(6).fill(0), ...MODE, ...u32(offset), ...name);
    parts.push(header, data);
    offset += header.length + data.size;
  }
  const counts = [0, 0, entries.length, entries.length].flatMap(u16);
  const end = [...u32(0x06054b50), ...counts, ...u32(directory.length), ...u32(offset), 0, 0];
  return new Blob([...parts, Uint8Array.from(directory), Uint8Array.from(end)], { type });
}
