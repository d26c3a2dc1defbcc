/** The Winners card, which is the prize desk: who has won what, whose voucher this is, and what has been handed over. */
import { html, useEffect, useMemo, useState } from "../../vendor/preact.js";
import { Handovers } from "./handovers.js";
import { pagesOf } from "../lists.js";
import { Badge, Dialog, Trouble } from "../parts.js";
import { PassOn, useCanPassOn } from "./pass-on.js";
import { hasPrizes } from "./progress-rules.js";
import { Ranking } from "./ranking.js";
import { voucherCodeOf } from "./voucher-code.js";
import { moment, w as common } from "../words.js";
import { sleep } from "../../shared/cluster.js";
import { namesOf, stationTitle } from "../../shared/names.js";
import { wordsOf } from "../../shared/words.js";

/**
 * @typedef {import("./handovers.js").Handover} Handover
 * @typedef {import("../../shared/hunt-model.js").Winner & { key: string, treasure: string, title?: string, supply?: number,
 *   voucher?: string }} Listed
 * @typedef {Listed & { prize: string, label: string, searchable: string }} Win
 * @typedef {{ win: Win, text: string, kind: "twice" | "doubt" | "undo" }} Question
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
 * @param {Tree} file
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
 * @param {Tree} file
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

const whenAndWho = (/** @type {Handover} */ { time_ms, by }) => [moment(time_ms), by].filter(Boolean).join(", ");

/**
 * The button stays the same element, and is never disabled, so that it keeps the focus.
 * @param {{ id: string, win: Win, handover?: Handover, busy: boolean,
 *   press: (win: Win, shown?: Handover) => void, passOn?: () => void }} props
 */
function Row({ id, win, handover, busy, press, passOn }) {
  const passLabel = win.voided ? w.passOn : w.voidAndPassOn;
  const label = handover ? common.undo : w.handOver;
  return html`<li class=${handover ? "handed" : ""}>
    <div>
      <a href=${`#/hunt/${id}/${win.player}`}><bdi>${win.label}</bdi></a>
      ${win.voided && html`${" "}<${Badge} kind="over">${w.voided}<//>`}
      ${win.banned && html`${" "}<${Badge} kind="over">${common.banned}<//>`}
      <p><bdi>${win.prize}</bdi>${win.supply !== 1 && html` <span class="quiet">${w.place(win.place)}</span>`}</p>
      ${handover && html`<p class="receipt">${w.handed(whenAndWho(handover))}</p>`}
      ${passOn && html`<button class="plain pass-on" aria-label=${`${passLabel}: ${win.prize}, ${win.label}`} onClick=${passOn}>${passLabel}</button>`}
    </div>
    ${
      (handover || !win.voided) &&
      html`<button
        class=${handover ? "plain" : ""}
        aria-label=${`${label}: ${win.prize}, ${win.label}`}
        aria-disabled=${busy}
        onClick=${() => busy || press(win, handover)}
      >
        ${label}
      </button>`
    }
  </li>`;
}

/**
 * The actions on a row, and the question that one of them has raised.
 *
 * @param {Win[]} wins
 * @param {Handovers} handovers
 * @param {Doer} doer
 * @param {(handover?: Handover) => void} handed Called for a handover that this desk has made.
 */
function useDesk(wins, handovers, doer, handed) {
  const [busy, setBusy] = useState(/** @type {string[]} */ ([]));
  const [question, ask] = useState(/** @type {Question | undefined} */ (undefined));
  const during = async (/** @type {Win} */ win, /** @type {() => Promise<unknown>} */ act) => {
    setBusy((keys) => [...keys, win.key]);
    await act().finally(() => setBusy((keys) => keys.filter((key) => key !== win.key)));
  };
  const undo = (/** @type {Win} */ win) => during(win, () => handovers.undo(win, w.undoReason));
  const record = async (/** @type {Win} */ win) => {
    const earlier = await handovers.handOver(win, w.reason(win.prize)).catch((error) => {
      throw error.code === "full" ? new Error(`${w.full} (${error.message})`) : error;
    });
    if (earlier === undefined) {
      handed(handovers.of(win));
      doer.tell(w.isHanded(isolated(win.prize), isolated(win.label)), () => undo(win));
    } else doer.clear();
    ask(earlier && { win, kind: "twice", text: w.twiceHelp(whenAndWho(earlier)) });
    return earlier !== undefined;
  };
  /** A voided win frees its prize for the next player, even if it has left the table already. */
  const isGone = (/** @type {Win} */ { treasure, player, supply = Infinity }) => {
    const others = wins.filter((one) => one.treasure === treasure && one.player !== player && handovers.of(one));
    return new Set(others.map((one) => one.player)).size >= supply;
  };
  const handOver = async (/** @type {Win} */ win) => {
    const { voided, banned } = await handovers.check(win);
    if (voided) throw new Error(w.voidedHelp);
    const doubts = [banned && w.bannedHelp, isGone(win) && w.goneHelp].filter(Boolean);
    if (doubts.length > 0) ask({ win, kind: "doubt", text: doubts.join(" ") });
    else await record(win);
  };
  // A button does what its label says, even if `handovers` has news that is not shown yet.
  // Undoing asks first, or a double tap would undo its own handover.
  const press = (/** @type {Win} */ win, /** @type {Handover | undefined} */ shown) =>
    shown ? ask({ win, kind: "undo", text: w.undoHelp }) : during(win, () => handOver(win)).catch(doer.fail);
  const acts = {
    doubt: record,
    undo: (/** @type {Win} */ win) => undo(win).then(() => doer.tell(common.undone)),
    twice: async () => {},
  };
  const dialog =
    question &&
    html`<${Dialog}
      title=${w.questions[question.kind]}
      label=${w.answers[question.kind]}
      danger=${question.kind === "doubt"}
      close=${() => ask(undefined)}
      act=${() => acts[question.kind](question.win)}
    >
      <p class="whom">
        <b><bdi>${question.win.label}</bdi></b
        ><br /><bdi>${question.win.prize}</bdi>
      </p>
      <p class=${question.kind === "undo" ? "" : "caution"} role="alert">${question.text}</p>
    <//>`;
  return { busy, press, dialog };
}

/**
 * The answer to a voucher, unless this desk has just handed its prize over.
 * @param {{ win?: Win, handover?: Handover, checked: boolean }} props `handover` is an earlier one.
 */
function Verdict({ win, handover, checked }) {
  const warning = (/** @type {string} */ text, help = "") =>
    html`<p class="verdict caution" role="alert"><strong>${text}</strong> ${help}</p>`;
  if (handover) return warning(w.usedVoucher(whenAndWho(handover)), w.usedVoucherHelp);
  if (win) return html`<p class="verdict advice" role="status"><strong>${w.validVoucher}</strong></p>`;
  return checked
    ? warning(w.noVoucher, w.noVoucherHelp)
    : html`<p class="verdict quiet" role="status">${w.checking}</p>`;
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
  const hasVouchers = linked !== "" || file.treasures.some((/** @type {Tree} */ one) => one.voucher);
  const code = hasVouchers ? voucherCodeOf(text) : "";
  const { wins, trouble, checked, handovers } = useWinners(hunt.hunt, file, code);
  const [handedHere, setHandedHere] = useState("");
  const { busy, press, dialog } = useDesk(wins ?? [], handovers, doer, (one) => setHandedHere(one?.hlc ?? ""));
  const canPassOn = useCanPassOn();
  const [passing, passOn] = useState(/** @type {Win | undefined} */ (undefined));
  const search = (/** @type {string} */ typed) => {
    setSearch({ text: typed, scanned: false, rows: ROWS });
    setHandedHere("");
  };
  if (!hasPrizes(file) && !linked && !wins?.length) return html`<${Ranking} ...${day} />`;
  const { found, isVoucher } = lookUp(wins ?? [], text, code, scanned);
  const [win] = found;
  const handover = win && handovers.of(win);
  const isOwn = handover && (handover.hlc === handedHere || busy.includes(win.key));
  const standing = (wins ?? []).filter((one) => !one.voided);
  // Other awards are passed on from their player's page, where a busy desk cannot tap that by mistake.
  const mayPassOn = (/** @type {Win} */ { voided, banned, treasure, supply = 0 }) =>
    canPassOn && (voided ? standing.filter((one) => one.treasure === treasure).length < supply : banned);
  const matches =
    text.trim() && [w.matches(found.length), hasVouchers && !win && w.codeLength].filter(Boolean).join(" · ");
  const row = (/** @type {Win} */ one) =>
    html`<${Row}
      key=${one.key}
      id=${hunt.hunt}
      win=${one}
      handover=${handovers.of(one)}
      busy=${busy.includes(one.key)}
      press=${press}
      passOn=${mayPassOn(one) ? () => passOn(one) : undefined}
    />`;
  return html`<section class="card winners" aria-labelledby="winners-title">
    <h2 id="winners-title">${w.winners}</h2>
    <${Trouble} trouble=${trouble} />
    ${!wins && !trouble && html`<p class="quiet">${w.loading}</p>`}
    ${wins?.length === 0 && html`<p class="quiet">${w.noWinners}</p>`}
    ${
      wins !== undefined &&
      (wins.length > 0 || hasVouchers) &&
      html`<p class="tally">${w.tally(standing.filter((one) => handovers.of(one)).length, standing.length)}</p>
        <label>
          ${hasVouchers ? w.searchVoucher : w.searchLabel}
          <input
            type="search"
            autocomplete="off"
            autocorrect="off"
            spellcheck=${false}
            value=${text}
            onInput=${(/** @type {any} */ event) => search(event.target.value)}
          />
        </label>
        ${
          isVoucher
            ? !isOwn && html`<${Verdict} ...${{ win, handover, checked }} />`
            : html`<p class="quiet" role="status">${matches}</p>`
        }
        <ul role="list" class=${isVoucher ? "voucher" : ""}>
          ${found.slice(0, rows).map(row)}
        </ul>
        ${isVoucher && html`<button class="plain" onClick=${() => search("")}>${w.allWinners}</button>`}
        ${
          found.length > rows &&
          html`<p class="buttons">
            <button onClick=${() => setSearch({ text, scanned, rows: rows + ROWS })}>
              ${w.showMore(found.length - rows)}
            </button>
          </p>`
        }`
    }
    ${dialog}
    ${passing && html`<${PassOn} hunt=${hunt.hunt} treasure=${passing.treasure} player=${passing.player} doer=${doer} close=${() => passOn(undefined)} />`}
  </section>`;
}
