/** The texts about the players' photos. */
import { number } from "../words.js";
import { wordsOf } from "../../shared/words.js";

/** @type {typeof import("./words/photos-en.js").default} */
export const photoWords = wordsOf("photos");

/** Rounded up to a tenth, so that a little is never nothing. */
export const mebibytes = (/** @type {number} */ bytes) => number(Math.ceil((10 * bytes) / (1 << 20)) / 10);
