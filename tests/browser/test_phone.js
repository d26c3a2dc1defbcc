/** /play around the game itself: the way in, the lobby, vouchers, the layout, and the page as an app. */
import assert from "node:assert/strict";

import { ISLAND_CODE, publishIsland } from "./harness/island.js";
import { pictureOf, upload } from "./harness/map_steps.js";
import { waitUntil } from "./harness/nodes.js";
import { inLobby, showVoucher } from "./harness/play_steps.js";
import { isCached } from "./harness/service_worker.js";
import {
  eventually,
  huntOf,
  join,
  phoneIn,
  Player,
  press,
  said,
  scoreIs,
  sendCode,
  storedMe,
  visit,
  waiting,
} from "./harness/steps.js";

const WELCOME =
  "Welcome to our rally! Stay together as a team, keep off the flower beds, and be back at the gate by noon.";

/** Whether the element can be seen without scrolling. */
const isOnScreen = (locator) => locator.evaluate((one) => one.getBoundingClientRect().bottom + scrollY <= innerHeight);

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
    const context = await stage.profile({ reducedMotion: "reduce" });
    const page = await visit(stage, context, "/play/rush#c=K7QXM2PLRA");
    await page.getByText("Playing already?").waitFor();
    assert.equal(await page.getByLabel("Hunt code").count(), 0);
    assert.ok(!(await page.getByText("K7QXM2PLRA").isVisible()));
    assert.ok(await isOnScreen(page.getByRole("button", { name: "Start" })));
    await stage.picture(page, "play-open-join");
    await stage.accessible(page);
    await join(page, "Sam");
    await page.locator(".voucher").getByText("blue tent").waitFor();
    await eventually(page, page.getByRole("heading", { name: "All prizes are gone or yours" }));
    await page.getByText("1 of 2 found").waitFor();

    await waitUntil("the stored encoder", () => isCached(page, "/pages/qr.js"));
    await context.setOffline(true);
    await page.reload();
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

  async "a team waits in the lobby, counts down, and starts with its first question on the screen"(stage) {
    const ship = pictureOf("ship");
    const treasures = [
      { id: "ship", title: "Wreck", question: "What was its name?", picture: ship.sha, answers: ["Ada"], points: 5 },
    ];
    const rally = huntOf("rally", { plane: "geo", look: { teams: true, welcome: WELCOME }, treasures });
    await stage.cluster.play({ ...rally, lobby: true });
    await upload(stage.cluster, "rally", ship);
    const { player, token } = await createTeam(stage, "rally", "Foxes");
    const page = await visit(stage, await stage.profile(), `/play/rally#t=${token}`);
    await inLobby(page, "Foxes");
    await page.getByText("Waiting for the organiser to start.").waitFor();
    await page.getByText(WELCOME).waitFor();
    assert.equal(await page.locator(".deck button, .standing").count(), 0);
    await stage.picture(page, "play-lobby");
    await stage.accessible(page);

    const opens = Date.now() + 7000;
    await stage.cluster.play({ ...rally, opens_at: new Date(opens).toISOString() });
    await eventually(page, page.getByRole("timer").getByText("Starts in 0:0"));
    await page.locator(".treasure img").first().waitFor();
    assert.ok(Date.now() >= opens);
    assert.ok(await isOnScreen(page.getByRole("textbox")));
    await stage.picture(page, "play-first-question");

    await stage.cluster.nodes[0].ask("PUT", `/v1/hunts/rally/players/${player}/token`);
    await eventually(page, page.getByText("Your team has a new card"));
    assert.equal(await page.getByRole("button", { name: "Join as a new team" }).count(), 0);
  },

  async "each hunt is an app of its own, and on an iPhone's home screen it takes the player's link"(stage) {
    await stage.cluster.play(huntOf("app", { title: 'Night "run" <b>' }));
    const { context, page } = await phoneIn(stage, "app", "Anna");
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

    const app = await stage.profile();
    await app.addInitScript("navigator.standalone = true");
    const installed = await visit(stage, app, "/play/app");
    await installed.getByLabel("Your personal link").fill(page.url());
    await press(installed, "Continue");
    await installed.getByText("This link is incomplete.").waitFor();
    await stage.picture(installed, "play-home-screen");
    await installed.getByLabel("Your personal link").fill(` ${page.url()}#t=${(await storedMe(page, "app")).token} `);
    await press(installed, "Continue");
    await installed.locator(".standing").getByText("Anna").waitFor();
    assert.ok(!(await installed.getByText("too old").isVisible()));
  },

  async "a browser that is too old is told so"(stage) {
    const context = await stage.profile();
    await context.addInitScript("delete Object.hasOwn");
    const page = await visit(stage, context, "/play/any");
    await page.getByText("This browser is too old").waitFor();
    await stage.picture(page, "play-too-old");
    await page.close(); // with the errors of its modules
  },
};

export const longTests = {
  async "the map stays in place during a claim, marks a miss, and is beside the clues on a laptop"(stage) {
    await publishIsland(stage.cluster, "island");
    const context = await stage.profile({ reducedMotion: "reduce", serviceWorkers: "block" });
    const page = await visit(stage, context, `/play/island#j=${ISLAND_CODE}`);
    await page.getByLabel("Team name").fill("Gulls");
    await press(page, "Start");
    const map = page.getByRole("application");
    await page.locator(".map img").waitFor();
    await page.locator("header img[style*=white]").waitFor();
    const before = await map.boundingBox();
    const held = new Promise((resolve) => context.route("**/claims", resolve, { times: 1 }));
    await page.touchscreen.tap(before.x + 25, before.y + 25);
    await waiting(page, 1);
    assert.deepEqual(await map.boundingBox(), before);
    await stage.picture(page, "play-sending");
    await (await held).continue();
    await page.locator(".map-mark.is-miss .map-pin").waitFor();
    await stage.picture(page, "play-miss");

    await page.setViewportSize({ width: 1400, height: 900 });
    const [plan, card] = await Promise.all([map.boundingBox(), page.locator(".treasure").first().boundingBox()]);
    assert.ok(plan.x + plan.width < card.x && card.y + card.height < 900, JSON.stringify([plan, card]));
    await press(page, "Claim: The jetty");
    await page.locator(".map-mark.is-miss").waitFor({ state: "detached" });
  },

  async "there is no rank before the first point, and a result does not stay for long"(stage) {
    const treasures = [{ id: "well", code: "KIWI2026", points: 10 }, ...huntOf().treasures];
    await stage.cluster.play(huntOf("fading", { treasures }));
    await (await Player.join(stage.cluster.nodes[0], "fading", "Ben")).find("lighthouse");
    const { page } = await phoneIn(stage, "fading", "Anna");
    await eventually(page, page.getByRole("heading", { name: "Leaderboard" }));
    assert.doesNotMatch(await page.locator(".standing").textContent(), /rank/i);
    await page.clock.install();
    await sendCode(page, "KIWI2026");
    await said(page, "Found: Well.");
    await scoreIs(page, "10");
    await eventually(page, page.getByText("Rank 2 of 2"));
    await page.clock.fastForward(16000);
    await page.getByText("Found: Well.").waitFor({ state: "detached" });
  },
};
