/** A player's steps on /play: questions, help, the lobby and vouchers. They also work in the preview's frame. */
import { waitUntil } from "./nodes.js";
import { poll, press } from "./steps.js";

export const cardOf = (page, title) =>
  page.locator(".treasure").filter({ has: page.getByRole("heading", { name: title }) });

/** Opens the card if it is folded. */
export async function unfold(card) {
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

/** Dismisses the verdict of a closed question. */
export const next = (card) => press(card, "Next");

/** Waits until the card says that its claim waits on the phone. */
export const saved = (card) => card.getByText("Saved", { exact: true }).waitFor();

/** Opens the link of a station's card in this tab. */
export const scan = (page, code) => page.evaluate((hash) => (location.hash = hash), `#q=${code}`);

export async function scanByTyping(card, code) {
  await unfold(card);
  await card.getByLabel("Or type its code").fill(code);
  await press(card, "Open");
}

/** Ends the 20 s that a phone leaves to the podium, if they have begun. */
const skipPodium = (page) =>
  page.evaluate(async () => {
    const { game, draw } = await import(new URL("../pages/play-session.js", location.href));
    if (game.me.ending?.due_ms) game.identity.update({ ending: { ...game.me.ending, due_ms: Date.now() } });
    draw();
  });

/** Waits until the phone offers the result, and shows it. Resolves to the medal or rosette with its texts. */
export async function showResult(page) {
  const button = page.getByRole("button", { name: /^Show (my|our) result$/ });
  await waitUntil("the result", async () => {
    await poll(page);
    await skipPodium(page);
    return button.isVisible();
  });
  await button.click();
  return page.locator(".award");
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
