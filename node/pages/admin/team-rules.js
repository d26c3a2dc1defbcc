/** The rules for teams' names and starting stations. No I/O. */
import { sha256 } from "./picture-hash.js";
import { collapseSpaces, readPastedRoster } from "./team-names.js";
import { wordsOf } from "../shared/words.js";

/** @typedef {import("./teams.js").Team} Team */

/** @type {typeof import("./words/invite-en.js").default} */
export const t = wordsOf("invite");

/** The most teams that are created or printed at a time. Each takes a write. */
export const TEAMS_MAX = 1000;
/** The most entries of `route.starts`. */
export const STARTS_MAX = 256;
const NAME_CHARACTERS_MAX = 40;

/** A node removes most invisible characters from a name, and a page shows all spaces alike. Neither tells names apart. */
export const nameKey = (/** @type {string} */ name) =>
  collapseSpaces(name.replace(/[\p{Default_Ignorable_Code_Point}\ufff0-\ufffc]/gu, "").normalize());

/**
 * The names in a pasted list or table. `fault` says why there are none, and `note` how a table was read.
 *
 * @param {string} text
 * @param {number} [column]
 * @param {Api.Division[]} [known] The hunt's divisions.
 */
export function readTeamNames(text, column, known = []) {
  const { names, divisions, headingLine, repeated, joined, refusal } = readPastedRoster(text, column, known);
  const layout = headingLine ? t.roster.heading(headingLine) : joined ? t.roster.joined : "";
  const titles = known.map(({ title }) => title).join(", ");
  return {
    names: names.filter(nameKey),
    divisions: divisions.filter((_, at) => nameKey(names[at])),
    fault: refusal ? t.roster[refusal.why](refusal.line, refusal.cell ?? "", titles) : "",
    note: repeated ? `${layout} ${t.roster.repeated}`.trim() : layout,
  };
}

/** @type {(file: Pick<Definition, "divisions">, id?: string) => string | undefined} Undefined if it is not listed. */
export const divisionTitle = ({ divisions }, id) => divisions?.find((one) => one.id === id)?.title;

export const splitTeamNames = (/** @type {string} */ text) => readTeamNames(text).names;

/**
 * The first problem with the names, for the organiser, or "". It finds what a node would reject, before any team exists.
 *
 * @param {string[]} names
 */
export function checkTeamNames(names) {
  if (names.length > TEAMS_MAX) return t.tooManyNames(TEAMS_MAX);
  const seen = new Set();
  for (const name of names.map((one) => one.trim())) {
    const key = nameKey(name);
    if (!/[^\p{Z}\p{M}\p{Cf}\u2800]/u.test(key)) return t.emptyName;
    if (/[\p{Cc}\p{Co}\p{Cs}\p{Zl}\p{Zp}\p{Noncharacter_Code_Point}\u202e]/u.test(name)) return t.oddName(key);
    if ([...key].length > NAME_CHARACTERS_MAX) return t.longName(key, NAME_CHARACTERS_MAX);
    if (seen.has(key)) return t.repeatedName(key);
    seen.add(key);
  }
  return "";
}

/**
 * The players who gave themselves the name of a team that the organiser has named.
 *
 * @param {Team[]} players
 */
export function namesakesOf(players) {
  const given = new Set(players.filter((one) => !one.own_name).map((one) => nameKey(one.name ?? "")));
  return players.filter((one) => one.own_name && given.has(nameKey(one.name ?? "")));
}

/**
 * The player's entry in `route.starts`. It may be under a hashed id (docs/hunts.md).
 *
 * @param {Record<string, string> | undefined} starts
 * @param {string} player
 */
export function startOf(starts, player) {
  if (!starts || player in starts) return starts?.[player];
  const digest = sha256(new TextEncoder().encode(player));
  return starts[`a11a5000-0000-${digest.slice(0, 4)}-${digest.slice(4, 8)}-${digest.slice(8, 20)}`];
}

/** @param {bigint} value */
function mix(value) {
  const first = BigInt.asUintN(64, (value ^ (value >> 30n)) * 0xbf58476d1ce4e5b9n);
  const second = BigInt.asUintN(64, (first ^ (first >> 27n)) * 0x94d049bb133111ebn);
  return second ^ (second >> 31n);
}

/**
 * The treasure with which the player's route begins, by "The order" in docs/hunts.md. A node does not reveal it before
 * the hunt opens, which is when cards are printed.
 *
 * @param {Definition} file
 * @param {string} player
 * @returns {Station | undefined} Undefined without a route.
 */
export function firstStationOf({ route, treasures }, player) {
  if (!route) return undefined;
  const id = BigInt(`0x${player.replaceAll("-", "")}`);
  const seed = mix(mix(id >> 64n) ^ BigInt.asUintN(64, id));
  const keyOf = (/** @type {string} */ name) =>
    [...name].reduce((key, one) => mix(key ^ BigInt(one.charCodeAt(0))), seed);
  const lowest = (/** @type {string[]} */ names) =>
    names.reduce((best, name) => (keyOf(name) < keyOf(best) ? name : best));
  const station = startOf(route.starts, player) ?? lowest(route.stations);
  /** @type {Station[]} */
  const members = treasures.filter((one) => one.id === station || one.one_of === station);
  const assigned = lowest(members.map((one) => one.id));
  return members.find((one) => one.id === assigned);
}

const hasFound = (/** @type {Team} */ team) => team.found.length + team.won.length > 0;

/**
 * The teams that can be given a start. One that has found something is on its way, and would be sent elsewhere.
 *
 * @param {Definition["route"]} route
 * @param {Team[]} teams
 */
function withoutStart(route, teams) {
  if (route?.order !== "rotate") return [];
  return teams
    .filter((team) => !hasFound(team) && !startOf(route.starts, team.player))
    .slice(0, STARTS_MAX - Object.keys(route.starts ?? {}).length);
}

/**
 * Those of `teams` that should wait for a start. A single latecomer need not: the others have left their starts.
 *
 * @param {Definition["route"]} route
 * @param {Team[]} teams
 * @param {Team[]} all
 */
export function needingStart(route, teams, all) {
  const waiting = withoutStart(route, teams);
  return waiting.length === 1 && all.some(hasFound) ? [] : waiting;
}

/**
 * `route.starts` with new entries for `teams`, or undefined if there are none to add. They go to the stations with the
 * fewest teams, at equal distances.
 *
 * @param {Setting<"route">} route
 * @param {Team[]} teams
 * @param {Team[]} all The entry of a player who is not among them, such as a banned one, stays but does not count.
 * @returns {Record<string, string> | undefined}
 */
export function spreadStarts(route, teams, all) {
  const waiting = withoutStart(route, teams);
  if (waiting.length === 0) return undefined;
  const starts = { ...route.starts };
  /** @type {string[]} */
  const stations = route.stations;
  const published = all.map((team) => startOf(route.starts, team.player));
  while (waiting.length > 0) {
    const taken = all.map((team, i) => published[i] ?? starts[team.player]);
    const loads = stations.map((station) => taken.filter((one) => one === station).length);
    const least = Math.min(...loads);
    const free = stations.filter((_, i) => loads[i] === least);
    const round = waiting.splice(0, free.length);
    round.forEach((team, i) => (starts[team.player] = free[Math.floor((i * free.length) / round.length)]));
  }
  return starts;
}
