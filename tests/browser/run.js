/**
 * The pages in a real Chromium, at real nodes:
 *
 *     node tests/browser/run.js [--long | --earlier=CAIRND] [play ...]
 *
 * Each file tests/browser/test_NAME.js exports `tests`, an object of functions by their names, which get a Stage. The
 * tests of a file share a cluster, so each must undo its faults. CAIRN_SHOTS names a folder for pictures, and
 * CAIRN_ONLY selects the tests whose names contain a text. CAIRN_PATIENCE_MS shortens each wait, to see a failure sooner.
 * `--long` runs the files' `longTests` instead. `--earlier` runs their `upgradeTests`, on a cluster that starts with that program.
 * A file that exports `Cluster` runs on that kind of cluster. With `singleNode`, its `tests` get one node, not three.
 */
import { spawnSync } from "node:child_process";
import { createHash, X509Certificate } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { createRequire, enableCompileCache } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

import { Cluster, makeCertificate, PATIENCE_MS } from "./harness/nodes.js";
import { loadQuietly } from "./harness/quiet_loads.js";
import { SharedTabs } from "./harness/shared_tabs.js";

const SKIPPED = 77;
const HERE = fileURLToPath(new URL(".", import.meta.url));
const TOOLS = resolve(HERE, "../../build/browser/node_modules");
/** The headless shell has no browser windows to draw, which saves a third of the CPU time. */
const BROWSER = ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium"].find(existsSync);

const missing =
  BROWSER === undefined ? "chromium" : ["playwright-core", "axe-core"].find((name) => !existsSync(join(TOOLS, name)));
if (missing !== undefined) {
  console.log(`skipped: ${missing} is missing (./dev install brings it)`);
  process.exit(SKIPPED);
}
// Chromium's and playwright's threads exchange thousands of small messages. Under the batch policy, which child
// processes inherit, a message does not preempt its sender, and that saves an eighth of the CPU time.
spawnSync("chrt", ["--batch", "--all-tasks", "--pid", "0", String(process.pid)]);
enableCompileCache(join(TOOLS, ".cache/node"));
const require = createRequire(join(TOOLS, "any.js"));
const { chromium } = require("playwright-core");

/** It resolves the nodes' names and 127.0.0.1 only, and trusts their certificate for its key. */
function launch(cluster) {
  const certificate = new X509Certificate(readFileSync(cluster.certificate.cert));
  const key = createHash("sha256")
    .update(certificate.publicKey.export({ type: "spki", format: "der" }))
    .digest("base64");
  const names = cluster.nodes.map((node) => `MAP ${node.host} 127.0.0.1`);
  return chromium.launch({
    executablePath: BROWSER,
    args: [
      "--no-proxy-server",
      "--disable-gpu",
      // No page uses WebGL. Do not save a process with --in-process-gpu: that thread calls setenv() while others call
      // getenv(), and a failed check in the compositor would end the whole browser.
      "--disable-software-rasterizer",
      // One process fewer, as in Android's WebView. This list replaces playwright's, so it repeats its feature.
      "--enable-features=NetworkServiceInProcess2,CDPScreenshotNewSurface",
      `--host-resolver-rules=${[...names, "MAP * ~NOTFOUND", "EXCLUDE 127.0.0.1"].join(", ")}`,
      `--ignore-certificate-errors-spki-list=${key}`,
    ],
  });
}

const PHONE = {
  viewport: { width: 360, height: 740 },
  deviceScaleFactor: process.env.CAIRN_SHOTS ? 2 : 1,
  isMobile: true,
  hasTouch: true,
};
/** Small, because the CPU draws every pixel. */
const DESK = { viewport: { width: 1280, height: 720 } };
const LAPTOP = { width: 1400, height: 900 };
const PROJECTOR = { width: 1920, height: 1080 };

class Stage {
  constructor(cluster, browser, sharedTabs) {
    this.cluster = cluster;
    this.browser = browser;
    this.sharedTabs = sharedTabs;
    this.contexts = [];
    /** The origins that pages may contact. A test adds those of its own servers. */
    this.origins = cluster.nodes.map((node) => node.url);
  }

  /** A new browser profile: `options` are playwright's, over those of a phone in the park. */
  async profile(options = {}) {
    const context = await this.browser.newContext({
      ...PHONE,
      locale: "en-GB",
      reducedMotion: "reduce", // each frame of an animation is drawn by the CPU
      permissions: ["geolocation"],
      geolocation: { latitude: 52.5, longitude: 13.4, accuracy: 5 },
      ...options,
    });
    context.setDefaultTimeout(PATIENCE_MS);
    context.strangers = [];
    context.on("request", (request) => {
      const url = new URL(request.url());
      const ours = this.origins.includes(url.origin);
      if (!ours && url.protocol !== "data:") context.strangers.push(request.url());
    });
    context.on("page", (page) => {
      loadQuietly(page);
      page.faults = [];
      page.heard = []; // what its console said
      page.on("pageerror", (error) => page.faults.push(String(error)));
      page.on("console", (message) => {
        page.heard.push(message.text());
        if (/Content Security Policy/.test(message.text())) page.faults.push(message.text());
      });
    });
    this.contexts.push(context);
    return context;
  }

  /** The same for a large screen. */
  screen(options = {}) {
    return this.profile({ ...DESK, isMobile: false, hasTouch: false, deviceScaleFactor: 1, ...options });
  }

  /** Nothing that would keep somebody from using the page: WCAG 2.2, as axe reads it. */
  async accessible(page) {
    // The pages for players and spectators may have no finding at all.
    const isStrict = /\/(play|screen)\//.test(new URL(page.url()).pathname);
    /* The page's policy forbids a script that is not its own; the debugger's is. */
    const session = await page.context().newCDPSession(page);
    const loaded = await session.send("Runtime.evaluate", { expression: "typeof globalThis.axe?.run" });
    if (loaded.result.value !== "function") {
      const source = readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");
      await session.send("Runtime.evaluate", { expression: source });
    }
    // Text that is fading in has too little contrast for a moment.
    await page.evaluate(() => {
      for (const one of document.getAnimations()) if (one.effect?.getTiming().iterations !== Infinity) one.finish();
    });
    const { result } = await session.send("Runtime.evaluate", {
      expression: `axe.run(document, {
        resultTypes: ["violations"], selectors: false, preload: { assets: ["media"] },
        rules: Object.fromEntries(axe._audit.rules
          .filter(({ impact }) => ${!isStrict} && (impact === "minor" || impact === "moderate"))
          .map(({ id }) => [id, { enabled: false }])),
      }).then(({ violations }) => JSON.stringify(violations
        .map(({ id, help, nodes }) => [id, help, ...nodes.map((node) => node.html)])))`,
      awaitPromise: true,
      returnByValue: true,
    });
    await session.detach();
    if (result.value !== "[]") throw new Error(`not for everybody: ${result.value}`);
  }

  /** Pictures in both lights, on a phone and on a large screen, where somebody wants to look. */
  async picture(page, name, options = {}) {
    const folder = process.env.CAIRN_SHOTS;
    if (folder === undefined) return;
    mkdirSync(folder, { recursive: true });
    const before = page.viewportSize();
    for (const viewport of [PHONE.viewport, page.url().includes("/screen/") ? PROJECTOR : LAPTOP]) {
      await page.setViewportSize(viewport);
      for (const colorScheme of ["light", "dark"]) {
        await page.emulateMedia({ colorScheme });
        await page.screenshot({
          path: join(folder, `${name}-${viewport.width}-${colorScheme}.png`),
          animations: "disabled",
          ...options,
        });
      }
    }
    await page.emulateMedia({ colorScheme: null });
    await page.setViewportSize(before);
  }

  /** What holds for every page that a test has opened. */
  async end() {
    await this.sharedTabs.release();
    const faults = this.contexts.flatMap((context) => [
      ...context.strangers.map((url) => `asked somebody else: ${url}`),
      ...context.pages().flatMap((page) => page.faults),
    ]);
    await Promise.all(this.contexts.map((context) => this.sharedTabs.closeUnshared(context)));
    if (faults.length > 0) throw new Error(faults.join("\n"));
  }
}

async function runTest(stage, name, test) {
  const began = Date.now();
  try {
    await test(stage);
    await stage.end();
    console.log(`ok      ${name} (${Date.now() - began} ms)`);
    return true;
  } catch (error) {
    console.log(`FAILED  ${name}\n${error?.stack ?? error}`);
    for (const page of stage.contexts.flatMap((context) => context.pages())) {
      await stage.picture(page, "failed").catch(() => {});
      console.log(`${page.url()}\n${[...new Set(page.heard)].join("\n")}`);
      const text = await page.innerText("body", { timeout: 2000 }).catch(String);
      console.log("The page shows:", text.replace(/\s*\n\s*/g, " | ").slice(0, 2000));
    }
    await stage.sharedTabs.close();
    await stage.end().catch(() => {});
    return false;
  }
}

const program = process.argv.find((argument) => argument.startsWith("--earlier="))?.slice("--earlier=".length);
if (program !== undefined && !existsSync(program)) {
  console.log(`skipped: ${program} is not built`);
  process.exit(SKIPPED);
}
const group = program ? "upgradeTests" : process.argv.includes("--long") ? "longTests" : "tests";
const wanted = process.argv.slice(2).filter((argument) => !argument.startsWith("--"));
const unknown = wanted.find((name) => !existsSync(join(HERE, `test_${name}.js`)));
if (unknown !== undefined) throw new Error(`there is no test_${unknown}.js`);
const files = readdirSync(HERE)
  .filter((file) => /^test_.*\.js$/.test(file))
  .filter((file) => wanted.length === 0 || wanted.includes(file.slice(5, -3)));
const folder = mkdtempSync(join(tmpdir(), "cairn-test-browser-"));
process.on("exit", () => rmSync(folder, { recursive: true }));
const certificate = makeCertificate(folder);
let browser;
let failed = 0;
for (const file of files) {
  const module = await import(join(HERE, file));
  const tests = Object.entries(module[group] ?? {}).filter(([name]) => name.includes(process.env.CAIRN_ONLY ?? ""));
  if (tests.length === 0) continue;
  const names = group === "tests" && module.singleNode ? ["n1"] : undefined;
  const cluster = await (module.Cluster ?? Cluster).start({ certificate, program, names });
  try {
    browser ??= await launch(cluster);
    const sharedTabs = new SharedTabs();
    for (const [name, test] of tests) failed += !(await runTest(new Stage(cluster, browser, sharedTabs), name, test));
    await sharedTabs.close();
  } finally {
    await cluster.stop();
  }
}
if (browser === undefined) {
  console.log("skipped: no test matches");
  process.exit(SKIPPED);
}
console.log(`Chromium ${browser.version()}`);
await browser.close();
process.exit(failed > 0 ? 1 : 0);
