/** The dialogs that show photos at full size: the viewer, with Bonus, Reject and Pick, and the slideshow. */
import { html, useEffect, useLayoutEffect, useRef, useState } from "../../vendor/preact.js";
import { Badge, Dialog, Trouble as ErrorMessage, usePolled } from "../parts.js";
import { Picture, usePhoto } from "./photo-picture.js";
import { giveBonus, readReview, rejectPhoto, withdrawBonus } from "./photo-requests.js";
import { photoWords as w } from "./photo-words.js";
import { TeamMessage, reasonIn } from "./team-message.js";
import { moment, signed, w as admin } from "../words.js";

/** @typedef {import("./photo-rules.js").NamedPhoto} NamedPhoto */
/** @typedef {{ request(type: "screen"): Promise<{ release(): void }> }} WakeLocks */

const REVIEW_MS = 5000;
const SLIDE_MS = 6000;
const DEFAULT_BONUS = "5";

/**
 * Opens the dialog that gets the returned ref. The arrow keys call `step`, except in a field or another dialog.
 * @param {(by: number) => void} step
 */
function useLightbox(step) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useEffect(() => void dialog.current?.showModal(), []);
  useLayoutEffect(() => {
    const onKey = (/** @type {KeyboardEvent} */ { key, altKey, target }) => {
      const by = { ArrowLeft: -1, ArrowRight: 1 }[key];
      if (by && !altKey && !(/** @type {Element} */ (target).closest("input, dialog:not(.lightbox)"))) step(by);
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  });
  return dialog;
}

/** @param {{ by: number, step: (by: number) => void, disabled?: boolean }} props */
const Arrow = ({ by, step, disabled = false }) =>
  html`<button aria-label=${by < 0 ? w.previous : w.next} aria-disabled=${disabled} onClick=${() => step(by)}>
    ${by < 0 ? "←" : "→"}
  </button>`;

/** @param {{ hunt: string, photo: NamedPhoto, points: string, setPoints: (points: string) => void }} props */
function Bonus({ hunt, photo, points, setPoints }) {
  const review = usePolled(() => readReview(hunt, photo), REVIEW_MS, []);
  const [{ busy, trouble }, set] = useState(/** @type {{ busy?: boolean, trouble?: Error }} */ ({}));
  const bonus = review.value?.bonus;
  const submit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    if (busy || !review.value) return;
    set({ busy: true });
    const reason = reasonIn(new FormData(/** @type {HTMLFormElement} */ (event.target)));
    const change = bonus === undefined ? giveBonus(hunt, photo, Number(points), reason) : withdrawBonus(hunt, photo);
    const outcome = await change.then(
      () => ({}),
      (error) => ({ trouble: error }),
    );
    // A request whose response was lost may have taken effect.
    await review.again();
    set(outcome);
  };
  // The second click of a double click would undo the first.
  const once = (/** @type {MouseEvent} */ event) => event.detail > 1 && event.preventDefault();
  const type = (/** @type {EventOn} */ event) => setPoints(event.target.value);
  const field = html`<input
    type="number"
    min="1"
    max="1000000"
    required
    aria-label=${w.bonusPoints}
    value=${points}
    onInput=${type}
  />`;
  return html`<form class="bonus" onSubmit=${submit}>
      ${bonus === undefined && html`<${TeamMessage} />${field}`}
      <b role="status">${bonus !== undefined && w.bonusOf(signed(bonus))}</b>
      <button aria-disabled=${busy || !review.value} onClick=${once}>
        ${bonus === undefined ? w.giveBonus : w.withdrawBonus}
      </button>
    </form>
    <${ErrorMessage} trouble=${trouble ?? review.trouble} />`;
}

/** @param {{ hunt: string, photo: NamedPhoto, rejected: (photo: NamedPhoto) => void, close: () => void }} props */
function Reject({ hunt, photo, rejected, close }) {
  const act = async (/** @type {FormData} */ fields) => {
    await rejectPhoto(hunt, photo, reasonIn(fields));
    rejected(photo);
  };
  return html`<${Dialog} title=${w.rejectTitle} label=${w.reject} danger ...${{ close, act }}>
    <p class="whom">
      <b><bdi>${photo.team}</bdi></b
      ><br /><bdi>${photo.station}</bdi>
    </p>
    <p><strong>${w.deletes.photo}</strong> ${w.rejectHelp}</p>
    <${TeamMessage} />
  <//>`;
}

/**
 * It never moves on by itself, or a button could act on a photo that the organiser has not seen.
 *
 * @param {{ hunt: string, file: Definition, photos: NamedPhoto[], first: NamedPhoto,
 *   marks: import("./photo-marks.js").Marks, rejected: (photo: NamedPhoto) => void, close: () => void }} props
 */
export function Viewer({ hunt, file, photos, first, marks, rejected, close }) {
  const [viewed, view] = useState(first);
  const [asked, ask] = useState(false);
  const [points, setPoints] = useState(DEFAULT_BONUS);
  const found = photos.findIndex((one) => one.key === viewed.key);
  const exists = found >= 0;
  const photo = photos[found] ?? viewed;
  // The next photo takes the place of one that has been removed.
  const at = useRef(0);
  if (exists) at.current = found;
  const neighbour = (/** @type {number} */ by) =>
    photos[Math.min(at.current, photos.length) + (exists || by < 0 ? by : 0)];
  const step = (/** @type {number} */ by) => view(neighbour(by) ?? photo);
  const dialog = useLightbox(step);
  const loaded = usePhoto(hunt, exists ? photo.id : undefined);
  const isShown = loaded.url !== undefined || loaded.fault === "missing";
  useEffect(() => void (isShown && marks.isNew(photo) && marks.noteViewed(photo)), [isShown, photo.key]);
  const { hint, question } = file.treasures.find((one) => one.id === photo.treasure) ?? {};
  const picked = marks.isPicked(photo);
  // A thumbnail can differ from its photo, so a photo must have been seen before it is shown to everyone.
  const canPick = loaded.url !== undefined || picked;
  const actions = html`<${Bonus} key=${photo.key} ...${{ hunt, photo, points, setPoints }} />
    <button aria-pressed=${picked} aria-disabled=${!canPick} onClick=${() => canPick && marks.pick(photo)}>
      <span aria-hidden="true">${picked ? "★" : "☆"}</span> ${w.pick}
    </button>
    <button class="reject" onClick=${() => ask(true)}>${w.reject}…</button>`;
  return html`<dialog class="lightbox viewer" ref=${dialog} onClose=${close} aria-labelledby="viewer-title">
      <header>
        <div aria-live="polite">
          <h2 id="viewer-title" tabindex="-1" autofocus>
            <bdi>${photo.team}</bdi> ${photo.banned && html`<${Badge} kind="over">${admin.banned}<//>`}
          </h2>
          <p class="quiet"><bdi>${photo.station}</bdi> · ${moment(photo.time_ms)}</p>
          <p dir="auto">${[hint, question].filter(Boolean).join(" ")}</p>
        </div>
        <button class="plain" onClick=${() => dialog.current?.close()}>${admin.close}</button>
      </header>
      ${exists ? html`<${Picture} ...${loaded} alt=${w.photoOf(photo.team, photo.station)} />` : html`<p class="photo placeholder" role="alert">${w.removed}</p>`}
      <div class="steps">
        <${Arrow} by=${-1} step=${step} disabled=${!neighbour(-1)} />
        <span class="number">${exists && w.place(found + 1, photos.length)}</span>
        <${Arrow} by=${1} step=${step} disabled=${!neighbour(1)} />
      </div>
      <div class="actions">${exists && actions}</div>
    </dialog>
    ${asked && html`<${Reject} ...${{ hunt, photo, rejected }} close=${() => ask(false)} />`}`;
}

/** @param {{ hunt: string, photo: NamedPhoto, hidden: boolean }} props */
const Slide = ({ hunt, photo, hidden }) =>
  html`<figure hidden=${hidden}>
    <${Picture} ...${usePhoto(hunt, photo.id)} alt=${w.photoOf(photo.team, photo.station)} />
    <figcaption>
      <b><bdi>${photo.team}</bdi></b> <bdi>${photo.station}</bdi>
    </figcaption>
  </figure>`;

/** @param {{ hunt: string, photos: NamedPhoto[], close: () => void }} props */
export function Slideshow({ hunt, photos, close }) {
  const [turn, setTurn] = useState(0);
  const [paused, setPaused] = useState(false);
  const step = (/** @type {number} */ by) => setTurn((before) => before + by);
  const dialog = useLightbox(step);
  useEffect(() => {
    // The browser may lack either, or refuse it. A dialog cannot fill the screen, but its content can.
    dialog.current?.firstElementChild?.requestFullscreen?.().catch(() => {});
    const lock = /** @type {Navigator & { wakeLock?: WakeLocks }} */ (navigator).wakeLock
      ?.request("screen")
      .catch(() => {});
    return () => void lock?.then((held) => held?.release());
  }, []);
  useEffect(() => {
    const timer = setTimeout(() => paused || step(1), SLIDE_MS);
    return () => clearTimeout(timer);
  }, [turn, paused]);
  // The next slide loads while it is hidden.
  const slides = [...new Set([turn, turn + 1].flatMap((one) => photos.at(one % photos.length) ?? []))];
  return html`<dialog class="lightbox slideshow" ref=${dialog} onClose=${close} aria-label=${w.slideshow}>
    <div>
      ${slides.map((photo, at) => html`<${Slide} key=${photo.key} ...${{ hunt, photo }} hidden=${at > 0} />`)}
      <div class="steps">
        <${Arrow} by=${-1} step=${step} />
        <button autofocus onClick=${() => setPaused(!paused)}>${paused ? w.play : w.pause}</button>
        <${Arrow} by=${1} step=${step} />
        <button onClick=${() => dialog.current?.close()}>${admin.close}</button>
      </div>
    </div>
  </dialog>`;
}
