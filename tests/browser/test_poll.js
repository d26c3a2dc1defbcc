/** The requests with which /play follows its player: one for each poll, and no query of all ranges. */
import assert from "node:assert/strict";

import { waitUntil } from "./harness/nodes.js";
import { claimPin } from "./harness/plan_steps.js";
import {
  eventually,
  huntOf,
  idOf,
  join,
  openTab,
  Player,
  poll,
  said,
  scoreIs,
  storedMe,
  visit,
} from "./harness/steps.js";

const POLL = /\/players\/[^/]+\?info=true/;
const AROUND = /\/leaderboard\/around\//;

const problem = (status, code) => (route) =>
  route.fulfill({ status, json: { status, code, detail: code }, headers: { "Access-Control-Allow-Origin": "*" } });

/** A phone whose API requests are listed in `asked`, except for the proofs, which follow their own schedule. */
async function watchedPhone(stage, hunt) {
  const context = await stage.profile();
  await context.addInitScript("delete Navigator.prototype.serviceWorker"); // its requests would bypass the routes
  const page = await visit(stage, context, `/play/${hunt}`);
  const asked = [];
  context.on("request", (request) => {
    const { pathname, search } = new URL(request.url());
    if (pathname.startsWith("/v1/") && !pathname.endsWith("/proof")) asked.push(pathname + search);
  });
  await join(page, "Anna", "TENT");
  return { context, page, asked };
}

/** Resolves once this many polls have been answered. The page finishes one before it starts the next. */
async function pollTimes(page, times) {
  for (let done = 0; done < times; done++) await Promise.all([page.waitForResponse(POLL), poll(page)]);
}

export const singleNode = true;

export const tests = {
  async "a poll is one request, and brings the neighbours and the message, which also arrives without a leader"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("polled"));
    const { context, page, asked } = await watchedPhone(stage, "polled");
    await claimPin(page, "Crane");
    await said(page, "Found: Crane.");
    await scoreIs(page, "1");
    await openTab(page, "Ranking");
    await pollTimes(page, 2);
    asked.length = 0;
    await (await Player.join(home, "polled", "Ben")).find("lighthouse");
    await home.ask("PUT", "/v1/hunts/polled/message", { text: "Rain ahead" });
    await eventually(page, page.getByRole("alert").getByText("Rain ahead"));
    await eventually(page, page.locator(".neighbours li", { hasText: "Ben" }).getByText("30"));
    const { player } = await storedMe(page, "polled");
    assert.deepEqual([...new Set(asked)], [`/v1/hunts/polled/players/${player}?info=true&neighbours=5`]);

    await context.route(POLL, problem(503, "no_leader"));
    await Promise.all([page.waitForResponse((one) => one.status() === 503), poll(page)]);
    await home.ask("PUT", "/v1/hunts/polled/message", { text: "Storm ahead" });
    await eventually(page, page.getByRole("alert").getByText("Storm ahead"));
  },

  async "below the top 1000 the neighbours are fetched only on request, and expire"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("throng", { join: undefined }));
    const claim = (number) => ({ player: idOf(number), seq: 1, x: 400, y: 100, time_ms: Date.now() });
    await waitUntil("a thousand finds", async () => {
      const claims = Array.from({ length: 1000 }, (_, at) => claim(at + 1));
      const { results } = await home.ask("POST", "/v1/hunts/throng/claims", { claims });
      return results.every(({ outcome }) => outcome === "found");
    });
    await stage.cluster.play(huntOf("throng", { reactions: ["👏"] }));
    const { context, page, asked } = await watchedPhone(stage, "throng");
    await page.clock.install();
    const button = page.getByRole("button", { name: "Show the leaderboard" });
    await claimPin(page, "Crane");
    await said(page, "Found: Crane.");
    await scoreIs(page, "1");
    await openTab(page, "Ranking");
    await eventually(page, page.getByText("Rank 1,001 of 1,001"));
    await button.scrollIntoViewIfNeeded();
    await pollTimes(page, 3);
    assert.equal(asked.filter((path) => AROUND.test(path)).length, 0);
    await stage.picture(page, "play-below-top");
    await stage.accessible(page);

    await context.route(AROUND, problem(503, "overloaded"));
    await button.tap();
    await page.getByText("The leaderboard could not be loaded").waitFor();
    await stage.picture(page, "play-below-top-failed");
    await page.getByText("Rank 1,001 of 1,001").waitFor();
    await context.unroute(AROUND);
    await button.tap();
    await page.locator(".neighbours li.me").getByText("1,001").waitFor();
    const before = asked.length;
    await pollTimes(page, 2);
    assert.equal(await page.locator(".neighbours li").count(), 5);
    await stage.picture(page, "play-below-top-shown");
    await page.clock.fastForward(60000);
    await button.waitFor();
    assert.equal(asked.slice(before).filter((path) => AROUND.test(path)).length, 0);
  },
};
