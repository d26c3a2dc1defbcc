/** The form of one station. */
import { html, useRef, useState } from "../../../vendor/preact.js";
import { Choice, Toggle } from "../choice.js";
import { faultsAt, fieldOf, Messages, NumberField, randomCode, TextField } from "../fields.js";
import { PictureField } from "../picture-field.js";
import { PlaceField } from "./place-field.js";
import { editStation, merged } from "./edits.js";
import { Links } from "./links.js";
import * as places from "./places.js";
import { sw } from "./words.js";

/**
 * @typedef {object} Card
 * @property {string} id the hunt's
 * @property {Form} form
 * @property {Tree} station
 * @property {import("../../tree.js").Path} path
 * @property {(edit: (station: Tree) => Tree) => void} edit
 * @property {(key: string, edit?: (station: Tree, value: any) => Tree) => object} bind the props of a key's field
 * @property {() => void} [showMap]
 */

const ANSWERS_MAX = 8;
const FORM_KEYS = "id title hint picture points at radius shown area code question answers supply requires one_of";

/** @param {Card} card */
function Answers({ form, station, path, edit }) {
  /** The draft has no empty answers, but the form has a row for each that is being typed. */
  const [typed, setTyped] = useState(/** @type {string[]} */ ([]));
  const filled = (/** @type {string[]} */ texts) => texts.filter((text) => text.trim() !== "");
  const given = JSON.stringify(filled(typed)) === JSON.stringify(station.answers) ? typed : station.answers;
  /** @type {string[]} */
  const rows = given.length < ANSWERS_MAX && given.at(-1) !== "" ? [...given, ""] : given;
  const type = (/** @type {number} */ at, /** @type {string} */ text) => {
    const next = rows.map((one, i) => (i === at ? text : one));
    while (next.length > at + 1 && next.at(-1) === "") next.pop();
    setTyped(next);
    edit((one) => ({ ...one, answers: filled(next) }));
  };
  const own = [...path, "answers"];
  const row = (/** @type {string} */ text, /** @type {number} */ at) => {
    const item = [...own, text.trim() === "" ? -1 : filled(rows.slice(0, at)).length];
    const errors = faultsAt(form.faults, station.answers.length === 0 ? own : item).filter(({ note }) => !note);
    return html`<div key=${at} data-field=${fieldOf(item)}>
      <input
        value=${text}
        dir="auto"
        autocomplete="off"
        aria-label=${sw.answer(at + 1)}
        aria-invalid=${errors.length > 0}
        aria-describedby="answer-${at} answers-help"
        placeholder=${at > 0 ? sw.anotherAnswer : ""}
        onInput=${(/** @type {any} */ event) => type(at, event.target.value)}
      />
      <${Messages} id="answer-${at}" faults=${form.faults} path=${item} />
    </div>`;
  };
  return html`<fieldset class="field answers" data-field=${fieldOf(own)}>
    <legend>${sw.answers}</legend>
    ${rows.map(row)}
    <${Messages} faults=${form.faults} path=${own} exact />
    <p class="help" id="answers-help">${sw.answersHelp(ANSWERS_MAX)}</p>
  </fieldset>`;
}

/** @param {Card} card */
function Code({ bind, edit }) {
  return html`<div class="station-code">
    <${TextField}
      ...${bind("code", (one, code = "") => ({ ...one, code }))}
      label=${sw.code}
      help=${sw.codeHelp}
      verbatim
    />
    <button type="button" onClick=${() => edit((one) => ({ ...one, code: randomCode() }))}>${sw.newCode}</button>
  </div>`;
}

/** @param {Card} card */
function Place({ id, form, station, path, edit, bind, showMap }) {
  const unit = form.hunt.plane === "flat" ? sw.units : sw.metres;
  const visibility = places.visibilityOf(station);
  const resized = (/** @type {Tree} */ one, radius = "") => places.withFittingArea({ ...one, radius });
  return html`<${PlaceField}
      ...${{ id, showMap, ...bind("at", places.placed) }}
      label=${sw.place}
      radius=${station.radius}
    />
    <${NumberField}
      ...${bind("radius", resized)}
      label=${sw.radius(unit)}
      help=${form.hunt.plane === "flat" ? "" : sw.radiusHelp}
    />
    <${Choice}
      legend=${sw.visibility}
      value=${visibility}
      options=${sw.visibilities}
      choose=${(/** @type {places.Visibility} */ next) => edit((one) => places.withVisibility(one, next))}
    />
    ${
      station.area &&
      html`<${NumberField}
          ...${bind("area", places.withAreaRadius)}
          path=${[...path, "area", "radius"]}
          label=${sw.areaRadius(unit)}
          help=${sw.areaHelp}
        />
        <${Messages} faults=${form.faults} path=${[...path, "area"]} exact />`
    }`;
}

/** @param {Card} card */
function Way(card) {
  const { station, edit, bind } = card;
  const way = places.wayOf(station);
  /** So that arrowing through the choice loses nothing. */
  const earlier = useRef(/** @type {Tree} */ ({ code: randomCode() }));
  const choose = (/** @type {places.Way} */ next) => {
    earlier.current = { ...earlier.current, ...station };
    edit((one) => places.withWay(one, next, earlier.current));
  };
  const needPlace = (/** @type {boolean} */ needed) => {
    const { at, radius = places.RADIUS, shown, area } = needed ? earlier.current : station;
    Object.assign(earlier.current, { at, radius, shown, area });
    edit((one) => (needed ? merged(one, { at, radius, shown, area: one.area ?? area }) : places.withoutPlace(one)));
  };
  return html`<${Choice} legend=${sw.way} value=${way} options=${sw.ways} choose=${choose} />
    ${way === "code" && html`<${Code} ...${card} />`}
    ${(way === "question" || station.question) && html`<${TextField} ...${bind("question")} label=${sw.question} rows=${2} />`}
    ${way === "question" && html`<${Answers} ...${card} />`}
    ${way !== "place" && html`<${Toggle} label=${sw.alsoPlace} checked=${places.needsPlace(station)} set=${needPlace} />`}
    ${places.needsPlace(station) && html`<${Place} ...${card} />`}`;
}

/** @param {Card} card */
function Prize({ form, station, edit, bind }) {
  const set = (/** @type {boolean} */ on) => edit((one) => merged(one, { supply: on ? 1 : undefined }));
  return html`<${Toggle}
      label=${sw.prize}
      help=${station.one_of ? sw.prizeInGroup : form.hunt.route ? sw.prizeOffRoute : sw.prizeHelp}
      checked=${"supply" in station}
      disabled=${Boolean(station.one_of) && !("supply" in station)}
      set=${set}
    />
    ${
      "supply" in station &&
      html`<${NumberField} ...${bind("supply", (one, supply = "") => ({ ...one, supply }))} label=${sw.supply} />`
    }`;
}

/**
 * Says which settings the form does not show, and shows their faults.
 *
 * @param {Card} card
 */
function Others({ form, station, path }) {
  const isHidden = (/** @type {string} */ key) =>
    !FORM_KEYS.split(" ").includes(key) || (key === "area" && !places.needsPlace(station));
  const keys = Object.keys(station).filter(isHidden);
  const names = keys.map((key) => /** @type {Record<string, string>} */ (sw.settings)[key] ?? key);
  return html`${keys.length > 0 && html`<p class="advice">${sw.onlyInYaml(names.join(", "))}</p>`}
    ${["id", ...keys].map((key) => html`<${Messages} key=${key} faults=${form.faults} path=${[...path, key]} />`)}
    <${Messages} faults=${form.faults} path=${path} exact />`;
}

/**
 * @param {{ id: string, form: Form, index: number, remove: () => void,
 *           showMap?: () => void }} props
 */
export function StationForm({ id, form, index, remove, showMap }) {
  const station = form.hunt.treasures[index];
  const path = ["treasures", index];
  /** @type {Card} */
  const card = {
    ...{ id, form, station, path, showMap },
    edit: (edit) => form.change((tree) => editStation(tree, station.id, edit)),
    bind: (key, edit = (one, value) => merged(one, { [key]: value })) => ({
      ...form,
      path: [...path, key],
      write: (/** @type {Tree} */ tree, /** @type {unknown} */ value) =>
        editStation(tree, station.id, (one) => edit(one, value)),
    }),
  };
  const { bind } = card;
  const [more, setMore] = useState("supply" in station || "one_of" in station);
  // The menus list all stations, so they are rendered only when needed.
  const needsLinks = more || ["requires", "one_of"].some((key) => faultsAt(form.faults, [...path, key]).length > 0);
  return html`<div class="fields station-form">
    <${TextField} ...${bind("title")} label=${sw.title} />
    <${TextField} ...${bind("hint")} label=${sw.hint} rows=${2} />
    <${Way} ...${card} />
    <${PictureField} ...${bind("picture")} id=${id} label=${sw.picture} />
    <${NumberField} ...${bind("points")} label=${sw.points} />
    <details open=${more} onToggle=${(/** @type {any} */ event) => setMore(event.target.open)}>
      <summary>${sw.more}</summary>
      <div class="fields"><${Prize} ...${card} />${needsLinks && html`<${Links} ...${card} />`}</div>
    </details>
    <${Others} ...${card} />
    <button type="button" class="danger" onClick=${remove}>${sw.remove}</button>
  </div>`;
}
