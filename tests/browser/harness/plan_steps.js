/** A player's steps in a flat hunt on /play. */
import { show, stationOf } from "./play_steps.js";
import { press } from "./steps.js";

/** Opens a station whose place is shown, and claims its pin. */
export async function claimPin(page, title) {
  await press(await show(stationOf(page, title)), "Search here");
}
