/** Which view /play shows, and what may change it. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import { assertTaskVisible, LARGE, SMALL } from "./harness/layout.js";
import { waitUntil } from "./harness/nodes.js";
import { answer, choose, claimHere, mainButton, next, rowOf, show, stationOf } from "./harness/play_steps.js";
import { eventually, huntOf, openTab, phoneIn, Player, poll, press, said, scoreIs, visit } from "./harness/steps.js";

/** `north` and `east` metres from where the phones start. */
const near = (north, east) => ({ lat: 52.5 + north / 111195, lon: 13.4 + east / 67691 });
const place = (id, title, at) => ({ id, title, at, radius: 20, shown: true, points: 10 });
const question = (id, title, more) => ({ id, title, question: `What is ${id}?`, answers: [id], points: 10, ...more });
const teamHunt = (id, treasures, more) => huntOf(id, { plane: "geo", look: { teams: true }, treasures, ...more });
const heading = (page) => page.locator("main h2").textContent();
const hasFocus = (locator) =>
  waitUntil(`the focus on ${locator}`, () => locator.evaluate((one) => one === document.activeElement));

/** A rally whose teams begin at the stations in `starts`. Resolves to the teams, each with `token` and a back end's `claim`. */
async function startRally(stage, hunt, starts) {
  const [node] = stage.cluster.nodes;
  await stage.cluster.play({ ...hunt, lobby: true });
  const teams = [];
  for (const name of Object.keys(starts)) {
    const { player, token } = await node.ask("POST", `/v1/hunts/${hunt.hunt}/join`, { key: randomUUID(), name });
    teams.push(Object.assign(new Player(node, hunt.hunt, player), { token, start: starts[name] }));
  }
  const stations = hunt.treasures.map(({ id }) => id);
  const route = {
    order: "rotate",
    ahead: 64,
    stations,
    starts: Object.fromEntries(teams.map(({ id, start }) => [id, start])),
  };
  await stage.cluster.play({ ...hunt, route });
  return teams;
}

async function phoneOf(stage, { hunt, token }) {
  const context = await stage.profile({ serviceWorkers: "block" });
  const page = await visit(stage, context, `/play/${hunt}#t=${token}`);
  await eventually(page, page.locator(".task:not(.waiting), .lobby .main, .lobby + .dock .main"));
  return page;
}

/** Waits until the page has drawn the response to a new poll. */
async function afterPoll(page) {
  for (let round = 0; round < 2; round++)
    await Promise.all([page.waitForResponse(/\/players\/[^/]*\?info/), poll(page)]);
}

async function checkLongestTasks(stage, size) {
  const title = (word) => `${word} ${"Wandering on the long meadow ".repeat(7)}`.slice(0, 199) + ".";
  const treasures = [
    question("typed", title("Typed"), {
      hint: "Look at the sundial.",
      tries: 2,
      skip: true,
      tips: [{ text: "Up.", cost: 1 }],
    }),
    question("oak", title("Chosen"), { choices: ["ash", "oak", "elm", "fir"], tries: 1 }),
    { ...place("pond", title("Placed"), near(0, 200)), hint: "Follow the sound of water." },
    { id: "bug", title: title("Pictured"), hint: "Find an animal with six legs.", photo: true, points: 10 },
    { id: "box", title: title("Coded"), hint: "Under the roses.", code: "K7QXM2PLRA", points: 10 },
  ];
  const hunt = teamHunt("long", treasures, { title: title("Rally"), keep_answers: true, language: "de" });
  const [team] = await startRally(stage, hunt, { ["W".repeat(40)]: "typed" });
  const page = await phoneOf(stage, team);
  for (const { title } of treasures) {
    await show(stationOf(page, title));
    await page.locator(".dock .main:not([aria-disabled=true])").waitFor();
    await assertTaskVisible(page, size);
  }
  await mainButton(page).click();
  await hasFocus(page.getByRole("textbox"));
  await assertTaskVisible(page);
}

export const singleNode = true;

export const tests = {
  async "the arrow points to each team's own next station, and is absent if that has no place"(stage) {
    const treasures = [
      place("gate", "Gate", near(50, 0)),
      place("pond", "Pond", near(0, 200)),
      place("mill", "Mill", near(-300, 0)),
      question("time", "Time"),
    ];
    const teams = await startRally(stage, teamHunt("spread", treasures), { Owls: "pond", Foxes: "time" });
    const [owls, foxes] = await Promise.all(teams.map((team) => phoneOf(stage, team)));
    const way = async (page, text) => {
      await page.locator(".guide-way", { hasText: text }).waitFor();
      return [
        await heading(page),
        await page.locator(".arrow path").evaluate((arrow) => /rotate\((-?\d+)/.exec(arrow.style.transform)[1]),
      ];
    };
    assert.deepEqual(await way(owls, "200 m east"), ["1. Pond", "90"]);
    await owls.context().setGeolocation({ latitude: 52.5, longitude: near(0, 200).lon, accuracy: 5 });
    await claimHere(owls);
    await next(stationOf(owls, "Pond"));
    assert.deepEqual(await way(owls, "361 m south-west"), ["2. Mill", "214"]);

    assert.deepEqual([await heading(foxes), await foxes.locator(".guide, .map").count()], ["1. Time", 0]);
    // "I am here" finds any open place, and the route then goes on where it was.
    await show(stationOf(foxes, "Mill"));
    await foxes.context().setGeolocation({ latitude: near(50, 0).lat, longitude: 13.4, accuracy: 5 });
    await claimHere(foxes);
    await next(stationOf(foxes, "Gate"));
    assert.deepEqual(await way(foxes, "350 m south"), ["4. Mill", "180"]);
  },

  "every kind of task fits a small phone with the longest title and name, also with the keyboard open": (stage) =>
    checkLongestTasks(stage, SMALL),

  async "only a tap changes the view: not a team-mate's find, a pause, a late poll or a reload"(stage) {
    const [node] = stage.cluster.nodes;
    const treasures = ["one", "two", "three"].map((id) => question(id, `Station ${id}`));
    const hunt = teamHunt("steady", treasures, { look: { teams: true, welcome: "Stay together." } });
    const [team] = await startRally(stage, hunt, { Owls: "one" });
    const page = await phoneOf(stage, team);
    await page.getByText("Stay together.").waitFor(); // they came after the start
    await press(page, "Let's go");
    await hasFocus(page.getByRole("heading", { name: "1. Station one" }));

    const [one, two, three] = treasures.map(({ title }) => stationOf(page, title));
    await show(three);
    await three.getByRole("textbox").fill("thr");
    await team.claim({ treasure: "one", answer: "one" });
    await eventually(page, page.getByText("Your team found: Station one."));
    await node.ask("PUT", "/v1/hunts/steady/pause", {});
    await eventually(page, page.getByText("The hunt is paused."));
    await afterPoll(page);
    assert.equal(await three.getByRole("textbox").inputValue(), "thr");
    await node.ask("DELETE", "/v1/hunts/steady/pause");
    await waitUntil("the end of the pause", () =>
      poll(page).then(() => page.getByText("The hunt is paused.").isHidden()),
    );
    // The signal fails once while the result's style sheet loads. A later poll must repair that.
    let failures = 0;
    await page.route("**/play-finale.css", (route) => route.abort().then(() => failures++), { times: 1 });
    await page.reload();
    await three.getByRole("textbox").waitFor();
    await page.goBack();
    await rowOf(page, "Station one").getByText("+10").waitFor();
    assert.equal(page.url(), `${node.url}/play/steady`);
    await press(page, "Continue");
    await team.claim({ treasure: "three", answer: "three" });
    await eventually(page, three.getByText("Your team found this"));
    await next(three);

    // This response was made before the answer, and arrives after it.
    const held = new Promise((resolve) =>
      page.route(
        "**/players/*?info*",
        async (route) =>
          resolve([
            route,
            await route.fetch({ url: route.request().url().replace(node.host, "127.0.0.1"), ignoreHTTPSErrors: true }),
          ]),
        { times: 1 },
      ),
    );
    await poll(page);
    const [route, response] = await held;
    await answer(two, "two");
    await two.getByText("Right!").waitFor();
    await page.locator("main").evaluate((main) => (main.isTheVerdict = true));
    await route.fulfill({ response });
    await afterPoll(page);
    assert.equal(await page.locator("main").evaluate((main) => main.isTheVerdict), true, "the question came back");
    await next(two);
    await eventually(page, page.getByRole("heading", { name: "Well played, Owls!" }));
    assert.deepEqual([await one.count(), failures], [0, 1]);
  },

  async "a team sees the organiser's decisions, and a voided answer loses its verdict"(stage) {
    const [node] = stage.cluster.nodes;
    const treasures = [
      question("oak", "Tree", { choices: ["ash", "oak"] }),
      question("two", "Second"),
      question("three", "Third"),
    ];
    const [team] = await startRally(stage, teamHunt("judged", treasures), { Owls: "oak" });
    const page = await phoneOf(stage, team);
    const [tree, notices] = [stationOf(page, "Tree"), page.locator(".notices")];
    await choose(tree, "oak");
    await tree.getByText("Right!").waitFor();
    const { last_seq } = await node.ask("GET", `${team.path}?consistent=true`);
    await node.ask("PUT", `${team.path}/actions/${last_seq}/void`, {
      reason: "The <b>key</b> was wrong.",
      show_reason: true,
    });
    await eventually(page, tree.locator("main .note", { hasText: "The organiser has taken this find back" }));
    await tree.getByText("The <b>key</b> was wrong.").waitFor();
    await scoreIs(page, "0");
    assert.deepEqual([await page.getByText("Right!").count(), await tree.getByRole("radio").count()], [0, 2]);

    await node.ask("PUT", `${team.path}/adjustments/kind`, {
      points: 7,
      reason: "For helping the Foxes.",
      show_reason: true,
    });
    await node.ask("PUT", `${team.path}/adjustments/loud`, { points: -2, reason: "A private note." });
    await node.ask("PUT", `${team.path}/finds/three`, { reason: "The sign was missing.", show_reason: true });
    await eventually(page, notices.getByText("Third: The organiser has counted this as found"));
    await stage.accessible(page);
    for (const text of ["The sign was missing.", "−2 from the organiser", "For helping the Foxes."]) {
      await notices.getByText(text).waitFor();
      await press(notices, "OK");
    }
    await page.reload();
    await afterPoll(page);
    assert.deepEqual([await notices.getByRole("button").count(), await heading(page)], [0, "1. Tree"]);
    await openTab(page);
    await page.getByText("+7 bonus from the organiser").waitFor();
    await rowOf(page, "Third").getByText("counted by the organiser").waitFor();
    assert.doesNotMatch(await page.content(), /private note/);
  },

  async "a tab that the phone has discarded during play comes back with the result"(stage) {
    const hunt = teamHunt("pocket", [question("one", "First")], {
      closes_at: new Date(Date.now() + 600000).toISOString(),
    });
    await stage.cluster.play(hunt);
    const { token } = await stage.cluster.nodes[0].ask("POST", "/v1/hunts/pocket/join", {
      key: randomUUID(),
      name: "Owls",
    });
    const page = await phoneOf(stage, { hunt: "pocket", token });
    await stationOf(page, "First").waitFor();
    // The page starts again ten minutes later, with its history and what it had stored.
    await page.addInitScript(() => (Date.now = () => new Date().getTime() + 601000));
    await page.route("**/v1/**", () => {});
    await page.reload();
    await page.getByRole("heading", { name: "Well played, Owls!" }).waitFor();
  },

  async "hidden places share one screen and list their clues 50 at a time, and free order suggests the nearest"(stage) {
    const hidden = Array.from({ length: 120 }, (_, at) => ({
      id: `t${at}`,
      title: `Pump ${at}`,
      at: near(100 * at, 0),
      radius: 20,
      points: 5,
    }));
    const free = [question("quiz", "Quiz"), place("far", "Far", near(400, 0)), place("close", "Close", near(90, 0))];
    await Promise.all([
      stage.cluster.play(teamHunt("corners", hidden, { look: {} })),
      stage.cluster.play(teamHunt("free", free, { look: {} })),
    ]);
    const { context, page } = await phoneIn(stage, "corners", "Anna", { serviceWorkers: "block", viewport: SMALL });
    await page.getByRole("heading", { name: "Find a hidden place" }).waitFor();
    await claimHere(page);
    await next(stationOf(page, "Pump 0"));
    await page.getByText("Latest: Pump 0, +5").waitFor();
    assert.match(await page.locator(".tally").innerText(), /^1\s+of 120 found/);
    await assertTaskVisible(page);
    await stage.accessible(page);
    await claimHere(page);
    await said(page, "You already have this one.");
    await press(page, "See 119 clues");
    const rows = page.locator(".treasure");
    const lengths = [await rows.count()];
    for (const rest of [69, 19]) {
      await press(page, `Show more (${rest})`);
      await page.getByText(`Show more (${rest})`).waitFor({ state: "detached" });
      lengths.push(await rows.count());
    }
    assert.deepEqual(lengths, [50, 100, 119]);
    await press(page, "Continue");
    await page.getByRole("heading", { name: "Find a hidden place" }).waitFor();

    const { token } = await stage.cluster.nodes[0].ask("POST", "/v1/hunts/free/join", {
      key: randomUUID(),
      name: "Anna",
    });
    const chooser = await visit(stage, context, `/play/free#t=${token}`);
    await chooser.locator(".is-next", { hasText: "90 m" }).waitFor();
    await press(chooser, "Close");
    await chooser.locator(".guide-way", { hasText: "90 m north" }).waitFor();
  },
};

export const longTests = {
  "every kind of task fits a large phone too": (stage) => checkLongestTasks(stage, LARGE),
};
