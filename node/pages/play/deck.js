/** The bottom bar of /play: the last message, and the buttons for a code and for the player's position. */
import { claimCode, claimHere, isByPlace } from "./actions.js";
import { CodeInput } from "./question.js";
import { scan, stationOfScan } from "./scan.js";
import { draw, game, needsPosition, phase, view, words } from "./session.js";
import { findable, isComplete } from "./treasures.js";
import { html, useCallback } from "../vendor/preact.js";

/** Characters from which a message gets a smaller font, so that it leaves room for the page. */
const LONG_MESSAGE = 55;

/** @param {string | undefined} text what the form holds at first; undefined closes it */
function showCodeForm(text) {
  view.codeForm = text;
  draw();
}

function CodeForm() {
  const focus = useCallback((/** @type {HTMLInputElement | null} */ input) => input?.focus(), []);
  const onSubmit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const code = String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get("code")).trim();
    if (stationOfScan(code)) {
      view.codeForm = undefined;
      scan(code);
    } else if (code !== "") claimCode(code);
  };
  return html`<form onSubmit=${onSubmit}>
    <label>${words.treasureCode}<${CodeInput} text=${view.codeForm} inputRef=${focus} /></label>
    <div class="pair">
      <button type="button" onClick=${() => showCodeForm(undefined)}>${words.cancel}</button>
      <button class="main">${words.send}</button>
    </div>
  </form>`;
}

/**
 * A hunt with display content gets only the buttons that its open treasures need. Offline, a treasure may open that the
 * phone has not loaded, and the other buttons are `spare` ones for that.
 */
function buttons() {
  if (phase() === "over" || (game.online && game.awaitsStart())) return { code: false, here: false, spare: false };
  const open = findable();
  const styled = game.info?.display !== undefined || open.some((one) => one.by_answer || one.photo);
  const all = !styled || (open.length === 0 && !isComplete());
  const hasCodes = !game.info?.codeless;
  const code = (all && hasCodes) || open.some((one) => one.by_code);
  const here = needsPosition() && (all || open.some(isByPlace));
  const unseen = !game.online && (game.page?.remaining ?? Infinity) > open.length;
  if (!unseen) return { code, here, spare: false };
  return { code: hasCodes, here: needsPosition(), spare: !code && !here && (hasCodes || needsPosition()) };
}

function Buttons() {
  if (view.codeForm !== undefined) return html`<${CodeForm} />`;
  const { code, here, spare } = buttons();
  return html`<div class="pair">
      ${code && html`<button onClick=${() => showCodeForm("")}>${words.haveCode}</button>`}
      ${here && html`<button class="main" disabled=${view.locating} onClick=${claimHere}>${words.here}</button>`}
    </div>
    ${spare && html`<p class="spare quiet">${words.spareButtons}</p>`}`;
}

/** The buttons within reach of the thumb, and the last message above them. */
export function Deck() {
  const { text, good, unseen } = view.said;
  const hasButtons = view.codeForm !== undefined || Object.values(buttons()).includes(true);
  return html`<div class="deck ${!hasButtons && (text === "" || unseen) ? "idle" : ""}">
    <div>
      <p
        class="${unseen ? "unseen" : "said"} ${good ? "good" : ""} ${text.length > LONG_MESSAGE ? "long" : ""}"
        role="status"
      >
        ${text}
      </p>
      ${hasButtons && html`<${Buttons} />`}
    </div>
  </div>`;
}
