/** The organiser's guide, and the links to it in /admin. */
import assert from "node:assert/strict";

import { openHelp, visit, visitAdmin } from "./harness/steps.js";

const TITLES = ["Event day", "The editor", "Importing places", "How answers are compared", "What players see"];

async function assertReadable(stage, page, language = "en") {
  const state = await page.evaluate(() => ({
    language: document.documentElement.lang,
    width: document.documentElement.scrollWidth,
    brokenPictures: [...document.images].filter((image) => image.naturalWidth === 0).map((image) => image.src),
    emptyStyleSheets: [...document.querySelectorAll("[rel=stylesheet]")].filter((link) => !link.sheet?.cssRules.length),
  }));
  assert.deepEqual(state, { language, width: 360, brokenPictures: [], emptyStyleSheets: [] }, page.url());
  await stage.accessible(page);
}

async function readGuide(stage, colorScheme) {
  const admin = await visit(stage, await stage.profile({ locale: "fr-FR", colorScheme }), "/admin");
  await admin.locator("input[type=password]").waitFor();
  const page = await openHelp(admin, admin, "Aide-mémoire du jour J", "Aide");
  await assertReadable(stage, page, "fr");
  await stage.picture(page, "help-checklist", { fullPage: true });
  const links = new Set();
  for (const title of TITLES) {
    await page.getByRole("banner").getByRole("link", { name: title }).click();
    await page.getByRole("heading", { name: title, level: 1 }).waitFor();
    await page.waitForLoadState();
    assert.equal(await page.locator("[aria-current=page]").textContent(), title);
    await assertReadable(stage, page);
    await stage.picture(page, `help-${title}`, { fullPage: true });
    for (const url of await page.locator("a").evaluateAll((all) => all.map((one) => one.href))) links.add(url);
  }
  assert.ok([...links].some((url) => url.endsWith("/editor.html#preview")));
  for (const url of [...links].sort()) {
    await page.goto(url);
    assert.equal(await page.locator(url.includes("#") ? ":target" : "h1").count(), 1, url);
  }
}

export const singleNode = true;

export const tests = {
  "the guide needs no token, fits a phone, and has no dead link or picture": (stage) => readGuide(stage, "light"),

  async "Help opens the page for the task at hand"(stage) {
    const page = await visitAdmin(stage, "/");
    await page.getByRole("link", { name: "New hunt" }).waitFor();
    await openHelp(page, page.getByRole("banner"), "Event day");
    await page.getByRole("link", { name: "Cluster" }).click();
    await page.getByText("Last backup").waitFor();
    const troubleshooting = await openHelp(page, page.getByRole("banner"), "Troubleshooting");
    await troubleshooting.getByRole("navigation").getByRole("link", { name: "Quorum is lost" }).click();
    assert.equal(await troubleshooting.locator(":target").textContent(), "Quorum is lost");
    await stage.picture(troubleshooting, "help-troubleshooting");
    await page.getByRole("link", { name: "Hunts" }).click();
    await page.getByRole("link", { name: "New hunt" }).click();
    await openHelp(page, page.locator(".start-file"), "Importing places");
    await openHelp(page, page.getByRole("banner"), "The editor");
    await page.locator(".start-file input").setInputFiles({ name: "a.csv", mimeType: "", buffer: Buffer.from("a,b") });
    await openHelp(page, page.getByRole("dialog"), "Importing places");
  },
};

export const longTests = {
  "the guide is readable in the dark scheme": (stage) => readGuide(stage, "dark"),
};
