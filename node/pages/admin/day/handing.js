/** Handing a prize over and undoing that, with the questions that they raise. */
import { html, useState } from "../../vendor/preact.js";
import { Dialog } from "../parts.js";
import { moment, w as common } from "../words.js";
import { wordsOf } from "../../shared/words.js";

/**
 * @typedef {import("./handovers.js").Handover} Handover
 * @typedef {import("./handovers.js").Win & { key: string, prize: string, label: string, supply?: number }} Win
 * @typedef {{ win: Win, text: string, kind: "twice" | "doubt" | "undo" }} Question
 * @typedef {ReturnType<typeof useHanding>} Handing
 */

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

/** @returns {never} */
function explainLimit(/** @type {Refusal} */ error) {
  if (error.told?.why === "desk_limit") throw new Error(w.desk.limit);
  throw error.code === "full" ? new Error(w.full) : error;
}

export const whenAndWho = (/** @type {Handover} */ { time_ms, by }) =>
  [moment(time_ms), by === "desk" ? common.roles.desk : by].filter(Boolean).join(", ");

/**
 * @param {import("./handovers.js").Handovers} handovers
 * @param {Notifier} doer
 * @param {Win[]} [wins] All winners, if the page has them.
 * @param {(win: Win) => void} [handed] Called for a handover that this page has made.
 */
export function useHanding(handovers, doer, wins = [], handed = undefined) {
  const [busy, setBusy] = useState(/** @type {string[]} */ ([]));
  const [question, ask] = useState(/** @type {Question | undefined} */ (undefined));
  const during = async (/** @type {Win} */ win, /** @type {() => Promise<boolean | void>} */ act) => {
    doer.clear();
    setBusy((keys) => [...keys, win.key]);
    return act().finally(() => setBusy((keys) => keys.filter((key) => key !== win.key)));
  };
  const record = async (/** @type {Win} */ win) => {
    const earlier = await handovers.handOver(win, w.reason(win.prize)).catch(explainLimit);
    if (earlier === undefined) handed?.(win);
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
    undo: (/** @type {Win} */ win) => handovers.undo(win, w.undoReason).catch(explainLimit),
    twice: async () => {},
  };
  const dialog =
    question &&
    html`<${Dialog}
      title=${w.questions[question.kind]}
      label=${w.answers[question.kind]}
      danger=${question.kind === "doubt"}
      close=${() => ask(undefined)}
      act=${() => during(question.win, () => acts[question.kind](question.win))}
    >
      <p class="whom">
        <b><bdi>${question.win.label}</bdi></b
        ><br /><bdi>${question.win.prize}</bdi>
      </p>
      <p class=${question.kind === "undo" ? "" : "caution"} role="alert">${question.text}</p>
    <//>`;
  return { handovers, isBusy: (/** @type {Win} */ win) => busy.includes(win.key), press, dialog };
}

/**
 * Hand over, or Undo. It stays the same element, and only `aria-disabled` disables it, so that it keeps the focus.
 * @param {{ win: Win, handover?: Handover, disabled: boolean, press: Handing["press"] }} props
 */
export function HandOverButton({ win, handover, disabled, press }) {
  const label = handover ? common.undo : w.handOver;
  return html`<button
    class=${handover ? "plain" : ""}
    aria-label=${`${label}: ${win.prize}, ${win.label}`}
    aria-disabled=${disabled}
    onClick=${() => disabled || press(win, handover)}
  >
    ${label}
  </button>`;
}
