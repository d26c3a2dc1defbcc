/** The frame of every view of /play: its content, and below it the dock with one main button. */
import { Icon } from "../shared/icons.js";
import { html } from "../vendor/preact.js";
import { go, goNext } from "./navigation.js";
import { authored, words } from "./session.js";

/** @typedef {import("../shared/icons.js").IconName} IconName */
/** @typedef {import("../vendor/preact.js").Children} Children */

/** Characters from which a heading gets a smaller font. */
const LONG = { title: 26, sentence: 60 };

/** @param {string} text */
export const sizeOf = (text) =>
  text.length > LONG.sentence ? "is-very-long" : text.length > LONG.title ? "is-long" : "";

/** @param {{ icon: IconName, label: string, onClick: () => void }} props */
export const SideButton = ({ icon, label, onClick }) =>
  html`<button type="button" class="side" onClick=${onClick}><${Icon} name=${icon} />${label}</button>`;

const openOverview = () => go({ name: "overview", tab: "stations" });

/**
 * @param {{ label: string, icon?: IconName, busy?: boolean, form?: string, onClick?: () => void }} props `form` is the
 *   id of the form that it submits. While `busy` it ignores taps, but keeps the focus.
 */
export function MainButton({ label, icon, busy = false, form, onClick }) {
  // A button that took the focus would close the keyboard, and move away from under the finger.
  const onMouseDown = (/** @type {MouseEvent} */ event) => form && event.preventDefault();
  return html`<button
    class="main ${icon === "next" ? "is-onward" : ""}"
    form=${form}
    aria-disabled=${busy}
    onMouseDown=${onMouseDown}
    onClick=${busy ? undefined : onClick}
  >
    ${icon && !busy && html`<${Icon} name=${icon} />`}<span>${label}</span>
  </button>`;
}

export const NextButton = () => html`<${MainButton} label=${words.next} icon="next" onClick=${goNext} />`;

export const RankingButton = () =>
  html`<${MainButton} label=${words.seeRanking} onClick=${() => go({ name: "overview", tab: "ranking" })} />`;

/**
 * @param {{ kind?: string, action?: Children, side?: Children, children?: Children }} props `side` is the button beside
 *   the main one; by default it opens the overview
 */
export function View({ kind = "", action, side, children }) {
  const beside = side ?? html`<${SideButton} icon="list" label=${words.stations} onClick=${openOverview} />`;
  return html`<main class=${kind} tabindex="0">${children}</main>
    <footer class="dock">${beside}${action}</footer>`;
}

/** @param {{ icon: IconName, verb: string, chip?: string, title: string }} props What to do, and the view's title. */
export const Heading = ({ icon, verb, chip, title }) =>
  html`<p class="verb">
      <${Icon} name=${icon} /><span>${verb}</span>${chip && html`<span class="chip">${chip}</span>`}
    </p>
    <h2 class=${sizeOf(title)} tabindex="-1" ...${authored()}>${title}</h2>`;

/** @param {{ icon: IconName, children?: Children }} props A large icon that fills the room of a picture. */
export const Placeholder = ({ icon, children }) =>
  html`<div class="figure placeholder"><${Icon} name=${icon} /><b>${children}</b></div>`;

/**
 * @param {{ icon: IconName, tone?: "calm" | "warm" | "alarm", title?: string, role?: string, button?: Children,
 *   children?: Children }} props
 */
export const Note = ({ icon, tone = "calm", title, role, button, children }) =>
  html`<div class="note ${tone}">
    <${Icon} name=${icon} />
    <div role=${role} tabindex=${button ? 0 : undefined}>${title && html`<b>${title}</b>`} ${children}</div>
    ${button}
  </div>`;
