/** The Export card: the hunt's results as CSV files, built in the browser. */
import { html, useEffect, useMemo, useRef, useState } from "../../vendor/preact.js";
import { csvFile, readResults } from "./csv.js";
import { Trouble } from "../parts.js";
import { clock } from "../words.js";
import { count, wordsOf } from "../../shared/words.js";

/** @typedef {import("./csv.js").Results & { time: number }} Results */

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

/** Spreadsheets that write a decimal comma expect semicolons between cells. */
const usualSeparator = () => (count(0.5).includes(",") ? ";" : ",");

/** @param {{ id: string, results: Results }} props */
function Files({ id, results }) {
  const [separator, setSeparator] = useState(usualSeparator);
  const urls = useMemo(
    () => results.tables.map((table) => URL.createObjectURL(csvFile(table, separator))),
    [results, separator],
  );
  useEffect(() => () => urls.forEach((url) => URL.revokeObjectURL(url)), [urls]);
  return html`<ul class="export-files" role="list">
      ${results.tables.map(
        ({ name, rows }, at) =>
          html`<li key=${name}>
            <a class="button" href=${urls[at]} download=${`${id}-${name}.csv`}>
              <span>${w.download[name]}</span> <small>${w.rows(rows.length)}</small>
            </a>
          </li>`,
      )}
    </ul>
    <label class="export-separator">
      ${w.separator}
      <select value=${separator} onChange=${(/** @type {any} */ event) => setSeparator(event.target.value)}>
        <option value=",">${w.comma}</option>
        <option value=";">${w.semicolon}</option>
      </select>
    </label>
    <p class="quiet">${w.separatorHelp}</p>`;
}

/** @param {{ hunt: import("../../shared/hunt-model.js").Hunt }} props */
export function Export({ hunt }) {
  const [state, set] = useState(/** @type {{ share?: number, results?: Results, trouble?: Error }} */ ({}));
  const { share, results, trouble } = state;
  const busy = share !== undefined;
  const reading = useRef(new AbortController());
  useEffect(() => () => reading.current.abort(), []);
  const prepare = async () => {
    if (busy) return;
    set({ share: 0 });
    try {
      const time = Date.now();
      const read = await readResults(hunt.hunt, reading.current.signal, (done) => set({ share: done }));
      set({ results: { ...read, time } });
    } catch (error) {
      set({ trouble: /** @type {Error} */ (error) });
    }
  };
  return html`<section class="card export" aria-labelledby="export-title">
    <h2 id="export-title">${w.export}</h2>
    <p>${w.exportHelp}</p>
    <p class="buttons">
      <button class=${results ? "" : "main"} aria-disabled=${busy} onClick=${prepare}>
        ${results ? w.prepareAgain : w.prepare}
      </button>
    </p>
    <div role="status">
      ${busy && html`<p>${w.preparing}</p>`}
      ${results?.final && html`<p class="advice">${w.filesFinal(clock(results.time))}</p>`}
      ${results?.final === false && html`<p class="caution">${w.filesNotFinal(clock(results.time))}</p>`}
    </div>
    ${busy && html`<progress value=${share} aria-label=${w.preparing}></progress>`}
    <${Trouble} trouble=${trouble} />
    ${results && html`<${Files} id=${hunt.hunt} results=${results} />`}
  </section>`;
}
