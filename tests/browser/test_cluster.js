/** The Cluster page while nodes fail. rules/cluster.js has the cases that need a partition or a slow network. */
import assert from "node:assert/strict";

import { runCairnctl } from "./harness/cairnctl.js";
import { Cluster, waitUntil } from "./harness/nodes.js";
import { huntOf, idOf, open, visitAdmin } from "./harness/steps.js";

const PHONE = { width: 360, height: 740 };

const verdict = (page, text) => page.locator(".cluster-verdict [role=status]", { hasText: text }).waitFor();
const step = (page, text) => page.locator(".cluster-step", { hasText: text }).waitFor();
const event = (page, text) => page.locator(".cluster-timeline li", { hasText: text }).first().waitFor();
const rowOf = (page, name) => page.getByRole("row").filter({ has: page.getByRole("rowheader", { name, exact: true }) });
const fits = (page) => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth);

/** Without a token. */
async function openPage(stage, node, options) {
  const context = await stage.screen({ viewport: { width: 1400, height: 900 }, ...options });
  return open(context, `${node.url}/admin#/cluster`);
}

/** Resolves when the node is ready, for which it may need others. */
const restart = ({ nodes }, node) => node.start(nodes.find((other) => other !== node).peer, node.peer);

/** Runs `work` with a cluster of its own, to which the nodes `added` have been added. */
async function withNodes(stage, added, options, work) {
  const cluster = await Cluster.start({ certificate: stage.cluster.certificate, ...options });
  try {
    for (const name of added) await cluster.addNode(name);
    stage.origins.push(...cluster.nodes.map((node) => node.url));
    await waitUntil("replicas on all nodes", async () => {
      const { members, health } = await cluster.nodes[0].ask("GET", "/v1/cluster");
      const placed = members.filter((member) => member.replicas > 0).length;
      return placed === cluster.nodes.length && health.state === "healthy" && !health.next;
    });
    await work(cluster);
  } finally {
    await cluster.stop();
  }
}

/** The texts and shapes that have one of the page's two reds. */
function redParts() {
  const root = document.querySelector(".cluster");
  const reds = ["--bad", "--alarm"].map((name) => {
    root.style.outlineColor = `var(${name})`;
    return getComputedStyle(root).outlineColor;
  });
  const isRed = ({ color, fill, borderLeftColor }) => [color, fill, borderLeftColor].some((one) => reds.includes(one));
  return [...root.querySelectorAll("*")].filter((one) => isRed(getComputedStyle(one))).length;
}

export const tests = {
  async "a new cluster is healthy and has no red, and its rate is that of all nodes"(stage) {
    const [first] = stage.cluster.nodes;
    await stage.cluster.play(huntOf("busy", { join: undefined }));
    const page = await openPage(stage, first);
    const paths = new Set();
    page.on("request", (request) => paths.add(new URL(request.url()).pathname));
    await verdict(page, "Healthy: survives 1 failure");
    assert.equal(await page.evaluate(redParts), 0);
    assert.equal(await page.locator(".ring path.leader").count(), 2);
    assert.equal(await page.locator(".ring path.follower").count(), 4);
    assert.match(await rowOf(page, "n3").textContent(), /\d+\.\d+\.\d+/, "another node's version");

    let seq = 0;
    await waitUntil("the sum of two leaders' rates", async () => {
      const claim = { seq: ++seq, time_ms: Date.now(), x: 900, y: 900 };
      const claims = Array.from({ length: 16 }, (_, index) => ({ ...claim, player: idOf(index + 1) }));
      await first.ask("POST", "/v1/hunts/busy/claims", { claims });
      const texts = await page.locator("[data-figure=rate] dd, tbody tr > :nth-child(5)").allTextContents();
      const [total, ...rates] = texts.map(Number).filter(Boolean);
      return rates.length === 2 && total === rates[0] + rates[1];
    });
    assert.ok(!paths.has("/metrics"));
    await page.getByRole("button", { name: "Show as list" }).click();
    await page.getByText("2 in order").waitFor();
    await stage.accessible(page);
  },

  async "the page outlives its node, opens without a quorum, and dates its data when no node is left"(stage) {
    const { cluster } = stage;
    const [first, second, third] = cluster.nodes;
    const page = await openPage(stage, first, { viewport: PHONE });
    await verdict(page, "Healthy");
    await page.evaluate(() => {
      const now = Date.now;
      Date.now = () => now() - 86_400_000;
    });

    await first.kill();
    await verdict(page, "Degraded: n1 is down; survives no further failure");
    await step(page, "Start n1 again, or add a node.");
    await event(page, "n1 failed");
    assert.match(await rowOf(page, "n1").textContent(), /failed for \d+\ss/);
    assert.equal(await page.locator(".ring [data-node=n1] path.failed").count(), 2);

    await second.kill();
    const late = await openPage(stage, third);
    for (const tab of [page, late]) await verdict(tab, /^Down: some ranges have no quorum/);
    await late.locator(".cause", { hasText: /^ranges 0-1 have no majority.* n[12] or n[12] is back/ }).waitFor();
    await step(late, /Start enough of n[12] and n[12]/);
    await event(late, "Quorum lost");
    assert.ok((await late.evaluate(redParts)) > 0);
    await stage.accessible(late);
    await late.getByRole("button", { name: "Deutsch" }).click();
    await verdict(late, "Ausgefallen: einige Bereiche haben kein Quorum");
    await late.locator(".cluster-notes").getByText("ohne Quorum lassen sich Schatzsuchen nicht ändern").waitFor();
    await stage.picture(late, "cluster-down", { fullPage: true });
    await late.close();

    await third.kill();
    await verdict(page, "Unknown: no node responds");
    await page.getByText(/The data below is \d+\ss old\. Last report from n3: Down/).waitFor();
    assert.equal(await page.locator(".details").evaluate((one) => getComputedStyle(one).filter), "grayscale(1)");
    assert.equal(await page.getByText("Live from").count(), 0);
    assert.ok(await fits(page));
    await stage.accessible(page);
    await stage.picture(page, "cluster-unknown", { fullPage: true });

    await Promise.all(cluster.nodes.map((node) => restart(cluster, node)));
    await verdict(page, "Healthy");
  },

  async "a single server shows its storage instead of ranges, and players are not told about it"(stage) {
    await withNodes(stage, [], { names: ["n1"] }, async ({ nodes: [node] }) => {
      const page = await visitAdmin(stage, "/cluster", { node });
      const storage = page.getByRole("region", { name: "Storage" });
      await storage.getByText(/^[\d.,]+ GB$/).waitFor();
      await storage.getByText("0 (0\u00a0MB)").waitFor();
      await storage.locator("dl div", { hasText: "Photo store" }).getByText("in order").waitFor();
      assert.equal(await page.locator(".cluster-ranges").count(), 0);
      await stage.picture(page, "cluster-single", { fullPage: true });

      await Promise.all([page.waitForResponse("**/v1/cluster"), page.goto(node.url)]);
      await page.getByLabel("Link or code").waitFor();
      assert.doesNotMatch(await page.innerText("body"), /node|cluster|API|No hunt/);
      await page.close();
    });
  },

  async "a repair is announced, and ends with the command that removes the failed node"(stage) {
    await withNodes(stage, ["n4"], { replaceAfterMs: 4000 }, async (cluster) => {
      const [first, second] = cluster.nodes;
      const page = await openPage(stage, first, { permissions: ["clipboard-read", "clipboard-write"] });
      await verdict(page, "Healthy");
      await second.kill();
      await step(page, /Rebuilding on n\d.* in about \d\ss/);
      assert.equal(await page.getByText("add nodes").count(), 0);

      await step(page, "n2 holds no replicas");
      await page.getByRole("button", { name: "Copy" }).click();
      await page.getByText("Copied.").waitFor();
      await stage.picture(page, "cluster-remove", { fullPage: true });
      const command = await page.evaluate(() => navigator.clipboard.readText());
      assert.equal(command, "cairnctl remove n2");
      await runCairnctl(cluster, first, ...command.split(" ").slice(1));
      await verdict(page, "Healthy: survives 1 failure");
      await page.close();
    });
  },
};

export const longTests = {
  async "another node takes over from one that hangs"(stage) {
    const [first] = stage.cluster.nodes;
    const page = await openPage(stage, first);
    await page.getByText("Live from n1").waitFor();
    first.process.kill("SIGSTOP");
    try {
      await verdict(page, "Degraded: n1 is down");
    } finally {
      first.process.kill("SIGCONT");
    }
    await event(page, "n1 is back");
    await verdict(page, "Healthy");
  },

  async "a node that has restarted alone says why it is not ready, and its page links to the others"(stage) {
    const { cluster } = stage;
    const [first, ...others] = cluster.nodes;
    const page = await openPage(stage, first);
    await verdict(page, "Healthy");
    await Promise.all(cluster.nodes.map((node) => node.kill()));
    const restarted = restart(cluster, first);
    await step(page, "this node has not joined a cluster yet");

    // The node knows no members yet, so the policy of its page rules them out.
    await page.reload();
    await verdict(page, "Unknown: the nodes that respond are not ready");
    await page.locator(`.cluster-step a[href="${others[0].url}/admin#/cluster"]`).waitFor();
    await stage.picture(page, "cluster-not-ready", { fullPage: true });
    page.faults = page.faults.filter((fault) => !fault.includes("Content Security Policy"));

    await Promise.all([restarted, ...others.map((node) => restart(cluster, node))]);
    await verdict(page, "Healthy");
  },

  async "two dozen nodes get tiles, with the nodes and ranges that need attention first"(stage) {
    const added = Array.from({ length: 20 }, (_, index) => `n${index + 4}`);
    await withNodes(stage, added, { ranges: 48, replaceAfterMs: 600_000 }, async (cluster) => {
      await cluster.addNode("n24").then((node) => stage.origins.push(node.url));
      const [first] = cluster.nodes;
      const page = await openPage(stage, first);
      const picture = (name) => stage.picture(page, `cluster-24-${name}`, { fullPage: true });
      await page.getByText("48 in order").waitFor();
      await rowOf(page, "n24").waitFor();
      await verdict(page, "Healthy: survives 1 failure");
      assert.equal(await page.locator(".ring").count(), 0);
      await picture("healthy");

      const drained = runCairnctl(cluster, first, "drain", "n9");
      await Promise.all([drained, event(page, "began to move")]);
      await picture("rebalancing");

      await cluster.nodes[16].kill();
      await verdict(page, "Degraded: n17 is down");
      assert.match(await page.locator("tbody tr").first().textContent(), /^n17/);
      await page.locator(".tiles li:first-child .failed", { hasText: "n17" }).waitFor();
      await picture("degraded");

      await Promise.all(cluster.nodes.slice(8).map((node) => node.kill()));
      await verdict(page, /^Down: some ranges /);
      await page.locator(".tiles li:first-child", { hasText: "no leader" }).waitFor();
      await page.locator("[data-figure=nodes]", { hasText: "8 / 24" }).waitFor();
      await picture("down");
      await stage.accessible(page);
      await page.setViewportSize(PHONE);
      await waitUntil("a page as wide as the phone", () => fits(page));
      await page.close();
    });
  },
};
