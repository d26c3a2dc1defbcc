/**
 * WebKitGTK under Xvfb, driven over classic WebDriver. It shares Safari's engine, but not its network stack or its
 * storage policies. webkit.py is the browser: it supplies the position and prints the page's errors.
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";

import { COMMAND_TIMEOUT_MS, freshEnvironment, Program, VIEWPORT } from "./driver.js";
import { waitUntil } from "../harness/nodes.js";

const XVFB = "/usr/bin/Xvfb";
const WEBDRIVER = "/usr/bin/WebKitWebDriver";
const PYTHON = "/usr/bin/python3";
const BROWSER = join(import.meta.dirname, "webkit.py");
const WEBDRIVER_PORT = 4444;
const INSPECTOR = "127.0.0.1:4445";

const ERROR = /CONSOLE (JS|SECURITY) ERROR/;
const HARMLESS = [
  // WebKitGTK is built without web app manifests.
  /Unrecognized Content-Security-Policy directive 'manifest-src'/,
  // Also logged for a fetch that a reload cancels. A real CORS violation has a second message, with its reason.
  /Fetch API cannot load \S+ due to access control checks/,
];

/** @param {string} line */
function isError(line) {
  return ERROR.test(line) && !HARMLESS.some((pattern) => pattern.test(line));
}

/**
 * A WebDriver command: a POST if it has parameters, and otherwise a GET.
 *
 * @param {string} path
 * @param {object} [params]
 */
async function send(path, params) {
  const response = await fetch(`http://127.0.0.1:${WEBDRIVER_PORT}${path}`, {
    ...(params && { method: "POST", body: JSON.stringify(params) }),
    signal: AbortSignal.timeout(COMMAND_TIMEOUT_MS),
  });
  const { value } = await response.json();
  if (!response.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
  return value;
}

/** @param {string} proxy not set by the capability `sslProxy`, with which WebKit speaks TLS to the proxy itself */
async function startWebKit(proxy) {
  const env = freshEnvironment();
  // Only the abstract socket, which belongs to the network namespace.
  const xvfb = new Program(XVFB, ["-displayfd", "1", "-nolisten", "unix"], env);
  const [, display] = await xvfb.waitForOutput(/^(\d+)\n/m);
  const browser = new Program(PYTHON, [BROWSER, String(VIEWPORT.width), String(VIEWPORT.height), `http://${proxy}`], {
    ...env,
    DISPLAY: `:${display}`,
    WEBKIT_INSPECTOR_SERVER: INSPECTOR,
    GIO_USE_NETWORK_MONITOR: "base", // a loopback interface alone would count as offline
  });
  await browser.waitForOutput(/^ready$/m);
  new Program(WEBDRIVER, [`--port=${WEBDRIVER_PORT}`, `--target=${INSPECTOR}`], env);
  await waitUntil(WEBDRIVER, () => send("/status").catch(() => false));
  return browser;
}

/** @type {import("./driver.js").Engine["missing"]} */
export function missing() {
  const bindings = spawnSync(PYTHON, ["-c", "import gi; gi.require_version('WebKit2', '4.1')"]);
  if (bindings.status !== 0) return "WebKitGTK's Python binding";
  return [XVFB, WEBDRIVER].find((path) => !existsSync(path));
}

/** @type {import("./driver.js").Engine["launch"]} */
export async function launch(proxy) {
  const browser = await startWebKit(proxy);
  const session = await send("/session", { capabilities: { alwaysMatch: { acceptInsecureCerts: true } } });
  const base = `/session/${session.sessionId}`;
  return {
    version: session.capabilities.browserVersion,
    goto: (url) => send(`${base}/url`, { url }),
    reload: () => send(`${base}/refresh`, {}),
    async openTab() {
      const { handle } = await send(`${base}/window/new`, { type: "tab" });
      await send(`${base}/window`, { handle });
    },
    evaluate: (expression) => send(`${base}/execute/sync`, { script: `return ${expression}`, args: [] }),
    perform: (source) => send(`${base}/actions`, { actions: [source] }),
    setPosition: async (position) => browser.process.stdin.write(`${JSON.stringify(position)}\n`),
    screenshot: () => send(`${base}/screenshot`),
    errors: () => browser.output.split("\n").filter(isError),
  };
}
