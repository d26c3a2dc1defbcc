/** The Reveal card: end the hunt, judge its photos, wait for the final results, reveal them and the solutions. */
import { html, useRef, useState } from "../../vendor/preact.js";
import { changeHunt, send } from "../api.js";
import { confirmEnd } from "./closing.js";
import { MINUTE_MS, atLatest, endKeys, waitOf } from "./end-rules.js";
import { amend, readClockAhead } from "./ending.js";
import { finalityOf } from "./finality.js";
import { LateAnswersLink } from "./late-answers.js";
import { Dialog, Trouble as ErrorMessage, usePolled } from "../parts.js";
import { useMarks } from "./photo-marks.js";
import { useHasPhotos } from "./photo-warning.js";
import { photoWords } from "./photo-words.js";
import { usePhotoList } from "./photos.js";
import { hasPrizes } from "./progress-rules.js";
import { Names } from "./quoted.js";
import { rescueWords } from "./rescue-words.js";
import { useLiveTeams, useRoster } from "./roster.js";
import { moment } from "../words.js";
import { isFrozen, isLate, phaseOf } from "../../shared/hunt-model.js";
import { wordsOf } from "../../shared/words.js";

/**
 * @typedef {(keysFor: (file: Definition, now: number) => Partial<Definition>) => ReturnType<typeof amend>} AmendNow
 * @typedef {Day & { close: () => void, amendNow: AmendNow }} Asked
 */

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

const FINAL_MS = 2000;
const CLOCK_MS = 60_000;
/** Further teams that are not back are only counted. */
const NOT_BACK_MAX = 30;

/** @param {string} id */
async function readFinal(id) {
  const isFinal = await finalityOf(id);
  const { value: page } = await send("GET", `/v1/hunts/${id}/players?limit=1`);
  return { final: await isFinal(page), behind_since_ms: page.behind_since_ms };
}

/**
 * Why the results are not final; "" if they are.
 *
 * @param {Pick<Day, "hunt" | "file">} props
 * @param {{ value?: { final: boolean, behind_since_ms?: number }, trouble?: Error }} list The player list.
 * @param {number} now
 */
function whyNotFinal({ hunt, file }, { value, trouble }, now) {
  if (phaseOf(hunt, now) !== "over") return w.whyOpen;
  if (isLate(hunt, now)) return w.whyLate(moment((hunt.closes_at_ms ?? 0) + (hunt.late_ms ?? 0)));
  if (trouble || value?.behind_since_ms !== undefined) return w.whyBehind;
  if (value?.final) return "";
  return hasPrizes(file) ? w.whyPrizes : w.whyCounting;
}

/**
 * The players who have started and not finished. In a hunt that is too large to list, there may be some.
 * @param {Pick<Day, "hunt" | "board">} day
 */
function StillRunning(day) {
  const roster = useRoster(day).value;
  const running = roster?.people.filter(({ timer, banned }) => timer && !timer.finish_ms && !timer.cut_off && !banned);
  if (!running || (roster?.complete && running.length === 0)) return null;
  const { stillRunning, endFinishesNobody } = rescueWords.timer;
  return html`<p class="caution">${running.length > 0 && stillRunning(running.length)} ${endFinishesNobody}</p>`;
}

/**
 * A paused hunt ends only once it is resumed, so this resumes it, and undoing that pauses it again.
 * @param {Asked & { frozen: boolean }} props
 */
function End({ hunt, board, frozen, amendNow, again, close, doer }) {
  const [wait, setWait] = useState(true);
  const act = async (/** @type {FormData} */ fields) => {
    const pause = hunt.play === "paused" && `/v1/hunts/${hunt.hunt}/pause`;
    const choices = { wait: fields.has("wait"), secret: fields.has("secret") };
    const ended = await amendNow((file, now) => endKeys(file, now, choices));
    void confirmEnd(hunt.hunt, ended.value, doer);
    if (pause) await changeHunt("DELETE", pause).finally(again);
    const { closes_at, late_ms, frozen_at } = ended.before;
    const undo = async () => {
      if (pause) await send("PUT", pause, {});
      const reopened = await amendNow(() => ({ closes_at, late_ms, ...(choices.secret && { frozen_at }) }));
      void confirmEnd(hunt.hunt, reopened.value, doer);
      return reopened;
    };
    doer.tell(w.isEnded, undo, ended);
  };
  return html`<${Dialog} title=${w.endTitle} label=${w.end} danger ...${{ close, act }}>
    <p>${w.endHelp}</p>
    ${hunt.timer && html`<${StillRunning} ...${{ hunt, board }} />`}
    <label class="tick">
      <input type="checkbox" name="wait" checked=${wait} onChange=${() => setWait(!wait)} />
      ${w.endLate(waitOf(hunt) / MINUTE_MS)}
    </label>
    <p class=${wait ? "quiet" : "caution"} role="status">${wait ? w.waitHelp : w.endNoLate}</p>
    ${
      !frozen &&
      html`<label class="tick"><input type="checkbox" name="secret" defaultChecked /> ${w.keepSecret}</label>
        <p class="quiet">${w.keepSecretHelp}</p>`
    }
  <//>`;
}

/**
 * The teams whose phones may still hold answers.
 * @param {Day} day
 */
function NotBack(day) {
  const { teams } = useLiveTeams(day);
  if (!teams?.length) return null;
  const away = teams.filter(({ seen_ms = 0 }) => seen_ms < (day.hunt.closes_at_ms ?? 0));
  if (away.length === 0) return html`<p class="advice">${w.allBack}</p>`;
  return html`<p class="caution">
    ${w.notBack} <${Names} hunt=${day.hunt.hunt} players=${away} max=${NOT_BACK_MAX} />
  </p>`;
}

/** @param {Asked & { notBack: unknown }} props */
function StopWaiting({ hunt, file, notBack, amendNow, close, doer }) {
  const act = async () => {
    const response = await amendNow(({ closes_at, late_ms }, now) => {
      const waited = now - Date.parse(closes_at ?? "");
      if (!(waited >= 0)) throw new Error(w.endChanged);
      return { late_ms: late_ms && Math.max(1, Math.min(late_ms, waited)) };
    });
    void confirmEnd(hunt.hunt, response.value, doer);
    doer.tell(w.isNotWaiting, undefined, response);
  };
  return html`<${Dialog} title=${w.stopWaitingTitle} label=${w.stopWaiting} danger ...${{ close, act }}>
    ${notBack}
    <p>${w.stopWaitingHelp} ${file.keep_answers && w.lateAnswersKept}</p>
  <//>`;
}

/**
 * The key names this run, so that neither the next run nor a copy of the hunt inherits the release.
 * @param {Asked} props
 */
function Release({ hunt, amendNow, close, doer }) {
  const act = async () => doer.tell(w.isReleased, undefined, await amendNow(() => ({ solutions: hunt.instance })));
  return html`<${Dialog} title=${w.releaseTitle} label=${w.release} ...${{ close, act }}>
    <p>${w.releaseHelp}</p>
    <p class="caution">${w.releaseWarning}</p>
  <//>`;
}

/** @param {Asked & { why: string, over: boolean }} props */
function Confirm({ hunt, why, over, amendNow, close, doer }) {
  const act = async () => {
    const response = await amendNow((file) => {
      // The organiser has agreed to reveal a hunt with this end, and was warned accordingly.
      const end = file.closes_at && Date.parse(file.closes_at);
      if (end !== hunt.closes_at_ms || file.late_ms !== hunt.late_ms) throw new Error(w.endChanged);
      return { frozen_at: undefined };
    });
    doer.tell(w.isRevealed, undefined, response);
  };
  const label = why ? w.revealAnyway : w.revealNow;
  return html`<${Dialog} title=${w.revealTitle} danger=${why !== ""} ...${{ label, close, act }}>
    ${why && html`<p class="caution"><strong>${w.notFinal}</strong> ${why}</p>`}
    <p>${why === "" ? w.revealHelp : over ? w.revealEarly : w.revealOpen}</p>
  <//>`;
}

/**
 * Focus moves to the step when its button has done its job and disappears.
 * @param {{ name: string, title: string, done: boolean, text: unknown, more?: unknown, children?: unknown }} props
 */
const Step = ({ name, title, done, text, more, children }) =>
  html`<li class=${done ? "done" : ""}>
    <h3 tabindex="-1" data-step=${name}>${title}</h3>
    <p role="status">${text}</p>
    ${more} ${children && html`<p class="buttons">${children}</p>`}
  </li>`;

/** @param {{ hunt: string }} props */
function JudgePhotos({ hunt }) {
  const photos = usePhotoList(hunt).value?.photos.filter((one) => !one.banned) ?? [];
  const left = photos.filter(useMarks(hunt).isNew).length;
  if (photos.length === 0) return null;
  const text = left > 0 ? photoWords.unviewed(left) : photoWords.allViewed;
  return html`<${Step} name="photos" title=${photoWords.judge(photos.length)} done=${left === 0} text=${text}>
    <a class="button" href=${`#/hunt/${hunt}/photos`}>${photoWords.open}</a>
  <//>`;
}

/** @param {Day} props */
export function Reveal(props) {
  const { hunt, file, again, doer } = props;
  const hasPhotos = useHasPhotos(file);
  const id = hunt.hunt;
  const card = useRef(/** @type {HTMLElement | null} */ (null));
  const [asked, ask] = useState("");
  const clock = usePolled(() => readClockAhead(id), CLOCK_MS, [id]);
  const now = Date.now() + (clock.value ?? 0);
  const phase = phaseOf(hunt, now);
  const over = phase === "over";
  const late = isLate(hunt, now);
  const readList = async () => (over && !late ? readFinal(id) : { final: false });
  const list = usePolled(readList, FINAL_MS, [id, over, late]);
  const why = whyNotFinal(props, list, now);
  const frozen = isFrozen(hunt, now);
  // The description drops `frozen_at_ms` before the reveal takes effect.
  const revealing = !frozen && hunt.frozen_epoch !== undefined;
  const shown = !frozen && !revealing && over;

  /** @type {AmendNow} */
  const amendNow = async (keysFor) => {
    const time = Date.now() + (clock.value ?? (await readClockAhead(id)));
    return amend(id, (file) => keysFor(file, time)).finally(again);
  };
  const focus = (/** @type {string} */ name) =>
    /** @type {HTMLElement | null | undefined} */ (card.current?.querySelector(`[data-step=${name}]`))?.focus();
  const close = () => {
    ask("");
    setTimeout(() => focus(asked));
  };
  const freeze = async () => {
    await doer.run(() => amendNow((file, time) => ({ frozen_at: atLatest(file.frozen_at, time) })), w.isFrozen);
    focus("freeze");
  };
  const button = (/** @type {string} */ label, /** @type {() => unknown} */ onClick, main = false) =>
    html`<button class=${main ? "main" : ""} onClick=${onClick}>${label}</button>`;
  const withdraw = async () => {
    await doer.run(() => amendNow(() => ({ solutions: undefined })), w.isWithdrawn);
    focus("solutions");
  };
  const all = { ...props, amendNow, close };
  const hasPhones = file.join !== undefined;
  const notBack = late && hasPhones && html`<${NotBack} ...${props} />`;
  const released = file.solutions !== undefined && file.solutions === hunt.instance;
  const mayRelease = shown && !why && hunt.instance !== undefined;

  const freezes = hunt.frozen_at_ms === undefined ? undefined : moment(hunt.frozen_at_ms);
  const closes = hunt.closes_at_ms === undefined ? undefined : moment(hunt.closes_at_ms);
  const texts = {
    freeze: freezes ? (frozen ? w.frozenSince : w.freezesAt)(freezes) : over ? w.notFrozenOver : w.notFrozen,
    end: phase === "paused" ? w.pausedNoEnd : closes ? (over ? w.endedAt : w.endsAt)(closes) : w.noEnd,
    final: why ? `${w.notFinal} ${why}` : w.final,
    reveal: frozen ? w.hidden : revealing ? w.revealing : over && !why ? w.onScreen : w.onScreenLater,
    solutions: released ? w.released : mayRelease ? w.notReleased : w.releaseLater,
  };
  const hasBegun = over || (!hunt.lobby && now > (hunt.opens_at_ms ?? 0));
  return html`<section class="card reveal" aria-labelledby="reveal-title" ref=${card}>
    <h2 id="reveal-title">${w.reveal}</h2>
    <ol role="list">
      <${Step} name="end" title=${w.steps.end} done=${over} text=${hasBegun ? texts.end : w.notBegun}>
        ${!over && hasBegun && button(`${w.end}…`, () => ask("end"))}
      <//>
      ${hasPhotos && html`<${JudgePhotos} hunt=${id} />`}
      <${Step}
        name="final"
        title=${w.steps.final}
        done=${!why}
        text=${texts.final}
        more=${notBack || html`<${LateAnswersLink} ...${props} />`}
      >
        ${late && button(`${w.stopWaiting}…`, () => ask("final"))}
      <//>
      <${Step} name="reveal" title=${w.steps.reveal} done=${shown && !why} text=${texts.reveal}>
        ${frozen && button(`${w.revealNow}…`, () => ask("reveal"), !why)}
      <//>
      ${
        hasPhones &&
        file.treasures.some((one) => one.answers) &&
        html`<${Step} name="solutions" title=${w.solutionsStep} done=${released} text=${texts.solutions}>
          ${released ? button(w.withdraw, withdraw) : mayRelease && button(`${w.release}…`, () => ask("solutions"))}
        <//>`
      }
    </ol>
    <details>
      <summary data-step="freeze">${w.freezeBoard}</summary>
      <p role="status">${texts.freeze}</p>
      ${!frozen && html`<p class="buttons">${button(w.freeze, freeze)}</p>`}
    </details>
    <${ErrorMessage} trouble=${list.trouble} />
    ${asked === "end" && html`<${End} ...${all} frozen=${frozen} />`}
    ${asked === "final" && html`<${StopWaiting} ...${all} notBack=${notBack} />`}
    ${asked === "solutions" && html`<${Release} ...${all} />`}
    ${asked === "reveal" && html`<${Confirm} ...${{ ...all, why, over }} />`}
  </section>`;
}
