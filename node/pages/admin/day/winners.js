/** The Winners card, which is the prize desk: who has won what, whose voucher this is, and what has been handed over. */
import { html, useEffect, useMemo, useState } from "../../vendor/preact.js";
import { DeskLink } from "./desk-link.js";
import { HandOverButton, useHanding, whenAndWho } from "./handing.js";
import { Handovers } from "./handovers.js";
import { pagesOf } from "../lists.js";
import { Badge, Trouble as ErrorMessage } from "../parts.js";
import { Give } from "./pass-on.js";
import { Void } from "./player.js";
import { hasPrizes } from "./progress-rules.js";
import { titlesOf } from "../publish.js";
import { Ranking } from "./ranking.js";
import { Voucher } from "./voucher.js";
import { voucherCodeOf } from "./voucher-code.js";
import { w as common } from "../words.js";
import { sleep } from "../../shared/cluster.js";
import { namesOf, stationTitle } from "../../shared/names.js";
import { wordsOf } from "../../shared/words.js";

/**
 * @typedef {Api.Winner & { key: string, treasure: string, title?: string, supply?: number }} Listed
 * @typedef {Listed & { prize: string, label: string, searchable: string }} Win
 */

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

const POLL_MS = 2500;
/** Rows that are shown at first, and added by "Show more". */
const ROWS = 50;

/** For searching: without case and accents. */
const fold = (/** @type {string} */ text) => text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();

/** Keeps a right-to-left name from reordering the sentence around it. */
const isolated = (/** @type {string} */ text) => `\u2068${text}\u2069`;

/**
 * @param {string} id The hunt's.
 * @param {AbortSignal} signal
 * @returns {Promise<{ wins: Listed[], pages: number }>}
 */
async function readWins(id, signal) {
  const wins = [];
  let pages = 0;
  for await (const page of pagesOf(`/v1/hunts/${id}/awards`, signal)) {
    pages++;
    for (const { treasure, title, supply, winners } of page.awards)
      for (const one of winners) wins.push({ ...one, key: `${treasure} ${one.place}`, treasure, title, supply });
  }
  return { wins, pages };
}

/**
 * @param {Listed[]} wins
 * @param {Definition} file
 * @returns {Win[]}
 */
function withLabels(wins, file) {
  const labels = namesOf(wins);
  return wins.map((win, at) => {
    const prize = stationTitle(win.treasure, win.title, file);
    return { ...win, prize, label: labels[at], searchable: fold(`${labels[at]} ${prize}`) };
  });
}

/**
 * Keeps the winners and their handovers up to date while the page is visible. A list of N pages is read again every N
 * rounds, so a round costs two requests on average, whatever the number of winners.
 *
 * @param {string} id The hunt's.
 * @param {Definition} file
 * @param {string} code A new one is looked up at once. `checked` says that the list was read after it was entered.
 */
function useWinners(id, file, code) {
  const handovers = useMemo(() => new Handovers(id), [id]);
  const [state, set] = useState(/** @type {{ wins?: Listed[], code?: string, trouble?: Error }} */ ({}));
  useEffect(() => {
    const stop = new AbortController();
    const follow = async () => {
      /** @type {Listed[] | undefined} */
      let wins;
      for (let due = 0; !stop.signal.aborted; await sleep(POLL_MS)) {
        if (document.hidden) continue;
        try {
          // First, so that no prize is ever listed without its handover.
          await handovers.catchUp(stop.signal);
          if (--due <= 0) ({ wins, pages: due } = await readWins(id, stop.signal));
          if (!stop.signal.aborted) set({ wins, code });
        } catch (error) {
          if (!stop.signal.aborted) set((before) => ({ ...before, trouble: /** @type {Error} */ (error) }));
        }
      }
    };
    void follow();
    return () => stop.abort();
  }, [handovers, code]);
  const wins = useMemo(() => state.wins && withLabels(state.wins, file), [state.wins, file]);
  return { wins, trouble: state.trouble, checked: state.code === code, handovers };
}

/** @param {{ id: string, win: Win, handing: import("./handing.js").Handing, askToVoid: () => void }} props */
function Row({ id, win, handing: { handovers, isBusy, press }, askToVoid }) {
  const handover = handovers.of(win);
  return html`<li class=${handover ? "handed" : ""}>
    <div>
      <a href=${`#/hunt/${id}/${win.player}`}><bdi>${win.label}</bdi></a>
      ${win.voided && html`${" "}<${Badge} kind="over">${w.voided}<//>`}
      ${win.banned && html`${" "}<${Badge} kind="over">${common.banned}<//>`}
      <p><bdi>${win.prize}</bdi>${win.supply !== 1 && html` <span class="quiet">${w.place(win.place)}</span>`}</p>
      ${handover && html`<p class="receipt">${w.handed(whenAndWho(handover))}</p>`}
      ${!win.voided && html`<button class="plain void" aria-label=${`${common.void}: ${win.prize}, ${win.label}`} onClick=${askToVoid}>${common.void}…</button>`}
    </div>
    ${(handover || !win.voided) && html`<${HandOverButton} ...${{ win, handover, press }} disabled=${isBusy(win)} />`}
  </li>`;
}

/**
 * The prizes that have a free unit. Those that have never had a void are folded: during play, that is most of them.
 *
 * @param {{ file: Definition, wins: Win[], askToGive: (treasure: string) => void }} props
 */
function FreeUnits({ file, wins, askToGive }) {
  const returned = new Set(wins.filter((one) => one.voided).map((one) => one.treasure));
  /** @type {Map<string, number>} */
  const free = new Map(file.treasures.map((one) => [one.id, one.supply ?? 0]));
  for (const { treasure, voided } of wins) if (!voided) free.set(treasure, (free.get(treasure) ?? 0) - 1);
  const row = (/** @type {[string, number]} */ [id, units]) => {
    const title = stationTitle(id, undefined, file);
    return html`<li key=${id}>
      <div>
        <b><bdi>${title}</bdi></b>
        <p class="quiet">${w.gift.free(units)}</p>
      </div>
      <button aria-label=${`${w.gift.giveTo} ${title}`} onClick=${() => askToGive(id)}>${w.gift.giveTo}</button>
    </li>`;
  };
  const [voided, unclaimed] = [true, false].map((wanted) =>
    [...free].filter(([id, units]) => units > 0 && returned.has(id) === wanted).map(row),
  );
  return html`${
    voided.length > 0 &&
    html`<ul class="free-units" role="list">
      ${voided}
    </ul>`
  }
  ${
    unclaimed.length > 0 &&
    html`<details class="free-units">
      <summary>${w.gift.unclaimed(unclaimed.length)}</summary>
      <ul role="list">
        ${unclaimed}
      </ul>
    </details>`
  }`;
}

/**
 * The wins that a text finds, and whether it is taken for a voucher: eight letters may also be a name.
 *
 * @param {Win[]} wins
 * @param {string} text
 * @param {string} code In the text.
 * @param {boolean} scanned
 */
function lookUp(wins, text, code, scanned) {
  const owned = wins.filter((win) => code && win.voucher === code);
  if (owned.length > 0 || scanned) return { found: owned, isVoucher: true };
  const words = fold(text).split(/\s+/).filter(Boolean);
  const found = wins.filter((win) =>
    words.every((word) => win.searchable.includes(word) || (word.length >= 4 && win.player.startsWith(word))),
  );
  return { found, isVoucher: code !== "" && found.length === 0 };
}

/** @param {Day & { code?: string }} props `code` is that of a voucher's link. */
export function Winners({ code: linked = "", ...day }) {
  const { hunt, file, doer } = day;
  const [{ text, scanned, rows }, setSearch] = useState({ text: linked, scanned: linked !== "", rows: ROWS });
  const hasVouchers = linked !== "" || file.treasures.some((one) => one.voucher);
  const code = hasVouchers ? voucherCodeOf(text) : "";
  const { wins, trouble, checked, handovers } = useWinners(hunt.hunt, file, code);
  const { found, isVoucher } = lookUp(wins ?? [], text, code, scanned);
  const handing = useHanding(handovers, doer, wins, ({ prize, label }) => {
    if (!isVoucher) doer.tell(w.isHanded(isolated(prize), isolated(label)));
  });
  const [voiding, askToVoid] = useState(/** @type {Win | undefined} */ (undefined));
  const [giving, askToGive] = useState("");
  const search = (/** @type {string} */ typed) => {
    setSearch({ text: typed, scanned: false, rows: ROWS });
    doer.clear();
  };
  if (!hasPrizes(file) && !linked && !wins?.length) return html`<${Ranking} ...${day} />`;
  const [win] = found;
  const href = win && `#/hunt/${hunt.hunt}/${win.player}`;
  const standing = (wins ?? []).filter((one) => !one.voided);
  const matches =
    text.trim() && [w.matches(found.length), hasVouchers && !win && w.codeLength].filter(Boolean).join(" · ");
  const row = (/** @type {Win} */ one) =>
    html`<${Row} key=${one.key} id=${hunt.hunt} win=${one} handing=${handing} askToVoid=${() => askToVoid(one)} />`;
  const dialog = { hunt: hunt.hunt, again: day.again, doer };
  return html`<section class="card winners" aria-labelledby="winners-title">
    <header>
      <h2 id="winners-title">${w.winners}</h2>
      ${hasVouchers && html`<${DeskLink} id=${hunt.hunt} doer=${doer} />`}
    </header>
    <${ErrorMessage} trouble=${trouble} />
    ${!wins && !trouble && html`<p class="quiet">${w.loading}</p>`}
    ${wins?.length === 0 && html`<p class="quiet">${w.noWinners}</p>`}
    ${wins && !text && html`<${FreeUnits} ...${{ file, wins, askToGive }} />`}
    ${wins?.length ? html`<p class="tally">${w.tally(standing.filter((one) => handovers.of(one)).length, standing.length)}</p>` : null}
    ${
      (Boolean(wins?.length) || hasVouchers) &&
      html`<label>
          ${hasVouchers ? w.searchVoucher : w.searchLabel}
          <input
            type="search"
            autocomplete="off"
            autocorrect="off"
            spellcheck=${false}
            value=${text}
            onInput=${(/** @type {EventOn} */ event) => search(event.target.value)}
          />
        </label>
        ${
          isVoucher
            ? html`<${Voucher} ...${{ code, win, href, handing }} missing=${checked} lookupTrouble=${trouble} />
                <button class="plain" onClick=${() => search("")}>${w.allWinners}</button>`
            : html`<p class="quiet" role="status">${matches}</p>
                <ul role="list">
                  ${found.slice(0, rows).map(row)}
                </ul>`
        }
        ${
          found.length > rows &&
          html`<p class="buttons">
            <button onClick=${() => setSearch({ text, scanned, rows: rows + ROWS })}>
              ${w.showMore(found.length - rows)}
            </button>
          </p>`
        }`
    }
    ${handing.dialog}
    ${voiding && html`<${Void} ...${dialog} treasure=${voiding.treasure} player=${{ player: voiding.player, name: voiding.label, titles: titlesOf(file), file }} close=${() => askToVoid(undefined)} />`}
    ${giving && html`<${Give} ...${dialog} treasure=${giving} close=${() => askToGive("")} />`}
  </section>`;
}
