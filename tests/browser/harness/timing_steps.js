/** A player's steps with a timer, divisions and a lent phone. Those that take a `page` also work in the preview's frame. */
import { join, openTab, press } from "./steps.js";

/** Joins in the division with this title. */
export async function joinDivision(page, name, division, code) {
  await page.getByLabel("Division").selectOption({ label: division });
  await join(page, name, code);
}

/** Opens the link of a station's card in this tab. */
export const scanCard = (page, code) => page.evaluate((hash) => (location.hash = hash), `#c=${code}`);

/** Scans the start, and waits until the clock runs. */
export async function scanStart(page, code) {
  await scanCard(page, code);
  await page.getByText("Go!", { exact: true }).waitFor();
}

/** Opens the link of the finish's card. The page asks first while stations remain. */
export const scanFinish = (page, code) => scanCard(page, `${code}&finish=1`);

export const confirmFinish = (page) => press(page, "Finish now");

/** Scans the finish, confirms it if the page asks, and waits for the result. */
export async function finishWith(page, code) {
  await scanFinish(page, code);
  const [button, result] = [page.getByRole("button", { name: "Finish now" }), page.locator(".figures .time")];
  await button.or(result).waitFor();
  if (!(await result.isVisible())) await confirmFinish(page);
  await result.waitFor();
}

/** The clock in the header. */
export const stopwatch = (page) => page.locator(".stopwatch b");

/** The time in the result. */
export const resultTime = (page) => page.locator(".figures .time strong");

/** Resolves to the parts of the score in the result, such as { Stations: "150", Finish: "+1,000", Penalty: "−30" }. */
export const scoreDetails = (page) =>
  page
    .locator(".score-details div")
    .evaluateAll((lines) => Object.fromEntries(lines.map((line) => [...line.children].map((one) => one.textContent))));

/** Opens the ranking of the division with this id. */
export async function openDivision(page, id) {
  await openTab(page, "Ranking");
  await page.getByLabel("Division").selectOption(id);
}

/** From the result of a visitor whose finds are all sent. */
export async function nextVisitor(page) {
  await press(page, "Next visitor");
  await page.locator(".figures").waitFor({ state: "detached" });
}
