/** Reading a hunt's players for the event-day screen. No number of requests grows with the number of players. */
import { useEffect, useRef, useState } from "../../vendor/preact.js";
import { send } from "../api.js";
import { useFollowing } from "./day.js";
import { getWithRetries } from "../lists.js";
import { usePolled } from "../parts.js";
import { currentTeams } from "../teams.js";
import { namesOf } from "../../shared/names.js";
import { withLastSeen } from "../../shared/seen.js";
import { language } from "../../shared/words.js";

/**
 * @typedef {Pick<Api.Entry, "player" | "score"> &
 *   Partial<Api.Entry & Api.Players["players"][0] & Pick<Api.Player, "open" | "how" | "remaining">>} Person
 *   A leaderboard's entry or a row of the list of players, and what the player's page adds.
 *
 * @typedef {Person & { name: string }} NamedPerson
 *
 * @typedef {object} Roster
 * @property {number} epoch
 * @property {boolean} complete `people` are all players. Otherwise they are the leaders.
 * @property {Person[]} people
 */

/** The most players that are listed in full, and the length of a leaderboard. */
const ROSTER_MAX = 1000;
/** The leaders that are listed in a larger hunt, and the matches after which a search stops. */
const PEOPLE = 100;
/** The most pages of players that one reading takes. A page may be short. */
const PAGES = 20;

const LIVE_MS = 3000;
const TICK_MS = 2000;
/** A player's page is read again after this long, even without an event. */
const PAGE_MS = 30_000;

/**
 * Reads the list of players until it ends, `enough` says so, or PAGES are read.
 *
 * @param {string} hunt
 * @param {string} cursor "" for the beginning.
 * @param {(one: Person) => boolean} wanted
 * @param {number} enough
 */
async function scan(hunt, cursor, wanted, enough) {
  /** @type {Person[]} */
  const people = [];
  let epoch = Infinity;
  for (let page = 0; page < PAGES; page++) {
    const after = cursor && `&cursor=${encodeURIComponent(cursor)}`;
    const { value } = await send("GET", `/v1/hunts/${hunt}/players?limit=1000${after}`);
    people.push(...value.players.filter(wanted));
    epoch = Math.min(epoch, Number(value.epoch));
    cursor = value.next_cursor ?? "";
    if (!cursor || people.length >= enough) break;
  }
  return { people, cursor, epoch };
}

/**
 * @param {string} hunt
 * @param {number} players As last counted.
 * @returns {Promise<Roster>}
 */
async function readRoster(hunt, players) {
  const limit = players > ROSTER_MAX ? PEOPLE : ROSTER_MAX;
  const board = (await send("GET", `/v1/hunts/${hunt}/leaderboard?limit=${limit}`)).value;
  const leaders = { epoch: Number(board.epoch), complete: false, people: board.entries.slice(0, PEOPLE) };
  if (board.players > ROSTER_MAX) return leaders;
  const { people, cursor, epoch } = await scan(hunt, "", () => true, ROSTER_MAX + 1);
  if (cursor) return leaders;
  const stamps = new Map(board.entries.map((/** @type {Person} */ one) => [one.player, one.hlc]));
  return { epoch, complete: true, people: people.map((one) => ({ ...one, hlc: stamps.get(one.player) })) };
}

/** @param {Pick<Day, "hunt" | "board">} day */
function useRosterReader({ hunt, board }) {
  const players = useRef(0);
  players.current = board?.players ?? 0;
  return async () => withLastSeen(hunt, await readRoster(hunt.hunt, players.current));
}

/**
 * The players as of the latest leaderboard.
 *
 * @param {Pick<Day, "hunt" | "board">} day
 */
export const useRoster = (day) => useFollowing(useRosterReader(day), day.board?.epoch);

/**
 * The teams by name, for watching their phones appear. There are none in a hunt that is too large to list.
 *
 * @param {Pick<Day, "hunt" | "board">} day
 * @returns {{ teams?: NamedPerson[], trouble?: Error }}
 */
export function useLiveTeams(day) {
  const { value: roster, trouble } = usePolled(useRosterReader(day), LIVE_MS, []);
  if (!roster?.complete) return { trouble };
  const listed = currentTeams(day.hunt.hunt, /** @type {import("../teams.js").Team[]} */ (roster.people), roster.epoch);
  const names = namesOf(listed);
  const { compare } = new Intl.Collator(language, { numeric: true });
  const teams = listed.map((one, at) => ({ score: "0", ...one, name: names[at] }));
  return { teams: teams.sort((a, b) => compare(a.name, b.name)), trouble };
}

/**
 * The players whose ranks are right; undefined if all are. Below the leaderboard, equal scores share a rank whatever
 * their times.
 *
 * @param {Pick<Day, "hunt" | "board">} day
 * @returns {Promise<Set<string> | undefined>}
 */
export async function readRanked({ hunt, board }) {
  if (!hunt.timer || Number(board?.players) <= ROSTER_MAX) return undefined;
  const { entries } = await getWithRetries(`/v1/hunts/${hunt.hunt}/leaderboard?limit=${ROSTER_MAX}`);
  return new Set(entries.map((/** @type {Person} */ one) => one.player));
}

/** @type {(day: Pick<Day, "hunt" | "board">, player: string) => boolean | undefined} */
export function useIsRanked(day, player) {
  const read = async () => (await readRanked(day))?.has(player) ?? true;
  return usePolled(read, PAGE_MS, [!day.hunt.timer, Number(day.board?.players) <= ROSTER_MAX]).value ?? !day.hunt.timer;
}

const plain = (/** @type {string} */ text) => text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().trim();

/** Matches a part of a name, whatever its case and accents, or the beginning of an id. */
export function matching(/** @type {string} */ text) {
  const wanted = plain(text);
  return (/** @type {Person} */ one) =>
    plain(one.name ?? "").includes(wanted) || (wanted.length >= 4 && one.player.startsWith(wanted));
}

/**
 * Searches a hunt that is too large to list, in the order of joining.
 *
 * @param {string} hunt
 * @param {string} text
 * @param {string} cursor Where an earlier search has stopped, or "".
 */
export const search = (hunt, text, cursor) => scan(hunt, cursor, matching(text), PEOPLE);

/**
 * The pages of the players in view, which say what is open to them. One is read again when its stamp changes. There is
 * one request at a time, and at most one per player and tick.
 *
 * @template [Page=Person]
 * @param {string} hunt
 * @param {Map<string, string>} stamps By player id.
 * @param {(id: string) => string} [pathOf] For the pages of something else than players, below the hunt's path.
 * @returns {Map<string, Page>}
 */
export function usePages(hunt, stamps, pathOf = (id) => `players/${id}`) {
  const [pages, setPages] = useState(/** @type {Map<string, Page>} */ (new Map()));
  const wanted = useRef(stamps);
  wanted.current = stamps;
  const reads = useRef(/** @type {Map<string, { stamp: string, at: number }>} */ (new Map()));
  const busy = useRef(false);
  const refresh = async () => {
    if (busy.current || document.hidden) return;
    busy.current = true;
    for (const id of reads.current.keys()) if (!wanted.current.has(id)) reads.current.delete(id);
    for (const [id, stamp] of [...wanted.current]) {
      const last = reads.current.get(id);
      const age = Date.now() - (last?.at ?? 0);
      if (!wanted.current.has(id) || age < (last?.stamp === stamp ? PAGE_MS : TICK_MS)) continue;
      const page = await send("GET", `/v1/hunts/${hunt}/${pathOf(id)}`).catch(() => undefined);
      reads.current.set(id, { stamp: page ? stamp : "", at: Date.now() });
      if (!page) continue;
      setPages((before) => new Map([...before].filter(([one]) => wanted.current.has(one))).set(id, page.value));
    }
    busy.current = false;
  };
  useEffect(() => {
    const timer = setInterval(refresh, TICK_MS);
    return () => {
      clearInterval(timer);
      wanted.current = new Map();
    };
  }, []);
  useEffect(() => void refresh(), [[...stamps].join()]);
  return pages;
}
