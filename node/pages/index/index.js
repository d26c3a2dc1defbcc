/** The start page: what Cairn is, the listed hunts, and the ways into an unlisted one and into the editor. */
import { html, render, useState } from "../vendor/preact.js";
import { Finder } from "./finder.js";
import { Hunts } from "./hunts.js";
import { HealthLine, useHunts } from "./live.js";
import { BASE_PATH } from "../shared/base.js";
import { Languages } from "../shared/languages.js";
import { loadWords, wordsOf } from "../shared/words.js";

/** @type {typeof import("./words/index-en.js").default} */
const w = wordsOf("index");

function Index() {
  const { value: hunts, failed } = useHunts();
  const [, redraw] = useState({});
  return html`<header>
      <h1><img src="${BASE_PATH}/pages/icon.svg" alt="" width="40" height="40" />Cairn</h1>
      <p class="tagline">${w.tagline}</p>
      <p class="quiet">${w.what}</p>
    </header>
    <main aria-busy=${!hunts && !failed}>
      ${failed && html`<p class="message alarm" role="alert">${w.silent}</p>`}
      ${(hunts || failed) && html`<${Finder} listed=${hunts ?? []} />`}
      <${Hunts} hunts=${hunts ?? []} />
      ${
        (hunts || failed) &&
        html`<section class="own">
          <h2>${w.own}</h2>
          <p>${w.ownHelp}</p>
          <a class="button" href="${BASE_PATH}/admin#/new">${w.create}</a>
        </section>`
      }
    </main>
    <footer>
      <a href="${BASE_PATH}/admin">${w.admin}</a>
      <${HealthLine} />
      <${Languages} onChange=${() => redraw({})} />
    </footer>`;
}

await loadWords();
render(html`<${Index} />`, document.body);
