/** The consequences of a publication that the organiser must confirm first. */
import { send } from "../api.js";
import { reopensResult } from "./dialogs.js";
import { stationsOf } from "./stations/edits.js";
import { stationTitle } from "../../shared/names.js";

/**
 * @typedef {{ title: string, points: number, finders?: number }} Repriced Without `finders`, they were not counted.
 *
 * @typedef {object} Consequences
 * @property {boolean} stale It undoes changes that were published after the draft began.
 * @property {boolean} stops Among those is the start of the hunt.
 * @property {string[]} lostAnswers Among those are these accepted answers.
 * @property {boolean} reopens A hunt with a final result goes on.
 * @property {string[]} removed The titles of stations.
 * @property {string[]} unanswerable The titles of stations that gain a question without answers.
 * @property {Repriced[]} repriced Stations whose finders keep the earlier points.
 */

const FINDERS_PAGE = 1000;

const isUnanswerable = (/** @type {Station | undefined} */ station) =>
  Boolean(station?.question && !station.answers && !station.photo);

const startsLater = (/** @type {Definition} */ { opens_at = "" }) => Date.parse(opens_at) > Date.now();

/** @type {(before: Definition, after: Definition) => boolean} */
const undoesStart = (before, after) =>
  after.lobby ? !before.lobby : startsLater(after) && !before.lobby && !startsLater(before);

/**
 * Resolves to undefined if there is more than one page of them.
 *
 * @param {string} hunt
 * @param {string} station
 * @returns {Promise<number | undefined>}
 */
async function countFinders(hunt, station) {
  const { value } = await send("GET", `/v1/hunts/${hunt}/treasures/${station}/finders?limit=${FINDERS_PAGE}`);
  const scores = (/** @type {Api.Finders["finders"][0]} */ { voided, how }) =>
    !voided && how !== "skipped" && how !== "failed";
  const holders = value.finders.filter((one) => one.outcome !== "lost" && scores(one));
  return value.next_cursor ? undefined : holders.length;
}

/**
 * A failed count must neither prevent publishing nor hide the question, so the remaining stations go uncounted.
 *
 * @param {Definition} published
 * @param {Station[]} stations as they are published
 */
async function withFinders(published, stations) {
  /** @type {Repriced[]} */
  const found = [];
  let failed = false;
  for (const { id, points } of stations) {
    const finders = failed ? undefined : await countFinders(published.hunt, id).catch(() => void (failed = true));
    if (finders !== 0) found.push({ title: stationTitle(id, undefined, published), points, finders });
  }
  return found;
}

/**
 * Resolves to undefined if there is nothing to confirm.
 *
 * @param {Checked} checked
 * @param {HuntFile} huntFile
 * @returns {Promise<Consequences | undefined>}
 */
export async function consequencesOf(checked, { id, stored, placeholder, stale, draft }) {
  const { hunt, understood } = checked;
  const published = (hunt === id && !placeholder && stored.hunt) || /** @type {Definition} */ ({});
  const byId = (/** @type {Definition} */ tree) => new Map(stationsOf(tree).map((one) => [one.id, one]));
  const [origin, before, after] = [draft?.origin ?? /** @type {Definition} */ ({}), published, understood].map(byId);
  const titles = (/** @type {Definition} */ tree, /** @type {(station: Station) => boolean} */ test) =>
    stationsOf(tree).flatMap((one) => (test(one) ? stationTitle(one.id, one.title, tree) : []));
  const lostAnswersOf = (/** @type {Station} */ { id, answers = [] }) =>
    answers.filter((/** @type {string} */ text) =>
      [origin, after].every((all) => !all.get(id)?.answers?.includes(text)),
    );
  const repriced = stationsOf(published).filter((one) => after.has(one.id) && after.get(one.id)?.points !== one.points);
  const all = {
    stale,
    stops: stale && before.size > 0 && undoesStart(published, understood),
    lostAnswers: stale ? stationsOf(published).flatMap(lostAnswersOf) : [],
    reopens: before.size > 0 && reopensResult(checked),
    removed: titles(published, (one) => !after.has(one.id)),
    unanswerable: titles(understood, (one) => isUnanswerable(one) && !isUnanswerable(before.get(one.id))),
    repriced: await withFinders(published, repriced),
  };
  return Object.values(all).some((value) => (Array.isArray(value) ? value.length > 0 : value)) ? all : undefined;
}
