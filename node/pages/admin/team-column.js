/** The menu that chooses the column of names in a pasted table. */
import { html, useState } from "../vendor/preact.js";
import { readPastedRoster, writeRoster } from "./team-names.js";
import { divisionTitle, readTeamNames, t } from "./team-rules.js";

/**
 * A choice replaces the text with the column's names, so the organiser sees exactly the teams. The table is remembered
 * for another choice until the text is edited.
 *
 * @param {{ text: string, setText: (text: string) => void, divisions?: Api.Division[] }} props
 */
export function TeamColumn({ text, setText, divisions }) {
  const [choice, setChoice] = useState({ table: "", column: 0, text: "", fault: "" });
  const isChosen = choice.table !== "" && choice.text === text;
  const table = isChosen ? choice.table : text;
  const { columns, column, headingLine } = readPastedRoster(table, isChosen ? choice.column : undefined);
  if (columns.length < 2) return null;
  const choose = (/** @type {EventOn} */ event) => {
    const chosen = Number(event.target.value);
    const { names, divisions: ids, fault } = readTeamNames(table, chosen, divisions);
    const titles = ids.map((id) => divisionTitle({ divisions }, id) ?? "");
    const next = fault ? table : writeRoster(names, titles);
    setChoice({ table, column: chosen, text: next, fault });
    setText(next);
  };
  const option = (/** @type {string} */ heading, /** @type {number} */ i) =>
    html`<option value=${i}>${String.fromCharCode(65 + i)}: ${[...heading].slice(0, 30).join("")}</option>`;
  return html`<label>
      ${t.roster.column}
      <select value=${column ?? ""} onChange=${choose}>
        ${column === undefined && html`<option value="" disabled>${t.roster.choose}</option>`} ${columns.map(option)}
      </select>
    </label>
    ${isChosen && choice.fault && html`<p class="trouble" role="alert">${choice.fault}</p>`}
    ${isChosen && !choice.fault && !headingLine && html`<p class="advice">${t.roster.firstRow}</p>`}`;
}
