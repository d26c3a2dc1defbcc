/** Steps and fixtures for the tests of the map and of pictures. */
import { createHash } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";

import { Cluster } from "./nodes.js";

/** One of the sample hunt's pictures, or any bytes. */
export function pictureOf(source) {
  const folder = new URL("../../../configs/hunts/island/", import.meta.url);
  const bytes = typeof source === "string" ? readFileSync(new URL(`${source}.webp`, folder)) : source;
  return { bytes, sha: createHash("sha256").update(bytes).digest("hex") };
}

export async function upload(cluster, hunt, ...pictures) {
  for (const { bytes, sha } of pictures) await cluster.nodes[0].read(`/v1/hunts/${hunt}/files/${sha}`, "PUT", bytes);
}

/** Runs `work` with a cluster of its own, whose nodes get the `environment`. */
export async function withCluster(stage, { prefix, names, environment = {} }, work) {
  Object.assign(process.env, environment);
  const cluster = await Cluster.start({ certificate: stage.cluster.certificate, prefix, names }).finally(() => {
    for (const name of Object.keys(environment)) delete process.env[name];
  });
  stage.origins.push(...cluster.nodes.map((node) => node.url));
  try {
    await work(cluster);
  } finally {
    await cluster.stop();
  }
}

/** Runs `work` with a tile server on loopback, which records its requests. */
export async function withTiles(stage, work) {
  const [cert, key] = [stage.cluster.certificate.cert, stage.cluster.certificate.key].map((file) => readFileSync(file));
  const asked = [];
  const server = createServer({ cert, key }, ({ url, headers }, response) => {
    asked.push({ url, referrer: headers.referer });
    response.writeHead(200, { "Content-Type": "image/webp" }).end(pictureOf("plan").bytes);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const origin = `https://${stage.cluster.nodes[0].host}:${server.address().port}`;
  stage.origins.push(origin);
  try {
    await work(`${origin}/tiles/{z}/{x}/{y}.webp`, asked);
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

/** Returns a list that collects the context's requests, those of its service worker too. */
export function recordRequests(context) {
  const requests = [];
  context.on("request", (request) => requests.push(`${request.url()} ${request.postData() ?? ""}`));
  return requests;
}

/** The paths of all that the page's origin has in its caches. */
export function cachedPaths(page) {
  return page.evaluate(async () => {
    const keys = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
    return keys.flat().map(({ url }) => new URL(url).pathname);
  });
}

export const canvasOf = (page) => page.locator(".map-canvas");
export const markOf = (page, label) => page.locator(".map-mark", { hasText: label });
export const press = (page, name) => page.getByRole("button", { name, exact: true }).tap();

/** Waits until the arrow's caption has this text. */
export const way = (page, text) => page.locator(".guide-way", { hasText: text }).waitFor();

/** The point on the screen at which a mark or the player is drawn. */
export function pointOf(locator) {
  return locator.evaluate((node) => {
    const { x, y } = node.parentElement.getBoundingClientRect();
    return { x, y };
  });
}

export function showMap(page) {
  return canvasOf(page).evaluate((node) => node.scrollIntoView({ block: "center" }));
}

/** Drags one finger from the centre of the map, upwards unless `pixels` is negative. */
export async function swipe(page, pixels) {
  const { x, y, width, height } = await canvasOf(page).boundingBox();
  const session = await page.context().newCDPSession(page);
  const touch = (type, touchPoints) => session.send("Input.dispatchTouchEvent", { type, touchPoints });
  const at = (step) => [{ x: x + width / 2, y: y + height / 2 - (pixels * step) / 8 }];
  await touch("touchStart", at(0));
  for (let step = 1; step <= 8; step++) await touch("touchMove", at(step));
  await touch("touchCancel", []);
  await session.detach();
}
