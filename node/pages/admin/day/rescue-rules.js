/** A station's wrong answers and finds, and what accepting one of those answers changes. No I/O. */

/**
 * @typedef {Api.WrongAnswers["wrong_answers"][0]} WrongAnswer
 * @typedef {import("../api.js").Finder} Finder
 *
 * @typedef {object} Group Those who gave one wrong answer at one station.
 * @property {string} key
 * @property {string} answer As the first of them typed it, or the whole choice.
 * @property {boolean} cut The log has only the beginning of `answer`.
 * @property {boolean} right The station accepts it by now.
 * @property {{ player: string, name?: string, hlc?: string, time_ms: number }[]} players With the first time that each gave it.
 *
 * @typedef {"accepted" | "noQuestion" | "noChoice" | "cut" | "full"} Obstacle
 * @typedef {"replace" | "accept" | "count"} Remedy Also the key of its text.
 */

/** The most answers that a station can have. */
export const ANSWERS_MAX = 8;

/** Every comparison of typed answers ignores these differences. Choices are compared as they are. */
const keyOf = (/** @type {Station} */ station, /** @type {string} */ text) =>
  station.choices ? text : text.normalize().toLowerCase().replace(/\s+/g, " ").trim();

/**
 * The log has a choice without control characters and outer spaces, and only the beginning of a long one.
 *
 * @param {Station} station
 * @param {WrongAnswer} wrong
 * @returns {string | undefined}
 */
const choiceOf = (station, { answer, cut }) =>
  station.choices?.find((/** @type {string} */ choice) => {
    const logged = choice.replace(/\p{Cc}/gu, " ").replace(/^ +| +$/g, "");
    return cut ? logged.startsWith(answer) : logged === answer;
  });

/**
 * A station's wrong answers, the commonest first.
 *
 * @param {Station} station
 * @param {WrongAnswer[]} wrongAnswers Of all stations.
 * @returns {Group[]}
 */
export function groupsOf(station, wrongAnswers) {
  /** @type {Map<string, Omit<Group, "players"> & { players: Map<string, Group["players"][0]> }>} */
  const groups = new Map();
  for (const wrong of wrongAnswers.filter((one) => one.treasure === station.id)) {
    const choice = choiceOf(station, wrong);
    const answer = choice ?? wrong.answer;
    const cut = choice === undefined && wrong.cut === true;
    const key = `${cut} ${choice ?? wrong.form}`;
    const group = groups.get(key) ?? { key, answer, cut, right: true, players: new Map() };
    group.right &&= wrong.right === true;
    const { player, name, hlc, time_ms } = wrong;
    if (!group.players.has(player)) group.players.set(player, { player, name, hlc, time_ms });
    groups.set(key, group);
  }
  return [...groups.values()]
    .map((group) => ({ ...group, players: [...group.players.values()] }))
    .sort((a, b) => b.players.length - a.players.length);
}

/**
 * Each player once, with the first of their answers.
 *
 * @param {Group["players"]} players
 */
export function earliestOf(players) {
  const latestFirst = [...players].sort((a, b) => Number(BigInt(b.hlc ?? 0) - BigInt(a.hlc ?? 0)));
  return [...new Map(latestFirst.map((one) => [one.player, one])).values()];
}

/**
 * The numbers that an accepted answer makes right at a station with a tolerance. Undefined unless it is a plain
 * decimal: units, fractions and `1,000` are for the server to read.
 *
 * @param {number} tolerance
 * @param {string} answer
 */
export function intervalOf(tolerance, answer) {
  if (!/^-?(0|[1-9]\d{0,8})([.,](\d{1,2}|\d{4,6}))?$/.test(answer)) return undefined;
  const value = Number(answer.replace(",", "."));
  return [value - tolerance, value + tolerance];
}

/** @type {(station: Station, answer: string) => string[]} The station's answers, apart from this one. */
export const otherAnswers = (station, answer) =>
  (station.answers ?? []).filter((/** @type {string} */ one) => keyOf(station, one) !== keyOf(station, answer));

/** @type {(station: Station, answer: string) => boolean} */
export const isListed = (station, answer) => otherAnswers(station, answer).length < (station.answers?.length ?? 0);

/**
 * Why the answer cannot be added to the station's; undefined if it can.
 *
 * @param {Station} station
 * @param {Pick<Group, "answer" | "cut" | "right">} group
 * @returns {Obstacle | undefined}
 */
export function obstacleTo(station, { answer, cut, right }) {
  /** @type {string[] | undefined} */
  const answers = station.answers;
  if (!answers) return "noQuestion";
  if (station.choices && !station.choices.includes(answer)) return "noChoice";
  if (cut) return "cut";
  if (right || isListed(station, answer)) return "accepted";
  return answers.length >= ANSWERS_MAX ? "full" : undefined;
}

/**
 * What the organiser can do about a wrong answer, the default first. A question with choices usually has one solution.
 *
 * @param {Station} station
 * @param {Pick<Group, "answer" | "cut" | "right">} group
 * @param {boolean} isOwed Somebody who gave the answer has yet to be credited.
 * @returns {Remedy[]}
 */
export function remediesFor(station, group, isOwed) {
  const obstacle = obstacleTo(station, group);
  const isOneOfSeveral = obstacle === "accepted" && isListed(station, group.answer) && station.answers?.length !== 1;
  const possible = { replace: !obstacle || obstacle === "full" || isOneOfSeveral, accept: !obstacle, count: isOwed };
  /** @type {Remedy[]} */
  const order = station.choices && !obstacle ? ["replace", "accept", "count"] : ["accept", "count", "replace"];
  return order.filter((one) => possible[one]);
}

/**
 * The finds that players made with an answer of their own, and still hold.
 *
 * @param {Finder[]} finders
 * @param {{ player: string }[]} except
 */
export function ownFinds(finders, except) {
  const spared = new Set(except.map(({ player }) => player));
  return finders.filter(
    ({ player, outcome, how, voided, erased }) =>
      outcome === "found" && !how && !voided && !erased && !spared.has(player),
  );
}

/** Whether a station that is held in this way earned nothing, so that a grant can replace it. */
export const isGivenUp = (/** @type {string | undefined} */ how) => how === "skipped" || how === "failed";

/**
 * The players who hold a station, by how they got it. `found` includes grants and wins.
 *
 * @param {Finder[]} finders
 */
export function holdersOf(finders) {
  const held = finders.filter(({ outcome, voided }) => !voided && (outcome === "found" || outcome === "won"));
  const having = (/** @type {(how?: string) => boolean} */ wanted) =>
    new Set(held.filter(({ how }) => wanted(how)).map(({ player }) => player));
  return {
    found: having((how) => !isGivenUp(how)),
    skipped: having((how) => how === "skipped"),
    failed: having((how) => how === "failed"),
  };
}

/**
 * The players for whom accepting their answer would change nothing. The grant is backdated to the answer, so it can
 * improve on any later find.
 *
 * @param {Group["players"]} players
 * @param {Finder[]} finders
 */
export function creditedAmong(players, finders) {
  const answered = new Map(players.map(({ player, hlc }) => [player, hlc]));
  const isLater = (/** @type {Finder} */ { player, hlc, as_of = hlc }) =>
    BigInt(as_of) > BigInt(answered.get(player) ?? as_of);
  return holdersOf(finders.filter((one) => answered.has(one.player) && !isLater(one))).found;
}

/**
 * A repaired finish has the time that the organiser chose, which its stamp does not show, so no answer precedes it.
 *
 * @param {Definition} file
 * @param {Station} station
 * @param {Finder[]} finders
 */
export const datedFinders = (file, station, finders) =>
  finders.map((one) => (one.how === "granted" && station.id === file.timer?.finish ? { ...one, as_of: "0" } : one));

/** A prize goes only to a claim, a back end claims for its own players, and the start needs a time. */
export const canGrant = (/** @type {Definition} */ file, /** @type {Station} */ station) =>
  file.join !== undefined && !station.supply && station.id !== file.timer?.start && file.treasures.includes(station);
