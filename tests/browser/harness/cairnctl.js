/** The command line, for tests that compare the pages with it. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";

import { programOf } from "./nodes.js";

/** Runs cairnctl at a node, and resolves to its `stdout` and `stderr`. */
export function runCairnctl({ certificate, token }, node, ...words) {
  const access = [`--node=https://127.0.0.1:${node.port}`, `--ca=${certificate.cert}`];
  const env = { ...process.env, CAIRN_TOKEN: token };
  return promisify(execFile)(programOf("cairnctl"), [...access, ...words], { env });
}

/** Runs cairnctl at the last node, and resolves to its JSON output. */
export async function cairnctl(cluster, ...words) {
  return JSON.parse((await runCairnctl(cluster, cluster.nodes.at(-1), "--json", ...words)).stdout);
}

/** The link on the printed card of a team that `teams cards` lists. */
export const cardLinkOf = ({ link, code }) => `${link}&e=${code}`;
