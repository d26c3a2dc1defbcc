/** The form in which a player answers a treasure's question, and what became of their last answer. */
import { claimAnswer } from "./actions.js";
import { isWaiting } from "./rules.js";
import { authored, describe, game, isFind, view, words } from "./session.js";
import { html, useLayoutEffect, useRef, useState } from "../vendor/preact.js";

/** @typedef {import("./game.js").Open} Open */

/** In UTF-8, as the nodes count. */
const ANSWER_BYTES_MAX = 200;

/**
 * The queue has the last answer, so this survives a reload, and covers results that arrive late.
 *
 * @param {import("./rules.js").Entry | undefined} last
 */
function feedbackOn(last) {
  if (last === undefined || isFind(last)) return "";
  if (!isWaiting(last)) return describe(last);
  if (game.outbox?.isVolatile()) return words.keptInMemory;
  const obstacle = game.online ? game.outbox?.entries.find(isWaiting)?.hold?.why : "offline";
  return words.answerKept[obstacle ?? ""] ?? words.answerKept.other;
}

/** In an input method, Enter confirms a word. Safari reports that key after the composition has ended. */
function onKeyDown(/** @type {KeyboardEvent} */ event) {
  if (event.key === "Enter" && (event.isComposing || event.keyCode === 229)) event.preventDefault();
}

/** @param {{ open: Open, describedBy?: string }} props */
export function AnswerForm({ open, describedBy = "" }) {
  const last = game.outbox?.entries.filter(({ action }) => action.treasure === open.id).at(-1);
  // The field is uncontrolled, since setting its value would break a composition.
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  useLayoutEffect(() => {
    // As a property, which Preact would set, "off" turns it on in Safari.
    input.current?.setAttribute("autocorrect", "off");
    // The queue is read after the first render.
    if (input.current?.value === "") input.current.value = view.drafts.get(open.id) ?? last?.action.answer ?? "";
  }, [last?.id]);
  const [busy, setBusy] = useState(false);
  const [trouble, setTrouble] = useState("");
  const sending = useRef(false);
  const onSubmit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.currentTarget);
    const answer = String(new FormData(form).get("answer")).trim();
    if (answer === "" || sending.current) return;
    if (new TextEncoder().encode(answer).length > ANSWER_BYTES_MAX) return setTrouble(words.answerTooLong);
    sending.current = true;
    setBusy(true);
    setTrouble(await claimAnswer(open, answer));
    sending.current = false;
    setBusy(false);
    // A find removes this form, which must not leave the keyboard's focus nowhere.
    if (!form.isConnected && document.activeElement === document.body)
      /** @type {HTMLElement | null} */ (document.querySelector("h2[tabindex]"))?.focus();
  };
  const onInput = (/** @type {InputEvent} */ event) =>
    view.drafts.set(open.id, /** @type {HTMLInputElement} */ (event.currentTarget).value);
  const id = `answer-${open.id}`;
  const feedback = busy ? (view.locating ? words.locating : words.checking) : trouble || feedbackOn(last);
  return html`<form class="answer" onSubmit=${onSubmit}>
    <label for=${id}>${open.placeless ? words.answer : words.answerThere}</label>
    <input
      id=${id}
      name="answer"
      required
      autocomplete="off"
      autocapitalize="none"
      spellcheck=${false}
      enterkeyhint="send"
      aria-describedby="${describedBy} feedback-${open.id}"
      ref=${input}
      onInput=${onInput}
      onKeyDown=${onKeyDown}
      ...${authored()}
    />
    <button class="main" aria-disabled=${busy}>${words.check}</button>
    <p id="feedback-${open.id}" class="feedback" aria-live="polite">${feedback}</p>
  </form>`;
}
