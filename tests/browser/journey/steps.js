/** The journey's shared steps on /play. Those in harness/ need more of Playwright than page.js has. */
import { scoreIs } from "../harness/steps.js";

/** @typedef {import("./page.js").Page} Page */

/**
 * @param {Pick<Page, "getByRole">} scope
 * @param {string} name
 */
export const tap = (scope, name) => scope.getByRole("button", { name }).tap();

/**
 * @param {Page} page
 * @param {string} name
 */
export const tapDock = (page, name) => tap(page.locator(".dock"), name);

/** @param {Page} page at the join form of a hunt that has the code TENT */
export async function join(page) {
  await page.getByLabel("Your name").fill("Anna");
  await page.getByLabel("Hunt code").fill("TENT");
  await tapDock(page, "Start");
  await scoreIs(page, "0");
}

/** @param {Page} page */
export async function openOverview(page) {
  await page.locator(".dock").waitFor();
  if (!(await page.evaluate(() => document.querySelector(".overview") !== null))) await tapDock(page, "Stations");
  await page.locator(".overview").waitFor();
}

/**
 * @param {Page} page
 * @param {string} text of the station's row
 */
export async function openStation(page, text) {
  await openOverview(page);
  await tap(page.locator(".rows"), text);
  await page.locator(".task").waitFor();
}

/**
 * @param {Page} page at the form for a code
 * @param {string} code
 */
export async function typeCode(page, code) {
  await page.getByLabel("Station code").fill(code);
  await tapDock(page, "Send");
}

/**
 * @param {Page} page
 * @param {string} code
 */
export async function sendCode(page, code) {
  await openOverview(page);
  await tapDock(page, "Code");
  await typeCode(page, code);
}
