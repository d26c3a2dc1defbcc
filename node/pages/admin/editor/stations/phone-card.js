/** A sketch of a station's card on the player's phone. Unlike the preview, it follows each key of an invalid draft. */
import { html, useEffect, useState } from "../../../vendor/preact.js";
import { send } from "../../api.js";
import { useDraftPicture } from "../picture-field.js";
import { wayOf } from "./places.js";
import { readsNumbers } from "./questions.js";
import { numberedName, qw, sw } from "./words.js";
import { toYaml } from "../../yaml.js";
import { paletteOf } from "../../../shared/colour.js";
import { Hills } from "../../../shared/cover.js";
import { Icon } from "../../../shared/icons.js";

/** After the last key. */
const REST_MS = 600;
const NOBODY = "00000000-0000-4000-8000-000000000001";

/** The icon of each task. */
const ICONS = /** @type {const} */ ({
  question: "question",
  choice: "question",
  place: "pin",
  plan: "search",
  code: "code",
  photo: "camera",
});

/** @type {(hunt: Definition, station: Station) => keyof typeof ICONS} */
function taskOf(hunt, station) {
  const way = wayOf(station);
  return station.choices ? "choice" : way === "place" && hunt.plane === "flat" ? "plan" : way;
}

function useScheme() {
  const [dark] = useState(() => matchMedia("(prefers-color-scheme: dark)"));
  const [isDark, setDark] = useState(dark.matches);
  dark.onchange = () => setDark(dark.matches);
  return isDark ? "dark" : "light";
}

/**
 * Whether /play would ask for a number. Only a node knows all numbers and units, so it previews these answers alone.
 *
 * @param {string} id
 * @param {With<Station, "answers">} station
 */
function useAsksNumber(id, { answers, match }) {
  const [asks, setAsks] = useState(false);
  const may = readsNumbers(match) && answers.length > 0 && answers.every((one) => /\p{N}/u.test(one));
  useEffect(() => {
    if (!may) return setAsks(false);
    let stale = false;
    const draft = toYaml({ hunt: id, plane: "geo", treasures: [{ id: "sketch", points: 1, answers, match }] });
    const ask = async () => {
      const played = await send("POST", `/v1/hunts/${id}/preview`, { draft, player: NOBODY }).catch(() => undefined);
      if (!stale) setAsks(played?.value.player.open?.[0]?.input === "number");
    };
    const timer = setTimeout(ask, REST_MS);
    return () => {
      stale = true;
      clearTimeout(timer);
    };
  }, [may, JSON.stringify(answers)]);
  return may && asks;
}

/** @param {{ id: string, station: With<Station, "answers"> }} props */
function Answer({ id, station }) {
  const { choices } = station;
  const asksNumber = useAsksNumber(id, station);
  const choice = (/** @type {string} */ text) => html`<li dir="auto">${text}</li>`;
  return choices
    ? html`<ul class="phone-choices">
        ${choices.map(choice)}
      </ul>`
    : html`<p class="phone-input">${asksNumber ? qw.phone.number : qw.phone.answer}</p>`;
}

/** @param {{ id: string, hunt: Definition, index: number }} props */
export function PhoneCard({ id, hunt, index }) {
  const station = hunt.treasures[index];
  const { hint, question, link, points, tips, skip, after } = station;
  const picture = useDraftPicture(id, station.picture).url;
  const scheme = useScheme();
  const task = taskOf(hunt, station);
  const isPrize = "supply" in station;
  const asks = "answers" in station;
  return html`<figure class="phone">
    <figcaption>${qw.phone.caption}</figcaption>
    <div class="phone-screen" aria-hidden="true" style=${paletteOf(hunt.look?.colour, scheme)}>
      <p class="phone-band" dir="auto"><${Hills} hunt=${String(hunt.hunt)} />${hunt.title}</p>
      <div class="phone-card">
        <p class="phone-kind">
          <${Icon} name=${isPrize ? "gift" : ICONS[task]} />${isPrize ? sw.short.prize : qw.phone.verbs[task]}
          ${typeof points === "number" && station.id !== hunt.timer?.start && html`<span>${sw.pointCount(points)}</span>`}
        </p>
        <p class="phone-title" dir="auto">${numberedName(station, index)}</p>
        ${hint && html`<p class="quiet" dir="auto">${hint}</p>`} ${picture && html`<img src=${picture} alt="" />`}
        ${question && html`<p dir="auto"><b>${question}</b></p>`}
        ${link && html`<p class="phone-links">${String(link).split(/[/?#]+/)[1]}</p>`}
        ${asks ? html`<${Answer} id=${id} station=${station} />` : !picture && html`<p class="phone-symbol"><${Icon} name=${ICONS[task]} /></p>`}
        ${
          (tips || skip) &&
          html`<p class="phone-links">
            ${tips && html`<span>${qw.phone.tip(Number(tips[0]?.cost) || 0)}</span>`}
            ${skip && html`<span>${qw.phone.skip}</span>`}
          </p>`
        }
        ${after && html`<p class="phone-after" dir="auto"><small>${qw.after}</small>${after}</p>`}
      </div>
      <p class="phone-button">${qw.phone[task === "question" || task === "choice" ? "check" : task]}</p>
    </div>
  </figure>`;
}
