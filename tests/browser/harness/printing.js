/** Printing a page to PDF, and scanning the QR codes on its sheets. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";

/** The texts of the QR codes on each page of a PDF. */
function readQrCodes(input) {
  const python = join(import.meta.dirname, "../../python");
  const reader = join(import.meta.dirname, "read_pdf.py");
  const { status, stdout, stderr } = spawnSync(python, [reader], { input });
  assert.equal(status, 0, `${stderr}`);
  return JSON.parse(stdout);
}

/** The text of a QR code on a page, as a camera would read it. */
export async function scanQrCode(locator) {
  const sheet = await locator.page().context().newPage();
  await sheet.setContent(`<div style="width: 8cm">${await locator.evaluate((svg) => svg.outerHTML)}</div>`);
  const [[text]] = readQrCodes(await sheet.pdf({ format: "A4" }));
  await sheet.close();
  return text;
}

/** Prints the page. `sheets` has the texts of the QR codes on each sheet of paper. */
export async function assertPrints(page, name, format, sheets) {
  await page.locator(".sheet .qr").first().waitFor();
  const clipped = (cards) => cards.filter((card) => card.scrollHeight > card.clientHeight).length;
  assert.equal(await page.locator(".sheet article").evaluateAll(clipped), 0);
  const input = await page.pdf({ format });
  if (process.env.CAIRN_SHOTS) writeFileSync(`${process.env.CAIRN_SHOTS}/${name}-${format}.pdf`, input);
  assert.equal(input.toString("latin1").match(/\/Type \/Page\b/g).length, sheets.length);
  const sorted = (pages) => pages.map((texts) => [...texts].sort());
  assert.deepEqual(sorted(readQrCodes(input)), sorted(sheets));
}
