/**
 * The verdict on one voucher, in Winners and on the desk's page. Volunteers act on its colour, so it is green only
 * while the leader of the winner's range has just said that the prize is theirs, and not handed over.
 */
import { html, useEffect, useState } from "../../vendor/preact.js";
import { isServerFault } from "../api.js";
import { HandOverButton, whenAndWho } from "./handing.js";
import { moment } from "../words.js";
import { sleep } from "../../shared/cluster.js";
import { wordsOf } from "../../shared/words.js";

/**
 * @typedef {import("./handing.js").Win} Win
 * @typedef {{ wall: number, steady: number }} Instant
 * @typedef {{ begun: Instant, standing?: { voided: boolean, banned: boolean }, trouble?: Error }} Check
 * @typedef {{ kind: "valid" | "handed" | "stop" | "unknown", title: string, help?: string }} Verdict
 */

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

export const CHECK_MS = 2500;
/** Counted from the request, so that a slow response is old when it arrives. */
const FRESH_MS = 5000;
/** A single timer would fire late on a device that has slept. */
const TICK_MS = 250;

const ICONS = {
  valid: "M7 12.5l3.5 3.5L17 9",
  handed: "M7 12h10m-4-4l4 4-4 4",
  stop: "M8 8l8 8m0-8l-8 8",
  unknown: "M7.5 12h.01M12 12h.01M16.5 12h.01",
};

/** @returns {Instant} */
const now = () => ({ wall: Date.now(), steady: performance.now() });

/** The wall clock can be set back, and the steady one can stand still during sleep. */
const ageOf = (/** @type {Instant} */ { wall, steady }) => Math.max(Date.now() - wall, performance.now() - steady);

/**
 * Checks a win again and again, and returns the latest check. Without a win, it only measures the wait for one.
 *
 * @param {import("./handovers.js").Handovers} handovers
 * @param {Win} [win]
 */
function useCheck(handovers, win) {
  const [check, set] = useState(/** @returns {Check} */ () => ({ begun: now() }));
  useEffect(() => {
    let stopped = false;
    const follow = async () => {
      while (win && !stopped) {
        const begun = now();
        const result = await Promise.all([handovers.check(win), handovers.confirm(win)]).then(
          ([standing]) => ({ standing }),
          (trouble) => ({ trouble }),
        );
        if (!stopped) set({ begun, ...result });
        await sleep(CHECK_MS - ageOf(begun));
      }
    };
    void follow();
    return () => void (stopped = true);
  }, []);
  const [, setExpired] = useState(false);
  useEffect(() => {
    const timer = setInterval(() => setExpired(ageOf(check.begun) > FRESH_MS), TICK_MS);
    setExpired(false);
    return () => clearInterval(timer);
  }, [check]);
  return check;
}

/**
 * @param {Check} check
 * @param {Props} props
 * @param {boolean} pressed Hand over was pressed for this showing of the voucher.
 * @returns {Verdict}
 */
function verdictOf({ begun, standing, trouble }, { win, missing, lookupTrouble, handing }, pressed) {
  if (win && handing.isBusy(win)) return { kind: "unknown", title: w.saving };
  const handover = win && handing.handovers.of(win);
  if (handover && pressed && handing.handovers.isOwn(handover))
    return { kind: "handed", title: w.handed(moment(handover.time_ms)) };
  if (handover) return { kind: "stop", title: w.usedVoucher(whenAndWho(handover)), help: w.usedVoucherHelp };
  const failure = win ? trouble : lookupTrouble;
  if (!win && missing && !failure) return { kind: "stop", title: w.noVoucher, help: w.noVoucherHelp };
  if (failure || ageOf(begun) > FRESH_MS) {
    const title = failure && isServerFault(failure) ? w.cannotCheckServer : w.cannotCheck;
    return { kind: "unknown", title, help: w.cannotCheckHelp };
  }
  if (!standing) return { kind: "unknown", title: w.checking };
  if (standing.voided) return { kind: "stop", title: w.voidedHelp };
  return standing.banned ? { kind: "stop", title: w.bannedHelp } : { kind: "valid", title: w.validVoucher };
}

/** @param {Props} props */
function Showing(props) {
  const { win, href, handing } = props;
  const check = useCheck(handing.handovers, win);
  const [pressed, setPressed] = useState(false);
  const { kind, title, help } = verdictOf(check, props, pressed);
  const handover = win && handing.handovers.of(win);
  const disabled = kind === "unknown" || (!handover && check.standing?.voided === true);
  /** @type {typeof handing.press} */
  const press = (one, shown) => {
    if (!shown) setPressed(true);
    return handing.press(one, shown);
  };
  const name = html`<bdi>${win?.label}</bdi>`;
  return html`<div class="voucher">
    <div class="verdict" data-kind=${kind}>
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <circle cx="12" cy="12" r="11" />
        <path d=${ICONS[kind]} />
      </svg>
      <p role=${kind === "stop" ? "alert" : "status"}><strong>${title}</strong> ${help}</p>
      ${
        win &&
        html`<p class="prize">
          <b><bdi>${win.prize}</bdi></b> ${href ? html`<a href=${href}>${name}</a>` : name}
        </p>`
      }
    </div>
    ${win && html`<${HandOverButton} ...${{ win, handover, disabled, press }} />`}
  </div>`;
}

/**
 * @typedef {object} Props
 * @property {string} code
 * @property {Win} [win] The code's, once it is known.
 * @property {boolean} missing A lookup that began after the code was entered has found no win.
 * @property {Error} [lookupTrouble]
 * @property {string} [href] The winner's page.
 * @property {import("./handing.js").Handing} handing
 */

/**
 * Starts afresh for each code, and each time that the tab returns, so that no earlier check can colour it.
 * @param {Props} props
 */
export function Voucher(props) {
  const [shown, setShown] = useState(0);
  useEffect(() => {
    const onChange = () => setShown((times) => times + 1);
    document.addEventListener("visibilitychange", onChange);
    return () => document.removeEventListener("visibilitychange", onChange);
  }, []);
  return !document.hidden && html`<${Showing} key=${`${props.code} ${props.win?.key} ${shown}`} ...${props} />`;
}
