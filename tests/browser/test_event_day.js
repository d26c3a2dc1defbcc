/** The event-day screen on an organiser's phone: teams, printed sheets, progress and corrections. */
import assert from "node:assert/strict";
import { createHash, randomUUID } from "node:crypto";

import { cairnctl, cardLinkOf } from "./harness/cairnctl.js";
import { waitUntil } from "./harness/nodes.js";
import { assertPrints } from "./harness/printing.js";
import { ON_PHONE, sharedOrganiser } from "./harness/shared_tabs.js";
import {
  goTo,
  huntOf,
  idOf,
  inviteOrganiser,
  Player,
  said,
  visitAdmin,
  visitOrganiser,
  pressFolded,
} from "./harness/steps.js";

const range = (length) => [...Array(length).keys()];
const button = (scope, name) => scope.getByRole("button", { name, exact: true });
const link = (scope, name) => scope.getByRole("link", { name, exact: true });
const rowOf = (page, name) => page.locator(".standings li", { hasText: name });

/** Seven stations with codes on a rotating route, for teams with cards. */
function rallyOf(id, join, more = {}) {
  const titles = ["Gate", "Zoo", "Pond", "Oak", "Mill", "Bridge", "<i>Tower</i>"];
  const treasures = titles.map((title, i) => ({ id: `s${i}`, title, code: `K7QXM2PLRTW${i}`, points: 10 }));
  const route = { order: "rotate", stations: treasures.map((one) => one.id) };
  join = { code: "TENT", ...join };
  return { hunt: id, title: "Rallye du parc", plane: "flat", look: { teams: true }, join, route, treasures, ...more };
}

/** Resolves to the page and to the paths of its requests from now on. */
async function organiserPhone(stage, hunt, section, { quota, ...options } = {}) {
  const context = await stage.profile({ deviceScaleFactor: 1, ...options });
  const path = await inviteOrganiser(stage, hunt, quota);
  const page = await visitOrganiser(stage, path, { route: `/hunt/${hunt}/${section}`, context });
  return { page, requests: recordRequests(page) };
}

const sharedPhone = async (stage, hunt) =>
  sharedOrganiser(stage, await inviteOrganiser(stage, hunt), { route: `/hunt/${hunt}/invite`, ...ON_PHONE });

function recordRequests(page) {
  const requests = [];
  page.on("request", (request) => requests.push(new URL(request.url()).pathname));
  return requests;
}

/** Checks that nothing is wider than the phone, and that the dock is on the screen. */
async function look(stage, page, name) {
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= 360), `${name} is too wide`);
  const { y, height } = await page.locator(".dock").boundingBox();
  assert.equal(Math.round(y + height), 740);
  await stage.accessible(page);
  await stage.picture(page, `day-${name}`);
}

const sheetsOf = (links) => [links.slice(0, 6), links.slice(6)];

async function addTeams(page, text) {
  if ((await page.getByRole("dialog").count()) === 0) await button(page, "Add teams…").tap();
  await page.getByLabel("Team names, one per line").fill(text);
  await button(page, "Add teams").tap();
}

export const singleNode = true;

export const tests = {
  async "teams from the browser and from cairnctl get spread starts and the same cards"(stage) {
    const { cluster } = stage;
    const [home] = cluster.nodes;
    await cluster.play(rallyOf("cards", { closed: true, max: 7 }, { language: "fr-CA" }));
    const page = await sharedPhone(stage, "cards");
    const requests = recordRequests(page);
    const names = ["<b>Bears</b>", "Cats", "Dogs", "Élans", "Foxes", "Geese", "W".repeat(40)];
    await addTeams(page, "Cats\nDogs\nCats");
    await page.getByText("“Cats” is listed twice.").waitFor();
    await look(stage, page, "add-teams");

    // No leaderboard lists this team yet.
    await cairnctl(cluster, "teams", "add", "cards", "Élans");
    await addTeams(page, names.join("\t\r\n").normalize("NFD"));
    await page.getByText("Checking which teams exist.").waitFor();
    await page.locator("button:enabled", { hasText: "Print team cards" }).waitFor();
    const { epoch } = await home.ask("GET", "/v1/cluster");
    const { route, active_from_epoch } = await home.ask("GET", "/v1/hunts/cards");
    assert.ok(Number(epoch) >= Number(active_from_epoch), "the cards were ready before the starts");
    assert.deepEqual(Object.values(route.starts).sort(), route.stations);
    const listing = cairnctl(cluster, "teams", "cards", "cards", ...names, "--url", home.url);
    await page.locator(".teams li", { hasText: "Cats" }).getByText("Starts at: Zoo").waitFor();
    await look(stage, page, "teams");

    await button(page, "Print team cards").tap();
    await page.locator(".sheet[lang=fr]").getByText("Scannez cette carte").first().waitFor();
    await look(stage, page, "team-cards");
    const links = (await listing).teams.map(cardLinkOf);
    await assertPrints(page, "teams", "Letter", sheetsOf(links));

    await link(page, "Back").tap();
    await button(page, "Card: Cats").tap();
    const field = page.getByRole("textbox", { name: "The card's link" });
    assert.equal(await field.inputValue(), links[1]);
    await look(stage, page, "card");
    await button(page, "Replace a lost card…").tap();
    await button(page, "Replace card").tap();
    await page.getByText("This is the new card.").waitFor();
    const renewed = await field.inputValue();
    assert.notEqual(renewed, links[1]);
    await button(page, "Print").tap();
    await assertPrints(page, "one", "A4", [[renewed]]);
    const phone = await (await stage.profile({ serviceWorkers: "block" })).newPage();
    await phone.goto(renewed);
    await phone.getByRole("heading", { name: "1. Zoo", exact: true }).waitFor();
    assert.deepEqual(
      requests.filter((path) => /^\/(v1|metrics)/.test(path) && !/^\/v1\/(hunts\/cards|cluster$)/.test(path)),
      [],
    );
  },

  async "a player who takes a team's name gets no card"(stage) {
    await stage.cluster.play(rallyOf("rival", { max: 5 }));
    const page = await sharedPhone(stage, "rival");
    const body = JSON.stringify({ key: randomUUID(), code: "TENT", name: "Foxes" });
    const joining = { method: "POST", headers: { "Content-Type": "application/json" }, body };
    const rival = await page.evaluate(async (init) => (await fetch("/v1/hunts/rival/join", init)).json(), joining);
    await addTeams(page, "Foxes");
    await page.getByText("A player has also chosen the name “Foxes”.").waitFor();
    assert.equal(await link(page, "Rename or ban this player").getAttribute("href"), `#/hunt/rival/${rival.player}`);
    await page.locator("button:enabled", { hasText: "Print team cards" }).waitFor();
    await look(stage, page, "namesake");
    assert.equal(await page.locator(".teams li").count(), 1);
    await button(page, "Card: Foxes").tap();
    const card = await page.getByRole("textbox", { name: "The card's link" }).inputValue();
    assert.ok(card.includes("#t=") && !card.includes(rival.token), card);
  },
};

export const longTests = {
  async "the organiser finds a stuck team, corrects it, and is told when their link is revoked"(stage) {
    const [home] = stage.cluster.nodes;
    const hunt = rallyOf("stuck", { max: 9 });
    hunt.route = { order: "rotate", stations: ["s0", "s1"], last: "s2" };
    hunt.treasures = hunt.treasures.slice(0, 3);
    await stage.cluster.play(hunt);
    const teams = await Promise.all(["Éléphants", "Foxes", "Owls"].map((name) => Player.join(home, "stuck", name)));
    const [slow, steady, fast] = teams;
    const next = async (team) => (await home.ask("GET", `${team.path}?consistent=true`)).open[0];
    const advance = async (team) =>
      assert.equal(await team.claim({ code: `K7QXM2PLRTW${(await next(team)).id[1]}` }), "found");
    const { page } = await organiserPhone(stage, "stuck", "progress");
    for (const team of [fast, fast, fast, slow]) await advance(team);
    await slow.claim({ code: "WRONG" });
    const sought = await next(slow);
    await rowOf(page, "Éléphants").getByText("1 of 3 found · last find just now · 1 wrong try").waitFor();
    await rowOf(page, "Éléphants").getByText(`Looking for: ${sought.title}`).waitFor();
    await rowOf(page, "Owls").getByText("finished").waitFor();
    assert.equal(await page.locator(".stuck").count(), 0);

    await page.clock.setFixedTime(Date.now() + 15 * 60_000);
    await page.getByText("2 without a find for 15 minutes").waitFor();
    await advance(steady);
    await page.getByText("1 without a find for 15 minutes").waitFor();
    await button(page, "Search or sort").tap();
    await button(page, "Longest without a find").tap();
    assert.deepEqual(await page.locator(".standings a").allTextContents(), ["Éléphants", "Foxes", "Owls"]);
    assert.deepEqual(await page.locator(".stuck a").allTextContents(), ["Éléphants"]);
    await look(stage, page, "progress");
    await page.getByLabel("Search by name or ID").fill(" ELEPH");
    await said(page, "1 player found");
    await page.locator(".standings li").tap();

    await page.getByText("Solution").tap();
    await page.getByText(`K7QXM2PLRTW${sought.id[1]}`).waitFor();
    await look(stage, page, "player");
    await page.getByLabel("to deduct").fill("25");
    await page.getByLabel("Message to the team").fill("Fair play");
    await button(page, "Apply").tap();
    await page.getByText("35 points").waitFor();
    await page.getByRole("button", { name: /^Void find/ }).tap();
    await page.getByRole("dialog").getByLabel("Message to the team").fill("Not your card");
    await button(page.getByRole("dialog"), "Void").tap();
    await page.getByText("0 of 3 found").waitFor();
    const path = `/v1/hunts/stuck/players/${page.url().split("/").at(-1)}?consistent=true`;
    const messages = async () => (await home.ask("GET", path)).decisions.map(({ reason }) => reason);
    assert.deepEqual(await messages(), ["Not your card", "Fair play"]);
    await page.getByLabel("Shown on leaderboards").fill("Mammoths");
    // The page is redrawn after each poll, which must not undo the typing.
    for (let polls = 0; polls < 2; polls++) await page.waitForResponse(/stuck\/info/);
    await button(page, "Rename").tap();
    await page.getByRole("heading", { name: "Mammoths" }).waitFor();
    await button(page, "Ban…").tap();
    await page.getByLabel("the team does not see it").fill("Rude");
    const [ban] = await Promise.all([page.waitForRequest("**/ban"), button(page, "Ban").tap()]);
    assert.deepEqual(ban.postDataJSON(), { reason: "Rude" });
    await button(page, "Unban").tap();
    await said(page, "Mammoths is unbanned.");
    await button(page, "Pause").tap();
    const question = page.getByRole("dialog", { name: "Pause the hunt?" });
    await button(question, "Cancel").tap();
    assert.equal((await home.ask("GET", "/v1/hunts/stuck/info")).play, "open");
    await button(page, "Pause").tap();
    const unknown = { status: 504, json: { code: "unknown" }, headers: { "Access-Control-Allow-Origin": "*" } };
    await page.route("**/stuck/pause", (route) => route.fulfill(unknown));
    await button(question, "Pause").tap();
    await question.getByText("Your change may still take effect.").waitFor();
    await page.unroute("**/stuck/pause");
    await button(question, "Pause").tap();
    await button(page, "Message").tap();
    await page.getByRole("dialog").getByRole("textbox").fill("Storm: come back to the tent");
    await button(page, "Send").tap();
    await pressFolded(page, "Erase…");
    await button(page, "Erase").tap();
    await rowOf(page, "Owls").waitFor();
    await page.getByText("Storm: come back to the tent").waitFor();
    await button(page, "Resume").waitFor();
    await look(stage, page, "paused");

    await link(page, "Invite").tap();
    await button(page, "Card: Owls").waitFor();
    await waitUntil("no card for the erased team", async () => (await page.locator(".teams li").count()) === 2);

    await home.ask("DELETE", "/v1/hunts/stuck/organiser");
    await page.getByRole("heading", { name: "This link does not work" }).waitFor();
    assert.equal(await page.locator(".dock, .standings").count(), 0);
  },

  async "the poster and the stations' cards fit A4 and Letter, whatever their texts"(stage) {
    const { cluster } = stage;
    const [home] = cluster.nodes;
    const more = { title: "Große Schnitzeljagd der 4b ".repeat(7).trim(), language: "de" };
    const hunt = rallyOf("sheets", { code: "K7QX-M2PL-RT34", max: 50 }, more);
    hunt.treasures.push({ id: "free", title: "Der alte Brunnen ".repeat(11).trim(), code: "W".repeat(24), points: 1 });
    hunt.treasures.push({ id: "quiz", answers: ["7"], points: 1 });
    const drawing = await (await stage.profile({ viewport: { width: 90, height: 60 } })).newPage();
    await drawing.setContent("<body bgcolor=#c8102e>");
    const logo = await drawing.screenshot();
    const file = createHash("sha256").update(logo).digest("hex");
    await cluster.play({ ...hunt, look: { colour: "#c8102e", logo: file, welcome: "Willkommen! ".repeat(160) } });
    await home.ask("PUT", `/v1/hunts/sheets/files/${file}`, logo);
    const permissions = ["clipboard-read", "clipboard-write"];
    const { page } = await organiserPhone(stage, "sheets", "invite", { permissions, colorScheme: "dark" });
    const join = `${home.url}/play/sheets#j=K7QXM2PLRT34`;
    await button(page, "Copy link").tap();
    await said(page, "Link copied.");
    assert.equal(await page.evaluate(() => navigator.clipboard.readText()), join);
    // Headless Chromium has neither a share sheet nor a print dialog.
    await page.evaluate(() => {
      navigator.share = async ({ url }) => (window.shared = url);
      window.print = () => (window.printing = true);
    });
    await look(stage, page, "invite");

    await link(page, "Print poster").tap();
    await page.locator(".poster img").waitFor();
    await button(page, "Print").tap();
    await look(stage, page, "poster");
    for (const format of ["A4", "Letter"]) await assertPrints(page, "poster", format, [[join]]);
    assert.equal(
      await page.locator(".poster").evaluate((one) => getComputedStyle(one).borderColor),
      "rgb(200, 16, 46)",
    );

    await link(page, "Back").tap();
    await button(page, "Share").tap();
    assert.deepEqual(await page.evaluate(() => [window.shared, window.printing]), [join, true]);
    await link(page, "Print station cards").tap();
    const { codes } = await cairnctl(cluster, "codes", "sheets", "--url", home.url);
    const expected = [...sheetsOf(codes.map((one) => one.link)), []];
    for (const format of ["A4", "Letter"]) await assertPrints(page, "codes", format, expected);
    const headings = await page.locator(".sheet article h3").allTextContents();
    assert.deepEqual(headings, [...range(7).map((i) => `Karte ${i + 1}`), hunt.treasures[7].title]);
    await page.locator(".key li", { hasText: "<i>Tower</i>" }).getByText("K7QX M2PL RTW6").waitFor();
    await look(stage, page, "code-cards");

    await goTo(page, "/hunt/sheets/invite");
    for (const name of ["Deutsch", "Español", "Français"]) {
      await page.getByRole("button", { name }).tap();
      await page.locator(".languages [aria-pressed=true]", { hasText: name }).waitFor();
      await page.evaluate(() => scrollTo(0, 0));
      await look(stage, page, `invite-${name}`);
    }
  },

  async "a hunt that cannot be joined says why, and offers the fix"(stage) {
    const { cluster } = stage;
    const [home] = cluster.nodes;
    const hunt = rallyOf("barred", { closed: true, max: 2 }, { look: undefined });
    await cluster.play({ ...hunt, route: undefined, treasures: [{ id: "placeholder", code: "X", points: 0 }] });
    const { page, requests } = await organiserPhone(stage, "barred", "invite", { quota: 3 });
    await page.getByText("because the hunt has no stations").waitFor();
    assert.equal(await link(page, "Open the editor").getAttribute("href"), "#/edit/barred");
    await cluster.play({ ...hunt, closes_at: "2020-01-01T00:00:00Z" });
    await page.getByText(/The hunt has ended.*press Run again/).waitFor();
    assert.equal(await link(page.locator(".obstacle"), "Run again").getAttribute("href"), "#/hunt/barred/export");
    await cluster.play(hunt);
    await addTeams(page, "A\nB\nC");
    await page.getByText("The hunt has 2 places, but would need 3.").waitFor();
    assert.equal((await home.ask("GET", "/v1/hunts/barred/players")).players.length, 0);

    const [banned] = (await cairnctl(cluster, "teams", "add", "barred", "A", "B")).teams;
    await page.getByText("Teams without a starting station: 2.").waitFor();
    assert.ok(await button(page, "Print team cards").isDisabled());
    await look(stage, page, "barred");
    await button(page, "Spread the teams").tap();
    await page.locator("button:enabled", { hasText: "Print team cards" }).waitFor();
    await home.ask("PUT", `/v1/hunts/barred/players/${banned.player}/ban`, {});
    await addTeams(page, "B\nC");
    await page.getByText("The hunt has no place left for “C”.").waitFor();
    // The list does not show that the banned team keeps its place, so the cluster was asked.
    assert.equal(requests.filter((path) => path.endsWith("/join")).length, 1);
    await home.ask("DELETE", `/v1/hunts/barred/players/${banned.player}/ban`, {});

    await button(page, "Reopen joining").tap();
    await page.getByRole("textbox", { name: "Link for players" }).waitFor();
    await page.getByText("The hunt is full (2 places)").waitFor();
    await button(page, "Raise the limit…").tap();
    await button(page, "Raise the limit").tap();
    await page.getByText("Places taken: 2 of 3.").waitFor();
    await button(page, "Add teams…").tap();
    assert.equal(await page.getByLabel("Team names").inputValue(), "B\nC");
    // The new team counts before a board has it.
    const board = await home.ask("GET", "/v1/hunts/barred/leaderboard?limit=1");
    const isBoard = (url) => url.href.endsWith("/leaderboard?limit=1");
    await page.route(isBoard, (route) => route.fulfill({ json: board }));
    await button(page, "Add teams").tap();
    await page.getByText("For more places, ask the person").waitFor();
    await page.unroute(isBoard);
    await page.locator("button:enabled", { hasText: "Print team cards" }).waitFor();
    assert.equal(new Set(Object.values((await home.ask("GET", "/v1/hunts/barred")).route.starts)).size, 3);

    await cluster.play(huntOf("no-door", { join: undefined }));
    const admin = await visitAdmin(stage, "/hunt/no-door/invite");
    await button(admin, "Turn on joining").click();
    const address = await admin.getByRole("textbox", { name: "Link for players" }).inputValue();
    const request = { key: randomUUID(), code: address.split("#j=")[1] };
    await waitUntil("a join", () => home.ask("POST", "/v1/hunts/no-door/join", request).catch(() => undefined));
    await home.ask("DELETE", "/v1/hunts/no-door");
    await admin.getByText("Hunt not found.").waitFor();
  },

  async "260 teams fill a hunt although a node dies, and their progress takes few requests"(stage) {
    const { cluster } = stage;
    const [home, second] = cluster.nodes;
    await cluster.play(rallyOf("crowd", { closed: true, max: 260 }));
    const { page, requests } = await organiserPhone(stage, "crowd", "invite");
    page.setDefaultTimeout(240_000);
    const names = range(260).map((i) => `Team ${i}`);
    await addTeams(page, names.join("\n"));
    await page.getByText(/Creating teams: \d\d/).waitFor();
    await cluster.kill(home);
    try {
      await page.locator("button:enabled", { hasText: "Print team cards" }).waitFor();
    } finally {
      await cluster.restart(home);
    }
    await page.getByText("Only 256 teams can be given a starting station.").waitFor();
    const { route, version } = await second.ask("GET", "/v1/hunts/crowd");
    assert.equal(Object.keys(route.starts).length, 256);
    await addTeams(page, names.join("\n"));
    await page.getByText("Checking which teams exist.").waitFor();
    await page.locator("button:enabled", { hasText: "Print team cards" }).waitFor();
    assert.equal((await second.ask("GET", "/v1/hunts/crowd")).version, version);
    const { teams } = await cairnctl(cluster, "teams", "list", "crowd");
    assert.deepEqual(teams.map((team) => team.name).sort(), names.sort());
    await button(page, "Print team cards").tap();
    await page.locator(".sheet article").nth(259).waitFor();

    requests.length = 0;
    await link(page, "Progress").tap();
    await page.getByText("Looking for").nth(19).waitFor();
    await button(page, "Next").tap();
    await said(page, "21–40 of 260");
    await page.getByText("Looking for").nth(19).waitFor();
    assert.ok(new Set(requests.filter((path) => /players\/[^/]+$/.test(path))).size <= 60);
    await look(stage, page, "crowd");
  },

  async "the screen works when responses take longer than its polls"(stage) {
    await stage.cluster.play(huntOf("weak", { join: { code: "TENT", max: 5 } }));
    await Player.join(stage.cluster.nodes[0], "weak", "Anna");
    const context = await stage.profile();
    // Each response is held until the next poll has begun.
    let release = () => {};
    await context.route(/weak\/info/, async (route) => {
      release();
      await new Promise((resolve) => (release = resolve));
      await route.continue().catch(() => {});
    });
    const page = await visitOrganiser(stage, await inviteOrganiser(stage, "weak"), { context });
    await rowOf(page, "Anna").waitFor();
  },

  async "a hunt with 21 000 players lists its leaders, and is searched in steps"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("city", { join: undefined }));
    const claim = (i, at) => ({ player: idOf(i + 1), seq: 1, time_ms: Date.now(), ...at });
    for (const batch of range(42)) {
      const claims = range(500).map((i) => claim(batch * 500 + i, { x: 0, y: 0 }));
      await waitUntil("judged claims", async () => {
        const { results } = await home.ask("POST", "/v1/hunts/city/claims", { claims });
        return results.every((one) => one.outcome === "found");
      });
    }
    await home.ask("PUT", `/v1/hunts/city/players/${idOf(99999)}/name`, { name: "Zoë" });
    const page = await visitAdmin(stage, "/hunt/city");
    await page.getByRole("heading", { name: "Players 21,001" }).waitFor();
    const requests = recordRequests(page);
    await page.getByText("These are the leaders.").waitFor();
    await page.getByText("1 of 5 found").nth(19).waitFor();
    const lists = () => requests.filter((path) => path.endsWith("/players")).length;
    assert.equal(lists(), 0);
    await page.getByLabel("Search by name or ID").fill("zoe");
    await button(page, "Search").click();
    await said(page, "No players found.");
    assert.equal(lists(), 20);
    await button(page, "Search more").click();
    await rowOf(page, "Zoë").getByText("0 of 5 found").waitFor();
    await page.getByLabel("Search by name or ID").fill("");

    // More events than one poll reads.
    const burst = range(120).map((i) => ({ ...claim(i, { x: 400, y: 100 }), seq: 2 }));
    await home.ask("POST", "/v1/hunts/city/claims", { claims: burst });
    await new Player(home, "city", idOf(99999)).find("old-mill");
    await page.locator(".events li:first-child", { hasText: "Zoë" }).waitFor();
    assert.equal(await page.locator(".events li").count(), 50);
    await stage.accessible(page);
    await stage.picture(page, "day-city");
  },
};
