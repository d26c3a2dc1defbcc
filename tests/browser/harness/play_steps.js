/** A player's steps on /play: questions, help, the lobby and vouchers. They also work in the preview's frame. */
import { waitUntil } from "./nodes.js";
import { openTab, poll, press } from "./steps.js";

/** The whole page while it shows this station, open or closed. `page` may be the preview's frame. */
export const stationOf = (page, title) =>
  Object.assign(page.locator(".play").filter({ has: page.locator("main h2", { hasText: title }) }), {
    owner: page,
    title,
  });

/** A station's row in the overview. */
export const rowOf = (page, title) =>
  page
    .locator(".rows li")
    .filter({ has: page.locator("b", { hasText: title }) })
    .last();

/** Goes to the station through the overview, unless it is in view. */
export async function show(station) {
  const { owner, title } = station;
  await owner.locator("main:not(.waiting)").or(owner.locator(".placeholder b:not(:empty)")).first().waitFor();
  if (await station.isVisible()) return station;
  await openTab(owner);
  await rowOf(owner, title).getByRole("button").click();
  await station.waitFor();
  return station;
}

export const mainButton = (page) => page.locator(".dock .main");

export async function answer(station, text) {
  await show(station);
  await station.getByRole("textbox").fill(text);
  await press(station, "Check answer");
}

export async function choose(station, choice) {
  await show(station);
  await station.getByRole("radio", { name: choice, exact: true }).check();
  await press(station, "Check answer");
}

/** Waits for the station's verdict, and leaves it. */
export async function next(station) {
  await station.locator("main.verdict").waitFor();
  await mainButton(station).click();
}

/** Waits until the overview says that the station's claim waits on the phone. */
export async function saved({ owner, title }) {
  await owner.getByText(/ to send$/).waitFor();
  await openTab(owner);
  await rowOf(owner, title).getByText("Saved").waitFor();
}

/** Goes on from a verdict or the overview until the main button has this name, and presses it. */
async function pressMain(page, name) {
  const button = page.locator(".dock").getByRole("button", { name, exact: true });
  await waitUntil(`the button ${name}`, async () => {
    if (await button.isVisible()) return true;
    await page
      .locator(":is(.verdict, .overview, .task) + .dock .is-onward")
      .click({ timeout: 300 })
      .catch(() => {});
    return false;
  });
  await button.click();
}

export const claimHere = (page) => pressMain(page, "I am here");

/** Opens the link of a station's card in this tab. */
export const scan = (page, code) => page.evaluate((hash) => (location.hash = hash), `#q=${code}`);

export async function scanByTyping(station, code) {
  await show(station);
  if (!(await station.getByLabel("Station code").isVisible())) await press(station, "Type a code");
  await station.getByLabel("Station code").fill(code);
  await press(station, "Send");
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
    return (await button.isVisible()) && button.isEnabled();
  });
  await button.click();
  return page.locator(".award");
}

/** Buys the next tip. */
export async function takeTip(station) {
  await show(station);
  await station.getByRole("button", { name: "Show a tip (" }).click();
  await press(station, "Show tip");
}

export async function skip(station) {
  await show(station);
  await press(station, "Skip");
  await press(station, "Skip station");
}

export const inLobby = (page, name) => page.getByRole("heading", { name: `You are in! ${name}` }).waitFor();

/** Enlarges the voucher in view, or else the first one. */
export async function showVoucher(page) {
  if (!(await page.locator(".voucher").isVisible())) {
    await openTab(page);
    await page.locator(".rows .is-hot button").first().click();
  }
  await page.getByRole("button", { name: "Show at the desk" }).first().click();
  const dialog = page.getByRole("dialog", { name: "Your voucher" });
  return { dialog, code: await dialog.locator(".voucher-code").textContent() };
}
