/** A player's steps on /play: questions, help, the lobby and vouchers. They also work in the preview's frame. */
import { press } from "./steps.js";

export const cardOf = (page, title) =>
  page.locator(".treasure").filter({ has: page.getByRole("heading", { name: title }) });

export async function answer(card, text) {
  await card.getByRole("textbox").fill(text);
  await press(card, "Check");
}

export async function choose(card, choice) {
  await card.getByRole("radio", { name: choice, exact: true }).check();
  await press(card, "Check");
}

/** Buys the next tip. */
export async function takeTip(card) {
  await card.getByRole("button", { name: "Show a tip (" }).click();
  await press(card, "Show tip");
}

export async function skip(card) {
  await press(card, "Skip");
  await press(card, "Skip station");
}

export const inLobby = (page, name) => page.getByRole("heading", { name: `You are in, ${name}` }).waitFor();

/** Enlarges the first voucher. */
export async function showVoucher(page) {
  await page.getByRole("button", { name: "Show at the desk" }).first().click();
  const dialog = page.getByRole("dialog", { name: "Your voucher" });
  return { dialog, code: await dialog.locator(".voucher-code").textContent() };
}
