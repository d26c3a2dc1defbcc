/** The sample hunt of ./dev up, for tests. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { programOf } from "./nodes.js";

const FOLDER = fileURLToPath(new URL("../../configs/hunts/island", import.meta.url));

export const ISLAND = readFileSync(`${FOLDER}.yaml`, "utf8");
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
  const pictures = readdirSync(FOLDER).flatMap((name) => (name.endsWith(".webp") ? join(FOLDER, name) : []));
  const access = [
    `--node=https://127.0.0.1:${cluster.nodes[0].port}`,
    `--ca=${cluster.certificate.cert}`,
    `--token-file=${join(cluster.folder, "token")}`,
  ];
  execFileSync(programOf("cairnctl"), [...access, "files", "put", id, ...pictures], { stdio: "pipe" });
}
