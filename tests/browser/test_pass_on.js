/** Voiding an award, and giving its unit to a runner-up or to any other team. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";

import { codeHunt, Crowd, fits, past, phoneAt } from "./harness/finale_steps.js";
import { waitUntil } from "./harness/nodes.js";
import { followLink, ON_PHONE, sharedOrganiser } from "./harness/shared_tabs.js";
import { eventually, goTo, inviteOrganiser, join, press, said, scoreIs, storedMe } from "./harness/steps.js";
import { visit, visitAdmin } from "./harness/steps.js";

const NAMES = ["Anna", "Ben", "Cleo", "Dan"];

const CUP = { id: "cup", title: "Headphones", points: 50, voucher: true };

const huntOf = (hunt, more, supply = 1) =>
  codeHunt(
    hunt,
    [
      { ...CUP, supply },
      { id: "gate", title: "Gate", points: 1 },
    ],
    {
      join: { code: "TENT", max: 50, open: true },
      ...more,
    },
  );
const dialogOf = (page) => page.getByRole("dialog");
const heirMenu = (page) => page.getByLabel("Who gets it");
const chosenIn = (page) => heirMenu(page).evaluate((menu) => menu.selectedOptions[0].text.split(" · ")[0]);
const suggests = (page, name) => waitUntil(`the suggestion ${name}`, async () => (await chosenIn(page)) === name);

/** For two of the dialog's polls, changes the choice between each rendering and its effects, which wait for a frame. */
const choicesUndoneByPolls = (page, players) =>
  heirMenu(page).evaluate(async (menu, [one, other]) => {
    const request = window.requestAnimationFrame;
    let [chosen, undone] = [menu.value, 0];
    const change = () => {
      if (menu.value !== chosen) undone++;
      menu.value = chosen = chosen === one ? other : one;
      menu.dispatchEvent(new Event("change"));
    };
    window.requestAnimationFrame = (callback) => (queueMicrotask(change), request(callback));
    await new Promise((resolve) => setTimeout(resolve, 6000));
    window.requestAnimationFrame = request;
    return undone + (menu.value === chosen ? 0 : 1);
  }, players);

const optionsOf = async (page) =>
  (await heirMenu(page).locator("option").allTextContents()).map((one) => one.split(" · ")[0]);

const findersOf = async ({ node, path }) => (await node.ask("GET", `${path}/treasures/cup/finders`)).finders;

const holdersOf = async (crowd) =>
  (await findersOf(crowd)).filter((one) => one.outcome === "won" && !one.voided).map(({ name }) => name);

async function awaitEpochs(node, count) {
  const read = async () => Number((await node.ask("GET", "/v1/cluster")).epoch);
  const last = (await read()) + count;
  await waitUntil(`epoch ${last}`, async () => (await read()) >= last);
}

/** A phone whose player has joined. */
async function phoneOf(stage, hunt, name) {
  const phone = await visit(stage, await stage.profile({ serviceWorkers: "block" }), `/play/${hunt}`);
  await join(phone, name);
  return phone;
}

const scan = (phone, treasure) => phone.evaluate((code) => (location.hash = `c=${code}`), `CODE${treasure}`);

const sharedPhoneAt = (stage, link, route) => sharedOrganiser(stage, link, { route, ...ON_PHONE });

async function look(stage, page, name) {
  assert.ok(await fits(page), name);
  await stage.accessible(page);
  await stage.picture(page, `pass-on-${name}`);
}

/** Lets players race for the prize. Resolves to them in the order of their claims, with names in that order. */
async function race(cluster, hunt, count, supply) {
  const [node] = cluster.nodes;
  await cluster.play(huntOf(hunt, {}, supply));
  const crowd = new Crowd(node, hunt);
  const enter = () => node.ask("POST", `${crowd.path}/join`, { key: randomUUID(), code: "TENT", name: "Guest" });
  const joined = await Promise.all(Array.from({ length: count }, enter));
  const players = joined.map(({ player, token }) => ({ id: player, token, seq: 0 }));
  await crowd.find(players, "cup");
  await waitUntil("the settlement", async () => (await findersOf(crowd)).every(({ outcome }) => outcome !== "pending"));
  const ranked = (await findersOf(crowd)).map(({ player }) => players.find(({ id }) => id === player));
  await Promise.all(ranked.map((one, at) => crowd.ask("PUT", one, "name", { name: NAMES[at] })));
  return { crowd, ranked };
}

export const singleNode = true;

export const tests = {
  async "after the end, four clicks give a cheat's prize to the team that came epochs later"(stage) {
    const [home] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("late"));
    const crowd = new Crowd(home, "late");
    const [cheat] = await crowd.add(["Cheat", "Bystanders"]);
    const phone = await phoneOf(stage, "late", "Owls");
    await crowd.find([cheat], "cup");
    await crowd.awarded(1);
    await awaitEpochs(home, 3);
    await scan(phone, "cup");
    await said(phone, "The last one is gone. If a win is voided, the organiser can give it to whoever came next.");
    await stage.picture(phone, "pass-on-sold-out");
    assert.equal((await findersOf(crowd)).length, 1, "the second team has no claim that could lose");
    await stage.cluster.play(huntOf("late", { closes_at: past() }));

    const page = await sharedPhoneAt(stage, await inviteOrganiser(stage, "late"));
    await page.evaluate(() => addEventListener("click", () => (window.clicks = (window.clicks ?? 0) + 1), true));
    await page.getByRole("link", { name: "Winners" }).click();
    await press(page, "Void: Headphones, Cheat");
    await press(dialogOf(page), "Void");
    await suggests(page, "Owls");
    await press(dialogOf(page), "Give");
    await said(page, /Headphones given to .Owls/);
    assert.equal(await page.evaluate(() => window.clicks), 4);
    assert.deepEqual(await holdersOf(crowd), ["Owls"]);
    await page.getByRole("button", { name: "Hand over: Headphones, Owls" }).waitFor();
    assert.equal(await page.getByRole("button", { name: /^Give to/ }).count(), 0);

    const won = phone.getByRole("button", { name: "You won: Headphones" });
    await eventually(phone, won);
    await won.tap();
    const code = await phone.locator(".voucher-code").innerText();
    const { token } = await home.ask("POST", "/v1/hunts/late/desk", { hours: 1 });
    await followLink(page, `/admin#hunt=late&d=${token}`);
    await page.getByRole("heading", { name: "Prize desk" }).waitFor();
    await page.getByLabel("Voucher code").fill(code);
    await said(page, "Valid voucher");
    await press(page, "Hand over: Headphones, Owls");
    await said(page, /^Handed over/);
    await goTo(page, "/hunt/late/reveal");
    await page.getByText("The results are final.").waitFor();
  },

  async "a banned winner's prize goes to any team during a pause, whose phone then plays on"(stage) {
    const { crowd, ranked } = await race(stage.cluster, "cheat", 3);
    const [anna, ben] = ranked;
    await crowd.ask("PUT", ben, "ban", {});
    const phone = await phoneOf(stage, "cheat", "Owls");
    await phone.context().setOffline(true);
    const page = await sharedPhoneAt(stage, await inviteOrganiser(stage, "cheat"), `/hunt/cheat/${anna.id}`);
    await press(page, "Ban…");
    assert.ok(await dialogOf(page).getByLabel("Void find: Headphones").isChecked());
    await press(dialogOf(page), "Ban");
    await press(dialogOf(page), "Void");
    await suggests(page, "Cleo");
    // The organiser thinks it over.
    await press(dialogOf(page), "Cancel");
    await goTo(page, "/hunt/cheat/winners");
    await page.getByText("1 free").waitFor();
    await look(stage, page, "winners");
    await press(page, "Give to… Headphones");
    await heirMenu(page).getByText("Owls").waitFor({ state: "attached" });
    assert.deepEqual(await optionsOf(page), ["Cleo", "Owls"]);
    await page.getByText("a new claim can win the prize first").waitFor();
    await look(stage, page, "dialog");
    await press(page, "Pause the hunt");
    await page.getByText("no new claim can win first").waitFor();
    await heirMenu(page).selectOption("Owls");
    await page.getByLabel("Message to the team").fill("For fair play");
    await press(dialogOf(page), "Give");
    await said(page, /Headphones given to .Owls.\. The hunt is still paused/);
    assert.deepEqual(await holdersOf(crowd), ["Owls"]);

    // The phone has not heard of the gift, so it numbers its next find like it.
    await crowd.node.ask("DELETE", `${crowd.path}/pause`);
    await scan(phone, "gate");
    await phone.getByText(/1 find to send/).waitFor();
    await phone.context().setOffline(false);
    await eventually(phone, phone.getByText("Headphones: The organiser has given you this prize"));
    await scoreIs(phone, "51");
    const { player } = await storedMe(phone, "cheat");
    const { found, decisions } = await crowd.node.ask("GET", `${crowd.path}/players/${player}?consistent=true`);
    assert.deepEqual([found, decisions[0].seq, decisions[0].reason], [["gate"], "1", "For fair play"]);
  },

  async "two organisers who are offered the same runner-up give one unit each to two"(stage) {
    const { crowd, ranked } = await race(stage.cluster, "pair", 4, 2);
    const link = await inviteOrganiser(stage, "pair");
    await Promise.all(ranked.slice(0, 2).map((one) => crowd.ask("PUT", one, "actions/1/void", {})));
    const pages = await Promise.all([sharedPhoneAt, phoneAt].map((open) => open(stage, link, "/hunt/pair/winners")));
    for (const page of pages) await press(page, "Give to… Headphones");
    for (const page of pages) await suggests(page, "Cleo");
    const [first, second] = pages;
    await press(dialogOf(first), "Give");
    await said(first, /Headphones given to .Cleo/);
    await press(dialogOf(second), "Give");
    await second.getByText(/Cleo. already has it/).waitFor();
    assert.equal(await choicesUndoneByPolls(second, [ranked[0].id, ranked[3].id]), 0);
    await heirMenu(second).selectOption(ranked[3].id);
    await press(dialogOf(second), "Give");
    await said(second, /Headphones given to .Dan/);
    assert.deepEqual(await holdersOf(crowd), ["Cleo", "Dan"]);
  },
};

export const longTests = {
  async "nothing is given after Cancel, and the organiser is told if a new claim has won first"(stage) {
    const { crowd } = await race(stage.cluster, "rival", 2);
    const [rival] = await crowd.add(["Rita"]);
    const page = await phoneAt(stage, await inviteOrganiser(stage, "rival"), "/hunt/rival/winners");
    let gifts = 0;
    await page.route("**/finds/cup", (route) => (gifts++, route.fulfill({ status: 409, json: { code: "sold_out" } })));
    await press(page, "Void: Headphones, Anna");
    await press(dialogOf(page), "Void");
    await suggests(page, "Ben");
    await press(dialogOf(page), "Give");
    await said(page, "Waiting for the void to take effect");
    await look(stage, page, "waiting");
    await press(dialogOf(page), "Cancel");
    await awaitEpochs(crowd.node, 2);
    const sent = gifts;
    await awaitEpochs(crowd.node, 3);
    assert.equal(gifts, sent);

    await page.unrouteAll();
    await page.route("**/finds/cup", (route) => crowd.findReturned(rival, "cup").then(() => route.continue()), {
      times: 1,
    });
    await press(page, "Give to… Headphones");
    await suggests(page, "Ben");
    await press(dialogOf(page), "Give");
    await said(page, /Headphones did not go to .Ben/);
    assert.deepEqual(await holdersOf(crowd), ["Rita"]);
  },

  async "among more than 1000 players, the one who gets a prize that nobody has won is searched for"(stage) {
    await stage.cluster.play(huntOf("crowd", { join: { code: "TENT", max: 2000 } }));
    const crowd = new Crowd(stage.cluster.nodes[0], "crowd");
    await crowd.find(await crowd.add(Array(1100).fill("")), "gate");
    await crowd.add(["Zoë"]);
    await awaitEpochs(crowd.node, 3);
    const page = await visitAdmin(stage, "/hunt/crowd/winners");
    await page.getByText("Prizes that are left (1)").click();
    await press(page, "Give to… Headphones");
    await page.getByText("Nobody else is known to have reached this prize.").waitFor();
    await page.getByLabel("Search by name", { exact: true }).fill("zoe");
    await heirMenu(page).selectOption("Zoë");
    await press(dialogOf(page), "Give");
    await said(page, /Headphones given to .Zoë/);
    assert.deepEqual(await holdersOf(crowd), ["Zoë"]);
  },
};
