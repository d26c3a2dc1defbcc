/** Divisions on the event-day screen: the filter of long lists, and the card that changes a player's. */
import { html, useState } from "../../vendor/preact.js";
import { send } from "../api.js";
import { divisionTitle, t } from "../team-rules.js";

/** @typedef {{ division?: string, division_rank?: number }} Member */

/** @type {(file: Definition, member: Member) => string | undefined} Such as "Sales: rank 2". */
export function describeDivision(file, { division, division_rank }) {
  const title = divisionTitle(file, division);
  return title && division_rank ? t.divisions.rankIn(title, division_rank) : title;
}

/** @type {(file: Definition) => unknown} */
const optionsOf = ({ divisions }) =>
  divisions?.map(({ id, title }) => html`<option key=${id} value=${id}>${title}</option>`);

/**
 * The menu that limits a list to one division. There is none in a hunt without divisions.
 * @param {Definition} file
 */
export function useDivisionFilter(file) {
  const [chosen, choose] = useState("");
  const division = divisionTitle(file, chosen) ? chosen : "";
  const onChange = (/** @type {{ target: HTMLSelectElement }} */ { target }) => choose(target.value);
  const menu =
    file.divisions &&
    html`<label class="division-filter">
      ${t.divisions.division}
      <select value=${division} onChange=${onChange}>
        <option value="">${t.divisions.all}</option>
        ${optionsOf(file)}
      </select>
    </label>`;
  return { division, menu, isIn: (/** @type {Member} */ one) => !division || one.division === division };
}

/** @param {{ day: Day, player: Member & { player: string }, again: () => Promise<void> }} props */
export function DivisionCard({ day: { hunt, file, doer }, player, again }) {
  const current = divisionTitle(file, player.division) ? String(player.division) : "";
  const [chosen, choose] = useState(current);
  const put = (/** @type {string} */ division) =>
    send("PUT", `/v1/hunts/${hunt.hunt}/players/${player.player}/division`, { division }).then(again);
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    void doer.run(
      () => put(chosen),
      t.divisions.isChanged,
      () => put(current),
    );
  };
  return html`<section class="card" aria-labelledby="division">
    <h2 id="division">${t.divisions.division}</h2>
    <form onSubmit=${submit}>
      <label>
        ${t.divisions.ranked}
        <select
          value=${chosen}
          onChange=${(/** @type {{ target: HTMLSelectElement }} */ { target }) => choose(target.value)}
        >
          <option value="">${t.divisions.none}</option>
          ${optionsOf(file)}
        </select>
      </label>
      <p class="buttons"><button class="main">${t.divisions.change}</button></p>
    </form>
  </section>`;
}
