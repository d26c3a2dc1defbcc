/** The part of a station's form for its question: typed answers or choices, and what a wrong answer costs. */
import { html, useRef, useState } from "../../../vendor/preact.js";
import { Choice } from "../choice.js";
import { faultsAt, fieldOf, Messages, NumberField, SelectField } from "../fields.js";
import * as questions from "./questions.js";
import { qw, sw } from "./words.js";

/**
 * @typedef {import("./card.js").Card} Card
 * @typedef {{ text: string, right?: boolean }} Row
 */

const filled = (/** @type {Row[]} */ rows) => rows.filter(({ text }) => text.trim() !== "");
const textsOf = (/** @type {Row[]} */ rows) => filled(rows).map(({ text }) => text);

/**
 * The rows of a list of texts. The draft has no empty texts, but the form has a row for each that is being typed, and
 * a spare one.
 *
 * @param {Card} card
 * @param {Row[]} stored
 * @param {(rows: Row[]) => Partial<Station>} membersOf the station's members for these rows
 * @param {{ min: number, max: number }} limits
 */
function useRows({ edit }, stored, membersOf, { min, max }) {
  const [typed, setTyped] = useState(/** @type {Row[]} */ ([]));
  const rows = [...(JSON.stringify(membersOf(typed)) === JSON.stringify(membersOf(stored)) ? typed : stored)];
  while (rows.length < min || (rows.length < max && rows.at(-1)?.text !== "")) rows.push({ text: "" });
  const setRows = (/** @type {Row[]} */ next) => {
    setTyped(next);
    edit((one) => ({ ...one, ...membersOf(next) }));
  };
  const setRow = (/** @type {number} */ at, /** @type {Partial<Row>} */ members) => {
    const next = rows.map((row, i) => (i === at ? { ...row, ...members } : row));
    while (next.length > at + 1 && next.at(-1)?.text === "" && !next.at(-1)?.right) next.pop();
    setRows(next);
  };
  return { rows, setRows, setRow };
}

/**
 * One text of the station's list `name`, with its faults. `children` follow the input.
 *
 * @param {{ card: Card, name: "answers" | "choices", rows: Row[], at: number, label: string, placeholder: string,
 *           type: (text: string) => void, children?: unknown }} props
 */
function TextRow({ card: { form, station, path }, name, rows, at, label, placeholder, type, children }) {
  const { text } = rows[at];
  const item = [...path, name, text.trim() === "" ? -1 : filled(rows.slice(0, at)).length];
  const errors = faultsAt(form.faults, station[name]?.length === 0 ? [...path, name] : item).filter(
    ({ note }) => !note,
  );
  return html`<div data-field=${fieldOf(item)}>
    <div class="beside">
      <input
        value=${text}
        dir="auto"
        autocomplete="off"
        aria-label=${label}
        aria-invalid=${errors.length > 0}
        aria-describedby="answer-${at} answers-help"
        placeholder=${placeholder}
        onInput=${(/** @type {EventOn} */ event) => type(event.target.value)}
      />
      ${children}
    </div>
    <${Messages} id="answer-${at}" faults=${form.faults} path=${item} />
  </div>`;
}

/** @param {Card} card */
function Answers(card) {
  const { form, station, path } = card;
  const stored = (station.answers ?? []).map((text) => ({ text }));
  const limits = { min: 1, max: questions.ANSWERS_MAX };
  const { rows, setRows, setRow } = useRows(card, stored, (all) => ({ answers: textsOf(all) }), limits);
  const splitOffer = (/** @type {number} */ at) => {
    const parts = questions.alternativesIn(rows[at].text);
    const texts = [...new Set(textsOf(rows.flatMap((row, i) => (i === at ? parts.map((text) => ({ text })) : row))))];
    if (parts.length === 0 || texts.length > limits.max) return undefined;
    const split = (/** @type {EventOn} */ event) => {
      event.currentTarget.closest("fieldset")?.querySelectorAll("input")[at].focus();
      setRows(texts.map((text) => ({ text })));
    };
    return html`<div class="advice split-offer">
      <p>${qw.splitHelp(parts)}</p>
      <button type="button" onClick=${split}>${qw.split(parts.length)}</button>
    </div>`;
  };
  /** The offer says the same as this warning. */
  const withOffer = {
    ...card,
    form: { ...form, faults: form.faults.filter(({ code }) => code !== "answer_not_split") },
  };
  const row = (/** @type {Row} */ _, /** @type {number} */ at) =>
    html`<${TextRow}
        ...${{ rows, at }}
        card=${splitOffer(at) ? withOffer : card}
        name="answers"
        label=${sw.answer(at + 1)}
        placeholder=${at > 0 ? sw.anotherAnswer : ""}
        type=${(/** @type {string} */ text) => setRow(at, { text })}
      />${splitOffer(at)}`;
  return html`<fieldset class="field answers" data-field=${fieldOf([...path, "answers"])}>
    <legend>${sw.answers}</legend>
    ${rows.map(row)}
    <${Messages} faults=${form.faults} path=${[...path, "answers"]} exact />
    <p class="help" id="answers-help">${qw.answersHelp(limits.max)}</p>
  </fieldset>`;
}

/** @param {Card} card */
function Comparison({ station, bind }) {
  const match = /** @type {keyof typeof qw.matches} */ (station.match ?? "text");
  // Only a station that has the old comparison is offered it.
  const [hadText] = useState(match === "text");
  return html`<${SelectField}
      ...${bind("match", questions.withMatch)}
      fallback="text"
      label=${qw.match}
      options=${Object.entries(qw.matches).filter(([one]) => one !== "text" || hadText || match === "text")}
      help=${qw.matchHelps[match]}
    />
    ${
      questions.takesTolerance(station) &&
      html`<${NumberField}
        ...${bind("tolerance")}
        label=${qw.tolerance}
        help=${qw.toleranceHelp}
        placeholder="0"
        fractions
      />`
    }`;
}

/** @param {Card} card */
function Choices(card) {
  const { form, station, path } = card;
  const stored = (station.choices ?? []).map((text) => ({ text, right: station.answers?.includes(text) }));
  const membersOf = (/** @type {Row[]} */ all) => ({
    choices: textsOf(all),
    answers: [...new Set(textsOf(all.filter(({ right }) => right)))],
  });
  const limits = { min: questions.CHOICES_MIN, max: questions.CHOICES_MAX };
  const { rows, setRow } = useRows(card, stored, membersOf, limits);
  const row = (/** @type {Row} */ { right = false }, /** @type {number} */ at) =>
    html`<${TextRow}
      ...${{ card, rows, at }}
      name="choices"
      label=${qw.choice(at + 1)}
      placeholder=${at < limits.min ? "" : qw.anotherChoice}
      type=${(/** @type {string} */ text) => setRow(at, { text })}
    >
      <label class="is-right">
        <input
          type="checkbox"
          checked=${right}
          aria-label=${qw.isRight(at + 1)}
          onChange=${(/** @type {EventOn} */ event) => setRow(at, { right: event.target.checked })}
        />
        ${qw.right}
      </label>
    <//>`;
  const ofAnswers = faultsAt(form.faults, [...path, "answers"]).map((fault) =>
    fault.code === "no_answers" ? { field: fault.field, detail: qw.tickOne } : fault,
  );
  return html`<fieldset class="field answers" data-field=${fieldOf([...path, "choices"])}>
    <legend>${qw.choices}</legend>
    ${rows.map(row)}
    <${Messages} faults=${form.faults} path=${[...path, "choices"]} exact />
    <${Messages} faults=${ofAnswers} path=${[...path, "answers"]} />
    <p class="help" id="answers-help">${qw.choicesHelp(limits.min, limits.max)}</p>
  </fieldset>`;
}

/** @param {Card} card */
function Penalties({ station, bind, role }) {
  const hasOneTry = "choices" in station && !("wrong_cost" in station);
  return html`<div class="field-pair is-even">
    ${
      (!(role || "supply" in station) || "tries" in station) &&
      html`<${NumberField}
        ...${bind("tries")}
        label=${qw.tries}
        help=${qw.triesHelp}
        placeholder=${hasOneTry ? "1" : qw.unlimited}
      />`
    }
    <${NumberField}
      ...${bind("wrong_cost", questions.withWrongCost)}
      label=${qw.wrongCost}
      help=${qw.wrongCostHelp}
      placeholder="0"
    />
  </div>`;
}

/** @param {Card} card of a station with `answers` */
export const JudgingForm = (card) =>
  html`<${Penalties} ...${card} />${!card.station.choices && html`<${Comparison} ...${card} />`}`;

/** @param {Card} card of a station with `answers` */
export function AnswerForm(card) {
  const { station, edit } = card;
  const kind = questions.answerKindOf(station);
  /** So that arrowing through the choice loses nothing. */
  const earlier = useRef(/** @type {Partial<Record<questions.AnswerKind, Station>>} */ ({})).current;
  if (card.role && kind === "typed") return html`<${Answers} ...${card} />`;
  const choose = (/** @type {questions.AnswerKind} */ next) => {
    earlier[kind] = station;
    edit((one) => questions.withAnswerKind(one, next, earlier[next]));
  };
  return html`<${Choice}
      legend=${qw.kind}
      value=${kind}
      options=${qw.kinds}
      disabled=${"supply" in station && kind === "typed" ? ["choice"] : []}
      choose=${choose}
    />
    <${kind === "choice" ? Choices : Answers} ...${card} />`;
}
