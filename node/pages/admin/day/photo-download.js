/** The card that downloads a hunt's photos as zip files. They are built in the browser, one at a time. */
import { html, useEffect, useRef, useState } from "../../vendor/preact.js";
import { Trouble as ErrorMessage } from "../parts.js";
import { fetchPhoto, newLanes, readPhotos } from "./photo-requests.js";
import { MISSING_FILE, partsOf, sortPhotos, withNames } from "./photo-rules.js";
import { photoWords as w } from "./photo-words.js";
import { SavedFile } from "./saved-file.js";
import { w as admin } from "../words.js";
import { zipEntry, zipFile } from "./zip.js";

/**
 * @typedef {import("./photo-rules.js").FiledPhoto} FiledPhoto
 * @typedef {{ blob: Blob, missing: string[] }} Built
 * @typedef {{ parts?: FiledPhoto[][], at: number, share?: number, built?: Built, trouble?: Error }} State
 */

/** Further missing photos are named only in the zip file. */
const MISSING_SHOWN = 5;

/**
 * @param {string} hunt
 * @param {FiledPhoto[]} photos
 * @param {AbortSignal} signal
 * @param {(share: number) => void} progress
 * @returns {Promise<Built>}
 */
async function buildPart(hunt, photos, signal, progress) {
  const inTurn = newLanes();
  let done = 0;
  const read = async (/** @type {FiledPhoto} */ { id, path, time_ms }) => {
    const bytes = await (await fetchPhoto(hunt, id, signal))?.arrayBuffer();
    signal.throwIfAborted();
    progress(++done / photos.length);
    return bytes ? [zipEntry(path, new Uint8Array(bytes), new Date(time_ms))] : [];
  };
  const entries = await Promise.all(photos.map((one) => inTurn(() => read(one))));
  const missing = photos.filter((_, at) => entries[at].length === 0).map((one) => one.path);
  if (missing.length > 0)
    entries.push([zipEntry(MISSING_FILE, [w.missingList, ...missing, ""].join("\r\n"), new Date())]);
  return { blob: zipFile(entries.flat()), missing };
}

/** @param {{ missing: string[] }} props */
const Missing = ({ missing }) =>
  missing.length > 0 &&
  html`<p class="caution">
    ${w.missingInZip(missing.length, MISSING_FILE)}
    ${missing.slice(0, MISSING_SHOWN).map((path) => html`<br /><bdi>${path}</bdi>`)}
  </p>`;

/** @param {Pick<Day, "hunt" | "file">} day */
export function PhotoDownload({ hunt: { hunt: id }, file }) {
  const [{ parts, at, share, built, trouble }, set] = useState(/** @type {State} */ ({ at: 0 }));
  const reading = useRef(new AbortController());
  useEffect(() => () => reading.current.abort(), []);
  const count = parts?.length ?? 0;
  const busy = share !== undefined;
  const next = built ? (at + 1) % count : at;
  const prepare = async () => {
    if (busy) return;
    const { signal } = (reading.current = new AbortController());
    // All parts follow one listing, so that a new photo cannot push another into a part that has been saved already.
    const step = { parts, at: next };
    set({ ...step, share: 0 });
    try {
      if (next === 0 || !step.parts) {
        const { photos } = await readPhotos(id, { signal });
        step.parts = partsOf(sortPhotos(withNames(photos, file), file, "station"), admin.banned);
        if (photos.length === 0) throw new Error(w.none);
      }
      set({ ...step, built: await buildPart(id, step.parts[next], signal, (done) => set({ ...step, share: done })) });
    } catch (error) {
      reading.current.abort();
      set({ ...step, trouble: /** @type {Error} */ (error) });
    }
  };
  const name = count > 1 ? `${id}-photos-${at + 1}.zip` : `${id}-photos.zip`;
  const label = next > 0 ? w.savePart(next + 1, count) : w.save;
  return html`<section class="card export" aria-labelledby="photo-download">
    <h2 id="photo-download">${w.download}</h2>
    <p>${w.downloadHelp}</p>
    <p class="buttons"><button aria-disabled=${busy} onClick=${prepare}>${label}</button></p>
    <div role="status">
      ${busy && html`<p>${w.preparing}</p>`}
      ${
        built &&
        html`<p>${w.prepared((parts?.[at].length ?? 0) - built.missing.length)}</p>
          <p><${SavedFile} blob=${built.blob} name=${name} /></p>
          <${Missing} missing=${built.missing} />`
      }
    </div>
    ${busy && html`<progress value=${share} aria-label=${w.preparing}></progress>`}
    <${ErrorMessage} trouble=${trouble} />
  </section>`;
}
