/** The administrator tells hunts with the same title apart, and sees what each uses and who corrected it. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";

import { PHONE_SIZE, sharedAdmin, sharedOrganiser } from "./harness/shared_tabs.js";
import { goTo, huntOf, inviteOrganiser, Player } from "./harness/steps.js";

const PICTURE = Buffer.concat([Buffer.from("\x89PNG\r\n\x1a\n", "latin1"), Buffer.alloc(300_000)]);

const cardOf = (page, id) => page.getByRole("listitem").filter({ has: page.getByText(id, { exact: true }) });

const figuresOf = (card) =>
  card.locator("dl div").evaluateAll((all) => Object.fromEntries(all.map((one) => one.innerText.split("\n"))));

const assertFits = async (page) =>
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "it scrolls sideways");

export const singleNode = true;

export const tests = {
  async "two hunts with one title differ in id, organiser and usage"(stage) {
    const [node] = stage.cluster.nodes;
    const twin = `rally-${"x".repeat(57)}`;
    const settings = { title: "School rally", join: { code: "TENT", max: 2 } };
    await Promise.all(["rally", twin].map((id) => stage.cluster.play(huntOf(id, settings))));
    const link = await inviteOrganiser(stage, twin, 2);
    const [ada] = await Promise.all(["Ada", "Bo"].map((name) => Player.join(node, twin, name)));
    for (const treasure of ["crane", "lighthouse", "old-mill"]) await ada.find(treasure);
    await node.ask("PUT", `${ada.path}/adjustments/quiz`, { points: 5, by: "Ana" });

    const organiser = await sharedOrganiser(stage, link, { route: `#/edit/${twin}/players` });
    await organiser.getByText("Only the administrator can list the hunt").waitFor();
    assert.equal(await organiser.getByLabel("List the hunt on the start page").count(), 0);
    await stage.picture(organiser, "organiser-listing", { fullPage: true });
    const asOrganiser = (path, body) =>
      organiser.evaluate(
        async ([path, body]) => {
          const { send } = await import("/pages/admin-api.js");
          await send("PUT", path, typeof body === "string" ? new Blob([Uint8Array.fromBase64(body)]) : body);
        },
        [path, body],
      );
    await asOrganiser(`${ada.path}/adjustments/dog`, { points: 7, by: "Ana (administrator)" });
    const hash = createHash("sha256").update(PICTURE).digest("hex");
    await asOrganiser(`/v1/hunts/${twin}/files/${hash}`, PICTURE.toString("base64"));

    const admin = await sharedAdmin(stage, "/");
    await cardOf(admin, twin).getByText("1 (0.3\u00a0MB)").waitFor();
    await cardOf(admin, twin).getByText("Throttled changes").waitFor();
    await cardOf(admin, twin).getByText("has an organiser").waitFor();
    assert.deepEqual(await figuresOf(cardOf(admin, twin)), {
      Players: "2 of 2",
      Finds: "3",
      Corrections: "2",
      Pictures: "1 (0.3\u00a0MB)",
      "Throttled changes": "0",
    });
    const idle = { Players: "0", Finds: "0", Corrections: "0", Pictures: "0" };
    assert.deepEqual(await figuresOf(cardOf(admin, "rally")), idle);
    assert.equal(await cardOf(admin, "rally").getByText("has an organiser").count(), 0);
    await stage.accessible(admin);
    await stage.picture(admin, "usage-cards");
    await cardOf(admin, "rally").getByRole("button", { name: "Organiser link…" }).click();
    await admin.getByRole("heading", { name: /School rally.? \(rally\)/ }).waitFor();

    const phone = await sharedAdmin(stage, "/", { ...PHONE_SIZE, language: "de" });
    await cardOf(phone, twin).getByText("2 von 2").waitFor();
    await assertFits(phone);
    await stage.picture(phone, "usage-cards-phone", { fullPage: true });
    await phone.getByRole("button", { name: "English" }).click();
    for (const part of ["hunt", "edit"]) {
      await goTo(phone, `/${part}/${twin}`);
      await phone.locator(part === "hunt" ? ".dock" : ".editor-bar").waitFor();
      await phone.locator(".identity").filter({ hasText: twin }).getByText("has an organiser").waitFor();
      await assertFits(phone);
      await stage.accessible(phone);
      await stage.picture(phone, `usage-${part}-phone`);
    }

    await goTo(phone, `/hunt/${twin}/${ada.id}`);
    const roles = phone.getByRole("region", { name: "Corrections" }).locator(".badge");
    await roles.first().waitFor();
    assert.deepEqual(await roles.allInnerTexts(), ["organiser", "administrator"]);
    await stage.picture(phone, "usage-roles", { fullPage: true });
  },

  async "a template keeps the listing that the administrator chose"(stage) {
    const page = await sharedAdmin(stage, "/");
    await page.getByRole("heading", { name: "Hunts" }).waitFor();
    const listed = await page.evaluate(async () => {
      const { newHunt } = await import("/pages/admin-templates.js");
      return [undefined, { listed: false }, {}].map((base) => newHunt("Rally", {}, base).listed ?? true);
    });
    assert.deepEqual(listed, [false, false, true]);
  },

  async "the cards say when ranges are left out"(stage) {
    await stage.cluster.play(huntOf("partial"));
    const admin = await sharedAdmin(stage, "/cluster");
    await admin.route("**/v1/usage", (route) =>
      route.fulfill({
        json: {
          hunts: [{ hunt: "partial", players: 4, finds: 9, corrections: 0, pictures: 0, picture_bytes: 0 }],
          missing_ranges: [1, 3],
        },
      }),
    );
    await admin.getByRole("link", { name: "Hunts" }).click();
    await admin.getByRole("status").getByText("Ranges that do not respond: 2.").waitFor();
    await stage.picture(admin, "usage-missing");
  },
};
