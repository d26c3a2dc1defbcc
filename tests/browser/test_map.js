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
  way,
  withCluster,
  withTiles,
} from "./harness/map_steps.js";
import { waitUntil } from "./harness/nodes.js";
import { answer, mainButton, rowOf, scanByTyping, show, stationOf } from "./harness/play_steps.js";
import * as steps from "./harness/steps.js";

const { eventually, huntOf, join, openTab, phoneIn, recordFrames, said, scoreIs, sendCode, visit, waiting } = steps;

const MARKUP = "<img src=x><b>Oak</b>";
const LICENCE = "https://www.openstreetmap.org/copyright";
const CREDIT = `© <Tiles> & Co (${LICENCE}), javascript:alert(1) http://tiles.example`;
const OSM_CREDIT = `© OpenStreetMap contributors ${LICENCE}`;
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
const PARK_PLAN = { picture: PLAN.sha, bounds: [near(-150, -50), near(450, 550)] };
const park = (id, more) => huntOf(id, { plane: "geo", treasures: [WELL, OAK], ...more });

const CRANE = { id: "crane", at: { x: 0, y: 0 }, radius: 10, points: 1, shown: true };
const PIER = { id: "pier", at: { x: 400, y: 200 }, radius: 10, points: 2, shown: true };

/** Taps a point of a flat hunt that has CRANE and PIER. */
async function tapAt(page, { x, y }) {
  await markOf(page, "Pier").locator(".map-pin").waitFor();
  // The map is fitted in the frame after its size has changed.
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  const [crane, pier] = [await pointOf(markOf(page, "Crane")), await pointOf(markOf(page, "Pier"))];
  await page.touchscreen.tap(crane.x + ((pier.x - crane.x) * x) / 400, crane.y + ((pier.y - crane.y) * y) / 200);
}

/** Sets the marker on the overview's map. */
async function setMarker(page, point) {
  await openTab(page, "Map");
  await tapAt(page, point);
  await page.locator(".map-me").waitFor();
}

async function searchAt(page, point) {
  await setMarker(page, point);
  await press(page, "Search here");
}

/** A phone whose `celebrations()` lists the finds that its page has celebrated since it was loaded. */
async function celebratingPhone(stage, hunt, options) {
  const context = await stage.profile(options);
  const frames = await recordFrames(context, () =>
    [...document.querySelectorAll(".verdict.is-fresh :is(h2, .headline, .gain, .confetti:first-of-type)")]
      .map((one) => one.textContent || "confetti")
      .join(" "),
  );
  await context.addInitScript(() => (navigator.vibrate = () => (window.vibrated = true)));
  const page = await visit(stage, context, `/play/${hunt}`);
  await join(page, "Anna", "TENT");
  return { context, page, celebrations: async () => (await frames(page)).filter(Boolean) };
}

const streets = (page) =>
  page.waitForFunction(() => document.querySelector("img.leaflet-tile-loaded")?.naturalWidth > 0);
const largeArrow = (page) => page.locator(".way.is-large .guide-way", { hasText: "200 m north" });

/** The distance in metres from a place to the centre of the tile at this path. */
function metresToTile({ lat, lon }, path) {
  const [zoom, x, y] = path.match(/\d+/g).map(Number);
  const tileLon = ((x + 0.5) / 2 ** zoom) * 360 - 180;
  const tileLat = (Math.atan(Math.sinh(Math.PI * (1 - (2 * (y + 0.5)) / 2 ** zoom))) * 180) / Math.PI;
  return Math.hypot((tileLat - lat) * 111195, (tileLon - lon) * 67691);
}

/** Checks the links on the map, first for CREDIT, and then as if the nodes had OSM_CREDIT. */
async function checkAttribution(page) {
  const links = page.locator(".map-view .map-attribution").getByRole("link");
  const listLinks = () => links.evaluateAll((all) => all.map(({ text, href }) => [text, href]));
  await page.getByText(CREDIT, { exact: true }).waitFor();
  assert.deepEqual(await listLinks(), [[LICENCE, LICENCE]]);
  await page.evaluate((credit) => {
    const { parse } = JSON;
    JSON.parse = (text) => parse(text, (key, value) => (key === "attribution" ? credit : value));
  }, OSM_CREDIT);
  await eventually(page, links.getByText("Report an error"));
  assert.deepEqual(await listLinks(), [
    ["© OpenStreetMap contributors", LICENCE],
    ["Report an error", "https://www.openstreetmap.org/fixthemap"],
  ]);
  // A trial fails if something covers the link, and does not follow it.
  for (const link of await links.all()) await link.hover({ trial: true });
}

/** Hides the streets of the well, shows them again, and loses the signal. */
async function checkHiding(page) {
  await press(page, "Hide map");
  await largeArrow(page).waitFor();
  const requests = recordRequests(page.context());
  await page.reload();
  await largeArrow(page).waitFor();
  await openTab(page);
  assert.deepEqual(await page.locator(".tabs button").allTextContents(), ["Stations", "Ranking", "More"]);
  await show(stationOf(page, "Far mill"));
  await way(page, "20 km east");
  await show(stationOf(page, "The old well"));
  const tiles = () => requests.filter((request) => request.includes("/tiles/"));
  assert.deepEqual(tiles(), []);
  await press(page, "Show map");
  await streets(page);
  assert.notDeepEqual(tiles(), []);

  await page.context().setOffline(true);
  await eventually(page, largeArrow(page));
  assert.equal(await page.locator(".map").count(), 0);
  await page.context().setOffline(false);
  await streets(page);
}

export const singleNode = true;

export const tests = {
  async "the map guides to a place and an area, marks a hidden find, and sends no position before the claim"(stage) {
    await stage.cluster.play(park("guided", { map: { ...PARK_PLAN, tiles: true } })); // these nodes have no tile server
    await upload(stage.cluster, "guided", PLAN);
    const context = await stage.profile({ serviceWorkers: "block" });
    const page = await visit(stage, context, "/play/guided");
    const requests = recordRequests(page);
    await join(page, "Anna", "TENT");
    await rowOf(page, "The old well").getByText("200 m").waitFor();
    assert.equal(await mainButton(page).innerText(), "The old well");
    await openTab(page, "Map");
    assert.equal(await markOf(page, "Oak").textContent(), MARKUP);
    assert.equal(await page.locator(".map img:not(.leaflet-image-layer), .map b, .map-attribution").count(), 0);
    await stage.picture(page, "map-geo");
    await stage.accessible(page);

    await show(stationOf(page, "Oak"));
    await way(page.locator(".map"), "300 m east");
    const arrow = () =>
      page.locator(".arrow").evaluate((svg) => ({
        ring: svg.querySelector("circle + text")?.textContent,
        degrees: (Number(/rotate\((-?\d+)/.exec(svg.querySelector("path").style.transform)[1]) + 360) % 360,
      }));
    assert.deepEqual(await arrow(), { ring: "N", degrees: 90 });
    const turn = (alpha, absolute) =>
      page.evaluate((init) => dispatchEvent(new DeviceOrientationEvent("deviceorientation", init)), {
        alpha,
        absolute,
      });
    // The page listens from the frame after it has drawn the arrow.
    await waitUntil("the heading", async () => (await turn(180, true), (await arrow()).ring === undefined)); // south
    await turn(0, false); // no compass heading
    await way(page, "300 m east, to your left");
    assert.deepEqual(await arrow(), { ring: undefined, degrees: 270 });

    await openTab(page, "Map");
    await page.locator(".map-me").waitFor();
    const pin = await pointOf(markOf(page, "The old well"));
    await page.touchscreen.tap(pin.x, pin.y);
    await way(page, "200 m north");
    const well = await pointOf(markOf(page, "The old well"));
    await moveTo(context, near(5200, 0));
    await way(page, "5 km south");
    assert.deepEqual(await pointOf(markOf(page, "The old well")), well, "the map follows the player");
    await show(stationOf(page, "Oak"));
    await moveTo(context, OAK.at);
    await way(page, "You are in the search area.");
    assert.deepEqual(
      requests.filter((request) => /52\.5|\/claims/.test(request)),
      [],
    );

    await press(page, "I am here");
    await said(page, `Found: ${MARKUP}`);
    assert.equal(requests.filter((request) => /52\.5/.test(request)).length, 1);
    page.removeAllListeners("request"); // a load that nobody watches is cheaper
    await page.reload();
    await openTab(page, "Map");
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
    const map = {
      bounds: [
        { x: -50, y: -50 },
        { x: 450, y: 250 },
      ],
    };
    await stage.cluster.play(huntOf("tapped", { treasures, map }));
    const { page, celebrations } = await celebratingPhone(stage, "tapped", {
      reducedMotion: "no-preference",
      serviceWorkers: "block",
    });
    await openTab(page, "Map");
    await canvasOf(page).press("Enter");
    await press(page, "Search here");
    await said(page, "Found: Middle.");
    await openTab(page, "Map");
    await canvasOf(page).press("Tab");
    await page.keyboard.press("Shift+Tab");
    await page.locator(".map-keys").waitFor();
    await stage.picture(page, "map-keys");
    await setMarker(page, { x: 100, y: 200 });
    await page.locator(".map-keys").waitFor({ state: "hidden" });
    await press(page, "Search here");
    await said(page, "Found: Hut.");
    await searchAt(page, { x: 385, y: 190 }); // outside the radius, but on the pin
    await said(page, "Found: Pier.");
    assert.deepEqual(await celebrations(), [
      "Middle confetti Found! +4",
      "Hut confetti Found! +8",
      "Pier confetti Found! +2",
    ]);
    assert.equal(await page.evaluate(() => window.vibrated), true);

    const question = page.getByRole("heading", { name: "Where is this station?" });
    await sendCode(page, "SEABOX");
    await question.waitFor();
    await stage.picture(page, "map-code");
    await page.reload();
    await question.waitFor();
    await tapAt(page, { x: 300, y: 0 });
    await press(page, "Send");
    await said(page, "Found: Box.");
    await answer(stationOf(page, "Sign"), "Red");
    await said(page, "Found: Sign.");
    await scoreIs(page, "62");
    await page.waitForFunction(() => document.getAnimations().every(({ playState }) => playState === "finished"));
    await stage.accessible(page);
  },

  async "tiles need consent, cover only the view and are never stored; a plan and pictures open offline below a path"(
    stage,
  ) {
    await withTiles(stage, async (template, asked) => {
      const environment = { CAIRN_HTTP_MAP_TILES: template, CAIRN_HTTP_MAP_ATTRIBUTION: CREDIT };
      await withCluster(stage, { prefix: "/cairn", names: ["n1"], environment }, async (cluster) => {
        const photo = pictureOf("ship");
        const mill = { ...WELL, id: "mill", title: "Far mill", at: near(0, 20000) };
        const look = { welcome: '"tiles":true' };
        await Promise.all([
          cluster.play(park("planned", { map: PARK_PLAN, look, treasures: [{ ...WELL, picture: photo.sha }, OAK] })),
          cluster.play(park("tiled", { map: { tiles: true }, treasures: [WELL, mill] })),
        ]);
        await upload(cluster, "planned", PLAN, photo);
        const page = await (await stage.profile()).newPage();
        const open = async (hunt) => {
          await page.goto(`${cluster.nodes[0].url}/cairn/play/${hunt}`);
          await join(page, "Anna", "TENT");
        };
        await open("planned");
        await show(stationOf(page, "The old well"));
        await page.locator(".leaflet-image-layer").waitFor();
        await stage.picture(page, "map-plan");
        assert.deepEqual(asked, []);

        await open("tiled");
        await rowOf(page, "Far mill").getByText("20 km").waitFor();
        assert.deepEqual(asked, []);
        await show(stationOf(page, "The old well"));
        await streets(page);
        await checkAttribution(page);
        await stage.picture(page, "map-tiles");
        await stage.accessible(page);
        await checkHiding(page);
        assert.deepEqual(
          asked.filter(({ url }) => metresToTile(WELL.at, url) > 1000),
          [],
        );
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
      requests.filter((request) => /leaflet|\/map\.|map-(canvas|view)/.test(request)),
      [],
    );
  },

  async "one finger scrolls the view, and moves the map only while it is enlarged"(stage) {
    await stage.cluster.play(
      park("thumb", { map: PARK_PLAN, treasures: [{ ...WELL, hint: "Walk on.\n".repeat(25) }] }),
    );
    await upload(stage.cluster, "thumb", PLAN);
    const { page } = await phoneIn(stage, "thumb", "Anna");
    await way(page.locator(".map"), "200 m north");
    const offset = () =>
      markOf(page, "well").evaluate(
        (mark) => mark.getBoundingClientRect().y - mark.closest(".map-view").getBoundingClientRect().y,
      );
    await showMap(page);
    const scrollTop = () => page.locator("main").evaluate((main) => main.scrollTop);
    const [before, top] = [await offset(), await scrollTop()];
    await swipe(page, -100);
    await waitUntil("the view to scroll", async () => (await scrollTop()) < top - 30);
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
    assert.equal(await page.locator("main").evaluate((main) => main.scrollWidth), 360);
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
    await rowOf(page, "Sunrise").getByText("160 m").waitFor();
    await press(page, "Sunrise"); // the nearest
    await way(page, "160 m east");
    await show(stationOf(page, "Sunset"));
    await way(page, "266 m west");
    await openTab(page, "Map");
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
    await openTab(page, "Map");
    await canvasOf(page).waitFor();
    const labels = await page.locator(".map-label:visible").count();
    assert.ok(labels > 0 && labels < 200, `${labels} labels`);
    const { x, y } = await pointOf(markOf(page, /^T0$/));
    await page.touchscreen.tap(x + 8, y - 8);
    await press(page, "Search here");
    await said(page, "Found: T0.");
  },

  async "a coded pin opens its station, and a code without a place can skip the map"(stage) {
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
    await openTab(page, "Map");
    await tapAt(page, PIER.at);
    await stationOf(page, "Pier").waitFor();
    await scanByTyping(stationOf(page, "Pier"), "PIER22");
    await said(page, "Found: Pier.");
    await sendCode(page, "CRANE1"); // the only one left
    await said(page, "Found: Crane.");
  },

  async "a prize is celebrated only once it is won, and a reload repeats nothing"(stage) {
    await stage.cluster.play(huntOf("cheers", { treasures: [CRANE, { ...PIER, supply: 1 }] }));
    const { context, page, celebrations } = await celebratingPhone(stage, "cheers");
    await setMarker(page, PIER.at);
    await context.route("**/players/**", (route) => route.abort());
    await press(page, "Search here");
    await page.getByText("In the race", { exact: true }).waitFor();
    assert.deepEqual(await celebrations(), []);
    await context.unroute("**/players/**");
    await eventually(page, page.locator(".outcome").getByText("You won!"));
    assert.deepEqual(await celebrations(), ["Pier You won! +2"]);
    assert.equal(await page.evaluate(() => window.vibrated ?? document.getAnimations().length), 0);

    // A miss among late results keeps them on the page until they are dismissed.
    await context.setOffline(true);
    await eventually(page, page.getByText("No signal"));
    await searchAt(page, { x: 200, y: 200 });
    await waiting(page, 1);
    await said(page, "Saved.");
    await searchAt(page, CRANE.at);
    await waiting(page, 2);
    await context.setOffline(false);
    await scoreIs(page, "3");
    await show(stationOf(page, "Crane"));
    assert.deepEqual(await celebrations(), ["Pier You won! +2", "Crane Found! +1"]);
    await page.reload();
    await page.locator(".late").waitFor();
    await stationOf(page, "Crane").getByText("Found!").waitFor();
    assert.deepEqual(await celebrations(), []);
  },

  async "the page works without its map, and offers to load it again"(stage) {
    await stage.cluster.play(huntOf("mapless", { treasures: [CRANE, PIER] }));
    const context = await stage.profile({ serviceWorkers: "block" });
    await context.route("**/leaflet.js", (route) => route.abort());
    const page = await visit(stage, context, "/play/mapless");
    await join(page, "Anna", "TENT");
    await show(stationOf(page, "Crane"));
    const reload = page.getByRole("button", { name: "The map could not be loaded" });
    await reload.waitFor();
    await press(page, "Search here");
    await said(page, "Found: Crane.");
    // Some browsers would repeat the import after a poll, so the file stays unreachable until the reload.
    await page.route("**/play/mapless", (route) => context.unroute("**/leaflet.js").then(() => route.continue()));
    await openTab(page, "Map");
    await reload.tap();
    await markOf(page, "Pier").locator(".map-pin").waitFor();
  },
};
