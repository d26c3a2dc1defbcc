/** The Winners card: who has won which prize, and whether it has been handed over. */
import { html, useEffect, useMemo, useState } from "../../vendor/preact.js";
import { Handovers } from "./handovers.js";
import { pagesOf } from "../lists.js";
import { Badge, Dialog, Trouble } from "../parts.js";
import { moment, w as common } from "../words.js";
import { sleep } from "../../shared/cluster.js";
import { namesOf, titleOf } from "../../shared/names.js";
import { wordsOf } from "../../shared/words.js";

/**
 * @typedef {import("./handovers.js").Handover} Handover
 * @typedef {import("../../shared/hunt-model.js").Winner & { key: string, treasure: string, prize: string, supply?: number,
 *   label: string, searchable: string }} Win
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
 * @returns {Promise<{ wins: Win[], pages: number }>}
 */
async function readWins(id, signal) {
  const wins = [];
  let pages = 0;
  for await (const page of pagesOf(`/v1/hunts/${id}/awards`, signal)) {
    pages++;
    for (const { treasure, title, supply, winners } of page.awards) {
      const prize = title || titleOf(treasure);
      for (const one of winners) wins.push({ ...one, key: `${treasure} ${one.place}`, treasure, prize, supply });
    }
  }
  const labels = namesOf(wins);
  return {
    wins: wins.map((win, at) => ({ ...win, label: labels[at], searchable: fold(`${labels[at]} ${win.prize}`) })),
    pages,
  };
}

/**
 * Keeps the winners and their handovers up to date while the page is visible. A list of N pages is read again every N
 * rounds, so a round costs two requests on average, whatever the number of winners.
 *
 * @param {string} id The hunt's.
 */
function useWinners(id) {
  const handovers = useMemo(() => new Handovers(id), [id]);
  const [state, set] = useState(/** @type {{ wins?: Win[], trouble?: Error }} */ ({}));
  useEffect(() => {
    const stop = new AbortController();
    const follow = async () => {
      /** @type {Win[] | undefined} */
      let wins;
      for (let due = 0; !stop.signal.aborted; await sleep(POLL_MS)) {
        if (document.hidden) continue;
        try {
          // First, so that no prize is ever listed without its handover.
          await handovers.catchUp(stop.signal);
          if (--due <= 0) ({ wins, pages: due } = await readWins(id, stop.signal));
          set({ wins });
        } catch (error) {
          if (!stop.signal.aborted) set({ wins, trouble: /** @type {Error} */ (error) });
        }
      }
    };
    set({});
    void follow();
    return () => stop.abort();
  }, [handovers]);
  return { ...state, handovers };
}

const whenAndWho = (/** @type {Handover} */ { time_ms, by }) => [moment(time_ms), by].filter(Boolean).join(", ");

/**
 * The button stays the same element, and is never disabled, so that it keeps the focus.
 * @param {{ id: string, win: Win, handover?: Handover, busy: boolean,
 *   press: (win: Win, shown?: Handover) => void }} props
 */
function Row({ id, win, handover, busy, press }) {
  const label = handover ? common.undo : w.handOver;
  return html`<li class=${handover ? "handed" : ""}>
    <div>
      <a href=${`#/hunt/${id}/${win.player}`}><bdi>${win.label}</bdi></a>
      ${win.voided && html`${" "}<${Badge} kind="over">${w.voided}<//>`}
      ${win.banned && html`${" "}<${Badge} kind="over">${common.banned}<//>`}
      <p><bdi>${win.prize}</bdi>${win.supply !== 1 && html` <span class="quiet">${w.place(win.place)}</span>`}</p>
      ${handover && html`<p class="receipt">${w.handed(whenAndWho(handover))}</p>`}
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
 */
function useDesk(wins, handovers, doer) {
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
    if (earlier === undefined) doer.tell(w.isHanded(isolated(win.prize), isolated(win.label)), () => undo(win));
    else doer.clear();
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

/** @param {{ hunt: import("../../shared/hunt-model.js").Hunt, file?: Tree, doer: Doer }} props */
export function Winners({ hunt, file, doer }) {
  const { wins, trouble, handovers } = useWinners(hunt.hunt);
  const { busy, press, dialog } = useDesk(wins ?? [], handovers, doer);
  const [text, setText] = useState("");
  const [rows, setRows] = useState(ROWS);
  const search = (/** @type {any} */ event) => {
    setText(event.target.value);
    setRows(ROWS);
  };
  const words = fold(text).split(/\s+/).filter(Boolean);
  const found = (wins ?? []).filter((win) =>
    words.every((word) => win.searchable.includes(word) || (word.length >= 4 && win.player.startsWith(word))),
  );
  const standing = (wins ?? []).filter((win) => !win.voided);
  const hasPrizes = file?.treasures.some((/** @type {{ supply?: number }} */ one) => one.supply) ?? true;
  return html`<section class="card winners" aria-labelledby="winners-title">
    <h2 id="winners-title">${w.winners}</h2>
    <${Trouble} trouble=${trouble} />
    ${!wins && !trouble && html`<p class="quiet">${w.loading}</p>`}
    ${wins?.length === 0 && html`<p class="quiet">${hasPrizes ? w.noWinners : w.noPrizes}</p>`}
    ${
      wins !== undefined &&
      wins.length > 0 &&
      html`<p class="tally">${w.tally(standing.filter((win) => handovers.of(win)).length, standing.length)}</p>
        <label>${w.searchLabel}<input type="search" value=${text} onInput=${search} /></label>
        <p class="quiet" role="status">${words.length > 0 && w.matches(found.length)}</p>
        <ul role="list">
          ${found
            .slice(0, rows)
            .map(
              (win) =>
                html`<${Row}
                  key=${win.key}
                  id=${hunt.hunt}
                  win=${win}
                  handover=${handovers.of(win)}
                  busy=${busy.includes(win.key)}
                  press=${press}
                />`,
            )}
        </ul>
        ${
          found.length > rows &&
          html`<p class="buttons">
            <button onClick=${() => setRows(rows + ROWS)}>${w.showMore(found.length - rows)}</button>
          </p>`
        }`
    }
    ${dialog}
  </section>`;
}
