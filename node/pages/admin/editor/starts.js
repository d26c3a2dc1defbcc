/** `route.starts`, which creating teams writes while a draft may be open. Such a version is merged, not a conflict. */
import { setAt } from "../tree.js";
import { toYaml } from "../yaml.js";

const STARTS = /^ {2}starts:\n( {4}"?[0-9a-f-]{36}"?: .*\n)+/m;

/** @type {(a: string, b: string) => boolean} Both are files as `toYaml` writes them. */
export const sameButForStarts = (a, b) => a === b || a.replace(STARTS, "") === b.replace(STARTS, "");

/**
 * The draft with the starts that were published after `base`, where its route still has their stations.
 *
 * @param {Definition} tree
 * @param {string} base
 * @param {Definition} [published]
 * @returns {Definition}
 */
export function withNewStarts(tree, base, published) {
  if (tree.route?.order !== "rotate" || !published?.route?.starts) return tree;
  const known = new Set(STARTS.exec(base)?.[0].split("\n"));
  const lineOf = (/** @type {[string, unknown]} */ [player, station]) =>
    toYaml({ route: { starts: { [player]: station } }, treasures: [] }).split("\n")[2];
  const added = Object.entries(published.route.starts).filter(
    (start) => !known.has(lineOf(start)) && tree.route?.stations?.includes(start[1]),
  );
  const starts = { ...tree.route.starts, ...Object.fromEntries(added) };
  return added.length > 0 ? setAt(tree, ["route", "starts"], starts) : tree;
}
