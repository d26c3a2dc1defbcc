/** The event-day screen of a hunt with a timer and divisions: progress, repairs, printing, exports and reruns. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import { cairnctl, cardLinkOf } from "./harness/cairnctl.js";
import { assertSameExport, codeHunt, Crowd, downloadWorkbook, fits, phoneAt } from "./harness/finale_steps.js";
import { waitUntil } from "./harness/nodes.js";
import { assertPrints } from "./harness/printing.js";
import { ON_PHONE, sharedOrganiser } from "./harness/shared_tabs.js";
import { goTo, inviteOrganiser, Player, press, said } from "./harness/steps.js";

const MINUTE_MS = 60_000;
const ZONE = "Asia/Kolkata";
const PHONE = { viewport: { width: 360, height: 640 }, timezoneId: ZONE };
const CODES = { go: "K7QXM2PL", hill: "T4KD7HNB", pond: "W8ZC3FJE", home: "RA4T9WQM" };

const courseOf = (hunt, finish = { code: CODES.home }, more = {}) => ({
  ...{ hunt, title: "Forest Run", plane: "flat", timing: "player", claim_ttl_ms: 4 * 60 * MINUTE_MS },
  ...{ look: { teams: true }, join: { code: "TENT", max: 50 }, keep_answers: true },
  timer: { start: "go", finish: "home", limit_ms: 60 * MINUTE_MS, penalty: 10, cutoff_ms: 90 * MINUTE_MS },
  divisions: [
    { id: "sales", title: "=Sales, North" },
    { id: "depot", title: "Depot" },
  ],
  treasures: [
    { id: "go", title: "Car park", code: CODES.go, points: 0 },
    { id: "hill", title: "Hill", code: CODES.hill, points: 100 },
    { id: "pond", title: "Pond", code: CODES.pond, points: 50 },
    { id: "home", title: "Hut", points: 1000, ...finish },
  ],
  ...more,
});

/** A claim cannot be dated before joining, so a start that lies `startedMin` back comes from a repair. */
async function addTeam(node, hunt, name, { division, startedMin, finds = [] } = {}) {
  const { player } = await node.ask("POST", `/v1/hunts/${hunt}/join`, { key: randomUUID(), name, division });
  const team = new Player(node, hunt, player);
  for (const id of finds) assert.equal(await team.claim({ code: CODES[id] }), "found");
  if (startedMin) await node.ask("PUT", `${team.path}/timer`, { start_ms: Date.now() - startedMin * MINUTE_MS });
  return team;
}

const timerOf = async ({ node, path }) => (await node.ask("GET", `${path}?consistent=true`)).timer;
const rowOf = (page, name) => page.locator(".standings li", { hasText: name });
const dialogOf = (page) => page.getByRole("dialog");
const localText = (ms) => new Date(ms).toLocaleString("sv", { timeZone: ZONE }).replace(" ", "T").replace(/:00$/, "");

/** Waits until the element's text, with single spaces, matches. */
async function reads(locator, pattern) {
  const read = async () => (await locator.allInnerTexts()).join(" | ").replace(/\s+/g, " ");
  await waitUntil(`${pattern}`, async () => pattern.test(await read())).catch(async () =>
    assert.match(await read(), pattern),
  );
}

const organiserAt = async (stage, hunt, route) =>
  sharedOrganiser(stage, await inviteOrganiser(stage, hunt), { route, ...ON_PHONE, ...PHONE });

async function look(stage, page, name) {
  assert.ok(await fits(page), `${name} is too wide`);
  assert.ok(await dialogOf(page).evaluateAll((all) => all.every((one) => one.scrollWidth <= one.clientWidth)), name);
  await stage.accessible(page);
  await stage.picture(page, `timed-${name}`, { fullPage: (await dialogOf(page).count()) === 0 });
}

async function assertWarns(page, button, warning) {
  await press(page, button);
  await dialogOf(page).getByText(warning).waitFor();
  await press(dialogOf(page), "Cancel");
}

export const singleNode = true;

export const tests = {
  async "Progress shows each timer, a forgotten start is repaired, and the exports have the times"(stage) {
    const [home] = stage.cluster.nodes;
    const hunt = courseOf("forest");
    await stage.cluster.play(hunt);
    const add = (name, options) => addTeam(home, "forest", name, options);
    const foxes = await add("Foxes", { division: "sales", finds: ["hill", "pond", "home"] });
    const owls = await add("Owls", { division: "depot", finds: ["go", "hill"], startedMin: 20 });
    await add("Hares", { division: "sales", finds: ["go", "pond"], startedMin: 91 });
    await add("Bees");
    const page = await organiserAt(stage, "forest", "/hunt/forest");
    await reads(rowOf(page, "Foxes"), /finished start missing 150 points no time =Sales, North: rank 1 · 2 of 2 found/);
    await reads(
      rowOf(page, "Owls"),
      /Owls 100 points 20:\d\d so far Depot: rank 1 · 1 of 2 found.* Looking for: Pond$/,
    );
    await reads(rowOf(page, "Hares"), /Hares cut off 50 points not finished/);
    await reads(rowOf(page, "Bees"), /not started 0 of 2 found.* Looking for: Car park$/);
    await reads(page.locator(".events"), /Owls started.*Foxes finished without a start/);
    await look(stage, page, "progress");
    await press(page, "Search or sort");
    await page.getByLabel("Division").selectOption("=Sales, North");
    await reads(page.locator(".standings a"), /^Foxes \| Hares$/);
    await assertWarns(page, "Pause", "a team that keeps walking gains time");

    await goTo(page, `/hunt/forest/${foxes.id}`);
    const { finish_ms } = await timerOf(foxes);
    await press(page, "Correct the times…");
    const start = dialogOf(page).getByLabel("Start", { exact: true });
    await start.fill(localText(finish_ms + MINUTE_MS));
    await dialogOf(page).getByText("The finish must come after the start").waitFor();
    assert.ok(await dialogOf(page).getByRole("button", { name: "Save" }).isDisabled());
    await start.fill(localText(finish_ms - 62 * MINUTE_MS - 1000));
    await dialogOf(page).getByLabel("Message to the team").fill("Start from the list");
    await look(stage, page, "repair");
    await press(page, "Save");
    await said(page, "The time is now 1:02:01.");
    await reads(page.locator(".timer dl"), /^Time 1:02:01 .* Station points 150 Finish points 1,000 Penalty −30$/);
    await reads(
      page.locator(".events"),
      /^\S+ time corrected: Start .*, Finish .* \(Start from the list\).* shown to the team.* \+970$/,
    );
    await page.getByLabel("Also ranked in").selectOption("Depot");
    await press(page, "Change division");
    await page.getByText(/1,120 points · rank 1 · Depot: rank 1/).waitFor();
    await look(stage, page, "player");
    await assertWarns(page, "Void find: Hut", "their timer runs on");

    await goTo(page, "/hunt/forest/reveal");
    await assertWarns(page, "End now…", "Not yet at the finish: 1. Ending the hunt finishes nobody");
    await goTo(page, `/hunt/forest/${owls.id}`);
    await page.getByRole("button", { name: "Void find: Hill" }).waitFor();
    await reads(page.locator(".finds li", { hasText: "Car park" }).getByRole("button"), /^Correct the times$/);
    await press(page, "Correct the times: Hut");
    const finish = dialogOf(page).getByLabel("Finish", { exact: true });
    await finish.fill(localText(Date.now() + 60 * MINUTE_MS));
    await press(page, "Save");
    await page.getByRole("alert").getByText("neither can be in the future").waitFor();
    await page.evaluate((ms) => (Date.now = () => ms), Date.now() + 60 * MINUTE_MS);
    await press(page, "Now: Finish");
    await dialogOf(page)
      .getByText(/^Time: 2\d:\d\d,/)
      .waitFor();
    await press(page, "Save");
    await said(page, /The time is now 2\d:\d\d/);
    await page.evaluate(() => (Date.now = () => new Date().getTime()));

    await goTo(page, "/hunt/forest/winners");
    await reads(rowOf(page, "Owls"), /2 Owls 1,100 points 2\d:\d\d Depot: rank 2$/);
    await look(stage, page, "ranking");
    await page.getByLabel("Division").selectOption("=Sales, North");
    await reads(page.locator(".standings li"), /^Rank 1 Hares 50 points$/);

    hunt.divisions[1] = { id: "yard", title: "Yard" };
    await stage.cluster.play({ ...hunt, closes_at: new Date().toISOString() });
    await waitUntil("the final board", async () => (await home.ask("GET", "/v1/hunts/forest/leaderboard")).final);
    await goTo(page, "/hunt/forest/export");
    const workbook = await downloadWorkbook(page, "forest");
    const [head, first] = workbook.Ranking;
    assert.match(
      head.slice(6).join(),
      /^Division,Division rank,Start \(Asia\/\w+\),Finish \(.*\),Seconds,Penalty,Station points,Finish points$/,
    );
    assert.deepEqual([first[3], ...first.slice(6, 8), ...first.slice(10)], [2, "depot", 1, 3721, 30, 150, 1000]);
    assert.equal(first[9].date, new Date(finish_ms).toLocaleString("sv", { timeZone: ZONE }).replace(" ", "T"));
    const [stationsHead, stations] = Object.values(workbook)[1];
    assert.deepEqual(
      [stationsHead.slice(-2), stations],
      [
        ["Hut", "Penalty"],
        ["Foxes", 1120, null, 100, 50, 1000, -30],
      ],
    );
    const lines = (await assertSameExport(stage, page, "forest")).players.split("\r\n");
    assert.match(lines[0], /,"division","division rank","start \(UTC\)","finish \(UTC\)","seconds","penalty"$/);
    assert.match(lines[1], /,"depot",1,"[\d-]{10} [\d:.]{15}","[\d-]{10} [\d:.]{15}",3721,30$/);
    assert.match(lines[3], /,"'=Sales, North",1,"[^"]+","","",""$/);
    assert.match(lines[4], /"Bees".*(,""){6}$/);
  },

  async "Progress does not say that a team is looking for a prize that is gone"(stage) {
    const [home] = stage.cluster.nodes;
    const hunt = courseOf("gone");
    hunt.treasures[2].supply = 1;
    await stage.cluster.play(hunt);
    const foxes = await addTeam(home, "gone", "Foxes", { finds: ["go"] });
    await foxes.claim({ code: CODES.pond });
    const owls = await addTeam(home, "gone", "Owls", { finds: ["go"] });
    await addTeam(home, "gone", "Hares", { finds: ["go", "hill"] });
    const isGone = ({ supply_left }) => supply_left === 0;
    await waitUntil("the award", async () => (await home.ask("GET", owls.path)).open.some(isGone));
    const page = await organiserAt(stage, "gone", "/hunt/gone");
    await reads(rowOf(page, "Owls"), /Looking for: Hill$/);
    await reads(rowOf(page, "Hares"), /Looking for: Hut$/);
  },

  async "an answer at the finish counts as of its time, and an earlier finish stays"(stage) {
    const [home] = stage.cluster.nodes;
    const hunt = courseOf("asked", { question: "Which tree?", answers: ["oak"] });
    await stage.cluster.play(hunt);
    const add = (name) => addTeam(home, "asked", name, { finds: ["go", "hill"], startedMin: 30 });
    const [foxes, owls, hares, bees] = await Promise.all(["Foxes", "Owls", "Hares", "Bees"].map(add));
    for (const team of [foxes, owls, hares]) await team.claim({ treasure: "home", answer: "oaks" });
    await bees.claim({ treasure: "home", answer: "elm" });
    assert.equal(await owls.claim({ treasure: "home", answer: "oak" }), "found");
    const earlier = Date.now() - MINUTE_MS;
    await home.ask("PUT", `${hares.path}/timer`, { finish_ms: earlier });
    const page = await organiserAt(stage, "asked", "/hunt/asked/stations");
    await page.getByText("2 found").waitFor();
    await press(page, "Accept this answer: oaks");
    await dialogOf(page).getByText("the timer stops at the time that the answer arrived").waitFor();
    await press(dialogOf(page), "Accept this answer");
    await said(page, "2 finds counted.");
    await reads(page.locator(".events"), /Foxes time corrected: 30:\d\d \+1,000/);

    await goTo(page, `/hunt/asked/${bees.id}`);
    await press(page, "Count as found: Hut");
    await press(dialogOf(page), "Save");
    await said(page, "The time is now 30:");
    const { wrong_answers } = await home.ask("GET", "/v1/hunts/asked/wrong-answers");
    const answered = (team) => wrong_answers.find(({ player }) => player === team.id).time_ms;
    const finishes = await Promise.all([foxes, owls, bees, hares].map(async (team) => (await timerOf(team)).finish_ms));
    assert.deepEqual(finishes, [answered(foxes), answered(owls), answered(bees), earlier]);

    const frogs = await add("Frogs");
    const time_ms = Date.now();
    await stage.cluster.play({ ...hunt, closes_at: new Date(time_ms + 1).toISOString() });
    assert.equal(await frogs.claim({ treasure: "home", answer: "oak", time_ms }), "ended");
    await goTo(page, "/hunt/asked/stations");
    await press(page, "Count as found: Frogs, Hut");
    await press(dialogOf(page), "Count as found");
    await said(page, "1 find counted.");
    const [late] = (await home.ask("GET", "/v1/hunts/asked/wrong-answers?late=true")).wrong_answers;
    assert.equal((await timerOf(frogs)).finish_ms, late.time_ms);
  },

  async "pasted divisions reach the cards and the next run, and start and finish have their own cards"(stage) {
    const [home] = stage.cluster.nodes;
    const hunt = courseOf("cards", undefined, { language: "de" });
    hunt.treasures[1].window = { from: "2020-12-01T06:00:00Z" };
    await stage.cluster.play(hunt);
    await addTeam(home, "cards", "Owls", { division: "sales" });
    const page = await organiserAt(stage, "cards", "/hunt/cards/invite");
    await page.getByText("Lend a phone or tablet").tap();
    const lent = page.getByRole("textbox", { name: "Link for a lent device" });
    assert.equal(await lent.inputValue(), `${home.url}/play/cards#j=TENT&lend=1`);
    await press(page, "Add teams…");
    const paste = async (last) => {
      await page.getByLabel("Team names").fill(`Wertungsgruppe\tTeam\n=SALES, north\tFoxes\n\tHares\n${last}\tOwls`);
      await press(page, "Add teams");
    };
    await paste("Depo");
    await page.getByText("Line 4 has the unknown division “Depo”. The hunt has: =Sales, North, Depot.").waitFor();
    await paste("DEPOT");
    await reads(page.locator(".teams p"), /^Foxes =Sales, North \| Hares \| Owls Depot$/);
    await look(stage, page, "invite");
    await press(page, "Print team cards");
    await reads(page.locator(".sheet .first"), /^Wertungsgruppe: =Sales, North \| Wertungsgruppe: Depot$/);
    await look(stage, page, "team-cards");
    await page.getByLabel("Division").selectOption("Depot");
    await reads(page.locator(".sheet h3"), /^Owls$/);
    const { teams } = await cairnctl(stage.cluster, "teams", "cards", "cards", "Owls", "--url", home.url);
    assert.equal(teams[0].division, "depot");
    await assertPrints(page, "timed-team", "A4", [teams.map(cardLinkOf)]);

    await goTo(page, "/hunt/cards/code-cards");
    await reads(page.locator(".sheet article h3"), /^Start \| .* \| Ziel$/);
    await look(stage, page, "code-cards");
    const links = (await cairnctl(stage.cluster, "codes", "cards", "--url", home.url)).codes.map(({ link }) => link);
    assert.equal(links[3], `${home.url}/play/cards#c=${CODES.home}&finish=1`);
    await assertPrints(page, "timed", "A4", [links]);

    await goTo(page, "/hunt/cards/export");
    await page.getByText("The stations keep their opening times").waitFor();
    await press(page, "Run again…");
    await page.getByLabel("Keep the teams and their cards").check();
    await page.getByLabel("I have downloaded the results").check();
    await page.getByLabel("wait in a lobby").check();
    await press(dialogOf(page), "Run again");
    await page.waitForURL(/#\/edit\/cards\/times$/);
    const { first_epoch } = await home.ask("GET", "/v1/hunts/cards/info");
    const divisionsOf = (count) =>
      waitUntil(`${count} teams`, async () => {
        const { players, epoch } = await home.ask("GET", "/v1/hunts/cards/players");
        const isThere = Number(epoch) >= Number(first_epoch) && players.length === count;
        return isThere && Object.fromEntries(players.map(({ name, division }) => [name, division]));
      });
    assert.deepEqual(await divisionsOf(3), { Foxes: "sales", Hares: undefined, Owls: "depot" });
    const { lobby, treasures } = await home.ask("GET", "/v1/hunts/cards");
    assert.deepEqual([lobby, Object.keys(treasures[1].window)], [true, ["from"]]);

    await goTo(page, "/edit/cards/players");
    await page.locator("textarea").fill("Team,Category\nBees,Yard");
    await page.getByText("Line 2 has the unknown division “Yard”.").first().waitFor();
    await page.locator("textarea").fill("Team,Category\nBees,Depot");
    await press(page, "Publish");
    assert.equal((await divisionsOf(4)).Bees, "depot");
  },
};

export const longTests = {
  async "a visitor below the leaderboard gets no rank, and their delayed find is marked in German"(stage) {
    const [home] = stage.cluster.nodes;
    const treasures = [
      { id: "mask", points: 10 },
      { id: "exit", points: 0 },
    ];
    const timing = { timer: { finish: "exit" }, timing: "player", claim_ttl_ms: 60 * MINUTE_MS };
    await stage.cluster.play(codeHunt("trail", treasures, timing));
    const crowd = new Crowd(home, "trail");
    const quick = await crowd.add(Array(1000).fill(""));
    for (const { id } of treasures) await crowd.find(quick, id);
    const slow = new Player(home, "trail", randomUUID());
    assert.equal(await slow.claim({ code: "CODEmask", time_ms: Date.now() - 30 * MINUTE_MS }), "found");
    assert.equal(await slow.claim({ code: "CODEexit" }), "found");
    await home.ask("PUT", `${slow.path}/name`, { name: "Wilhelmine Müller-Lüdenscheidt" });
    await waitUntil("the last visitor on a board", async () => {
      const { players } = await home.ask("GET", "/v1/hunts/trail/leaderboard");
      return players === 1001 && (await home.ask("GET", slow.path)).rank === 1001;
    });
    const link = await inviteOrganiser(stage, "trail", 5000);
    const page = await phoneAt(stage, link, "/hunt/trail/export", PHONE);
    const last = (await downloadWorkbook(page, "trail")).Ranking.slice(-2);
    assert.deepEqual(
      last.map(([name, rank]) => [name.startsWith("Wilhelmine"), rank === null]),
      [
        [false, false],
        [true, true],
      ],
    );
    await goTo(page, "/hunt/trail/reveal");
    await assertWarns(page, "End now…", "Ending the hunt finishes nobody");
    await goTo(page, `/hunt/trail/${quick[0].id}`);
    await page.getByText(/^10 points · rank \d+ · 1 of 1 found$/).waitFor();

    await goTo(page, "/hunt/trail");
    await reads(page.locator(".standings li").first(), /^Rank 1 \w+ finished 10 points 0:\d\d 1 of 1 found/);
    await page.getByLabel("Search by name or ID").fill("Wilhelmine");
    await press(page, "Search");
    await press(page, "Deutsch");
    await reads(page.locator(".standings li"), /^\w+ – Wilhelmine .* 30:\d\d später gesendet 10 Punkte 30:\d\d/);
    await look(stage, page, "delayed");
    await rowOf(page, "Wilhelmine").getByRole("link").click();
    await page.getByText("Ein Fund kam lange nach der Zeit an").waitFor();
    await page.getByText(/^10 Punkte · 1 von 1 gefunden$/).waitFor();
    await look(stage, page, "delayed-player");
    await press(page, "Zeiten korrigieren…");
    await look(stage, page, "repair-german");
  },
};
