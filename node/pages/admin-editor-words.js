/** The texts of the editor's frame and of its hunt-wide forms. */
import { wordsOf } from "./words.js";

/** @type {typeof import("./words/editor-en.js").default} */
export const e = wordsOf("editor");
