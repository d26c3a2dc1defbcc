/**
 * A hunt's players, finds and awards as CSV files. They are byte for byte those of `cairnctl export`
 * (node/ctl/export_command.c, csv_file.c), and a browser test compares the two.
 */
import { finalityOf } from "./finality.js";
import { getWithRetries, pagesOf, versionsOf } from "../lists.js";
import { divisionTitle } from "../team-rules.js";
import { WORKBOOK_ROWS_MAX } from "./workbook.js";

/**
 * @typedef {string | number | bigint} Cell Text is quoted; numbers are not.
 * @typedef {{ name: "players" | "finds" | "awards", head: string[], rows: Cell[][] }} Table
 * @typedef {import("./workbook.js").Lists} Lists
 * @typedef {{ tables: Table[], final: boolean, file: Definition, lists?: Lists }} Results Without `lists` if no
 *   workbook could hold them.
 */

const HLC_COUNTER_BITS = 12n;

const HEADS = {
  players: "rank,player,name,score,found,won,joined (UTC),misses,wrong codes".split(","),
  finds: "treasure,player,name,outcome,voided,points,time (UTC),seq,range,log index,stamp".split(","),
  awards: "treasure,place,player,name,time (UTC),clock +- us,voided,banned,range,log index,stamp".split(","),
};
const DIVISION_HEAD = ["division", "division rank"];
const TIMER_HEAD = ["start (UTC)", "finish (UTC)", "seconds", "penalty"];

/** "2027-06-01 14:00:00.000250" */
function timeText(/** @type {bigint} */ us) {
  const second = new Date(Number(us / 1000n)).toISOString().slice(0, 19).replace("T", " ");
  return `${second}.${String(us % 1_000_000n).padStart(6, "0")}`;
}

const stampText = (/** @type {string} */ hlc) => timeText(BigInt(hlc) >> HLC_COUNTER_BITS);

const msText = (ms = 0) => (ms > 0 ? timeText(BigInt(ms) * 1000n) : "");

/** @type {(timer?: Api.PlayerTimer) => Cell[]} */
const timerCells = ({ start_ms, finish_ms, elapsed_ms, penalty } = {}) => [
  msText(start_ms),
  msText(finish_ms),
  elapsed_ms ? elapsed_ms / 1000 : "",
  penalty ?? "",
];

/** @returns {Cell[]} */
const playerRow = (/** @type {Lists["players"][0]} */ one, /** @type {Definition} */ file) => [
  one.rank,
  one.player,
  one.name ?? "",
  BigInt(one.score),
  one.found.join(", "),
  one.won.join(", "),
  msText(one.joined_ms),
  one.misses ?? "",
  one.wrong_codes ?? "",
  ...(file.divisions ? [divisionTitle(file, one.division) ?? one.division ?? "", one.division_rank ?? ""] : []),
  ...(file.timer ? timerCells(one.timer) : []),
];

/** @returns {Cell[]} */
const findRow = (/** @type {string} */ treasure, /** @type {import("../api.js").Finder} */ one) => [
  treasure,
  one.player,
  one.name ?? "",
  one.how ?? one.outcome,
  one.voided ? "voided" : "",
  one.banned ? 0 : one.points,
  stampText(one.hlc),
  one.seq,
  one.range,
  one.log_index,
  one.hlc,
];

/** @returns {Cell[]} */
const awardRow = (/** @type {string} */ treasure, /** @type {Api.Winner} */ one) => [
  treasure,
  one.place,
  one.player,
  one.name ?? "",
  stampText(one.hlc),
  one.uncertainty_us,
  one.voided ? "voided" : "",
  one.banned ? "banned" : "",
  one.range,
  one.log_index,
  one.hlc,
];

/** Adds an item, unless the list is too long for a workbook already. */
const collect = (/** @type {unknown[]} */ list, /** @type {unknown} */ item) =>
  list.length <= WORKBOOK_ROWS_MAX && list.push(item);

/**
 * Players are in rank order, and within a rank in the order of joining. Finds and awards are grouped by treasure.
 *
 * @param {string} id The hunt's.
 * @param {AbortSignal} signal
 * @param {(share: number) => void} progress From 0 to 1.
 * @returns {Promise<Results>}
 */
export async function readResults(id, signal, progress) {
  const path = /** @type {const} */ (`/v1/hunts/${id}`);
  /** @type {Record<Table["name"], Cell[][]>} */
  const rows = { players: [], finds: [], awards: [] };
  /** @type {Lists} */
  const lists = { players: [], finds: [], wins: [], treasures: [] };
  /** @type {Set<string>} */
  const treasures = new Set();
  const file = await getWithRetries(path);
  const isFinal = await finalityOf(id);
  let final = true;
  for await (const page of pagesOf(`${path}/players`, signal)) {
    final &&= await isFinal(page);
    for (const player of page.players) {
      rows.players.push(playerRow(player, file));
      collect(lists.players, player);
      for (const treasure of [...player.found, ...player.won]) treasures.add(treasure);
    }
  }
  rows.players.sort(([a], [b]) => Number(a) - Number(b));

  // The player list misses a treasure whose finders were all banned or voided.
  for await (const version of versionsOf(id)) lists.treasures.push(...version.treasures);
  for (const treasure of lists.treasures) treasures.add(treasure.id);
  const hasTitles = lists.treasures.some(({ title }) => title !== undefined);
  const titleCell = (/** @type {{ title?: string }} */ { title = "" }) => (hasTitles ? [title] : []);

  for await (const page of pagesOf(`${path}/awards`, signal)) {
    final &&= page.behind_since_ms === undefined;
    for (const award of page.awards) {
      treasures.add(award.treasure);
      for (const winner of award.winners) {
        rows.awards.push([...awardRow(award.treasure, winner), ...titleCell(award)]);
        collect(lists.wins, { ...winner, treasure: award.treasure });
      }
    }
  }
  for (const [done, treasure] of [...treasures].sort().entries()) {
    progress(done / treasures.size);
    for await (const page of pagesOf(`${path}/treasures/${treasure}/finders`, signal)) {
      final &&= page.behind_since_ms === undefined;
      for (const finder of page.finders) {
        rows.finds.push([...findRow(treasure, finder), ...titleCell(page), finder.banned ? "banned" : ""]);
        collect(lists.finds, { ...finder, treasure });
      }
    }
  }
  const appended = {
    players: [...(file.divisions ? DIVISION_HEAD : []), ...(file.timer ? TIMER_HEAD : [])],
    finds: hasTitles ? ["title", "banned"] : ["banned"],
    awards: hasTitles ? ["title"] : [],
  };
  const tables = /** @type {const} */ (["players", "finds", "awards"]).map((name) => ({
    name,
    head: [...HEADS[name], ...appended[name]],
    rows: rows[name],
  }));
  const fits = tables.every((table) => table.rows.length <= WORKBOOK_ROWS_MAX);
  return { tables, final, file, lists: fits ? lists : undefined };
}

/** Such as 007, 3E5 or 1/2. A plain number of up to 15 digits survives. */
const becomesNumber = (/** @type {string} */ text) =>
  /^[\d .,:/%()eE+-]*$/.test(text) && /\d/.test(text) && !/^[1-9]\d{0,14}$/.test(text);

/**
 * Players choose some of the text, so text that a spreadsheet would take for a formula gets an apostrophe. So does a
 * name or a title that it would turn into another number or a date.
 *
 * @param {Cell} cell
 * @param {string} column
 */
function cellText(cell, column) {
  if (typeof cell !== "string") return String(cell);
  const literal = /^[=+\-@\t\r]/.test(cell) || (["name", "title", "division"].includes(column) && becomesNumber(cell));
  return `"${literal ? "'" : ""}${cell.replaceAll('"', '""')}"`;
}

/**
 * RFC 4180, with a byte order mark so that spreadsheets detect UTF-8.
 *
 * @param {Table} table
 * @param {string} separator
 */
export function csvFile({ head, rows }, separator) {
  const lines = [head, ...rows].map((row) => row.map((cell, i) => cellText(cell, head[i])).join(separator));
  return new Blob([`\ufeff${lines.join("\r\n")}\r\n`], { type: "text/csv;charset=utf-8" });
}
