/** Fixtures for the end of an event: a crowd of players, and the comparison of the two exports. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

import { programOf, waitUntil } from "./nodes.js";
import { visitOrganiser } from "./steps.js";
import { readWorkbook } from "./workbook.js";

const BATCH = 500;
const DOWNLOADS = { players: "Download ranking", finds: "Download finds", awards: "Download prize winners" };

export const past = () => new Date(Date.now() - 1).toISOString();

/** A hunt whose treasures are found by their id, as a code. */
export const codeHunt = (hunt, treasures, more = {}) => ({
  hunt,
  title: "Harbour Night",
  plane: "flat",
  join: { code: "TENT", max: 5000 },
  treasures: treasures.map((one) => ({ ...one, code: codeOf(one.id) })),
  ...more,
});

const codeOf = (treasure) => `CODE${treasure.slice(-20).replaceAll("-", "")}`;

const claimOf = (one, treasure) => ({ player: one.id, seq: ++one.seq, time_ms: Date.now(), code: codeOf(treasure) });

/** Players that a back end speaks for. */
export class Crowd {
  constructor(node, hunt) {
    Object.assign(this, { node, path: `/v1/hunts/${hunt}`, players: [] });
  }

  /** Adds a player for each name; "" for none. */
  async add(names) {
    const added = names.map((name) => ({ id: randomUUID(), name, seq: 0 }));
    const named = added.filter(({ name }) => name);
    for (let at = 0; at < named.length; at += 20)
      await Promise.all(named.slice(at, at + 20).map((one) => this.ask("PUT", one, "name", { name: one.name })));
    this.players.push(...added);
    return added;
  }

  ask(method, player, part, body) {
    return this.node.ask(method, `${this.path}/players/${player.id}/${part}`, body);
  }

  /** Each of the players claims the treasure. */
  async find(players, treasure) {
    const all = players.map((one) => claimOf(one, treasure));
    for (let at = 0; at < all.length; at += BATCH) {
      await waitUntil("judged claims", async () => {
        const { results } = await this.node.ask("POST", `${this.path}/claims`, { claims: all.slice(at, at + BATCH) });
        for (const { outcome } of results) assert.match(outcome, /^(found|pending|won|unavailable)$/);
        return results.every(({ outcome }) => outcome !== "unavailable");
      });
    }
  }

  /** Claims a prize whose win was voided, until it is on offer again. */
  findReturned(player, treasure) {
    return waitUntil("the returned prize", async () => {
      const claims = [claimOf(player, treasure)];
      return (await this.node.ask("POST", `${this.path}/claims`, { claims })).results[0].outcome === "pending";
    });
  }

  /** Waits until this many prizes have been decided. */
  awarded(count) {
    return waitUntil(`${count} awards`, async () => {
      const { awards } = await this.node.ask("GET", `${this.path}/awards`);
      return awards.reduce((sum, award) => sum + award.winners.length, 0) >= count;
    });
  }
}

/** A section of the event-day screen on an organiser's phone. */
export async function phoneAt(stage, link, route, { node, ...options } = {}) {
  return visitOrganiser(stage, link, { route, node, context: await stage.profile(options) });
}

export const fits = (page) => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth);

/** Downloads the workbook. Resolves to its sheets' rows, by name. */
export async function downloadWorkbook(page, hunt) {
  const button = page.getByRole("button", { name: "Download workbook" });
  const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
  assert.equal(download.suggestedFilename(), `${hunt}.xlsx`);
  if (process.env.CAIRN_SHOTS) await download.saveAs(join(process.env.CAIRN_SHOTS, `${hunt}.xlsx`));
  return readWorkbook(readFileSync(await download.path()));
}

/** Downloads the CSV files, and compares them with those of `cairnctl export`. Resolves to their texts. */
export async function assertSameExport({ cluster }, page, hunt, separator = ",") {
  const folder = mkdtempSync(join(cluster.folder, "export-"));
  await promisify(execFile)(programOf("cairnctl"), [
    `--node=https://127.0.0.1:${cluster.nodes.at(-1).port}`,
    `--ca=${cluster.certificate.cert}`,
    `--token-file=${join(cluster.folder, "token")}`,
    ...["export", hunt, `--out=${folder}`, `--separator=${separator}`],
  ]);
  if ((await page.locator(".export details[open]").count()) === 0) await page.locator(".export summary").tap();
  const texts = {};
  for (const [table, name] of Object.entries(DOWNLOADS)) {
    const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name }).tap()]);
    assert.equal(download.suggestedFilename(), `${hunt}-${table}.csv`);
    texts[table] = readFileSync(await download.path(), "utf8");
    assert.equal(texts[table], readFileSync(join(folder, `${table}.csv`), "utf8"));
  }
  return texts;
}
