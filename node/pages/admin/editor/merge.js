/**
 * Three-way merge of a draft with a version that was published after it began, such as by Start now or Accept this
 * answer on event day.
 */
import { withNewStarts } from "./starts.js";
import { setAt } from "../tree.js";
import { toYaml, withoutState } from "../yaml.js";

class Conflict extends Error {}

/** @type {(a: unknown, b: unknown) => boolean} */
const same = (a, b) => a === b || JSON.stringify(a) === JSON.stringify(b);

/** @param {unknown} value @returns {value is Record<string, unknown>} */
const isMapping = (value) => value instanceof Object && !Array.isArray(value);

/** @type {(base: string[], mine: string[], theirs: string[]) => string[]} */
const mergeAnswers = (base, mine, theirs) =>
  [...new Set([...mine, ...theirs])].filter(
    (answer) => !base.includes(answer) || (mine.includes(answer) && theirs.includes(answer)),
  );

/**
 * Only the draft may have added, removed or moved stations, since routes and requirements depend on the list.
 *
 * @type {(base: Station[], mine: Station[], theirs: Station[]) => Station[]}
 */
function mergeStations(base, mine, theirs) {
  const idsOf = (/** @type {Station[]} */ stations) => stations.map(({ id }) => id);
  if (!same(idsOf(base), idsOf(theirs))) throw new Conflict();
  const indexes = new Map(base.map(({ id }, at) => [id, at]));
  return mine.map((station) => {
    const at = indexes.get(station.id);
    return at === undefined ? station : /** @type {Station} */ (mergeValues(base[at], station, theirs[at]));
  });
}

/** @type {(base: unknown, mine: unknown, theirs: unknown, key?: string) => unknown} */
function mergeValues(base, mine, theirs, key = "") {
  if (same(base, theirs) || same(mine, theirs)) return mine;
  const all = [base, mine, theirs];
  if (key === "treasures") return mergeStations(.../** @type {[Station[], Station[], Station[]]} */ (all));
  if (same(base, mine)) return theirs;
  if (key === "answers" && Array.isArray(base) && Array.isArray(mine) && Array.isArray(theirs))
    return mergeAnswers(base, mine, theirs);
  if (!isMapping(base) || !isMapping(mine) || !isMapping(theirs)) throw new Conflict();
  const members = Object.keys({ ...mine, ...theirs }).map((name) => [
    name,
    mergeValues(base[name], mine[name], theirs[name], name),
  ]);
  return Object.fromEntries(members.filter(([, value]) => value !== undefined));
}

/**
 * The draft with the changes from `base` to `published`; undefined if both have changed the same value.
 *
 * @param {Definition} base
 * @param {Definition} draft
 * @param {Definition} published
 * @returns {Definition | undefined}
 */
export function mergeHunts(base, draft, published) {
  const theirs = published.route ? setAt(published, ["route", "starts"], base.route?.starts) : published;
  try {
    const merged = mergeValues(withoutState(base), withoutState(draft), withoutState(theirs));
    return withNewStarts(/** @type {Definition} */ (merged), toYaml(base), published);
  } catch (error) {
    if (error instanceof Conflict) return undefined;
    throw error;
  }
}
