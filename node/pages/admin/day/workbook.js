/** A hunt's results as sheets for people: names and titles instead of ids, and local times. No I/O. */
import { isBonus } from "./adjustments.js";
import { hasPrizes } from "./progress-rules.js";
import { isGivenUp } from "./rescue-rules.js";
import { rescueWords } from "./rescue-words.js";
import { roleOf, splitPoints } from "./timer-rules.js";
import { divisionTitle, t } from "../team-rules.js";
import { w as admin } from "../words.js";
import { namesOf, stationTitle } from "../../shared/names.js";
import { wordsOf } from "../../shared/words.js";

/**
 * @typedef {import("./xlsx.js").Sheet} Sheet
 * @typedef {import("../api.js").Finder & { treasure: string }} Find
 * @typedef {Api.Winner & { treasure: string }} Win
 *
 * @typedef {object} Lists What the API lists.
 * @property {Api.Players["players"]} players
 * @property {Find[]} finds
 * @property {Win[]} wins
 * @property {{ id: string, title?: string }[]} treasures Of all retained versions, the newest first.
 *
 * @typedef {object} Extras
 * @property {Definition} file
 * @property {import("./adjustments.js").Adjusted[]} adjustments The points that count, for each player and key.
 * @property {(win: Win) => import("./handovers.js").Handover | undefined} handoverOf
 * @property {Set<string>} [listed] If present, only these players have a rank.
 * @property {{ list: import("./rescue-rules.js").WrongAnswer[], complete: boolean }} wrong
 *
 * @typedef {{ who: string, player: (id: string) => string, station: (id: string) => string }} Labels
 */

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

/** The most finds, and the most players, of a workbook. A phone builds it in memory. */
export const WORKBOOK_ROWS_MAX = 100_000;

const dateOf = (/** @type {string} */ hlc) => new Date(Number(BigInt(hlc) >> 12n) / 1000);

const inZone = (/** @type {string} */ heading) => `${heading} (${Intl.DateTimeFormat().resolvedOptions().timeZone})`;

const counts = (/** @type {Find} */ { outcome, voided }) => !voided && (outcome === "found" || outcome === "won");

/** @param {{ player: string, name?: string, erased?: true }} person */
const withName = ({ player, erased, name = erased ? admin.erasedPlayer : admin.noName }) => ({ player, name });

const timeCell = (/** @type {number | undefined} */ ms) => (ms ? new Date(ms) : undefined);

/**
 * The columns that divisions and a timer add to the ranking.
 * @type {(file: Definition, finds: Find[]) => { head: string[],
 *   cellsOf: (one: Lists["players"][0]) => Sheet["rows"][0] }}
 */
function ruleColumns(file, finds) {
  const { start, finish, seconds, penalty, stationPoints, finishPoints } = rescueWords.timer;
  /** @type {Map<string, [string, number][]>} */
  const held = new Map();
  for (const { player, treasure, points } of file.timer ? finds.filter(counts) : [])
    if (!held.get(player)?.push([treasure, points])) held.set(player, [[treasure, points]]);
  const timerCells = (/** @type {Lists["players"][0]} */ { player, timer = {} }) => {
    const points = splitPoints(file, held.get(player) ?? [], timer);
    const times = [timeCell(timer.start_ms), timeCell(timer.finish_ms), timer.elapsed_ms && timer.elapsed_ms / 1000];
    return [...times, timer.penalty, points.stations, timer.finish_ms && points.finish];
  };
  return {
    head: [
      ...(file.divisions ? [t.divisions.division, t.divisions.rank] : []),
      ...(file.timer ? [inZone(start), inZone(finish), seconds, penalty, stationPoints, finishPoints] : []),
    ],
    cellsOf: (one) => [
      ...(file.divisions ? [divisionTitle(file, one.division) ?? one.division, one.division_rank] : []),
      ...(file.timer ? timerCells(one) : []),
    ],
  };
}

/** @type {(lists: Lists, labels: Labels, file: Definition) => Sheet} */
function rankingSheet({ players, finds }, { who, player }, file) {
  const { head, cellsOf } = ruleColumns(file, finds);
  const found = new Map(players.map((one) => [one.player, 0]));
  for (const one of finds)
    if (counts(one) && !isGivenUp(one.how) && !roleOf(file, one.treasure))
      found.set(one.player, 1 + (found.get(one.player) ?? 0));
  // The last try closes its station, so the server counts it as a find, and not as a miss.
  const failed = new Map(players.map((one) => [one.player, 0]));
  for (const one of finds) if (one.how === "failed") failed.set(one.player, 1 + (failed.get(one.player) ?? 0));
  return {
    name: w.sheets.ranking,
    head: [who, admin.rank, w.columns.points, w.columns.found, w.columns.wrong, inZone(w.columns.joined), ...head],
    rows: players.map((one) => [
      player(one.player),
      (Number(one.score) > 0 && one.rank) || undefined,
      Number(one.score),
      found.get(one.player),
      (one.misses ?? 0) + (one.wrong_codes ?? 0) + (failed.get(one.player) ?? 0),
      timeCell(one.joined_ms),
      ...cellsOf(one),
    ]),
  };
}

/**
 * A removed station has a column if someone holds it, and its points are net of costs. The total is the sum of the row:
 * during play, the leaderboard's score is older than the finds.
 * @type {(lists: Lists, labels: Labels, extras: Pick<Extras, "file" | "adjustments">) => Sheet}
 */
function stationsSheet({ players, finds }, { who, player, station }, { file, adjustments }) {
  const held = finds.filter(counts);
  /** @type {string[]} */
  const ids = [...new Set([...file.treasures.map((one) => one.id), ...held.map((one) => one.treasure)])];
  const columns = new Map(ids.map((id, at) => [id, 2 + at]));
  /** @type {Map<string, import("./xlsx.js").Cell[]>} */
  const rows = new Map(players.map((one) => [one.player, [player(one.player), 0]]));
  const add = (/** @type {string} */ id, /** @type {number} */ column, /** @type {number} */ points) => {
    const row = rows.get(id) ?? [];
    for (const at of [1, column]) row[at] = Number(row[at] ?? 0) + points;
  };
  for (const { player: id, treasure, how = "", points } of held) {
    if (isGivenUp(how)) (rows.get(id) ?? [])[columns.get(treasure) ?? 0] = w.outcomes[how];
    else add(id, columns.get(treasure) ?? 0, points);
  }
  const head = [who, w.columns.total, ...ids.map(station)];
  const late = players.filter((one) => file.timer && one.timer?.penalty);
  for (const { player: id, timer: { penalty = 0 } = {} } of late) {
    add(id, columns.get(file.timer?.finish ?? "") ?? 0, penalty);
    add(id, head.length, -penalty);
  }
  if (late.length > 0) head.push(rescueWords.timer.penalty);
  for (const heading of [w.columns.bonus, w.columns.adjustments]) {
    const some = adjustments.filter(
      (one) => one.points !== 0 && rows.has(one.player) && isBonus(one) === (heading === w.columns.bonus),
    );
    for (const one of some) add(one.player, head.length, one.points);
    if (some.length > 0) head.push(heading);
  }
  return { name: w.sheets.stations, head, rows: [...rows.values()] };
}

/** @type {(lists: Lists, labels: Labels) => Sheet} */
function findsSheet({ finds }, { who, player, station }) {
  const stamped = finds.map((find) => ({ find, stamp: BigInt(find.hlc) })).sort((a, b) => Number(a.stamp - b.stamp));
  return {
    name: w.sheets.finds,
    head: [who, w.columns.station, w.columns.outcome, w.columns.points, inZone(w.columns.time)],
    rows: stamped.map(({ find }) => [
      player(find.player),
      station(find.treasure),
      find.voided ? w.voided : w.outcomes[find.how ?? find.outcome],
      counts(find) ? find.points : 0,
      dateOf(find.hlc),
    ]),
  };
}

/** @type {(lists: Lists, labels: Labels, handoverOf: Extras["handoverOf"]) => Sheet} */
function winnersSheet({ wins }, { who, player, station }, handoverOf) {
  const { prize, place, time, handed, by, note } = w.columns;
  return {
    name: w.sheets.winners,
    head: [who, prize, place, inZone(time), inZone(handed), by, note],
    rows: wins.map((win) => {
      const handover = handoverOf(win);
      const notes = [win.voided && w.voided, win.banned && admin.banned].filter(Boolean).join(", ");
      const names = [player(win.player), station(win.treasure)];
      return [...names, win.place, dateOf(win.hlc), handover && new Date(handover.time_ms), handover?.by, notes];
    }),
  };
}

/** @type {(wrong: Extras["wrong"], labels: Labels) => Sheet} */
function wrongAnswersSheet({ list, complete }, { who, player, station }) {
  const rows = [...list]
    .sort((a, b) => a.time_ms - b.time_ms)
    .map((one) => [
      player(one.player),
      station(one.treasure),
      one.answer + (one.cut ? "…" : ""),
      new Date(one.time_ms),
    ]);
  return {
    name: w.sheets.wrongAnswers,
    head: [who, w.columns.station, w.columns.answer, inZone(w.columns.time)],
    rows: complete ? rows : [...rows, [w.moreLeftOut]],
  };
}

/**
 * The sheets cover the players on the leaderboard, so not banned or removed ones; only a prize stays listed. Sheets of
 * prizes and of wrong answers are left out if the hunt has none.
 *
 * @param {Lists} all
 * @param {Extras} extras
 * @returns {Sheet[]}
 */
export function sheetsOf(all, { file, adjustments, handoverOf, wrong, listed }) {
  const withRank = (/** @type {Lists["players"][0]} */ one) =>
    listed?.has(one.player) === false ? { ...one, rank: 0 } : one;
  const players = all.players
    .filter((one) => !one.banned)
    .sort((a, b) => a.rank - b.rank)
    .map(withRank)
    .sort((a, b) => Number(a.rank === 0) - Number(b.rank === 0));
  const ranked = new Set(players.map((one) => one.player));
  const lists = { ...all, players, finds: all.finds.filter((one) => ranked.has(one.player)) };
  const people = [...players, ...[...all.wins, ...wrong.list].filter((one) => !ranked.has(one.player))];
  const names = new Map(namesOf(people.map(withName)).map((name, at) => [people[at].player, name]));
  const titled = [...file.treasures, ...(file.retired ?? []), ...all.treasures].reverse().filter((one) => one.title);
  const titles = new Map(titled.map(({ id, title }) => [id, title]));
  /** @type {Labels} */
  const labels = {
    who: file.look?.teams ? w.columns.team : admin.player,
    player: (id) => names.get(id) ?? "",
    station: (id) => titles.get(id) ?? stationTitle(id, undefined, file),
  };
  const keepsAnswers = file.keep_answers && file.treasures.some((one) => one.answers);
  return [
    rankingSheet(lists, labels, file),
    stationsSheet(lists, labels, { file, adjustments }),
    findsSheet(lists, labels),
    ...(hasPrizes(file) || all.wins.length > 0 ? [winnersSheet(lists, labels, handoverOf)] : []),
    ...(wrong.list.length > 0 || keepsAnswers ? [wrongAnswersSheet(wrong, labels)] : []),
  ];
}
