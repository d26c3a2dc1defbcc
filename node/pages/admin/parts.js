// What the organiser's pages are made of: questions that come again, a dialog that asks first, and
// the one line that says what was done.
import { html, useCallback, useEffect, useRef, useState } from "../vendor/preact.js";
import { isServerFault } from "./api.js";
import { w } from "./words.js";
import { Silence } from "../shared/cluster.js";
import { isPartial } from "../shared/hunt-model.js";

/** @typedef {import("./api.js").Refusal} Refusal */

/** The polls that no node can answer at present, for the page's one warning. */
export const silences = { current: /** @type {Set<Error>} */ (new Set()), onChange: () => {} };

/** A slow poll is retried this soon, so that the warning does not outlast the outage. */
const RETRY_MS = 5000;

/**
 * Asks again and again while somebody looks, and at once when `again` is called.
 * @template T
 * @param {() => Promise<T>} read
 * @param {number} everyMs
 * @param {unknown[]} inputs What `read` depends on.
 * @returns {{ value?: T, trouble?: Refusal, again: () => Promise<void> }}
 */
export function usePolled(read, everyMs, inputs) {
  const [state, set] = useState(/** @type {{ value?: T, trouble?: Refusal }} */ ({}));
  const round = useRef(0);
  const shown = useRef(0);
  const failures = useRef(0);
  const ask = useCallback(async () => {
    const mine = ++round.current;
    /** @type {{ value?: T, trouble?: Refusal }} */
    let next;
    try {
      next = { value: await read() };
    } catch (trouble) {
      next = { trouble: /** @type {Refusal} */ (trouble) };
    }
    // On a slow network every response arrives after the next request, so only one that was overtaken is dropped.
    if (mine <= shown.current) return;
    shown.current = mine;
    failures.current = next.trouble ? failures.current + 1 : 0;
    // One request that a busy node sheds is no news while there is something to show.
    const passing = next.trouble instanceof Silence && failures.current === 1;
    set((before) => (passing && before.value ? before : { value: next.value ?? before.value, trouble: next.trouble }));
  }, inputs);
  useEffect(() => {
    set({});
    void ask();
    const timer = setInterval(() => document.hidden || ask(), everyMs);
    return () => {
      shown.current = round.current;
      clearInterval(timer);
    };
  }, [ask, everyMs]);
  useEffect(() => {
    const { trouble } = state;
    if (!(trouble instanceof Silence)) return;
    const retry = setTimeout(() => everyMs > RETRY_MS && ask(), RETRY_MS);
    silences.current.add(trouble);
    silences.onChange();
    return () => {
      clearTimeout(retry);
      silences.current.delete(trouble);
      silences.onChange();
    };
  }, [state.trouble]);
  return { ...state, again: ask };
}

/**
 * The style sheet hides a `repeated` one while the page warns of the outage.
 * @param {{ trouble?: Error }} props
 */
export function Trouble({ trouble }) {
  if (!trouble) return null;
  const repeated = trouble instanceof Silence || isServerFault(trouble);
  return html`<p class="trouble ${repeated ? "repeated" : ""}" role="alert">${w.refused} ${trouble.message}</p>`;
}

export const Reason = () => html`<label>${w.reason}<input name="reason" maxlength="200" /></label>`;

/** @param {{ kind?: string, children: unknown }} props */
export const Badge = ({ kind = "", children }) => html`<span class="badge ${kind}">${children}</span>`;

/**
 * Asks before something is done; what it says stands in its children, and their fields are given to
 * `act`. It stays open when that fails, or has something to show: then it gives true. Without `act` it only informs.
 * @param {{ title: string, label: string, danger?: boolean, ready?: boolean, close: () => void,
 *           act?: (fields: FormData) => Promise<boolean | void>, children: unknown }} props
 */
export function Dialog({ title, label, danger = false, ready = true, close, act, children }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const [busy, setBusy] = useState(false);
  const [trouble, setTrouble] = useState(/** @type {Refusal | undefined} */ (undefined));
  useEffect(() => {
    dialog.current?.showModal();
  }, []);
  const submit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    setBusy(true);
    setTrouble(undefined);
    try {
      const kept = (await act?.(new FormData(/** @type {HTMLFormElement} */ (event.target)))) === true;
      if (!kept) close();
      setBusy(false);
    } catch (refusal) {
      setTrouble(/** @type {Refusal} */ (refusal));
      setBusy(false);
    }
  };
  return html`<dialog ref=${dialog} onClose=${close} aria-labelledby="dialog-title">
    <form onSubmit=${submit}>
      <h2 id="dialog-title">${title}</h2>
      ${children}
      <div class="dialog-end">
        <${Trouble} trouble=${trouble} />
        <div class="buttons">
          ${act && html`<button type="button" onClick=${close}>${w.cancel}</button>`}
          <button class=${danger ? "danger" : "main"} disabled=${busy || !ready}>${label}</button>
        </div>
      </div>
    </form>
  </dialog>`;
}

/**
 * @typedef {{ text: string, shown: number, bad?: boolean, undo?: () => Promise<unknown> }} Note
 *
 * @typedef {object} Doer Does what a button says, and tells what came of it.
 * @property {Note} [note]
 * @property {(act: () => Promise<unknown>, done: string, undo?: () => Promise<unknown>) => Promise<void>} run
 * @property {(text: string, undo?: () => Promise<unknown>, response?: any) => void} tell Adds a warning if the
 *   response, as `send` or `act` resolves to it, names missing ranges.
 * @property {(refusal: Error) => void} fail
 * @property {() => void} clear
 */

const NOTE_LINGER_MS = 3000;

/** @returns {Doer} */
export function useDoer() {
  const [note, set] = useState(/** @type {Note | undefined} */ (undefined));
  // A note leaves with its page, unless it came just before and announces the next page.
  useEffect(() => {
    const leave = () => set((now) => (now && performance.now() - now.shown < NOTE_LINGER_MS ? now : undefined));
    addEventListener("hashchange", leave);
    return () => removeEventListener("hashchange", leave);
  }, []);
  /** @type {Doer["tell"]} */
  const tell = (text, undo, response) =>
    set({ text: isPartial(response?.value) ? `${text} ${w.notEverywhere}` : text, undo, shown: performance.now() });
  const fail = (/** @type {Error} */ refusal) =>
    set({ text: `${w.refused} ${refusal.message}`, bad: true, shown: performance.now() });
  /** @type {Doer["run"]} */
  const run = async (act, done, undo) => {
    try {
      tell(done, undo, await act());
    } catch (refusal) {
      fail(/** @type {Error} */ (refusal));
    }
  };
  return { note, run, tell, fail, clear: () => set(undefined) };
}

/** @param {{ doer: Doer }} props */
export const Told = ({ doer: { note, run, clear } }) =>
  html`<div class="told" role="status">
    ${
      note &&
      html`<p class=${note.bad ? "bad" : ""}>
        <span>${note.text}</span>
        ${note.undo && html`<button type="button" onClick=${() => note.undo && run(note.undo, w.undone)}>${w.undo}</button>`}
        <button type="button" onClick=${clear} aria-label=${w.close}>×</button>
      </p>`
    }
  </div>`;
