/** The sample hunt of ./dev up, for tests. */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { show, stationOf } from "./play_steps.js";
import { press } from "./steps.js";

const FOLDER = join(import.meta.dirname, "../../../configs/hunts/island");

const ISLAND = readFileSync(`${FOLDER}.yaml`, "utf8");
export const ISLAND_CODE = /^join: { code: ([\w-]+)/m.exec(ISLAND)[1];

/**
 * Publishes it with its pictures.
 *
 * @param {import("./nodes.js").Cluster} cluster
 * @param {string} id
 * @param {(file: string) => string} [edit]
 */
export async function publishIsland(cluster, id, edit = (file) => file) {
  await cluster.play(edit(ISLAND.replace("\nhunt: island\n", `\nhunt: ${id}\n`)));
  for (const name of readdirSync(FOLDER).filter((one) => one.endsWith(".webp"))) {
    const picture = readFileSync(join(FOLDER, name));
    const hash = createHash("sha256").update(picture).digest("hex");
    await cluster.nodes[0].ask("PUT", `/v1/hunts/${id}/files/${hash}`, picture);
  }
}

/**
 * What a player makes of each riddle: a text as they would type it, or the landmark to tap. Landmarks are in
 * thousandths of the plan from its top left corner, as in its drawing, and independent of the hunt file.
 */
const SOLUTIONS = {
  "The jetty": [560, 860],
  "The volcano": [430, 205],
  "The signal": "Faro",
  "The wreck": "dona ines",
  "Babies on the beach": "7",
  "The postcard": [705, 715],
  "The giant": [285, 470],
  "The guardian": [650, 230],
  "The traveller": [680, 480],
  "A year of coffee": [478, 470],
};

async function touchPlan(page, gesture, [x, y]) {
  const plan = page.locator(".map img[src^='blob:']");
  // The map is fitted in the frame after its size has changed.
  await plan.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  const box = await plan.boundingBox();
  const pointer = gesture === "tap" ? page.touchscreen : page.mouse;
  await pointer[gesture](box.x + (box.width * x) / 1000, box.y + (box.height * y) / 1000);
}

/** Resolves once the station's verdict is shown. */
export async function solve(page, gesture, title) {
  const [station, solution] = [await show(stationOf(page, title)), SOLUTIONS[title]];
  const hasPicture = typeof solution === "string" || ["The postcard", "A year of coffee"].includes(title);
  if (hasPicture) await station.locator("button > img").waitFor();
  if (typeof solution === "string") {
    await station.getByRole("textbox").fill(solution);
    await station.getByRole("textbox").press("Enter");
  } else {
    await touchPlan(page, gesture, solution);
    await press(station, "Search here");
  }
  await station.locator("main.verdict").waitFor();
}
