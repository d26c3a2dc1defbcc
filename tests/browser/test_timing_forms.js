/** The editor's forms for the timer, timed stations and divisions, and their preview. */
import assert from "node:assert/strict";

import { goTo, press, said, visitAdmin } from "./harness/steps.js";
import { publishNew } from "./harness/template_steps.js";

const LAPTOP = { viewport: { width: 1400, height: 900 }, reducedMotion: "reduce" };

const field = (page, label) => page.getByLabel(label, { exact: true });
const section = (page, name) => page.locator(".editor-bar").getByRole("link", { name }).click();
const openCard = (page, name) => page.locator(".station-name", { hasText: name }).click();
const names = (page) => page.locator(".station-name").allInnerTexts();

async function publishAgain(stage, page, id, version) {
  await press(page, "Publish");
  await said(page, `Version ${version} `);
  return stage.cluster.nodes[0].ask("GET", `/v1/hunts/${id}`);
}

export const tests = {
  async "a hunt gets a timer with a limit, and divisions whose ids outlast their titles"(stage) {
    const page = await visitAdmin(stage, "/new", LAPTOP);
    await page.getByRole("button", { name: "QR hunt" }).click();
    await section(page, "Times and rules");
    const timer = field(page, "Time each player or team");
    assert.equal(await timer.isVisible(), false);
    await page.getByText("Timer, daily stations and divisions").click();
    await timer.check();
    const start = field(page, "Starts the timer");
    for (const label of ["2. The entrance", "The first find", "A new card with a QR code"])
      await start.selectOption({ label });
    await field(page, "Time limit").fill("1,5");
    await field(page, "Unit: Time limit").selectOption("hours");
    await field(page, "Cut-off").fill("60");
    await page.getByText("The cut-off must not be shorter than the time limit.").waitFor();
    await field(page, "Cut-off").fill("100");
    await field(page, "Penalty per minute").fill("");
    await page.getByText("Enter a penalty too").waitFor();
    await field(page, "Penalty per minute").fill("2");

    await field(page, "Also rank by division").check();
    for (let number = 1; number <= 16; number++) {
      if (number > 2) await press(page, "Add a division");
      await field(page, `Division ${number}`).fill(`Year ${number}`);
    }
    assert.equal(await page.getByRole("button", { name: "Add a division" }).count(), 0);
    for (let number = 16; number > 3; number--) await press(page, `Remove division ${number}`);
    await page.getByText("Give the finish at least 51 points.").waitFor();
    await stage.accessible(page);
    await stage.picture(page, "timing-timer", { fullPage: true });
    await press(page, "Give the finish 51 points");

    await section(page, "Stations");
    await openCard(page, "Start");
    await page.getByText("Help and story").click();
    await page.getByText("More settings").click();
    await page.getByText("Opening times").click();
    const lacking =
      /^(Answer a question|Take a photo|Points|Add a tip|Opens only after)$|may skip|has a prize|fall|one of/;
    assert.deepEqual(
      await page.locator(".station-form").getByText(lacking).locator("visible=true").allInnerTexts(),
      [],
    );
    await openCard(page, "Finish");
    await field(page, "Answer a question").check();
    assert.equal(await page.getByText(/^(Multiple choice|Tries)$/).count(), 0);
    await field(page, "Scan a QR code").check();
    await stage.picture(page, "timing-finish", { fullPage: true });
    await press(page, "Remove this station");
    await said(page, "The timer is off.");
    await press(page, "Undo");
    await press(page, "Add a station");
    assert.deepEqual(await names(page), ["Start", "The entrance", "The window", "The seat", "Station 5", "Finish"]);
    const hunt = await publishNew(stage, page);
    const ids = hunt.treasures.map(({ id }) => id);
    assert.deepEqual(
      [hunt.timer, hunt.treasures.map(({ points }) => points)],
      [{ start: ids[0], finish: ids[5], limit_ms: 5400000, penalty: 2, cutoff_ms: 6000000 }, [0, 10, 10, 10, 10, 51]],
    );

    await goTo(page, `/edit/${hunt.hunt}/times`);
    assert.equal(await field(page, "Time limit").inputValue(), "90");
    await field(page, "Also rank by division").uncheck();
    await field(page, "Also rank by division").check();
    await field(page, "Division 3").fill("Teachers");
    await press(page, "Remove division 1");
    assert.equal(await page.getByRole("button", { name: "Remove division" }).count(), 0);
    const { divisions } = await publishAgain(stage, page, hunt.hunt, 2);
    assert.deepEqual(divisions, [hunt.divisions[1], { id: hunt.divisions[2].id, title: "Teachers" }]);
  },

  async "a calendar opens a station each day across a change of the clocks, and its finale waits for any two"(stage) {
    const page = await visitAdmin(stage, "/new", { ...LAPTOP, timezoneId: "Europe/Berlin" });
    await page.getByRole("button", { name: "Advent calendar" }).click();
    await section(page, "Times and rules");
    await field(page, "First day and time").fill("2030-03-29T07:00");
    await field(page, "Each closes at").fill("20:00");
    await press(page, "Set the stations' times");
    await said(page, "The first station opens on 29 Mar 2030, 07:00, and the last on 31 Mar 2030, 07:00.");

    await section(page, "Stations");
    await press(page, "Add a station");
    await field(page, "Answer 1").fill("sleigh");
    assert.equal(await field(page, "Opens").inputValue(), "2030-04-01T07:00");
    await field(page, "Opens only after").selectOption({ label: "1. Door 1" });
    await press(page, "Add");
    await press(page, "Add 2 more at once");
    await field(page, "Players need").selectOption("Any 2 of these");
    await press(page, "Clear: Closes");
    await field(page, "Points fall over time").check();
    await field(page, "Lowest points").fill("4");
    await page.getByText("Help and story").click();
    await press(page, "Add a tip");
    await field(page, "Tip 1").fill("It glides.");
    await field(page, "Wait for tip 1 after the opening").fill("90");
    await stage.accessible(page);
    await stage.picture(page, "timing-station", { fullPage: true });
    const { treasures } = await publishNew(stage, page);
    const { window, requires, requires_any, decay, tips } = treasures[3];
    assert.deepEqual(treasures[2].window, { from: "2030-03-31T05:00:00Z", to: "2030-03-31T18:00:00Z" });
    assert.deepEqual(
      [window, requires.length, requires_any, decay.per_ms, decay.floor, tips[0].delay_ms],
      [{ from: "2030-04-01T05:00:00Z" }, 3, 2, 3600000, 4, 5400000],
    );
  },
};

export const longTests = {
  async "a station can wait for 64 others, and no more"(stage) {
    const treasures = Array.from({ length: 66 }, (_, at) => ({ id: `s${at}`, code: `LONGCODE${at}`, points: 1 }));
    Object.assign(treasures[0], { title: "Finale", requires: ["s1"] });
    await stage.cluster.nodes[0].ask("PUT", "/v1/hunts/many", { hunt: "many", plane: "geo", treasures });
    const page = await visitAdmin(stage, "/edit/many", LAPTOP);
    await openCard(page, "Finale");
    await page.getByText("Times, prize and order").click();
    await press(page, "Add 63 more at once");
    assert.equal(await field(page, "Opens only after").innerText(), "No station to add");
    assert.equal((await publishAgain(stage, page, "many", 2)).treasures[0].requires.length, 64);
  },
};
