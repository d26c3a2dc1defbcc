/**
 * The reader of pasted rosters: one name per line, or a table with a column of names. No I/O. cairnctl follows the same
 * rules (node/ctl/roster.c), and both are tested with tests/unit/node/ctl/rosters.json.
 */

/**
 * @typedef {object} Row
 * @property {number} line From 1.
 * @property {string} text As it was pasted.
 * @property {string[]} [cells] Absent if its quotation marks do not enclose cells.
 * @property {number} filled Cells that are not blank.
 *
 * @typedef {object} Table The text, split at one separator.
 * @property {string} separator
 * @property {Row[]} rows Without blank ones.
 * @property {boolean} wide A row has several filled cells.
 * @property {{ line: number, column: number }} [heading]
 *
 * @typedef {object} PastedRoster
 * @property {string[]} names Empty if it is refused.
 * @property {number} [headingLine]
 * @property {boolean} [joined] A name consists of several cells.
 * @property {{ line: number, why: "quote" | "columns" | "total" }} [refusal]
 */

/** A title may precede the heading. */
const HEADING_ROWS_MAX = 3;
/** A row with more lines is assumed to have an unclosed quote. */
const ROW_LINES_MAX = 32;

/** As folded. Beside a column of teams, one of names lists their members, so it ranks lower. */
const HEADINGS = [
  `team teams teamname teamnames nameofteam group groups groupname gruppe gruppen gruppenname mannschaft mannschaften
   equipe equipes nomdequipe nomdelequipe groupe groupes equipo equipos nombredelequipo grupo grupos`.split(/\s+/),
  "name names namen nom noms nombre nombres".split(" "),
];
const TOTALS = "total totals sum summe gesamt somme suma".split(" ");

export const collapseSpaces = (/** @type {string} */ text) => text.replace(/[\p{Z}\t\r\n]+/gu, " ").trim();

const fold = (/** @type {string} */ text) =>
  text
    .normalize("NFKD")
    .replace(/[\p{M}\p{Z}\p{P}\p{C}\p{Sm}\p{Sk}]/gu, "")
    .toLowerCase();

/**
 * The cells of the CSV row with which `text` begins, and its number of lines. Undefined if a quote is not closed.
 *
 * @param {string} text Whole lines.
 * @param {string} separator
 */
function readCells(text, separator) {
  const [blanks, end] = [separator === "\t" ? " *" : "[ \t]*", `[${separator}\n]`];
  const quoted = `"((?:""|[^"]|"(?!"|${blanks}${end}))*)"${blanks}`;
  const cell = new RegExp(`(?:${blanks}${quoted}|(?!${blanks}")([^${separator}\n]*))(${end})`, "y");
  const cells = [];
  let hasStrayQuote = false;
  for (let match; (match = cell.exec(text));) {
    const [, inQuotes, plain, after] = match;
    cells.push(plain ?? inQuotes.replaceAll('""', '"'));
    hasStrayQuote ||= (plain ?? inQuotes.replaceAll('""', "")).includes('"');
    if (after !== "\n") continue;
    const lines = text.slice(0, cell.lastIndex).split("\n").length - 1;
    return lines > 1 && hasStrayQuote ? undefined : { cells, lines };
  }
  return undefined;
}

/**
 * @param {string[]} lines
 * @param {string} separator
 */
function readRows(lines, separator) {
  /** @type {Row[]} */
  const rows = [];
  for (let at = 0; at < lines.length;) {
    const ahead = lines.slice(at, at + (lines[at].includes('"') ? ROW_LINES_MAX : 1));
    const { cells, lines: taken = 1 } = readCells(`${ahead.join("\n")}\n`, separator) ?? {};
    const filled = cells?.filter(collapseSpaces).length ?? 0;
    if (filled > 0 || !cells) rows.push({ line: at + 1, text: ahead.slice(0, taken).join("\n"), cells, filled });
    at += taken;
  }
  return rows;
}

/** Spreadsheets put no space after a separator, and people do. */
const isTight = (/** @type {Row} */ { text, cells = [] }, /** @type {string} */ separator) =>
  cells.length > 1 && new RegExp(`${separator}(?! )`).test(text);

/**
 * @param {Row[]} rows
 * @param {string} separator
 */
function findHeading(rows, separator) {
  // One team of a list may be called "Go, Team!".
  const hasOneWideRow = rows.filter((row) => row.filled > 1).length === 1;
  if (separator !== "\t" && hasOneWideRow && !rows.some((row) => isTight(row, separator))) return undefined;
  // The only team may be called Team.
  const candidates = rows.slice(0, HEADING_ROWS_MAX).filter((row, i) => row.filled > 1 || (i === 0 && rows.length > 1));
  for (const { line, cells = [] } of candidates) {
    for (const words of HEADINGS) {
      const column = cells.findIndex((cell) => words.includes(fold(cell)));
      if (column >= 0) return { line, column };
    }
  }
  return undefined;
}

/** @param {Table} table */
const isFromSpreadsheet = ({ rows, separator }) => rows.length > 1 && rows.every((row) => isTight(row, separator));

/**
 * A comma or a semicolon may be part of a name, so it separates only what is clearly a table.
 *
 * @param {string[]} lines
 * @returns {Table}
 */
function chooseTable(lines) {
  const tables = ["\t", ";", ","].map((separator) => {
    const rows = readRows(lines, separator);
    return { separator, rows, wide: rows.some((row) => row.filled > 1), heading: findHeading(rows, separator) };
  });
  const [tabs, ...others] = tables;
  return tables.find((table) => table.heading) ?? (tabs.wide ? tabs : (others.find(isFromSpreadsheet) ?? tabs));
}

/**
 * @param {string} pasted
 * @returns {PastedRoster}
 */
export function readPastedRoster(pasted) {
  // Excel may begin with a hint at its separator.
  const lines = pasted.replace(/^\ufeff?(sep=.$)?/m, "").split(/\r\n?|\n/);
  const { separator, rows, wide, heading } = chooseTable(lines);
  const names = [];
  for (const { line, text, cells, filled } of rows.filter((row) => row.line > (heading?.line ?? 0))) {
    const name = collapseSpaces(!cells ? text : heading ? (cells[heading.column] ?? "") : cells.join(" "));
    if (!cells && wide) return { names: [], refusal: { line, why: "quote" } };
    if (!heading && filled > 1 && separator !== "\t") return { names: [], refusal: { line, why: "columns" } };
    if (heading && wide && TOTALS.includes(fold(name))) return { names: [], refusal: { line, why: "total" } };
    if (name) names.push(name);
  }
  return { names, headingLine: heading?.line, joined: !heading && wide };
}
