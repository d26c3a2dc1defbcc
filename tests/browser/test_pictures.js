/** Pictures on /play: failover, verification and the limits of their storage. test_map.js opens them offline. */
import assert from "node:assert/strict";

import { cachedPaths, pictureOf, upload } from "./harness/map_steps.js";
import { waitUntil } from "./harness/nodes.js";
import { show, stationOf } from "./harness/play_steps.js";
import { eventually, huntOf, join, phoneIn, press, visit } from "./harness/steps.js";

const [SHIP, BEACH] = [pictureOf("ship"), pictureOf("beach")];

function album(id, ...pictures) {
  const treasures = pictures.map(({ sha }, i) => ({
    id: `t${i}`,
    code: `CODE${i}`,
    points: 1,
    title: `Picture ${i}`,
    picture: sha,
  }));
  return huntOf(id, { treasures });
}

const shown = (page) => page.locator("button.picture img");
const storedOf = async (page, hunt) =>
  (await cachedPaths(page)).filter((path) => path.startsWith(`/v1/hunts/${hunt}/`));

export const tests = {
  async "a picture that one node corrupts comes from another, and a tap enlarges it"(stage) {
    await stage.cluster.play(album("album", SHIP));
    await upload(stage.cluster, "album", SHIP);
    const context = await stage.profile({ serviceWorkers: "block" });
    const wrong = { contentType: "image/webp", body: BEACH.bytes };
    await context.route(`${stage.cluster.nodes[0].url}/**/files/*`, (route) => route.fulfill(wrong));
    const page = await visit(stage, context, "/play/album");
    const elsewhere = page.waitForResponse((one) => one.url().endsWith(SHIP.sha) && !one.url().includes("//n1."));
    await join(page, "Anna", "TENT");
    assert.equal((await elsewhere).status(), 200);
    assert.match(await shown(page).getAttribute("src"), /^blob:/);
    await shown(page).tap();
    const large = page.getByRole("dialog").locator("img");
    await large.tap();
    assert.equal((await large.boundingBox()).width, 900);
    await stage.picture(page, "picture-enlarged");
    await stage.accessible(page);
    await page.getByRole("dialog").getByRole("button").tap();
    await page.getByRole("dialog").waitFor({ state: "hidden" });
  },
};

export const longTests = {
  async "a missing or undecodable picture is left out, and a late upload appears, without storage"(stage) {
    const broken = pictureOf(Buffer.concat([SHIP.bytes.subarray(0, 16), Buffer.alloc(100)]));
    await stage.cluster.play(album("gaps", broken, SHIP));
    await upload(stage.cluster, "gaps", broken);
    const context = await stage.profile({ serviceWorkers: "block" });
    await context.addInitScript(() => {
      Object.defineProperty(window, "caches", {
        get() {
          throw new DOMException("blocked", "SecurityError");
        },
      });
    });
    const page = await visit(stage, context, "/play/gaps");
    await page.evaluate(() => {
      window.Image = class extends Image {
        constructor() {
          super();
          this.addEventListener("error", () => (window.hasFailedToDecode = true));
        }
      };
    });
    const missing = page.waitForResponse((one) => one.url().endsWith(SHIP.sha) && one.status() === 404);
    await join(page, "Anna", "TENT");
    await missing;
    await show(stationOf(page, "Picture 0"));
    await page.waitForFunction(() => window.hasFailedToDecode);
    assert.equal(await page.locator("main img").count(), 0);
    await show(stationOf(page, "Picture 1"));
    assert.equal(await page.locator("main img").count(), 0);
    await upload(stage.cluster, "gaps", SHIP);
    await eventually(page, shown(page));
  },

  async "storage is bounded in bytes and in files, and other hunts' oldest pictures go first"(stage) {
    await stage.cluster.play(album("hoard", SHIP));
    await upload(stage.cluster, "hoard", SHIP);
    for (const [files, bytes] of [
      [32, 512 << 10],
      [512, 1],
    ]) {
      const context = await stage.profile();
      const page = await visit(stage, context, "/play/hoard");
      await page.evaluate(
        async ([files, bytes]) => {
          const cache = await caches.open("cairn-pictures");
          const response = () => new Response(new Uint8Array(bytes), { headers: { "Content-Length": bytes } });
          await cache.put("/v1/hunts/hoard/files/earlier", response());
          for (let i = 1; i < files; i++) await cache.put(`/v1/hunts/other/files/${i}`, response());
        },
        [files, bytes],
      );
      await join(page, "Anna", "TENT");
      await waitUntil("pruning", async () => (await storedOf(page, "other")).length < files - 1);
      assert.equal((await storedOf(page, "hoard")).length, 2);
      assert.equal((await storedOf(page, "other"))[0], "/v1/hunts/other/files/2");
    }
  },

  async "a page shows more pictures than it keeps in memory, also offline"(stage) {
    const pictures = Array.from({ length: 70 }, (_, i) => pictureOf(Buffer.concat([SHIP.bytes, Buffer.from([i, 0])])));
    await stage.cluster.play(album("many", ...pictures));
    await upload(stage.cluster, "many", ...pictures);
    const { context, page } = await phoneIn(stage, "many", "Anna");
    await waitUntil("all pictures", async () => (await storedOf(page, "many")).length === pictures.length);
    await context.setOffline(true);
    await press(page, "Show more (20)");
    for (const title of ["Picture 69", "Picture 0"]) {
      await (await show(stationOf(page, title))).locator("button.picture img").waitFor();
    }
  },
};
