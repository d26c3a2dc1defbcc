/** Teams on /play: one player on several phones, created by the organiser or formed by the players. */
import assert from "node:assert/strict";

import { cairnctl } from "./harness/cairnctl.js";
import { waitUntil } from "./harness/nodes.js";
import { next, stationOf } from "./harness/play_steps.js";
import { openTab, poll, said, scoreIs, sendCode, storedMe, visit, waiting } from "./harness/steps.js";

const nothingWaits = (page) => page.getByText(/finds? to send/).waitFor({ state: "detached" });
const signedOut = (page) => page.getByRole("alert").getByText("Your team has a new card").waitFor();
const range = (length) => [...Array(length).keys()];

/** Opens a card's link in a new tab, as a scanner does. */
async function scan(context, link) {
  const page = await context.newPage();
  await page.goto(link);
  await page.locator(".treasure, main.task:not(.waiting)").first().waitFor();
  return page;
}

/** A chain in which each find requires the one before it, loose treasures, and three for after the renewal. */
function huntOf(id, { chain, loose }) {
  const treasures = [
    ...range(chain).map((at) => ({ code: `CHAIN${at}`, points: 50, requires: at > 0 ? [`chain${at - 1}`] : [] })),
    ...range(loose).map((at) => ({ code: `LOOSE${at}`, points: 1 })),
    ...range(3).map((at) => ({ code: `AFTER${at}`, points: 100 })),
    { code: "INTRUDER", points: 10000 },
  ].map((treasure) => ({ id: treasure.code.toLowerCase(), ...treasure }));
  const join = { code: "TENT", closed: true, rename: false };
  return { hunt: id, plane: "flat", look: { teams: true }, join, treasures };
}

/** The phones claim the loose treasures from `from` up to `to` between them, all at the same time. */
function claimLoose(pages, from, to) {
  return Promise.all(
    pages.map(async (page, first) => {
      for (let at = from + first; at < to; at += pages.length) await sendCode(page, `LOOSE${at}`);
    }),
  );
}

/** The first phone is offline during the others' `actions`, and reconnects while they make three more. */
async function playWithOneOffline(stage, pages, { chain, actions, kills }, scoreAtCluster) {
  const [away, ...others] = pages;
  const [home] = stage.cluster.nodes;
  await away.context().setOffline(true);
  for (const at of range(chain)) await sendCode(away, `CHAIN${at}`);
  await waiting(away, chain);
  await claimLoose(others, 0, actions / 2);
  if (kills) await stage.cluster.kill(home); // the node from which all phones have loaded the page
  try {
    await claimLoose(others, actions / 2, actions);
    await scoreAtCluster(actions);
    const score = 50 * chain + actions + 3;
    const began = Date.now();
    await Promise.all([away.context().setOffline(false), claimLoose(others, actions, actions + 3)]);
    await scoreAtCluster(score);
    console.log(`        the exact score ${Date.now() - began} ms after reconnecting`);
    for (const page of pages) {
      await nothingWaits(page);
      await poll(page);
      await scoreIs(page, `${score}`);
    }
    return score;
  } finally {
    if (kills) await stage.cluster.restart(home);
  }
}

/** The last phone is removed. Each of the others has a find that was made with the old token. */
async function removeLastPhone(stage, pages, hunt, team) {
  const [offline, unaware, closed, removed] = pages;
  for (const [at, page] of [offline, closed].entries()) {
    await page.context().setOffline(true);
    await sendCode(page, `AFTER${at}`);
    await waiting(page, 1);
  }
  await closed.close();
  // Neither notices the renewal by a poll before it has made its claim.
  const polls = /\/players\/[^/]+\?info=/;
  let release;
  const released = new Promise((resolve) => (release = resolve));
  const hold = (route) => released.then(() => route.continue()).catch(() => {});
  for (const page of [unaware, removed]) await page.context().route(polls, hold);
  await cairnctl(stage.cluster, "token", hunt, team.player);
  const rejected = removed.waitForResponse((response) => response.url().endsWith("/claims"));
  await Promise.all([sendCode(unaware, "AFTER2"), sendCode(removed, "INTRUDER")]);
  assert.equal((await rejected).status(), 401);
  await waiting(unaware, 1);
  release();
  for (const page of [offline, closed]) await page.context().setOffline(false);
  await Promise.all([offline, unaware, removed].map(signedOut));
  await unaware.getByText("Waiting finds are sent once you open the new link").waitFor();
  assert.equal(await removed.getByRole("button", { name: /^Join as/ }).count(), 0);
  await stage.picture(removed, "team-removed");
  await unaware.context().unroute(polls);

  const url = `--url=${stage.cluster.nodes[0].url}`;
  const [{ link }] = (await cairnctl(stage.cluster, "teams", "cards", hunt, team.name, url)).teams;
  await offline.goto(link);
  await Promise.all([unaware, closed].map((page) => scan(page.context(), link)));
}

async function playFourPhones(stage, hunt, size) {
  const { cluster } = stage;
  await cluster.play(huntOf(hunt, { chain: size.chain, loose: size.actions + 3 }));
  const [team] = (await cairnctl(cluster, "teams", "add", hunt, "Foxes", `--url=${cluster.nodes[0].url}`)).teams;
  const options = { serviceWorkers: size.kills ? "allow" : "block" };
  const pages = await Promise.all(range(4).map(async () => scan(await stage.profile(options), team.link)));
  for (const page of pages) await page.getByText("Foxes", { exact: true }).first().waitFor();
  const scoreAtCluster = (score) =>
    waitUntil(`a score of ${score}`, async () => {
      const page = await cluster.nodes.at(-1).ask("GET", `/v1/hunts/${hunt}/players/${team.player}?consistent=true`);
      assert.ok(Number(page.score) <= score, `a score of ${page.score}, not ${score}`);
      return Number(page.score) === score;
    });
  const score = await playWithOneOffline(stage, pages, size, scoreAtCluster);
  await removeLastPhone(stage, pages, hunt, team);
  await scoreAtCluster(score + 300);
  await poll(pages[1]); // the tab that was signed out follows the one that the scanner opened
  await scoreIs(pages[1], `${score + 300}`);
  await signedOut(pages[3]);
}

export const singleNode = true;

export const tests = {
  "four phones lose no claim while one is offline, or when one is removed": (stage) =>
    playFourPhones(stage, "four", { chain: 2, actions: 4, kills: false }),
};

export const longTests = {
  async "a team adds a phone, sees its finds, and follows its route offline"(stage) {
    const ids = ["gate", "zoo", "pond"];
    const treasures = ids.map((id) => ({ id, title: `The ${id}`, code: id.toUpperCase(), points: 10 }));
    const route = { order: "rotate", stations: ids };
    await stage.cluster.play({
      hunt: "formed",
      plane: "flat",
      look: { teams: true },
      join: { code: "TENT" },
      route,
      treasures,
    });
    const first = await visit(stage, await stage.profile(), "/play/formed#j=TENT");
    await first.getByLabel("Team name").fill("Owls");
    await first.getByRole("button", { name: "Start" }).tap();
    await openTab(first, "More");
    await first.getByRole("button", { name: "Add a phone" }).tap();
    await first.getByRole("img", { name: "QR code of your team's link" }).waitFor();
    await stage.picture(first, "team-add-phone");
    await stage.accessible(first);
    const link = await first.getByLabel("Your team's link", { exact: true }).inputValue();
    await first.getByRole("button", { name: "Continue", exact: true }).tap();
    const second = await scan(await stage.profile(), link);
    const { player } = await storedMe(second, "formed");
    const { open } = await stage.cluster.nodes[0].ask("GET", `/v1/hunts/formed/players/${player}`);
    const [one, two, three] = ids.map((_, at) => ids[(ids.indexOf(open[0].id) + at) % ids.length]);
    for (const page of [first, second]) await page.getByRole("heading", { name: `The ${one}` }).waitFor();

    // The phone knows only the first station, but takes the codes of later ones. One is out of turn.
    for (const page of [first, second]) await page.context().setOffline(true);
    for (const id of [one, three, two]) await sendCode(second, id);
    await waiting(second, 3);
    await second.getByText("The next one appears when you are back online.").waitFor();
    await second.context().setOffline(false);
    await said(second, "2 of 3 were finds");
    await first.context().setOffline(false);
    await said(first, new RegExp(`Your team found: (The ${one}, The ${two}|The ${two}, The ${one})`));
    await stationOf(first, `The ${one}`).getByText("Your team found this").waitFor();
    await next(stationOf(first, `The ${one}`));
    for (const page of [first, second]) await page.getByRole("heading", { name: `The ${three}` }).waitFor();
    await scoreIs(first, "20");
  },

  "four phones lose no claim while one is offline for 40 actions and a node dies": (stage) =>
    playFourPhones(stage, "forty", { chain: 10, actions: 40, kills: true }),
};
