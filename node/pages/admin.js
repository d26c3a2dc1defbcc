/** The organiser's page: who he is, and which part of it the address names behind its `#`. */
import { html, render, useEffect, useRef, useState } from "./vendor/preact.js";
import { findRefusal, signIn, signOut, signature, token } from "./admin-api.js";
import { ClusterPage } from "./admin-cluster.js";
import { countDrafts, discardAllDrafts } from "./admin-draft.js";
import { Editor } from "./admin-editor.js";
import { Figures } from "./admin-figures.js";
import { Hunts } from "./admin-hunts.js";
import { Dialog, Told, useDoer } from "./admin-parts.js";
import { PlayerPage } from "./admin-player.js";
import { Run } from "./admin-run.js";
import { w } from "./admin-words.js";
import { BASE_PATH } from "./base.js";
import { learnNodes } from "./cluster.js";
import { Languages } from "./languages.js";
import { language, loadWords } from "./words.js";

/** @typedef {import("./admin-parts.js").Doer} Doer */

/** @param {{ refusal: import("./admin-api.js").Refusal, again: () => void }} props */
function SignIn({ refusal, again }) {
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const fields = new FormData(/** @type {HTMLFormElement} */ (event.target));
    signIn(String(fields.get("token")).trim(), String(fields.get("name")).trim());
    again();
  };
  const wrong = token() !== "" && refusal.status === 401;
  return html`<main class="signin">
    <h1 tabindex="-1">${w.signIn}</h1>
    <p>${w.signInHelp}</p>
    ${(wrong || refusal.status !== 401) && html`<p class="trouble" role="alert">${wrong ? w.wrongToken : refusal.message}</p>`}
    <form onSubmit=${submit}>
      <label>${w.token}<input name="token" type="password" required autocomplete="current-password" /></label>
      <label>${w.yourName}<input name="name" maxlength="40" autocomplete="name" value=${signature()} /></label>
      <p class="buttons"><button class="main">${w.signIn}</button></p>
    </form>
  </main>`;
}

const readRoute = () =>
  location.hash
    .replace(/^#?\/?/, "")
    .split("/")
    .map(decodeURIComponent);

/** @param {{ doer: Doer }} props */
function Page({ doer }) {
  const [route, go] = useState(readRoute);
  const main = useRef(/** @type {HTMLElement | null} */ (null));
  useEffect(() => {
    const turn = () => {
      go(readRoute());
      scrollTo(0, 0);
    };
    addEventListener("hashchange", turn);
    return () => removeEventListener("hashchange", turn);
  }, []);
  const [part, id = "", player] = route;
  const first = useRef(true);
  useEffect(() => {
    document.title = `${main.current?.querySelector("h1")?.textContent ?? ""} – Cairn`;
  }, [route, language]);
  useEffect(() => {
    if (!first.current) main.current?.querySelector("h1")?.focus();
    first.current = false;
  }, [route]);
  const pages = {
    cluster: () => html`<${ClusterPage} />`,
    edit: () => html`<${Editor} key=${id} ...${{ id, doer }} />`,
    hunt: () =>
      player
        ? html`<${PlayerPage} key=${player} hunt=${id} id=${player} doer=${doer} />`
        : html`<${Run} key=${id} ...${{ id, doer }} />`,
    new: () => html`<${Editor} key="" id="" doer=${doer} />`,
  };
  const page = part in pages ? pages[/** @type {keyof typeof pages} */ (part)] : () => html`<${Hunts} />`;
  return html`<main ref=${main}>${page()}</main>`;
}

function Admin() {
  const [refusal, refuse] = useState(/** @type {import("./admin-api.js").Refusal | undefined | null} */ (null));
  const [, redraw] = useState({});
  const doer = useDoer();
  const again = () => findRefusal().then(refuse);
  useEffect(() => {
    void again();
    learnNodes().catch(() => {});
  }, []);
  const [leaving, setLeaving] = useState(false);
  const leave = async () => {
    discardAllDrafts();
    signOut();
    // The editor must close at once, or its next change would store the draft again.
    refuse(null);
    void again();
  };
  const askToLeave = () => (countDrafts() > 0 ? setLeaving(true) : leave());
  return html`<header class="top">
      <a class="home" href="${BASE_PATH}/"
        ><img src="${BASE_PATH}/pages/icon.svg" alt="" width="28" height="28" /> Cairn</a
      >
      ${refusal === undefined && html`<nav aria-label=${w.parts}><a href="#/">${w.hunts}</a><a href="#/cluster">${w.cluster}</a></nav>`}
      <span class="end">
        ${refusal === undefined && token() !== "" && html`<button type="button" class="plain" onClick=${askToLeave}>${w.signOut}</button>`}
      </span>
    </header>
    ${refusal === undefined && html`<${Figures} /><${Page} doer=${doer} />`}
    ${refusal && html`<${SignIn} refusal=${refusal} again=${again} />`}
    ${
      leaving &&
      html`<${Dialog} title=${w.signOut} label=${w.signOut} danger close=${() => setLeaving(false)} act=${leave}>
        <p>${w.signOutHelp(countDrafts())}</p>
      <//>`
    }
    <footer><${Languages} onChange=${() => redraw({})} /></footer>
    <${Told} doer=${doer} />`;
}

await loadWords();
render(html`<${Admin} />`, document.body);
