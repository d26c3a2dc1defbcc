/** The texts of the timing part, and what the phone remembers of stations that the player's page no longer lists. */
import { wordsOf } from "../shared/words.js";
import { hunt, onNews } from "./session.js";
import { readLocal, writeLocal } from "./store.js";
import { isFinished, tally, titleOfOpen } from "./treasures.js";

/** @typedef {{ id: string, title?: string, closes_ms?: number, timer?: import("./types").TimerRole }} Known */

/** @type {typeof import("./words/play-timing-en.js").default} */
export const w = wordsOf("play-timing");

/** `total` is the number of stations, as of before the finish. */
export let memory = readLocal(hunt, "timed") ?? { stations: [] };
onNews(({ kind }) => kind === "forgotten" && (memory = { stations: [] }));

/** @param {string} [id] */
export const knownStation = (id) => memory.stations.find((one) => one.id === id);

/** @param {import("./types").Page} page */
export function remember({ open }) {
  const others = memory.stations.filter(({ id }) => !open.some((one) => one.id === id));
  const timed = open
    .filter(({ closes_ms, timer }) => closes_ms || timer)
    .map((one) => ({ id: one.id, title: titleOfOpen(one), closes_ms: one.closes_ms, timer: one.timer }));
  memory = { stations: [...others, ...timed], total: isFinished() ? memory.total : tally().all };
  writeLocal(hunt, "timed", memory);
}
