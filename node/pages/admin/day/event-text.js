/** The line for an event or a correction, in the reader's language. */
import { html } from "../../vendor/preact.js";
import { isBonus } from "./adjustments.js";
import { isHandover, keyOf } from "./handovers.js";
import { Badge } from "../parts.js";
import { rescueWords } from "./rescue-words.js";
import { roleOf } from "./timer-rules.js";
import { datedClock, treasureName, w, whatHappened } from "../words.js";
import { durationText } from "../../shared/duration.js";
import { wordsOf } from "../../shared/words.js";

/** @typedef {Parameters<typeof whatHappened>[0] & { key?: string, points?: number, show_reason?: boolean,
 *   start_ms?: number, finish_ms?: number, elapsed_ms?: number }} Line */

/**
 * The reasons that the pages store by themselves, in the writer's language, by their table and key. They stay in the
 * audit trail, so a wording is never removed.
 */
export const STORED_REASONS = {
  "finale.undoReason": "Handover undone|Übergabe zurückgenommen|Remise annulée|Entrega deshecha",
  "photos.bonusReason": "photo bonus|Fotobonus|bonus photo|puntos extra por foto",
  "photos.withdrawnReason": "photo bonus removed|Fotobonus entfernt|bonus photo retiré|puntos extra por foto retirados",
  "photos.rejectedReason": "photo rejected|Foto abgelehnt|photo refusée|foto rechazada",
  "rescue.acceptedReason": "answer accepted|Antwort gelten gelassen|réponse acceptée|respuesta aceptada",
  "rescue.replacedReason": "solution replaced|Lösung ersetzt|solution remplacée|solución sustituida",
  "rescue.lateReason": "answer arrived late|Antwort kam zu spät an|réponse arrivée en retard|respuesta recibida tarde",
  "rescue.removedReason": "removed|entfernt|retrait|baja",
};

function translate(/** @type {string} */ reason) {
  const [path] = Object.entries(STORED_REASONS).find(([, texts]) => texts.split("|").includes(reason)) ?? [];
  const [table, key] = path?.split(".") ?? [];
  return path ? /** @type {Record<string, string>} */ (wordsOf(table))[key] : reason;
}

/** @type {(line: Line, file?: Definition) => string | undefined} For a start, a finish or a repair. */
function describeTimer({ type, how, treasure, start_ms, finish_ms, elapsed_ms }, file) {
  const { timer } = rescueWords;
  if (type === "timed") {
    const times = [
      start_ms && `${timer.start} ${datedClock(start_ms)}`,
      finish_ms && `${timer.finish} ${datedClock(finish_ms)}`,
    ];
    return timer.repaired(times.filter(Boolean).join(", "));
  }
  const role = roleOf(file, treasure);
  if (type !== "found" || !(role || elapsed_ms)) return undefined;
  if (!elapsed_ms) return role === "start" ? timer.started : timer.finishedUntimed;
  return (how === "granted" ? timer.repaired : timer.finishedIn)(durationText(elapsed_ms));
}

/** @type {(line: Line, file?: Definition) => string} */
export function describe(line, file) {
  const reason = line.show_reason ? line.reason : translate(line.reason ?? "");
  /** @type {[typeof import("./words/finale-en.js").default, typeof import("./words/photos-en.js").default]} */
  const [finale, photos] = [wordsOf("finale"), wordsOf("photos")];
  const timed = describeTimer(line, file);
  if (timed) return reason ? `${timed} (${reason})` : timed;
  // Only its reason tells a handover, which ends with a tag, from its withdrawal.
  if (isHandover(line) && (reason === finale.undoReason || / #\w+$/.test(reason ?? ""))) {
    const prizes = [...(file?.treasures ?? []), ...(file?.retired ?? [])];
    const prize = prizes.find(({ id }) => keyOf(id) === line.key);
    const label = reason === finale.undoReason ? reason : finale.prizeHanded;
    return prize ? `${label} (${treasureName(prize.id, prize.title, file)})` : label;
  }
  if (!isBonus(line)) return whatHappened({ ...line, reason }, file);
  const label = Number(line.points) < 0 ? photos.withdrawnReason : photos.bonusReason;
  return reason && reason !== label ? `${label} (${reason})` : label;
}

/** @param {{ line: Line }} props A team is not told of an adjustment by 0 points. */
export const ShownToTeam = ({ line: { type, points, reason, show_reason } }) =>
  show_reason && reason && (type !== "adjusted" || points !== 0) && html` <${Badge}>${w.shownToTeam}<//>`;
