/** Zip archives and Excel workbooks, written and read by another program than the pages. */
import { execFileSync } from "node:child_process";
import { statSync } from "node:fs";
import { join } from "node:path";

const MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
const LINKS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

/** Packs the files, which are pairs of a name and a Buffer or text. */
export function zip(files) {
  const script = `import io, json, sys, zipfile
out = io.BytesIO()
with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
    for name, content in json.load(sys.stdin): archive.writestr(name, bytes.fromhex(content))
sys.stdout.buffer.write(out.getvalue())`;
  const input = JSON.stringify(files.map(([name, content]) => [name, Buffer.from(content).toString("hex")]));
  return execFileSync("python3", ["-c", script], { input, maxBuffer: 1 << 24 });
}

/**
 * An .xlsx file with one sheet of up to 26 columns, stored as Excel stores it: texts are shared strings, numbers have
 * 17 digits, and "" is no cell. `others` are further files for the archive.
 */
export function xlsx(rows, others = []) {
  const strings = [];
  const cell = (value, reference) => {
    if (value === "") return "";
    if (typeof value === "number") return `<c r="${reference}"><v>${value.toPrecision(17)}</v></c>`;
    return `<c r="${reference}" t="s"><v>${strings.push(value) - 1}</v></c>`;
  };
  const row = (values, at) =>
    `<row r="${at + 1}">${values.map((one, i) => cell(one, String.fromCharCode(65 + i) + (at + 1))).join("")}</row>`;
  const sheet = `<worksheet xmlns="${MAIN}"><sheetData>${rows.map(row).join("")}</sheetData></worksheet>`;
  const shared = strings.map((text) => `<si><t>${text.replace(/[&<>]/g, (one) => `&#${one.charCodeAt(0)};`)}</t></si>`);
  const link = (type, target) => `<Relationship Id="${type}" Type="${LINKS}/${type}" Target="${target}"/>`;
  const links = link("worksheet", "worksheets/sheet1.xml") + link("sharedStrings", "sharedStrings.xml");
  const sheets = `<sheets><sheet name="Stations" sheetId="1" r:id="worksheet"/></sheets>`;
  return zip([
    ["xl/workbook.xml", `<workbook xmlns="${MAIN}" xmlns:r="${LINKS}">${sheets}</workbook>`],
    ["xl/_rels/workbook.xml.rels", `<Relationships>${links}</Relationships>`],
    ["xl/worksheets/sheet1.xml", sheet],
    ["xl/sharedStrings.xml", `<sst xmlns="${MAIN}">${shared.join("")}</sst>`],
    ...others,
  ]);
}

/** The rows of each sheet of an .xlsx file, by its name. An empty cell is null, and a date is `{ date: ISO text }`. */
export function readWorkbook(input) {
  const reader = join(import.meta.dirname, "read_workbook.py");
  return JSON.parse(execFileSync("python3", [reader], { input, maxBuffer: 1 << 26 }));
}

/** An archive's size, and the name and SHA-256 of each of its files. Reading them checks their CRCs. */
export function readZip(path) {
  const script = `import hashlib, json, sys, zipfile
with zipfile.ZipFile(sys.argv[1]) as archive:
    print(json.dumps([[one.filename, hashlib.sha256(archive.read(one)).hexdigest()] for one in archive.infolist()]))`;
  return { bytes: statSync(path).size, files: JSON.parse(execFileSync("python3", ["-c", script, path])) };
}
