/** Invite on the event-day screen: who is waiting, the list of teams, and the sheets that it prints. */
import assert from "node:assert/strict";

import { cairnctl, cardLinkOf } from "./harness/cairnctl.js";
import { waitUntil } from "./harness/nodes.js";
import { assertPrints } from "./harness/printing.js";
import { ON_PHONE, sharedOrganiser } from "./harness/shared_tabs.js";
import { goTo, inviteOrganiser, open, Player, press } from "./harness/steps.js";

const TITLES = ["Gate", "Zoo", "Pond", "Oak", "Elm", "The old mill beyond the bridge ".repeat(5).trim()];

/** Stations with the codes CODE0 and so on, on a route where Oak and Elm are one station. */
function rallyOf(hunt, order, more = {}) {
  const treasures = TITLES.map((title, i) => ({ id: `s${i}`, title, code: `CODE${i}`, points: 10 }));
  for (const tree of treasures.slice(3, 5)) tree.one_of = "trees";
  const route = { order, stations: ["s0", "s1", "s2", "trees", "s5"] };
  const join = { code: "TENT", max: 20 };
  return { hunt, title: "Park rally", plane: "flat", look: { teams: true }, join, route, treasures, ...more };
}

async function visitInvite(stage, hunt) {
  await stage.cluster.play(hunt);
  const route = `/hunt/${hunt.hunt}/invite`;
  return sharedOrganiser(stage, await inviteOrganiser(stage, hunt.hunt), { route, ...ON_PHONE });
}

async function look(stage, page, name) {
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= 360), `${name} is too wide`);
  await stage.accessible(page);
  await stage.picture(page, `invite-${name}`, { fullPage: true });
}

/** Keeps the page's list of players at its epoch once a team is created, as a long epoch would. */
async function holdListAfterJoin(page) {
  const [lists, responses] = [/\/players\?limit=/, new Map()];
  let joined = false;
  page.on("request", (request) => (joined ||= request.url().endsWith("/join")));
  page.on("response", async (response) => {
    if (lists.test(response.url()) && !joined) responses.set(response.url(), await response.text().catch(() => "{}"));
  });
  await page.route(lists, (route) =>
    joined
      ? route.fulfill({ contentType: "application/json", body: responses.get(route.request().url()) })
      : route.continue(),
  );
}

async function typeTeams(page, text) {
  if ((await page.getByRole("dialog").count()) === 0) await press(page, "Add teams…");
  await page.getByLabel("Team names").fill(text);
}

const follow = (page, name) => page.getByRole("link", { name, exact: true }).click();
const namesIn = (page) => page.locator(".teams a").allTextContents();

export const singleNode = true;

export const tests = {
  async "a pasted table becomes teams whose cards name their first station, and can be typed"(stage) {
    const [home] = stage.cluster.nodes;
    const hunt = rallyOf("table", "shuffle", { lobby: true });
    const page = await visitInvite(stage, hunt);
    const names = ["Bears", "Cats", "Mistake", "Owls", "Red Team", "Salt, Pepper", "W".repeat(40)];
    const rows = names.map((name) => `"${name.replace(" ", "\u00a0 ")}",5a`).join("\n");
    await typeTeams(page, "");
    await press(page, "Suggest names");
    assert.match(await page.getByLabel("Team names").inputValue(), /^Owls\nFoxes(\n\w+){10}$/);
    await typeTeams(page, rows);
    await press(page, "Add teams");
    await page.getByText("Line 1 has several columns").waitFor();
    const column = page.getByLabel("Column with the teams");
    await column.selectOption({ label: "B: 5a" });
    await page.getByText("If the first line is a heading, delete it.").waitFor();
    assert.equal(await page.getByLabel("Team names").inputValue(), "5a");
    await column.selectOption({ label: "A: Bears" });
    await page.getByText("Line 1 has several columns").waitFor({ state: "hidden" });
    assert.match(await page.getByLabel("Team names").inputValue(), /^Bears\nCats\n/);
    await typeTeams(page, `Team,Class\n${rows}`);
    await page.getByText("Line 1 is a heading; the names are those below it. The first team is “Bears”.").waitFor();
    await look(stage, page, "roster");
    await press(page, "Add teams");
    await page.locator("button:enabled", { hasText: "Print team cards" }).waitFor();
    assert.deepEqual(await namesIn(page), names);

    const advice = page.locator(".advice", { hasText: "can still join as a new team" });
    await advice.waitFor();
    await look(stage, page, "teams");
    await press(advice, "Close joining");
    await advice.waitFor({ state: "detached" });
    assert.equal((await home.ask("GET", "/v1/hunts/table")).join.closed, true);

    await press(page, "Remove team: Mistake");
    await press(page.getByRole("dialog"), "Remove team");
    await page.getByRole("dialog").waitFor({ state: "detached" });
    const kept = names.filter((name) => name !== "Mistake");
    assert.deepEqual(await namesIn(page), kept);
    const list = () => home.ask("GET", "/v1/hunts/table/players");
    // A banned player is listed, as erased, only until the next board.
    await waitUntil("the list without the team", async () => {
      const listed = (await list()).players.map(({ name }) => name);
      return String(listed.sort()) === String([...kept].sort());
    });
    await page.reload();

    await press(page, "Print team cards");
    await page.locator(".sheet article").first().waitFor();
    assert.deepEqual(await page.locator(".sheet h3").allTextContents(), kept);
    const { teams } = await cairnctl(stage.cluster, "teams", "cards", "table", ...kept, "--url", home.url);
    const links = teams.map(cardLinkOf);
    const codes = teams.map((team) => team.code);
    assert.deepEqual(await page.locator(".sheet code").allTextContents(), codes);
    assert.equal(await page.locator(".sheet .emblem").count(), kept.length);
    await page.locator(".sheet article", { hasText: "Owls" }).locator("[data-animal=owl]").waitFor();
    await assertPrints(page, "team-cards", "A4", [links]);
    await look(stage, page, "team-cards");
    const printed = await page.locator(".first bdi").allTextContents();

    await stage.cluster.play({ ...hunt, lobby: undefined });
    const { players } = await list();
    for (const [i, name] of kept.entries()) {
      const { player } = players.find((one) => one.name === name);
      const state = await home.ask("GET", `/v1/hunts/table/players/${player}?consistent=true`);
      assert.equal(printed[i], state.open[0].title, name);
    }

    await goTo(page, "/edit/table/players");
    await page.getByLabel("Team names").fill("Team\tClass\nFoxes\t5a");
    await page.locator(".messages .note", { hasText: "Line 1 is a heading" }).waitFor();
    assert.equal(await page.getByLabel("Number of teams").inputValue(), "1");
    await page.getByLabel("Team names").fill("Foxes;5a\nOwls;5b");
    await page.locator(".messages .error", { hasText: "Line 1 has several columns" }).waitFor();
    await page.getByLabel("Team names").fill("Name;House\nAna;Red\nBo;Blue\nCy;Red");
    await page.getByLabel("Column with the teams").selectOption({ label: "B: House" });
    await page.locator(".messages .note", { hasText: "Line 1 is a heading" }).waitFor({ state: "hidden" });
    assert.equal(await page.getByLabel("Team names").inputValue(), "Red\nBlue");
    await look(stage, page, "roster-column");
  },

  async "a late team's card needs neither a new version nor the next list of players"(stage) {
    const [home] = stage.cluster.nodes;
    const page = await visitInvite(stage, rallyOf("late", "rotate"));
    const early = await Player.join(home, "late", "Foxes");
    const [first] = (await home.ask("GET", `${early.path}?consistent=true`)).open;
    assert.equal(await early.claim({ code: `CODE${first.id[1]}` }), "found");
    await holdListAfterJoin(page);
    await typeTeams(page, "Snails");
    await press(page, "Add teams");
    await press(page, "Card: Snails");
    const link = await page.getByRole("textbox", { name: "The card's link" }).inputValue();
    assert.equal((await home.ask("GET", "/v1/hunts/late")).version, 1);
    const note = await page.locator(".teams li", { hasText: "Snails" }).locator("small").textContent();
    const phone = await open(await stage.profile({ serviceWorkers: "block" }), link);
    await phone.getByRole("heading", { name: note.replace("Starts at: ", "") }).waitFor();
  },

  async "an open hunt lists who waits, and prints a poster without a code, large cards and the answers"(stage) {
    const [home] = stage.cluster.nodes;
    const tips = [{ text: "Count the stars." }, { text: "Half of 100.", cost: 3 }];
    const treasures = [
      { id: "well", title: "The well", hint: "Behind the hall", code: "K7QXM2PLRTW0", points: 1 },
      { id: "wall", title: TITLES[5], code: "W".repeat(24), points: 5 },
      { id: "flag", title: "Flag", question: "How many states?", answers: ["50"], match: "auto", tolerance: 1, tips },
      {
        id: "tree",
        title: "<i>Tree</i>",
        question: "Which?",
        choices: ["Oak", "Elm"],
        answers: ["Elm"],
        after: "Go on.",
      },
    ].map((treasure) => ({ points: 10, ...treasure }));
    const join = { code: "TENT", max: 99, open: true };
    const page = await visitInvite(stage, { hunt: "fair", title: "Fair", plane: "geo", lobby: true, join, treasures });
    await page.getByText("Play begins when you press Start now.").waitFor();
    await Promise.all([...Array(60).keys()].map((i) => Player.join(home, "fair", `Guest ${i}`)));
    await Player.join(home, "fair", "Zoë");
    const waiting = page.getByRole("region", { name: "Waiting for the start 61" });
    await waiting.getByRole("link", { name: "Show all 61" }).waitFor();
    const shown = await waiting.getByRole("listitem").allInnerTexts();
    assert.deepEqual([shown.length, shown[0]], [60, "Zoë"]);
    await look(stage, page, "lobby");

    const address = `${home.url}/play/fair`;
    assert.equal(await page.getByRole("textbox", { name: "Link for players" }).inputValue(), address);
    await follow(page, "Print poster");
    await assertPrints(page, "open-poster", "A4", [[address]]);
    assert.doesNotMatch(await page.locator(".poster").textContent(), /TENT|code/);

    await goTo(page, "/hunt/fair/code-cards");
    const cards = treasures.slice(0, 2).map(({ code }) => `${address}#c=${code}`);
    await assertPrints(page, "small-cards", "A4", [cards]);
    await page.getByLabel("One card to a page").check();
    await assertPrints(page, "large-cards", "Letter", [[cards[0]], [cards[1]]]);
    await look(stage, page, "large-cards");

    await follow(page, "Back");
    await follow(page, "Print answer sheet");
    await page.locator(".solutions").waitFor();
    const entries = (await page.locator(".solutions li").allInnerTexts()).map((text) => text.replace(/\s+/g, " "));
    assert.deepEqual(entries, [
      "The well 1 point Hint Behind the hall Code on card 1 K7QX M2PL RTW0",
      `${TITLES[5]} 5 points Code on card 2 ${Array(6).fill("WWWW").join(" ")}`,
      "Flag 10 points Question How many states? Answer 50 ± 1 Tip 1 Count the stars. Tip 2 (−3) Half of 100.",
      "<i>Tree</i> 10 points Question Which? Answer ☐ Oak ☑ Elm After the find Go on.",
    ]);
    await look(stage, page, "answer-sheet");
  },
};
