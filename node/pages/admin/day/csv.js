/**
 * A hunt's players, finds and awards as CSV files. They are byte for byte those of `cairnctl export`
 * (node/ctl/export_command.c, csv_file.c), and a browser test compares the two.
 */
import { finalityOf } from "./finality.js";
import { getWithRetries, pagesOf } from "../lists.js";

/**
 * @typedef {string | number | bigint} Cell Text is quoted; numbers are not.
 * @typedef {{ name: "players" | "finds" | "awards", head: string[], rows: Cell[][] }} Table
 * @typedef {{ tables: Table[], final: boolean }} Results
 */

/** The number of a hunt's versions whose definitions the cluster keeps. */
const VERSIONS_KEPT = 16;
const HLC_COUNTER_BITS = 12n;

const HEADS = {
  players: "rank,player,name,score,found,won,joined (UTC),misses,wrong codes".split(","),
  finds: "treasure,player,name,outcome,voided,points,time (UTC),seq,range,log index,stamp".split(","),
  awards: "treasure,place,player,name,time (UTC),clock +- us,voided,banned,range,log index,stamp".split(","),
};

/** "2027-06-01 14:00:00.000250" */
function timeText(/** @type {bigint} */ us) {
  const second = new Date(Number(us / 1000n)).toISOString().slice(0, 19).replace("T", " ");
  return `${second}.${String(us % 1_000_000n).padStart(6, "0")}`;
}

const stampText = (/** @type {string} */ hlc) => timeText(BigInt(hlc) >> HLC_COUNTER_BITS);

/** @returns {Cell[]} */
const playerRow = (/** @type {any} */ one) => [
  one.rank,
  one.player,
  one.name ?? "",
  BigInt(one.score),
  one.found.join(", "),
  one.won.join(", "),
  one.joined_ms > 0 ? timeText(BigInt(one.joined_ms) * 1000n) : "",
  one.misses ?? "",
  one.wrong_codes ?? "",
];

/** @returns {Cell[]} */
const findRow = (/** @type {string} */ treasure, /** @type {any} */ one) => [
  treasure,
  one.player,
  one.name ?? "",
  one.outcome,
  one.voided ? "voided" : "",
  one.points,
  stampText(one.hlc),
  one.seq,
  one.range,
  one.log_index,
  one.hlc,
];

/** @returns {Cell[]} */
const awardRow = (/** @type {string} */ treasure, /** @type {any} */ one) => [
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

/**
 * The treasures of every retained version. The player list misses a treasure whose finders were all banned or voided.
 *
 * @param {string} path The hunt's.
 * @returns {Promise<{ id: string, title?: string }[]>}
 */
async function readTreasures(path) {
  const newest = await getWithRetries(path);
  const lists = [newest.treasures];
  for (let back = 1; back < Math.min(VERSIONS_KEPT, newest.version); back++) {
    try {
      lists.push((await getWithRetries(`${path}?version=${newest.version - back}`)).treasures);
    } catch (error) {
      const { code } = /** @type {Refusal} */ (error);
      if (code !== "version_gone" && code !== "unknown_version") throw error;
    }
  }
  return lists.flat();
}

/**
 * Players are in rank order, and within a rank in the order of joining. Finds and awards are grouped by treasure.
 *
 * @param {string} id The hunt's.
 * @param {AbortSignal} signal
 * @param {(share: number) => void} progress From 0 to 1.
 * @returns {Promise<Results>}
 */
export async function readResults(id, signal, progress) {
  const path = `/v1/hunts/${id}`;
  /** @type {Record<Table["name"], Cell[][]>} */
  const rows = { players: [], finds: [], awards: [] };
  /** @type {Set<string>} */
  const treasures = new Set();
  const isFinal = await finalityOf(id);
  let final = true;
  for await (const page of pagesOf(`${path}/players`, signal)) {
    final &&= await isFinal(page);
    for (const player of page.players) {
      rows.players.push(playerRow(player));
      for (const treasure of [...player.found, ...player.won]) treasures.add(treasure);
    }
  }
  rows.players.sort(([a], [b]) => Number(a) - Number(b));

  const defined = await readTreasures(path);
  for (const treasure of defined) treasures.add(treasure.id);
  const hasTitles = defined.some(({ title }) => title !== undefined);
  const titleCell = (/** @type {{ title?: string }} */ { title = "" }) => (hasTitles ? [title] : []);

  for await (const page of pagesOf(`${path}/awards`, signal)) {
    final &&= page.behind_since_ms === undefined;
    for (const award of page.awards) {
      treasures.add(award.treasure);
      for (const winner of award.winners) rows.awards.push([...awardRow(award.treasure, winner), ...titleCell(award)]);
    }
  }
  for (const [done, treasure] of [...treasures].sort().entries()) {
    progress(done / treasures.size);
    for await (const page of pagesOf(`${path}/treasures/${treasure}/finders`, signal)) {
      final &&= page.behind_since_ms === undefined;
      for (const finder of page.finders) rows.finds.push([...findRow(treasure, finder), ...titleCell(page)]);
    }
  }
  const tables = /** @type {const} */ (["players", "finds", "awards"]).map((name) => ({
    name,
    head: hasTitles && name !== "players" ? [...HEADS[name], "title"] : HEADS[name],
    rows: rows[name],
  }));
  return { tables, final };
}

/** Players choose some of the text, so text that a spreadsheet would take for a formula gets an apostrophe. */
const cellText = (/** @type {Cell} */ cell) =>
  typeof cell === "string" ? `"${/^[=+\-@\t\r]/.test(cell) ? "'" : ""}${cell.replaceAll('"', '""')}"` : String(cell);

/**
 * RFC 4180, with a byte order mark so that spreadsheets detect UTF-8.
 *
 * @param {Table} table
 * @param {string} separator
 */
export function csvFile({ head, rows }, separator) {
  const lines = [head, ...rows].map((row) => `${row.map(cellText).join(separator)}\r\n`);
  return new Blob([`\ufeff${lines.join("")}`], { type: "text/csv;charset=utf-8" });
}
