/** A draft's generated cover, in its own colour rather than the page's. */
import { html } from "../../vendor/preact.js";
import { paletteOf } from "../../shared/colour.js";
import { Cover } from "../../shared/cover.js";

/** @param {{ hunt: string, colour?: string, children?: unknown }} props */
export const HuntCover = ({ hunt, colour, children }) =>
  html`<span class="hunt-cover" style=${paletteOf(colour, "light")} aria-hidden="true"
    ><${Cover} hunt=${hunt} />${children}</span
  >`;
