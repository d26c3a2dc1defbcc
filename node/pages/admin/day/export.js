/** The Export card: the hunt's results as a workbook and as CSV files, built in the browser. */
import { html, useEffect, useMemo, useRef, useState } from "../../vendor/preact.js";
import { csvFile, readResults } from "./csv.js";
import { readWrongAnswers } from "./grants.js";
import { Handovers } from "./handovers.js";
import { Trouble as ErrorMessage } from "../parts.js";
import { useHasPhotos } from "./photo-warning.js";
import { photoWords } from "./photo-words.js";
import { readRanked } from "./roster.js";
import { SavedFile } from "./saved-file.js";
import { clock } from "../words.js";
import { WORKBOOK_ROWS_MAX, sheetsOf } from "./workbook.js";
import { xlsxFile } from "./xlsx.js";
import { count, wordsOf } from "../../shared/words.js";

/**
 * @typedef {{ tables: import("./csv.js").Table[], final: boolean, workbook?: Blob, time: number }} Results
 * @typedef {{ share?: number, results?: Results, saves?: boolean, trouble?: Error }} State `saves` the workbook.
 */

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

/** Spreadsheets that write a decimal comma expect semicolons between cells. */
const usualSeparator = () => (count(0.5).includes(",") ? ";" : ",");

/**
 * @param {Pick<Day, "hunt" | "board">} day
 * @param {AbortSignal} signal
 * @param {(share: number) => void} progress
 * @returns {Promise<Results>}
 */
async function prepareFiles({ hunt, board }, signal, progress) {
  const id = hunt.hunt;
  const time = Date.now();
  const { tables, final, file, lists } = await readResults(id, signal, progress);
  if (!lists) return { tables, final, time };
  const handovers = new Handovers(id);
  await handovers.catchUp(signal);
  const wrong = await readWrongAnswers(id, { max: WORKBOOK_ROWS_MAX, signal });
  const adjustments = [...handovers.sums.values()];
  const listed = await readRanked({ hunt, board });
  const workbook = xlsxFile(
    sheetsOf(lists, { file, wrong, adjustments, listed, handoverOf: (win) => handovers.of(win) }),
  );
  return { tables, final, time, workbook };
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
      <select value=${separator} onChange=${(/** @type {EventOn} */ event) => setSeparator(event.target.value)}>
        <option value=",">${w.comma}</option>
        <option value=";">${w.semicolon}</option>
      </select>
    </label>
    <p class="quiet">${w.separatorHelp}</p>`;
}

/** @param {Day} day */
export function Export(day) {
  const id = day.hunt.hunt;
  const [{ share, results, saves, trouble }, set] = useState(/** @type {State} */ ({}));
  const [isOpen, setOpen] = useState(false);
  const hasPhotos = useHasPhotos(day.file);
  const busy = share !== undefined;
  const reading = useRef(new AbortController());
  useEffect(() => () => reading.current.abort(), []);
  const prepare = async (/** @type {boolean} */ saves) => {
    if (busy) return;
    set({ share: 0 });
    try {
      const results = await prepareFiles(day, reading.current.signal, (done) => set({ share: done }));
      set({ results, saves });
      if (!results.workbook) setOpen(true);
    } catch (error) {
      set({ trouble: /** @type {Error} */ (error) });
    }
  };
  const toggle = (/** @type {{ target: HTMLDetailsElement }} */ { target }) => {
    setOpen(target.open);
    if (target.open && !results) void prepare(false);
  };
  return html`<section class="card export" aria-labelledby="export-title">
    <h2 id="export-title">${w.export}</h2>
    <p>${w.exportHelp} ${hasPhotos && html`<a href=${`#/hunt/${id}/photos`}>${photoWords.notExported}</a>`}</p>
    <p class="buttons">
      <button class="main" aria-disabled=${busy} onClick=${() => prepare(true)}>${w.downloadWorkbook}</button>
    </p>
    <div role="status">
      ${busy && html`<p>${w.preparing}</p>`}
      ${saves && results?.workbook && html`<p><${SavedFile} blob=${results.workbook} name=${`${id}.xlsx`} /></p>`}
      ${results?.final && html`<p class="advice">${w.filesFinal(clock(results.time))}</p>`}
      ${results && !results.workbook && html`<p class="advice">${w.noWorkbook(WORKBOOK_ROWS_MAX)}</p>`}
      ${results?.final === false && html`<p class="caution">${w.filesNotFinal(clock(results.time))}</p>`}
    </div>
    ${busy && html`<progress value=${share} aria-label=${w.preparing}></progress>`}
    <${ErrorMessage} trouble=${trouble} />
    <details open=${isOpen} onToggle=${toggle}>
      <summary>${w.forAudits}</summary>
      <p>${w.forAuditsHelp}</p>
      ${results && html`<${Files} id=${id} results=${results} />`}
    </details>
  </section>`;
}
