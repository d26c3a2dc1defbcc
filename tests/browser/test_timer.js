/** The timer on /play, with divisions and a lent phone. */
import assert from "node:assert/strict";

import { waitUntil } from "./harness/nodes.js";
import { inLobby, mainButton, rowOf, show, showResult, stationOf } from "./harness/play_steps.js";
import { isCached } from "./harness/service_worker.js";
import {
  eventually,
  idOf,
  join,
  openTab,
  phoneIn,
  Player,
  poll,
  press,
  said,
  scoreIs,
  storedMe,
  visit,
  visitAdmin,
  waiting,
} from "./harness/steps.js";
import {
  confirmFinish,
  finishWith,
  joinDivision,
  nextVisitor,
  openDivision,
  resultTime,
  scanCard,
  scanFinish,
  scanStart,
  scoreDetails,
  stopwatch,
} from "./harness/timing_steps.js";

const [MINUTE_MS, HOUR_MS] = [60000, 3600000];

/** Score orienteering. */
function huntOf(id, more = {}) {
  const treasures = [
    { id: "go", code: "GO", points: 0 },
    { id: "home", code: "HOME", points: 1000 },
    { id: "hill", title: "Hill", code: "HILL", points: 100 },
    { id: "pond", title: "Pond", code: "POND", points: 50 },
  ];
  const timer = { start: "go", finish: "home", limit_ms: HOUR_MS, penalty: 10, cutoff_ms: 1.5 * HOUR_MS };
  return {
    hunt: id,
    title: "Forest Run",
    plane: "flat",
    join: { code: "TENT" },
    timer,
    timing: "player",
    claim_ttl_ms: 4 * HOUR_MS,
    treasures,
    ...more,
  };
}

const text = (page, value) => page.getByText(value, { exact: true });

async function asPlayer(stage, page, hunt) {
  return new Player(stage.cluster.nodes[0], hunt, (await storedMe(page, hunt)).player);
}

/** Moves the player's start into the past. */
const startedAgo = ({ node, path }, ms) => node.ask("PUT", `${path}/timer`, { start_ms: Date.now() - ms });

/** The page has drawn the response to one more poll, and has not finished the player. */
async function stillAsks(page, { node, path }) {
  await text(page, "Finish already?").or(resultTime(page)).waitFor();
  await Promise.all([page.waitForResponse((response) => response.url().includes(path)), poll(page)]);
  assert.equal((await node.ask("GET", `${path}?consistent=true`)).timer.finish_ms, undefined, "the page has finished");
  await page.getByRole("button", { name: "Finish now" }).waitFor();
}

async function check(stage, page, name) {
  await stage.accessible(page);
  await stage.picture(page, name);
}

export const tests = {
  async "a runner starts, is warned of the limit, confirms the finish, and sees the penalty and both ranks"(stage) {
    const divisions = [
      { id: "youth", title: "Youth" },
      { id: "open", title: "Open class" },
    ];
    await stage.cluster.play(huntOf("run", { divisions }));
    const node = stage.cluster.nodes[0];
    const joined = await node.ask("POST", "/v1/hunts/run/join", {
      key: "a-rival-with-a-key-0001",
      code: "TENT",
      name: "Bea",
      division: "open",
    });
    const rival = new Player(node, "run", joined.player);
    for (const code of ["GO", "HILL", "POND", "HOME"]) assert.equal(await rival.claim({ code }), "found");

    const page = await visit(stage, await stage.profile({ serviceWorkers: "block" }), "/play/run#j=TENT&division=open");
    assert.equal(await page.getByLabel("Division").inputValue(), "open");
    await check(stage, page, "timer-join");
    await joinDivision(page, "Anna", "Youth");
    await stationOf(page, "Start").getByText("Time limit: 1:00:00.").waitFor();
    await check(stage, page, "timer-start");
    await scanFinish(page, "HOME");
    await confirmFinish(page);
    await said(page, "This is the finish. Go to the start first.");
    await scanStart(page, "GO");
    await stopwatch(page)
      .getByText(/^0:\d\d$/)
      .waitFor();
    await stage.picture(page, "timer-go");
    await scanCard(page, "GO");
    await said(page, "You have started already.");

    await openTab(page);
    await text(page, "0 of 2 found").waitFor();
    assert.deepEqual(await page.locator(".treasure b").allTextContents(), ["Hill", "Pond", "Finish"]);
    await check(stage, page, "timer-list");
    await scanCard(page, "HILL");
    await scoreIs(page, "100");

    const anna = await asPlayer(stage, page, "run");
    await startedAgo(anna, 56 * MINUTE_MS);
    await eventually(page, text(page, "Head for the finish"));
    await page.getByText("The organiser has corrected your time").waitFor();
    await press(page, "OK");
    await openTab(page);
    assert.deepEqual(await page.locator(".treasure b").allTextContents(), ["Finish", "Pond"]);
    await check(stage, page, "timer-due");
    await startedAgo(anna, 62 * MINUTE_MS + 1000);
    await eventually(page, text(page, "Past the time limit"));
    await press(page, "OK");
    await check(stage, page, "timer-over");

    await scanFinish(page, "HOME");
    await press(page, "Not yet");
    await scanFinish(page, "HOME");
    await page.getByText("1 station is left.").waitFor();
    const askedMs = Date.now();
    await page.reload();
    await text(page, "Finish already?").waitFor();
    await check(stage, page, "timer-question");
    await confirmFinish(page);
    await text(page, "Rank 1 in Youth").waitFor();
    const { timer } = await node.ask("GET", anna.path);
    assert.ok(timer.finish_ms <= askedMs, `finished ${timer.finish_ms - askedMs} ms after the question`);
    assert.match(await resultTime(page).textContent(), /^1:02:\d\d$/);
    assert.deepEqual(await scoreDetails(page), { Stations: "100", Finish: "+1,000", Penalty: "−30" });
    assert.deepEqual((await page.locator(".figures strong").allTextContents()).slice(1), ["1,070", "1/2", "2"]);
    await check(stage, page, "timer-result");
    await scanCard(page, "POND");
    await said(page, "This came after your finish, so it does not count.");

    await openTab(page, "Ranking");
    await text(page, "Rank 2 of 2").waitFor();
    assert.match((await page.locator(".neighbours .time").allTextContents()).join(), /^0:\d\d,1:02:\d\d$/);
    await check(stage, page, "timer-ranking");
    await openDivision(page, "youth");
    await page.locator(".standing", { hasText: "Rank 1 in Youth" }).waitFor();
    assert.deepEqual(await page.locator(".neighbours :is(.place, bdi)").allTextContents(), ["1", "Anna"]);
    await openDivision(page, "open");
    await page.locator(".neighbours li", { hasText: "Bea" }).waitFor();
    const entry = (_, at) => ({
      player: at === 59 ? anna.id : idOf(at),
      score: "1",
      division: "youth",
      division_rank: at + 1,
    });
    await page.route("**/leaderboard?*", (route) =>
      route.fulfill({ json: { entries: Array.from({ length: 70 }, entry) } }),
    );
    await openDivision(page, "youth");
    await eventually(page, text(page, "Rank 60 in Youth"));
    assert.deepEqual((await page.locator(".neighbours .place").allTextContents()).slice(48), ["49", "50", "60"]);

    await stage.cluster.play(huntOf("run", { divisions, closes_at: new Date().toISOString() }));
    const award = await showResult(page);
    assert.deepEqual(await award.locator("p").allTextContents(), ["Rank 1 in Youth", "Rank 2 of 2"]);
    await check(stage, page, "timer-award");
  },

  async "an open question about the finish waits for a tap, whatever a team-mate finds"(stage) {
    await stage.cluster.play(huntOf("asked"));
    const { page } = await phoneIn(stage, "asked", "Owls", { serviceWorkers: "block" });
    await scanStart(page, "GO");
    const mate = Object.assign(await asPlayer(stage, page, "asked"), { seq: 1000 });
    await scanFinish(page, "HOME");
    await page.getByText("2 stations are left.").waitFor();
    for (const code of ["HILL", "POND"]) assert.equal(await mate.claim({ code }), "found");
    await poll(page);
    await scoreIs(page, "150");
    await stillAsks(page, mate);
    await page.reload();
    await stillAsks(page, mate);

    const tappedMs = Date.now();
    await confirmFinish(page);
    await resultTime(page).waitFor();
    const { timer } = await mate.node.ask("GET", `${mate.path}?consistent=true`);
    assert.ok(timer.finish_ms > tappedMs - 100, `finished ${tappedMs - timer.finish_ms} ms before the tap`);
  },

  async "a finish that was scanned before the team's card, or offline before the start, is asked about"(stage) {
    await stage.cluster.play(huntOf("held"));
    const [node] = stage.cluster.nodes;
    const [owls, foxes] = await Promise.all(["Owls", "Foxes"].map((name) => Player.join(node, "held", name)));
    const cardOf = async ({ path }) => `#t=${(await node.ask("PUT", `${path}/token`)).token}`;
    const scan = (hash) => page.evaluate((one) => (location.hash = one), hash);
    foxes.seq = 1000;
    assert.equal(await owls.claim({ code: "GO" }), "found");
    const context = await stage.profile({ serviceWorkers: "block" });
    const page = await visit(stage, context, "/play/held#c=HOME&finish=1");
    await page.waitForURL(/held$/);
    await page.reload();
    await page.getByLabel("Your name").waitFor();
    await scan(await cardOf(owls));
    await stillAsks(page, owls);

    page.once("dialog", (dialog) => dialog.accept());
    await scan(await cardOf(foxes));
    await stationOf(page, "Start").waitFor();
    await context.setOffline(true);
    await page.waitForFunction(() => !navigator.onLine);
    await scanFinish(page, "HOME");
    await text(page, "Finish already?").waitFor();
    assert.equal(await foxes.claim({ code: "GO" }), "found");
    await context.setOffline(false);
    await stopwatch(page).waitFor();
    await stillAsks(page, foxes);

    // Back leads to the question, after the last find.
    assert.equal(await foxes.claim({ code: "HILL" }), "found");
    await scanCard(page, "POND");
    await text(page, "Finish already?").waitFor({ state: "detached" });
    await eventually(page, page.locator(".score strong").getByText("150"));
    await page.goBack();
    await stillAsks(page, foxes);
  },

  async "a finish without a signal keeps its time, although the phone's clock is wrong"(stage) {
    await stage.cluster.play(huntOf("dark"));
    const context = await stage.profile({ reducedMotion: "reduce" });
    await context.clock.setSystemTime(Date.now() - 10 * MINUTE_MS);
    const page = await visit(stage, context, "/play/dark");
    await join(page, "Anna", "TENT");
    await scanStart(page, "GO");
    const anna = await asPlayer(stage, page, "dark");
    await startedAgo(anna, 40 * MINUTE_MS);
    await eventually(page, stopwatch(page).getByText(/^40:/));
    for (const file of ["play-timer.js", "play-result.js"])
      await waitUntil(file, () => isCached(page, `/pages/${file}`));
    await context.setOffline(true);
    await scanCard(page, "HILL");
    await waiting(page, 1);
    await page.reload();
    await waiting(page, 1);
    const beforeMs = Date.now();
    await finishWith(page, "HOME");
    const afterMs = Date.now();
    await page.getByText("Your finish is saved with its time.").waitFor();
    await check(stage, page, "timer-offline");
    const shown = await resultTime(page).textContent();
    await waitUntil("a later second", () => Date.now() > afterMs + 2000);
    await scanCard(page, "POND");
    await waiting(page, 3);
    assert.equal(await resultTime(page).textContent(), shown);

    await context.setOffline(false);
    await scoreIs(page, "1,100");
    await page.locator(".late").getByText("This came after your finish").waitFor();
    const { timer } = await anna.node.ask("GET", anna.path);
    // The offset is as exact as the request that measured it was fast.
    assert.ok(timer.finish_ms > beforeMs - 2000 && timer.finish_ms <= afterMs, `${timer.finish_ms - beforeMs} ms`);
    await page.locator(".score-details").waitFor();
    assert.equal(await resultTime(page).textContent(), shown);
  },

  async "a prize that has gone to others is not a station that is left at the finish"(stage) {
    const hunt = huntOf("gone");
    hunt.treasures[3].supply = 1;
    await stage.cluster.play(hunt);
    const rival = await Player.join(stage.cluster.nodes[0], "gone", "Bea");
    for (const code of ["GO", "POND"]) await rival.claim({ code });
    const { page } = await phoneIn(stage, "gone", "Anna", { serviceWorkers: "block" });
    await scanStart(page, "GO");
    await openTab(page);
    await eventually(page, rowOf(page, "Pond").getByText("All gone"));
    await scanFinish(page, "HOME");
    assert.match(await page.getByText(/ left\. After the finish/).textContent(), /^1 station is left/);
    await press(page, "Not yet");
    await scanCard(page, "HILL");
    await scoreIs(page, "100");
    await scanFinish(page, "HOME");
    await resultTime(page).waitFor();
  },

  async "a lent phone forgets each visitor, and warns of finds that it has not sent"(stage) {
    const { treasures } = huntOf("trail");
    await stage.cluster.play(huntOf("trail", { timer: { finish: "home" }, treasures: treasures.slice(1, 3) }));
    const context = await stage.profile({ serviceWorkers: "block" });
    const page = await visit(stage, context, "/play/trail#j=TENT&lend=1");
    await join(page, "Anna");
    await stationOf(page, "Hill").waitFor();
    await scanFinish(page, "HOME");
    await confirmFinish(page);
    await said(page, "This is the finish. Find a station first.");
    await scanCard(page, "HILL");
    await scoreIs(page, "100");
    await scanFinish(page, "HOME");
    await resultTime(page)
      .getByText(/^0:\d\d$/)
      .waitFor();
    assert.equal(await page.locator("main").count(), 1);
    const first = await storedMe(page, "trail");
    await nextVisitor(page);
    await page.reload();
    assert.equal(await page.getByLabel("Your name").inputValue(), "");
    const stored = await page.evaluate(() => JSON.stringify(localStorage));
    for (const trace of [first.player, first.key, "Anna", "home"]) assert.ok(!stored.includes(trace), stored);

    await join(page, "Bea");
    assert.notEqual((await storedMe(page, "trail")).player, first.player);
    await stationOf(page, "Hill").waitFor();
    await openTab(page, "More");
    await page.getByRole("button", { name: "Next visitor" }).waitFor();
    await context.setOffline(true);
    await scanCard(page, "HILL");
    await waiting(page, 1);
    await press(page, "Next visitor");
    await page.getByText("1 find has not been sent yet").waitFor();
    await check(stage, page, "timer-visitor");
    await press(page, "Forget player");
    await page.getByLabel("Your name").waitFor();
  },
};

export const longTests = {
  async "a find that waits on one phone counts although a team-mate has finished since"(stage) {
    await stage.cluster.play(huntOf("mates"));
    const { context, page } = await phoneIn(stage, "mates", "Owls");
    await scanStart(page, "GO");
    const mate = Object.assign(await asPlayer(stage, page, "mates"), { seq: 1000 });
    await stopwatch(page).waitFor();
    await context.setOffline(true);
    await scanCard(page, "HILL");
    await waiting(page, 1);
    for (const code of ["POND", "HOME"]) assert.equal(await mate.claim({ code }), "found");
    await context.setOffline(false);
    await page.locator(".figures .score").getByText("1,150").waitFor();
    assert.deepEqual(await scoreDetails(page), { Stations: "150", Finish: "+1,000", Penalty: "0" });

    // Below the best 1000, the player's page has a rank that ignores times.
    await text(page, "rank so far").waitFor();
    const listed = await mate.node.ask("GET", `${mate.path}?info=true&neighbours=5`);
    const neighbours = { ...listed.neighbours, rank: undefined, players: 1500, entries: [] };
    await context.route(
      (url) => url.pathname === mate.path,
      (route) => route.fulfill({ json: { ...listed, neighbours } }),
    );
    await openTab(page, "Ranking");
    await eventually(page, text(page, "Only the best 1,000 have a rank"));
    await mainButton(page).click();
    await resultTime(page).waitFor();
    assert.deepEqual([listed.rank, await text(page, "rank so far").count()], [1, 0]);
  },

  async "a find that is voided after the finish is named by its title"(stage) {
    const hunt = huntOf("voided");
    hunt.treasures[2].title = "Windmill";
    await stage.cluster.play(hunt);
    const { page } = await phoneIn(stage, "voided", "Anna");
    await scanStart(page, "GO");
    await scanCard(page, "HILL");
    await scoreIs(page, "100");
    const { node, path } = await asPlayer(stage, page, "voided");
    const { last_seq } = await node.ask("GET", `${path}?consistent=true`);
    await finishWith(page, "HOME");
    await node.ask("PUT", `${path}/actions/${last_seq}/void`, {});
    const note = page.getByText("The organiser has taken this find back");
    await eventually(page, note);
    assert.match(await note.textContent(), /Windmill/);
  },

  async "a guest's link skips the form only if it names a division, and the next visitor is a guest too"(stage) {
    const divisions = [
      { id: "a", title: "Adults" },
      { id: "c", title: "Children" },
    ];
    await stage.cluster.play(huntOf("guests", { divisions }));
    const context = await stage.profile({ reducedMotion: "reduce" });
    const page = await visit(stage, context, "/play/guests#j=TENT&guest=1&division=gone");
    assert.equal(await page.getByLabel("Division").inputValue(), "");
    await page.goto(`${page.url()}#j=TENT&guest=1&division=c&lend=1`);
    await stationOf(page, "Start").waitFor();
    const first = await asPlayer(stage, page, "guests");
    await openTab(page, "More");
    await press(page, "Next visitor");
    await press(page, "Forget player");
    await stationOf(page, "Start").waitFor();
    const second = await asPlayer(stage, page, "guests");
    assert.notEqual(second.id, first.id);
    for (const { node, path } of [first, second]) assert.equal((await node.ask("GET", path)).division, "c");
  },

  async "the editor's preview has the choice of a division, the clock, and stations that open"(stage) {
    const divisions = [
      { id: "a", title: "Adults" },
      { id: "c", title: "Children" },
    ];
    const byCard = { look: { teams: true }, join: { code: "TENT", closed: true } };
    const hunt = huntOf("draft", { divisions, opens_at: "2090-06-01T10:00:00Z", ...byCard });
    hunt.treasures[3].window = { from: "2090-06-01T10:20:00Z" };
    await stage.cluster.play(hunt);
    const page = await visitAdmin(stage, "/edit/draft/stations", { reducedMotion: "reduce" });
    await press(page, "Preview");
    const phone = page.frameLocator("iframe");
    const scanAt = async (id) => {
      await page.getByLabel("Pretend to stand at").selectOption(id);
      await page.locator(".preview-place button").click();
    };
    await phone.getByLabel("Division").selectOption("c");
    assert.deepEqual(await phone.locator("main h2").allTextContents(), ["Join the hunt"]);
    await press(phone, "Start");
    await stationOf(phone, "Start").waitFor();
    await scanAt("go");
    await stopwatch(phone).getByText(/^0:/).waitFor();
    await openTab(phone);
    await phone.getByText(/^Opens in (19|20):/).waitFor();
    await page.getByRole("button", { name: /^Skip to/ }).click();
    await stopwatch(phone)
      .getByText(/^(19|20):/)
      .waitFor();
    await rowOf(phone, "Pond").waitFor();
    for (const [id, score] of [
      ["hill", "100"],
      ["pond", "150"],
    ]) {
      await scanAt(id);
      await scoreIs(phone, score);
    }
    await scanAt("home");
    await resultTime(phone)
      .getByText(/^(19|20):/)
      .waitFor();
    await text(phone, "Rank 1 in Children").waitFor();
    await openDivision(phone, "c");
    await phone.locator(".standing", { hasText: "Rank 1 in Children" }).waitFor();
  },

  async "the lobby queues no start, a pause holds the clock, and the cut-off ends the play"(stage) {
    await stage.cluster.play(huntOf("cut", { lobby: true }));
    const { context, page } = await phoneIn(stage, "cut", "Anna");
    await inLobby(page, "Anna");
    await context.setOffline(true);
    await scanCard(page, "GO");
    await said(page, "Scan the start again when it has.");
    await stage.cluster.play(huntOf("cut"));
    await context.setOffline(false);
    await eventually(page, stationOf(page, "Start"));
    const anna = await asPlayer(stage, page, "cut");
    assert.equal((await anna.node.ask("GET", anna.path)).timer, undefined);

    await scanStart(page, "GO");
    await anna.node.ask("PUT", "/v1/hunts/cut/pause", {});
    await eventually(page, page.getByText("The hunt is paused."));
    const { paused_since_ms } = await anna.node.ask("GET", "/v1/hunts/cut/info");
    await anna.node.ask("PUT", `${anna.path}/timer`, { start_ms: paused_since_ms - 10 * MINUTE_MS });
    await waitUntil("two seconds of the pause", () => Date.now() > paused_since_ms + 2000);
    await eventually(page, stopwatch(page).getByText("10:00"));
    await anna.node.ask("DELETE", "/v1/hunts/cut/pause");
    await eventually(page, stopwatch(page).getByText(/^10:(?!00)/));

    await startedAgo(anna, 1.6 * HOUR_MS);
    await eventually(page, text(page, "Time is up"));
    await page.getByText("You did not reach the finish before the cut-off.").waitFor();
    await page.getByText("0/2").waitFor();
    await check(stage, page, "timer-cutoff");
    await scanFinish(page, "HOME");
    await said(page, "Your time had run out, so this does not count.");
  },

  async "a forgotten start loses no finds, and I am here asks before it finds the finish"(stage) {
    const hunt = huntOf("forgot", { plane: "geo" });
    hunt.treasures[1] = { id: "home", at: { lat: 52.5, lon: 13.4 }, radius: 30, shown: true, points: 1000 };
    hunt.treasures[3] = { id: "pond", title: "Pond", at: { lat: 52.6, lon: 13.4 }, radius: 30, points: 50 };
    await stage.cluster.play(hunt);
    const { page } = await phoneIn(stage, "forgot", "Anna");
    await stationOf(page, "Start").waitFor();
    await scanCard(page, "HILL");
    await page.getByText("You have missed the start").waitFor();
    await press(page, "OK");
    await scanCard(page, "GO");
    await said(page, "You have missed the start");
    await show(stationOf(page, "Pond"));
    await mainButton(page).click();
    await confirmFinish(page);
    await page.getByText("Without a start, you have no time.").waitFor();
    assert.deepEqual(
      await page
        .locator(".figures strong")
        .allTextContents()
        .then((all) => all.slice(0, 3)),
      ["–", "100", "1/2"],
    );

    const anna = await asPlayer(stage, page, "forgot");
    const { timer } = await anna.node.ask("GET", anna.path);
    await anna.node.ask("PUT", `${anna.path}/timer`, { start_ms: timer.finish_ms - 45 * MINUTE_MS });
    await poll(page);
    await resultTime(page).getByText("45:00").waitFor();
    await openTab(page);
    await rowOf(page, "Finish").getByText("+1,000").waitFor();
  },
};
