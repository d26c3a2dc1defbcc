/** The link to a page of the manual (cmake/guide.cmake). It opens a new tab, so that no input is lost. */
import { html } from "../vendor/preact.js";
import { BASE_PATH } from "../shared/base.js";
import { w } from "./words.js";

/** @param {{ page: "event-day" | "editor" | "import" | "troubleshoot" }} props */
export const Help = ({ page }) =>
  html`<a href="${BASE_PATH}/pages/help/${page}.html" hreflang="en" target="_blank" rel="noopener">${w.help}</a>`;
