/** Open tabs and the cached /play of release 0.3.0, after their cluster has risen to the newest level. */
import assert from "node:assert/strict";

import { waitUntil } from "./harness/nodes.js";
import { eventually, huntOf, join, press, scoreIs, sendCode, storedMe, visit, visitAdmin } from "./harness/steps.js";

const BASE = "/v1/hunts/harbour";
const GATE = { id: "gate", code: "K7QXM2PLRA", points: 10 };
const FROG = { id: "frog", code: "W3HJD9TNCF", points: 5 };
const QUESTIONS = [
  { id: "year", question: "When?", answers: ["1789"], match: "auto", tips: [{ text: "Bastille" }], points: 100 },
  { id: "sum", question: "How many?", answers: ["50"], skip: true, points: 1000 },
];

export const upgradeTests = {
  async "/play, /admin and /screen go on with a hunt that has the new kinds of question"(stage) {
    const { cluster } = stage;
    const [node] = cluster.nodes;
    await cluster.play(huntOf("harbour", { treasures: [GATE, FROG] }));
    const phone = await visit(stage, await stage.profile(), "/play/harbour");
    await join(phone, "Anna", "TENT");
    await phone.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await sendCode(phone, GATE.code);
    await scoreIs(phone, "10");
    const { player } = await storedMe(phone, "harbour");
    const screen = await visit(stage, await stage.screen(), "/screen/harbour");
    const admin = await visitAdmin(stage, "/hunt/harbour/progress");
    const row = admin.locator(".standings li", { hasText: "Anna" });
    await row.waitFor();
    await press(admin, "Pause");
    await admin.getByRole("button", { name: "Resume", exact: true }).waitFor();

    await cluster.upgradeAndRise();
    await press(admin, "Resume");
    await press(admin.getByRole("dialog"), "Resume");
    await waitUntil("the hunt to go on", async () => (await node.ask("GET", BASE)).play === "open");
    await cluster.play(huntOf("harbour", { treasures: [GATE, FROG, ...QUESTIONS], keep_answers: true }));
    await node.ask("PUT", `${BASE}/players/${player}/finds/frog`, {});

    // The grant has taken the phone's next seq. The new /play would offer the tip.
    await eventually(phone, phone.locator("#answer-year"));
    assert.equal(await phone.getByRole("button", { name: /tip/i }).count(), 0);
    await phone.locator("#answer-year").fill("1,789");
    await phone.keyboard.press("Enter");
    await scoreIs(phone, "115");

    await row.getByText("3 of 4 found").waitFor();
    await row.click();
    await admin.getByLabel("to deduct").fill("25");
    await press(admin, "Apply");
    await admin.getByText("140 points").waitFor();
    await screen.getByRole("listitem").filter({ hasText: "Anna" }).getByText("140", { exact: true }).waitFor();
  },
};
