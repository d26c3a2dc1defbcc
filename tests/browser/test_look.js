/** A hunt's language and look on /play, and the size of that page. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, join } from "node:path";

import { publishIsland } from "./harness/island.js";
import { waitUntil } from "./harness/nodes.js";
import { rowOf, show, stationOf } from "./harness/play_steps.js";
import { isCached } from "./harness/service_worker.js";
import { eventually, huntOf, openTab, phoneIn, press, said, visit } from "./harness/steps.js";

const PAGE_BYTES_MAX = 140_000;
const JOIN = { en: "Join the hunt", de: "Mitspielen", fr: "Participer", es: "Únete a la búsqueda" };

const heading = (page, name) => page.getByRole("heading", { name }).waitFor();

/** Returns a set that receives the languages whose texts the pages and their worker request. */
function languagesOf(context) {
  const languages = new Set();
  context.on("request", (request) => {
    const [, language] = /\/words\/.*-(\w\w)\.js/.exec(request.url()) ?? [];
    if (language !== undefined) languages.add(language);
  });
  return languages;
}

function isKept(page, language) {
  return waitUntil(`the stored texts in ${language}`, () =>
    page.evaluate(async (file) => {
      await navigator.serviceWorker.ready;
      return (await caches.match(file)) !== undefined;
    }, `/pages/words/play-${language}.js`),
  );
}

/** Joins in any language. */
async function joinAs(page, name) {
  await page.locator("input[name=name]").fill(name);
  await page.keyboard.press("Enter");
  await page.locator(".treasure, .task .verb").first().waitFor();
}

/** The bytes of all HTTP responses of the nodes, and how many this reading adds. */
async function bytesSent(cluster) {
  const pages = await Promise.all(cluster.nodes.map((node) => node.read("/metrics")));
  const sent = pages.map((page) => Number(/^cairn_http_sent_bytes_total (\S+)/m.exec(page)[1]));
  const sum = (numbers) => numbers.reduce((all, one) => all + one);
  return { sent: sum(sent), own: sum(pages.map((page) => page.length)) };
}

/**
 * Counts everything that the nodes send on a first visit, headers included, until the player has joined, sees the
 * treasures, and the service worker has stored the page. TLS is not counted. The hunt has no map and no pictures,
 * but a prize, for which the QR encoder is stored too.
 */
async function checkFirstVisits(stage, tags) {
  const station = (_, n) => ({ id: `s${n}`, title: `Station ${n}`, question: "Who?", answers: ["me"], points: 1 });
  const treasures = Array.from({ length: 10 }, station);
  Object.assign(treasures[0], { supply: 1, voucher: true });
  const look = { colour: "#c8102e", welcome: "Welcome", teams: true };
  const play = (language) =>
    stage.cluster.play(huntOf(`size-${language}`, { plane: "geo", language, look, treasures }));
  await Promise.all(tags.map(play));
  for (const language of tags) {
    const context = await stage.profile({ locale: "de-DE" });
    const languages = languagesOf(context);
    const before = await bytesSent(stage.cluster);
    const page = await visit(stage, context, `/play/size-${language}#j=TENT`);
    await heading(page, JOIN[language]);
    await joinAs(page, "Anna");
    await isKept(page, language);
    await waitUntil("the stored encoder", () => isCached(page, "/pages/qr.js"));
    const bytes = (await bytesSent(stage.cluster)).sent - before.sent - before.own;
    console.log(`        ${language}: ${bytes} bytes`);
    assert.ok(bytes > PAGE_BYTES_MAX / 2 && bytes < PAGE_BYTES_MAX, `${bytes} bytes in ${language}`);
    assert.deepEqual([...languages], [language]);
    await context.close();
  }
}

export const tests = {
  // French has the longest texts.
  "a first visit transfers less than 140 KB, and loads only the hunt's language": (stage) =>
    checkFirstVisits(stage, ["fr"]),

  /** Follows the imports of each source and of its served script side by side, which pairs files with their URLs. */
  async "the served scripts differ from their sources only by comments, indentation and the paths of imports"(stage) {
    const { parse, tokenize } = createRequire(new URL("../../build/browser/", import.meta.url))("espree");
    const tokens = (text) => tokenize(text, { ecmaVersion: "latest", sourceType: "module", loc: true });
    const isImport = ({ value }) => /^"\.\.?\/.*\.js"$/.test(value);
    const code = (all) =>
      all
        .map((token) => `${token.loc.start.line} ${isImport(token) || token.value}`)
        .join("\n")
        .replace(/\n +/g, "\n");
    // Indentation means nothing in markup, but any other template must keep it.
    const plainTemplates = (text) => {
      const parts = [];
      JSON.stringify(parse(text, { ecmaVersion: "latest", sourceType: "module" }), (_, node) => {
        if (node?.type === "TemplateElement") parts.push(node.value.raw);
        return node?.tag?.name === "html" ? node.quasi.expressions : typeof node === "bigint" ? null : node;
      });
      return parts;
    };
    const imports = (all, from) => all.filter(isImport).map(({ value }) => join(from, "..", JSON.parse(value)));
    const folder = new URL("../../node/pages/", import.meta.url);
    const files = readdirSync(folder, { recursive: true }).filter((file) => file.endsWith(".js"));
    const urls = new Map([
      ...["index", "admin", "play", "screen"].map((page) => [`${page}/${page}.js`, `${page}.js`]),
      ...files.filter((file) => file.includes("/words/")).map((file) => [file, `words/${basename(file)}`]),
      ["play/worker.js", "play-worker.js"],
      ["play/browser-check.js", "play-browser-check.js"],
      ["play/preview/frame.js", "preview-frame.js"],
    ]);
    for (const [file, url] of urls) {
      const texts = [readFileSync(new URL(file, folder), "utf8"), await stage.cluster.nodes[0].read(`/pages/${url}`)];
      if (file.startsWith("vendor/")) assert.ok(texts[0] === texts[1], file);
      const [source, served] = texts.map(tokens);
      assert.ok(code(source) === code(served), file);
      if (texts[0].includes("`")) assert.deepEqual(...texts.map(plainTemplates), file);
      const targets = imports(served, url);
      for (const [at, target] of imports(source, file).entries()) {
        assert.equal(targets[at], urls.get(target) ?? targets[at], `${file} imports ${target}`);
        urls.set(target, targets[at]);
      }
    }
    assert.deepEqual([...urls.keys()].sort(), files.sort(), "every script is in use");
  },
};

export const longTests = {
  "a first visit transfers less than 140 KB in the other languages too": (stage) =>
    checkFirstVisits(stage, ["en", "de", "es"]),

  async "the player's choice of language beats the hunt's, which beats the browser's, also offline"(stage) {
    await stage.cluster.play(huntOf("tongues", { language: "ar", title: "كنز!" }));
    const context = await stage.profile({ locale: "es-MX" });
    const page = await visit(stage, context, "/play/tongues#j=TENT");
    await heading(page, JOIN.es);
    const title = await page.locator("h1").evaluate((one) => [one.lang, getComputedStyle(one).direction]);
    assert.deepEqual(title, ["ar", "rtl"]);

    await page.locator("input[name=name]").fill("Nora");
    await stage.cluster.play(huntOf("tongues", { language: "FR-ca" }));
    await eventually(page, page.getByRole("heading", { name: JOIN.fr }));
    assert.equal(await page.locator("input[name=name]").inputValue(), "Nora");
    await isKept(page, "fr");

    await context.setOffline(true);
    await page.reload();
    await heading(page, JOIN.fr);
    await context.route("**/words/*-de.js*", (route) => route.abort()); // being offline does not stop the worker
    await page.getByRole("button", { name: "Deutsch" }).tap();
    await page.getByText("Impossible de charger cette langue.").waitFor();
    await context.unrouteAll();
    await context.setOffline(false);
    await page.getByRole("button", { name: "Deutsch" }).tap();
    await heading(page, JOIN.de);
    await isKept(page, "de");
    await context.setOffline(true);
    await page.reload();
    await heading(page, JOIN.de);
    assert.equal(await page.locator("html").getAttribute("lang"), "de");
  },

  async "a new release replaces the stored page with its languages and its map"(stage) {
    await stage.cluster.play(huntOf("release"));
    const { context, page } = await phoneIn(stage, "release", "Rita");
    await openTab(page, -1);
    await page.getByRole("button", { name: "Français" }).tap();
    await isKept(page, "fr");
    await waitUntil("the stored map", () => isCached(page, "/pages/map.js"));
    const names = async () => (await page.evaluate(() => caches.keys())).filter((one) => one.startsWith("cairn-play-"));
    const filesIn = (name) =>
      page.evaluate(async (name) => (await (await caches.open(name)).keys()).map(({ url }) => url).sort(), name);
    await page.getByRole("button", { name: "English" }).tap();
    // A renewal that overlapped the renaming below would delete the old release.
    const url = page.url();
    await page.goto(new URL("/", url).href);
    await context.serviceWorkers()[0].evaluate("renewal");
    const [name] = await names();
    const files = await filesIn(name);
    // The cache's name is the release's tag.
    await page.evaluate(async (name) => {
      const [old, present] = await Promise.all([caches.open("cairn-play-0000000000000000"), caches.open(name)]);
      for (const file of await present.keys()) await old.put(file, await present.match(file));
      await caches.delete(name);
    }, name);
    await page.goto(url);
    await waitUntil("the new release", async () => `${await names()}` === name);
    assert.deepEqual(await filesIn(name), files);
    // A request that overlaps the replacement has listed the old release, and must not create its cache again.
    await context.serviceWorkers()[0].evaluate(() => {
      caches.keys = async () => delete caches.keys && ["cairn-play-0000000000000000"];
      return self.answer(new Request("/pages/map.js"));
    });
    assert.deepEqual(await names(), [name]);
    await context.setOffline(true);
    await page.reload();
    await openTab(page, -1);
    await page.getByRole("button", { name: "Français" }).tap();
    await openTab(page, "Carte");
    await page.getByRole("application", { name: "Carte" }).waitFor();
  },

  async "the hunt's colour is readable in light and dark, and a closed hunt shows its farewell"(stage) {
    const look = { colour: "#ffff00", welcome: "Hello <b>", farewell: "Goodbye", teams: true };
    await stage.cluster.play(huntOf("yellow", { look }));
    const page = await visit(stage, await stage.profile(), "/play/yellow#j=TENT");
    await page.getByText("Hello <b>").waitFor();
    await page.getByLabel("Team name").waitFor();
    await joinAs(page, "Otters");
    await page.locator("header .team").getByText("Otters").waitFor();
    const band = await page.locator("header").evaluate((one) => getComputedStyle(one).backgroundColor);
    assert.equal(band, "rgb(255, 255, 0)");
    for (const colorScheme of ["light", "dark"]) {
      const accent = () =>
        page
          .locator(".treasure:not(.is-next) .badge")
          .first()
          .evaluate((one) => getComputedStyle(one).color);
      await page.emulateMedia({ colorScheme });
      await waitUntil("the shade", async () => ((await accent()) === band) === (colorScheme === "dark"));
      await stage.accessible(page);
    }
    await stage.picture(page, "play-yellow");
    assert.equal(await page.getByText("Goodbye").count(), 0);
    await stage.cluster.play(huntOf("yellow", { look, closes_at: new Date().toISOString() }));
    await eventually(page, page.getByText("Goodbye"));
  },

  async "a hunt with a malformed display can be played"(stage) {
    await stage.cluster.play(huntOf("plain"));
    const display = { language: 7, look: { colour: "red;", welcome: {}, logo: [], teams: "no" } };
    const context = await stage.profile({ serviceWorkers: "block" });
    const page = await visit(stage, context, "/play/plain#j=TENT");
    // Rewrites the real responses, as another writer of hunts would send them.
    await page.evaluate((display) => {
      const { parse } = JSON;
      JSON.parse = (text) =>
        parse(text, (_, value) =>
          value?.plane !== undefined || value?.points !== undefined ? { ...value, display } : value,
        );
    }, display);
    await joinAs(page, "Odd");
    await press(await show(stationOf(page, "Lighthouse")), "Search here");
    await said(page, "Found: Lighthouse. 30 points!");
    await openTab(page);
    await heading(page, "1 of 5 found");
    await rowOf(page, "Lighthouse").and(page.locator(".is-done")).waitFor();
    await openTab(page, "More");
    await page.locator(".more").waitFor();
    assert.equal(await page.locator(".greeting").count(), 0);
  },

  async "the sample hunt fits a 360 px screen and is accessible in every language"(stage) {
    await publishIsland(stage.cluster, "island");
    const page = await visit(stage, await stage.profile(), "/play/island#j=ISLA-K7QX-M2PL");
    await page.locator("header img").waitFor();
    const speak = async (language) => {
      await page.locator(`.languages [lang=${language}]`).tap();
      await page.locator(`html[lang=${language}] .languages [lang=${language}][aria-pressed=true]`).waitFor();
    };
    const check = async (name) => {
      const widths = await page.locator("html, .play, main").evaluateAll((all) => all.map((one) => one.scrollWidth));
      assert.deepEqual(widths, [360, 360, 360], name);
      await stage.picture(page, `island-${name}`);
      await stage.accessible(page);
    };
    for (const language of Object.keys(JOIN)) {
      await speak(language);
      await check(`join-${language}`);
    }
    await joinAs(page, "Les Loutres");
    for (const language of Object.keys(JOIN)) {
      await openTab(page, -1);
      await speak(language);
      await openTab(page);
      await check(`overview-${language}`);
      await show(stationOf(page, "The jetty"));
      await page.getByRole("application").waitFor();
      await check(`task-${language}`);
    }
    await press(page, "Estaciones");
    await page.locator("h2:focus").getByText("Estaciones").waitFor();
    assert.equal(await page.locator(".dock .side, .times").count(), 0, "the sample has no codes, and no end");
  },
};
