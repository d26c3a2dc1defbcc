/** Rescuing a game from the organiser's phone: Start now, wrong answers, grants, removing a team, and the workbook. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join as joinPath } from "node:path";

import { assertSameExport, codeHunt, Crowd, downloadWorkbook, fits, phoneAt } from "./harness/finale_steps.js";
import { waitUntil } from "./harness/nodes.js";
import { answer, inLobby, rowOf, skip, stationOf } from "./harness/play_steps.js";
import { ON_PHONE, sharedOrganiser } from "./harness/shared_tabs.js";
import {
  eventually,
  goTo,
  idOf,
  inviteOrganiser,
  Player,
  press,
  said,
  visitAdmin,
  pressFolded,
} from "./harness/steps.js";

/** Ids such as the editor generates. */
const [BASTILLE, ZOO] = ["kjjdc499", "g9pgxhwx"];
const HOUR = 3_600_000;

const range = (length) => [...Array(length).keys()];
const reportOf = (page, title) => page.locator(".by-station > li", { has: page.getByRole("heading", { name: title }) });
const confirm = (page, name) => press(page.getByRole("dialog"), name);
const question = (id, title, answers, more) => ({ id, title, question: `${title}?`, answers, points: 10, ...more });
const pageOf = (team) => team.node.ask("GET", `${team.path}?consistent=true`);

const rallyOf = (hunt, treasures, more) => ({
  ...{ hunt, title: "Class 5b rally", plane: "flat", look: { teams: true }, keep_answers: true, treasures },
  join: { code: "TENT", max: 40 },
  ...more,
});

const PHONE = { ...ON_PHONE, timezoneId: "UTC" };

const organiserAt = async (stage, hunt, section) =>
  sharedOrganiser(stage, await inviteOrganiser(stage, hunt), { route: `/hunt/${hunt}/${section}`, ...PHONE });

async function look(stage, page, name) {
  assert.ok(await fits(page), name);
  await stage.accessible(page);
  await stage.picture(page, `rescue-${name}`, { fullPage: !name.includes("dialog") });
}

async function awaitVersion(node, hunt) {
  const { active_from_epoch } = await node.ask("GET", `/v1/hunts/${hunt}/info`);
  await waitUntil("the version", async () => Number((await node.ask("GET", "/v1/cluster")).epoch) >= active_from_epoch);
}

/** Whether a file in a node's data directory has the text. The log is not compressed. */
function isOnDisk({ folder, name }, text) {
  const files = readdirSync(joinPath(folder, name), { recursive: true, withFileTypes: true });
  try {
    return files.some((file) => file.isFile() && readFileSync(joinPath(file.parentPath, file.name)).includes(text));
  } catch (error) {
    if (error.code !== "ENOENT") throw error;
    return isOnDisk({ folder, name }, text);
  }
}

/** A team whose phone has scanned its card at the node, and notes when its first station appears. */
async function teamInLobby(stage, node, hunt, name) {
  const { player, token } = await node.ask("POST", `/v1/hunts/${hunt}/join`, { key: randomUUID(), name });
  const page = await (await stage.profile({ serviceWorkers: "block" })).newPage();
  await page.goto(`${node.url}/play/${hunt}#t=${token}`);
  await inLobby(page, name);
  await page.evaluate(() => {
    const note = () => document.querySelector(".treasure") && (window.openedAt ??= Date.now());
    new MutationObserver(note).observe(document.body, { subtree: true, childList: true });
  });
  return Object.assign(new Player(node, hunt, player), { page });
}

async function startFromLobby(stage, organiser, teams) {
  await organiser.locator(".dock").getByText("in the lobby").waitFor();
  await look(stage, organiser, "lobby");
  await press(organiser, "Start now");
  await confirm(organiser, "Start now");
  await organiser
    .getByRole("timer")
    .getByText(/starts in 0:0\d/)
    .waitFor();
  for (const { page } of teams) await rowOf(page, "Bastille").waitFor();
  const times = await Promise.all(teams.map(({ page }) => page.evaluate(() => window.openedAt)));
  assert.ok(Math.max(...times) - Math.min(...times) <= 2000, `${times}`);
  await organiser.locator(".dock").getByText("open", { exact: true }).waitFor();
}

async function answerWrongly({ page }, title, text) {
  await answer(stationOf(page, title), text);
  await stationOf(page, title).getByText("Not quite.").waitFor();
}

/** Resolves once the erased answer is off the list. */
async function playRescue(stage, hunt) {
  const { nodes } = stage.cluster;
  const treasures = [
    question(BASTILLE, "Bastille", ["1798"], { match: "auto", skip: true }),
    question(ZOO, "Zoo", ["okapi"], { match: "auto" }),
  ];
  await stage.cluster.play(rallyOf(hunt, treasures, { lobby: true }));
  const teams = await Promise.all(["007", "=Owls"].map((name, at) => teamInLobby(stage, nodes[at + 1], hunt, name)));
  const [, skipping] = teams;
  const third = await Player.join(nodes[0], hunt, "Foxes");
  const organiser = await organiserAt(stage, hunt, "progress");
  await startFromLobby(stage, organiser, teams);

  for (const team of teams) await answerWrongly(team, "Bastille", "1789");
  await skip(stationOf(skipping.page, "Bastille"));
  assert.equal(await third.claim({ treasure: ZOO, answer: "zebra" }), "nothing");
  await organiser.getByRole("link", { name: "By station" }).click();
  const bastille = reportOf(organiser, "Bastille");
  await bastille.getByText("0 found · 1 skipped").waitFor();
  await bastille.getByText("×2").waitFor();
  await reportOf(organiser, "Zoo").getByText("zebra").waitFor();
  await look(stage, organiser, "by-station");
  await press(organiser, "Accept this answer: 1789");
  await stage.picture(organiser, "rescue-accept-dialog");
  await confirm(organiser, "Accept this answer");
  await said(organiser, "2 finds counted.");
  for (const { page } of teams) await eventually(page, page.locator(".score strong", { hasText: "10" }));
  await awaitVersion(nodes[0], hunt);
  assert.equal(await third.claim({ treasure: BASTILLE, answer: "1789" }), "found");
  for (const team of [...teams, third]) assert.equal((await pageOf(team)).score, "10");
  await bastille.getByText("3 found", { exact: true }).waitFor();
  assert.deepEqual(await bastille.getByRole("button").allTextContents(), ["Replace the solution"]);

  await waitUntil("the answer on every disk", () => nodes.every((node) => isOnDisk(node, "zebra")));
  await reportOf(organiser, "Zoo").getByRole("link", { name: "Foxes" }).click();
  await pressFolded(organiser, "Erase…");
  await confirm(organiser, "Erase");
  await organiser.locator(".standings").getByText("Erased player").waitFor();
  await organiser.getByRole("link", { name: "By station" }).click();
  await bastille.getByText("×2").waitFor();
  assert.equal(await organiser.getByText("zebra").count(), 0);

  // Two exports are equal only once the board has the last find, and the erased team under its new id.
  for (const node of nodes)
    await waitUntil("three ranks", async () => {
      const { players } = await node.ask("GET", `/v1/hunts/${hunt}/players`);
      return `${players.map(({ rank, score }) => `${rank}:${score}`).sort()}` === "1:10,2:10,3:10";
    });
  await goTo(organiser, `/hunt/${hunt}/export`);
  const sheets = await downloadWorkbook(organiser, hunt);
  await stage.picture(organiser, "rescue-export", { fullPage: true });
  assert.deepEqual(sheets.Stations[0], ["Team", "Total", "Bastille", "Zoo"]);
  const rowsOf = (name, columns) => sheets[name].slice(1).map((row) => row.slice(0, columns));
  assert.deepEqual(
    rowsOf("Stations").sort(),
    ["007", "=Owls", "Erased player"].map((name) => [name, 10, 10]),
  );
  assert.deepEqual(
    rowsOf("Wrong answers", 3),
    ["007", "=Owls"].map((name) => [name, "Bastille", "1789"]),
  );
  assert.doesNotMatch(JSON.stringify(sheets), new RegExp(`${BASTILLE}|${ZOO}|[0-9a-f]{8}|zebra|Foxes`, "i"));
  const { finds } = await assertSameExport(stage, organiser, hunt);
  assert.deepEqual(finds.match(/"(found|skipped|granted)"/g), ['"skipped"', '"granted"', '"granted"', '"found"']);
}

/** Accepts a wrong answer under By station, and waits for the dialog to close. */
async function accept(page, label, text, check = async () => {}) {
  await press(page, `${label}: ${text}`);
  await check(page.getByRole("dialog"));
  await confirm(page, label);
  await page.getByRole("dialog").waitFor({ state: "detached" });
}

async function assertDockFits(stage, page, language) {
  const [width, height] = await page.locator(".dock .controls").evaluate((bar) => [bar.scrollWidth, bar.scrollHeight]);
  assert.ok(width <= 360 && height <= 80, `${language}: ${width} by ${height}`);
  await stage.picture(page, `rescue-dock-${language}`);
}

export const tests = {
  "teams start together, a typo in the key is put right, and an erased answer is gone": (stage) =>
    playRescue(stage, "rescue"),

  async "accepting an answer credits every answer that becomes right, and the workbook counts the last try"(stage) {
    const [home] = stage.cluster.nodes;
    const steps = question(ZOO, "Steps", ["12"], { match: "auto", tolerance: 1, tries: 2 });
    await stage.cluster.play(rallyOf("widened", [steps]));
    const typed = { Foxes: ["15"], Owls: ["15."], Hares: ["16", "14,5"], Wrens: ["17", "18"] };
    const teams = [];
    for (const [name, texts] of Object.entries(typed)) {
      teams.push(await Player.join(home, "widened", name));
      for (const text of texts) await teams.at(-1).claim({ treasure: ZOO, answer: text });
    }
    // Moles' answer has been accepted earlier, and their find voided since.
    const moles = await Player.join(home, "widened", "Moles");
    await moles.claim({ treasure: ZOO, answer: "30" });
    await stage.cluster.play(rallyOf("widened", [{ ...steps, answers: ["12", "30"] }]));
    const { seq } = await home.ask("PUT", `${moles.path}/finds/${ZOO}`, {});
    await home.ask("PUT", `${moles.path}/actions/${seq}/void`, {});
    const page = await organiserAt(stage, "widened", "stations");
    const station = reportOf(page, "Steps");
    await station.getByText("2 out of tries").waitFor();
    await station.locator("li", { hasText: "×2" }).getByText("Foxes, Owls").waitFor();
    await press(page, "Accept this answer: 15");
    await page.getByText("every number from 14 to 16 becomes right").waitFor();
    await page.getByText("This affects 3 teams or players.").waitFor();
    await look(stage, page, "tolerance-dialog");
    await page.route("**/finds/*", (route) => route.abort());
    await confirm(page, "Accept this answer");
    await page.getByRole("dialog").getByText("Request failed").waitFor();
    await page.unrouteAll();
    await confirm(page, "Accept this answer");
    await said(page, "finds counted.");
    assert.equal((await pageOf(moles)).score, "0");
    await said(page, "3 finds counted.");
    assert.deepEqual(await Promise.all(teams.map(async (team) => (await pageOf(team)).score)), ["10", "10", "10", "0"]);
    await station.locator("li", { hasText: "14,5" }).getByText("accepted").waitFor();
    assert.equal(
      await station.getByRole("button", { name: "Accept" }).count(),
      2,
      "only 17 and 18 can still be accepted",
    );

    await goTo(page, "/hunt/widened/export");
    const [head, ...rows] = (await downloadWorkbook(page, "widened")).Ranking;
    const tries = Object.fromEntries(rows.map((row) => [row[0], row[head.indexOf("Wrong tries")]]));
    assert.deepEqual(tries, { Foxes: 1, Owls: 1, Hares: 2, Wrens: 2, Moles: 1 });
  },

  async "a team is moved on, a removed station keeps its name, and a team that was a mistake is removed"(stage) {
    const [home] = stage.cluster.nodes;
    const treasures = [
      question(BASTILLE, "Statue", ["1798"]),
      question(ZOO, "Zoo", ["okapi"]),
      question("end", "End", ["x"]),
    ];
    const route = { order: "rotate", stations: [BASTILLE, ZOO], last: "end" };
    const hunt = rallyOf("moved", treasures, { route, keep_answers: undefined });
    await stage.cluster.play(hunt);
    const [foxes, typo] = await Promise.all(["Foxes", "Foxse"].map((name) => Player.join(home, "moved", name)));
    route.starts = { [foxes.id]: BASTILLE, [typo.id]: ZOO };
    await home.ask("PUT", "/v1/hunts/moved", hunt);
    const page = await organiserAt(stage, "moved", "stations");
    await press(page, "Keep wrong answers");
    await said(page, "Wrong answers will be listed");
    await awaitVersion(home, "moved");
    await foxes.claim({ treasure: BASTILLE, answer: "1789" });

    await goTo(page, `/hunt/moved/${foxes.id}`);
    await page.locator(".sought").getByText("Wrong answers: 1789").waitFor();
    await press(page, "Skip for this team: Statue");
    await page.getByRole("dialog").getByLabel("Message to the team").fill("roadworks");
    await look(stage, page, "skip-dialog");
    await confirm(page, "Skip for this team");
    await page
      .getByRole("region", { name: "Corrections" })
      .getByText("skipped Statue (roadworks) shown to the team")
      .waitFor();
    assert.equal((await pageOf(foxes)).decisions[0].reason, "roadworks");
    await page.getByText("0 points · 0 of 3 found, 1 skipped").waitFor();
    await page.getByText("Hidden or later stations (1)").click();
    await page.getByRole("button", { name: "Count as found: End" }).waitFor();
    await look(stage, page, "team");
    for (const title of ["Zoo", "Statue"]) {
      await accept(page, "Count as found", title);
      await said(page, `${title} counts as found: 10 points.`);
    }
    await page.getByRole("region", { name: "Corrections" }).getByText("was credited with Statue").waitFor();
    assert.equal((await pageOf(foxes)).score, "20");

    await goTo(page, `/hunt/moved/${typo.id}`);
    await page.getByRole("heading", { name: "Foxse" }).waitFor();
    await page.getByRole("button", { name: "Ban…" }).waitFor();
    assert.doesNotMatch(await page.innerText("main"), new RegExp(`Erase|Remove|${typo.id}`));
    await pressFolded(page, "Remove team…");
    await look(stage, page, "remove-dialog");
    await confirm(page, "Remove team");
    await page.getByRole("heading", { name: "Teams 1", exact: true }).waitFor();
    await waitUntil("one row", async () => (await page.locator(".standings a").allTextContents()).join() === "Foxes");
    assert.deepEqual((await home.ask("GET", "/v1/hunts/moved")).route.starts, { [foxes.id]: BASTILLE });
    assert.equal((await pageOf(typo)).name, undefined);
    await page.locator(".events li", { hasText: "banned (removed)" }).getByText("Erased player").waitFor();
    for (const hidden of [page.getByRole("searchbox"), page.getByRole("button", { name: "Ban by join time" })])
      assert.equal(await hidden.count(), 0);
    await look(stage, page, "progress");

    const retired = [{ id: BASTILLE, title: "Statue" }];
    await home.ask("PUT", "/v1/hunts/moved", rallyOf("moved", treasures.slice(1), { retired }));
    await goTo(page, "/hunt/moved/stations");
    await reportOf(page, "Statue removed").getByText("1 found").waitFor();
    await goTo(page, `/hunt/moved/${foxes.id}`);
    await page.getByRole("button", { name: "Void find: Statue" }).waitFor();
    await goTo(page, "/hunt/moved/winners");
    await page.getByRole("region", { name: "Ranking" }).getByText("20 points").waitFor();
    assert.equal(await page.locator(".standings .emblem").getAttribute("data-animal"), "fox");
    await look(stage, page, "ranking");
  },

  async "a later start is brought forward by the cluster's clock, and the next run waits in the lobby again"(stage) {
    const [home] = stage.cluster.nodes;
    const stored = () => home.ask("GET", "/v1/hunts/late");
    const hunt = rallyOf("late", [question(ZOO, "Zoo", ["okapi"])]);
    await home.ask("PUT", "/v1/hunts/late", { ...hunt, lobby: true });
    const [opens_at, closes_at] = [25, 27].map((hours) => new Date(Date.now() + hours * HOUR).toISOString());
    await home.ask("PUT", "/v1/hunts/late", { ...hunt, opens_at, closes_at });
    const page = await stage.sharedTabs.take(stage, PHONE);
    await page.evaluate(() => (Date.now = () => new Date().getTime() - 600_000));
    await organiserAt(stage, "late", "reveal");
    await page
      .locator(".dock")
      .getByText(new RegExp(`^starts .*${opens_at.slice(11, 16)}$`))
      .waitFor();
    await assertDockFits(stage, page, "English");
    await stage.accessible(page);
    await press(page, "Start now");
    await page.getByLabel("Move the end").check();
    await look(stage, page, "start-dialog");
    const before = Date.now();
    await confirm(page, "Start now");
    await said(page, "The countdown has begun.");
    const [opens, closes] = await stored().then((file) => [file.opens_at, file.closes_at].map(Date.parse));
    assert.ok(opens > before + 2000 && opens < Date.now() + 8000, `${opens - before}`);
    assert.equal(closes - opens, Date.parse(closes_at) - Date.parse(opens_at));

    // The page only estimates the cluster's clock, and Run again is refused during a rollout.
    const ended = new Date(Date.now() - 5000).toISOString();
    await home.ask("PUT", "/v1/hunts/late", { ...hunt, closes_at: ended, late_ms: 1000, frozen_at: ended });
    await awaitVersion(home, "late");
    await goTo(page, "/hunt/late/export");
    await press(page, "Run again…");
    assert.ok(await page.getByLabel("wait in a lobby").isChecked());
    await page.getByLabel("Delete the teams").check();
    await page.getByLabel("I have downloaded the results").check();
    await look(stage, page, "run-again-dialog");
    await confirm(page, "Run again");
    await said(page, "waits for Start now");
    const file = await stored();
    assert.deepEqual([file.lobby, file.closes_at, file.frozen_at], [true, undefined, undefined]);
    await page.locator(".dock").getByText("in the lobby").waitFor();
    await page.evaluate(() => (Date.now = () => new Date().getTime()));
  },
};

export const longTests = {
  async "after the purge, an erased team's answer is in no data directory"(stage) {
    await playRescue(stage, "purged");
    for (const node of stage.cluster.nodes)
      await waitUntil(`the purge on ${node.name}`, () => !isOnDisk(node, "zebra"));
  },

  async "a class of 30 gets its points once although a request fails, whatever the kind of question"(stage) {
    const [home] = stage.cluster.nodes;
    const choices = ["Yes", `No, ${"not at all, ".repeat(8)}never`];
    const treasures = [
      question("plant", "Plant", ["thornes"], { tries: 1 }),
      question("vote", "Vote", ["Yes"], { choices }),
      question("full", "Full", [..."abcdefgh"]),
      question("cup", "Cup", ["gold"], { supply: 1 }),
    ];
    await stage.cluster.play(rallyOf("class", treasures));
    const teams = await Promise.all(range(30).map((i) => Player.join(home, "class", `Team ${i}`)));
    await Promise.all(teams.map((team, i) => team.claim({ treasure: "plant", answer: i % 2 ? "Thorns" : "thorns" })));
    const [first] = teams;
    const essay = "<b>word</b> ".repeat(10);
    const given = [["vote", choices[1]], ["cup", "silver"], ["full", essay], ...range(6).map((i) => ["full", `z${i}`])];
    for (const [treasure, text] of given) await first.claim({ treasure, answer: text });
    const page = await phoneAt(stage, await inviteOrganiser(stage, "class", 40), "/hunt/class/stations");
    await reportOf(page, "Plant").getByText("0 found · 30 out of tries").waitFor();
    await press(page, "Show more answers (2 left)");
    await look(stage, page, "class");

    await page.route(`**${teams[7].path}/finds/plant`, (route) => route.abort());
    await page.getByRole("button", { name: /^Accept this answer: thorns/i }).click();
    await confirm(page, "Accept this answer");
    await page.getByRole("dialog").getByText("Request failed").waitFor();
    await page.unrouteAll();
    await confirm(page, "Accept this answer");
    await reportOf(page, "Plant").getByText("30 found", { exact: true }).waitFor();
    for (const team of teams) assert.equal((await pageOf(team)).score, "10");

    await press(page, `Replace the solution: ${choices[1]}`);
    await page.getByRole("radio", { name: "Accept this answer Still right as well: Yes" }).check();
    await confirm(page, "Accept this answer");
    await page.getByRole("dialog").waitFor({ state: "detached" });
    await accept(page, "Accept this answer", "silver", (dialog) =>
      dialog.getByText("send this answer again").waitFor(),
    );
    await accept(page, "Count as found", "z5", (dialog) => dialog.getByText("has 8 answers already").waitFor());
    const file = await home.ask("GET", "/v1/hunts/class");
    assert.deepEqual(
      file.treasures.map(({ answers }) => answers.join().toLowerCase()),
      ["thornes,thorns", choices.join().toLowerCase(), "a,b,c,d,e,f,g,h", "gold,silver"],
    );
    const { score, won } = await pageOf(first);
    assert.deepEqual([file.version, score, won], [4, "30", []]);
  },

  async "By station reads the first 5000 wrong answers, and lists their station first"(stage) {
    const [home] = stage.cluster.nodes;
    const treasures = range(21).map((i) => question(`s${i}`, `Riddle ${i}`, ["right"]));
    await stage.cluster.play(rallyOf("flood", treasures, { join: undefined }));
    for (const seq of range(8)) {
      const claim = (i) => ({
        player: idOf(i + 1),
        seq: seq + 1,
        time_ms: Date.now(),
        treasure: "s20",
        answer: `${seq}`,
      });
      await waitUntil("judged claims", async () => {
        const { results } = await home.ask("POST", "/v1/hunts/flood/claims", { claims: range(626).map(claim) });
        return results.every((one) => one.outcome === "nothing");
      });
    }
    const page = await visitAdmin(stage, "/hunt/flood/stations");
    await page.getByText("Only the first 5,000 wrong answers are listed.").waitFor();
    assert.equal(await page.locator(".by-station h3").first().innerText(), "Riddle 20");
    await press(page, "Show more answers (3 left)");
    const counts = await page.getByText(/^×\d+$/).allTextContents();
    assert.equal(
      counts.reduce((sum, text) => sum + Number(text.slice(1)), 0),
      5000,
    );
  },

  async "By station warns once a hunt can keep no more wrong answers"(stage) {
    const [home] = stage.cluster.nodes;
    const treasures = range(264).map((i) => question(`s${i}`, `Riddle ${i}`, ["right"]));
    await stage.cluster.play(rallyOf("hoard", treasures, { join: undefined }));
    // A range with one player keeps 2112: eight for each question.
    for (const batch of range(132)) {
      const claims = range(16).map((i) => ({
        player: idOf(1),
        seq: 16 * batch + i + 1,
        time_ms: Date.now(),
        treasure: `s${2 * batch + (i >> 3)}`,
        answer: `${i}`,
      }));
      await waitUntil("judged claims", async () => {
        const { results } = await home.ask("POST", "/v1/hunts/hoard/claims", { claims });
        return results.every((one) => one.outcome === "nothing");
      });
    }
    const page = await visitAdmin(stage, "/hunt/hoard/stations");
    await page.getByText("The storage for wrong answers is full").waitFor();
  },

  async "a workbook holds 100 000 finds, and beyond them the CSV files are offered"(stage) {
    const [home] = stage.cluster.nodes;
    const treasures = range(50).map((i) => ({ id: `s${i}`, points: 1 }));
    await stage.cluster.play(codeHunt("huge", treasures, { join: undefined }));
    const crowd = new Crowd(home, "huge");
    const players = await crowd.add(Array(2000).fill(""));
    for (const { id } of treasures) await crowd.find(players, id);
    const awaitBoard = async () => {
      const { epoch } = await home.ask("GET", "/v1/cluster");
      const listed = async () => Number((await home.ask("GET", "/v1/hunts/huge/players?limit=1")).epoch);
      await waitUntil("a board with every find", async () => (await listed()) >= Number(epoch));
    };
    await awaitBoard();
    const page = await visitAdmin(stage, "/hunt/huge/export");
    const sheets = await downloadWorkbook(page, "huge");
    assert.deepEqual([sheets.Finds.length, sheets.Stations.length], [100_001, 2001]);

    const [last] = await crowd.add([""]);
    await crowd.find([last], "s0");
    await awaitBoard();
    await press(page, "Download workbook");
    await said(page, "A workbook holds up to 100,000 finds");
    await page.getByRole("link", { name: "Download finds 100,001 rows" }).waitFor();
    assert.equal(await page.getByRole("link", { name: "huge.xlsx" }).count(), 0);
  },

  async "a team that paid for the accepted answer and then solved the station gets that back, but not its tip"(stage) {
    const [home] = stage.cluster.nodes;
    const zoo = question(ZOO, "Zoo", ["okapi"], { wrong_cost: 3, tips: [{ text: "Stripes", cost: 2 }] });
    await stage.cluster.play(rallyOf("refund", [zoo]));
    const [paid, other] = await Promise.all(["Foxes", "Owls"].map((name) => Player.join(home, "refund", name)));
    for (const action of [{ tip: 1 }, { answer: "zebra" }, { answer: "okapi" }])
      await paid.claim({ treasure: ZOO, ...action });
    for (const text of ["lion", "okapi"]) await other.claim({ treasure: ZOO, answer: text });
    const page = await organiserAt(stage, "refund", "stations");
    await reportOf(page, "Zoo").getByText("2 found").waitFor();
    await accept(page, "Accept this answer", "zebra");
    await said(page, "1 find counted.");
    assert.deepEqual([(await pageOf(paid)).score, (await pageOf(other)).score], ["8", "7"]);
  },

  /** Foxes give an answer that the key lacks, then Owls and Foxes the listed one. It is accepted after the decay. */
  async "accepting an answer long after the find keeps the points, and wins the tie"(stage) {
    const [home] = stage.cluster.nodes;
    const zoo = question(ZOO, "Zoo", ["okapi"], {
      points: 100,
      wrong_cost: 2,
      decay: { points: 80, per_ms: 8000, floor: 20 },
    });
    await stage.cluster.play(rallyOf("decay", [zoo]));
    const teams = await Promise.all(["Foxes", "Owls"].map((name) => Player.join(home, "decay", name)));
    const [foxes, owls] = teams;
    for (const [team, text] of [
      [foxes, "zebra"],
      [owls, "okapi"],
      [foxes, "okapi"],
    ])
      await team.claim({ treasure: ZOO, answer: text });
    const page = await organiserAt(stage, "decay", "stations");
    const newcomer = `/v1/hunts/decay/players/${idOf(1)}`;
    await waitUntil("the decay", async () => (await home.ask("GET", newcomer)).open[0].points === 20);
    await reportOf(page, "Zoo").getByText("2 found").waitFor();
    await accept(page, "Accept this answer", "zebra");
    assert.deepEqual(await Promise.all(teams.map(async (team) => (await pageOf(team)).score)), ["100", "100"]);
    await waitUntil("Foxes in the lead", async () => {
      const { entries } = await home.ask("GET", "/v1/hunts/decay/leaderboard");
      return `${entries.map(({ name }) => name)}` === "Foxes,Owls";
    });
  },

  async "the dock of a hunt that starts tomorrow fits a phone in the other languages"(stage) {
    const opens_at = new Date(Date.now() + 25 * HOUR).toISOString();
    await stage.cluster.play(rallyOf("tomorrow", [question(ZOO, "Zoo", ["okapi"])], { opens_at }));
    const page = await phoneAt(stage, await inviteOrganiser(stage, "tomorrow"), "/hunt/tomorrow/reveal");
    await page
      .locator(".dock")
      .getByText(/^starts /)
      .waitFor();
    for (const language of ["Deutsch", "Français", "Español"]) {
      await press(page, language);
      await page.locator(".languages [aria-pressed=true]", { hasText: language }).waitFor();
      await assertDockFits(stage, page, language);
    }
  },
};
