/** The cluster's level, for controls that need one. */
import { readLevel } from "../api.js";
import { usePolled } from "../parts.js";

/** As in cluster/values/levels.h. */
export const LEVEL_LATE_CLAIMS = 10;
/** When a player was last seen, answers that arrived too late, and released solutions. */
export const LEVEL_EVENT_DAY = 13;
/** A team can be shown the reason of a correction. */
export const LEVEL_DECISIONS = 14;
/** A prize can be given to any player, desk links can be ended, and released solutions end the late answers. */
export const LEVEL_GIFTS = 14;

const EVERY_MS = 30_000;

let known = 0;

/** 0 until it is known. A level never falls, so it is read only while something is missing. */
export function useLevel() {
  const read = async () => void (known < LEVEL_DECISIONS && (known = await readLevel()));
  usePolled(read, EVERY_MS, []);
  return known;
}
