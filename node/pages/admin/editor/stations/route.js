/** The form for the order in which players visit the stations. */
import { html } from "../../../vendor/preact.js";
import { Choice, Toggle } from "../choice.js";
import { Messages, NumberField, SelectField } from "../fields.js";
import * as edits from "./edits.js";
import { nameOf, numberedName, sw } from "./words.js";

/** The stations that a note names. */
const NAMED_MAX = 5;

/** @param {Form} form */
function Stops({ hunt, change, faults }) {
  /** @type {Map<string, string[]>} */
  const names = new Map();
  edits.stationsOf(hunt).forEach((one, index) => {
    names.set(edits.stopOf(one), [...(names.get(edits.stopOf(one)) ?? []), nameOf(one, index)]);
  });
  const stops = edits.stopsOf(hunt);
  const isOff = (/** @type {string} */ stop) =>
    !stops.includes(stop) && stop !== hunt.route?.last && !edits.roleOf(hunt, stop);
  const others = [...names.keys()].filter(isOff).length;
  const sort = () => change((tree) => edits.setStops(tree, edits.stopsOf(tree), true));
  const isCustom = hunt.route?.order === "rotate" && !edits.followsList(hunt);
  return html`<div class="field">
    <h3>${sw.stops}</h3>
    <ol class="route-stops">
      ${stops.map((stop) => html`<li key=${stop} dir="auto">${names.get(stop)?.join(` ${sw.or} `) ?? stop}</li>`)}
    </ol>
    <${Messages} faults=${faults} path=${["route", "stations"]} />
    <p class="help">${isCustom ? sw.stopsCustom : sw.stopsHelp} ${others > 0 && sw.offRouteCount(others)}</p>
    ${isCustom && html`<button type="button" onClick=${sort}>${sw.sortStops}</button>`}
  </div>`;
}

/** @param {Form} form */
function Ahead(form) {
  const { hunt, change } = form;
  const all = edits.loadsAll(hunt);
  const set = (/** @type {boolean} */ on) => change((tree) => edits.setLoadsAll(tree, on));
  const help = all ? sw.loadsAllHelp : sw.loadsSomeHelp;
  return html`<${Toggle} label=${sw.loadAll} checked=${all} ...${{ help, set }} />
    ${!all && html`<${NumberField} ...${form} path=${["route", "ahead"]} label=${sw.ahead} help=${sw.aheadHelp} placeholder="1" />`}`;
}

/** @param {{ hunt: Definition }} props */
function NeedSignal({ hunt }) {
  const names = edits.stationsOf(hunt).flatMap((one, at) => (edits.needsSignal(hunt, one) ? nameOf(one, at) : []));
  const text = sw.needSignal(names.slice(0, NAMED_MAX).join(", "), names.length - NAMED_MAX);
  return html`<div role="status">${names.length > 0 && html`<p class="advice">${text}</p>`}</div>`;
}

/** @param {Form} form */
function Personal(form) {
  const { hunt, faults } = form;
  const candidates = edits
    .stationsOf(hunt)
    .flatMap((one, at) => (one.one_of || one.id === hunt.timer?.start ? [] : [[one.id, numberedName(one, at)]]));
  return html`<${Stops} ...${form} />
    <${Ahead} ...${form} />
    <${SelectField}
      ...${form}
      path=${["route", "last"]}
      label=${sw.last}
      help=${sw.lastHelp}
      options=${[["", sw.noLast], ...candidates]}
      write=${edits.setLast}
    />
    <${Messages} faults=${faults} path=${["route", "starts"]} />`;
}

/** @param {Form} props */
export function RouteForm({ hunt, change, faults }) {
  const order = edits.orderOf(hunt);
  const stations = edits.ordinaryStations(hunt);
  const hasOwnRequires = order !== "listed" && stations.some((one) => edits.requiresOf(one).length > 0);
  // The listed order is no key of its own, so it cannot be chosen before there is something to chain.
  const canChain = edits.orderOf(edits.setOrder(hunt, "listed")) === "listed";
  const listed = !canChain ? sw.listedNeedsTwo : hasOwnRequires ? sw.listedReplaces : "";
  return html`<div class="fields route-form" data-field="route">
    <${Choice}
      legend=${sw.order}
      value=${order}
      options=${sw.orders}
      helps=${{ ...sw.orderHelps, listed: `${sw.orderHelps.listed} ${listed}` }}
      disabled=${canChain ? [] : ["listed"]}
      choose=${(/** @type {edits.Order} */ next) => change((tree) => edits.setOrder(tree, next))}
    />
    <${Messages} faults=${faults} path=${["route"]} exact />
    ${hunt.route && html`<${Personal} ...${{ hunt, change, faults }} />`}
    <${NeedSignal} hunt=${hunt} />
  </div>`;
}
