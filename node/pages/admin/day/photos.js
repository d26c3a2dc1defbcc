/** The Photos section: the gallery of what the players have sent. */
import { html, useRef, useState } from "../../vendor/preact.js";
import { useEvents } from "./activity.js";
import { useFollowing } from "./day.js";
import { usePager } from "./pager.js";
import { Badge, Dialog, Trouble as ErrorMessage } from "../parts.js";
import { PhotoDownload } from "./photo-download.js";
import { useMarks } from "./photo-marks.js";
import { Picture, usePhoto } from "./photo-picture.js";
import { readPhotos } from "./photo-requests.js";
import { sortPhotos, withNames } from "./photo-rules.js";
import { Slideshow, Viewer } from "./photo-viewer.js";
import { mebibytes, photoWords as w } from "./photo-words.js";
import { nounOf } from "./rescue.js";
import { rescueWords } from "./rescue-words.js";
import { moment, signed, w as admin } from "../words.js";

/**
 * @typedef {import("./photo-rules.js").NamedPhoto} NamedPhoto
 * @typedef {import("./photo-rules.js").Order} Order
 * @typedef {import("./photo-marks.js").Marks} Marks
 */

const PAGE_PHOTOS = 48;
/** The whole list is read again this often, for what makes no event, such as a new name or expiry. */
const REREAD_MS = 60_000;
/** The events that change photos which are listed already. */
const CHANGES = ["voided", "erased", "banned", "unbanned"];
/** The share of the quota from which the gallery warns. */
const NEARLY_FULL = 0.9;

/**
 * Follows the hunt's events. After a find, it reads only the end of the list.
 * @param {string} hunt
 */
export function usePhotoList(hunt) {
  const events = useEvents(hunt) ?? [];
  const change = useRef(/** @type {string | undefined} */ (undefined));
  change.current = events.find((one) => CHANGES.includes(one.type))?.id ?? change.current;
  const held = useRef(/** @type {{ stamp?: string, prefix?: import("./photo-requests.js").Prefix }} */ ({}));
  const read = async () => {
    const stamp = `${change.current} ${Math.floor(Date.now() / REREAD_MS)}`;
    const list = await readPhotos(hunt, { prefix: held.current.stamp === stamp ? held.current.prefix : undefined });
    held.current = { stamp, prefix: list.prefix };
    return list;
  };
  return useFollowing(read, `${change.current} ${events.find((one) => one.type === "found")?.id}`);
}

/** @param {import("./photo-requests.js").PhotoList} props */
function Summary({ photos, quota, throttled }) {
  const bytes = photos.reduce((sum, one) => sum + one.bytes, 0);
  const expires = photos.reduce((first, one) => Math.min(first, one.expires_ms), Infinity);
  return html`<p class="quiet">
      ${quota !== undefined && w.used(mebibytes(bytes), mebibytes(quota))}
      ${photos.length > 0 && ` ${w.expires(moment(expires))}`}
    </p>
    ${quota !== undefined && bytes >= NEARLY_FULL * quota && html`<p class="caution">${w.nearlyFull}</p>`}
    ${throttled && html`<p class="caution" role="status">${w.throttled}</p>`}`;
}

/** @param {{ hunt: string, photo: NamedPhoto, order: Order, marks: Marks, open: () => void }} props */
const Thumbnail = ({ hunt, photo, order, marks, open }) =>
  html`<li>
    <button aria-haspopup="dialog" onClick=${open}>
      <${Picture} ...${usePhoto(hunt, photo.id, true)} alt="" />
      <bdi>${order === "team" ? photo.station : photo.team}</bdi>
      ${order === "newest" && html`<small><bdi>${photo.station}</bdi></small>`}
      ${photo.banned && html`<${Badge} kind="over">${admin.banned}<//>`}
      ${marks.isNew(photo) && html`<span class="photo-mark new">${w.notViewed}</span>`}
      ${marks.bonusOf(photo) !== 0 && html`<span class="photo-mark">${w.bonusOf(signed(marks.bonusOf(photo)))}</span>`}
      ${marks.isPicked(photo) && html`<span class="picked" role="img" aria-label=${w.picked}>★</span>`}
    </button>
  </li>`;

/**
 * @param {{ hunt: string, photos: NamedPhoto[], order: Order, marks: Marks,
 *   open: (photo: NamedPhoto) => void }} props
 */
function Grid({ hunt, photos, order, marks, open }) {
  const { inView, list, pager } = usePager(photos, order, PAGE_PHOTOS);
  const groupOf = (/** @type {NamedPhoto} */ one) => ({ station: one.treasure, team: one.player, newest: "" })[order];
  const group = (/** @type {string} */ id) => {
    const members = inView.filter((one) => groupOf(one) === id);
    return html`<div key=${id}>
      ${order !== "newest" && html`<h3><bdi>${members[0][order]}</bdi></h3>`}
      <ul class="thumbnails" role="list">
        ${members.map((photo) => html`<${Thumbnail} key=${photo.key} ...${{ hunt, photo, order, marks }} open=${() => open(photo)} />`)}
      </ul>
    </div>`;
  };
  return html`<div class="photo-groups" tabindex="-1" ref=${list}>${[...new Set(inView.map(groupOf))].map(group)}</div>
    ${pager}`;
}

/**
 * The buttons of the slideshow. It plays the photos that were there when it began, so none appears unannounced.
 * @param {{ hunt: string, photos: NamedPhoto[], marks: Marks }} props
 */
function Play({ hunt, photos, marks }) {
  const [show, setShow] = useState(/** @type {{ keys: Set<string>, unviewed: number } | undefined} */ (undefined));
  const picked = photos.filter(marks.isPicked);
  const start = (/** @type {NamedPhoto[]} */ slides, unviewed = 0) =>
    setShow({ keys: new Set(slides.map(({ key }) => key)), unviewed });
  const close = () => setShow(undefined);
  const slides = photos.filter(({ key }) => show?.keys.has(key));
  const act = async () => (start(slides), true);
  return html`<p class="buttons">
      ${photos.length > 0 && html`<button onClick=${() => start(photos, photos.filter(marks.isNew).length)}>${w.playAll}</button>`}
      ${picked.length > 0 && html`<button class="main" onClick=${() => start(picked)}>${w.playPicks(picked.length)}</button>`}
    </p>
    ${show?.unviewed === 0 && html`<${Slideshow} photos=${slides} ...${{ hunt, close }} />`}
    ${
      Boolean(show?.unviewed) &&
      html`<${Dialog} title=${w.playAll} label=${w.play} ...${{ close, act }}>
        <p class="caution">${w.unviewed(show?.unviewed ?? 0)} ${w.playUnviewed}</p>
      <//>`
    }`;
}

/** @param {Day} day */
export function Photos(day) {
  const { file } = day;
  const hunt = day.hunt.hunt;
  const { value: list, trouble } = usePhotoList(hunt);
  const marks = useMarks(hunt);
  const [order, setOrder] = useState(/** @type {Order} */ ("station"));
  const [shown, show] = useState(/** @type {NamedPhoto | undefined} */ (undefined));
  // The list follows only with the void's event.
  const [gone, setGone] = useState(/** @type {string[]} */ ([]));
  const rejected = (/** @type {NamedPhoto} */ { key }) => setGone((before) => [...before, key]);
  const named = withNames(list?.photos ?? [], file).filter((one) => !gone.includes(one.key));
  const photos = sortPhotos(named, file, order);
  const close = () => show(undefined);
  const choice = (/** @type {Order} */ value, /** @type {string} */ label) =>
    html`<button aria-pressed=${order === value} onClick=${() => setOrder(value)}>${label}</button>`;
  const gallery = html`<div class="gallery-bar">
      <p class="order">
        ${choice("station", rescueWords.by.station)}${choice("team", rescueWords.by[nounOf(file)])}${choice("newest", w.newest)}
      </p>
      <${Play} photos=${photos.filter((one) => !one.banned)} ...${{ hunt, marks }} />
    </div>
    <${Grid} ...${{ hunt, photos, order, marks }} open=${show} />`;
  return html`<section class="card gallery" aria-labelledby="photos">
      <h2 id="photos">${list ? w.count(photos.length) : w.photos}</h2>
      <${ErrorMessage} trouble=${trouble} />
      ${list && html`<${Summary} photos=${photos} quota=${list.quota} throttled=${list.throttled} />`}
      ${photos.length > 0 ? gallery : list && html`<p>${w.none}</p>`}
    </section>
    ${photos.length > 0 && html`<${PhotoDownload} ...${day} />`}
    ${shown && html`<${Viewer} first=${shown} ...${{ hunt, file, photos, marks, rejected, close }} />`}`;
}
