/** Where each fault belongs in the editor, and the list that leads there. */
import { html } from "../../vendor/preact.js";
import { e, rateLabel, tw } from "./words.js";
import { explain, kindOf } from "./faults.js";
import { isWithin, pathOf } from "../tree.js";

/** @typedef {keyof typeof e.sections} Section */

const LISTED_MAX = 30;

/**
 * The fields that have a form, each with its section and the key of its label. The first match counts.
 *
 * @type {[string, Section, keyof typeof e.labels | ""][]}
 */
const PLACES = [
  ["title", "stations", "title"],
  ["hunt", "yaml", "hunt"],
  ["treasures", "stations", ""],
  ["route", "route", ""],
  ["map", "route", ""],
  ["join.code", "players", "code"],
  ["join.max", "players", "max"],
  ["join.open", "players", "open"],
  ["join.reuse", "yaml", ""],
  ["join", "players", ""],
  ["team_names", "players", "teamNames"],
  ["lobby", "times", "opens"],
  ["opens_at", "times", "opens"],
  ["closes_at", "times", "closes"],
  ["frozen_at", "times", "frozen"],
  ["late_ms", "times", "late"],
  ["rate", "times", "rate"],
  ["timing", "yaml", "timing"],
  ["timer", "times", ""],
  ["divisions", "times", ""],
  ["keep_answers", "times", "keepAnswers"],
  ["photo_days", "times", "photoDays"],
  ["language", "look", "language"],
  ["look.welcome", "look", "welcome"],
  ["look.farewell", "look", "farewell"],
  ["look.privacy", "look", "privacy"],
  ["look.colour", "look", "colour"],
  ["look.emblems", "look", "emblems"],
  ["look.logo", "look", "logo"],
];

const placeOf = (/** @type {Fault} */ { field = "" }) => PLACES.find(([outer]) => isWithin(field, outer));

/** @type {(fault: Fault) => Section} */
export const sectionOf = (fault) => placeOf(fault)?.[1] ?? "yaml";

/** What is still to do in any new hunt. It is no error until the organiser tries to publish. */
const TO_DO = [
  "missing",
  "corners_missing",
  "no_treasures",
  "no_answers",
  "too_few_choices",
  "route_too_short",
  "group_size",
];

export const isToDo = (/** @type {Fault} */ fault) => TO_DO.includes(fault.code ?? "");

/**
 * @param {Fault} fault
 * @param {Definition} [hunt]
 */
function labelOf(fault, hunt) {
  const [first, at] = pathOf(fault.field ?? "");
  const [, section = "yaml", label = ""] = placeOf(fault) ?? [];
  if (first === "treasures" && typeof at === "number") return e.station(at + 1, hunt?.treasures?.[at]?.title ?? "");
  if (first === "timer" || first === "divisions") return tw[first];
  if (label === "rate") return rateLabel(hunt?.rate?.per_ms);
  return label ? e.labels[label] : e.sections[section];
}

/** @param {{ title: string, faults: Fault[], hunt?: Definition, go: (fault: Fault) => void }} props */
const List = ({ title, faults, hunt, go }) =>
  faults.length > 0 &&
  html`<h2>${title}</h2>
    <ul>
      ${faults.slice(0, LISTED_MAX).map(
        (fault, i) =>
          html`<li key=${i}>
            <button type="button" class="plain" onClick=${() => go(fault)}>${labelOf(fault, hunt)}</button>
            <span>${!kindOf(fault) && fault.line && html`<code>${fault.field}</code>`} ${explain(fault)}</span>
          </li>`,
      )}
      ${faults.length > LISTED_MAX && html`<li>${e.more(faults.length - LISTED_MAX)}</li>`}
    </ul>`;

/** @param {{ faults: Fault[], hunt?: Definition, go: (fault: Fault) => void }} props */
export function Summary({ faults, hunt, go }) {
  const errors = faults.filter((fault) => !fault.note);
  return html`<div id="summary" class="card summary ${errors.length > 0 ? "bad" : ""}" tabindex="-1">
    <${List} title=${e.toFix(errors.length)} faults=${errors} ...${{ hunt, go }} />
    <${List} title=${e.notes} faults=${faults.filter((fault) => fault.note)} ...${{ hunt, go }} />
  </div>`;
}

/** Focuses the input of a field, or else of the nearest thing around it. Returns false if the page has none. */
export function focusField(/** @type {string} */ field) {
  const all = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("[data-field]")]);
  const nameOf = (/** @type {HTMLElement} */ one) => one.dataset.field ?? "";
  const around = all.filter((one) => isWithin(field, nameOf(one))).sort((a, b) => nameOf(b).length - nameOf(a).length);
  const inside = all.find((one) => isWithin(nameOf(one), field));
  const found = around[0] && nameOf(around[0]) === field ? around[0] : (inside ?? around[0]);
  if (!found) return false;
  for (let fold = found.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null)
    fold.open = true;
  /** @type {HTMLElement} */ (found.querySelector("input, textarea, select, button") ?? found).focus();
  found.scrollIntoView({ block: "center" });
  return true;
}
