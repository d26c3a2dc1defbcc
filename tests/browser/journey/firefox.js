/** Headless Firefox, driven over WebDriver BiDi, which also emulates the position and reports the page's errors. */
import { EventEmitter, once } from "node:events";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { COMMAND_TIMEOUT_MS, freshEnvironment, Program, VIEWPORT } from "./driver.js";

const FIREFOX = "/usr/bin/firefox-esr";

/** Remote control itself turns off updates, telemetry and captive-portal checks. */
const PREFERENCES = {
  "network.manage-offline-status": false, // a loopback interface alone would count as offline
  "permissions.default.geo": 1, // allow
};

/** Firefox logs an unreachable node of another origin as a script error. A real CORS violation has another reason. */
const UNREACHABLE = /Reason: CORS request did not succeed/;

/** A BiDi connection. It emits each event under its method, and each response under its command's id. */
class Connection extends EventEmitter {
  /** @param {string} url */
  static async open(url) {
    const socket = new WebSocket(url);
    await once(socket, "open", { signal: AbortSignal.timeout(COMMAND_TIMEOUT_MS) }).catch(() => {
      throw new Error(`cannot connect to ${url}`);
    });
    return new Connection(socket);
  }

  /** @param {WebSocket} socket */
  constructor(socket) {
    super();
    this.socket = socket;
    this.lastId = 0;
    socket.addEventListener("message", ({ data }) => {
      const message = JSON.parse(data);
      this.emit(message.method ?? String(message.id), message);
    });
  }

  /**
   * @param {string} method
   * @param {object} params
   */
  async send(method, params) {
    const id = ++this.lastId;
    this.socket.send(JSON.stringify({ id, method, params }));
    const [response] = await once(this, String(id), { signal: AbortSignal.timeout(COMMAND_TIMEOUT_MS) }).catch(() => {
      throw new Error(`${method}: timed out`);
    });
    if (response.type === "error") throw new Error(`${method}: ${response.error}: ${response.message}`);
    return response.result;
  }
}

async function startFirefox() {
  const env = freshEnvironment();
  const profile = join(env.HOME, "profile");
  const lines = Object.entries(PREFERENCES).map(([name, value]) => `user_pref("${name}", ${value});\n`);
  mkdirSync(profile);
  writeFileSync(join(profile, "user.js"), lines.join(""));
  const firefox = new Program(FIREFOX, ["--headless", "--profile", profile, "--remote-debugging-port=0"], env);
  const [, url] = await firefox.waitForOutput(/WebDriver BiDi listening on (\S+)\n/);
  return Connection.open(`${url}/session`);
}

/**
 * @param {Connection} bidi
 * @returns {Promise<string[]>} a list that grows with each error
 */
async function collectErrors(bidi) {
  /** @type {string[]} */
  const errors = [];
  bidi.on("log.entryAdded", ({ params: { type, level, text } }) => {
    if (type === "javascript" && level === "error" && !UNREACHABLE.test(text)) errors.push(text);
  });
  await bidi.send("session.subscribe", { events: ["log.entryAdded"] });
  return errors;
}

/** @type {import("./driver.js").Engine["missing"]} */
export function missing() {
  return existsSync(FIREFOX) ? undefined : FIREFOX;
}

/** @type {import("./driver.js").Engine["launch"]} */
export async function launch(proxy) {
  const bidi = await startFirefox();
  const capabilities = { acceptInsecureCerts: true, proxy: { proxyType: "manual", sslProxy: proxy } };
  const session = await bidi.send("session.new", { capabilities: { alwaysMatch: capabilities } });
  const errors = await collectErrors(bidi);
  let context = "";
  const openTab = async () => {
    ({ context } = await bidi.send("browsingContext.create", { type: "tab" }));
    await bidi.send("browsingContext.setViewport", { context, viewport: VIEWPORT });
  };
  await openTab();
  return {
    version: session.capabilities.browserVersion,
    goto: (url) => bidi.send("browsingContext.navigate", { context, url, wait: "complete" }),
    reload: () => bidi.send("browsingContext.reload", { context, wait: "complete" }),
    openTab,
    async evaluate(expression) {
      const outcome = await bidi.send("script.evaluate", { expression, target: { context }, awaitPromise: true });
      if (outcome.type === "exception") throw new Error(outcome.exceptionDetails.text);
      return outcome.result.value;
    },
    perform: (source) => bidi.send("input.performActions", { context, actions: [source] }),
    setPosition: (coordinates) =>
      bidi.send("emulation.setGeolocationOverride", { coordinates, userContexts: ["default"] }),
    screenshot: async () => (await bidi.send("browsingContext.captureScreenshot", { context })).data,
    errors: () => errors,
  };
}
