/** The start page, and how pages find a hunt. */
import assert from "node:assert/strict";

import { huntOf, join, visit } from "./harness/steps.js";

/**
 * Calls `findHunt` in the page.
 *
 * @param {import("playwright-core").Page} page
 * @param {string} id
 */
function findHunt(page, id) {
  return page.evaluate(async ([module, hunt]) => (await import(module)).findHunt(hunt), ["/pages/cluster.js", id]);
}

export const tests = {
  async "an unlisted hunt is missing from the start page, and works by its address"(stage) {
    await Promise.all([
      stage.cluster.play(huntOf("open-day", { title: "Open Day" })),
      stage.cluster.play(huntOf("party-k7qx", { title: "Surprise Party", listed: false })),
    ]);
    const context = await stage.profile();
    const index = await visit(stage, context, "/");
    await index.getByRole("link", { name: "Play: Open Day" }).waitFor();
    assert.doesNotMatch(await index.content(), /k7qx|Surprise/);
    await stage.accessible(index);

    await join(await visit(stage, context, "/play/party-k7qx"), "Nora", "TENT");
    const screen = await visit(stage, await stage.screen(), "/screen/party-k7qx");
    await screen.getByText("Surprise Party").first().waitFor();
  },

  async "a hunt is found on a node without the info route too"(stage) {
    await stage.cluster.play(huntOf("found", { reactions: ["⚓"] }));
    const page = await visit(stage, await stage.profile({ serviceWorkers: "block" }), "/");
    assert.deepEqual((await findHunt(page, "found")).reactions, ["⚓"]);
    for (const id of ["none", "No_Id"]) assert.equal(await findHunt(page, id), undefined);

    // The node itself answers, as it does for any route that it lacks.
    await page.route("**/info", (route) => route.continue({ url: `${route.request().url()}-of-a-later-release` }));
    const entry = await findHunt(page, "found");
    assert.deepEqual([entry.title, entry.reactions], ["Harbour Night", undefined]);
    assert.equal(await findHunt(page, "none"), undefined);
  },
};
