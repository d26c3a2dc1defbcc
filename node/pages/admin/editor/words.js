/** The texts of the editor's frame and of its hunt-wide forms. */
import { wordsOf } from "../../shared/words.js";

/** @type {typeof import("./words/editor-en.js").default} */
export const e = wordsOf("editor");

/** @type {typeof import("./words/timing-en.js").default} */
export const tw = wordsOf("timing");

/** @type {typeof import("./words/saved-en.js").default} */
export const savedWords = wordsOf("saved");

export const MINUTE_MS = 60_000;

/** The name of the field for `rate`, whose period only the YAML can change. */
export const rateLabel = (/** @type {unknown} */ periodMs) =>
  typeof periodMs === "number" && periodMs !== MINUTE_MS ? e.ratePer(periodMs / 1000) : e.labels.rate;
