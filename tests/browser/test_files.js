/** Pictures from a node that has no replica of the system group, and so has to fetch them. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";

import { Cluster } from "./harness/nodes.js";
import { huntOf } from "./harness/steps.js";

function sample(name) {
  const content = readFileSync(new URL(`../../configs/hunts/island/${name}.webp`, import.meta.url));
  const hash = createHash("sha256").update(content).digest("hex");
  return { content, hash, path: `/v1/hunts/gallery/files/${hash}` };
}

async function cachedBytes(node) {
  return Number(/^cairn_file_cache_bytes (\d+)/m.exec(await node.read("/metrics"))[1]);
}

export const longTests = {
  async "a node without a replica serves pictures to its own pages and to those of other nodes"(stage) {
    const cluster = await Cluster.start({ certificate: stage.cluster.certificate });
    try {
      const fourth = await cluster.addNode("n4");
      stage.origins.push(...cluster.nodes.map((node) => node.url));
      const [logo, plan] = [sample("logo"), sample("plan")];
      await cluster.play(huntOf("gallery", { look: { logo: logo.hash } }));
      for (const { path, content } of [logo, plan]) await cluster.nodes[0].ask("PUT", path, content);

      const context = await stage.profile();
      const page = await context.newPage();
      await page.goto(`${fourth.url}/play/gallery`);
      await page.waitForFunction(() => [...document.images].some((image) => image.naturalWidth > 0));
      assert.equal(await cachedBytes(fourth), logo.content.length);

      // As after a failover: the page's origin is one node, and the picture's another.
      await page.goto(`${cluster.nodes[0].url}/play/gallery`);
      const load = async (url) => (await createImageBitmap(await (await fetch(url)).blob())).width;
      assert.ok((await page.evaluate(load, fourth.url + plan.path)) > 100);
      assert.equal(await cachedBytes(fourth), logo.content.length + plan.content.length);
      await page.close();
    } finally {
      await cluster.stop();
    }
  },
};
