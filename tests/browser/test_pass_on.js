/** Disqualifying a winner, and passing the prize on to the runner-up. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import { codeHunt, Crowd, fits, past, phoneAt } from "./harness/finale_steps.js";
import { Cluster, waitUntil } from "./harness/nodes.js";
import { eventually, goTo, inviteOrganiser, press, said, visit, visitAdmin, pressFolded } from "./harness/steps.js";

const NAMES = ["Anna", "Ben", "Cleo", "Dan"];

const huntOf = (hunt, more) =>
  codeHunt(hunt, [{ id: "cup", title: "Headphones", points: 50, supply: 1, voucher: true }], {
    join: { code: "TENT", max: 50, open: true },
    ...more,
  });
const dialogOf = (page) => page.getByRole("dialog");

async function look(stage, page, name) {
  assert.ok(await fits(page), name);
  await stage.accessible(page);
  await stage.picture(page, `pass-on-${name}`);
}

/** Lets players race for the prize. Resolves to them in the order of their claims, with names in that order. */
async function race(cluster, hunt, count) {
  const [node] = cluster.nodes;
  await cluster.play(huntOf(hunt));
  const crowd = new Crowd(node, hunt);
  const join = () => node.ask("POST", `${crowd.path}/join`, { key: randomUUID(), code: "TENT", name: "Guest" });
  const joined = await Promise.all(Array.from({ length: count }, join));
  const players = joined.map(({ player, token }) => ({ id: player, token, seq: 0 }));
  await crowd.find(players, "cup");
  const readFinders = async () => (await node.ask("GET", `${crowd.path}/treasures/cup/finders`)).finders;
  await waitUntil("the settlement", async () => (await readFinders()).every(({ outcome }) => outcome !== "pending"));
  const ranked = (await readFinders()).map(({ player }) => players.find(({ id }) => id === player));
  await Promise.all(ranked.map((one, at) => crowd.ask("PUT", one, "name", { name: NAMES[at] })));
  const holders = async () =>
    (await readFinders()).filter((one) => one.outcome === "won" && !one.voided).map(({ name }) => name);
  return { crowd, ranked, holders };
}

export const tests = {
  async "a banned winner's prize and voucher go to the first honest runner-up, during a pause"(stage) {
    const { crowd, ranked, holders } = await race(stage.cluster, "cheat", 4);
    const [anna, ben, cleo] = ranked;
    await crowd.ask("PUT", ben, "ban", {});
    const phone = await visit(stage, await stage.profile({ reducedMotion: "reduce" }), `/play/cheat#t=${cleo.token}`);
    const page = await phoneAt(stage, await inviteOrganiser(stage, "cheat"), `/hunt/cheat/${anna.id}`);
    await page.getByText("Rarely needed").tap();
    await page.getByRole("button", { name: "Void and pass on: Headphones" }).waitFor();
    await look(stage, page, "player");
    await press(page, "Ban…");
    assert.ok(await dialogOf(page).getByLabel("Void and pass on: Headphones").isChecked());
    await look(stage, page, "ban-dialog");
    await press(dialogOf(page), "Ban");
    await page.getByText(/The runner-up is .Cleo/).waitFor();
    await page.getByText("a new claim can win the prize first").waitFor();
    await look(stage, page, "dialog");
    await press(page, "Pause the hunt");
    await page.getByText("no new claim can win first").waitFor();
    await press(dialogOf(page), "Void and pass on");
    await said(page, /Headphones passed on to .Cleo.\. The hunt is still paused/);
    assert.deepEqual(await holders(), ["Cleo"]);
    const won = phone.getByRole("button", { name: "You won: Headphones" });
    await eventually(phone, won);
    await won.tap();
    await phone.locator(".voucher-code").waitFor();
    await stage.picture(phone, "pass-on-phone", { fullPage: true });
    await goTo(page, "/hunt/cheat/winners");
    await page.getByRole("button", { name: "Hand over: Headphones, Cleo" }).waitFor();
    assert.equal(await page.getByRole("button", { name: /pass on/i }).count(), 0);
  },

  async "after the end, another tab finishes what a closed one has begun"(stage) {
    const { crowd, ranked, holders } = await race(stage.cluster, "late", 3);
    await stage.cluster.play(huntOf("late", { closes_at: past() }));
    await crowd.ask("PUT", ranked[0], "ban", {});
    const link = await inviteOrganiser(stage, "late");
    const first = await phoneAt(stage, link, "/hunt/late/winners");
    await first.getByRole("button", { name: "Void and pass on: Headphones, Anna" }).waitFor();
    await look(stage, first, "winners");
    await press(first, "Void and pass on: Headphones, Anna");
    await first.getByText(/The runner-up is .Ben/).waitFor();
    assert.equal(await first.getByRole("button", { name: "Pause the hunt" }).count(), 0);
    await press(dialogOf(first), "Void and pass on");
    await said(first, "keep this page open");
    await first.close();
    assert.deepEqual(await holders(), []);

    const second = await phoneAt(stage, link, "/hunt/late/winners");
    await press(second, "Pass on: Headphones, Anna");
    await press(dialogOf(second), "Pass on");
    await said(second, /Headphones passed on to .Ben/);
    assert.deepEqual(await holders(), ["Ben"]);
    await goTo(second, "/hunt/late/reveal");
    await second.getByText("The results are final.").waitFor();
  },

  async "the organiser is told if there is no runner-up, or if a new claim has won first"(stage) {
    const { crowd, ranked, holders } = await race(stage.cluster, "rival", 2);
    const [anna, ben] = ranked;
    await crowd.ask("PUT", ben, "ban", {});
    const page = await phoneAt(stage, await inviteOrganiser(stage, "rival"), `/hunt/rival/${anna.id}`);
    await pressFolded(page, "Void and pass on: Headphones");
    await page.getByText("There is no runner-up").waitFor();
    assert.ok(await dialogOf(page).getByRole("button", { name: "Void and pass on" }).isDisabled());

    await crowd.ask("DELETE", ben, "ban");
    const [rival] = await crowd.add(["Rita"]);
    let grants = 0;
    await page.route("**/finds/cup", async (route) => {
      if (++grants === 2) await crowd.findReturned(rival, "cup");
      await route.continue();
    });
    await press(dialogOf(page), "Void and pass on");
    await said(page, /Rita. has won the prize with a new claim/);
    assert.deepEqual(await holders(), ["Rita"]);
  },

  async "below level 13, passing on is not offered"(stage) {
    const cluster = await Cluster.start({ certificate: stage.cluster.certificate, level: 12 });
    stage.origins.push(...cluster.nodes.map((node) => node.url));
    try {
      const { ranked, holders } = await race(cluster, "old", 2);
      const page = await visitAdmin(Object.assign(Object.create(stage), { cluster }), `/hunt/old/${ranked[0].id}`);
      await Promise.all([page.waitForResponse("**/v1/cluster"), press(page, "Ban…")]);
      await press(dialogOf(page), "Ban");
      await said(page, "Anna is banned.");
      assert.equal(
        await dialogOf(page)
          .or(page.getByText(/pass on/i))
          .count(),
        0,
      );
      assert.deepEqual(await holders(), ["Anna"]);
      await page.close();
    } finally {
      await cluster.stop();
    }
  },
};
