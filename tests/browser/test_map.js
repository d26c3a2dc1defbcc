/** The map on /play, on geo and flat hunts, and the celebration of a find. */
import assert from "node:assert/strict";

import {
  cachedPaths,
  canvasOf,
  markOf,
  pictureOf,
  pointOf,
  press,
  recordRequests,
  showMap,
  swipe,
  upload,
  withCluster,
  withTiles,
} from "./harness/map_steps.js";
import { waitUntil } from "./harness/nodes.js";
import { eventually, huntOf, join, phoneIn, recordFrames, said, scoreIs, sendCode, visit } from "./harness/steps.js";

const MARKUP = "<img src=x><b>Oak</b>";
const LICENCE = "https://www.openstreetmap.org/copyright";
const CREDIT = `© <Tiles> & Co (${LICENCE}), javascript:alert(1) http://tiles.example`;
const PLAN = pictureOf("plan");

/** `north` and `east` metres from where the phones start. */
const near = (north, east) => ({ lat: 52.5 + north / 111195, lon: 13.4 + east / 67691 });
const moveTo = (context, { lat, lon }, accuracy = 5) =>
  context.setGeolocation({ latitude: lat, longitude: lon, accuracy });

const WELL = { id: "well", title: "The old well", at: near(200, 0), radius: 30, points: 10, shown: true };
const OAK = {
  id: "oak",
  title: MARKUP,
  at: near(0, 450),
  radius: 30,
  points: 20,
  area: { at: near(0, 400), radius: 100 },
};
const park = (id, more) => huntOf(id, { plane: "geo", treasures: [WELL, OAK], ...more });

const CRANE = { id: "crane", at: { x: 0, y: 0 }, radius: 10, points: 1, shown: true };
const PIER = { id: "pier", at: { x: 400, y: 200 }, radius: 10, points: 2, shown: true };

const way = (page, text) => page.locator(".guide-way").getByText(text).waitFor();

/** Taps a point of a flat hunt that has CRANE and PIER. */
async function tapAt(page, { x, y }) {
  await showMap(page);
  const [crane, pier] = [await pointOf(markOf(page, "Crane")), await pointOf(markOf(page, "Pier"))];
  await page.touchscreen.tap(crane.x + ((pier.x - crane.x) * x) / 400, crane.y + ((pier.y - crane.y) * y) / 200);
}

/** A phone whose `celebrations()` lists the cards that its page has shown since it was loaded. */
async function celebratingPhone(stage, hunt, options) {
  const context = await stage.profile(options);
  const frames = await recordFrames(context, () =>
    Object.values(document.querySelector(".celebration p")?.dataset ?? {}).join(" "),
  );
  await context.addInitScript(() => (navigator.vibrate = () => (window.vibrated = true)));
  const page = await visit(stage, context, `/play/${hunt}`);
  await join(page, "Anna", "TENT");
  return { context, page, celebrations: async () => (await frames(page)).filter(Boolean) };
}

export const tests = {
  async "the map guides to a place and an area, marks a hidden find, and sends no position before the claim"(stage) {
    await stage.cluster.play(park("guided", { map: { tiles: true } })); // these nodes have no tile server
    const context = await stage.profile();
    const requests = recordRequests(context);
    const page = await visit(stage, context, "/play/guided");
    await join(page, "Anna", "TENT");
    await way(page, "200 m north");
    assert.equal(await markOf(page, "Oak").textContent(), MARKUP);
    assert.equal(await page.locator(".map img, .map b, .map-attribution").count(), 0);
    await stage.picture(page, "map-geo");
    await stage.accessible(page);

    await page.getByLabel("Destination").selectOption("oak");
    await way(page, "300 m east");
    const turn = (alpha, absolute) =>
      page.evaluate((init) => dispatchEvent(new DeviceOrientationEvent("deviceorientation", init)), {
        alpha,
        absolute,
      });
    await turn(180, true); // facing south
    await turn(0, false); // no compass heading
    await way(page, "300 m east, to your left");

    await showMap(page);
    const well = await pointOf(markOf(page, "The old well"));
    await page.touchscreen.tap(well.x, well.y);
    await way(page, "200 m north");
    await moveTo(context, near(5200, 0));
    await way(page, "5 km south");
    assert.deepEqual(await pointOf(markOf(page, "The old well")), well, "the map follows the player");
    await page.getByLabel("Destination").selectOption("oak");
    await moveTo(context, OAK.at);
    await way(page, "You are in the search area.");
    assert.deepEqual(
      requests.filter((request) => /52\.5|\/claims/.test(request)),
      [],
    );

    await press(page, "I am here");
    await said(page, `Found: ${MARKUP}`);
    assert.equal(requests.filter((request) => /52\.5/.test(request)).length, 1);
    await page.reload();
    const found = page.locator(".map-mark.is-found", { hasText: "Oak" });
    await page.locator(".map-me").waitFor();
    assert.deepEqual(await pointOf(found), await pointOf(page.locator(".map-me")));
    await stage.picture(page, "map-found");
  },

  async "a flat map takes taps and keys, and supplies the place for a code and an answer"(stage) {
    const treasures = [
      CRANE,
      PIER,
      { id: "middle", at: { x: 200, y: 100 }, radius: 5, points: 4 },
      { id: "hut", at: { x: 100, y: 200 }, radius: 10, points: 8 },
      { id: "box", at: { x: 300, y: 0 }, radius: 10, points: 16, code: "SEABOX" },
      { id: "sign", at: { x: 0, y: 200 }, radius: 10, points: 32, question: "Colour?", answers: ["red"], shown: true },
    ];
    await stage.cluster.play(huntOf("tapped", { treasures }));
    const { page, celebrations } = await celebratingPhone(stage, "tapped");
    await canvasOf(page).press("Enter");
    await said(page, "Found: Middle.");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Shift+Tab");
    await page.locator(".map-keys").waitFor();
    await stage.picture(page, "map-keys");
    await tapAt(page, { x: 100, y: 200 });
    await said(page, "Found: Hut.");
    await page.locator(".map-keys").waitFor({ state: "hidden" });
    await tapAt(page, { x: 385, y: 190 }); // outside the radius, but on the pin
    await said(page, "Found: Pier.");
    assert.deepEqual(await celebrations(), ["Middle +4 points", "Hut +8 points", "Pier +2 points"]);
    assert.equal(await page.evaluate(() => window.vibrated), true);

    await sendCode(page, "SEABOX");
    await said(page, "Now tap the map");
    await stage.picture(page, "map-code");
    await page.reload();
    await said(page, "Now tap the map");
    await tapAt(page, { x: 300, y: 0 });
    await said(page, "Found: Box.");
    await page.locator("input[name=answer]").fill("Red");
    await page.keyboard.press("Enter");
    await said(page, "Found: Sign.");
    await scoreIs(page, "62");
    await page.locator(".celebration").waitFor({ state: "detached" });
    await stage.accessible(page);
  },

  async "tiles need the hunt's consent and are never stored; the plan and pictures open offline below a path"(stage) {
    await withTiles(stage, async (template, asked) => {
      const environment = { CAIRN_HTTP_MAP_TILES: template, CAIRN_HTTP_MAP_ATTRIBUTION: CREDIT };
      await withCluster(stage, { prefix: "/cairn", environment }, async (cluster) => {
        const photo = pictureOf("ship");
        const map = { picture: PLAN.sha, bounds: [near(-150, -50), near(450, 550)] };
        const look = { welcome: '"tiles":true' };
        await Promise.all([
          cluster.play(park("planned", { map, look, treasures: [{ ...WELL, picture: photo.sha }, OAK] })),
          cluster.play(park("tiled", { map: { tiles: true } })),
        ]);
        await upload(cluster, "planned", PLAN, photo);
        const page = await (await stage.profile()).newPage();
        const open = async (hunt) => {
          await page.goto(`${cluster.nodes[0].url}/cairn/play/${hunt}`);
          await join(page, "Anna", "TENT");
        };
        await open("planned");
        await page.locator(".leaflet-image-layer").waitFor();
        await stage.picture(page, "map-plan");
        assert.deepEqual(asked, []);

        await open("tiled");
        const links = page.getByText(CREDIT, { exact: true }).getByRole("link");
        await links.waitFor();
        assert.deepEqual([await links.textContent(), await links.getAttribute("href")], [LICENCE, LICENCE]);
        await page.waitForFunction(() => document.querySelector("img.leaflet-tile-loaded")?.naturalWidth > 0);
        await stage.picture(page, "map-tiles");
        assert.match(asked[0].url, /^\/tiles\/1\d\/\d+\/\d+\.webp$/);
        assert.deepEqual([...new Set(asked.map(({ referrer }) => referrer))], [`${cluster.nodes[0].url}/`]);

        const needed = ["leaflet.js", "map-en.js", PLAN.sha, photo.sha];
        await waitUntil("the offline copy", async () => {
          const paths = await cachedPaths(page);
          return needed.every((end) => paths.some((path) => path.endsWith(end)));
        });
        assert.deepEqual(
          (await cachedPaths(page)).filter((path) => !path.startsWith("/cairn/")),
          [],
        );
        await Promise.all(cluster.nodes.map((node) => node.kill()));
        await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
        await page.goto(`${cluster.nodes[0].url}/cairn/play/planned`);
        await way(page, "200 m north");
        await page.locator(".leaflet-image-layer").waitFor();
        await page.locator("button.picture img").waitFor();
      });
    });
  },
};

export const longTests = {
  async "a hunt with nothing to show loads no map, even after a find"(stage) {
    await stage.cluster.play(park("bare", { treasures: [{ id: "well", at: near(0, 0), radius: 30, points: 10 }] }));
    const context = await stage.profile();
    const requests = recordRequests(context);
    const page = await visit(stage, context, "/play/bare");
    await join(page, "Anna", "TENT");
    await press(page, "I am here");
    await said(page, "Found: Well.");
    await page.evaluate(() => navigator.serviceWorker.ready);
    await page.reload();
    await scoreIs(page, "10");
    assert.equal(await page.locator(".map, .map-to-come").count(), 0);
    assert.deepEqual(
      requests.filter((request) => /leaflet|\/map[.-]/.test(request)),
      [],
    );
  },

  async "one finger scrolls the page, and moves the map only while it is enlarged"(stage) {
    await stage.cluster.play(park("thumb"));
    const { page } = await phoneIn(stage, "thumb", "Anna");
    await way(page, "200 m north");
    const offset = () =>
      markOf(page, "well").evaluate(
        (mark) => mark.getBoundingClientRect().y - mark.closest(".map-view").getBoundingClientRect().y,
      );
    await showMap(page);
    const [before, top] = [await offset(), await page.evaluate(() => scrollY)];
    await swipe(page, 100);
    await page.waitForFunction((top) => scrollY > top + 30, top);
    assert.ok(Math.abs((await offset()) - before) < 1);

    await press(page, "Enlarge the map");
    await press(page, "Show everything");
    await stage.picture(page, "map-enlarged");
    await stage.accessible(page);
    const enlarged = await offset();
    await swipe(page, 100);
    await waitUntil("the map to move", async () => (await offset()) < enlarged - 30);
    await press(page, "I am here");
    await said(page, "Nothing for you");
    await page.keyboard.press("Escape");
    await page.getByRole("button", { name: "Enlarge the map" }).waitFor();
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  },

  async "a plan, its places and the player are drawn together across the antimeridian"(stage) {
    const at = (lon) => ({ lat: -16.8, lon });
    const treasures = [
      { ...WELL, id: "west", title: "Sunset", at: at(179.998) },
      { ...WELL, id: "east", title: "Sunrise", at: at(-179.998) },
    ];
    const bounds = [
      { lat: -16.804, lon: 179.996 },
      { lat: -16.796, lon: -179.996 },
    ];
    await stage.cluster.play(park("taveuni", { treasures, map: { picture: PLAN.sha, bounds } }));
    await upload(stage.cluster, "taveuni", PLAN);
    const geolocation = { latitude: -16.8, longitude: -179.9995, accuracy: 20 };
    const { page } = await phoneIn(stage, "taveuni", "Anna", { geolocation });
    await way(page, "160 m east");
    await page.getByLabel("Destination").selectOption("west");
    await way(page, "266 m west");
    const plan = await page.locator(".leaflet-image-layer").boundingBox();
    const share = async (locator) => Math.round((16 * ((await pointOf(locator)).x - plan.x)) / plan.width);
    assert.ok(plan.width > 200 && plan.width < 360, `${plan.width}`);
    assert.deepEqual(
      await Promise.all([markOf(page, "Sunset"), page.locator(".map-me"), markOf(page, "Sunrise")].map(share)),
      [4, 9, 12],
    );
  },

  async "a thousand places at the limits of a flat hunt can be told apart and claimed"(stage) {
    const end = 2 ** 31 - 1;
    const spot = (i) => ({
      id: `t${i}`,
      at: { x: end - i * 4000000, y: end - (i % 32) * 1e8 },
      radius: 1,
      points: 1,
      shown: true,
    });
    await stage.cluster.play(huntOf("vast", { treasures: Array.from({ length: 1024 }, (_, i) => spot(i)) }));
    const { page } = await phoneIn(stage, "vast", "Anna");
    await showMap(page);
    const labels = await page.locator(".map-label:visible").count();
    assert.ok(labels > 0 && labels < 200, `${labels} labels`);
    const { x, y } = await pointOf(markOf(page, /^T0$/));
    await page.touchscreen.tap(x + 8, y - 8);
    await said(page, "Found: T0.");
  },

  async "a coded pin opens the form, and a code without a place can skip the map"(stage) {
    const treasures = [
      { ...CRANE, code: "CRANE1" },
      { ...PIER, code: "PIER22" },
      { id: "card", code: "CARD33", points: 4 },
    ];
    await stage.cluster.play(huntOf("pinned", { treasures }));
    const page = await visit(stage, await stage.profile(), "/play/pinned#c=CARD33"); // scanned before joining
    await join(page, "Anna", "TENT");
    await press(page, "Send without a location");
    await said(page, "Found: Card.");
    await tapAt(page, PIER.at);
    await page.getByLabel("Station code").fill("PIER22");
    await press(page, "Send");
    await said(page, "Found: Pier.");
    await sendCode(page, "CRANE1"); // the only one left
    await said(page, "Found: Crane.");
  },

  async "a prize is celebrated only once it is won, and a reload repeats nothing"(stage) {
    await stage.cluster.play(huntOf("cheers", { treasures: [CRANE, { ...PIER, supply: 1 }] }));
    const { context, page, celebrations } = await celebratingPhone(stage, "cheers", { reducedMotion: "reduce" });
    await context.route("**/players/**", (route) => route.abort());
    await tapAt(page, PIER.at);
    await page.getByText("pending", { exact: true }).waitFor();
    assert.deepEqual(await celebrations(), []);
    await context.unroute("**/players/**");
    await eventually(page, page.getByText("won", { exact: true }));
    assert.deepEqual(await celebrations(), ["Pier won"]);
    assert.equal(await page.evaluate(() => window.vibrated ?? document.getAnimations().length), 0);

    // A miss among late results keeps them on the page until they are dismissed.
    await context.setOffline(true);
    await tapAt(page, { x: 200, y: 200 });
    await tapAt(page, CRANE.at);
    await page.getByText("2 finds to send").waitFor();
    await context.setOffline(false);
    await scoreIs(page, "3");
    assert.deepEqual(await celebrations(), ["Pier won", "Crane +1 point"]);
    await page.reload();
    await page.locator(".late").waitFor();
    assert.deepEqual(await celebrations(), []);
  },

  async "the page works without its map, and offers to load it again"(stage) {
    await stage.cluster.play(huntOf("mapless", { treasures: [CRANE, PIER] }));
    const context = await stage.profile({ serviceWorkers: "block" });
    await context.route("**/leaflet.js", (route) => route.abort());
    const page = await visit(stage, context, "/play/mapless");
    await join(page, "Anna", "TENT");
    // This notice is smaller than the map, so it moves the buttons below it.
    const reload = page.getByRole("button", { name: "The map could not be loaded" });
    await reload.waitFor();
    await press(page, "Claim: Crane");
    await said(page, "Found: Crane.");
    await context.unroute("**/leaflet.js");
    await reload.tap();
    await markOf(page, "Pier").locator(".map-pin").waitFor();
  },
};
