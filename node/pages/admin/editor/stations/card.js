/** The form of one station. */
import { html, useLayoutEffect, useRef, useState } from "../../../vendor/preact.js";
import { Choice, Toggle } from "../choice.js";
import { CheckField, faultsAt, Messages, NumberField, randomCode, TextField } from "../fields.js";
import { PictureField } from "../picture-field.js";
import { PlaceField } from "./place-field.js";
import { editStation, merged, roleOf } from "./edits.js";
import { Links } from "./links.js";
import * as places from "./places.js";
import { AnswerForm, JudgingForm } from "./question-form.js";
import { ANSWER_KEYS } from "./questions.js";
import { ScheduleForm } from "./schedule-form.js";
import { STORY_KEYS, StoryForm } from "./story-form.js";
import { qw, sw } from "./words.js";
import { tw } from "../words.js";
import { randomScanCode } from "../../tree.js";

/**
 * @typedef {object} Card
 * @property {string} id the hunt's
 * @property {Form} form
 * @property {Station} station
 * @property {import("./edits.js").Role} [role]
 * @property {import("../../tree.js").Path} path
 * @property {(edit: (station: Station) => Station) => void} edit
 * @property {<T>(key: keyof Station, edit?: (station: Station, value: T) => Station) => object} bind a field's props
 * @property {() => void} [showMap]
 */

const FORM_KEYS = "id title hint picture points at radius shown area code question answers supply requires one_of";
const PENALTY_KEYS = ["tries", "wrong_cost", "tolerance"];
const SCHEDULE_KEYS = ["window", "decay"];

/** @param {Station} station @param {string} key */
function hasField(station, key) {
  if (key === "area") return places.needsPlace(station);
  if (key === "voucher") return "supply" in station;
  if (key === "alt") return "picture" in station;
  if (key === "link" || key === "requires_any" || SCHEDULE_KEYS.includes(key)) return true;
  if (station.photo && (key === "photo" || key === "tries")) return true;
  const asks = "answers" in station && ANSWER_KEYS.some((one) => one === key);
  return FORM_KEYS.split(" ").includes(key) || asks || STORY_KEYS.includes(key);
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
  const resized = (/** @type {Station} */ one, /** @type {unknown} */ radius = "") =>
    places.withFittingArea(/** @type {Station} */ ({ ...one, radius }));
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

/**
 * The changes of how a station is found.
 *
 * @param {Card} card
 */
function useWay({ station, edit }) {
  const way = places.wayOf(station);
  /** So that arrowing through the choice loses nothing. A new place is shown, unless it has a search area. */
  const earlier = useRef(
    /** @type {Partial<Station>} */ ({
      code: randomCode(),
      match: "auto",
      shown: station.area ? undefined : true,
    }),
  ).current;
  /** @returns {Partial<Station>} */
  const remember = () =>
    Object.assign(
      earlier,
      station,
      way === "question" && places.membersOf(station, ANSWER_KEYS),
      way === "photo" && { tries: earlier.tries, photoTries: station.tries },
      places.needsPlace(station) && places.membersOf(station, ["at", "shown", "area"]),
    );
  const choose = (/** @type {places.Way} */ next) => {
    remember();
    edit((one) => places.withWay(one, next, earlier));
  };
  const needPlace = (/** @type {boolean} */ needed) => {
    const { at, radius = places.RADIUS, shown, area } = remember();
    edit((one) => (needed ? merged(one, { at, radius, shown, area: one.area ?? area }) : places.withoutPlace(one)));
  };
  return { way, choose, needPlace };
}

/** @param {Card} card */
function Scan({ station, bind }) {
  /** So that a printed card survives unticking. */
  const code = useRef("");
  code.current = station.scan ?? (code.current || randomScanCode());
  if ("supply" in station && !("scan" in station)) return null;
  return html`<${CheckField} ...${bind("scan")} on=${code.current} label=${qw.scan} help=${qw.scanHelp} />`;
}

/** @param {Card} card */
function Picture({ id, station, bind }) {
  // The description goes with its picture.
  const pictured = (/** @type {Station} */ one, /** @type {string | undefined} */ picture) =>
    merged(one, { picture, alt: picture ? one.alt : undefined });
  return html`<${PictureField} ...${bind("picture", pictured)} id=${id} label=${sw.picture} />
    ${hasField(station, "alt") && html`<${TextField} ...${bind("alt")} label=${sw.alt} help=${sw.altHelp} />`}`;
}

/**
 * Fields that most questions leave alone. It opens when one of `keys` gets an error, or `used` becomes true.
 *
 * @param {{ card: Card, title: string, keys: string[], used: boolean, children: unknown }} props
 */
function Fold({ card: { form, path }, title, keys, used, children }) {
  const wrong = keys.some((key) => faultsAt(form.faults, [...path, key]).some(({ note }) => !note));
  const [open, setOpen] = useState(used);
  useLayoutEffect(() => void ((used || wrong) && setOpen(true)), [used, wrong]);
  return html`<details open=${open} onToggle=${(/** @type {Toggle} */ event) => setOpen(event.target.open)}>
    <summary>${title}</summary>
    <div class="fields">${children}</div>
  </details>`;
}

/** @param {Card} card */
function Main(card) {
  const { form, station, path, bind, role } = card;
  const { way, choose, needPlace } = useWay(card);
  const needsPlace = places.needsPlace(station);
  const hint = html`<${TextField} ...${bind("hint")} label=${sw.hint} help=${sw.hintHelp} rows=${2} />`;
  const question = html`<${TextField} ...${bind("question")} label=${sw.question} rows=${2} />`;
  const place = html`${way !== "place" && html`<${Toggle} label=${sw.alsoPlace} checked=${needsPlace} set=${needPlace} />`}
  ${needsPlace && html`<${Place} ...${card} />`}`;
  const points =
    (role !== "start" || station.points !== 0) &&
    html`<${NumberField} ...${bind("points")} label=${sw.points} help=${role === "finish" && tw.finishHelp} />`;
  const lacking = { photo: role, question: role === "start" };
  const ways = Object.entries(sw.ways).filter(([one]) => one === way || !Object(lacking)[one]);
  const has = (/** @type {string[]} */ keys) => keys.some((key) => key in station);
  const asking = () =>
    html`${question}<${AnswerForm} ...${card} /><${Picture} ...${card} />
      <${Fold}
        card=${card}
        title=${qw.whereabouts}
        keys=${["hint", "scan", "at", "radius", "area"]}
        used=${needsPlace || has(["hint", "scan"])}
      >
        ${hint}<${Scan} ...${card} />${place}
      <//>
      <${Fold} card=${card} title=${qw.scoring} keys=${["points", "match", ...PENALTY_KEYS]} used=${has(PENALTY_KEYS)}>
        ${points}<${JudgingForm} ...${card} />
      <//>`;
  const seeking = () =>
    html`${hint}${way === "code" && html`<${Code} ...${card} />`}${station.question && question}${place}
      <${Picture} ...${card} />${points}`;
  const photographing = () =>
    html`<${Messages} faults=${form.faults} path=${[...path, "photo"]} />
      <${TextField} ...${bind("hint")} label=${qw.photoTask} help=${qw.photoTaskHelp} rows=${2} />
      ${station.question && question}${place}<${Picture} ...${card} />${points}
      <${NumberField} ...${bind("tries")} label=${qw.tries} help=${qw.photoTriesHelp} placeholder="3" />`;
  return html`<${Choice}
      legend=${sw.way}
      value=${way}
      options=${Object.fromEntries(ways)}
      disabled=${"supply" in station && way !== "photo" ? ["photo"] : []}
      choose=${choose}
    />
    ${way === "question" && asking()}${way === "photo" && photographing()}
    ${(way === "place" || way === "code") && seeking()}`;
}

/** @param {Card} card */
function Prize({ form, station, edit, bind }) {
  const set = (/** @type {boolean} */ on) => edit((one) => places.withPrize(one, on));
  const obstacle = station.one_of
    ? sw.prizeInGroup
    : station.choices
      ? qw.prizeWithChoices
      : station.photo
        ? qw.prizeWithPhoto
        : station.scan && qw.prizeWithScan;
  return html`<${Toggle}
      label=${sw.prize}
      help=${obstacle || (form.hunt.route ? sw.prizeOffRoute : sw.prizeHelp)}
      checked=${"supply" in station}
      disabled=${Boolean(obstacle) && !("supply" in station)}
      set=${set}
    />
    ${
      "supply" in station &&
      html`<${NumberField} ...${bind("supply", (one, supply = "") => ({ ...one, supply }))} label=${sw.supply} />`
    }
    ${hasField(station, "voucher") && html`<${CheckField} ...${bind("voucher")} label=${qw.voucher} help=${qw.voucherHelp} />`}`;
}

/**
 * Says which settings the form does not show, and shows their faults.
 *
 * @param {Card} card
 */
function Others({ form, station, path }) {
  const keys = Object.keys(station).filter((key) => !hasField(station, key));
  const names = keys.map((key) => /** @type {Record<string, string>} */ (sw.settings)[key] ?? key);
  return html`${keys.length > 0 && html`<p class="advice">${sw.onlyInYaml(names.join(", "))}</p>`}
    ${["id", ...keys].map((key) => html`<${Messages} key=${key} faults=${form.faults} path=${[...path, key]} />`)}
    <${Messages} faults=${form.faults} path=${path} exact />`;
}

/**
 * @param {{ id: string, form: Form, index: number, remove: () => void, duplicate?: () => void,
 *           showMap?: () => void }} props
 */
export function StationForm({ id, form, index, remove, duplicate, showMap }) {
  const station = form.hunt.treasures[index];
  const path = ["treasures", index];
  const role = roleOf(form.hunt, station.id);
  /** @type {Card} */
  const card = {
    ...{ id, form, station, role, path, showMap },
    edit: (edit) => form.change((tree) => editStation(tree, station.id, edit)),
    bind: (key, edit = (one, value) => merged(one, { [key]: value })) => ({
      ...form,
      path: [...path, key],
      write: (/** @type {Definition} */ tree, /** @type {never} */ value) =>
        editStation(tree, station.id, (one) => edit(one, value)),
    }),
  };
  const { bind } = card;
  const isTimed = SCHEDULE_KEYS.some((key) => key in station);
  const [more, setMore] = useState(isTimed || ["supply", "one_of", "requires_any"].some((key) => key in station));
  // The menus list all stations, so they are rendered only when needed.
  const needsLinks =
    more || ["requires", "requires_any", "one_of"].some((key) => faultsAt(form.faults, [...path, key]).length > 0);
  const schedule = html`<${Fold} card=${card} title=${tw.schedule} keys=${SCHEDULE_KEYS} used=${isTimed}>
    <${ScheduleForm} ...${card} />
  <//>`;
  return html`<div class="fields station-form">
    ${role && html`<p class="advice">${tw.roleHelps[role]}</p>`}
    <${TextField} ...${bind("title")} label=${sw.title} />
    <${Main} ...${card} />
    <${StoryForm} ...${card} />
    <details open=${more} onToggle=${(/** @type {Toggle} */ event) => setMore(event.target.open)}>
      <summary>${role ? tw.moreOfRole : tw.more}</summary>
      <div class="fields">
        ${schedule}${(!role || "supply" in station) && html`<${Prize} ...${card} />`}
        ${needsLinks && html`<${Links} ...${card} />`}
      </div>
    </details>
    <${Others} ...${card} />
    <div class="buttons">
      ${!role && html`<button type="button" disabled=${!duplicate} onClick=${duplicate}>${sw.duplicate}</button>`}
      <button type="button" class="danger" onClick=${remove}>${sw.remove}</button>
    </div>
  </div>`;
}
