/** /play around the game itself: the way in, the lobby, vouchers, the layout, and the page as an app. */
import assert from "node:assert/strict";

import { ISLAND_CODE, publishIsland } from "./harness/island.js";
import { pictureOf, upload } from "./harness/map_steps.js";
import { waitUntil } from "./harness/nodes.js";
import { inLobby, next, rowOf, show, showVoucher, stationOf } from "./harness/play_steps.js";
import { isCached } from "./harness/service_worker.js";
import {
  eventually,
  huntOf,
  join,
  openTab,
  phoneIn,
  Player,
  press,
  said,
  scoreIs,
  sendCode,
  storedMe,
  visit,
} from "./harness/steps.js";

const WELCOME =
  "Welcome to our rally! Stay together as a team, keep off the flower beds, and be back at the gate by noon.";

/** Whether the element can be seen without scrolling, and nothing covers its lower edge. */
const isOnScreen = (locator) =>
  locator.evaluate((one) => {
    const { x, width, bottom } = one.getBoundingClientRect();
    const isScrolled = scrollY + document.querySelector("main").scrollTop > 0;
    return !isScrolled && one.contains(document.elementFromPoint(x + width / 2, bottom - 1));
  });

/** Creates a team as the organiser does, and resolves to its id and token. */
function createTeam(stage, hunt, name) {
  return stage.cluster.nodes[0].ask("POST", `/v1/hunts/${hunt}/join`, { key: `the-key-of-the-team-${name}`, name });
}

export const tests = {
  async "a passer-by joins with a name alone, and keeps a voucher that works offline"(stage) {
    const prize = { points: 10, supply: 1, voucher: true, after: "Collect it at the blue tent before 18:00." };
    const treasures = [
      { id: "headphones", title: "Headphones", code: "K7QXM2PLRA", ...prize },
      { id: "mug", title: "Mug", code: "WT4C93HNKX", ...prize },
    ];
    const entrance = { code: "TENT", max: 50, open: true };
    await stage.cluster.play(huntOf("rush", { join: entrance, look: { welcome: WELCOME }, treasures }));
    const [home] = stage.cluster.nodes;
    await (await Player.join(home, "rush", "Ben")).claim({ code: "WT4C93HNKX" });
    const context = await stage.profile();
    const page = await visit(stage, context, "/play/rush#c=K7QXM2PLRA");
    await page.getByText("Playing already?").waitFor();
    assert.equal(await page.getByLabel("Hunt code").count(), 0);
    assert.ok(!(await page.getByText("K7QXM2PLRA").isVisible()));
    for (const part of [page.getByLabel("Your name"), page.getByRole("button", { name: "Start" })])
      assert.ok(await isOnScreen(part), `${part} is out of sight`);
    await stage.picture(page, "play-open-join");
    await stage.accessible(page);
    await join(page, "Sam");
    await page.locator(".voucher").getByText("blue tent").waitFor();
    await next(stationOf(page, "Headphones"));
    await eventually(page, page.locator("header").getByText("All prizes are gone or yours"));
    await openTab(page);
    await page.getByText("1 of 2 found").waitFor();

    await waitUntil("the stored encoder", () => isCached(page, "/pages/qr.js"));
    await context.setOffline(true);
    await page.reload();
    await rowOf(page, "You won: Headphones").getByRole("button").tap();
    await page.getByRole("img", { name: "QR code of your voucher" }).waitFor();
    await stage.picture(page, "play-voucher", { fullPage: true });
    await stage.accessible(page);
    await context.setOffline(false);
    const { dialog, code } = await showVoucher(page);
    const { awards } = await home.ask("GET", "/v1/hunts/rush/awards");
    const [winner] = awards.find(({ treasure }) => treasure === "headphones").winners;
    assert.equal(code, winner.voucher);
    await stage.picture(page, "play-voucher-enlarged");
    await home.ask("PUT", `/v1/hunts/rush/players/${winner.player}/adjustments/handed-headphones`, { points: 0 });
    await dialog.getByText(/^Collected at \d\d:\d\d$/).waitFor({ timeout: 10000 }); // sooner than an ordinary poll
    assert.equal(await page.getByRole("img", { name: "QR code of your voucher" }).count(), 0);
    await stage.picture(page, "play-voucher-collected");
  },

  async "the join form shows a link's code only if it is wrong, and warns once about a name that is taken"(stage) {
    await stage.cluster.play(huntOf("twins", { look: { teams: true } }));
    const first = await createTeam(stage, "twins", "Foxes");
    const context = await stage.profile({ serviceWorkers: "block" });
    const page = await visit(stage, context, "/play/twins#j=STALE");
    const [name, code, alert] = [page.getByLabel("Team name"), page.getByLabel("Hunt code"), page.getByRole("alert")];
    await name.fill("foxes");
    assert.equal(await code.count(), 0);
    await press(page, "Start");
    await alert.getByText("Incorrect code.").waitFor();
    assert.equal(await code.inputValue(), "STALE");

    await code.fill("TENT");
    await press(page, "Start");
    await alert.getByText(/^“foxes” has joined already\. .* choose “Add a phone”/).waitFor();
    assert.equal((await storedMe(page, "twins"))?.token, undefined);
    await stage.picture(page, "play-name-taken");
    await stage.accessible(page);
    await press(page, "Join with this name anyway");
    await page.locator(".team").getByText("foxes", { exact: true }).waitFor();
    assert.notEqual((await storedMe(page, "twins")).player, first.player);

    // A check without a response, as while a range is down, holds the next team up once, and not for each node.
    await page.close();
    const other = await stage.profile({ serviceWorkers: "block" });
    const third = await visit(stage, other, "/play/twins#j=TENT");
    let checks = 0;
    await other.route("**/name-check", () => checks++);
    await third.getByLabel("Team name").fill("Foxes");
    await press(third, "Start");
    await third.locator(".team").getByText("Foxes", { exact: true }).waitFor();
    assert.equal(checks, 1, `the name was checked ${checks} times`);
  },

  async "a team waits in the lobby, counts down, and starts with its first question on the screen"(stage) {
    const ship = pictureOf("ship");
    const treasures = [
      { id: "ship", title: "Wreck", question: "What was its name?", picture: ship.sha, answers: ["Ada"], points: 5 },
    ];
    const rally = huntOf("rally", { plane: "geo", look: { teams: true, welcome: WELCOME }, treasures });
    await stage.cluster.play({ ...rally, lobby: true });
    await upload(stage.cluster, "rally", ship);
    const { player, token } = await createTeam(stage, "rally", "Foxes");
    const page = await visit(stage, await stage.profile({ serviceWorkers: "block" }), `/play/rally#t=${token}`);
    await inLobby(page, "Foxes");
    await page.getByText("Waiting for the organiser to start.").waitFor();
    await page.getByText(WELCOME).waitFor();
    assert.equal(await page.locator(".dock button, .score").count(), 0);
    await stage.picture(page, "play-lobby");
    await stage.accessible(page);

    const opens = Date.now() + 7000;
    await stage.cluster.play({ ...rally, opens_at: new Date(opens).toISOString() });
    await eventually(page, page.getByRole("timer").getByText("Starts in 0:0"));
    await page.locator(".task img").first().waitFor();
    assert.ok(Date.now() >= opens);
    assert.ok(await isOnScreen(page.getByRole("textbox")));
    await stage.picture(page, "play-first-question");

    await stage.cluster.nodes[0].ask("PUT", `/v1/hunts/rally/players/${player}/token`);
    await eventually(page, page.getByText("Your team has a new card"));
    assert.equal(await page.getByRole("button", { name: "Join as a new team" }).count(), 0);
  },

  async "each hunt is an app of its own, and on an iPhone's home screen it takes the player's link"(stage) {
    await stage.cluster.play(huntOf("app", { title: 'Night "run" <b>' }));
    const { context, page } = await phoneIn(stage, "app", "Anna", { serviceWorkers: "block" });
    const { url, errors, data } = await (await context.newCDPSession(page)).send("Page.getAppManifest");
    const manifest = JSON.parse(data);
    assert.deepEqual([errors, manifest.name, manifest.display], [[], 'Night "run" <b>', "standalone"]);
    assert.equal(new URL(manifest.start_url, url).href, page.url());
    const sizeOf = async (src) => {
      const { width, height } = await createImageBitmap(await (await fetch(src)).blob());
      return `${width}x${height}`;
    };
    for (const { src, sizes } of manifest.icons)
      assert.equal(await page.evaluate(sizeOf, new URL(src, url).href), sizes);

    const app = await stage.profile({ serviceWorkers: "block" });
    await app.addInitScript("navigator.standalone = true");
    const installed = await visit(stage, app, "/play/app");
    await installed.getByLabel("Your personal link").fill(page.url());
    await press(installed, "Continue");
    await installed.getByText("This link is incomplete.").waitFor();
    await stage.picture(installed, "play-home-screen");
    await installed.getByLabel("Your personal link").fill(` ${page.url()}#t=${(await storedMe(page, "app")).token} `);
    await press(installed, "Continue");
    await installed.locator(".team").getByText("Anna").waitFor();
    assert.ok(!(await installed.getByText("too old").isVisible()));
  },

  async "a browser that is too old is told so"(stage) {
    const context = await stage.profile({ serviceWorkers: "block" });
    await context.addInitScript("delete Object.hasOwn");
    const page = await visit(stage, context, "/play/any");
    await page.getByText("This browser is too old").waitFor();
    await stage.picture(page, "play-too-old");
    await page.close(); // with the errors of its modules
  },
};

export const longTests = {
  async "the map stays in place during a claim, marks a miss, and is beside the clue on a laptop"(stage) {
    await publishIsland(stage.cluster, "island");
    const context = await stage.profile({ serviceWorkers: "block" });
    const page = await visit(stage, context, `/play/island#j=${ISLAND_CODE}`);
    await page.getByLabel("Team name").fill("Gulls");
    await press(page, "Start");
    await page.locator(".team").waitFor();
    const jetty = await show(stationOf(page, "The jetty"));
    const map = page.getByRole("application");
    await page.locator(".map img").waitFor();
    await page.locator("header img[style*=white]").waitFor();
    const before = await map.boundingBox();
    const held = new Promise((resolve) => context.route("**/claims", resolve, { times: 1 }));
    await page.touchscreen.tap(before.x + 25, before.y + 25);
    // It is measured in the page, since a slow response gets a notice after a while.
    const during = page.waitForFunction(() => {
      const { x, y, width, height } = document.querySelector("[role=application]").getBoundingClientRect();
      return document.querySelector(".dock .main").textContent === "Sending…" && { x, y, width, height };
    });
    await press(page, "Search here");
    assert.deepEqual(await (await during).jsonValue(), before);
    await stage.picture(page, "play-sending");
    await (await held).continue();
    await page.locator(".map-mark.is-miss .map-pin").waitFor();
    await stage.picture(page, "play-miss");

    await page.setViewportSize({ width: 1400, height: 900 });
    const [plan, clue] = await Promise.all([map.boundingBox(), jetty.locator(".hint").boundingBox()]);
    assert.ok(clue.x + clue.width < plan.x && plan.y + plan.height < 900, JSON.stringify([plan, clue]));
    await press(page, "Search here");
    await said(page, "Found: The jetty.");
    await openTab(page, "Map");
    await page.locator(".map-mark.is-found").waitFor({ state: "attached" });
    assert.equal(await page.locator(".map-mark.is-miss").count(), 0);
  },

  async "there is no rank before the first point, and a result does not stay for long"(stage) {
    const treasures = [{ id: "well", code: "KIWI2026", points: 10 }, ...huntOf().treasures];
    await stage.cluster.play(huntOf("fading", { treasures }));
    await (await Player.join(stage.cluster.nodes[0], "fading", "Ben")).find("lighthouse");
    const { page } = await phoneIn(stage, "fading", "Anna");
    await openTab(page, "Ranking");
    await eventually(page, page.getByRole("button", { name: "Show the leaderboard" }));
    assert.equal(await page.locator(".standing").textContent(), "Your rank appears with your first point");
    await page.clock.install();
    for (const [code, result] of [
      ["WRONG", "This code finds nothing"],
      ["KIWI2026", "Found: Well."],
    ]) {
      await sendCode(page, code);
      await said(page, result);
      await page.clock.fastForward(16000);
      await page.getByText(result).waitFor({ state: "detached" });
    }
    await scoreIs(page, "10");
    await openTab(page, "Ranking");
    await eventually(page, page.getByText("Rank 2 of 2"));
  },
};
