/** A writer of Excel workbooks (ECMA-376, SpreadsheetML), as uncompressed zip archives. No I/O. */

/**
 * @typedef {string | number | Date | undefined} Cell A text is never a number or a formula, and a date is in local time.
 * @typedef {{ name: string, head: string[], rows: Cell[][] }} Sheet `name` has up to 31 characters, none of `:\/?*[]`.
 */

const MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
const PACKAGE = "http://schemas.openxmlformats.org/package/2006";
const RELATIONSHIPS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
const MEDIA = "application/vnd.openxmlformats-officedocument.spreadsheetml";

/** Indexes into the `cellXfs` below. The text format keeps a cell text when someone edits it. */
const STYLE = { text: 1, head: 2, date: 3 };
const STYLES = `<styleSheet xmlns="${MAIN}">
<numFmts count="1"><numFmt numFmtId="164" formatCode="yyyy\\-mm\\-dd\\ hh:mm:ss"/></numFmts>
<fonts count="2"><font><sz val="11"/><name val="Calibri"/></font>
<font><b/><sz val="11"/><name val="Calibri"/></font></fonts>
<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>
<borders count="1"><border/></borders>
<cellStyleXfs count="1"><xf/></cellStyleXfs>
<cellXfs count="4"><xf xfId="0"/><xf xfId="0" numFmtId="49" applyNumberFormat="1"/>
<xf xfId="0" numFmtId="49" fontId="1" applyNumberFormat="1" applyFont="1"/>
<xf xfId="0" numFmtId="164" applyNumberFormat="1"/></cellXfs>
<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>
</styleSheet>`;
const FROZEN_HEAD = `<sheetViews><sheetView workbookViewId="0">
<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>`;

/** The serial number of 1 January 1970. */
const UNIX_DAY = 25569;
/** Column widths, in characters. */
const WIDTH = { date: 19, padding: 2, max: 50 };

// --- The archive (PKWARE's APPNOTE, 4.3)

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

/** Zip 2.0, without flags or compression, at midnight on 1 January 1980. */
const STORED = [20, 0, 0, 0, 0x21].flatMap(u16);

/** @param {[path: string, xml: string][]} files */
function zip(files) {
  const encoder = new TextEncoder();
  const parts = [];
  const directory = [];
  let offset = 0;
  for (const [path, xml] of files) {
    const name = encoder.encode(path);
    const data = encoder.encode(`<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n${xml}`);
    const fields = [...STORED, ...[crc32(data), data.length, data.length].flatMap(u32), ...u16(name.length), 0, 0];
    const header = Uint8Array.of(...u32(0x04034b50), ...fields, ...name);
    // The zeros are the comment's length, the disk and the attributes.
    directory.push(...u32(0x02014b50), ...u16(20), ...fields, ...Array(10).fill(0), ...u32(offset), ...name);
    parts.push(header, data);
    offset += header.length + data.length;
  }
  const counts = [0, 0, files.length, files.length].flatMap(u16);
  const end = [...u32(0x06054b50), ...counts, ...u32(directory.length), ...u32(offset), 0, 0];
  return new Blob([...parts, Uint8Array.from(directory), Uint8Array.from(end)], { type: `${MEDIA}.sheet` });
}

// --- The workbook

const hex = (/** @type {string} */ one) => one.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0");

/** Readers decode `_x0007_`, which stands for a character that XML cannot hold. So text of that form is escaped too. */
const escape = (/** @type {string} */ text) =>
  text
    .replace(/_(?=x[0-9a-f]{4})|(?![\t\n])[\p{Cc}\ufffe\uffff]/giu, (one) => `_x${hex(one)}_`)
    .replace(/[&<>"]/g, (one) => `&#${one.charCodeAt(0)};`);

/** @type {(index: number) => string} "A" for 0, and "AA" for 26. */
const columnName = (index) =>
  (index >= 26 ? columnName(Math.floor(index / 26) - 1) : "") + String.fromCharCode(65 + (index % 26));

/** Whole seconds, because a spreadsheet would round the others up. */
const serialOf = (/** @type {Date} */ date) =>
  UNIX_DAY + (Math.floor(date.getTime() / 1000) - date.getTimezoneOffset() * 60) / 86_400;

/**
 * @param {Sheet} sheet
 * @param {Map<string, number>} strings The workbook's shared strings, to which the sheet's are added.
 */
function sheetXml({ head, rows }, strings) {
  const widths = head.map(() => 0);
  /** @type {(cell: Cell, column: number, row: number) => string} */
  const cellXml = (cell, column, row) => {
    if (cell === undefined || cell === "") return "";
    widths[column] = Math.max(widths[column], cell instanceof Date ? WIDTH.date : String(cell).length);
    const start = `<c r="${columnName(column)}${row}"`;
    if (typeof cell === "number") return `${start}><v>${cell}</v></c>`;
    if (cell instanceof Date) return `${start} s="${STYLE.date}"><v>${serialOf(cell)}</v></c>`;
    if (!strings.has(cell)) strings.set(cell, strings.size);
    return `${start} s="${row === 1 ? STYLE.head : STYLE.text}" t="s"><v>${strings.get(cell)}</v></c>`;
  };
  const data = [head, ...rows].map(
    (cells, at) => `<row r="${at + 1}">${cells.map((cell, column) => cellXml(cell, column, at + 1)).join("")}</row>`,
  );
  const columns = widths.map(
    (width, at) =>
      `<col min="${at + 1}" max="${at + 1}" width="${Math.min(width + WIDTH.padding, WIDTH.max)}" customWidth="1"/>`,
  );
  const body = `${FROZEN_HEAD}<cols>${columns.join("")}</cols><sheetData>${data.join("")}</sheetData>`;
  return `<worksheet xmlns="${MAIN}">${body}</worksheet>`;
}

/** @param {{ type: string, path: string }[]} targets Their ids are rId1, rId2 and so on. */
function relationshipsXml(targets) {
  const links = targets.map(
    ({ type, path }, at) => `<Relationship Id="rId${at + 1}" Type="${RELATIONSHIPS}/${type}" Target="${path}"/>`,
  );
  return `<Relationships xmlns="${PACKAGE}/relationships">${links.join("")}</Relationships>`;
}

/** @param {{ type: string, path: string }[]} parts Below xl/. */
function contentTypesXml(parts) {
  const types = [
    `<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>`,
    `<Default Extension="xml" ContentType="application/xml"/>`,
    ...parts.map(({ type, path }) => `<Override PartName="/xl/${path}" ContentType="${MEDIA}.${type}+xml"/>`),
  ];
  return `<Types xmlns="${PACKAGE}/content-types">${types.join("")}</Types>`;
}

/**
 * An .xlsx file. No row may be longer than its sheet's `head`.
 *
 * @param {Sheet[]} sheets
 */
export function xlsxFile(sheets) {
  /** @type {Map<string, number>} */
  const strings = new Map();
  const parts = sheets.map((sheet, at) => ({
    type: "worksheet",
    path: `worksheets/sheet${at + 1}.xml`,
    xml: sheetXml(sheet, strings),
  }));
  const items = [...strings.keys()].map((text) => `<si><t xml:space="preserve">${escape(text)}</t></si>`);
  parts.push(
    { type: "sharedStrings", path: "sharedStrings.xml", xml: `<sst xmlns="${MAIN}">${items.join("")}</sst>` },
    { type: "styles", path: "styles.xml", xml: STYLES },
  );
  const list = sheets.map(({ name }, at) => `<sheet name="${escape(name)}" sheetId="${at + 1}" r:id="rId${at + 1}"/>`);
  const body = `<bookViews><workbookView/></bookViews><sheets>${list.join("")}</sheets>`;
  return zip([
    ["[Content_Types].xml", contentTypesXml([{ type: "sheet.main", path: "workbook.xml" }, ...parts])],
    ["_rels/.rels", relationshipsXml([{ type: "officeDocument", path: "xl/workbook.xml" }])],
    ["xl/workbook.xml", `<workbook xmlns="${MAIN}" xmlns:r="${RELATIONSHIPS}">${body}</workbook>`],
    ["xl/_rels/workbook.xml.rels", relationshipsXml(parts)],
    ...parts.map(({ path, xml }) => /** @type {[string, string]} */ ([`xl/${path}`, xml])),
  ]);
}
