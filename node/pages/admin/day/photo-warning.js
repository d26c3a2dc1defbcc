/** The warning that an action deletes photos. */
import { html } from "../../vendor/preact.js";
import { usePolled } from "../parts.js";
import { readPhotos } from "./photo-requests.js";
import { photoWords as w } from "./photo-words.js";

const EVERY_MS = 600_000;

/**
 * Whether the hunt has a photo station, or still has the photos of an earlier one.
 * @param {Definition} [file]
 */
export function useHasPhotos(file) {
  const hasStation = file?.treasures.some((one) => one.photo) === true;
  const id = !hasStation && file?.join && file.hunt;
  const read = async () => id && (await readPhotos(id).catch(() => undefined))?.photos.length;
  return Boolean(usePolled(read, EVERY_MS, [id]).value) || hasStation;
}

/** @param {{ file?: Definition, of: keyof typeof w.deletes }} props */
export const PhotoWarning = ({ file, of }) => useHasPhotos(file) && html`<p class="caution">${w.deletes[of]}</p>`;
