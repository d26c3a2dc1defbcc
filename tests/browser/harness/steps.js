/** Steps and fixtures that several test files share. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import { waitUntil } from "./nodes.js";

const ENGLISH = { name: "Your name", code: "Hunt code", start: "Start" };

/** A small flat hunt that players join with the code TENT. */
export function huntOf(id, more = {}) {
  const treasures = [
    { id: "crane", at: { x: 0, y: 0 }, radius: 10, points: 1, shown: true },
    { id: "lighthouse", at: { x: 400, y: 100 }, radius: 10, points: 30, shown: true },
    { id: "old-mill", at: { x: 200, y: 300 }, radius: 10, points: 20 },
    { id: "golden-frog", at: { x: -200, y: 200 }, radius: 10, points: 100, supply: 1 },
    { id: "silver-key", at: { x: -300, y: 0 }, radius: 10, points: 50, supply: 1 },
  ];
  return {
    hunt: id,
    title: "Harbour Night",
    plane: "flat",
    join: { code: "TENT" },
    public: ["finds"],
    treasures,
    ...more,
  };
}

export const idOf = (number) => `00000000-0000-4000-8000-${String(number).padStart(12, "0")}`;

/** A player whom a back end speaks for. */
export class Player {
  constructor(node, hunt, id) {
    Object.assign(this, { node, hunt, id, seq: 0, path: `/v1/hunts/${hunt}/players/${id}` });
  }

  static async join(node, hunt, name) {
    const { player } = await node.ask("POST", `/v1/hunts/${hunt}/join`, {
      key: randomUUID(),
      code: "TENT",
      name,
    });
    return new Player(node, hunt, player);
  }

  /** Resolves to the outcome. */
  claim(where) {
    const claims = [{ player: this.id, seq: ++this.seq, time_ms: Date.now(), ...where }];
    return waitUntil("a judged claim", async () => {
      const { results } = await this.node.ask("POST", `/v1/hunts/${this.hunt}/claims`, { claims });
      return results[0].outcome !== "unavailable" && results[0].outcome;
    });
  }

  async find(treasure) {
    const { at } = huntOf(this.hunt).treasures.find(({ id }) => id === treasure);
    assert.match(await this.claim(at), /^(found|pending|won)$/);
  }
}

/** The map loads on demand. */
const mapSettled = (page) => page.locator("section.map-to-come").waitFor({ state: "detached" });

/** Joins. A hunt that is open to all, or a link that has the code, needs no `code`. A taken name is confirmed. */
export async function join(page, name, code, words = ENGLISH) {
  await page.getByLabel(words.name).fill(name);
  if (code !== undefined) await page.getByLabel(words.code).fill(code);
  await page.getByRole("button", { name: words.start }).tap();
  const joined = page.locator(".standing, .lobby, .team, .finish");
  const anyway = page.getByRole("button", { name: "Join with this name anyway" });
  await joined.or(anyway).first().waitFor();
  if (await anyway.isVisible()) await anyway.tap();
  await joined.first().waitFor();
  await mapSettled(page);
}

/** A new phone whose player has joined a hunt that has the code TENT. */
export async function phoneIn(stage, hunt, name, options) {
  const context = await stage.profile(options);
  const page = await visit(stage, context, `/play/${hunt}`);
  await join(page, name, "TENT");
  return { context, page };
}

/** Opens a tab of the overview on /play, in any language: 0 is Stations, and -1 More. */
export function openTab(page, tab = 0) {
  const button =
    typeof tab === "string"
      ? page.locator(".tabs").getByRole("button", { name: tab })
      : page.locator(".tabs button").nth(tab);
  return waitUntil(`the tab ${tab}`, async () => {
    const isThere = await button.isVisible();
    // The view may change meanwhile.
    await (isThere ? button : page.locator(".dock .side")).click({ timeout: 2000 }).catch(() => {});
    return (await button.isVisible()) && (await button.getAttribute("aria-pressed")) === "true";
  });
}

/** Types a code, from any view. */
export async function sendCode(page, code) {
  await openTab(page);
  await page.locator(".dock .side").click();
  await page.locator(".code-entry input").fill(code);
  return page.locator(".dock .main").click();
}

export const press = (scope, name) => scope.getByRole("button", { name, exact: true }).click();

/** Waits until /play shows this many finds as queued. */
export const waiting = (page, count) => page.getByText(new RegExp(`\\b${count} finds? to send`)).waitFor();

/** Goes to a route of /admin. */
export const goTo = (page, route) => page.evaluate((hash) => (location.hash = hash), route);

export function scoreIs(page, text) {
  return page.locator(".score strong").getByText(text, { exact: true }).waitFor();
}

export function said(page, text) {
  return page.getByRole("status").getByText(text).waitFor();
}

/** The identity that /play has stored. */
export function storedMe(page, hunt) {
  return page.evaluate((key) => JSON.parse(localStorage.getItem(key)), `cairn-play-${hunt}-me`);
}

/** Makes /play poll now instead of within 15 s. */
export function poll(page) {
  return page.evaluate(() => dispatchEvent(new Event("online")));
}

/** Polls until the page shows what the next boards bring. */
export async function eventually(page, locator) {
  await waitUntil(`${locator}`, async () => {
    await poll(page);
    return locator.waitFor({ timeout: 400 }).then(
      () => true,
      () => false,
    );
  });
  await mapSettled(page);
}

export async function open(context, url) {
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

/** Opens a path at the first node. */
export const visit = (stage, context, path) => open(context, stage.cluster.nodes[0].url + path);

/** The organiser's page, signed in, at the address after `#`. */
export async function visitAdmin(stage, route, { node = stage.cluster.nodes[0], ...options } = {}) {
  const context = await stage.screen(options);
  const signIn = (token) => location.protocol === "https:" && sessionStorage.setItem("cairn-admin-token", token);
  await context.addInitScript(signIn, stage.cluster.token);
  return open(context, `${node.url}/admin#${route}`);
}

/** Presses one of the buttons that a team's page folds away. */
export async function pressFolded(page, name) {
  await page
    .locator("details", { hasText: "Rarely needed" })
    .evaluate((one) => one.open || one.firstElementChild.click());
  await press(page, name);
}

/** Follows the Help link `within` a part of /admin. Resolves to the new tab, once it has loaded that page. */
export async function openHelp(page, within, title, name = "Help") {
  const [guide] = await Promise.all([page.context().waitForEvent("page"), within.getByRole("link", { name }).click()]);
  await guide.waitForLoadState();
  assert.equal(await guide.locator("h1").textContent(), title);
  return guide;
}

/** Issues the organiser's link of a published hunt, which needs `join.max` within the quota. Resolves to its path. */
export async function inviteOrganiser(stage, hunt, players_max = 500) {
  const { token } = await stage.cluster.nodes[0].ask("PUT", `/v1/hunts/${hunt}/organiser`, { players_max });
  return `/admin#hunt=${hunt}&o=${token}`;
}

/** Opens an organiser's link in a new profile on a large screen, or else in `context`, and goes to `route`. */
export async function visitOrganiser(stage, link, { route, context, node = stage.cluster.nodes[0], ...options } = {}) {
  const page = await open(context ?? (await stage.screen(options)), node.url + link);
  await page.waitForURL(/#\/(hunt|edit)\//);
  if (route) await goTo(page, route);
  return page;
}

/**
 * Records the state of every page that the context opens from now on, after each change of its DOM. `describe` runs in
 * the page. Returns a function that resolves to a page's distinct successive states.
 */
export async function recordFrames(context, describe) {
  await context.addInitScript(`
    window.frameLog = [];
    new MutationObserver(() => {
      const frame = JSON.stringify((${describe})());
      if (frame !== frameLog.at(-1)) frameLog.push(frame);
    }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });`);
  return (page) => page.evaluate(() => window.frameLog.map((frame) => JSON.parse(frame)));
}

/** Makes a page believe that its tab is hidden, or shown again. */
export const setHidden = (page, hidden) =>
  page.evaluate((value) => {
    Object.defineProperty(document, "hidden", { value, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, hidden);

/** All who have joined until now. The list is an epoch behind. */
export async function listedPlayers(node, hunt) {
  const { epoch } = await node.ask("GET", "/v1/cluster");
  return waitUntil("the next list of players", async () => {
    const list = await node.ask("GET", `/v1/hunts/${hunt}/players`);
    return Number(list.epoch) >= Number(epoch) && list.players;
  });
}
