/** The form in which a player answers a treasure's question, and what became of their last answer. */
import { claimAnswer, describeKeptAnswer } from "./actions.js";
import { isAccepted, isWaiting } from "./rules.js";
import { authored, describe, draw, game, view, words } from "./session.js";
import { html, useLayoutEffect, useRef, useState } from "../vendor/preact.js";

/** @typedef {import("./game.js").Open} Open */

/** In UTF-8, as the nodes count. */
const ANSWER_BYTES_MAX = 200;
/** More tries than this are only counted in words. */
const DOTS_MAX = 10;

/**
 * The queue has the last answer, so this survives a reload, and covers results that arrive late.
 *
 * @param {Open} open
 */
const lastAnswer = ({ id }) =>
  game
    .requestsFor(id)
    .filter(({ action }) => action.answer)
    .at(-1);

/** @param {Open} open */
export function wasWrong(open) {
  const { outcome, why } = lastAnswer(open)?.result ?? {};
  return outcome === "nothing" && why === undefined;
}

/** @param {Open} open */
function feedbackOn(open) {
  const last = lastAnswer(open);
  if (last === undefined || isAccepted(last) || last.result?.outcome === "already") return "";
  if (isWaiting(last)) return describeKeptAnswer();
  if (!wasWrong(open)) return describe(last);
  // The tries that are left come with the poll that follows the result.
  const isCurrent = Number(game.page?.last_seq) >= Number(last.seq);
  const tries = last.result?.treasure && open.tries_left;
  return html`<b>${words.notQuite}</b> ${tries ? isCurrent && words.triesLeft(tries) : describe(last)}`;
}

/** In an input method, Enter confirms a word. Safari reports that key after the composition has ended. */
function onKeyDown(/** @type {KeyboardEvent} */ event) {
  if (event.key === "Enter" && (event.isComposing || event.keyCode === 229)) event.preventDefault();
}

/** A button that took the focus would close the phone's keypad. */
const keepKeypad = (/** @type {MouseEvent} */ event) => event.preventDefault();

/**
 * Whether a wrong answer has a price.
 *
 * @param {Open} open
 */
export const isCounted = (open) => open.tries_left !== undefined || open.wrong_cost !== undefined;

/** @param {{ open: Open }} props */
function Stakes({ open }) {
  const { id, tries_left = 0, wrong_cost } = open;
  const most = useRef(0);
  most.current = Math.max(most.current, tries_left);
  const stakes = [tries_left && words.triesLeft(tries_left), wrong_cost && words.wrongCost(wrong_cost)].filter(Boolean);
  const length = tries_left > 0 && most.current <= DOTS_MAX ? most.current : 0;
  const dots = Array.from({ length }, (_, at) => html`<i class=${at < tries_left ? "try" : "try used"}></i>`);
  return stakes.length > 0 && html`<p id="stakes-${id}" class="stakes">${dots}${stakes.join(" · ")}</p>`;
}

/** @typedef {{ open: Open, typed?: string, isWrong: boolean, describedBy: string, disabled: boolean }} FieldProps */

/** @param {FieldProps} props */
function TextField({ open, typed, isWrong, describedBy, disabled }) {
  // The field is uncontrolled, since setting its value would break a composition.
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  useLayoutEffect(() => {
    // As a property, which Preact would set, "off" turns it on in Safari.
    input.current?.setAttribute("autocorrect", "off");
    // The queue is read after the first render.
    if (input.current?.value === "") input.current.value = view.drafts.get(open.id) ?? typed ?? "";
  }, [typed]);
  const isStruck = isWrong && (view.drafts.get(open.id)?.trim() ?? typed) === typed;
  const onInput = () => {
    view.drafts.set(open.id, input.current?.value ?? "");
    if (isStruck) draw();
  };
  const type = (/** @type {string} */ sign) => {
    const field = input.current;
    if (field === null) return;
    field.setRangeText(sign, field.selectionStart ?? 0, field.selectionEnd ?? 0, "end");
    field.focus();
    onInput();
  };
  // Decimal keypads lack these signs. Every number gets both, so that they are no hint.
  const signButton = (/** @type {string[]} */ [sign, name]) =>
    html`<button type="button" aria-label=${name} disabled=${disabled} onClick=${() => type(sign)}>${sign}</button>`;
  const id = `answer-${open.id}`;
  const numeric = open.input === "number";
  const label = numeric ? [words.number, words.numberThere] : [words.answer, words.answerThere];
  return html`<label for=${id}>${label[open.placeless ? 0 : 1]}</label>
    <input
      id=${id}
      name="answer"
      class=${isStruck ? "struck" : ""}
      inputmode=${numeric ? "decimal" : undefined}
      required
      readonly=${disabled}
      autocomplete="off"
      autocapitalize="none"
      spellcheck=${false}
      enterkeyhint="send"
      aria-describedby=${describedBy}
      ref=${input}
      onInput=${onInput}
      onKeyDown=${onKeyDown}
      ...${authored()}
    />
    ${numeric && html`<div class="signs" onMouseDown=${keepKeypad}>${Object.entries(words.signs).map(signButton)}</div>`}`;
}

/** @param {{ text: string, inputRef?: (input: HTMLInputElement | null) => void }} props */
export function CodeInput({ text, inputRef }) {
  return html`<input
    name="code"
    required
    autocomplete="off"
    autocapitalize="characters"
    spellcheck=${false}
    defaultValue=${text}
    ref=${inputRef}
  />`;
}

/** @param {{ url: unknown, label: (host: string) => string }} props The organiser's link; replicas do not validate it. */
export function Link({ url, label }) {
  try {
    const { href, host, protocol } = new URL(String(url));
    return protocol === "https:" && html`<a href=${href} target="_blank" rel="noopener noreferrer">${label(host)}</a>`;
  } catch {
    return null;
  }
}

/** @param {FieldProps} props */
function Choices({ open, typed, isWrong, describedBy, disabled }) {
  const chosen = disabled ? typed : (view.drafts.get(open.id) ?? typed);
  return html`<fieldset aria-describedby=${describedBy} disabled=${disabled}>
    <legend>${open.placeless ? words.answer : words.answerThere}</legend>
    ${open.choices?.map(
      (choice) =>
        html`<label key=${choice} class="choice ${isWrong && choice === typed ? "struck" : ""}">
          <input
            type="radio"
            name="answer"
            required
            value=${choice}
            checked=${choice === chosen}
            onChange=${() => view.drafts.set(open.id, choice)}
          />
          <span ...${authored()}>${choice}</span>
        </label>`,
    )}
  </fieldset>`;
}

/** @param {{ open: Open, describedBy?: string }} props */
export function AnswerForm({ open, describedBy = "" }) {
  const last = lastAnswer(open);
  // The player must know what one try has cost before they spend another.
  const blocked = last !== undefined && isWaiting(last) && isCounted(open);
  const [busy, setBusy] = useState(false);
  const [trouble, setTrouble] = useState("");
  const sending = useRef(false);
  const note = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    if (note.current?.parentElement?.contains(document.activeElement))
      note.current.scrollIntoView({ block: "nearest" });
  }, [busy]);
  const onSubmit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.currentTarget);
    const answer = String(new FormData(form).get("answer") ?? "");
    if (answer.trim() === "" || sending.current || blocked) return;
    const text = open.choices ? answer : answer.trim();
    if (new TextEncoder().encode(text).length > ANSWER_BYTES_MAX) return setTrouble(words.answerTooLong);
    // Without a signal, the player would learn this only after walking on.
    if (open.input === "number" && !/\p{N}/u.test(text)) return setTrouble(words.notNumber);
    sending.current = true;
    setBusy(true);
    setTrouble(await claimAnswer(open, text));
    sending.current = false;
    setBusy(false);
    keepFocus(form, document.getElementById(cardId(open.id)));
  };
  const feedback = busy ? (view.locating ? words.locating : words.checking) : trouble || feedbackOn(open);
  return html`<form class="answer" onSubmit=${onSubmit}>
    <${Stakes} open=${open} />
    <${open.choices ? Choices : TextField}
      open=${open}
      typed=${last?.action.answer}
      isWrong=${wasWrong(open)}
      describedBy="${describedBy} stakes-${open.id} feedback-${open.id}"
      disabled=${blocked && !busy}
    />
    <button class="main" aria-disabled=${busy || blocked}>${words.check}</button>
    <p id="feedback-${open.id}" class="feedback" aria-live="polite" ref=${note}>${feedback}</p>
  </form>`;
}

/** @param {Element | null} card It gets the focus, and is scrolled into view. */
function reveal(card) {
  /** @type {HTMLElement | null} */ (card)?.focus({ preventScroll: true });
  card?.scrollIntoView({ block: "nearest" });
}

/** @type {Map<string, string>} */
const cardIds = new Map();

/** @param {string} id of a treasure. It may name a hidden place, so its card has a number instead. */
export function cardId(id) {
  if (!cardIds.has(id)) cardIds.set(id, `card-${cardIds.size}`);
  return /** @type {string} */ (cardIds.get(id));
}

/** @param {string} [id] of a treasure */
export const showCard = (id = "") => reveal(document.getElementById(cardId(id)));

/**
 * A card that goes or folds must not leave the keyboard's focus nowhere.
 *
 * @param {Element} used a part of the card
 * @param {Element | null} [next] by default the first card that is open, or else the heading
 */
export function keepFocus(used, next) {
  if (!used.isConnected && document.activeElement === document.body)
    reveal(next ?? document.querySelector(".treasure:not(.is-folded)") ?? document.querySelector("h2[tabindex]"));
}
