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
 * @property {string[]} divisions For each name, an id or "".
 * @property {string[]} columns The headings of a table, or else its first row. Empty for a list.
 * @property {number} [column] The one that was read, from 0.
 * @property {number} [headingLine]
 * @property {number} [repeated] Rows of a table that name the team of an earlier one.
 * @property {boolean} [joined] A name consists of several cells.
 * @property {{ line: number, why: "quote" | "columns" | "total" | "division" | "twoDivisions", cell?: string }} [refusal]
 */

/** A title may precede the heading. */
const HEADING_ROWS_MAX = 3;
/** A row with more lines is assumed to have an unclosed quote. */
const ROW_LINES_MAX = 32;
/** The columns A to Z can be chosen. */
const COLUMNS_MAX = 26;

/** As folded. Beside a column of teams, one of names lists their members, so it ranks lower. */
const HEADINGS = [
  `team teams teamname teamnames nameofteam group groups groupname gruppe gruppen gruppenname mannschaft mannschaften
   equipe equipes nomdequipe nomdelequipe groupe groupes equipo equipos nombredelequipo grupo grupos`.split(/\s+/),
  "name names namen nom noms nombre nombres".split(" "),
];
const DIVISION_HEADINGS = `division divisions category categories wertungsgruppe wertungsgruppen kategorie kategorien
  categorie categoria categorias`.split(/\s+/);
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

/** Lower is better. "Team #" is the team's number, which will do only if there is no name. */
function rankHeading(/** @type {string} */ cell) {
  const rank = HEADINGS.findIndex((words) => words.includes(fold(cell)));
  // Folding would turn the two headings "Team,Name" into one.
  if (rank < 0 || /[,;]/.test(cell)) return Infinity;
  return cell.trimStart().lastIndexOf("#") > 0 ? HEADINGS.length : rank;
}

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
    const ranks = cells.map(rankHeading);
    const best = ranks.reduce((a, b) => Math.min(a, b), Infinity);
    if (best < Infinity) return { line, column: ranks.indexOf(best) };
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
 * The id of the division that a cell names. Accents count: U18 is not Ü18.
 *
 * @param {Api.Division[]} known
 * @param {string} cell
 */
function findDivision(known, cell) {
  const keyOf = (/** @type {string} */ text) => collapseSpaces(text).normalize().toLowerCase();
  return (known.find(({ id }) => id === keyOf(cell)) ?? known.find(({ title }) => keyOf(title) === keyOf(cell)))?.id;
}

/**
 * @param {string} pasted
 * @param {number} [chosen] The column of names, from 0. By default, the headings decide.
 * @param {Api.Division[]} [known] The hunt's. Without any, a column of divisions is ignored.
 * @returns {PastedRoster}
 */
export function readPastedRoster(pasted, chosen, known = []) {
  // Excel may begin with a hint at its separator.
  const lines = pasted.replace(/^\ufeff?(sep=.$)?/m, "").split(/\r\n?|\n/);
  const { separator, rows, wide, heading } = chooseTable(lines);
  const column = chosen ?? heading?.column;
  const isTable = column !== undefined;
  const first = rows.find((row) => (heading ? row.line === heading.line : row.filled > 1));
  const columns = wide ? (first?.cells ?? []).slice(0, COLUMNS_MAX).map(collapseSpaces) : [];
  const refuse = (/** @type {PastedRoster["refusal"]} */ refusal) => ({
    names: [],
    divisions: [],
    columns,
    column,
    refusal,
  });
  const headings = heading && known.length > 0 ? (first?.cells ?? []) : [];
  const divisionColumn = headings.findIndex((cell, at) => at !== column && DIVISION_HEADINGS.includes(fold(cell)));
  /** @type {Map<string, string>} */
  const placed = new Map();
  const all = [];
  for (const { line, text, cells, filled } of rows.filter((row) => row.line > (heading?.line ?? 0))) {
    const name = collapseSpaces(!cells ? text : isTable ? (cells[column] ?? "") : cells.join(" "));
    if (!cells && wide) return refuse({ line, why: "quote" });
    if (!isTable && filled > 1 && separator !== "\t") return refuse({ line, why: "columns" });
    if (isTable && wide && TOTALS.includes(fold(name))) return refuse({ line, why: "total" });
    if (name) all.push(name);
    const cell = name && collapseSpaces(cells?.[divisionColumn] ?? "");
    if (!cell) continue;
    const division = findDivision(known, cell);
    if (!division) return refuse({ line, why: "division", cell });
    if ((placed.get(name) ?? division) !== division) return refuse({ line, why: "twoDivisions" });
    placed.set(name, division);
  }
  // A class list has a row for each member of a team.
  const names = isTable ? [...new Set(all)] : all;
  const repeated = all.length - names.length;
  const divisions = names.map((name) => placed.get(name) ?? "");
  return { names, divisions, columns, column, headingLine: heading?.line, repeated, joined: !isTable && wide };
}

/**
 * A text from which `readPastedRoster` reads exactly these names.
 *
 * @param {string[]} names
 * @param {string[]} [divisions] For each name, a title or "".
 */
export function writeRoster(names, divisions = []) {
  const quote = (/** @type {string} */ cell) => (/[",;]|^sep=/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
  if (divisions.some(Boolean))
    return ["Team\tDivision", ...names.map((name, at) => `${quote(name)}\t${quote(divisions[at])}`)].join("\n");
  const text = names.map(quote).join("\n");
  return readPastedRoster(text).headingLine ? `Team\n${text}` : text;
}
