/** The controls that stay in view on event day: the hunt's state, Start now or Pause, the announcement, and the sections. */
import { html, useState } from "../../vendor/preact.js";
import { changeHunt, send } from "../api.js";
import { waitForPhonesIfOver } from "./ending.js";
import { State } from "../hunts.js";
import { Dialog } from "../parts.js";
import { useHasPhotos } from "./photo-warning.js";
import { photoWords } from "./photo-words.js";
import { rescueWords } from "./rescue-words.js";
import { StartNow, Waiting, isImminent, useNow } from "./start-now.js";
import { t } from "../team-rules.js";
import { w } from "../words.js";
import { phaseOf } from "../../shared/hunt-model.js";

/** @typedef {Pick<Day, "hunt" | "again" | "doer">} Props */

const SECTIONS = /** @type {const} */ (["invite", "progress", "photos", "reveal", "winners", "export"]);

/**
 * @param {Props} props
 * @param {string} [text] None removes the announcement.
 */
function announce({ hunt, again }, text) {
  const path = /** @type {const} */ (`/v1/hunts/${hunt.hunt}/message`);
  return (text ? send("PUT", path, { text }) : send("DELETE", path)).then(again);
}

/** @param {Props} props */
export function Announcement(props) {
  const { message } = props.hunt;
  const undo = () => announce(props, message);
  return html`<section class="message announcement" aria-label=${w.message}>
    <p><small>${w.messageLabel}</small><bdi>${message}</bdi></p>
    <button class="plain" onClick=${() => props.doer.run(() => announce(props), w.isUntold, undo)}>${w.untell}</button>
  </section>`;
}

/** @param {Props & { close: () => void }} props */
function Announce(props) {
  const act = async (/** @type {FormData} */ fields) => {
    const before = props.hunt.message;
    await announce(props, String(fields.get("text")).trim());
    props.doer.tell(w.isTold, () => announce(props, before));
  };
  return html`<${Dialog} title=${w.message} label=${w.tell} close=${props.close} act=${act}>
    <label>
      ${w.messageLabel}
      <input
        name="text"
        maxlength="200"
        required
        pattern=".*\\S.*"
        autocomplete="off"
        placeholder=${w.messageExample}
      />
    </label>
  <//>`;
}

/**
 * Asks first: on a phone, its button is next to whatever the organiser is tapping.
 * @param {Props & { close: () => void }} props
 */
function Pause({ hunt, again, doer, close }) {
  const path = `/v1/hunts/${hunt.hunt}/pause`;
  const undo = () => changeHunt("DELETE", `${path}?extend=true`).finally(again);
  const act = async () => doer.tell(t.isPaused, undo, await send("PUT", path, {}).finally(again));
  return html`<${Dialog} title=${w.pauseTitle} label=${t.pause} ...${{ close, act }}
    ><p>${w.pauseHelp}</p>
    ${hunt.timer && html`<p class="caution">${rescueWords.timer.pauseWarning}</p>`}<//
  >`;
}

/** @param {Props & { close: () => void }} props */
function Resume({ hunt, again, doer, close }) {
  const act = async (/** @type {FormData} */ fields) => {
    if (!fields.has("extend")) await waitForPhonesIfOver(hunt);
    const path = `/v1/hunts/${hunt.hunt}/pause?extend=${fields.has("extend")}`;
    doer.tell(w.goesOn, undefined, await changeHunt("DELETE", path).finally(again));
  };
  return html`<${Dialog} title=${w.resume} label=${w.resume} ...${{ close, act }}>
    <p><${State} hunt=${hunt} /></p>
    <p>${t.resumeHelp}</p>
    <label class="tick"><input type="checkbox" name="extend" defaultChecked /> ${t.extend}</label>
  <//>`;
}

/** @param {Props & { file?: Definition, section: string, frozen: boolean }} props */
export function Dock({ section, frozen, ...props }) {
  const { hunt } = props;
  const [asked, ask] = useState("");
  const close = () => ask("");
  const paused = hunt.play === "paused";
  const now = useNow(hunt);
  const phase = phaseOf(hunt, now);
  const canStart = phase === "early" && !isImminent(hunt, now);
  const hasPhotos = useHasPhotos(props.file);
  return html`<div class="dock">
      <section class="controls" aria-label=${w.state}>
        ${
          phase === "early"
            ? html`<${Waiting} ...${{ hunt, now }} />`
            : html`<p role="status"><${State} ...${{ hunt, now, frozen }} brief /></p>`
        }
        <button onClick=${() => ask("announce")}>${t.announce}</button>
        ${
          (paused || !hunt.lobby) &&
          html`<button
            class=${paused ? "main" : canStart ? "spare" : ""}
            disabled=${!paused && phase === "over"}
            onClick=${() => ask(paused ? "resume" : "pause")}
          >
            ${paused ? w.resume : t.pause}
          </button>`
        }
        ${canStart && html`<button class="main" onClick=${() => ask("start")}>${rescueWords.start}</button>`}
      </section>
      <nav aria-label=${t.sections}>
        ${SECTIONS.filter((name) => name !== "photos" || hasPhotos).map(
          (name) =>
            html`<a href=${`#/hunt/${hunt.hunt}/${name}`} aria-current=${name === section ? "page" : undefined}
              >${name === "photos" ? photoWords.photos : t[name]}</a
            >`,
        )}
      </nav>
    </div>
    ${asked === "announce" && html`<${Announce} ...${props} close=${close} />`}
    ${asked === "start" && html`<${StartNow} ...${{ ...props, now, close }} />`}
    ${asked === "pause" && html`<${Pause} ...${props} close=${close} />`}
    ${asked === "resume" && html`<${Resume} ...${props} close=${close} />`}`;
}
