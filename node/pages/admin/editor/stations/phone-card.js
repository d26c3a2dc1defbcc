/** A sketch of a station's card on the player's phone. Unlike the preview, it follows each key of an invalid draft. */
import { html, useEffect, useState } from "../../../vendor/preact.js";
import { send } from "../../api.js";
import { useDraftPicture } from "../picture-field.js";
import { wayOf } from "./places.js";
import { readsNumbers } from "./questions.js";
import { nameOf, qw, sw } from "./words.js";
import { toYaml } from "../../yaml.js";
import { paletteOf } from "../../../shared/colour.js";

/** After the last key. */
const REST_MS = 600;
const NOBODY = "00000000-0000-4000-8000-000000000001";

/**
 * Whether /play would ask for a number. Only a node knows all numbers and units, so it previews these answers alone.
 *
 * @param {string} id
 * @param {Tree} station
 */
function useAsksNumber(id, { answers, match }) {
  const [asks, setAsks] = useState(false);
  const may =
    readsNumbers(match) && answers.length > 0 && answers.every((/** @type {string} */ one) => /\p{N}/u.test(one));
  useEffect(() => {
    if (!may) return setAsks(false);
    let stale = false;
    const draft = toYaml({ hunt: id, plane: "geo", treasures: [{ id: "sketch", points: 1, answers, match }] });
    const ask = async () => {
      const played = await send("POST", `/v1/hunts/${id}/preview`, { draft, player: NOBODY }).catch(() => undefined);
      if (!stale) setAsks(played?.value.player.open[0]?.input === "number");
    };
    const timer = setTimeout(ask, REST_MS);
    return () => {
      stale = true;
      clearTimeout(timer);
    };
  }, [may, JSON.stringify(answers)]);
  return may && asks;
}

/** @param {{ id: string, station: Tree }} props */
function Answer({ id, station }) {
  const { choices } = station;
  const asksNumber = useAsksNumber(id, station);
  const choice = (/** @type {string} */ text) => html`<li dir="auto">${text}</li>`;
  return html`${
      choices
        ? html`<ul class="phone-choices">
            ${choices.map(choice)}
          </ul>`
        : html`<p class="phone-input">${asksNumber ? qw.phone.number : qw.phone.answer}</p>`
    }
    <p class="phone-button">${qw.phone.check}</p>`;
}

/** @param {{ id: string, hunt: Tree, index: number }} props */
export function PhoneCard({ id, hunt, index }) {
  const station = hunt.treasures[index];
  const { hint, question, link, points, tips, skip, after } = station;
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
        ${link && html`<p class="phone-links">${String(link).split(/[/?#]+/)[1]}</p>`}
        ${way === "photo" && html`<p class="phone-button">${qw.phone.photo}</p>`}
        ${way === "question" && html`<${Answer} id=${id} station=${station} />`}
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
