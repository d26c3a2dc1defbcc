/** The sample hunt of ./dev up, for tests. */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const FOLDER = fileURLToPath(new URL("../../../configs/hunts/island", import.meta.url));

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
