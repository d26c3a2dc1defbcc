/** The addresses that an organiser hands out, and the reasons why they may not work on a phone. */
import { html } from "./vendor/preact.js";
import { w } from "./admin-words.js";
import { BASE_URL } from "./base.js";
import { isThisMachine, withJoinCode } from "./screen-link.js";

/**
 * Browsers give a position only to a secure context, and players get the same origin as this page.
 *
 * @param {{ plane: string }} props
 */
export const PositionNeedsHttps = ({ plane }) =>
  plane === "geo" && !isSecureContext && html`<p class="trouble">${w.needsHttps}</p>`;

/** @param {{ hunt: import("./admin-hunts.js").Hunt, code?: string }} props */
export function PlayerLinks({ hunt, code }) {
  const plain = `${BASE_URL}/play/${hunt.hunt}`;
  const link = (/** @type {string} */ label, /** @type {string} */ address) =>
    html`<dt>${label}</dt>
      <dd><a href=${address} target="_blank" rel="noopener">${address}</a></dd>`;
  return html`<dl class="addresses">
      ${link(w.playLink, plain)} ${code && link(w.playLinkWithCode, withJoinCode(plain, code))}
    </dl>
    ${isThisMachine && html`<p class="advice">${w.onlyThisMachine}</p>`}
    <${PositionNeedsHttps} plane=${hunt.plane} />`;
}
