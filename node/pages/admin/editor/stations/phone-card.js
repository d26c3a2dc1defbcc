/** A sketch of a station's card on the player's phone. Unlike the preview, it follows each key of an invalid draft. */
import { html } from "../../../vendor/preact.js";
import { useDraftPicture } from "../picture-field.js";
import { wayOf } from "./places.js";
import { nameOf, qw, sw } from "./words.js";
import { paletteOf } from "../../../shared/colour.js";

/** @param {{ station: Tree }} props */
function Answer({ station: { choices } }) {
  const choice = (/** @type {string} */ text) => html`<li dir="auto">${text}</li>`;
  return html`${
      choices
        ? html`<ul class="phone-choices">
            ${choices.map(choice)}
          </ul>`
        : html`<p class="phone-input">${qw.phone.answer}</p>`
    }
    <p class="phone-button">${qw.phone.check}</p>`;
}

/** @param {{ id: string, hunt: Tree, index: number }} props */
export function PhoneCard({ id, hunt, index }) {
  const station = hunt.treasures[index];
  const { hint, question, points, tips, skip, after } = station;
  const picture = useDraftPicture(id, station.picture).url;
  const way = wayOf(station);
  const scheme = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  return html`<figure class="phone">
    <figcaption>${qw.phone.caption}</figcaption>
    <div class="phone-screen" aria-hidden="true" style=${paletteOf(hunt.look?.colour, scheme)}>
      <p class="phone-band" dir="auto">${hunt.title}</p>
      <div class="phone-card">
        <p class="phone-kind">
          <span>${sw.short[way]}</span>
          ${typeof points === "number" && html`<span class="badge">${sw.pointCount(points)}</span>`}
        </p>
        <p class="phone-title" dir="auto">${nameOf(station, index)}</p>
        ${hint && html`<p dir="auto">${hint}</p>`} ${picture && html`<img src=${picture} alt="" />`}
        ${question && html`<p dir="auto"><b>${question}</b></p>`}
        ${way === "question" && html`<${Answer} station=${station} />`}
        ${
          (tips || skip) &&
          html`<p class="phone-links">
            ${tips && html`<span>${qw.phone.tip(Number(tips[0]?.cost) || 0)}</span>`}
            ${skip && html`<span>${qw.phone.skip}</span>`}
          </p>`
        }
      </div>
      ${after && html`<p class="phone-after" dir="auto"><small>${qw.after}</small>${after}</p>`}
    </div>
  </figure>`;
}
