/** A writer of Excel workbooks (ECMA-376, SpreadsheetML), which are zip archives. No I/O. */
import { zipEntry, zipFile } from "./zip.js";

/**
 * @typedef {string | number | Date | undefined} Cell A text is never a number or a formula, and a date is in local time.
 * @typedef {{ name: string, head: string[], rows: Cell[][] }} Sheet `name` has up to 31 characters, none of `:\/?*[]`.
 */

const MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
const PACKAGE = "http://schemas.openxmlformats.org/package/2006";
const RELATIONSHIPS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
const MEDIA = "application/vnd.openxmlformats-officedocument.spreadsheetml";
const DECLARATION = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n';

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
  const files = [
    ["[Content_Types].xml", contentTypesXml([{ type: "sheet.main", path: "workbook.xml" }, ...parts])],
    ["_rels/.rels", relationshipsXml([{ type: "officeDocument", path: "xl/workbook.xml" }])],
    ["xl/workbook.xml", `<workbook xmlns="${MAIN}" xmlns:r="${RELATIONSHIPS}">${body}</workbook>`],
    ["xl/_rels/workbook.xml.rels", relationshipsXml(parts)],
    ...parts.map(({ path, xml }) => [`xl/${path}`, xml]),
  ];
  const entries = files.map(([path, xml]) => zipEntry(path, DECLARATION + xml));
  return zipFile(entries, `${MEDIA}.sheet`);
}
