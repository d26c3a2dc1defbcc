/** The importer's errors and warnings in the page's language. Rare ones stay in the importer's English. */
import { Silence } from "../../../shared/cluster.js";
import { wordsOf } from "../../../shared/words.js";
import { explain as translate, f, kindOf } from "../faults.js";

/** @type {typeof import("../words/import-en.js").default} */
const w = wordsOf("import");

/** The quoted heading of a column that has none. */
const NO_HEADING = / \([“„«]\s*[”“»]\)/;

/**
 * @param {Fault} fault
 * @returns {{ text: string, translated: boolean }}
 */
export function explain(fault) {
  if (fault.code === "choice_count") return { text: `${translate(fault)} ${w.separateChoices}`, translated: true };
  if (kindOf(fault)) return { text: translate(fault).replace(NO_HEADING, ""), translated: true };
  const { detail } = fault;
  return { text: `${detail.charAt(0).toUpperCase()}${detail.slice(1)}.`.replace(/\?\.$/, "?"), translated: false };
}

/**
 * The reason why the importer did not get to read the file.
 *
 * @param {Refusal} refusal
 */
export function explainRefusal(refusal) {
  if (refusal.status === 413) return f.codes.file_too_large;
  if (refusal.status === 408) return w.slowUpload;
  if (refusal instanceof Silence) return refusal.busy ? w.busy : w.noConnection;
  return refusal instanceof DOMException ? w.unreadable : w.failed(refusal.message);
}
