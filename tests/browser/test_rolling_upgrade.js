/** The pages of an earlier release during a rolling upgrade to this build, behind a proxy that strips a prefix. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";

import { switchLanguage } from "./harness/earlier_steps.js";
import { waitUntil } from "./harness/nodes.js";
import { show, stationOf } from "./harness/play_steps.js";
import { withProxy } from "./harness/proxies.js";
import { isControlled, replaceWorker } from "./harness/service_worker.js";
import { eventually, huntOf, join, open, poll, scoreIs, sendCode, waiting } from "./harness/steps.js";

const CODES = { gate: "K7QXM2PLRA", frog: "W3HJD9TNCF" };
/** Without a place, /play does not load its map. */
const UNPLACED = [
  { id: "gate", code: CODES.gate, points: 10 },
  { id: "frog", code: CODES.frog, points: 5 },
];
const [CRANE] = huntOf().treasures;

/** The files below /pages/ that a program serves, from the table that its build has generated. */
function filesOf(program) {
  const table = readFileSync(resolve(program, "../../node/routes/site.c"), "utf8");
  return [...table.matchAll(/\{"(.+)", file_/g)].map(([, name]) => name);
}

/** The caches of the service worker, which are named after their release. */
const releasesOf = async (page) =>
  (await page.evaluate(() => caches.keys())).filter((name) => /cairn-play-/.test(name));

/** The tag of the pages that are served now. Early in a development version, it is still the release's. */
async function servedTag(page, base) {
  const etagOf = async (url) => (await fetch(url, { cache: "no-store" })).headers.get("ETag");
  return /[0-9a-f]{16}/.exec(await page.evaluate(etagOf, `${base}/pages/play-worker.js`))[0];
}

async function joinAt(stage, base, name) {
  const page = await open(await stage.profile(), `${base}/play/harbour`);
  await join(page, name, "TENT");
  return page;
}

async function cachedPhone(stage, base, name) {
  const page = await joinAt(stage, base, name);
  await isControlled(page);
  return page;
}

async function openAdmin(stage, base) {
  const page = await open(await stage.screen(), `${base}/admin`);
  await page.locator("input[type=password]").fill(stage.cluster.token);
  await page.keyboard.press("Enter");
  await page.getByText("Harbour Night").first().waitFor();
  return page;
}

const switchToFrench = (page) => switchLanguage(page, "Français", "fr");

export const upgradeTests = {
  async "cached pages and open tabs keep working while old and new nodes answer in turn, and afterwards"(stage) {
    const { cluster } = stage;
    const [first, ...others] = cluster.nodes;
    const files = filesOf(first.program);
    assert.ok(files.includes("play-worker.js"));
    await cluster.play(huntOf("harbour", { treasures: UNPLACED }));
    let pick = () => others[0];
    await withProxy(stage, { "/cairn": (path) => pick(path) }, async (proxy) => {
      const base = `${proxy.url}/cairn`;
      const [tab, offline] = await Promise.all(["Anna", "Ben"].map((name) => cachedPhone(stage, base, name)));
      const admin = await openAdmin(stage, base);
      const screen = await open(await stage.screen(), `${base}/screen/harbour`);
      await screen.getByText("Harbour Night").first().waitFor();
      await offline.context().setOffline(true);
      await sendCode(offline, CODES.gate);
      await waiting(offline, 1);

      await cluster.upgrade(first);
      for (const file of files) await first.read(`/pages/${file}`);

      // First visits that get the page from one release, and its files from the other.
      for (const [pageFrom, filesFrom] of [
        [first, others[0]],
        [others[0], first],
      ]) {
        pick = (path) => (path.startsWith("/pages/") ? filesFrom : pageFrom);
        await (await joinAt(stage, base, `Guest of ${pageFrom.name}`)).context().close();
      }

      // The old tab loads its map and another language, and is then opened again from its cache.
      let turn = 0;
      pick = () => cluster.nodes[turn++ % 2];
      await cluster.play(huntOf("harbour", { treasures: [...UNPLACED, CRANE] }));
      await eventually(tab, tab.getByRole("application"));
      await sendCode(tab, CODES.frog);
      await scoreIs(tab, "5");
      await switchToFrench(tab);
      await tab.reload();
      await scoreIs(tab, "5");

      pick = () => first;
      for (const node of others) await cluster.upgrade(node);
      for (const page of [admin, screen]) await switchToFrench(page);

      // The phone that was offline loads the new map into its old page, and replaces its worker and its cache.
      await offline.context().setOffline(false);
      await eventually(offline, offline.getByRole("application"));
      await scoreIs(offline, "10");
      const tag = await servedTag(offline, base);
      await replaceWorker(offline);
      await waitUntil("the new cache", async () => (await releasesOf(offline)).every((name) => name.endsWith(tag)));

      // The new page starts without a network, and delivers what the old one has queued.
      proxy.down = true;
      await offline.context().setOffline(true);
      await sendCode(offline, CODES.frog);
      await waiting(offline, 1);
      await offline.reload();
      await waiting(offline, 1);
      await (await show(stationOf(offline, "Crane"))).getByRole("application").waitFor();
      proxy.down = false;
      await offline.context().setOffline(false);
      await poll(offline);
      await scoreIs(offline, "15");
      await screen.getByRole("listitem").filter({ hasText: "Ben" }).getByText("15", { exact: true }).waitFor();
      assert.deepEqual(proxy.strays, []);
    });
  },
};
