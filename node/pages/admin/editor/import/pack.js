/**
 * Shrinks a file of places for its upload. A node accepts 1 MiB by default, which a recorded track or a single photo
 * exceeds. Text is therefore compressed, and a KMZ or a workbook is sent without its photos.
 */

/** The importer's limit. */
const TEXT_BYTES_MAX = 16 << 20;
/** Smaller files are sent as they are. */
const SMALL_BYTES = 32 << 10;

/** The records of a zip archive (PKWARE's APPNOTE, 4.3): their signatures, and their sizes without names. */
const LOCAL = { signature: 0x04034b50, bytes: 30 };
const CENTRAL = { signature: 0x02014b50, bytes: 46 };
const END = { signature: 0x06054b50, bytes: 22 };
const COMMENT_BYTES_MAX = 0xffff;

/** @type {(blob: Blob, from: number, to?: number) => Promise<DataView<ArrayBuffer>>} */
const viewOf = async (blob, from, to) => new DataView(await blob.slice(from, to).arrayBuffer());

/**
 * The archive's directory, in which each entry says where its file starts.
 *
 * @param {Blob} archive
 */
async function readDirectory(archive) {
  const tail = await viewOf(archive, -(END.bytes + COMMENT_BYTES_MAX));
  let end = tail.byteLength - END.bytes;
  while (tail.getUint32(end, true) !== END.signature) end--;
  const start = tail.getUint32(end + 16, true);
  const view = await viewOf(archive, start, start + tail.getUint32(end + 12, true));
  const entries = [];
  for (let at = 0; at < view.byteLength;) {
    if (view.getUint32(at, true) !== CENTRAL.signature) throw new RangeError("not a directory entry");
    const [name, extra, comment] = [28, 30, 32].map((field) => view.getUint16(at + field, true));
    const record = new DataView(view.buffer.slice(at, (at += CENTRAL.bytes + name + extra + comment)));
    const path = new TextDecoder().decode(new Uint8Array(record.buffer, CENTRAL.bytes, name));
    entries.push({ record, path, from: record.getUint32(42, true) });
  }
  return { entries, start };
}

const WORKBOOK = /^(xl[/\\]workbook|content)\.xml$/i;

/**
 * Copies the KML files, or a workbook's XML, into a new archive without unpacking them. Throws a RangeError if the
 * archive is damaged.
 *
 * @param {Blob} archive
 */
async function withoutPhotos(archive) {
  const { entries, start } = await readDirectory(archive);
  const needed = entries.some(({ path }) => WORKBOOK.test(path)) ? /\.(xml|rels)$/i : /\.kml$/i;
  const files = entries
    .sort((a, b) => a.from - b.from)
    .map((entry, at) => ({ ...entry, data: archive.slice(entry.from, entries[at + 1]?.from ?? start) }))
    .filter(({ path }) => needed.test(path));
  if (files.length === 0) return archive;
  let offset = 0;
  for (const { record, data } of files) {
    record.setUint32(42, offset, true);
    offset += data.size;
  }
  const directory = new Blob(files.map(({ record }) => record));
  const end = new DataView(new ArrayBuffer(END.bytes));
  end.setUint32(0, END.signature, true);
  end.setUint16(8, files.length, true);
  end.setUint16(10, files.length, true);
  end.setUint32(12, directory.size, true);
  end.setUint32(16, offset, true);
  return new Blob([...files.map(({ data }) => data), directory, end]);
}

/**
 * Rejects with status 413, like the node, if the file is too large whatever the node's settings.
 *
 * @param {Blob} file
 * @returns {Promise<{ body: Blob, headers: Record<string, string> }>}
 */
export async function pack(file) {
  const headers = { "Content-Type": "application/octet-stream" };
  // This also fails, before any request, for a folder or a file that is gone.
  const head = await viewOf(file, 0, LOCAL.bytes);
  if (file.size <= SMALL_BYTES) return { body: file, headers };
  // The importer says what is wrong with a damaged archive.
  const body = head.getUint32(0, true) === LOCAL.signature ? await withoutPhotos(file).catch(() => file) : file;
  if (body.size > TEXT_BYTES_MAX) throw Object.assign(new Error("the file is too large"), { status: 413 });
  // Safari has it from 16.4.
  const { CompressionStream } = /** @type {{ CompressionStream?: new (format: string) => TransformStream }} */ (
    globalThis
  );
  if (!CompressionStream) return { body, headers };
  const compressed = await new Response(body.stream().pipeThrough(new CompressionStream("gzip"))).blob();
  return { body: compressed, headers: { ...headers, "Content-Encoding": "gzip" } };
}
