/** Photo stations on /play, which are loaded on demand: taking a photo, and what becomes of it. */
import { Icon } from "../shared/icons.js";
import { encodePicture } from "../shared/picture-encode.js";
import { count, wordsOf } from "../shared/words.js";
import { html, useState } from "../vendor/preact.js";
import { placeOfAnswer } from "./actions.js";
import { decisionsOn, StationDecisions } from "./decisions.js";
import { MainButton, NextButton, Note, Placeholder } from "./dock.js";
import { isSeen, markSeen } from "./navigation.js";
import { loadStyle } from "./on-demand.js";
import { changePhotos, lane, reviewLane, startLane, submitPhoto } from "./photo-lane.js";
import { discardPhoto, hasOvertaken, PHOTOS_MAX } from "./photo-rules.js";
import { heldMs } from "./rules.js";
import { photoPart, reviewSent, sentPhoto, sentStations } from "./sent-photos.js";
import {
  accuracyAdvice,
  COARSE_M,
  draw,
  game,
  hasClosed,
  look,
  onNews,
  phase,
  say,
  sayBriefly,
  titleOfTreasure,
  view,
  words,
} from "./session.js";
import { Link, Station } from "./station.js";
import { OnwardButton } from "./task.js";

/** @typedef {import("./rules.js").Photo} Photo */
/** @typedef {Awaited<ReturnType<typeof placeOfAnswer>>} Placed */
/** @typedef {{ body: ArrayBuffer, url: string, taken_ms: number, placed?: Promise<Placed> }} Taken */

/** @type {typeof import("./words/photo-en.js").default} */
const w = wordsOf("photo");

const PHOTO = { pixels: 1600, bytes: 400 << 10, opaque: true };
const THUMBNAIL = { pixels: 320, bytes: 24 << 10, opaque: true };
/** @type {Record<string, string>} refusals of an upload that mean the same as these outcomes of a claim */
const ALIASES = { hunt_ended: "ended", no_photo_task: "nothing" };

/** @type {Map<string, Taken>} the photos that are not queued yet, by treasure. They outlast their views. */
const previews = new Map();
/** The rejections that the player knows of, each as its treasure and the tries that were left. */
const announced = new Set();
onNews(({ kind }) => kind === "forgotten" && [previews, announced].forEach((kept) => kept.clear()));

/** Starts to upload. Rejects if the style sheet or the texts are unavailable. */
export async function start() {
  await loadStyle("play-photo.css");
  if (w.take === undefined) throw new Error("cannot load the texts for photos");
  view.describePhoto = describe;
  startLane();
}

/** Follows the game after each render. */
export function review() {
  reviewSent();
  reviewLane();
  for (const { id, photo } of game.page?.open ?? []) {
    const key = `${id} ${photo?.tries_left}`;
    if (!photo?.rejected || announced.has(key) || waitingFor(id) || phase() === "over") continue;
    announced.add(key);
    // The decision has a notice of its own, if the player's page still lists it.
    sayBriefly(() => w.about(titleOfTreasure(id), w.rejected), false, decisionsOn(id).length > 0);
  }
}

/**
 * The body of an upload: the photo, its thumbnail, and the thumbnail's length. Rejects like encodePicture().
 *
 * @param {Blob} file
 */
async function encodeBody(file) {
  const { picture } = await encodePicture(file, PHOTO);
  const { picture: thumbnail } = await encodePicture(picture, THUMBNAIL);
  return new Blob([picture, thumbnail, Uint8Array.of(thumbnail.size >> 8, thumbnail.size)]).arrayBuffer();
}

/** @param {{ url?: string, label?: string, isOff?: boolean }} props A photo as a print, with a label in its corner. */
const Print = ({ url, label, isOff }) =>
  html`<div class="figure print">
    ${url && html`<img src=${url} alt=${w.yourPhoto} />`}
    ${label && html`<p class="chip ${isOff ? "clock" : ""}">${label}</p>`}
  </div>`;

/**
 * @param {string} id of a station that is closed
 * @param {string} label
 */
export const printOf = (id, label) => sentPhoto(id) && html`<${Print} url=${sentPhoto(id)} label=${label} />`;

/** @param {string} id of a station that is closed */
export const thumbnailOf = (id) => sentPhoto(id) && html`<img src=${sentPhoto(id)} alt="" />`;

/** The last two photos of this phone that count. */
export function album() {
  const ids = sentStations().filter((id) => game.holds(id) && sentPhoto(id));
  return ids.length > 0 && html`<div class="figure album">${ids.slice(-2).map((id) => printOf(id, ""))}</div>`;
}

/** @param {string} treasure */
const waitingFor = (treasure) => game.outbox?.photos().find(({ action }) => action.treasure === treasure);

/** @param {Photo} photo */
const isUnderWay = (photo) => game.online && heldMs(photo, Date.now()) > 0;

/** @param {Photo} photo */
function describeWait(photo) {
  if (!game.online) return w.waiting.offline;
  if (isUnderWay(photo)) return w.uploading;
  if (phase() === "paused") return w.waiting.paused;
  return photo.claim === undefined ? w.waiting[lane.obstacle ?? "turn"] : w.checking;
}

/**
 * How a claim has ended, if photos have a part in that.
 *
 * @param {import("./rules.js").Entry} entry
 * @returns {string | undefined}
 */
function describe(entry) {
  const { action, result, rejection, photo_id, accuracy = 0 } = entry;
  if (game.outbox?.photos().some((photo) => hasOvertaken(entry, photo))) return w.overtaken;
  const code = ALIASES[rejection?.code ?? ""] ?? rejection?.code ?? result?.outcome ?? "";
  if (photo_id === undefined || ["found", "already"].includes(code)) return undefined;
  const misplaced = code === "nothing" && (action.lat ?? action.x) !== undefined;
  const advice = accuracy > COARSE_M ? ` ${accuracyAdvice(accuracy)}` : "";
  const known = result?.why === "banned" ? words.banned : (w.failed[code] ?? words.said[code]);
  const why = misplaced ? w.misplaced + advice : (known ?? words.refused(rejection?.detail ?? code));
  return w.about(titleOfTreasure(action.treasure ?? ""), why);
}

/** @param {{ photo: Photo, title?: string }} props */
function Waiting({ photo, title }) {
  const { outbox } = game;
  const discard = async () => {
    if (outbox === undefined || !confirm(w.askDelete)) return;
    await changePhotos(outbox, (state) => discardPhoto(state, photo.id));
    game.deliver();
  };
  return html`<div class="photo-waiting">
    <${Note} icon="clock" title=${title}>
      <p aria-live="polite">${describeWait(photo)}</p>
      ${isUnderWay(photo) && html`<progress aria-label=${w.uploading}></progress>`}
      ${photo.claim === undefined && !isUnderWay(photo) && html`<button class="plain" onClick=${discard}>${w.delete}</button>`}
    <//>
  </div>`;
}

/** The waiting photos whose stations are gone, as after the end of the hunt. */
export function Leftovers() {
  const hasStation = (/** @type {Photo} */ { action }) =>
    phase() !== "over" && game.page?.open.some(({ id }) => id === action.treasure);
  return (game.outbox?.photos() ?? [])
    .filter((photo) => photo.claim === undefined && !hasStation(photo))
    .map(
      (photo) =>
        html`<${Waiting} key=${photo.id} photo=${photo} title=${titleOfTreasure(photo.action.treasure ?? "")} />`,
    );
}

/** @param {{ label: string, camera?: boolean, disabled: boolean, onFile: (file: File) => void }} props */
function Picker({ label, camera, disabled, onFile }) {
  const onChange = (/** @type {{ currentTarget: HTMLInputElement }} */ { currentTarget: input }) => {
    const file = input.files?.[0];
    if (file !== undefined) onFile(file);
    input.value = ""; // the same file may be chosen again
  };
  const capture = camera ? "environment" : undefined;
  return html`<label class="picker button ${camera ? "main" : "plain"}">
    ${camera && html`<${Icon} name="camera" />`}<span>${label}</span>
    <input type="file" accept="image/*" capture=${capture} disabled=${disabled} onChange=${onChange} />
  </label>`;
}

/** @param {string} id */
function dropPreview(id) {
  URL.revokeObjectURL(previews.get(id)?.url ?? "");
  previews.delete(id);
}

/**
 * @param {Api.OpenTreasure} open
 * @param {Blob} file
 * @param {boolean} isConfirmed the camera has asked already, so the photo is queued at once
 * @returns {Promise<string>} why it cannot be used or was not queued, or ""
 */
async function take(open, file, isConfirmed) {
  const { outbox } = game;
  const taken_ms = Date.now();
  // The player may walk on before they send it.
  const placed = game.info?.plane === "geo" ? placeOfAnswer(open) : undefined;
  if (!open.placeless) placed?.then(() => say(""));
  const body = await encodeBody(file).catch((why) => w.badFile[String(why)] ?? w.badFile.unreadable);
  if (typeof body === "string") return body;
  if (outbox !== game.outbox) return "";
  const taken = { body, url: URL.createObjectURL(photoPart(body)), taken_ms, placed };
  dropPreview(open.id);
  previews.set(open.id, taken);
  draw();
  return isConfirmed ? send(open, taken, true) : "";
}

/**
 * @param {Api.OpenTreasure} open
 * @param {Taken} taken
 * @param {boolean} [isFresh] its position cannot have improved yet
 * @returns {Promise<string>} why it was not queued, or ""
 */
async function send(open, taken, isFresh = false) {
  const { outbox } = game;
  const early = await taken.placed;
  const { place, accuracy, trouble, metres } = early && (isFresh || !early.trouble) ? early : await placeOfAnswer(open);
  say("");
  if (trouble !== undefined) return metres ? w.tooFar(count(Math.round(metres))) : trouble;
  if (hasClosed()) return words.closedNow;
  if (outbox === undefined || outbox !== game.outbox) return "";
  const draft = { action: { treasure: open.id, ...place }, accuracy, title: open.title, ...game.origin() };
  if (!(await submitPhoto(outbox, draft, taken))) return w.tooMany(count(PHOTOS_MAX));
  dropPreview(open.id);
  markSeen("photos");
  sayBriefly(outbox.isVolatile() ? w.keptInMemory : w.saved, !outbox.isVolatile(), !outbox.isVolatile());
  return "";
}

/** @param {{ open: Api.OpenTreasure }} props What the organiser has said of the last photo. */
function Rejection({ open }) {
  const tries = open.photo?.tries_left;
  const hasMessage = decisionsOn(open.id).find(({ type }) => type === "voided")?.reason;
  return html`${hasMessage && html`<${StationDecisions} id=${open.id} isOpen />`}
    <p class=${hasMessage ? "quiet small footnote" : "feedback"}>
      ${!hasMessage && w.rejected} ${tries ? `${words.triesLeft(tries)}.` : words.noTries}
    </p>`;
}

/** @param {{ open: Api.OpenTreasure }} props */
export function PhotoTask({ open }) {
  const [busy, setBusy] = useState("");
  const [trouble, setTrouble] = useState("");
  const { tries_left = 0, rejected } = open.photo ?? {};
  const [photo, taken, sent] = [waitingFor(open.id), previews.get(open.id), sentPhoto(open.id)];
  const run = async (/** @type {string} */ label, /** @type {() => Promise<string>} */ work) => {
    setBusy(label);
    setTrouble(await work());
    setBusy("");
    draw();
  };
  const frame = { open, icon: "camera", verb: words.verbs.photo };
  if (photo !== undefined)
    return html`<${Station} ...${frame} action=${html`<${NextButton} />`}
      ><${Print} url=${sent} /><${Waiting} photo=${photo}
    /><//>`;
  const picker = (/** @type {string} */ label, /** @type {boolean} */ camera) =>
    html`<${Picker}
      label=${label}
      camera=${camera}
      disabled=${busy !== ""}
      onFile=${(/** @type {File} */ file) => run(w.preparing, () => take(open, file, camera))}
    />`;
  const discard = () => run("", async () => (dropPreview(open.id), ""));
  const submit = html`<${MainButton}
    label=${view.busy || busy || w.send}
    busy=${busy !== ""}
    onClick=${() => taken && run(words.sending, () => send(open, taken))}
  />`;
  const action = taken
    ? submit
    : tries_left > 0
      ? picker(busy || (rejected ? w.takeAgain : w.take), true)
      : html`<${OnwardButton} />`;
  const links = taken
    ? html`<button class="plain" disabled=${busy !== ""} onClick=${discard}>${w.discard}</button>`
    : tries_left > 0 && picker(w.choose, false);
  const print = (taken || sent) && html`<${Print} url=${taken?.url ?? sent} label=${!taken && w.doesNotCount} isOff />`;
  const privacy = html`${words.photosSeen(game.info?.photo_days ?? 0)}${" "}
    <${Link} url=${look().privacy} label=${() => words.privacy} />`;
  return html`<${Station}
    ...${frame}
    action=${action}
    links=${links}
    figure=${!print && html`<${Placeholder} icon="camera">${open.placeless ? w.goesHere : w.there}<//>`}
  >
    ${print} ${(rejected || tries_left === 0) && !taken && html`<${Rejection} open=${open} />`}
    <p class="feedback" aria-live="polite">${trouble}${trouble && taken && ` ${words.keepOpen}`}</p>
    ${!isSeen("photos") && html`<p class="quiet small">${privacy}</p>`}
  <//>`;
}
