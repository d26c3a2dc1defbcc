/** The link to a page of the manual (cmake/guide.cmake). It opens a new tab, so that no input is lost. */
import { html } from "../vendor/preact.js";
import { BASE_PATH } from "../shared/base.js";
import { w } from "./words.js";
import { language } from "../shared/words.js";

/** @param {{ page: "event-day" | "editor" | "import" | "troubleshoot" }} props */
export function Help({ page }) {
  const [name, lang] = page === "event-day" && language !== "en" ? [`checklist-${language}`, language] : [page, "en"];
  return html`<a href="${BASE_PATH}/pages/help/${name}.html" hreflang=${lang} target="_blank" rel="noopener"
    >${w.help}</a
  >`;
}
