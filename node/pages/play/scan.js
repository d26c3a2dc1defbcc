/** Stations whose question stays hidden until their card is scanned. Nothing is sent, so this works offline. */
import { countMoves, go } from "./navigation.js";
import { game, hunt, onNews, sayBriefly, textOf, titleOfTreasure, words } from "./session.js";
import { readLocal, writeLocal } from "./store.js";

/** @type {string[]} this page's own scans, in case storage is blocked */
let own = [];
onNews(({ kind }) => kind === "forgotten" && (own = []));

/** @returns {string[]} The camera opens each card in a new tab, so storage is read every time. */
const stored = () => readLocal(hunt, "scans") ?? [];

/** @param {unknown} code */
const fold = (code) =>
  (textOf(code) ?? "")
    .normalize("NFKD")
    .toUpperCase()
    .replace(/[^A-Z0-9]/g, "");

/** @param {Api.OpenTreasure} open */
const isScanned = (open) => [...own, ...stored()].includes(fold(open.display?.scan));

/** @param {Api.OpenTreasure} open */
export const needsScan = (open) => fold(open.display?.scan) !== "" && !isScanned(open);

/** @param {string} code */
export const stationOfScan = (code) =>
  game.page?.open.find(({ display }) => display?.scan && fold(display.scan) === fold(code));

/** The camera opens a card in a new tab, whose first poll may bring its station. */
const POLL_MS = 5000;

/** @type {{ code: string, until_ms: number, moves: number } | undefined} */
let unplaced;

/**
 * @param {string} code of any station, which need not be open yet
 * @param {boolean} [replace] as for go()
 */
export function scan(code, replace = false) {
  if (fold(code) === "") return;
  own.push(fold(code));
  writeLocal(hunt, "scans", [...new Set([...stored(), ...own])]);
  if (!game.isIn()) return;
  const station = stationOfScan(code);
  unplaced = station ? undefined : { code, until_ms: Date.now() + POLL_MS, moves: countMoves() };
  if (station) go({ name: "station", id: station.id }, replace);
  sayBriefly(station ? words.scanned(titleOfTreasure(station.id)) : words.scannedEarly, true, Boolean(station));
}

/** Opens the station of a card that was scanned just before the phone knew of it. */
export function followScan() {
  const { code = "", until_ms = 0, moves } = unplaced ?? {};
  if (Date.now() < until_ms && moves === countMoves() && !game.awaitsStart() && stationOfScan(code)) scan(code);
}
