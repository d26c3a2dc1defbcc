/** The big screen, and the organiser's page beside it. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import { waitUntil } from "./harness/nodes.js";
import { showsQrCodeOf } from "./harness/qr.js";
import {
  huntOf,
  idOf,
  inviteOrganiser,
  Player,
  press,
  said,
  visit,
  visitAdmin,
  visitOrganiser,
} from "./harness/steps.js";

const HUNT = `hunt: fair
title: Summer Night in the Park
plane: flat
join: { code: TENT }
public: [finds]
treasures:
  - { id: fountain, at: { x: 0, y: 0 }, radius: 10, points: 10, hint: Where the water is }
  - { id: old-mill, at: { x: 400, y: 120 }, radius: 10, points: 20 }
  - { id: bandstand, at: { x: 250, y: -180 }, radius: 10, points: 30 }
  - { id: golden-frog, at: { x: -150, y: 260 }, radius: 10, points: 100, supply: 1 }
`;
const AT = { fountain: [0, 0], "old-mill": [400, 120], bandstand: [250, -180], "golden-frog": [-150, 260] };
const PEOPLE = ["Anna", "Ben", "Team Möwe", "Yusuf", "Charlotte & Karl", "小林", "Zoë", "<b>Ole</b>", "Frieda"];

/** Somebody finds something; a retry is the same claim. */
async function find(node, number, treasure) {
  const [x, y] = AT[treasure];
  const seq = Object.keys(AT).indexOf(treasure) + 1;
  const claim = { player: idOf(number), seq, x, y, time_ms: Date.now() };
  const { results } = await waitUntil("an answer", () =>
    node.ask("POST", "/hunt", { hunt: "fair", claims: [claim] }).catch(() => undefined),
  );
  return results[0].outcome;
}

async function open(stage) {
  await stage.cluster.play(HUNT);
  const [node] = stage.cluster.nodes;
  for (const [number, name] of PEOPLE.entries()) {
    await node.ask("PUT", `/v1/hunts/fair/players/${idOf(number)}/name`, { name });
    for (const treasure of Object.keys(AT).slice(0, 1 + (number % 3))) await find(node, number, treasure);
  }
}

/** The organiser, at another node than the screen's. */
async function signIn(stage, node) {
  const page = await (await stage.screen()).newPage();
  await page.goto(`${node.url}/admin`);
  await page.getByLabel("Token").fill("not this one");
  await page.getByRole("button", { name: "Sign in" }).click();
  await page.getByText("Incorrect admin token.").waitFor();
  await stage.accessible(page);
  await page.getByLabel("Token").fill(stage.cluster.token);
  await page.getByLabel("Your name").fill("Mia");
  await page.getByRole("button", { name: "Sign in" }).click();
  await page.getByRole("heading", { name: "Hunts" }).waitFor();
  return page;
}

/** Publishes a hunt for teams. Resolves to a function that adds a team as the organiser does. */
async function teamHunt({ cluster }, hunt) {
  const [node] = cluster.nodes;
  await cluster.play(hunt);
  return async (name, division) => {
    const request = { key: randomUUID(), name, division };
    const { player, token } = await node.ask("POST", `/v1/hunts/${hunt.hunt}/join`, request);
    return Object.assign(new Player(node, hunt.hunt, player), { token });
  };
}

/** Runs in the page, which records the pitch of each note in `notes`. */
function recordNotes() {
  window.notes = [];
  const { start } = OscillatorNode.prototype;
  OscillatorNode.prototype.start = function (when) {
    window.notes.push(Math.round(this.frequency.value));
    start.call(this, when);
  };
}

/** The first notes of each tune. */
const TUNES = {
  arrival: "392,523",
  find: "659,784,1047",
  start: "392,392,392,784",
  place: "262,330,392,523",
  winner: "392,392,392,523",
};
const notesOf = async (page) => String(await page.evaluate(() => window.notes));
const hears = (page, tune) => waitUntil(`the tune "${tune}"`, async () => (await notesOf(page)).includes(TUNES[tune]));

/** Runs in the page. The parts of the screen that are cut off by the window, or by the element that holds them. */
function cutOff() {
  const isInside = (inner, outer) => {
    const [a, b] = [inner, outer].map((one) => one.getBoundingClientRect());
    return a.left >= b.left - 1 && a.right <= b.right + 1 && a.top >= b.top - 1 && a.bottom <= b.bottom + 1;
  };
  for (const animation of document.getAnimations()) animation.finish();
  const parts =
    "h1, .notice p, main, footer, :is(.tiles, .board, .rest, .podium) > li, .tiles li > *, .lane > *, .board .divided, .heading > *, .holders > *, .join, .join > *, .start";
  return [...document.querySelectorAll(parts)]
    .filter((one) => one.checkVisibility() && !one.matches(".unseen, .night .notice p"))
    .filter((one) => !isInside(one, one.parentElement) || !isInside(one, document.body))
    .map((one) => one.outerHTML.slice(0, 120));
}

async function assertFits(page) {
  for (const [width, height] of [
    [1920, 1080],
    [1366, 768],
    [1024, 768],
  ]) {
    await page.setViewportSize({ width, height });
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
    assert.deepEqual(await page.evaluate(cutOff), [], `at ${width} by ${height}`);
  }
}

/** Gives a team points, and a time by the organiser's repair. */
async function scoreAndTime({ node, path }, points, seconds) {
  await node.ask("PUT", `${path}/adjustments/quiz`, { points });
  const finish_ms = Date.now() - 1000;
  if (seconds) await node.ask("PUT", `${path}/timer`, { start_ms: finish_ms - 1000 * seconds, finish_ms });
}

function timedHunt(id, titles, more) {
  const treasures = [...huntOf(id).treasures.slice(0, 2), { id: "home", code: "RA4T9WQM", points: 0 }];
  const divisions = titles.map((title, at) => ({ id: `d${at}`, title }));
  return huntOf(id, { look: { teams: true }, timer: { finish: "home" }, divisions, treasures, ...more });
}

/** Waits until the elements have exactly these texts. */
async function shows(page, selector, expected) {
  const read = async () =>
    (await page.locator(selector).allInnerTexts()).map((text) => text.replace(/\s+/g, " ").trim());
  await waitUntil(selector, async () => String(await read()) === String(expected)).catch(async () =>
    assert.deepEqual(await read(), expected),
  );
}

export const longTests = {
  async "sixteen divisions with long titles and times fit, and one's best may be far down the board"(stage) {
    const titles = Array.from({ length: 16 }, (_, at) => `Jahrgangsstufe ${at + 1} des Städtischen Gymnasiums Süd`);
    const hunt = timedHunt("many", titles, { language: "de" });
    const addTeam = await teamHunt(stage, hunt);
    const nameOf = (at) => `Die unglaublich schnellen Wühlmäuse ${1001 + at}`;
    const add = async (_, at) =>
      scoreAndTime(await addTeam(nameOf(at), `d${at < 57 ? at % 15 : 15}`), 1200, 36_000 + at);
    await Promise.all(Array.from({ length: 60 }, add));
    const screen = await visit(stage, await stage.screen({ reducedMotion: "reduce" }), "/screen/many");
    await press(screen, titles[15]);
    await shows(screen, ".board .time", ["10:00:57", "10:00:58", "10:00:59"]);
    await assertFits(screen);
    await press(screen, "Alle Teams");
    await press(screen, "17–32");
    await assertFits(screen);
    await stage.accessible(screen);
    await stage.picture(screen, "screen-many-divisions");

    await stage.cluster.play({ ...hunt, closes_at: new Date().toISOString() });
    await screen.locator(".podium").waitFor();
    await press(screen, titles[0]);
    await screen.locator(".rest li", { hasText: nameOf(45) }).waitFor();
    await assertFits(screen);
    await stage.picture(screen, "screen-many-podiums");
  },
};

export const tests = {
  async "times and divisions take turns on the board, stay frozen, and each podium is revealed"(stage) {
    const hunt = timedHunt("timed", ["Class 6A", "<b>6B</b>", "Nobody", "Removed"]);
    const addTeam = await teamHunt(stage, hunt);
    const entries = [
      ["Foxes", "d0", 30, 3000],
      ["Owls", "d1", 30, 2400],
      ["Hares", "d0", 30, 2400],
      ["Frogs", "d3", 20, 3721],
      ["Bees", undefined, 10],
    ];
    const teams = {};
    for (const [name, division, points, seconds] of entries)
      await scoreAndTime((teams[name] = await addTeam(name, division)), points, seconds);
    await addTeam("Bears", "d1");
    hunt.divisions.pop();
    await stage.cluster.play(hunt);
    const screen = await visitAdmin(stage, "/hunt/timed/lobby", { reducedMotion: "reduce" });
    await screen.locator(".board").waitFor();
    await shows(screen, ".heading button", ["All teams", "Class 6A", "<b>6B</b>"]);
    await screen.locator("[aria-current=true]", { hasText: "Class 6A" }).waitFor();
    await shows(screen, ".board :is(.rank, .name, .time)", ["1", "Hares", "40:00", "2", "Foxes", "50:00"]);
    await press(screen, "<b>6B</b>");
    await shows(screen, ".board li", ["1 Owls 30 40:00", "– Bears 0"]);
    await press(screen, "All teams");
    const lower = ["3 Foxes 2nd in Class 6A 30 50:00", "4 Frogs 20 1:02:01", "5 Bees 10", "– Bears <b>6B</b> 0"];
    await shows(screen, ".board li:not(.first)", lower);
    await screen.locator(".finds li", { hasText: /^\s*Frogs\s*1:02:01 · Home\s*$/ }).waitFor();
    await assertFits(screen);
    await stage.accessible(screen);
    await stage.picture(screen, "screen-divisions");

    await stage.cluster.play({ ...hunt, frozen_at: new Date(Date.now() + 1000).toISOString() });
    await screen.getByText("Leaderboard frozen").waitFor();
    await scoreAndTime(teams.Foxes, 30, 2399);
    await addTeam("Crabs", "d2");
    await shows(screen, ".board li:not(.first)", [...lower, "– Crabs Nobody 0"]);
    await scoreAndTime(teams.Frogs, 20, 3722);

    await stage.cluster.play({ ...hunt, closes_at: new Date().toISOString() });
    await shows(screen, ".heading button", ["Class 6A", "<b>6B</b>", "All teams"]);
    await shows(screen, ".holders", ["Second place: Hares 30 points · 40:00"]);
    await shows(screen, ".tie-rule", ["On equal points, the shorter time wins."]);
    await shows(screen, ".first .holders", ["First place: Foxes 30 points · 39:59"]);
    await shows(screen, ".holders, .tie-rule", ["First place: Owls 30 points · 40:00"]);
    await press(screen, "All teams");
    await shows(screen, ".rest li", ["4 Frogs 20 · 1:02:02", "5 Bees 10"]);
    await shows(screen, ".points", ["30 points · 39:59", "30 points · 40:00"]);
    assert.deepEqual((await screen.locator(".second .name").allTextContents()).sort(), ["Hares", "Owls"]);
    await assertFits(screen);
    await stage.accessible(screen);
    await stage.picture(screen, "screen-division-podium");
    await press(screen, "Class 6A");
    await screen.locator("[aria-current=true]", { hasText: "Class 6A" }).waitFor();
    assert.equal(await screen.locator(".holders").count(), 2, "a podium is revealed once");
  },

  async "an organiser's screen has one lobby with code and names, starts the hunt, and sounds if asked to"(stage) {
    const [home] = stage.cluster.nodes;
    const hunt = huntOf("class", { lobby: true, look: { teams: true }, join: { code: "TENT", max: 99 } });
    hunt.treasures[3].title = "Cinema tickets";
    Object.assign(hunt.treasures[4], { title: "Under the bridge", requires: ["crane"] });
    const addTeam = await teamHunt(stage, hunt);
    const context = await stage.screen({ reducedMotion: "reduce" });
    await context.addInitScript(recordNotes);
    const link = await inviteOrganiser(stage, "class");
    const screen = await visitOrganiser(stage, link, { context, route: "/hunt/class/lobby" });
    await screen.waitForURL(`${home.url}/screen/class#j=TENT`);
    await screen.goto(`${home.url}/screen/class`);
    await showsQrCodeOf(screen, `${home.url}/play/class#j=TENT`);
    await screen.getByText("Code: TENT").waitFor();

    const ownName = (name) =>
      screen.evaluate(
        async (body) =>
          (
            await fetch("/v1/hunts/class/join", {
              method: "POST",
              headers: { "Content-Type": "application/json" },
              body,
            })
          ).json(),
        JSON.stringify({ key: randomUUID(), code: "TENT", name }),
      );
    await ownName("Finance");
    await screen.locator(".tiles .here", { hasText: "Finance" }).waitFor();
    assert.equal(await screen.locator(".joined").textContent(), "1 team", "without a list, more may come");
    const owls = await addTeam("Owls");
    await said(screen, "1 of 2 teams is here");
    assert.equal(await notesOf(screen), "");
    await screen.getByRole("button", { name: "Sound", pressed: false }).press("Enter");
    await screen.getByRole("button", { name: "Sound", pressed: true }).waitFor();
    await screen.evaluate(() => (window.notes = []));
    await screen.evaluate(({ path, token }) => fetch(path, { headers: { Authorization: `Bearer ${token}` } }), {
      path: owls.path,
      token: owls.token,
    });
    await said(screen, "Everyone is here!");
    await hears(screen, "arrival");
    await assertFits(screen);

    await screen.route(/allow_missing/, (route) => route.fulfill({ status: 400, json: {} }), { times: 1 });
    await press(screen, "Start now");
    await press(screen.getByRole("dialog"), "Start now");
    await screen.getByRole("alert").getByText("The start was not confirmed").waitFor();
    await stage.accessible(screen);
    await screen.route(/allow_missing/, (route) => route.fulfill({ status: 412, json: {} }), { times: 1 });
    await press(screen.getByRole("dialog"), "Start now");
    await hears(screen, "start");
    await owls.find("lighthouse");
    await hears(screen, "find");
    await screen.locator(".board .first [data-animal=owl]").waitFor();
    assert.match(await screen.locator(".board").innerText(), /^1\s+Owls\s+30\s+–\s+Finance\s+0$/);
    assert.deepEqual(await screen.locator(".awards .what").allTextContents(), ["Cinema tickets", "Mystery prize"]);
    await assertFits(screen);

    const flood = async () => {
      const { play } = await import("/pages/screen-sound.js");
      window.notes = [];
      for (let finds = 0; finds < 1000; finds++) play("find");
    };
    await screen.evaluate(flood);
    assert.match(await notesOf(screen), new RegExp(`^(${TUNES.find},?){1,4}$`));

    // The list of teams has live points, which must not get past a freeze.
    const frozen_at = new Date(Date.now() + 1000).toISOString();
    await stage.cluster.play({ ...hunt, lobby: false, frozen_at });
    await screen.getByText("Leaderboard frozen").waitFor();
    await (await addTeam("Foxes")).find("old-mill");
    await screen.locator(".board li", { hasText: /–\s*Foxes\s*0/ }).waitFor();
    await stage.cluster.play({ ...hunt, lobby: false, closes_at: new Date().toISOString() });
    for (const tune of ["place", "winner"]) await hears(screen, tune);
  },

  async "sixty long names fit the lobby, the board's three pages and the podium"(stage) {
    const title = "Große Herbstrallye der Jahrgangsstufe 6 am Städtischen Gymnasium Wuppertal-Süd";
    const look = { teams: true, colour: "#ffe066" };
    const hunt = huntOf("sixty", { title, language: "de", look, join: { code: "MNWT-43Y9-T9WX" } });
    const addTeam = await teamHunt(stage, { ...hunt, lobby: true });
    const names = Array.from({ length: 60 }, (_, at) => `Die unglaublich schnellen Wühlmäuse ${1001 + at}`);
    const teams = await Promise.all(names.map((name) => addTeam(name)));
    await teams[0].node.ask("PUT", "/v1/hunts/sixty/message", { text: "Um 12 Uhr gibt es am Haupteingang Eis." });
    const screen = await visitAdmin(stage, "/hunt/sixty/lobby", { reducedMotion: "reduce" });
    await screen.locator(".tiles li").nth(59).waitFor();
    await assertFits(screen);

    await stage.cluster.play(hunt);
    const award = ({ node, path }, at) => node.ask("PUT", `${path}/adjustments/quiz`, { points: 60_000 - 1000 * at });
    await Promise.all(teams.map(award));
    const ranks = () => screen.locator(".board .rank").allTextContents();
    await waitUntil("the second page's turn", async () => (await ranks())[0] === "17");
    await press(screen, "33–48");
    assert.deepEqual(
      await ranks(),
      Array.from({ length: 16 }, (_, at) => `${33 + at}`),
    );
    assert.equal(await screen.locator(".heading button").count(), 3);
    await screen.getByText("60 Teams").waitFor();
    await assertFits(screen);
    await stage.accessible(screen);

    await stage.cluster.play({ ...hunt, closes_at: new Date().toISOString() });
    await screen.locator(".rest li", { hasText: names[3] }).waitFor();
    await assertFits(screen);
    assert.equal(
      await screen.locator(".scene").evaluate((one) => getComputedStyle(one).backgroundColor),
      "rgb(4, 16, 21)",
    );
    const piece = screen.locator(".confetti i").first();
    assert.equal(await piece.evaluate((one) => getComputedStyle(one).animationName), "none");
    await screen.emulateMedia({ reducedMotion: "no-preference" });
    assert.equal(await piece.evaluate((one) => getComputedStyle(one).animationName), "flutter");
  },

  async "a screen that is denied the finds asks again only for a new version"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("quiet", { public: [] }));
    await (await Player.join(home, "quiet", "Anna")).find("crane");
    const screen = await (await stage.screen()).newPage();
    await screen.clock.install();
    const asked = [];
    screen.on("request", (request) => /\/(events|players)\?/.test(request.url()) && asked.push(request.url()));
    await screen.goto(`${home.url}/screen/quiet`);
    await screen.locator(".board").getByText("Anna").waitFor();
    for (let minutes = 0; minutes < 6; minutes++)
      await Promise.all([screen.waitForResponse(/\/info$/), screen.clock.fastForward(60_000)]);
    // One page and one stream, which is tried once more if the first board came after it.
    assert.ok(asked.length <= 3, asked.join("\n"));
    await stage.cluster.play(huntOf("quiet"));
    await (await Player.join(home, "quiet", "Ben")).find("lighthouse");
    await screen.locator(".finds").getByText("Ben").waitFor();
  },

  async "an unlisted hunt has a screen, which shows the join code only if its link has it"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("private", { title: "Class 4b", listed: false, join: { code: "K7QX-M2PL-RT34" } }));
    const admin = await visitAdmin(stage, "/");
    const card = admin.locator(".cards li", { hasText: "Class 4b" });
    await card.getByText("not on the start page").waitFor();
    await stage.picture(admin, "admin-unlisted");
    await card.getByRole("link", { name: "Class 4b" }).click();
    const play = `${home.url}/play/private`;
    const hrefOf = (name) => admin.getByRole("link", { name, exact: true }).getAttribute("href");
    await admin.getByRole("link", { name: "Invite", exact: true }).click();
    assert.equal(await hrefOf("Player page"), `${play}#j=K7QXM2PLRT34`);
    assert.equal(await admin.getByText("plain HTTP").count(), 0);
    await stage.picture(admin, "admin-links", { fullPage: true });

    const screen = await visit(stage, await stage.screen(), await hrefOf("Big screen"));
    await showsQrCodeOf(screen, play);
    assert.equal(await screen.getByText("Code:").count(), 0);
    await screen.goto(home.url + (await hrefOf("Big screen with hunt code")));
    await screen.getByText("Code: K7QX-M2PL-RT34").waitFor();
    await showsQrCodeOf(screen, `${play}#j=K7QXM2PLRT34`);
    await stage.accessible(screen);
    await stage.picture(screen, "screen-code");
    const phone = await visit(stage, await stage.profile(), "/play/private#j=K7QXM2PLRT34");
    await phone.getByLabel("Your name").fill("Anna");
    await phone.getByRole("button", { name: "Start" }).tap();
    await phone.locator(".team").getByText("Anna").waitFor();
    await phone.locator(".treasure").first().waitFor();

    await screen.goto(`${home.url}/screen/private#j=${encodeURIComponent("<b>Süd & Nord")}`);
    await screen.getByText("Code: <b>Süd & Nord").waitFor();
    await showsQrCodeOf(screen, `${play}#j=%3Cb%3ES%C3%BCd%20%26%20Nord`);
    await screen.goto(`${home.url}/screen/private#j=${"A".repeat(5000)}`);
    await showsQrCodeOf(screen, play);

    await home.ask("PUT", "/v1/hunts/private", huntOf("private", { listed: false, join: { code: "CHANGED" } }));
    await showsQrCodeOf(admin, `${play}#j=CHANGED`);
  },

  async "a lobby counts the teams, and the game's finds leave out skipped stations"(stage) {
    const [home] = stage.cluster.nodes;
    const hunt = huntOf("rally", { lobby: true, look: { teams: true } });
    hunt.treasures[0].skip = true;
    await stage.cluster.play(hunt);
    const teams = await Promise.all(["Foxes", "Owls", "Otters"].map((name) => Player.join(home, "rally", name)));
    const screen = await visit(stage, await stage.screen(), "/screen/rally");
    await screen.getByText("Starting soon").waitFor();
    await screen.locator(".lobby").getByText("3 teams", { exact: true }).waitFor();
    assert.equal(await screen.getByText(/Foxes|Start now/).count(), 0);
    await stage.picture(screen, "screen-lobby");

    await stage.cluster.play({ ...hunt, lobby: false, join: { ...hunt.join, closed: true } });
    await waitUntil("the start", async () => (await teams[0].claim({ treasure: "crane", skip: true })) === "found");
    await teams[1].find("lighthouse");
    await teams[2].find("old-mill");
    await screen.locator(".finds li", { hasText: /Otters\s*Old mill/ }).waitFor();
    assert.deepEqual((await screen.locator(".finds .name").allTextContents()).sort(), ["Otters", "Owls"]);
    await screen.getByRole("img", { name: "QR code" }).waitFor({ state: "detached" });
    assert.equal(await screen.getByText("Joining is closed").count(), 0, "team cards still work");
    const animalIn = (list) =>
      screen.locator(`${list} li`, { hasText: "Otters" }).locator(".emblem").getAttribute("data-animal");
    assert.equal(await animalIn(".finds"), await animalIn(".board"));
    const bar = screen.locator(".board li", { hasText: "Otters" });
    assert.match(await bar.evaluate((row) => row.style.getPropertyValue("--share")), /^0\.666/);
    assert.equal(await screen.getByText("Foxes").count(), 0, "the public gets no team without points");

    const opacity = () =>
      screen.getByRole("button", { name: "Full screen" }).evaluate((it) => getComputedStyle(it).opacity);
    await waitUntil("the controls to hide", async () => (await opacity()) === "0");
    await stage.accessible(screen);
    await stage.picture(screen, "screen-game");
    await screen.mouse.move(100, 100);
    assert.equal(await opacity(), "1");
  },

  async "a prize rush shows its prizes and a large QR code without the hunt code"(stage) {
    const [home] = stage.cluster.nodes;
    const hunt = huntOf("rush", { join: { code: "TENT", open: true, max: 100 } });
    hunt.treasures = [
      ...hunt.treasures.slice(2),
      { ...hunt.treasures[0], title: "Cinema tickets", supply: 20, voucher: true },
    ];
    await stage.cluster.play(hunt);
    await (await Player.join(home, "rush", "Sam")).find("golden-frog");
    const screen = await visit(stage, await stage.screen(), "/screen/rush#j=TENT");
    await screen.locator(".awards .gone", { hasText: "Sam" }).waitFor();
    await screen.locator(".awards li", { hasText: /Cinema tickets\s*20 of 20 left/ }).waitFor();
    await showsQrCodeOf(screen, `${home.url}/play/rush`);
    assert.equal(await screen.getByText(/Code:|Leaderboard/).count(), 0);
    assert.ok((await screen.locator(".qr").boundingBox()).width > screen.viewportSize().width / 4);
    await stage.accessible(screen);
    await stage.picture(screen, "screen-rush");
  },

  async "a screen keeps its display on, and works where it may not"(stage) {
    await stage.cluster.play(huntOf("awake"));
    const context = await stage.screen();
    // Headless Chromium has no display and never hides a page. Each request is refused after it is recorded.
    await context.addInitScript(() => {
      if (location.protocol !== "https:") return;
      window.requests = [];
      if (location.search === "?missing") delete Navigator.prototype.wakeLock;
      else navigator.wakeLock.request = (type) => Promise.reject(new Error(`refusal ${window.requests.push(type)}`));
    });
    for (const query of ["", "?missing"]) {
      const page = await visit(stage, context, `/screen/awake${query}`);
      await page.getByRole("heading", { name: "Harbour Night" }).waitFor();
      const requestsAfter = (hidden) =>
        page.evaluate((value) => {
          Object.defineProperty(document, "hidden", { value, configurable: true });
          document.dispatchEvent(new Event("visibilitychange"));
          return window.requests;
        }, hidden);
      assert.deepEqual(await requestsAfter(true), query ? [] : ["screen"]);
      assert.deepEqual(await requestsAfter(false), query ? [] : ["screen", "screen"]);
    }
  },

  async "both pages show names, and numbers in the reader's format"(stage) {
    const [home] = stage.cluster.nodes;
    const hunt = huntOf("large");
    Object.assign(hunt.treasures[3], { points: 12000, supply: 25000 });
    await stage.cluster.play(hunt);
    const nora = await Player.join(home, "large", "Nora");
    await nora.find("golden-frog");
    await nora.claim({ x: 900, y: 900 });
    await home.ask("PUT", `${nora.path}/adjustments/quiz`, { points: 345 });
    const screen = await visit(stage, await stage.screen({ locale: "de-DE" }), "/screen/large#j=CDFGHJKMNPRT");
    const admin = await visitAdmin(stage, "/hunt/large", { locale: "de-DE" });
    const shows = (page, where, text) => page.locator(where, { hasText: text }).waitFor();
    await shows(screen, ".board li", /Nora.*12\.345/);
    await shows(screen, ".finds li", /Nora.*\+12\.000/);
    await shows(screen, ".awards li", /noch 24\.999 von 25\.000.*Nora/);
    await stage.picture(screen, "screen-german");
    const italian = await visit(stage, await stage.screen({ locale: "it-IT" }), "/screen/large");
    await shows(italian, ".awards li", "24.999 of 25.000 left");

    await shows(admin, ".standings li", /Nora.*12\.345/);
    await shows(admin, ".events li", /Nora.*gewonnen.*\+12\.000/);
    await shows(admin, ".events li", /Nora.*Punkte angepasst/);
    assert.deepEqual(new Set(await admin.locator(".events a").allTextContents()), new Set(["Nora"]));
    await admin.getByText("Schummeln und Missbrauch").click();
    await admin.getByRole("button", { name: "Meiste falsche Orte" }).click();
    await shows(admin, ".misses tr", "Nora");
    await stage.picture(admin, "admin-german", { fullPage: true });
    await admin.locator(".misses").getByRole("link", { name: "Nora" }).click();
    await admin.getByRole("heading", { name: "Nora" }).waitFor();
    await admin.goto(`${home.url}/admin#/edit/large/yaml`);
    await admin.getByText("Keine Änderungen.").waitFor();
    assert.match(await admin.getByLabel("Datei der Schatzsuche").inputValue(), /points: 12000, supply: 25000/);
  },

  async "a screen shows finds, points and winners, and outlives its node"(stage) {
    const [first, , last] = stage.cluster.nodes;
    await open(stage);
    const page = await (await stage.screen()).newPage();
    await page.goto(`${last.url}/screen/fair`);
    const row = (name) => page.locator(".board li", { hasText: name });
    await row("<b>Ole</b>").waitFor();
    await page.getByRole("img", { name: "QR code" }).waitFor();

    const news = (name, treasure) => page.locator(".finds li", { hasText: name }).filter({ hasText: treasure });
    await find(first, 0, "old-mill");
    await news("Anna", "Old mill").waitFor();
    await find(first, 1, "golden-frog");
    await page.getByText("Ben wins Golden frog!").waitFor();
    await page.locator(".awards").getByText("★ Ben").waitFor();
    await row("Ben").filter({ hasText: "130" }).waitFor();
    await stage.accessible(page);
    await stage.picture(page, "screen");

    await stage.cluster.kill(last);
    await find(first, 0, "bandstand");
    await news("Anna", "Bandstand").waitFor();
    await row("Anna").filter({ hasText: "60" }).waitFor();
    await first.ask("PUT", "/v1/hunts/fair/message", { text: "Storm: come back to the tent" });
    await page.getByText("Storm: come back to the tent").waitFor();
    await first.ask("DELETE", "/v1/hunts/fair/message");
    const address = page.locator(".join .address");
    await address.filter({ hasNotText: new URL(last.url).host }).waitFor();
    await showsQrCodeOf(page, `https://${await address.innerText()}`);
    await stage.cluster.restart(last);
    await showsQrCodeOf(page, `${last.url}/play/fair`);
  },

  async "the organiser interrupts, corrects and bans"(stage) {
    const [first, second] = stage.cluster.nodes;
    await open(stage);
    const screen = await (await stage.screen()).newPage();
    await screen.goto(`${first.url}/screen/fair`);
    await screen.locator(".board").getByText("Yusuf").waitFor();
    const page = await signIn(stage, second);
    await stage.accessible(page);
    await stage.picture(page, "admin-hunts");

    await page.getByRole("link", { name: "Summer Night in the Park" }).click();
    await page.getByRole("button", { name: "Pause" }).click();
    await page.getByRole("dialog").getByRole("button", { name: "Pause" }).click();
    await screen.getByText("Paused", { exact: true }).waitFor();
    await page.getByRole("button", { name: "Message" }).click();
    await page.getByLabel("Shown on all phones and screens").fill("Storm: come back to the tent");
    await page.getByRole("button", { name: "Send" }).click();
    await screen.getByText("Storm: come back to the tent").waitFor();
    await stage.picture(screen, "screen-paused");
    await stage.accessible(page);
    await stage.picture(page, "admin-run");
    await page.getByRole("button", { name: "Resume" }).click();
    await page.getByRole("dialog").getByRole("button", { name: "Resume" }).click();
    await screen.getByText("Paused", { exact: true }).waitFor({ state: "detached" });

    await page.getByRole("button", { name: "Search or sort" }).click();
    await page.getByLabel("Search by name or ID").fill("yus");
    await page.getByText("1 player found").waitFor();
    await page.locator(".standings").getByRole("link", { name: "Yusuf" }).click();
    await page.getByLabel("to deduct").fill("500");
    await page.getByRole("button", { name: "Apply" }).click();
    await screen.locator(".board .first", { hasText: "Yusuf" }).filter({ hasText: "510" }).waitFor();
    await page.getByRole("button", { name: "Void find: fountain" }).click();
    await page.getByText("This cannot be undone.").waitFor();
    await stage.accessible(page);
    await stage.picture(page, "admin-void");
    await page.getByRole("dialog").getByRole("button", { name: "Void" }).click();
    await screen.locator(".board .first", { hasText: "Yusuf" }).filter({ hasText: "500" }).waitFor();
    await page.getByText("points adjusted, Mia").waitFor();
    await page.getByRole("button", { name: "Card or lost phone" }).click();
    const link = await page.getByRole("textbox", { name: "The card's link" }).inputValue();
    if (!link.startsWith(`${second.url}/play/fair#t=p1.`)) throw new Error(`the link is ${link}`);
    await page.getByRole("dialog").getByRole("button", { name: "Cancel" }).click();
    await page.getByRole("button", { name: "Ban…" }).click();
    await page.getByRole("dialog").getByRole("button", { name: "Ban" }).click();
    await page.getByText("Yusuf is banned.").waitFor();
    await screen.locator(".board").getByText("Yusuf").waitFor({ state: "detached" });
    await stage.accessible(page);
    await stage.picture(page, "admin-player");
  },

  async "the editor shows faults at their lines, and what changes"(stage) {
    const [first, second] = stage.cluster.nodes;
    await open(stage);
    const page = await signIn(stage, second);
    await page.locator(`a[href="#/edit/fair"]`).first().click();
    await page.getByRole("link", { name: "Advanced" }).click();
    const file = page.getByLabel("Hunt file");
    await page.getByText("No changes.").waitFor();
    const text = await file.inputValue();
    await file.fill(text.replace("radius: 10", "radius: 0"));
    await page.getByRole("button", { name: "Line" }).first().click();
    await page.locator(".gutter .bad").waitFor();
    await file.fill(text.replace("radius: 10", "radius: 45"));
    await page.getByText("10 → 45").waitFor();
    await stage.accessible(page);
    await stage.picture(page, "admin-edit");
    await page.getByRole("button", { name: "Publish" }).click();
    await page.getByText("Version").waitFor();
    await waitUntil("the radius at another node", async () => {
      const { treasures } = await first.ask("GET", "/v1/hunts/fair");
      return treasures[0].radius === 45;
    });

    await page.getByRole("link", { name: "Cluster" }).click();
    await page.getByRole("rowheader", { name: "n3" }).waitFor();
    await stage.accessible(page);
    await stage.picture(page, "admin-cluster");
    await page.getByRole("link", { name: "Cairn", exact: true }).click();
    await page.getByRole("link", { name: "Big screen: Summer Night in the Park" }).waitFor();
    await stage.accessible(page);
    await stage.picture(page, "index");
  },
};
