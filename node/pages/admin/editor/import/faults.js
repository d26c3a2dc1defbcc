/** The importer's errors and warnings in the page's language. Rare ones stay in the importer's English. */
import { Silence } from "../../../shared/cluster.js";
import { wordsOf } from "../../../shared/words.js";

/** @typedef {{ line?: number, field?: string, detail: string }} ImportFault */

/** @type {typeof import("../words/import-en.js").default} */
const w = wordsOf("import");

/**
 * The first match wins, and its groups are passed to the text.
 *
 * @type {[keyof typeof w.faults, RegExp][]}
 */
export const PATTERNS = [
  ["spreadsheet", /^this is an? (?:Excel workbook|OpenDocument file|Numbers spreadsheet)/],
  ["format", /^this (?:is (?:a PDF|a Word|a web page|not a text file)|XML is neither|JSON is not|zip archive has no)/],
  ["damaged", /^malformed XML|^the KMZ is damaged|^this zip archive is damaged/],
  ["encoding", /save the file as UTF-8$|^invalid UTF-8/],
  ["tooLarge", /exceeds 16 MiB|export only the (?:places|points)/],
  ["tooMany", /^the file has (\d+) places; a hunt can have at most (\d+)/],
  ["empty", /^the file (?:is empty|has no points)/],
  ["onlyLines", /^only points become treasures/],
  ["networkLink", /^the file only links to a map/],
  ["columns", /^no header row found|^no column has positions|^the column .* name the two columns lat and lon$/],
  ["cells", /^has \d+ cells for \d+ columns|^a quoted field is not closed/],
  ["total", /^looks like a row of totals|delete this row of totals$/],
  ["noPosition", /^has neither a position nor a code|^has no position, and|^is at 0, 0|^the \w+itude is missing/],
  ["address", /^'(.*)' is not a position, and addresses|^the column '(.*)' has no positions/],
  ["shortLink", /^(?:a short link|the link) has no coordinates|^the link is (?:a route|not to a known)/],
  ["viewCentre", /^the link has no pin/],
  ["shortPlusCode", /is a short plus code/],
  ["projected", /WGS 84/],
  ["swapped", /latitude and longitude .*swapped/],
  ["position", /^the (?:position|latitude|longitude) .*(?:cannot be parsed|only one coordinate|beyond \d+ degrees)/],
  ["wholeDegrees", /^has whole-degree coordinates/],
  ["far", /^is far from the other places \((\d+) km\)/],
  ["radius", /^radius must be from (\d+) to (\d+) metres/],
  ["points", /^points must be a whole number from (\d+) to (\d+)/],
  ["supply", /^supply must be a whole number from (\d+) to (\d+)/],
  ["longText", /^the (?:hint|question|answer '.*'|answers) ha(?:s|ve) more than \d+ bytes: shorten/],
  ["sameCode", /^line (\d+) and line (\d+) have the same code/],
  ["codeNeeded", /^standing at a place with a code/],
  ["fromColumn", /^the positions are taken from the column '(.*)'/],
  ["xAndY", /^X is read as the longitude/],
];

/**
 * @param {ImportFault} fault
 * @returns {{ text: string, translated: boolean }}
 */
export function explain({ detail }) {
  for (const [key, pattern] of PATTERNS) {
    const [first, second] = pattern.exec(detail)?.slice(1).filter(Boolean) ?? [];
    if (pattern.test(detail)) return { text: w.faults[key](first, second), translated: true };
  }
  return { text: `${detail.charAt(0).toUpperCase()}${detail.slice(1)}.`.replace(/\?\.$/, "?"), translated: false };
}

/**
 * The reason why the importer did not get to read the file.
 *
 * @param {import("../../api.js").Refusal} refusal
 */
export function explainRefusal(refusal) {
  if (refusal.status === 413) return w.faults.tooLarge();
  if (refusal.status === 408) return w.slowUpload;
  if (refusal instanceof Silence) return refusal.busy ? w.busy : w.noConnection;
  return refusal instanceof DOMException ? w.unreadable : w.failed(refusal.message);
}
