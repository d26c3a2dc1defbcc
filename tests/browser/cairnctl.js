/** The command line, for tests that compare the pages with it. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";

import { programOf } from "./nodes.js";

/** Runs cairnctl at the last node, and resolves to its JSON output. */
export async function cairnctl({ nodes, certificate, token }, ...words) {
  const access = [`--node=https://127.0.0.1:${nodes.at(-1).port}`, `--ca=${certificate.cert}`, "--json"];
  const env = { ...process.env, CAIRN_TOKEN: token };
  return JSON.parse((await promisify(execFile)(programOf("cairnctl"), [...access, ...words], { env })).stdout);
}
