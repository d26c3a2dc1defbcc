/** Stations from a file of places, and positions from pasted text. The node's importer reads both. */
import { html, useEffect, useRef, useState } from "../../../vendor/preact.js";
import { send } from "../../api.js";
import { Help } from "../../help.js";
import { randomId } from "../fields.js";
import { f, kindOf } from "../faults.js";
import { explain, explainRefusal } from "./faults.js";
import { pack } from "./pack.js";
import { Dialog } from "../../parts.js";
import { addStations, STATIONS_MAX } from "../stations/edits.js";
import { wordsOf } from "../../../shared/words.js";

/**
 *
 * @typedef {object} Imported
 * @property {Tree[]} treasures
 * @property {{ line: number, name?: string, description?: string }[]} places One for each treasure.
 * @property {Fault[]} errors
 * @property {number} error_count
 * @property {Fault[]} notes
 * @property {{ names: string[], lines: number, others: number }} ignored
 */

/** @type {typeof import("../words/import-en.js").default} */
const w = wordsOf("import");

const NAMES_SHOWN = 8;
const FAULTS_SHOWN = 20;

/** A new hunt has no id yet, and the administrator may name any. */
const pathOf = (/** @type {string} */ id) => `/v1/hunts/${id || "new"}/import`;

/**
 * Reads coordinates, a map link or a plus code. Rejects with an error whose message can be shown.
 *
 * @param {string} id The hunt's.
 * @param {string} text
 * @returns {Promise<{ lat: number, lon: number, note?: string }>}
 */
export async function readPosition(id, text) {
  try {
    const { value } = await send("POST", `${pathOf(id)}?position=true`, new Blob([text]));
    return { ...value.treasures[0].at, ...(value.notes[0] && { note: explain(value.notes[0]).text }) };
  } catch (error) {
    const refusal = /** @type {Refusal} */ (error);
    const fault = refusal.status === 413 ? { detail: "" } : refusal.told?.errors?.[0];
    const message = fault && (kindOf(fault) ? explain(fault).text : f.codes.invalid_position);
    throw new Error(message ?? explainRefusal(refusal), { cause: error });
  }
}

/**
 * @param {string} id
 * @param {File} file
 * @returns {Promise<Imported>} without treasures if the file has none
 */
async function importFile(id, file) {
  const { body, headers } = await pack(file);
  try {
    return (await send("POST", pathOf(id), body, headers)).value;
  } catch (error) {
    const { told } = /** @type {Refusal} */ (error);
    if (told?.errors) return /** @type {any} */ ({ treasures: [], places: [], ...told });
    throw error;
  }
}

/**
 * The importer makes ids from names, which would give the places away, so they are replaced. Its treasures do not
 * refer to each other.
 *
 * @param {Imported} imported
 * @param {{ shown: boolean, hints: boolean }} options
 * @returns {Tree[]}
 */
const stationsOf = ({ treasures, places }, options) =>
  treasures.map((treasure, at) => {
    const { name, description } = places[at];
    /** @type {Tree} */
    const station = { ...treasure, id: randomId(), ...(name && { title: name }) };
    delete station.requires;
    delete station.shown;
    if (options.shown && station.at) station.shown = true;
    if (options.hints && description) station.hint ??= description;
    return station;
  });

/** @param {{ title: string, faults: Fault[], total?: number, kind: string }} props */
function Faults({ title, faults, total = faults.length, kind }) {
  if (total === 0) return null;
  const entry = (/** @type {Fault} */ fault) => {
    const { text, translated } = explain(fault);
    const where = [fault.line && w.line(fault.line), fault.field?.replace(/^"|"$/g, "")].filter(Boolean).join(", ");
    return html`<li>${where && html`<b>${where}</b>`} <span lang=${translated ? undefined : "en"}>${text}</span></li>`;
  };
  return html`<section class="import-faults ${kind}">
    <h3>${title}</h3>
    <ul>
      ${faults.slice(0, FAULTS_SHOWN).map(entry)}
      ${total > FAULTS_SHOWN && html`<li>${w.more(total - FAULTS_SHOWN)}</li>`}
    </ul>
  </section>`;
}

/** @type {[keyof typeof w.kinds, (station: Tree) => unknown][]} */
const KINDS = [
  ["typed", (one) => one.answers && !one.choices],
  ["choices", (one) => one.choices],
  ["tips", (one) => one.tips],
  ["after", (one) => one.after],
];

/** Shows whether the columns of a quiz were read as they were meant. */
function Kinds(/** @type {{ treasures: Tree[] }} */ { treasures }) {
  const texts = KINDS.flatMap(([kind, has]) => {
    const stations = treasures.filter(has).length;
    return stations > 0 ? w.kindCount(w.kinds[kind], stations) : [];
  });
  return texts.length > 0
    ? html`<p class="import-kinds">${texts.map((text) => html`<span>${text}</span> `)}</p>`
    : null;
}

/** @param {{ imported: Imported }} props */
function Report({ imported: { treasures, places, errors, error_count, notes, ignored } }) {
  const names = places.flatMap((place) => place.name ?? []).slice(0, NAMES_SHOWN);
  const rest = names.length < places.length ? ", …" : "";
  return html`${names.length > 0 && html`<p class="quiet">${names.join(", ")}${rest}</p>`}
    <${Kinds} treasures=${treasures} />
    <${Faults}
      title=${treasures.length > 0 ? w.leftOut : w.whatToDo}
      faults=${errors}
      total=${error_count}
      kind="bad"
    />
    <${Faults} title=${w.pleaseCheck} faults=${notes} kind="" />
    ${ignored.names.length > 0 && html`<p class="quiet">${w.ignoredNames(ignored.names.join(", "))}</p>`}
    ${ignored.lines > 0 && treasures.length > 0 && html`<p class="quiet">${w.ignoredLines(ignored.lines)}</p>`}
    ${ignored.others > 0 && treasures.length > 0 && html`<p class="quiet">${w.ignoredOthers(ignored.others)}</p>`}`;
}

/** Without a hint, a question or a mark on the map, players would have nothing to go by. */
function Options(/** @type {{ imported: Imported }} */ { imported: { treasures, places } }) {
  const clues = treasures.some((one) => one.hint || one.question);
  return html`${
    treasures.some((one) => one.at) &&
    html`<label class="import-option"
      ><input type="checkbox" name="shown" defaultChecked=${!clues} />${w.showOnMap}</label
    >`
  }
  ${
    places.some((place, at) => place.description && !treasures[at].hint) &&
    html`<label class="import-option"><input type="checkbox" name="hints" />${w.useDescriptions}</label>`
  }`;
}

/**
 * Reads the file, and shows what it holds before anything is added.
 *
 * @param {{ id: string, file: File, room?: number, add: (stations: Tree[]) => void, close: () => void }} props
 */
export function ImportDialog({ id, file, room = STATIONS_MAX, add, close }) {
  const [{ imported, trouble }, set] = useState(/** @type {{ imported?: Imported, trouble?: string }} */ ({}));
  useEffect(() => {
    let current = true;
    set({});
    importFile(id, file).then(
      (value) => current && set({ imported: value }),
      (refusal) => current && set({ trouble: explainRefusal(refusal) }),
    );
    return () => (current = false);
  }, [id, file]);
  const found = imported?.treasures.length ?? 0;
  const problem = trouble ?? (found > room ? w.noRoom(room) : undefined);
  const ready = found > 0 && !problem;
  const act = async (/** @type {FormData} */ fields) =>
    imported && add(stationsOf(imported, { shown: fields.has("shown"), hints: fields.has("hints") }));
  return html`<${Dialog} title=${file.name} label=${ready ? w.addStations(found) : w.add} ...${{ ready, close, act }}>
    <p class="import-found" role="status">${imported ? w.found(found) : !trouble && w.reading}</p>
    ${problem && html`<p class="trouble" role="alert">${problem}</p>`}
    ${imported && html`<${Report} imported=${imported} />`} ${ready && html`<${Options} imported=${imported} />`}
    ${(imported || trouble) && html`<p><${Help} page="import" /></p>`}
  <//>`;
}

/**
 * The input names no file types, because iOS would then disable GPX and KML files.
 *
 * @param {{ label: string, take: (file: File) => void }} props
 */
export function ChooseFile({ label, take }) {
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  const chosen = (/** @type {any} */ { target }) => {
    if (target.files[0]) take(target.files[0]);
    // The corrected file has the same name, and must count as a change.
    target.value = "";
  };
  return html`<button type="button" onClick=${() => input.current?.click()}>${label}</button>
    <input type="file" class="import-input" hidden ref=${input} onChange=${chosen} />`;
}

/**
 * A button that appends a file's places to a draft. Files have degrees, which a flat hunt cannot use.
 *
 * @param {{ id: string, hunt: Tree, change: (edit: (hunt: Tree) => Tree) => void }} props
 */
export function AddFromFile({ id, hunt, change }) {
  const [file, setFile] = useState(/** @type {File | undefined} */ (undefined));
  if (hunt.plane === "flat") return null;
  const room = STATIONS_MAX - (hunt.treasures?.length ?? 0);
  const add = (/** @type {Tree[]} */ stations) => change((now) => addStations(now, stations));
  return html`<${ChooseFile} label=${w.addFromFile} take=${setFile} />
    ${file && html`<${ImportDialog} ...${{ id, file, room, add }} close=${() => setFile(undefined)} />`}`;
}
