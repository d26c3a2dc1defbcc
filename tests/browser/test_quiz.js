/** Questions on /play: fair comparisons, choices, tries, tips, skipping and the text after a find. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";

import { waitUntil } from "./harness/nodes.js";
import {
  answer,
  choose,
  next,
  rowOf,
  saved,
  show,
  showVoucher,
  skip,
  stationOf,
  takeTip,
} from "./harness/play_steps.js";
import {
  eventually,
  huntOf,
  inviteOrganiser,
  join,
  openTab,
  phoneIn,
  press,
  recordFrames,
  said,
  scoreIs,
  storedMe,
  visit,
  visitOrganiser,
  waiting,
} from "./harness/steps.js";
import { xlsx } from "./harness/workbook.js";

const [TIP, SECOND_TIP] = ["Half of a hundred", "Five times ten"];
const [AFTER, OTHER_AFTER] = ["Hawaii was the last to join.", "The key has seven sharps."];
const WORKBOOK = [
  ["Name", "Question", "Answer", "Choice 1", "Choice 2", "Choice 3", "Tip 1", "Tip 1 cost", "Tip 2", "After", "Points"],
  ["States", "How many states has the USA?", 50, "", "", "", TIP, 3, SECOND_TIP, AFTER, 10],
  ["Note", "Which note follows C?", "C#", "", "", "", "", "", "", OTHER_AFTER, 10],
  ["Planet", "Which planet is the largest?", "Jupiter", "Mars", "Jupiter", "Venus", "", "", "", "", 10],
];
/** What the importer makes of it. */
const STATIONS = [
  { answers: ["50"], match: "auto", tips: [{ text: TIP, cost: 3 }, { text: SECOND_TIP }], after: AFTER },
  { answers: ["C#"], match: "auto", after: OTHER_AFTER },
  { answers: ["Jupiter"], choices: ["Mars", "Jupiter", "Venus"], tries: 1 },
].map((keys, at) => ({ id: `q${at}`, title: WORKBOOK[at + 1][0], question: WORKBOOK[at + 1][1], points: 10, ...keys }));

const TREES = {
  id: "trees",
  title: "Three trees",
  question: "Which of them keeps its needles in winter?",
  choices: ["Larch", "Scots pine <b>", "Dawn redwood, which was thought to be extinct until 1941"],
  answers: ["Scots pine <b>"],
  tries: 2,
  wrong_cost: 3,
  points: 10,
  tips: [{ text: "It is not the larch." }, { text: "Think of Scotland.", cost: 2 }],
  skip: true,
  after: "The other two shed their needles every autumn.",
};
const GATE = { id: "gate", title: "Gate", question: "Year?", answers: ["1789"], points: 5, skip: true };
const SLOPE = { ...GATE, id: "slope", title: "Slope", question: "How steep?", answers: ["-0.75"], match: "auto" };
Object.assign(SLOPE, { tries: 2, wrong_cost: 3, points: 10 });
const NOT_A_NUMBER = "Type just one number, in digits. That did not count as a try.";

/** Publishes the workbook as an organiser does, and resolves to the hunt's file. */
async function publishWorkbook(stage, hunt) {
  const [home] = stage.cluster.nodes;
  const entrance = { code: "CLOSEDCLOSED", max: 40, closed: true };
  const treasures = [{ id: "placeholder", at: { lat: 52.5, lon: 13.4 }, radius: 30, points: 10 }];
  await stage.cluster.play({ hunt, title: "Quiz", plane: "geo", listed: false, join: entrance, treasures });
  const page = await visitOrganiser(stage, await inviteOrganiser(stage, hunt, 40));
  const dataTransfer = await page.evaluateHandle(
    (bytes) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([new Uint8Array(bytes)], "quiz.xlsx"));
      return transfer;
    },
    [...xlsx(WORKBOOK)],
  );
  await page.getByLabel("Name of the hunt").waitFor();
  await page.dispatchEvent("h1", "drop", { dataTransfer });
  await press(page.getByRole("dialog", { name: "quiz.xlsx" }), "Add 3 stations");
  await press(page, "Publish");
  await page.waitForURL(/#\/hunt\//);
  await page.close();
  return waitUntil("the new version", async () => {
    const file = await home.ask("GET", `/v1/hunts/${hunt}`);
    return file.treasures.length === 3 && file;
  });
}

/** A phone, and a function that resolves to all that the API has sent it since its last load. */
async function tappedPhone(stage, path) {
  const context = await stage.profile({ serviceWorkers: "block" });
  await context.addInitScript(() => {
    const { fetch } = window;
    window.bodies = [];
    window.fetch = async (...request) => {
      const response = await fetch(...request);
      if (response.url.includes("/v1/"))
        window.bodies.push(
          response
            .clone()
            .text()
            .catch(() => ""),
        );
      return response;
    };
  });
  const page = await visit(stage, context, path);
  return { page, heard: () => page.evaluate(async () => (await Promise.all(window.bodies)).join("\n")) };
}

/** As in proto/answer_code.h, for an answer of ASCII letters. */
function codeOf(treasure, text) {
  const hash = createHash("sha256").update(`${treasure}\n${text.toLowerCase()}`).digest().subarray(0, 15);
  const bits = [...hash].map((byte) => byte.toString(2).padStart(8, "0")).join("");
  return bits.replace(/.{5}/g, (five) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"[parseInt(five, 2)]);
}

/** Claims through the page's own queue, and resolves to the outcome. */
function claimRaw(page, action) {
  return page.evaluate(async (action) => {
    const { game } = await import("/pages/play-session.js");
    const { entry } = await game.follow(await game.submit({ action }));
    await game.outbox.acknowledge([entry]);
    return entry.result.outcome;
  }, action);
}

async function miss(card, text) {
  await answer(card, text);
  await card.locator(".feedback", { hasText: "Not quite." }).waitFor();
  assert.equal(await card.locator(".struck").inputValue(), text);
}

/** Gives a wrong number, a text that only the server can tell is none, and then the fraction with the signs' buttons. */
async function solveSlope(phone) {
  const card = await show(stationOf(phone, "Slope"));
  const field = card.getByLabel("Enter a number");
  assert.equal(await field.getAttribute("inputmode"), "decimal");
  await miss(card, "2");
  await answer(card, "5 million");
  await card.getByText(NOT_A_NUMBER).waitFor();
  await field.fill("");
  await press(card, "Show the minus sign and the fraction bar");
  await press(card, "Minus sign");
  await field.pressSequentially("34");
  await field.press("ArrowLeft");
  await press(card, "Fraction bar");
  assert.equal(await field.inputValue(), "-3/4");
  assert.ok(await field.evaluate((input) => input === document.activeElement), "the keypad stays open");
  await press(card, "Check answer");
  await said(phone, "Found: Slope. 7 points!");
}

/** `file` has the stations of WORKBOOK. */
async function playQuiz(stage, file) {
  const planet = file.treasures.find(({ title }) => title === "Planet");
  const bonus = { id: "bonus", title: "Bonus", question: "Who?", answers: ["Ada"], points: 1, requires: [planet.id] };
  await stage.cluster.play({ ...file, treasures: [...file.treasures, bonus] });
  const first = await tappedPhone(stage, "/play/quiz");
  const { page } = first;
  await join(page, "Foxes", file.join.open ? undefined : file.join.code);
  const second = await tappedPhone(stage, `/play/quiz#t=${(await storedMe(page, "quiz")).token}`);
  const assertUntold = async (...secrets) => {
    for (const { heard } of [first, second]) {
      // Counters are quoted numbers too, and may reach 50.
      const text = (await heard()).replace(/"(seq|last_seq|log_index)":"\d+"/g, "");
      assert.match(text, /How many states/);
      for (const secret of ['"answers"', '"50"', "C#", SECOND_TIP, ...secrets]) {
        const at = text.indexOf(secret);
        assert.ok(at < 0, `a response has ${secret}: ${text.slice(Math.max(0, at - 80), at + 80)}`);
      }
    }
  };

  await miss(stationOf(page, "States"), "5.0");
  await miss(stationOf(page, "Note"), "C");
  assert.equal(await claimRaw(page, { code: codeOf(planet.id, "Jupiter") }), "nothing");
  await openTab(page);
  assert.deepEqual(await page.locator(".treasure .what b").allTextContents(), ["States", "Note", "Planet"]);
  await (await show(stationOf(page, "Planet"))).getByText("1 try left").waitFor();
  await choose(stationOf(page, "Planet"), "Mars");
  await said(page, "Planet: that was wrong, and no tries are left.");
  await openTab(page);
  await rowOf(page, "Bonus").waitFor();
  await scoreIs(page, "0");

  // Both phones have been asked before either confirms.
  const cards = [first, second].map((phone) => stationOf(phone.page, "States"));
  for (const card of cards) await press(await show(card), "Show a tip (−3 points)");
  await assertUntold(TIP, AFTER, OTHER_AFTER);
  const confirms = await Promise.all(
    cards.map((card) => card.getByRole("button", { name: "Show tip" }).elementHandle()),
  );
  await Promise.all(confirms.map((button) => button.evaluate((one) => one.click())));
  for (const card of cards) await card.getByText(TIP).waitFor();
  await assertUntold(AFTER, OTHER_AFTER);
  await openTab(second.page);
  await answer(cards[0], "50,0");
  await said(page, "Found: States. 7 points!");
  await cards[0].getByText(AFTER).waitFor();
  await eventually(second.page, second.page.locator(".story").getByText(AFTER));
  await assertUntold(OTHER_AFTER);
  await answer(stationOf(page, "Note"), "c#");
  await scoreIs(page, "17");
  await eventually(second.page, second.page.locator(".story").getByText(OTHER_AFTER));
  assert.equal(await second.page.locator(".story").count(), 1, "the new text replaces the last one");
  await assertUntold();
  assert.ok((await first.heard()).includes(TIP), "the recording has the responses");
  // A question without the new keys is found by its code, so the code above was the right one.
  assert.equal(await claimRaw(page, { code: codeOf("bonus", "Ada") }), "found");

  const story = second.page.locator(".story");
  await second.page.reload();
  await story.getByText(OTHER_AFTER).waitFor();
  await stage.accessible(second.page);
  await press(story, "OK");
  await second.page.reload();
  await rowOf(second.page, "Note").waitFor();
  assert.equal(await story.count(), 0);
}

export const singleNode = true;

export const tests = {
  "a quiz is judged fairly, and no response gives away an answer, a tip or a text too early": (stage) =>
    playQuiz(stage, huntOf("quiz", { plane: "geo", treasures: STATIONS })),

  async "a number is asked for, and neither a word nor a repeated answer uses a try"(stage) {
    const bird = { id: "bird", title: "Bird", question: "Who sings?", answers: ["robin"], tries: 3, points: 1 };
    await stage.cluster.play(huntOf("numbers", { plane: "geo", treasures: [SLOPE, { ...bird, match: "auto" }] }));
    const { context, page } = await phoneIn(stage, "numbers", "Mia", { serviceWorkers: "block" });
    const [slope, song] = [stationOf(page, "Slope"), await show(stationOf(page, "Bird"))];
    assert.equal(await song.getByLabel("Your answer").getAttribute("inputmode"), null);
    for (const text of ["wren", "Wren."]) await miss(song, text);
    await miss(song, "lark");
    await song.getByText("Not quite. 1 try left").waitFor();

    await context.setOffline(true);
    await answer(slope, "seven");
    await slope.getByText(NOT_A_NUMBER).waitFor();
    assert.equal(await page.getByText(/to send/).count(), 0);
    await context.setOffline(false);
    await stage.picture(page, "play-number", { fullPage: true });
    await stage.accessible(page);
    await solveSlope(page);
  },

  async "a counted answer and a skip wait offline, and only a solved station is celebrated"(stage) {
    const lake = { ...GATE, id: "lake", title: "Lake", requires: ["gate"] };
    await stage.cluster.play(huntOf("help", { plane: "geo", keep_answers: true, treasures: [TREES, GATE, lake] }));
    const context = await stage.profile({ serviceWorkers: "block" }); // its requests would bypass the routes
    await context.addInitScript("Math.random = () => 0"); // each seq follows the last
    const framesOf = await recordFrames(context, () => document.querySelector(".verdict.is-fresh h2")?.textContent);
    const page = await visit(stage, context, "/play/help");
    await join(page, "Anna", "TENT");
    const trees = await show(stationOf(page, "Three trees"));
    await page.getByText("The organiser can see your answers.").waitFor();
    await trees.getByText("2 tries left · A wrong answer costs 3 points").waitFor();
    await press(trees, "Show a tip");
    await trees.getByText("It is not the larch.").waitFor();
    await trees.getByRole("radio", { name: "Larch" }).check();
    await stage.picture(page, "play-choices", { fullPage: true });
    await stage.accessible(page);

    await context.setOffline(true);
    await press(trees, "Check answer");
    await saved(trees);
    await show(trees);
    await trees.getByText("It will be checked when you are back online.").waitFor();
    assert.ok(await trees.getByRole("radio", { name: "Scots pine" }).isDisabled());
    assert.ok(await trees.getByRole("button", { name: "Tips need a connection" }).isDisabled());
    await skip(stationOf(page, "Gate"));
    await waiting(page, 2);
    await page.getByRole("heading", { name: "No further station is loaded" }).waitFor();
    assert.equal(await page.locator(".dock .main, main button").count(), 0, "the hidden station has no code or place");
    assert.equal(await (await show(stationOf(page, "Gate"))).getByRole("textbox").count(), 0);
    await stage.picture(page, "play-help-offline", { fullPage: true });
    await context.setOffline(false);
    await page.locator(".late").getByText("Skipped: Gate.").waitFor();
    await press(page.locator(".late"), "OK");
    await show(trees);
    await trees.getByText("Not quite. 1 try left").waitFor();
    await trees.getByText("7 points", { exact: true }).waitFor();
    await openTab(page);
    await page.getByText("1 of 3 done").waitFor();

    await takeTip(trees);
    await trees.getByText("Think of Scotland.").waitFor();
    await press(await show(stationOf(page, "Lake")), "Skip");
    await stage.picture(page, "play-skip");
    await press(page, "Cancel");
    await choose(trees, "Scots pine <b>");
    await said(page, "Found: Three trees. 5 points!");
    assert.deepEqual((await framesOf(page)).filter(Boolean), ["Three trees"]);
    await trees.getByText(TREES.after).waitFor();
    await page.reload();
    await trees.locator("main").getByText(TREES.after).waitFor();
    await stage.picture(page, "play-after", { fullPage: true });
    await stage.accessible(page);
    await next(trees);
    await page.reload();
    await stationOf(page, "Lake").waitFor();
    assert.equal(await page.locator(".story").count(), 0);
    await (await show(trees)).getByText(TREES.after).waitFor();

    // The grant takes the seq of an answer that is on its way.
    const held = new Promise((resolve) => context.route("**/claims", resolve, { times: 1 }));
    await answer(stationOf(page, "Lake"), "1789");
    const route = await held;
    const { player } = await storedMe(page, "help");
    await stage.cluster.nodes[0].ask("PUT", `/v1/hunts/help/players/${player}/finds/lake`, {});
    const conflict = page.waitForResponse(
      async (one) => one.url().endsWith("/claims") && /conflict/.test(await one.text()),
    );
    await Promise.all([conflict, route.continue()]);
    await stationOf(page, "Lake").locator("main.verdict").waitFor();
    await openTab(page);
    await rowOf(page, "Lake").getByText("counted by the organiser").waitFor();
    await page.getByText(/to send/).waitFor({ state: "detached" });
    await scoreIs(page, "10");
    assert.equal(await page.locator(".late").count(), 0);
  },
};

export const longTests = {
  async "the preview has choices, numbers, tips, skipping and vouchers, and no lobby"(stage) {
    const cup = { id: "cup", title: "Cup", question: "2 + 2?", answers: ["4"], points: 1, supply: 1, voucher: true };
    await stage.cluster.play(
      huntOf("tried", { lobby: true, join: { code: "TENT", max: 50 }, treasures: [TREES, GATE, SLOPE, cup] }),
    );
    const page = await visitOrganiser(stage, await inviteOrganiser(stage, "tried"), { route: "#/edit/tried/stations" });
    await press(page, "Preview");
    const phone = page.frameLocator("iframe");
    const trees = await show(stationOf(phone, "Three trees"));
    await press(trees, "Show a tip");
    await takeTip(trees);
    await trees.getByText("Think of Scotland.").waitFor();
    await choose(trees, "Larch");
    await trees.getByText("Not quite. 1 try left").waitFor();
    await choose(trees, "Scots pine <b>");
    await scoreIs(phone, "5");
    await trees.getByText(TREES.after).waitFor();
    await next(trees);
    await skip(stationOf(phone, "Gate"));
    await said(phone, "Skipped: Gate.");
    await solveSlope(phone);
    await answer(stationOf(phone, "Cup"), "4");
    const { dialog, code } = await showVoucher(phone);
    await dialog.getByRole("img").waitFor();
    assert.equal(code.length, 8);
  },

  async "a grant is announced, and answers that a team-mate had given are named"(stage) {
    const treasures = ["Old oak", "Pond", "Mill"].map((title, at) => ({ ...GATE, id: `s${at}`, title }));
    await stage.cluster.play(huntOf("mates", { plane: "geo", look: { teams: true }, treasures }));
    const context = await stage.profile();
    const page = await visit(stage, context, "/play/mates#j=TENT");
    await page.getByLabel("Team name").fill("Owls");
    await press(page, "Start");
    await rowOf(page, "Pond").waitFor();
    const { player, token } = await storedMe(page, "mates");
    const mate = await visit(stage, await stage.profile(), `/play/mates#t=${token}`);
    await context.setOffline(true);
    await answer(stationOf(mate, "Old oak"), "1789");
    await scoreIs(mate, "5");
    for (const title of ["Old oak", "Pond"]) {
      await answer(stationOf(page, title), "1789");
      await saved(stationOf(page, title));
    }
    await waiting(page, 2);
    const buttons = await page.locator(".dock button").allInnerTexts();
    assert.deepEqual(buttons, ["Continue"], "the phone knows that only questions remain");
    await context.setOffline(false);
    await said(page, "Found: Pond. 5 points! Your team had already found Old oak.");
    await stage.cluster.nodes[0].ask("PUT", `/v1/hunts/mates/players/${player}/finds/s2`, {});
    await eventually(page, page.getByRole("status").getByText("The organiser has counted Mill as found."));
  },

  async "a wrong answer that waited while its station was granted does not ask for another"(stage) {
    await stage.cluster.play(huntOf("overtaken", { plane: "geo", treasures: [GATE, TREES] }));
    const { context, page } = await phoneIn(stage, "overtaken", "Mia");
    await rowOf(page, "Gate").waitFor();
    await context.setOffline(true);
    await answer(stationOf(page, "Gate"), "1798");
    await said(page, "Answer saved."); // the first attempt has failed, so the result will be a late one
    const { player } = await storedMe(page, "overtaken");
    await stage.cluster.nodes[0].ask("PUT", `/v1/hunts/overtaken/players/${player}/finds/gate`, {});
    await context.setOffline(false);
    await page.locator(".late").getByText("The organiser has counted Gate as found.").waitFor();
    assert.equal(await page.getByText("Have another go").count(), 0);
  },

  async "a hunt without places needs no HTTPS"(stage) {
    await stage.cluster.play(huntOf("desk", { plane: "geo", treasures: [GATE] }));
    const { context, page } = await phoneIn(stage, "desk", "Mia");
    await context.addInitScript('Object.defineProperty(window, "isSecureContext", { value: false })');
    await page.reload();
    await stationOf(page, "Gate").waitFor();
    assert.equal(await page.getByText("HTTPS").count(), 0);
  },

  "an imported quiz is judged as fairly": async (stage) => playQuiz(stage, await publishWorkbook(stage, "quiz")),
};
