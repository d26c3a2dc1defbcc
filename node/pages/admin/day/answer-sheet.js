/** The answer sheet: each station with all that solves it. It is for the organiser, so it is in the page's language. */
import { html } from "../../vendor/preact.js";
import { photoWords } from "./photo-words.js";
import { Sheet, codedOf, groupedCode, withRole } from "./sheets.js";
import { t } from "../team-rules.js";
import { stationTitle } from "../../shared/names.js";
import { language } from "../../shared/words.js";

/** @param {{ station: With<Station, "choices" | "answers"> }} props */
const Choices = ({ station: { choices, answers } }) =>
  choices.map((choice) =>
    answers.includes(choice)
      ? html`<p>
          <b>☑ <bdi>${choice}</bdi></b>
        </p>`
      : html`<p>☐ <bdi>${choice}</bdi></p>`,
  );

/** @param {{ station: With<Station, "answers"> }} props */
const Answers = ({ station: { answers, tolerance = 0 } }) =>
  answers.map(
    (answer) =>
      html`<p>
        <b><bdi>${answer}</bdi></b
        >${tolerance > 0 && /\d/.test(answer) && ` ± ${tolerance}`}
      </p>`,
  );

/**
 * The labels and values of what the station has.
 *
 * @param {Station} station
 * @param {number} card Its number among the station cards.
 * @returns {unknown[][]}
 */
function factsOf(station, card) {
  const { hint, link, photo, question, choices, answers, scan, code = scan, at, tips = [], after } = station;
  const { labels } = t.answerSheet;
  const tipFacts = tips.map((tip, i) => [labels.tip(i + 1, tip.cost), tip.text]);
  return [
    [labels.hint, hint],
    [photoWords.sheet.link, link],
    [labels.place, at && "lat" in at && `${at.lat}, ${at.lon}`],
    [labels.question, question],
    [labels.answer, answers && html`<${choices ? Choices : Answers} station=${station} />`],
    [labels.answer, photo && photoWords.sheet.photo],
    [labels.card(card), code && html`<code>${groupedCode(code)}</code>`],
    ...tipFacts,
    [labels.after, after],
  ].filter(([, value]) => value);
}

/** @param {Day} day */
export function AnswerSheet(day) {
  const { file } = day;
  const coded = codedOf(file);
  const entry = (/** @type {Station} */ station) =>
    html`<li key=${station.id}>
      <h4>
        <bdi>${withRole(file, station.id, stationTitle(station.id, station.title, file))}</bdi
        ><span>${t.answerSheet.points(station.points)}</span>
      </h4>
      <dl>
        ${factsOf(station, coded.indexOf(station) + 1).map(
          ([label, value]) =>
            html`<dt>${label}</dt>
              <dd dir="auto">${value}</dd>`,
        )}
      </dl>
    </li>`;
  /** @type {import("./sheets.js").Pages} */
  const pages = (_, head) =>
    html`<div class="paper solutions" lang=${language}>
      ${head()}
      <h3>${t.answerSheet.title}</h3>
      <p>${t.answerSheet.secret}</p>
      <ol role="list">
        ${file.treasures.map(entry)}
      </ol>
    </div>`;
  return html`<${Sheet} ...${day} title=${t.answerSheet.title} help=${t.answerSheet.help} pages=${pages} />`;
}
