/** The part of a station's form that ties it to other stations: the route, requirements and alternatives. */
import { html, useRef, useState } from "../../../vendor/preact.js";
import { Toggle } from "../choice.js";
import { Field, randomId, SelectField } from "../fields.js";
import { tw } from "../words.js";
import * as edits from "./edits.js";
import { numberedName, sw } from "./words.js";

/** @typedef {import("./card.js").Card} Card */

/**
 * Some of the hunt's stations, and a menu to add one. Arrow keys change a menu's value, so a button confirms it.
 *
 * @param {{ card: Card, name: string, label: string, help: string, chosen: string[], offer: () => Station[],
 *           add: (id: string) => void, remove: (id: string) => void }} props
 */
function StationPicker({ card: { form, path }, name, label, help, chosen, offer, add, remove }) {
  const menu = useRef(/** @type {HTMLSelectElement | null} */ (null));
  const [value, setValue] = useState("");
  const names = new Map(edits.stationsOf(form.hunt).map((one, index) => [one.id, numberedName(one, index)]));
  const offered = offer().map(({ id }) => id);
  const act = (/** @type {(id: string) => void} */ action, /** @type {string} */ id) => {
    if (id) action(id);
    setValue("");
    menu.current?.focus();
  };
  const control = (/** @type {object} */ attributes) =>
    html`<ul class="station-chips">
        ${chosen.map(
          (id) =>
            html`<li key=${id}>
              <span dir="auto">${names.get(id) ?? id}</span>
              <button type="button" aria-label=${sw.unlink(names.get(id) ?? id)} onClick=${() => act(remove, id)}>
                ×
              </button>
            </li>`,
        )}
      </ul>
      <div class="beside">
        <select
          ref=${menu}
          ...${attributes}
          value=${value}
          onChange=${(/** @type {EventOn} */ event) => setValue(event.target.value)}
        >
          <option value="">${offered.length > 0 ? sw.chooseStation : sw.noStationFits}</option>
          ${offered.map((id) => html`<option key=${id} value=${id}>${names.get(id)}</option>`)}
        </select>
        <button type="button" disabled=${!offered.includes(value)} onClick=${() => act(add, value)}>${sw.link}</button>
      </div>`;
  return html`<${Field} faults=${form.faults} path=${[...path, name]} ...${{ label, help, control }} />`;
}

/** @param {Card} card of a station that requires several */
function HowMany({ station, bind }) {
  const { length } = edits.requiresOf(station);
  const numbers = Array.from({ length }, (_, at) => at + 1).filter((n) => n < length || n === station.requires_any);
  return html`<${SelectField}
    ...${bind("requires_any", (one, any) => edits.merged(one, { requires_any: any && Number(any) }))}
    label=${tw.howMany}
    options=${[["", tw.allOf], ...numbers.map((number) => [number, tw.anyOf(number)])]}
  />`;
}

/** @param {Card} card */
function Requires(card) {
  const { form, station, edit } = card;
  const chosen = edits.requiresOf(station);
  const room = edits.REQUIRES_MAX - chosen.length;
  const offered = room > 0 ? edits.requirableBy(form.hunt, station) : [];
  const set = (/** @type {string[]} */ ids) => edit((one) => edits.requiring(one, ids));
  const addAll = (/** @type {{ currentTarget: HTMLElement }} */ { currentTarget }) => {
    currentTarget.closest(".fields")?.querySelector("select")?.focus();
    set([...chosen, ...offered.slice(0, room).map(({ id }) => id)]);
  };
  const isListed = edits.orderOf(form.hunt) === "listed";
  const offersAll = !isListed && chosen.length > 0 && offered.length > 1;
  return html`<${StationPicker}
      ...${{ card, chosen }}
      name="requires"
      label=${sw.requires}
      help=${isListed ? sw.requiresListed : ""}
      offer=${() => offered}
      add=${(/** @type {string} */ id) => set([...chosen, id])}
      remove=${(/** @type {string} */ id) => set(chosen.filter((one) => one !== id))}
    />
    ${offersAll && html`<p><button type="button" onClick=${addAll}>${tw.addOthers(Math.min(room, offered.length))}</button></p>`}
    ${(chosen.length > 1 || station.requires_any) && html`<${HowMany} ...${card} />`}`;
}

/** @param {Card} card */
function Alternatives(card) {
  const { form, station } = card;
  const others = edits.ordinaryStations(form.hunt).filter((one) => one !== station);
  const chosen = others.filter((one) => edits.stopOf(one) === station.one_of).map(({ id }) => id);
  const hasRoom = chosen.length + 1 < edits.GROUP_MAX;
  const leave = (/** @type {Station} */ one) => edits.merged(one, { one_of: undefined });
  const [open] = useState(chosen.length > 0);
  return html`<details open=${open}>
    <summary>${sw.oneOfSeveral}</summary>
    <${StationPicker}
      ...${{ card, chosen }}
      name="one_of"
      label=${sw.alternatives}
      help=${sw.alternativesHelp}
      offer=${() => others.filter((one) => hasRoom && !one.one_of && !("supply" in one))}
      add=${(/** @type {string} */ id) => form.change((tree) => edits.groupStations(tree, id, station.id, randomId()))}
      remove=${(/** @type {string} */ id) => form.change((tree) => edits.editStation(tree, id, leave))}
    />
  </details>`;
}

/** @param {Card} card */
export function Links(card) {
  const { form, station, role } = card;
  const { hunt } = form;
  const [stop, stops] = [edits.stopOf(station), edits.stopsOf(hunt)];
  const onRoute = stops.includes(stop);
  const isFull = !onRoute && stops.length >= edits.STOPS_MAX;
  const setOnRoute = (/** @type {boolean} */ on) =>
    form.change((tree) => edits.setStops(tree, on ? [...stops, stop] : stops.filter((one) => one !== stop)));
  return html`${
    hunt.route &&
    edits.possibleStops(hunt).includes(stop) &&
    html`<${Toggle}
      label=${sw.onRoute}
      help=${isFull ? sw.routeFull(edits.STOPS_MAX) : sw.onRouteHelp}
      checked=${onRoute}
      disabled=${isFull}
      set=${setOnRoute}
    />`
  }
  ${((!onRoute && role !== "start") || edits.requiresOf(station).length > 0) && html`<${Requires} ...${card} />`}
  ${(station.one_of || !(role || "supply" in station)) && html`<${Alternatives} ...${card} />`}`;
}
