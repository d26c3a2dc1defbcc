/** A place of the draft: where the organiser stands, pasted coordinates or a map link; x and y on a flat hunt. */
import { html, useState } from "../../../vendor/preact.js";
import { Field, getAt, Messages, NumberField } from "../fields.js";
import { readPosition } from "../import/import.js";
import { sw } from "./words.js";
import { locate } from "../../../shared/position.js";

/**
 * @typedef {object} Own
 * @property {string} id the hunt's
 * @property {import("../../tree.js").Path} path
 * @property {string} label
 * @property {(tree: Definition, place: unknown) => Definition} write It may be called much later, so it must
 *   not rely on an index.
 * @property {number} [radius] A position that is less accurate gets a warning.
 * @property {() => void} [showMap]
 * @typedef {Form & Own} Props
 */

/** @param {{ showMap?: () => void }} props */
const MapButton = ({ showMap }) =>
  showMap && html`<button type="button" class="to-map" onClick=${showMap}>${sw.chooseOnMap}</button>`;

/** @param {Props} props */
function GeoField({ id, hunt, change, faults, path, label, write, radius = Infinity, showMap }) {
  const at = /** @type {Api.DisplayPoint | undefined} */ (getAt(hunt, path));
  const stored = at?.lat === undefined ? "" : `${at.lat}, ${at.lon}`;
  /** Both last only while the draft has the place `of`. */
  const [typed, setTyped] = useState(/** @type {{ text: string, of: string } | undefined} */ (undefined));
  const [told, setTold] = useState({ text: "", kind: "", of: "" });
  const [locating, setLocating] = useState(false);
  const tell = (/** @type {string} */ text, kind = "quiet", of = stored) => setTold({ text, kind, of });
  /** @type {(place: { lat: number, lon: number }, text: string, kind: string) => void} */
  const save = ({ lat, lon }, text, kind) => {
    change((tree) => write(tree, { lat, lon }));
    setTyped(undefined);
    tell(text, kind, `${lat}, ${lon}`);
  };

  const read = async (/** @type {string} */ text) => {
    if (text.trim() === "" || text === stored) return setTyped(undefined);
    try {
      const place = await readPosition(id, text);
      save(place, place.note ?? "", "note");
    } catch (error) {
      tell(/** @type {Error} */ (error).message, "error");
    }
  };
  const standHere = async () => {
    if (locating) return;
    setLocating(true);
    tell(sw.locating);
    try {
      const fix = await locate(({ accuracy }) => tell(sw.improving(Math.ceil(accuracy))));
      const metres = Math.ceil(fix.accuracy);
      save(fix, metres > radius ? sw.inaccurate(metres) : sw.located(metres), metres > radius ? "error" : "quiet");
    } catch (why) {
      tell(sw.noPosition[/** @type {import("../../../shared/position.js").Failure} */ (why)], "error");
    }
    setLocating(false);
  };
  const onInput = (/** @type {EventOn & InputEvent} */ { target, inputType }) => {
    setTyped({ text: target.value, of: stored });
    if (inputType === "insertFromPaste") read(target.value);
  };
  const control = (/** @type {object} */ attributes) =>
    html`<input
        ...${attributes}
        value=${typed?.of === stored ? typed.text : stored}
        placeholder=${sw.pastePlace}
        autocomplete="off"
        spellcheck=${false}
        onFocus=${(/** @type {EventOn} */ event) => event.target.select()}
        onInput=${onInput}
        onChange=${(/** @type {EventOn} */ event) => read(event.target.value)}
      />
      <div class="place-buttons">
        <button type="button" aria-disabled=${locating} onClick=${standHere}>${sw.standingHere}</button>
        <${MapButton} showMap=${showMap} />
      </div>
      <div class="messages" role="status">
        ${told.text && told.of === stored && html`<p class=${told.kind}>${told.text}</p>`}
      </div>`;
  return html`<${Field} ...${{ faults, path, label, control }} />`;
}

/** @param {Props} props */
function FlatField({ hunt, change, faults, path, label, write, showMap }) {
  const axis = (/** @type {string} */ key) =>
    html`<${NumberField}
      ...${{ hunt, change, faults }}
      path=${[...path, key]}
      label=${key}
      signed
      write=${(/** @type {Definition} */ tree, /** @type {unknown} */ value) => {
        const place = { .../** @type {import("../../tree.js").Mapping} */ (getAt(tree, path)), [key]: value };
        if (value === undefined) delete place[key];
        return write(tree, place);
      }}
    />`;
  return html`<fieldset class="field">
    <legend>${label}</legend>
    <div class="field-pair">${axis("x")}${axis("y")}</div>
    <div class="place-buttons"><${MapButton} showMap=${showMap} /></div>
    <${Messages} ...${{ faults, path }} exact />
  </fieldset>`;
}

/** @param {Props} props */
export const PlaceField = (props) => html`<${props.hunt.plane === "flat" ? FlatField : GeoField} ...${props} />`;
