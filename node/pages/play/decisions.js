/** What a team sees of the organiser's decisions: bonuses, deductions, and finds that were granted or taken back. */
import { html } from "../vendor/preact.js";
import { Note } from "./dock.js";
import { authored, game, titleOfTreasure, words } from "./session.js";
import { signed } from "./treasures.js";

/** @param {Api.Decision} decision */
export const keyOf = ({ type, time_ms, treasure = "" }) => `${type} ${time_ms} ${treasure}`;

/** @param {string} id of a station. The newest comes first. */
export const decisionsOn = (id) => (game.page?.decisions ?? []).filter(({ treasure }) => treasure === id);

/**
 * @param {string} id of a station
 * @param {number} [seq] of the player's claim for it
 */
export const isVoided = (id, seq) => decisionsOn(id).some((one) => one.type === "voided" && Number(one.seq) === seq);

/** @param {string} id of a station */
export const bonusOf = (id) =>
  decisionsOn(id).reduce((sum, { type, points }) => sum + (type === "adjusted" ? points : 0), 0);

/** @param {Api.Decision} decision */
function headlineOf({ type, points, treasure }) {
  if (game.page?.open.some(({ id, photo }) => id === treasure && photo?.rejected) && type === "voided")
    return words.photoRejected;
  if (type === "adjusted") return (points > 0 ? words.bonus : words.deduction)(signed(points));
  if (type === "granted" && game.page?.won.includes(treasure ?? "")) return words.decided.given;
  return words.decided[type] ?? words.decided.other;
}

/** @param {{ decision: Api.Decision, isElsewhere?: boolean, button?: unknown }} props `isElsewhere` names its station */
export function Decision({ decision, isElsewhere, button }) {
  const { type, points, treasure, reason } = decision;
  const title =
    isElsewhere && treasure ? `${titleOfTreasure(treasure)}: ${headlineOf(decision)}` : headlineOf(decision);
  const icon = type === "voided" || points < 0 ? "message" : "star";
  return html`<${Note}
    icon=${icon}
    tone="warm"
    title=${title}
    role=${isElsewhere ? "alert" : undefined}
    button=${button}
  >
    ${reason && html`<p><q ...${authored()}>${reason}</q></p>`}
  <//>`;
}

/** @param {{ id: string, isOpen: boolean }} props At an open station only the last void matters, and at a closed one none. */
export function StationDecisions({ id, isOpen }) {
  const matching = decisionsOn(id).filter(({ type }) => (type === "voided") === isOpen);
  return (isOpen ? matching.slice(0, 1) : matching).map((decision) => html`<${Decision} decision=${decision} />`);
}
