/** Photo stations on /play, which are loaded on demand: taking a photo, its preview, and what becomes of it. */
import { encodePicture } from "../shared/picture-encode.js";
import { placeOfAnswer } from "./actions.js";
import { changePhotos, lane, readBody, reviewLane, startLane, submitPhoto } from "./photo-lane.js";
import { discardPhoto, hasOvertaken, PHOTOS_MAX } from "./photo-rules.js";
import { Link, showCard } from "./question.js";
import { heldMs } from "./rules.js";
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
  words,
} from "./session.js";
import { html, useEffect, useLayoutEffect, useRef, useState } from "../vendor/preact.js";
import { count, loadWords, wordsOf } from "../shared/words.js";

/** @typedef {import("./game.js").Open} Open */
/** @typedef {import("./rules.js").Photo} Photo */
/** @typedef {Awaited<ReturnType<typeof placeOfAnswer>>} Placed */
/** @typedef {{ body: ArrayBuffer, taken_ms: number, placed?: Promise<Placed> }} Taken */

/** @type {typeof import("./words/photo-en.js").default} */
const w = wordsOf("photo");

const PHOTO = { pixels: 1600, bytes: 400 << 10, opaque: true };
const THUMBNAIL = { pixels: 320, bytes: 24 << 10, opaque: true };
/** @type {Record<string, string>} refusals of an upload that mean the same as these outcomes of a claim */
const ALIASES = { hunt_ended: "ended", no_photo_task: "nothing" };

/** @type {Map<string, Taken>} the photos that the player is looking at, by treasure. They outlast their cards. */
const previews = new Map();
/** The rejections that the player knows of, each as its treasure and the tries that were left. */
const announced = new Set();
onNews(({ kind }) => kind === "forgotten" && [previews, announced].forEach((kept) => kept.clear()));

/** Loads the style sheet and the texts, and starts to upload. Rejects if one is unavailable. */
export async function loadPhotos() {
  const link = Object.assign(document.createElement("link"), { rel: "stylesheet" });
  link.href = new URL("play-photo.css", import.meta.url).href;
  const styled = new Promise((onload, onerror) => document.head.append(Object.assign(link, { onload, onerror })));
  await Promise.all([styled, loadWords()]);
  if (w.take === undefined) throw new Error("cannot load the texts for photos");
  startLane();
}

/** Follows the game after each render. */
export function review() {
  reviewLane();
  for (const { id, photo } of game.page?.open ?? []) {
    const key = `${id} ${photo?.tries_left}`;
    if (!photo?.rejected || announced.has(key) || waitingFor(id) || phase() === "over") continue;
    announced.add(key);
    sayBriefly(() => w.about(titleOfTreasure(id), w.rejected));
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

/** @param {ArrayBuffer} body */
function partsOf(body) {
  const end = body.byteLength - 2;
  const start = end - new DataView(body).getUint16(end);
  return { photo: body.slice(0, start), thumbnail: body.slice(start, end) };
}

/** @param {{ body?: ArrayBuffer, part: "photo" | "thumbnail" }} props */
function Shot({ body, part }) {
  const [url, setUrl] = useState("");
  useLayoutEffect(() => {
    const made = body ? URL.createObjectURL(new Blob([partsOf(body)[part]], { type: "image/jpeg" })) : "";
    setUrl(made);
    return () => URL.revokeObjectURL(made);
  }, [body]);
  return html`<div class="shot ${part}">${url && html`<img src=${url} alt=${w.yourPhoto} />`}</div>`;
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
export function describe(entry) {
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

/** @param {{ photo: Photo }} props */
function Waiting({ photo }) {
  const { outbox } = game;
  const [body, setBody] = useState(/** @type {ArrayBuffer | undefined} */ (undefined));
  useEffect(() => void (outbox && readBody(outbox, photo.id).then(setBody, () => {})), [photo.id]);
  const discard = async () => {
    if (outbox === undefined || !confirm(w.askDelete)) return;
    await changePhotos(outbox, (state) => discardPhoto(state, photo.id));
    game.deliver();
    showCard(photo.action.treasure);
  };
  return html`<div class="photo-waiting">
    <${Shot} body=${body} part="thumbnail" />
    <div>
      <p aria-live="polite">${describeWait(photo)}</p>
      ${isUnderWay(photo) && html`<progress aria-label=${w.uploading}></progress>`}
      ${photo.claim === undefined && html`<button class="plain" onClick=${discard}>${w.delete}</button>`}
    </div>
  </div>`;
}

/** The waiting photos whose cards are gone, as after the end of the hunt. */
export function Leftovers() {
  const hasCard = (/** @type {Photo} */ { action }) =>
    phase() !== "over" && game.page?.open.some(({ id }) => id === action.treasure);
  return (game.outbox?.photos() ?? [])
    .filter((photo) => photo.claim === undefined && !hasCard(photo))
    .map(
      (photo) =>
        html`<section key=${photo.id} class="card">
          <h2>${titleOfTreasure(photo.action.treasure ?? "")}</h2>
          <${Waiting} photo=${photo} />
        </section>`,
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
  return html`<label class="button ${camera ? "main" : ""}">
    ${label}<input type="file" accept="image/*" capture=${capture} disabled=${disabled} onChange=${onChange} />
  </label>`;
}

/**
 * @param {Open} open
 * @param {Blob} file
 * @returns {Promise<string>} why it cannot be used, or ""
 */
async function take(open, file) {
  const { outbox } = game;
  const taken_ms = Date.now();
  // The player may walk on before they send it.
  const placed = game.info?.plane === "geo" ? placeOfAnswer(open) : undefined;
  if (!open.placeless) placed?.then(() => say(""));
  try {
    const body = await encodeBody(file);
    if (outbox === game.outbox) previews.set(open.id, { body, taken_ms, placed });
    return "";
  } catch (why) {
    return w.badFile[String(why)] ?? w.badFile.unreadable;
  }
}

/**
 * @param {Open} open
 * @param {Taken} taken
 * @returns {Promise<string>} why it was not queued, or ""
 */
async function send(open, taken) {
  const { outbox } = game;
  const early = await taken.placed;
  const { place, accuracy, trouble, metres } = early && !early.trouble ? early : await placeOfAnswer(open);
  say("");
  if (trouble !== undefined) return metres ? w.tooFar(count(Math.round(metres))) : trouble;
  if (hasClosed()) return words.closedNow;
  if (outbox === undefined || outbox !== game.outbox) return "";
  const draft = { action: { treasure: open.id, ...place }, accuracy, title: open.title, ...game.origin() };
  if (!(await submitPhoto(outbox, draft, taken))) return w.tooMany(count(PHOTOS_MAX));
  previews.delete(open.id);
  sayBriefly(outbox.isVolatile() ? w.keptInMemory : w.saved, true, !outbox.isVolatile());
  return "";
}

/** @param {{ open: Open }} props */
export function PhotoForm({ open }) {
  const [busy, setBusy] = useState("");
  const [trouble, setTrouble] = useState("");
  const working = useRef(false);
  const { tries_left = 0, rejected } = open.photo ?? {};
  const [photo, taken] = [waitingFor(open.id), previews.get(open.id)];
  const run = async (/** @type {string} */ label, /** @type {() => Promise<string>} */ work) => {
    if (working.current) return;
    working.current = true;
    setBusy(label);
    setTrouble(await work());
    working.current = false;
    setBusy("");
    draw();
    showCard(open.id);
  };
  if (photo !== undefined) return html`<${Waiting} photo=${photo} />`;
  const verdict =
    rejected && !taken ? `${w.rejected} ${tries_left > 0 ? words.triesLeft(tries_left) + "." : words.noTries}` : "";
  if (tries_left === 0) return html`<p class="feedback">${verdict || words.noTries}</p>`;
  const picker = {
    disabled: busy !== "",
    onFile: (/** @type {File} */ file) => run(w.preparing, () => take(open, file)),
  };
  const drop = async () => (previews.delete(open.id), "");
  const preview = html`<${Shot} body=${taken?.body} part="photo" />
    <div class="photo-buttons">
      <button class="main" onClick=${() => taken && run(words.sending, () => send(open, taken))}>${w.send}</button>
      <button onClick=${() => run("", drop)}>${w.discard}</button>
    </div>`;
  const pickers = html`<div class="photo-buttons">
    <${Picker} label=${w.take} camera ...${picker} /><${Picker} label=${w.choose} ...${picker} />
  </div>`;
  return html`<div class="photo-form">
    <p class="feedback" aria-live="polite">${busy || trouble || verdict}</p>
    ${taken ? preview : pickers}
    <p class="quiet">
      ${!open.placeless && w.there} ${w.seenBy(game.info?.photo_days ?? 0)} ${" "}<${Link}
        url=${look().privacy}
        label=${() => words.privacy}
      />
    </p>
  </div>`;
}
