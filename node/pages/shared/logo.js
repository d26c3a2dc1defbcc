/** Three stones, in the colour of the page. */
import { html } from "../vendor/preact.js";

export function Logo() {
  return html`<svg class="logo" viewBox="0 0 64 64" aria-hidden="true">
    <ellipse cx="32" cy="52" rx="24" ry="9" />
    <ellipse cx="33" cy="33.5" rx="16" ry="7.5" />
    <ellipse cx="31" cy="18" rx="9.5" ry="6" />
  </svg>`;
}
