/** A passer-by's prize, from its card to the desk. */
import assert from "node:assert/strict";

import { codeHunt, Crowd, downloadWorkbook, fits, phoneAt } from "./harness/finale_steps.js";
import { waitUntil } from "./harness/nodes.js";
import { showVoucher } from "./harness/play_steps.js";
import { scanQrCode } from "./harness/printing.js";
import { goTo, inviteOrganiser, open, press, said, visit } from "./harness/steps.js";

const SEARCH = "Voucher code, winner or prize";

const prizeHunt = (hunt, supply) =>
  codeHunt(
    hunt,
    [{ id: "cup", title: "Headphones", points: 1, supply, voucher: true, after: "Collect it at the tent" }],
    {
      join: { code: "TENT", max: 50, open: true },
    },
  );

const rows = (page) => page.locator(".winners li");
const handOver = (page) => page.getByRole("button", { name: /^Hand over:/ });
const warning = (page, text) => page.getByRole("alert").getByText(text);

async function look(stage, page, name) {
  assert.ok(await fits(page), name);
  await stage.accessible(page);
  await stage.picture(page, `desk-${name}`);
}

/** A new phone that opens the prize's card, enters a name and wins. */
async function passBy(stage, hunt, name) {
  const context = await stage.profile({ reducedMotion: "reduce" });
  const page = await visit(stage, context, `/play/${hunt}#c=CODEcup`);
  await page.getByLabel("Your name").fill(name);
  assert.equal(await page.getByLabel("Hunt code").count(), 0);
  await press(page, "Start");
  await page.locator("section.voucher").getByText("Collect it at the tent").waitFor();
  return { context, page, code: await page.locator(".voucher-code").textContent() };
}

export const tests = {
  async "a passer-by wins, keeps the voucher offline, and collects the prize once"(stage) {
    const { nodes, token } = stage.cluster;
    await stage.cluster.play(prizeHunt("fair", 2));
    const crowd = new Crowd(nodes[0], "fair");
    const [namesake] = await crowd.add(["Sam"]);
    await crowd.find([namesake], "cup");
    const { context, page, code } = await passBy(stage, "fair", "Sam");
    await page.evaluate(() => navigator.serviceWorker.ready);
    await context.setOffline(true);
    await page.reload();
    assert.equal(await page.locator(".voucher-code").textContent(), code);
    await context.setOffline(false);
    const { dialog } = await showVoucher(page);
    const link = await scanQrCode(dialog.locator(".qr"));

    // The camera opens a new tab, in a browser that has had the organiser's link.
    const list = await phoneAt(stage, await inviteOrganiser(stage, "fair"), "/hunt/fair/winners");
    await rows(list).nth(1).waitFor();
    assert.equal(
      await rows(list)
        .getByText(/^Sam \(\w{4}\)$/)
        .count(),
      2,
    );
    assert.ok(!(await list.content()).includes(code));
    const desk = await open(list.context(), link);
    await said(desk, "Valid voucher");
    assert.equal(await rows(desk).count(), 1);
    assert.ok(!(await rows(desk).getByRole("link").getAttribute("href")).endsWith(namesake.id));
    await look(stage, desk, "valid");
    await handOver(desk).tap();
    await dialog.getByText(/Collected at \d\d:\d\d/).waitFor({ timeout: 5000 });
    await said(desk, /Headphones.* handed over to/);
    assert.equal(await desk.getByRole("alert").count(), 0);
    await stage.picture(desk, "desk-handed");

    // A copy of the voucher reaches a desk that has to sign in first.
    const second = await open(await stage.profile(), link.replace(nodes[0].url, nodes[1].url));
    await second.getByLabel("Token", { exact: true }).fill(token);
    await press(second, "Sign in");
    await warning(second, /Already handed over \(\d\d:\d\d\)/).waitFor();
    assert.equal(await handOver(second).count(), 0);
    await look(stage, second, "used");

    await goTo(list, "/hunt/fair/export");
    await press(list, "Prepare files");
    const { Winners } = await downloadWorkbook(list, "fair");
    assert.deepEqual(
      Winners.slice(1).map(([, prize, place, , handed]) => [prize, place, Boolean(handed?.date)]),
      [
        ["Headphones", 1, false],
        ["Headphones", 2, true],
      ],
    );

    await rows(second).getByRole("button", { name: /^Undo/ }).tap();
    await press(second.getByRole("dialog"), "Undo");
    await dialog.getByText("Collected at").waitFor({ state: "detached" });
    await said(desk, "Valid voucher");
  },
};

export const longTests = {
  async "a typed code finds its winner, and of two desks that press at once, one is warned"(stage) {
    const { nodes } = stage.cluster;
    await stage.cluster.play(prizeHunt("typed", 3));
    const link = await inviteOrganiser(stage, "typed");
    const desks = await Promise.all(
      nodes.slice(1).map((node) => phoneAt(stage, link, "/hunt/typed/winners/ABCD2345", { node })),
    );
    const [one, other] = desks;
    await warning(one, "No such voucher.").waitFor();
    await look(stage, one, "unknown");
    const crowd = new Crowd(nodes[0], "typed");
    const [benjamin, cheat] = await crowd.add(["Benjamin", "Cheat"]);
    await crowd.find([benjamin, cheat], "cup");
    await crowd.awarded(2);
    const { winners } = (await nodes[0].ask("GET", "/v1/hunts/typed/awards")).awards[0];
    const codeOf = ({ id }) => winners.find(({ player }) => player === id).voucher;

    await one.getByLabel(SEARCH).fill("Benjamin");
    await said(one, "1 match");
    await one.getByLabel(SEARCH).fill(codeOf(benjamin).slice(1));
    await said(one, "A voucher code has 8 characters.");
    await crowd.ask("PUT", cheat, "actions/1/void", {});
    await other.getByLabel(SEARCH).fill(codeOf(cheat));
    await warning(other, "No such voucher.").waitFor();

    const typed = ` ${codeOf(benjamin).toLowerCase().replaceAll("0", "O").replaceAll("1", "l").replace(/.{4}/, "$& ")}`;
    for (const desk of desks) {
      await desk.getByLabel(SEARCH).fill(typed);
      await said(desk, "Valid voucher");
    }
    // Each request is held until both desks have pressed.
    let held = 0;
    const hold = async (route) => {
      held++;
      await waitUntil("both desks", () => held >= 2);
      await route.continue();
    };
    for (const desk of desks) await desk.route(/adjustments/, hold);
    await Promise.all(desks.map((desk) => handOver(desk).tap()));
    const warned = await waitUntil("one warning", async () => {
      const counts = await Promise.all(
        desks.map((desk) => desk.getByRole("dialog", { name: "Already handed over" }).count()),
      );
      return desks[counts.indexOf(1)];
    });
    const first = warned === one ? other : one;
    await said(first, /Headphones.* handed over to .*Benjamin/);
    assert.equal(await first.getByRole("alert").count(), 0);
    assert.equal((await crowd.ask("GET", benjamin, "corrections?consistent=true")).corrections.length, 1);
  },
};
