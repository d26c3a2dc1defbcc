/** Joining /play without a form, by a link with `guest=1`. */
import assert from "node:assert/strict";

import { waitUntil } from "./harness/nodes.js";
import { inLobby } from "./harness/play_steps.js";
import { eventually, huntOf, join, openTab, poll, press, storedMe, visit } from "./harness/steps.js";

const OPEN = { code: "TENT", max: 10, open: true };
const linkOf = (hunt) => `/play/${hunt}#j=TENT&guest=1`;
const guestName = (page) => page.getByText(/^Guest \d{4}$/).textContent();

/** Resolves to a set that receives the key of every join. Each key is one player. */
async function keysOf(context) {
  const keys = new Set();
  await context.exposeFunction("recordJoin", (body) => void keys.add(JSON.parse(body).key));
  // A listener for requests would also get those of each page load, which is slow.
  await context.addInitScript(() => {
    const { fetch } = window;
    window.fetch = async (url, options) => {
      if (`${url}`.endsWith("/join")) await window.recordJoin(options.body);
      return fetch(url, options);
    };
  });
  return keys;
}

async function rename(page, name) {
  await page.getByLabel("Your name").fill(name);
  await press(page, "Save");
}

async function assertNameIsFixed(page) {
  await openTab(page, "More");
  await page.locator(".more").waitFor();
  assert.equal(await page.getByRole("button", { name: "Change name" }).count(), 0);
}

export const singleNode = true;

export const tests = {
  async "a guest joins once, whatever the tabs and reloads, and can change the name"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("once", { join: OPEN, look: { welcome: "Ahoy" } }));
    const context = await stage.profile({ serviceWorkers: "block" });
    const keys = await keysOf(context);
    await context.route("**/join", () => {}, { times: 1 });
    const page = await visit(stage, context, linkOf("once"));
    await waitUntil("the first attempt", () => keys.size > 0);
    const tab = await visit(stage, context, linkOf("once"));
    await page.reload();
    const name = await guestName(page);
    assert.equal(await guestName(tab), name);
    await tab.close();
    await page.getByText("Ahoy").waitFor();
    await page.waitForURL(`${home.url}/play/once`);

    await press(page, "Let's go");
    await openTab(page, "More");
    await press(page, "Change name");
    await rename(page, "   ");
    await page.getByText("no visible characters").waitFor();
    await rename(page, "x".repeat(41));
    await page.getByText("That name is too long").waitFor();
    await stage.accessible(page);
    await stage.picture(page, "guest-rename");
    await rename(page, " <b>Zoë</b> ");
    await page.locator(".player").getByText("<b>Zoë</b>", { exact: true }).waitFor();
    await page.getByRole("dialog").waitFor({ state: "detached" });

    const later = await visit(stage, context, linkOf("once"));
    await later.locator(".player").getByText("<b>Zoë</b>").waitFor();
    await openTab(later, "More");
    await later.getByRole("button", { name: "Change name" }).waitFor();
    assert.equal(keys.size, 1);

    await home.ask("DELETE", `/v1/hunts/once/players/${(await storedMe(later, "once")).player}`);
    await poll(later);
    await later.getByText("Your data was erased").waitFor();
    await (await visit(stage, context, linkOf("once"))).getByRole("button", { name: "Start" }).waitFor();
    assert.equal(keys.size, 1);
  },

  async "after the end, a name cannot be changed and nobody can join, even on a phone that has not heard of it"(stage) {
    await stage.cluster.play(huntOf("ends", { join: OPEN }));
    const open = async (path) => visit(stage, await stage.profile({ serviceWorkers: "block" }), path);
    const [guest, stranger] = [await open(linkOf("ends")), await open("/play/ends")];
    await guestName(guest);
    await openTab(guest, "More");
    await press(guest, "Change name");
    await stranger.getByLabel("Your name").waitFor();
    await stranger.route(/\/info/, () => {});
    await guest.route(/info=true/, (route) => route.abort()); // the end would replace the dialog
    await stage.cluster.play(huntOf("ends", { join: OPEN, closes_at: new Date().toISOString() }));
    await rename(guest, "Rude");
    await guest.getByText("Only the organiser can change your name now.").waitFor();
    await press(guest, "Cancel");
    await guest.unrouteAll();
    await eventually(guest, guest.getByText("The hunt is over"));
    await assertNameIsFixed(guest);
    await stranger.getByLabel("Your name").fill("Late");
    await press(stranger, "Start");
    await stranger.getByText("Joining is closed").waitFor();
  },

  async "a hunt that takes no guest shows its form or the reason"(stage) {
    const hunts = {
      fixed: { join: { ...OPEN, rename: false } },
      closed: { join: { ...OPEN, closed: true } },
      over: { join: OPEN, closes_at: "2020-01-01T00:00:00Z" },
      full: { join: { ...OPEN, max: 1 } },
      recoded: { join: { code: "OTHER" } },
      waiting: { lobby: true },
    };
    await Promise.all(Object.entries(hunts).map(([id, more]) => stage.cluster.play(huntOf(id, more))));
    await stage.cluster.nodes[0].ask("POST", "/v1/hunts/full/join", { key: "k".repeat(22), code: "TENT" });
    const context = await stage.profile({ serviceWorkers: "block" });
    const keys = await keysOf(context);
    const page = await context.newPage();
    const shows = async (id, text) => {
      await page.goto(stage.cluster.nodes[0].url + linkOf(id));
      await page.getByText(text).waitFor();
      await page.waitForURL(`**/play/${id}`);
    };
    await shows("closed", "Joining is closed");
    await shows("over", "The hunt is over");
    await shows("fixed", "Choose a name");
    assert.equal(keys.size, 0);
    await join(page, "Nora");
    await assertNameIsFixed(page);
    await shows("full", "The hunt is full.");
    await shows("recoded", "Incorrect code.");
    assert.equal(await page.getByLabel("Hunt code").inputValue(), "TENT");
    await shows("waiting", "You are in!");
    await inLobby(page, await guestName(page));
    await stage.picture(page, "guest-lobby");
    await press(page, "Menu");
    await page.getByRole("button", { name: "Change name" }).waitFor();
  },
};
