/** The hunt keys that the cluster's level supports. The editor neither offers nor writes the others. */
import { readLevel } from "../api.js";

/** As in cluster/values/levels.h. */
const LEVEL_QUESTIONS = 12;
const LEVEL_OPEN_JOIN = 12;
const LEVEL_STATION_CARDS = 13;
const LEVEL_PHOTOS = 13;
const LEVEL_TIMERS = 14;
/** The key needs no level, but only from this one on does every node know it. */
const LEVEL_EMBLEMS = 14;

/**
 * `questions`: kinds of question, tips, skipping, `after`, `keep_answers` and `retired`. `openJoin`: `join.open`,
 * `lobby`, `voucher`, and creating teams while joining is closed. `scan`: `scan`, `alt`, and a route that keeps its
 * order on the phone although all its stations are open. `photos`: `photo`, `photo_days`, `link` and `look.privacy`.
 * `emblems`: `look.emblems`. `timed`: `timer`, `divisions` and timed stations.
 */
export const supports = { questions: false, openJoin: false, scan: false, photos: false, emblems: false, timed: false };

/** A level never falls, so it is read only while something is missing. */
export async function readSupport() {
  if (Object.values(supports).every(Boolean)) return;
  const level = await readLevel();
  supports.questions = level >= LEVEL_QUESTIONS;
  supports.openJoin = level >= LEVEL_OPEN_JOIN;
  supports.scan = level >= LEVEL_STATION_CARDS;
  supports.photos = level >= LEVEL_PHOTOS;
  supports.emblems = level >= LEVEL_EMBLEMS;
  supports.timed = level >= LEVEL_TIMERS;
}

/** The comparison of a new question's answers. */
export const defaultMatch = () => /** @type {Station["match"]} */ (supports.questions ? "auto" : undefined);
