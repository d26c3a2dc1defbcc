/** A team's day on /play: cards, stations without a signal, verdicts, the result and the solutions. */
import assert from "node:assert/strict";
import { createHash, randomUUID } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";

import { runCairnctl } from "./harness/cairnctl.js";
import { waitUntil } from "./harness/nodes.js";
import {
  answer,
  choose,
  inLobby,
  mainButton,
  next,
  rowOf,
  saved,
  scan,
  scanByTyping,
  show,
  showResult,
  skip,
  stationOf,
} from "./harness/play_steps.js";
import { isCached } from "./harness/service_worker.js";
import {
  eventually,
  huntOf,
  open,
  openTab,
  phoneIn,
  poll,
  press,
  said,
  scoreIs,
  storedMe,
  visit,
  waiting,
} from "./harness/steps.js";

const PICTURES = new URL("../../configs/hunts/island/", import.meta.url);
const PICTURE = readFileSync(
  new URL(
    readdirSync(PICTURES)
      .filter((one) => one.endsWith(".webp"))
      .sort()[0],
    PICTURES,
  ),
);
const HASH = createHash("sha256").update(PICTURE).digest("hex");

const AFTER = "Oaks can live for a thousand years.";
const question = (id, title, text, key, more) => ({ id, title, question: text, answers: [key], points: 10, ...more });
const OAK = question("oak", "The old tree", "Which tree has acorns?", "oak", { tries: 3, after: AFTER });
const PLANETS = question("planets", "Planets", "Which is closest to the Sun?", "Mercury", {
  choices: ["Venus", "Mercury", "Mars"],
  tries: 1,
});
const GYM = question("gym", "The gym", "How many hoops are there?", "6", { skip: true });
const POND = question("pond", "The pond", "Who croaks here?", "frog", { tips: [{ text: "It is green.", cost: 2 }] });
const QUESTIONS = [OAK, PLANETS, GYM, POND];

const rally = (hunt, more) =>
  huntOf(hunt, { title: "School rally", plane: "geo", look: { teams: true }, treasures: QUESTIONS, ...more });
const now = () => new Date(Date.now() - 1).toISOString();

const addTeam = (stage, hunt, name) =>
  stage.cluster.nodes[0].ask("POST", `/v1/hunts/${hunt}/join`, { key: randomUUID(), name });

async function phoneOf(stage, hunt, { token }, { node = stage.cluster.nodes[0], ...options } = {}) {
  const context = await stage.profile(options);
  await context.addInitScript(() => (navigator.vibrate = () => (window.vibrated = true)));
  const page = await open(context, `${node.url}/play/${hunt}#t=${token}`);
  await page.locator(".treasure, .task:not(.waiting), .lobby").first().waitFor();
  return page;
}

/** Checks the page once its animations have ended. */
async function look(stage, page, name) {
  await page.evaluate(() => document.getAnimations().forEach((one) => one.finish()));
  await stage.picture(page, name);
  await stage.accessible(page);
  const tooWide = await page
    .locator("html, main, .notices, .dock")
    .evaluateAll((parts) => parts.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.tagName));
  assert.deepEqual(tooWide, [], `${name} is wider than the phone`);
}

/** Records the animations that the page starts. Resolves to a function that lists their names. */
async function recordMotion(page) {
  await page.evaluate(() => {
    window.motion = new Set();
    addEventListener("animationstart", ({ animationName }) => window.motion.add(animationName));
  });
  return () => page.evaluate(() => [...window.motion]);
}

const plays = (motion, ...names) =>
  waitUntil(
    `the animations ${names}`,
    async () => (await motion()).filter((one) => names.includes(one)).length === names.length,
  );

/** Whether nothing covers the element's centre, and it is on the screen. */
const isInSight = (locator) =>
  locator.evaluate((one) => {
    const { x, y, width, height } = one.getBoundingClientRect();
    return one.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });

/** Answers wrong, right, and wrong at the last try, and skips a station. `check` may await animations. */
async function playToTheEnd(page, check) {
  const [oak, planets, gym] = [OAK, PLANETS, GYM].map(({ title }) => stationOf(page, title));
  await answer(oak, "beech");
  await oak.locator("[aria-live]", { hasText: "Not quite. 2 tries left" }).waitFor();
  assert.deepEqual([await oak.locator(".struck").inputValue(), await oak.locator(".try.used").count()], ["beech", 1]);
  await check("wrong", "shake", "burst");
  await answer(oak, "Oak");
  await said(page, "Found: The old tree. 10 points!");
  await oak.getByText(AFTER).waitFor();
  for (const part of [oak.getByText(AFTER), page.locator(".score"), oak.getByRole("button", { name: "Next station" })])
    await waitUntil(`${part} in sight`, () => isInSight(part));
  assert.equal(await page.locator(".story").count(), 0, "the verdict has the text already");
  await check("right", "flood", "draw", "confetti", "bump");
  await next(oak);
  await waitUntil("one stone behind the team", async () => (await page.locator(".stone.is-solved").count()) === 1);
  await check("next", "walk");
  await choose(planets, "Venus");
  await said(page, "Planets: that was wrong, and no tries are left.");
  await planets.getByText("No tries are left.", { exact: true }).waitFor();
  assert.doesNotMatch(await page.locator("main").innerText(), /Mercury/);
  const bumps = await page.locator(".score strong").evaluate((one) => one.getAnimations().length);
  assert.deepEqual([bumps, await page.locator(".confetti").count()], [0, 0], "a wrong answer is not celebrated");
  await check("last");
  await next(planets);
  assert.equal(await page.locator(".story").count(), 0, "Next has dismissed the text after the find");
  await skip(gym);
  await stationOf(page, POND.title).waitFor();
}

/** The status with which a node answers the phone's request for its solutions. */
const askForSolutions = (page, hunt, { player, token }) =>
  page.evaluate(
    async ([path, token]) => (await (await import("/pages/cluster.js")).send(path, { token })).status,
    [`/v1/hunts/${hunt}/players/${player}/solutions`, token],
  );

export const tests = {
  async "verdicts, the result and the solutions come in their order, with and without motion, although a node dies"(
    stage,
  ) {
    const { cluster } = stage;
    const [home, , doomed] = cluster.nodes;
    await cluster.play(rally("day"));
    const teams = [];
    for (const name of ["Owls", "Foxes", "Bears", "Hares", "Wolves"]) teams.push(await addTeam(stage, "day", name));
    const owls = await phoneOf(stage, "day", teams[0], { reducedMotion: "no-preference", serviceWorkers: "block" });
    const foxes = await phoneOf(stage, "day", teams[1], { node: doomed });
    const [motion, stillness] = [await recordMotion(owls), await recordMotion(foxes)];
    await playToTheEnd(owls, async (name, ...moves) => {
      await plays(motion, ...moves);
      if (name !== "next") await look(stage, owls, `verdict-${name}`);
      // The next step must start its animations itself.
      await owls.evaluate(() => window.motion.clear());
    });
    await answer(stationOf(owls, POND.title), "frog");
    await scoreIs(owls, "20");
    for (const [at, { player }] of teams.slice(2).entries())
      await home.ask("PUT", `/v1/hunts/day/players/${player}/adjustments/bonus`, { points: 15 - 3 * at });
    await playToTheEnd(foxes, () => {});
    await waitUntil("the stored result's screen", () => isCached(foxes, "/pages/words/result-en.js"));
    await cluster.kill(doomed);
    try {
      const { instance } = await home.ask("GET", "/v1/hunts/day/info");
      const closes_at = now();
      await cluster.play(rally("day", { closes_at, frozen_at: closes_at, solutions: instance }));
      for (const page of [owls, foxes]) {
        await eventually(page, page.getByText("Eyes on the big screen!"));
        assert.doesNotMatch(await page.locator(".play").innerText(), /Rank|Leaderboard|Solutions|still count/i);
        await openTab(page);
        assert.deepEqual(await page.locator(".tabs button").allTextContents(), ["Stations", "More"]);
        await press(page, "Continue");
      }
      await scoreIs(owls, "20");
      assert.equal(await askForSolutions(owls, "day", teams[0]), 403);
      await look(stage, owls, "result-waiting");

      const revealedMs = Date.now();
      await cluster.play(rally("day", { closes_at }));
      const dueMs = await waitUntil("the final board", () =>
        poll(owls).then(async () => (await storedMe(owls, "day")).ending.due_ms),
      );
      assert.ok(dueMs >= revealedMs + 20000, `due ${dueMs - revealedMs} ms after the reveal`);
      assert.equal(await mainButton(owls).isEnabled(), false);
      await owls.evaluate((ms) => (Date.now = () => new Date().getTime() + ms), dueMs - Date.now() - 1000);
      await poll(owls);
      await owls.getByText("The result is ready.").waitFor();
      await look(stage, owls, "result-ready");
      await press(owls, "Show our result");
      await owls.locator("[aria-live]", { hasText: "Final result: Rank 1 of 5. 20 points" }).waitFor();
      await plays(motion, "flip");
      await scoreIs(owls, "20");
      await owls.locator(".medal.gold").waitFor();
      await look(stage, owls, "result-gold");
      await press(owls, "See the ranking");
      await owls.getByText("Owls (your team)").waitFor();

      const award = await showResult(foxes);
      assert.deepEqual(await award.locator("p").allTextContents(), ["1 of 4 solved", "Rank 4 of 5"]);
      await look(stage, foxes, "result-rosette");
      assert.equal(await foxes.getByRole("button", { name: "Solutions" }).count(), 0);
      assert.equal(await askForSolutions(foxes, "day", teams[1]), 403);
      await cluster.play(rally("day", { closes_at, solutions: instance }));
      await waitUntil("the release", async () => (await askForSolutions(foxes, "day", teams[1])) === 200);
      await eventually(foxes, foxes.getByRole("button", { name: "Solutions" }));
      await press(foxes, "Solutions");
      await foxes.locator(".solution").first().waitFor();
      const texts = (selector) => foxes.locator(`.solution ${selector}`).allTextContents();
      assert.deepEqual(await texts(".mark-line"), ["Solved", "Missed", "Skipped", "Missed"]);
      assert.deepEqual([await texts("strong"), await texts("s")], [["oak", "Mercury", "6", "frog"], ["Venus"]]);
      await look(stage, foxes, "solutions");
      const vibrated = (page) => page.evaluate(() => window.vibrated);
      assert.deepEqual([await stillness(), await vibrated(foxes), await vibrated(owls)], [[], undefined, true]);
      await foxes.context().setOffline(true);
      await foxes.reload();
      await foxes.getByText("1 of 4 solved").waitFor();

      // The release names the first run, so it does not hold for the second.
      await runCairnctl(cluster, home, "hunts", "rerun", "day", "--yes");
      await cluster.play(rally("day", { solutions: instance }));
      await eventually(owls, owls.getByRole("heading", { name: "Scan your card" }));
      const otters = await addTeam(stage, "day", "Otters");
      await owls.goto(`${home.url}/play/day#t=${otters.token}`);
      await rowOf(owls, OAK.title).waitFor();
      await cluster.play(rally("day", { closes_at: now(), solutions: instance }));
      await eventually(owls, owls.getByText("The result is ready.")); // at once, without a freeze
      await press(owls, "Show our result");
      await owls.getByText("0 of 4 solved").waitFor();
      assert.equal(await owls.getByRole("button", { name: "Solutions" }).count(), 0);
      assert.equal(await askForSolutions(owls, "day", otters), 403);
    } finally {
      await cluster.restart(doomed);
    }
  },

  async "a route that is loaded in advance is scanned and answered offline, and late answers are named"(stage) {
    const treasures = [
      { ...GYM, scan: "GYM4-K7QX", hint: "Behind the hall", picture: HASH, alt: "A court" },
      { ...POND, scan: "POND-W3HJ" },
      OAK,
    ];
    const team = await stage.cluster
      .play(rally("ahead", { treasures, lobby: true }))
      .then(() => addTeam(stage, "ahead", "Owls"));
    const route = { order: "rotate", ahead: 64, stations: ["oak", "gym", "pond"], starts: { [team.player]: "oak" } };
    const ahead = rally("ahead", { treasures, route, keep_answers: true });
    await stage.cluster.nodes[0].ask("PUT", `/v1/hunts/ahead/files/${HASH}`, PICTURE);
    const page = await phoneOf(stage, "ahead", team);
    await inLobby(page, "Owls");
    await page.waitForFunction(() => localStorage.getItem("cairn-play-ahead-page"));
    await scan(page, "pondw3hj");
    await said(page, "Its station is not open now");
    await page.reload(); // or a start within seconds of the scan would open that station
    await inLobby(page, "Owls");
    await page.getByRole("status").evaluate((region) => (window.region = region));
    await stage.cluster.play(ahead);
    const [oak, gym, pond] = [OAK, GYM, POND].map(({ title }) => stationOf(page, title));
    await eventually(page, oak);
    assert.deepEqual(await page.evaluate(() => [window.region.textContent, document.activeElement.tagName]), [
      "The hunt has started!",
      "H2",
    ]);
    await openTab(page);
    await eventually(page, page.getByText("Ready to play offline"));
    const rows = await page.locator(".treasure :is(.badge, b)").allTextContents();
    assert.deepEqual(rows, ["1", "The old tree", "2", "The gym", "3", "The pond"]);
    await look(stage, page, "ahead");

    await page.context().setOffline(true);
    await page.reload();
    await answer(oak, "oak");
    await said(page, "Answer saved.");
    await gym.getByText("Behind the hall").waitFor();
    await saved(oak);
    await show(gym);
    assert.doesNotMatch(await gym.innerHTML(), /hoops|<img|name="answer"/);
    await scanByTyping(gym, "GYM4");
    await gym.getByText("Incorrect code.").waitFor();
    await look(stage, page, "scan");
    await scanByTyping(gym, "gym4 k7qx");
    await gym.getByRole("button", { name: "Enlarge: A court" }).waitFor();
    await answer(gym, "6");
    await pond.waitFor();
    await answer(pond, "toad");
    await waiting(page, 3);
    await page.getByText("Everything is saved.").waitFor();
    assert.deepEqual(await page.locator(".dock button").allTextContents(), ["Stations"], "this hunt has no codes");
    await look(stage, page, "saved");

    await stage.cluster.play({ ...ahead, closes_at: now() });
    await page.context().setOffline(false);
    await page.getByText("Well played, Owls!").waitFor();
    await waitUntil("three late results", async () => (await page.locator(".late li").count()) === 3);
    await page.reload();
    await page.locator(".late").waitFor();
    assert.deepEqual(await page.locator(".late .subject").allTextContents(), [
      "The old tree oak ",
      "The gym 6 ",
      "The pond toad ",
    ]);
    await look(stage, page, "sent-later");
    await page.locator(".late li").first().getByText("Only the organiser can still count it.").waitFor();
    await stage.cluster.nodes[0].ask("PUT", `/v1/hunts/ahead/players/${team.player}/finds/oak`, {});
    await eventually(page, page.locator(".late").getByText("The organiser has counted The old tree as found."));
  },

  async "a team-mate's last try is no find, and a tip whose response was lost is shown"(stage) {
    await stage.cluster.play(rally("mates"));
    const team = await addTeam(stage, "mates", "Owls");
    const page = await phoneOf(stage, "mates", team, { serviceWorkers: "block" });
    const claim = (seq, action) =>
      stage.cluster.nodes[0].ask("POST", "/v1/hunts/mates/claims", {
        claims: [{ player: team.player, seq, time_ms: Date.now(), ...action }],
      });
    const [planets, pond] = [PLANETS, POND].map(({ title }) => stationOf(page, title));
    await page.route("**/players/**", (route) => route.abort());
    await claim(1, { treasure: "planets", answer: "Mars" });
    await choose(planets, "Mercury");
    await said(page, "Planets is already done.");
    await page.unrouteAll();
    await eventually(page, planets.locator("main").getByText("a team-mate has used the last try."));
    await next(planets);

    await page.route("**/claims", (route) => route.abort());
    await show(pond);
    await pond.getByRole("button", { name: "Show a tip" }).click();
    const [lost] = await Promise.all([page.waitForRequest("**/claims"), press(pond, "Show tip")]);
    await page.route("**/players/**", (route) => route.abort());
    await claim(0, lost.postDataJSON().claims[0]);
    await answer(pond, "frog");
    await saved(pond);
    await show(pond);
    await page.unrouteAll();
    await eventually(page, pond.getByText("Tip (−2 points): It is green."));
    await scoreIs(page, "8");
  },

  async "a kept team's card works in the next run, and an old card signs no phone out"(stage) {
    const [home] = stage.cluster.nodes;
    const closed = rally("kept", { join: { code: "TENT", closed: true }, treasures: [{ ...OAK, scan: "OAK4K7QX" }] });
    await stage.cluster.play(closed);
    const lost = await addTeam(stage, "kept", "Owls");
    const card = await home.ask("PUT", `/v1/hunts/kept/players/${lost.player}/token`);
    const [url, link] = [`${home.url}/play/kept`, `#t=${card.token}&e=${card.code}`];
    const page = await phoneOf(stage, "kept", { token: link.slice(3) }, { serviceWorkers: "block" });
    await scan(page, "OAK4K7QX");
    await answer(stationOf(page, OAK.title), "beech");
    await page.getByText("Not quite.").waitFor();
    await page.goto(`${url}#t=${lost.token}`);
    await said(page, "This card or link no longer works.");
    assert.equal((await storedMe(page, "kept")).token, card.token);

    await runCairnctl(stage.cluster, home, "hunts", "rerun", "kept", "--yes");
    await stage.cluster.play(closed);
    const { token } = await home.ask("POST", "/v1/hunts/kept/join", { token: card.token, name: "Owls" });
    await page.goto(url + link);
    await page.getByText("Scan the station's card").waitFor();
    await scan(page, "OAK4K7QX");
    await page.getByText("3 tries left").waitFor();
    assert.equal(await page.getByText("Not quite.").count(), 0);
    assert.equal((await storedMe(page, "kept")).token, token);
    const storage = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, location.href]));
    assert.ok(!storage.includes(card.code), storage);

    await page.context().setOffline(true);
    await page.goto(url + link);
    await page.waitForURL(url);
    assert.equal((await storedMe(page, "kept")).token, token);

    const other = await visit(stage, await stage.profile({ serviceWorkers: "block" }), `/play/kept#t=${card.token}`);
    await other.locator(".said.alarm").getByRole("status").getByText("This card or link no longer works.").waitFor();
    await other.getByRole("heading", { name: "Scan your card" }).waitFor();
    await look(stage, other, "scan-your-card");
  },

  async "a saved claim is marked or says how far it is, and the map moves no button"(stage) {
    const well = { id: "well", title: "Well", at: { lat: 52.5007, lon: 13.4 }, radius: 30, points: 5, shown: true };
    const bounds = [
      { lat: 52.499, lon: 13.398 },
      { lat: 52.502, lon: 13.402 },
    ];
    const [map, treasures] = [{ picture: HASH, bounds }, [{ ...well, after: AFTER }]];
    await stage.cluster.play(huntOf("walk", { plane: "geo", map, treasures }));
    await stage.cluster.nodes[0].ask("PUT", `/v1/hunts/walk/files/${HASH}`, PICTURE);
    const context = await stage.profile({ serviceWorkers: "block", reducedMotion: "no-preference" });
    const held = new Promise((resolve) => context.route("**/leaflet.js", resolve));
    const page = await visit(stage, context, `/play/walk#t=${(await addTeam(stage, "walk", "Anna")).token}`);
    const station = stationOf(page, "Well");
    const layout = () =>
      Promise.all([mainButton(page), page.locator("main > .figure")].map((one) => one.boundingBox()));
    await station.waitFor();
    const before = await layout();
    await (await held).continue();
    await page.locator(".map-pin").first().waitFor();
    assert.deepEqual(await layout(), before);

    await context.setOffline(true);
    await press(page, "I am here");
    await said(page, "You are still 78 m away from Well.");
    await waiting(page, 1);
    assert.deepEqual([await page.locator(".is-saved, .is-waiting").count(), await station.count()], [0, 1]);
    await context.setGeolocation({ latitude: 52.5007, longitude: 13.4, accuracy: 5 });
    await page.getByText("You have arrived.").waitFor();
    await press(page, "I am here");
    await waiting(page, 2);
    await saved(station);
    await show(station);
    await page.locator(".is-waiting .map-pin").waitFor();
    await look(stage, page, "saved-place");
    await context.setOffline(false);
    await station.locator(".confetti").first().waitFor({ state: "attached" });
    await waitUntil("the text after the find in sight", () => isInSight(station.getByText(AFTER)));
  },
};

export const longTests = {
  async "a phone says that the server has a problem, and sends its answer afterwards"(stage) {
    const { cluster } = stage;
    await cluster.play(huntOf("quorum", { plane: "geo", treasures: [OAK] }));
    const { page } = await phoneIn(stage, "quorum", "Anna");
    const others = cluster.nodes.slice(1);
    await stationOf(page, OAK.title).waitFor();
    for (const node of others) await cluster.kill(node);
    try {
      await answer(stationOf(page, OAK.title), "oak");
      await page.getByRole("alert").getByText("The server has a problem.").waitFor();
      await saved(stationOf(page, OAK.title));
      await show(stationOf(page, OAK.title));
    } finally {
      await Promise.all(others.map((node) => node.start(cluster.nodes[0].peer, node.peer)));
      await cluster.becomeWhole();
    }
    await eventually(page, page.getByText("Right!"));
    await eventually(page, page.locator(".play", { hasNotText: "The server has a problem." }));
  },

  async "a phone that is first opened after the end shows the third team's medal"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(rally("third"));
    const teams = await Promise.all(["Owls", "Bears", "Hares"].map((name) => addTeam(stage, "third", name)));
    for (const [at, { player }] of teams.entries())
      await home.ask("PUT", `/v1/hunts/third/players/${player}/adjustments/bonus`, { points: 15 - 3 * at });
    await stage.cluster.play(rally("third", { closes_at: now() }));
    const hares = await visit(stage, await stage.profile(), `/play/third#t=${teams[2].token}`);
    await hares.locator(".finish").waitFor();
    assert.equal(await (await showResult(hares)).locator(".medal").getAttribute("class"), "medal bronze");
  },
};
