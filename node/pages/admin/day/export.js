/** The Export card: the hunt's results as a workbook and as CSV files, built in the browser. */
import { html, useEffect, useMemo, useRef, useState } from "../../vendor/preact.js";
import { csvFile, readResults } from "./csv.js";
import { readWrongAnswers } from "./grants.js";
import { Handovers } from "./handovers.js";
import { Trouble } from "../parts.js";
import { useHasPhotos } from "./photo-warning.js";
import { photoWords } from "./photo-words.js";
import { clock } from "../words.js";
import { WORKBOOK_ROWS_MAX, sheetsOf } from "./workbook.js";
import { xlsxFile } from "./xlsx.js";
import { count, wordsOf } from "../../shared/words.js";

/** @typedef {{ tables: import("./csv.js").Table[], final: boolean, workbook?: Blob, time: number }} Results */

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

/** Spreadsheets that write a decimal comma expect semicolons between cells. */
const usualSeparator = () => (count(0.5).includes(",") ? ";" : ",");

/**
 * @param {Pick<Day, "hunt" | "file">} day
 * @param {AbortSignal} signal
 * @param {(share: number) => void} progress
 * @returns {Promise<Results>}
 */
async function prepareFiles({ hunt: { hunt: id }, file }, signal, progress) {
  const time = Date.now();
  const { tables, final, lists } = await readResults(id, signal, progress);
  if (!lists) return { tables, final, time };
  const handovers = new Handovers(id);
  if (lists.wins.length > 0) await handovers.catchUp(signal);
  const wrong = await readWrongAnswers(id, { max: WORKBOOK_ROWS_MAX, signal });
  const workbook = xlsxFile(sheetsOf(lists, { file, wrong, handoverOf: (win) => handovers.of(win) }));
  return { tables, final, time, workbook };
}

/** @param {{ id: string, workbook: Blob }} props */
function Workbook({ id, workbook }) {
  const url = useMemo(() => URL.createObjectURL(workbook), [workbook]);
  useEffect(() => () => URL.revokeObjectURL(url), [url]);
  return html`<a class="button main" href=${url} download=${`${id}.xlsx`}>${w.downloadWorkbook}</a>`;
}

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

/** @param {Day} day */
export function Export(day) {
  const id = day.hunt.hunt;
  const [state, set] = useState(/** @type {{ share?: number, results?: Results, trouble?: Error }} */ ({}));
  const { share, results, trouble } = state;
  const hasPhotos = useHasPhotos(day.file);
  const busy = share !== undefined;
  const reading = useRef(new AbortController());
  useEffect(() => () => reading.current.abort(), []);
  const prepare = async () => {
    if (busy) return;
    set({ share: 0 });
    try {
      set({ results: await prepareFiles(day, reading.current.signal, (done) => set({ share: done })) });
    } catch (error) {
      set({ trouble: /** @type {Error} */ (error) });
    }
  };
  return html`<section class="card export" aria-labelledby="export-title">
    <h2 id="export-title">${w.export}</h2>
    <p>${w.exportHelp} ${hasPhotos && html`<a href=${`#/hunt/${id}/photos`}>${photoWords.notExported}</a>`}</p>
    <p class="buttons">
      ${results?.workbook && html`<${Workbook} id=${id} workbook=${results.workbook} />`}
      <button key="prepare" class=${results ? "" : "main"} aria-disabled=${busy} onClick=${prepare}>
        ${results ? w.prepareAgain : w.prepare}
      </button>
    </p>
    <div role="status">
      ${busy && html`<p>${w.preparing}</p>`}
      ${results?.final && html`<p class="advice">${w.filesFinal(clock(results.time))}</p>`}
      ${results && !results.workbook && html`<p class="advice">${w.noWorkbook(WORKBOOK_ROWS_MAX)}</p>`}
      ${results?.final === false && html`<p class="caution">${w.filesNotFinal(clock(results.time))}</p>`}
    </div>
    ${busy && html`<progress value=${share} aria-label=${w.preparing}></progress>`}
    <${Trouble} trouble=${trouble} />
    ${
      results &&
      html`<details open=${!results.workbook}>
        <summary>${w.forAudits}</summary>
        <p>${w.forAuditsHelp}</p>
        <${Files} id=${id} results=${results} />
      </details>`
    }
  </section>`;
}
