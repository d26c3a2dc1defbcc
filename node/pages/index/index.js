/** What this is, and where it goes on: for whoever opens the address of a node. */
import { html, render, useEffect, useState } from "../vendor/preact.js";
import { BASE_PATH } from "../shared/base.js";
import { ask } from "../shared/cluster.js";
import { Languages } from "../shared/languages.js";
import { titleOf } from "../shared/names.js";
import { phaseOf } from "../shared/hunt-model.js";
import { formatTime, loadWords, wordsOf } from "../shared/words.js";

/** @typedef {import("../shared/hunt-model.js").Hunt} Hunt */

/** @type {typeof import("./words/index-en.js").default} */
const w = wordsOf("index");

/** @param {Hunt} hunt */
function stateOf(hunt) {
  const phase = phaseOf(hunt, Date.now());
  if (phase !== "early") return w.phases[phase];
  return hunt.opens_at_ms ? w.opens(formatTime(hunt.opens_at_ms, { dateStyle: "full", timeStyle: "short" })) : w.lobby;
}

/** @param {{ hunt: Hunt }} props */
const Card = ({ hunt }) => {
  const title = hunt.title || titleOf(hunt.hunt);
  return html`<li>
    <h2>${title}</h2>
    <p class="quiet">${stateOf(hunt)}</p>
    ${hunt.message && html`<p class="message">${hunt.message}</p>`}
    <p class="links">
      ${hunt.join && html`<a class="button main" href="${BASE_PATH}/play/${hunt.hunt}" aria-label="${w.play}: ${title}">${w.play}</a>`}
      <a class="button" href="${BASE_PATH}/screen/${hunt.hunt}" aria-label="${w.screen}: ${title}">${w.screen}</a>
    </p>
  </li>`;
};

function Index() {
  const [hunts, set] = useState(/** @type {Hunt[] | undefined} */ (undefined));
  const [silent, fail] = useState(false);
  const [, redraw] = useState({});
  useEffect(() => {
    ask("/v1/hunts").then(
      // A browser on the node's own machine may be trusted, but it should see what the public sees.
      (answer) => set(answer.hunts.filter((/** @type {{ listed?: false }} */ hunt) => hunt.listed !== false)),
      () => fail(true),
    );
  }, []);
  return html`<header>
      <img src="${BASE_PATH}/pages/icon.svg" alt="" width="72" height="72" />
      <h1>Cairn</h1>
      <p>${w.what}</p>
    </header>
    <main aria-busy=${!hunts && !silent}>
      ${silent && html`<p role="alert">${w.silent}</p>`} ${hunts?.length === 0 && html`<p>${w.none}</p>`}
      <ul role="list">
        ${(hunts ?? []).map((hunt) => html`<${Card} key=${hunt.hunt} hunt=${hunt} />`)}
      </ul>
    </main>
    <footer>
      <a href="${BASE_PATH}/admin">${w.admin}</a>
      <a href="${BASE_PATH}/v1/openapi.yaml">${w.api}</a>
      <${Languages} onChange=${() => redraw({})} />
    </footer>`;
}

await loadWords();
render(html`<${Index} />`, document.body);
