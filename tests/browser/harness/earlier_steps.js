/** A player's steps on /play of releases 0.4.0 and 0.5.0, which show all stations as cards on one page. */
import { press } from "./steps.js";

export const cardOf = (page, title) =>
  page.locator(".treasure").filter({ has: page.getByRole("heading", { name: title }) });

/** Opens the card if it is folded. */
async function unfold(card) {
  await card.waitFor();
  if (await card.evaluate((one) => one.matches(".is-folded"))) await card.getByRole("button").click();
}

export async function answer(card, text) {
  await unfold(card);
  await card.getByRole("textbox").fill(text);
  await press(card, "Check");
}

export async function choose(card, choice) {
  await unfold(card);
  await card.getByRole("radio", { name: choice, exact: true }).check();
  await press(card, "Check");
}

/** Resolves once the photo is in the phone's queue. */
export async function sendPhoto(card, file) {
  await unfold(card);
  await card.getByLabel("Take a photo").setInputFiles(file);
  await press(card, "Send photo");
  await card.getByRole("button", { name: "Send photo" }).waitFor({ state: "detached" });
}

/** The language changes only once its texts have been loaded. This also works on /admin and /screen. */
export async function switchLanguage(page, name, tag) {
  await page.getByRole("button", { name }).dispatchEvent("click");
  await page.locator(`html[lang=${tag}]`).waitFor();
}

export const isEarlierPage = (page) => page.locator(".deck").waitFor({ state: "attached" });
export const isCurrentPage = (page) => page.locator(".dock").waitFor();
