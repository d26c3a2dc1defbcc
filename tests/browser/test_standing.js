/** What /play shows of the hunt and of other players: names, reactions, announcements, times and the result. */
import assert from "node:assert/strict";

import { waitUntil } from "./harness/nodes.js";
import { showResult } from "./harness/play_steps.js";
import { eventually, huntOf, join, phoneIn, Player, said, scoreIs, sendCode, visit } from "./harness/steps.js";

const timestamp = (ms) => new Date(ms).toISOString();

export const tests = {
  async "neighbours have names, and their reactions are shown and unlock a treasure"(stage) {
    const hug = { id: "hug", at: { x: 50, y: 50 }, radius: 10, points: 1090, shown: true, unlock: { reactions: 1 } };
    await stage.cluster.play(
      huntOf("social", { reactions: ["👏", "❤️", "🔥"], treasures: [...huntOf().treasures, hug] }),
    );
    const nora = (await phoneIn(stage, "social", "Nora", { locale: "pt-PT" })).page;
    const omar = (await phoneIn(stage, "social", "عمر <b>")).page;
    await omar.getByRole("button", { name: "Claim: Lighthouse" }).tap();
    await nora.getByRole("button", { name: "Claim: Crane" }).tap();
    await nora.getByText("unlocks after 1 more reaction").waitFor();
    await eventually(nora, nora.locator("li", { hasText: "عمر <b>" }).getByText("30"));
    await nora.locator("li.me").getByText("Nora (you)").waitFor();

    await eventually(omar, omar.getByRole("button", { name: "Send an emoji to Nora" }));
    await omar.getByRole("button", { name: "Send an emoji to Nora" }).tap();
    await omar.getByRole("button", { name: "Continue on another phone" }).scrollIntoViewIfNeeded();
    await stage.picture(omar, "play-react");
    await stage.accessible(omar);
    await omar.getByRole("button", { name: "Send 🔥 to Nora" }).tap();
    await said(omar, "Sent 🔥 to Nora.");
    await eventually(nora, nora.locator(".received").getByText("🔥 1"));
    await nora.getByRole("button", { name: "Claim: Hug" }).tap();
    await scoreIs(nora, "1091"); // Portuguese has no separator below five digits
    await eventually(omar, omar.locator("li", { hasText: "Nora" }).getByText("1,091"));
    await nora.evaluate(() => scrollTo(0, 0));
    await stage.picture(nora, "play-received");
  },

  async "a lower score never shows the rank of a higher one, although ranks lag"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("lagging"));
    await (await Player.join(home, "lagging", "Ben")).find("lighthouse");
    const context = await stage.profile();
    // Until the next board, both new scores have the best rank of the last one.
    await context.addInitScript(() => {
      const { parse } = JSON;
      JSON.parse = (text) => parse(text, (key, value) => (key === "rank" ? 1 : value));
    });
    const page = await visit(stage, context, "/play/lagging");
    await join(page, "Anna", "TENT");
    await page.getByRole("button", { name: "Claim: Crane" }).tap();
    await eventually(page, page.getByText("Rank 2 of 2"));
    assert.deepEqual(await page.locator(".neighbours .place").allTextContents(), ["1", "2"]);
  },

  async "an announcement is pinned until dismissed, and a sold-out treasure leaves the list"(stage) {
    const [home] = stage.cluster.nodes;
    const treasures = huntOf().treasures.map((treasure) => ({ ...treasure, shown: true }));
    await stage.cluster.play(huntOf("storm", { treasures }));
    const { page } = await phoneIn(stage, "storm", "Anna");
    await page.getByRole("button", { name: "Claim: Golden frog" }).waitFor();
    await (await Player.join(home, "storm", "Ben")).find("golden-frog");
    await eventually(page, page.getByText("1 prize has run out."));
    assert.doesNotMatch(await page.locator("main").textContent(), /Golden frog|0 left/);

    await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
    const announce = async (message) => {
      await home.ask("PUT", "/v1/hunts/storm/message", { text: message });
      await eventually(page, page.getByRole("alert").getByText(message));
    };
    await announce("Storm: come back to the tent at once");
    const { y } = await page.getByRole("alert").boundingBox();
    assert.ok(y >= 0 && y < 100 && (await page.evaluate(() => scrollY)) > 300, `at ${y}`);
    await stage.picture(page, "play-announcement");
    await stage.accessible(page);
    await page.getByRole("button", { name: "OK" }).tap();
    await page.reload();
    await page.locator(".notice").getByText("Storm: come back").waitFor();
    assert.equal(await page.getByRole("alert").count(), 0);
    await announce("All clear");
  },

  async "the page shows the countdown, the freeze, the deadline for offline finds and the result"(stage) {
    const hour = 3600000;
    const now = Date.now();
    const timed = (opens, closes, frozen) =>
      stage.cluster.play(
        huntOf("timed", {
          opens_at: timestamp(now + opens),
          closes_at: timestamp(now + closes),
          ...(frozen !== undefined && { frozen_at: timestamp(now + frozen) }),
        }),
      );
    await timed(hour, 2 * hour);
    const { context, page } = await phoneIn(stage, "timed", "Anna");
    const timer = page.getByRole("timer");
    await timer.getByText(/^Starts in 5\d:\d\d/).waitFor();
    const shown = await timer.textContent();
    await waitUntil("the next second", async () => (await timer.textContent()) !== shown);
    await page.getByText("The stations appear when the hunt starts.").waitFor();
    await stage.picture(page, "play-early");

    await timed(-hour, 2 * hour);
    await eventually(page, page.getByRole("button", { name: "Claim: Crane" }));
    await timer.getByText(/^Ends in 1:5\d:\d\d/).waitFor();
    await page.getByRole("button", { name: "Claim: Crane" }).tap();
    await eventually(page, page.getByText("Rank 1 of 1"));
    await timed(-hour, 2 * hour, Date.now() - now + 2000);
    await eventually(page, page.getByText("Rank 1 of 1 before the freeze"));
    await page.getByText("The leaderboard has been frozen since").waitFor();

    await context.setOffline(true);
    await page.getByRole("button", { name: "Claim: Lighthouse" }).tap();
    await page.getByText("Finds that arrive later do not count.").waitFor();
    await page.getByText("any new hints are updated when you are back online").waitFor();
    await page.evaluate(() => scrollTo(0, 0));
    await stage.picture(page, "play-frozen");
    await timed(-hour, Date.now() - now);
    await context.setOffline(false);
    await page.locator(".late").getByText("This arrived after the hunt had ended, so it does not count.").waitFor();
    await (await showResult(page)).getByText("Rank 1 of 1").waitFor();
    await timer.getByText("The hunt is over").waitFor();
    assert.equal(await page.getByRole("button", { name: "I have a code" }).count(), 0);
    await stage.picture(page, "play-over");
    await stage.accessible(page);
  },

  async "an unlisted hunt is played by its link, with codes from any keyboard and a reason for each rejection"(stage) {
    const treasures = [{ id: "well", code: "KIWI2026", points: 10 }];
    await stage.cluster.play(huntOf("unlisted", { listed: false, join: { code: "KIWI" }, treasures }));
    const page = await visit(stage, await stage.profile(), "/play/unlisted");
    await page.getByRole("heading", { name: "Harbour Night" }).waitFor();
    for (const [name, reason] of [
      ["x".repeat(41), "too long"],
      ["\u2800", "no visible characters"],
    ]) {
      await page.getByLabel("Your name").fill(name);
      await page.getByLabel("Hunt code").fill("KİWİ");
      await page.getByRole("button", { name: "Start" }).tap();
      await page.getByRole("alert").getByText(reason).waitFor();
    }
    const name = "🦊".repeat(40);
    await join(page, name, "KİWİ");
    await page.getByText(name).first().waitFor();
    await sendCode(page, "киви");
    await said(page, "That cannot be a code.");
    await page.getByLabel("Station code").fill("kıwı ۲۰۲۶");
    await page.getByRole("button", { name: "Send" }).tap();
    await said(page, "Found: Well.");
  },
};
