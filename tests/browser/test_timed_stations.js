/** Stations that open, close, lose value and give tips at set times, on /play. */
import assert from "node:assert/strict";

import { waitUntil } from "./harness/nodes.js";
import { answer, mainButton, next, rowOf, show, stationOf } from "./harness/play_steps.js";
import { eventually, join, openTab, phoneIn, said, visit } from "./harness/steps.js";
import { scanCard } from "./harness/timing_steps.js";

const [MINUTE_MS, HOUR_MS, DAY_MS] = [60000, 3600000, 86400000];
/** Leaves time for a new version to take effect on a busy machine. */
const SOON_MS = 8000;

const iso = (ms) => new Date(ms).toISOString();

function door(number, fromMs, toMs, more) {
  const window = { from: iso(fromMs), to: toMs && iso(toMs) };
  return {
    id: `d${number}`,
    title: `Door ${number}`,
    question: "What shines?",
    answers: ["star"],
    points: 10,
    window,
    ...more,
  };
}

const calendar = (hunt, treasures) => ({ hunt, title: "Advent", plane: "flat", join: { code: "TENT" }, treasures });

/** 06:00 UTC, some days from today. */
const morning = (days) => (Math.floor(Date.now() / DAY_MS) + days) * DAY_MS + 6 * HOUR_MS;

export const singleNode = true;

export const tests = {
  async "a calendar waits between its doors, and opens the next on time although the phone's clock is wrong"(stage) {
    const first = door(1, Date.now() - HOUR_MS);
    const later = [3, 4, 5, 6].map((number) => door(number, morning(number)));
    await stage.cluster.play(calendar("advent", [first, door(2, morning(2)), ...later]));
    const context = await stage.profile({ serviceWorkers: "block", timezoneId: "UTC" });
    await context.clock.setSystemTime(Date.now() - 20000);
    const page = await visit(stage, context, "/play/advent#j=TENT");
    await join(page, "Anna");
    await answer(stationOf(page, "Door 1"), "star");
    await next(stationOf(page, "Door 1"));
    await page.getByRole("heading", { name: /^Next station opens (tomorrow|on \w+,? \d+ \w+) at 06:00$/ }).waitFor();
    await stage.accessible(page);
    await stage.picture(page, "timed-waiting");
    await openTab(page);
    await page.getByText("1 of 6 found").waitFor();
    assert.deepEqual(
      (await page.locator(".is-off b").allTextContents()).map((text) => text.replace(/ (on|tomorrow).* at /, " ")),
      ["Opens 06:00", "Opens 06:00", "Opens 06:00", "2 more stations appear later."],
    );
    await mainButton(page).click();

    const opensMs = Date.now() + SOON_MS;
    const falling = { decay: { per_ms: 5 * MINUTE_MS, points: 1 }, tips: [{ text: "Above", cost: 2, delay_ms: 3000 }] };
    await stage.cluster.play(
      calendar("advent", [first, door(2, opensMs, opensMs + 10 * MINUTE_MS, falling), ...later]),
    );
    const polls = [];
    page.on("request", (request) => request.url().includes("/players/") && polls.push(request));
    await eventually(
      page,
      page
        .locator(".placeholder")
        .getByText(/^0:0\d$/)
        .or(stationOf(page, "Door 2")),
    );
    await stationOf(page, "Door 2").waitFor();
    // A busy machine delays timers, but the ordinary poll would come 15 s after the last one.
    const lateMs = Date.now() - opensMs;
    console.log(`        the door opened ${lateMs} ms late`);
    assert.ok(lateMs < 5000, `${lateMs} ms late`);
    await page.getByText(/^Closes in (10:00|9:\d\d)$/).waitFor();
    await page.getByText(/^Drops to 9 points in /).waitFor();
    await page.getByRole("button", { name: "Show a tip" }).waitFor();
    const since = polls.filter((request) => request.timing().startTime > opensMs).length;
    assert.ok(since <= 6, `${since} polls for an opening and a tip`);
  },

  async "an answer after the close stays as too late, and the total does not shrink"(stage) {
    const fromMs = Date.now() - MINUTE_MS;
    const tips = [{ text: "Above", cost: 2, delay_ms: 30 * MINUTE_MS }];
    const others = [
      door(1, fromMs, morning(3), { tips, decay: { per_ms: 2 * HOUR_MS, points: 3 } }),
      { id: "gone", code: "GONE", points: 1, window: { from: iso(fromMs - HOUR_MS), to: iso(fromMs) } },
    ];
    await stage.cluster.play(calendar("close", [...others, door(2, fromMs, fromMs + 10 * MINUTE_MS)]));
    const { context, page } = await phoneIn(stage, "close", "Anna", { serviceWorkers: "block" });
    await rowOf(page, "Door 2")
      .getByText(/^Closes in [89]:/)
      .waitFor();
    assert.deepEqual(await page.locator(".treasure b").allTextContents(), ["Door 2", "Door 1"]);
    await page.getByText("0 of 3 found").waitFor();
    await stage.accessible(page);
    await stage.picture(page, "timed-list");
    await scanCard(page, "GONE");
    await said(page, "Too late. This station has closed.");
    await show(stationOf(page, "Door 1"));
    await page.getByText(/^A tip comes in 2\d:/).waitFor();
    assert.equal(await page.getByRole("button", { name: "Show a tip" }).count(), 0);
    await stage.accessible(page);
    await stage.picture(page, "timed-card");

    const station = await show(stationOf(page, "Door 2"));
    const closesMs = Date.now() + SOON_MS;
    await stage.cluster.play(calendar("close", [...others, door(2, fromMs, closesMs)]));
    await eventually(page, page.getByText(/^Closes in 0:/));
    // The answer overtakes the poll for the close.
    const answered = page.waitForResponse(/\/claims$/);
    const isPoll = (url) => url.pathname.includes("/players/");
    await context.route(isPoll, async (route) => {
      await answered;
      await route.continue();
    });
    await waitUntil("the close", () => Date.now() > closesMs);
    await answer(station, "star");
    await station.locator(".outcome", { hasText: "Too late" }).getByText("star", { exact: true }).waitFor();
    await stage.picture(page, "timed-late");
    await page.reload();
    await openTab(page);
    await rowOf(page, "Door 2").getByText("Too late").waitFor();
    await page.getByText("1 station missed").waitFor();
    await page.getByText("0 of 3 found").waitFor();
    await stage.picture(page, "timed-missed");
  },
};
