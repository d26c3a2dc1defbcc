/** Stations whose question stays hidden until their card is scanned. Nothing is sent, so this works offline. */
import { CodeInput, showCard } from "./question.js";
import { game, hunt, onNews, sayBriefly, textOf, titleOfTreasure, words } from "./session.js";
import { readLocal, writeLocal } from "./store.js";
import { html, useState } from "../vendor/preact.js";

/** @typedef {import("./game.js").Open} Open */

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

/** @param {Open} open */
export const isScanned = (open) => [...own, ...stored()].includes(fold(open.display?.scan));

/** @param {Open} open */
export const needsScan = (open) => fold(open.display?.scan) !== "" && !isScanned(open);

/** @param {string} code */
export const stationOfScan = (code) =>
  game.page?.open.find(({ display }) => display?.scan && fold(display.scan) === fold(code));

/** @param {string} code of any station, which need not be open yet */
export function scan(code) {
  if (fold(code) === "") return;
  own.push(fold(code));
  writeLocal(hunt, "scans", [...new Set([...stored(), ...own])]);
  if (!game.isIn()) return;
  sayBriefly(() => {
    const station = stationOfScan(code);
    return station ? words.scanned(titleOfTreasure(station.id)) : words.scannedEarly;
  }, true);
  showCard(stationOfScan(code)?.id);
}

/** @param {{ open: Open }} props */
export function ScanForm({ open }) {
  const [isWrong, setWrong] = useState(false);
  const onSubmit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const code = String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get("code"));
    setWrong(stationOfScan(code)?.id !== open.id);
    if (stationOfScan(code)) scan(code);
  };
  return html`<form class="answer scan" onSubmit=${onSubmit}>
    <p class="stakes">${words.scanFirst}</p>
    <label>${words.scanCode}<${CodeInput} text="" /></label>
    <button>${words.scanOpen}</button>
    <p class="feedback" aria-live="polite">${isWrong && words.wrongCode}</p>
  </form>`;
}
