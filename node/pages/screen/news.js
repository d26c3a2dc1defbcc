/** The latest finds, the prizes, and the banner for a prize that has just been won. */
import { html } from "../vendor/preact.js";
import { durationText } from "../shared/duration.js";
import { TeamEmblem, teamStyle } from "../shared/emblem.js";
import { Icon } from "../shared/icons.js";
import { namesOf, stationTitle } from "../shared/names.js";
import { count } from "../shared/words.js";
import { hasTeams, nameClass, teamOf, w } from "./parts.js";

/**
 * @typedef {import("./parts.js").View} View
 * @typedef {import("../shared/hunt-model.js").Award} Award
 */

/**
 * The public gets no title of a prize that nobody has won. The organiser's screen knows those that all phones show.
 * @param {View} view
 * @param {{ treasure?: string, title?: string, title_hidden?: true }} about An event, an award or a cheer.
 */
const treasureName = (view, { treasure = "", title, title_hidden }) =>
  title || (title_hidden ? (view.details?.titles.get(treasure) ?? w.mystery) : stationTitle(treasure));

/** Stands in for a missing name. */
const somebody = (/** @type {View} */ view) => (hasTeams(view) ? w.someTeam : w.somebody);

export const isLeft = (/** @type {Award} */ { supply = 0, awarded }) => supply > awarded;

/**
 * A public find has no player id, so its team is known only if exactly one on the screen has its name.
 * @param {View} view
 * @param {View["finds"][number]} find
 */
function finderOf(view, { name }) {
  const namesakes = [...(view.teams ?? view.board?.entries ?? [])].filter((one) => name && one.name === name);
  return namesakes.length === 1 ? teamOf(view, namesakes[0]) : undefined;
}

/** @param {{ view: View, finds: View["finds"] }} props */
export function Finds({ view, finds }) {
  const row = (/** @type {View["finds"][number]} */ find, team = finderOf(view, find)) =>
    html`<li key=${find.id} class=${find.type} style=${team && teamStyle(team)}>
      ${team ? html`<${TeamEmblem} ...${team} />` : html`<${Icon} name="flag" />`}
      <p>
        <bdi class=${nameClass(find.name ?? "")}>${find.name || somebody(view)}</bdi>
        <small>
          ${find.elapsed_ms && `${durationText(find.elapsed_ms)} · `}
          ${find.type === "won" ? w.hasWon(treasureName(view, find)) : treasureName(view, find)}
        </small>
      </p>
      ${find.points !== undefined && !(view.hunt?.timer && find.points === 0) && html`<span class="score">+${count(find.points)}</span>`}
    </li>`;
  return html`<section class="feed" aria-labelledby="finds">
    <h2 id="finds">${w.finds}</h2>
    <ul class="rows finds" role="list">
      ${finds.map((find) => row(find))}
    </ul>
  </section>`;
}

/** @param {{ view: View, award: Award }} props How many are left, and the last two winners. */
function Prize({ view, award }) {
  const names = namesOf(award.winners);
  const { supply = 0, awarded } = award;
  const more = names.length > 2 ? ` ${w.more(names.length - 2)}` : "";
  return html`<li class="${isLeft(award) ? "" : "gone"} ${names.length > 0 ? "awarded" : ""}">
    <${Icon} name="gift" />
    <p>
      <bdi class="what">${treasureName(view, award)}</bdi>
      <small>
        ${isLeft(award) && html`<span class="left">${w.left(supply - awarded, supply)} </span>`}
        ${names.length > 0 && html`<span class="winner">★ ${names.slice(-2).reverse().join(", ")}${more}</span>`}
      </small>
    </p>
  </li>`;
}

/** @param {{ view: View, awards: Award[] }} props */
export const Awards = ({ view, awards }) =>
  html`<ul class="rows awards" role="list" aria-label=${w.treasures} style=${{ "--count": `${awards.length}` }}>
    ${awards.map((award) => html`<${Prize} key=${award.treasure} view=${view} award=${award} />`)}
  </ul>`;

/** @param {{ view: View }} props */
export function Cheer({ view }) {
  const shown = view.cheers.filter(({ until }) => performance.now() < until).slice(0, 3);
  return html`<div class="cheer" role="status">
    ${shown.map((one) => html`<p key=${one.treasure}>★ ${w.won(one.name || somebody(view), treasureName(view, one))}</p>`)}
  </div>`;
}
