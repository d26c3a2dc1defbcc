/** The texts for helping teams, removing one, and starting a hunt. */
import { wordsOf } from "../../shared/words.js";

/** @type {typeof import("./words/rescue-en.js").default} */
export const rescueWords = wordsOf("rescue");
