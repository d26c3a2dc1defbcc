/**
 * The conformance driver. It runs in the project into which the package is installed.
 *
 *     node driver.js          runs the operations in this process
 *     node driver.js TOOLS    runs them in a page, in Chromium; TOOLS is the node_modules that has playwright-core
 */
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";

const require = createRequire(import.meta.url);

/** The page has a port, and so an origin, of its own. */
async function servePage() {
  const imports = { "cairn-client": "/cairn.js" };
  const modules = {
    "/cairn.js": new URL(import.meta.resolve("cairn-client")),
    "/operations.js": require.resolve("./operations.js"),
  };
  const server = createServer(({ url }, response) => {
    response.setHeader("Content-Type", url in modules ? "text/javascript" : "text/html");
    const page = `<!doctype html><script type="importmap">${JSON.stringify({ imports })}</script>`;
    response.end(url in modules ? readFileSync(modules[url]) : page);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return server;
}

async function openPage(tools) {
  const server = await servePage();
  const browser = await require(`${tools}/playwright-core`).chromium.launch({
    executablePath: ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium"].find(existsSync),
    args: ["--no-proxy-server", "--disable-gpu", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
  });
  const page = await browser.newPage();
  page.on("pageerror", (error) => {
    console.error(error);
    process.exitCode = 1;
  });
  await page.goto(`http://127.0.0.1:${server.address().port}/`);
  const operations = await page.evaluateHandle(() => import("/operations.js"));
  return {
    reply: (line) => operations.evaluate(({ reply }, line) => reply(line), line),
    close: () => browser.close().then(() => server.close()),
  };
}

const [tools] = process.argv.slice(2);
const { reply, close } = await (tools ? openPage(tools) : import("./operations.js"));
const replies = [];
for await (const line of createInterface({ input: process.stdin })) replies.push(reply(line).then(console.log));
await Promise.all(replies);
// No process.exit(): the suite checks that an idle client lets the process end.
await close?.();
