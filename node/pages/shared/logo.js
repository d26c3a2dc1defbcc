/** Logos: Cairn's and the organiser's. */
import { plateFor } from "./colour.js";
import { usePicture } from "./picture.js";
import { html, useState } from "../vendor/preact.js";

/** The side of the thumbnail from which a logo's colour is taken. */
const SAMPLE_PX = 24;

/** Three stones, in the colour of the page. */
export function Logo() {
  return html`<svg class="logo" viewBox="0 0 64 64" aria-hidden="true">
    <ellipse cx="32" cy="52" rx="24" ry="9" />
    <ellipse cx="33" cy="33.5" rx="16" ry="7.5" />
    <ellipse cx="31" cy="18" rx="9.5" ry="6" />
  </svg>`;
}

/**
 * The organiser's logo, on a plate that keeps it visible on their colour. `children` stand in while there is none.
 * @param {{ hunt: string, look: { logo?: unknown, colour?: unknown }, children?: unknown }} props
 */
export function Emblem({ hunt, look, children }) {
  const url = usePicture(hunt, look.logo);
  const [pixels, setPixels] = useState(/** @type {ArrayLike<number>} */ ([]));
  const onLoad = (/** @type {Event} */ { currentTarget }) => {
    const canvas = document.createElement("canvas").getContext("2d");
    canvas?.drawImage(/** @type {HTMLImageElement} */ (currentTarget), 0, 0, SAMPLE_PX, SAMPLE_PX);
    setPixels(canvas?.getImageData(0, 0, SAMPLE_PX, SAMPLE_PX).data ?? []);
  };
  if (url === undefined) return children;
  const background = plateFor(pixels, look.colour);
  return html`<img class="hunt-logo" src=${url} alt="" style=${{ background }} onLoad=${onLoad} />`;
}
