/** The texts for running a hunt again and duplicating it. */
import { wordsOf } from "../shared/words.js";

/** @type {typeof import("./words/reuse-en.js").default} */
export const reuseWords = wordsOf("reuse");
