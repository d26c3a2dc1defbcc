/** Steps that create a hunt from one of the editor's templates. */
import { goTo, press } from "./steps.js";

/** The templates' names on the editor's start screen. */
export const TEMPLATE_NAMES = ["City walk", "School rally", "Riddles at home", "QR hunt", "Photo safari", "Prize rush"];
export const TIMED_TEMPLATE_NAMES = ["Timed rally", "Always-open trail", "Score orienteering", "Advent calendar"];

/** Publishes the new hunt in the editor. Resolves to it as the cluster has it, with its codes and answers. */
export async function publishNew(stage, page) {
  await press(page, "Publish");
  await page.waitForURL(/\/invite$/);
  return stage.cluster.nodes[0].ask("GET", `/v1/hunts/${page.url().split("/").at(-2)}`);
}

/**
 * Publishes a template with its defaults, on an English page of `visitAdmin`, which is then on Invite. The walk's
 * stations are placed around that page's position. The rally waits for Start now.
 */
export async function publishTemplate(stage, page, name) {
  await goTo(page, "/new");
  await page.locator(".start-templates").getByRole("button", { name }).click();
  if (name === "City walk") {
    await press(page, "Place them around me");
    await page.getByText("The examples are now around you.").waitFor();
  }
  return publishNew(stage, page);
}
