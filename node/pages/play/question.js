/** The view of a question: the form for the answer, and what became of the last one. */
import { claimAnswer, describeKeptAnswer } from "./actions.js";
import { MainButton, NextButton } from "./dock.js";
import { isSeen, markSeen } from "./navigation.js";
import { isAccepted, isWaiting } from "./rules.js";
import { authored, describe, draw, game, view, words } from "./session.js";
import { Station } from "./station.js";
import { html, useLayoutEffect, useRef, useState } from "../vendor/preact.js";

/** In UTF-8, as the nodes count. */
const ANSWER_BYTES_MAX = 200;
/** More tries than this are only counted in words. */
const DOTS_MAX = 10;
/** The ids of the texts that describe the field. */
const DESCRIPTION = "question stakes feedback";

/**
 * The queue has the last answer, so this survives a reload, and covers results that arrive late.
 *
 * @param {Api.OpenTreasure} open
 */
const lastAnswer = ({ id }) =>
  game
    .requestsFor(id)
    .filter(({ action }) => action.answer)
    .at(-1);

/** @param {Api.OpenTreasure} open */
function wasWrong(open) {
  const { outcome, why } = lastAnswer(open)?.result ?? {};
  return outcome === "nothing" && why === undefined;
}

/** @param {Api.OpenTreasure} open */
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
 * @param {Api.OpenTreasure} open
 */
const isCounted = (open) => open.tries_left !== undefined || open.wrong_cost !== undefined;

/** @param {{ open: Api.OpenTreasure }} props */
function Stakes({ open }) {
  const { tries_left = 0, wrong_cost } = open;
  const most = useRef(0);
  most.current = Math.max(most.current, tries_left);
  const stakes = [tries_left && words.triesLeft(tries_left), wrong_cost && words.wrongCost(wrong_cost)].filter(Boolean);
  const length = tries_left > 0 && most.current <= DOTS_MAX ? most.current : 0;
  const dots = Array.from({ length }, (_, at) => html`<i class=${at < tries_left ? "try" : "try used"}></i>`);
  return stakes.length > 0 && html`<p id="stakes" class="stakes">${dots}${stakes.join(" · ")}</p>`;
}

/** @typedef {{ open: Api.OpenTreasure, typed?: string, isWrong: boolean, disabled: boolean }} FieldProps */

/** @param {FieldProps} props */
function TextField({ open, typed, isWrong, disabled }) {
  // The field is uncontrolled, since setting its value would break a composition.
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  useLayoutEffect(() => {
    // As a property, which Preact would set, "off" turns it on in Safari.
    input.current?.setAttribute("autocorrect", "off");
    // The queue is read after the first render.
    if (input.current?.value === "") input.current.value = view.drafts.get(open.id) ?? typed ?? "";
  }, [typed]);
  const [hasSigns, setHasSigns] = useState(false);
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
  const more = html`<button type="button" aria-label=${words.moreSigns} onClick=${() => setHasSigns(true)}>±</button>`;
  const numeric = open.input === "number";
  const label = numeric ? [words.number, words.numberThere] : [words.answer, words.answerThere];
  return html`<label for="answer-field">${label[open.placeless ? 0 : 1]}</label>
    <input
      id="answer-field"
      name="answer"
      class=${isStruck ? "struck" : ""}
      inputmode=${numeric ? "decimal" : undefined}
      required
      readonly=${disabled}
      autocomplete="off"
      autocapitalize="none"
      spellcheck=${false}
      enterkeyhint="send"
      aria-describedby=${DESCRIPTION}
      ref=${input}
      onInput=${onInput}
      onKeyDown=${onKeyDown}
      ...${authored()}
    />
    ${numeric && html`<div class="signs" onMouseDown=${keepKeypad}>${hasSigns ? Object.entries(words.signs).map(signButton) : more}</div>`}`;
}

/** @param {FieldProps} props */
function Choices({ open, typed, isWrong, disabled }) {
  const chosen = disabled ? typed : (view.drafts.get(open.id) ?? typed);
  return html`<fieldset aria-describedby=${DESCRIPTION} disabled=${disabled}>
    <legend class=${open.placeless ? "unseen" : ""}>${open.placeless ? words.answer : words.answerThere}</legend>
    ${open.choices?.map(
      (choice, at) =>
        html`<label
          key=${choice}
          class="choice ${choice === chosen ? "is-chosen" : ""} ${isWrong && choice === typed ? "struck" : ""}"
        >
          <input
            type="radio"
            name="answer"
            required
            value=${choice}
            checked=${choice === chosen}
            onChange=${() => view.drafts.set(open.id, choice) && draw()}
          />
          <span class="letter" data-letter=${"ABCDEF"[at]} aria-hidden="true"></span>
          <span ...${authored()}>${choice}</span>
        </label>`,
    )}
  </fieldset>`;
}

/** @param {{ open: Api.OpenTreasure }} props */
export function Question({ open }) {
  const last = lastAnswer(open);
  // The player must know what one try has cost before they spend another.
  const blocked = last !== undefined && isWaiting(last) && isCounted(open);
  const [busy, setBusy] = useState(false);
  const [trouble, setTrouble] = useState("");
  const sending = useRef(false);
  const note = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    if (note.current?.textContent) note.current.scrollIntoView({ block: "nearest" });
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
    if (isWatched) markSeen("answers");
    sending.current = false;
    setBusy(false);
  };
  const isWatched = game.info?.keep_answers || isCounted(open);
  const label = busy ? view.busy || words.checking : words.check;
  const action =
    blocked && !busy ? html`<${NextButton} />` : html`<${MainButton} form="answer" label=${label} busy=${busy} />`;
  const kind = open.choices ? "has-choices" : open.display?.picture ? "" : "is-plain";
  return html`<${Station}
    open=${open}
    icon="question"
    verb=${open.choices ? words.verbs.choice : words.verbs.answer}
    kind=${kind}
    action=${action}
  >
    <form id="answer" class="answer ${wasWrong(open) ? "wrong" : ""}" onSubmit=${onSubmit}>
      <${open.choices ? Choices : TextField}
        open=${open}
        typed=${last?.action.answer}
        isWrong=${wasWrong(open)}
        disabled=${blocked && !busy}
      />
      <${Stakes} open=${open} />
      <p id="feedback" class="feedback" aria-live="polite" ref=${note}>${!busy && (trouble || feedbackOn(open))}</p>
    </form>
    ${isWatched && !isSeen("answers") && html`<p class="quiet small footnote">${words.answersSeen}</p>`}
  <//>`;
}
