/** The player's page, /play/{hunt}. Its link may carry a treasure's code (`#c=`), the join code (`#j=`) or a token (`#t=`). */
import { BASE_PATH } from "../shared/base.js";
import { sleep } from "../shared/cluster.js";
import { applyColour } from "../shared/colour.js";
import { Languages } from "../shared/languages.js";
import { Logo } from "../shared/logo.js";
import { titleOf } from "../shared/names.js";
import { Picture } from "../shared/picture.js";
import { claimCode, claimHeldCode, claimHere } from "./actions.js";
import { Celebration } from "./celebration.js";
import { CodeInput, Entrance, Greeting, Replaced, Restored } from "./entrance.js";
import { playerOf } from "./identity.js";
import { hasMap, MapSection } from "./map.js";
import { Neighbours, Score } from "./neighbours.js";
import { Announcement, Dropped, Freeze, LateResults, Notices, Sanction, Schedule, Waiting } from "./notices.js";
import { authored, draw, game, hunt, huntLanguage, isMiss, look, phase, say, view, words } from "./session.js";
import { Transfer } from "./transfer.js";
import { findable, Finds, Treasures } from "./treasures.js";
import { html, render, useCallback } from "../vendor/preact.js";
import { language, loadWords } from "../shared/words.js";

/** Characters from which a message gets a smaller font, so that it leaves room for the page. */
const LONG_MESSAGE = 60;
/** How long a first visit waits for the hunt's language. */
const LANGUAGE_MS = 3000;

function Top() {
  const waiting = game.outbox?.waiting().length ?? 0;
  const state = [!game.online && words.offline, waiting > 0 && words.waiting(waiting)].filter(Boolean);
  return html`<header>
    <div>
      <${Picture} hunt=${hunt} file=${look().logo} class="emblem" fallback=${html`<${Logo} />`} />
      <h1 ...${authored()}>${game.info?.title ?? titleOf(hunt)}</h1>
    </div>
    <${Schedule} />
    ${state.length > 0 && html`<p class="chip">${state.join(" · ")}</p>`}
  </header>`;
}

/** @param {string | undefined} text what the form holds at first; undefined closes it */
function showCodeForm(text) {
  view.codeForm = text;
  draw();
}

function CodeForm() {
  const focus = useCallback((/** @type {HTMLInputElement | null} */ input) => input?.focus(), []);
  const onSubmit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const code = String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get("code")).trim();
    if (code !== "") claimCode(code);
  };
  return html`<form onSubmit=${onSubmit}>
    <label>${words.treasureCode}<${CodeInput} text=${view.codeForm} inputRef=${focus} /></label>
    <div class="pair">
      <button type="button" onClick=${() => showCodeForm(undefined)}>${words.cancel}</button>
      <button class="main">${words.send}</button>
    </div>
  </form>`;
}

/** Whether the player has nothing left to find or to wait for. */
const isComplete = () => game.page?.remaining === 0 && game.page.pending.length === 0;

/**
 * A hunt with display content gets only the buttons that its open treasures need. Offline, the list may be out of date,
 * so all buttons stay.
 */
function buttons() {
  const open = findable();
  const styled = game.info?.display !== undefined || open.some((one) => one.by_answer);
  const all = !styled || !game.online || (open.length === 0 && !isComplete());
  const running = phase() !== "over";
  return {
    code: running && (all || open.some((one) => one.by_code)),
    here: running && game.info?.plane !== "flat" && (all || open.some((one) => !one.by_code && !one.by_answer)),
  };
}

const hasButtons = () => view.codeForm !== undefined || Object.values(buttons()).includes(true);

function Buttons() {
  if (view.codeForm !== undefined) return html`<${CodeForm} />`;
  const { code, here } = buttons();
  const early = phase() === "early";
  return html`<div class="pair">
    ${code && html`<button disabled=${early} onClick=${() => showCodeForm("")}>${words.haveCode}</button>`}
    ${here && html`<button class="main" disabled=${early || view.locating} onClick=${claimHere}>${words.here}</button>`}
  </div>`;
}

/** The buttons within reach of the thumb, and the last message above them. */
function Deck() {
  const { text, good } = view.said;
  return html`<div class="deck ${!hasButtons() && text === "" ? "idle" : ""}">
    <div>
      <p class="said ${good ? "good" : ""} ${text.length > LONG_MESSAGE ? "long" : ""}" role="status">${text}</p>
      ${hasButtons() && html`<${Buttons} />`}
    </div>
  </div>`;
}

/** The organiser's welcome until the first find, unless the join form has shown it; the farewell at the end. */
function Greetings() {
  const { page, me } = game;
  const fresh = page !== undefined && page.found.length + page.won.length === 0;
  if (isComplete() && !fresh) {
    return html`<section class="finish card">
      <h2 tabindex="-1">${words.complete}</h2>
      <${Greeting} text=${look().farewell} />
    </section>`;
  }
  if (isComplete() || phase() === "over") return html`<${Greeting} text=${look().farewell} />`;
  return fresh && (me.key === undefined || phase() === "early") && html`<${Greeting} text=${look().welcome} />`;
}

/** The map may fill the first screen, which would hide that there are clues below it. */
function Shortcut() {
  const { length } = findable();
  const onClick = () => {
    const heading = /** @type {HTMLElement} */ (document.querySelector(".cards")?.parentElement?.firstElementChild);
    heading.scrollIntoView();
    heading.focus();
  };
  if (!hasMap() || length === 0 || phase() === "over") return null;
  return html`<button class="plain shortcut" onClick=${onClick}>${words.toClues(length)}</button>`;
}

function Playing() {
  if (game.page?.banned)
    return html`<main><${Notices} /><${Sanction} /><${LateResults} /><${Score} /><${Finds} /></main>`;
  return html`<main>
      <${Notices} />
      <${Sanction} />
      <${Dropped} />
      <${Waiting} />
      <${Score} />
      <${Freeze} />
      <${LateResults} />
      <${Greetings} />
      <${Shortcut} />
      <${MapSection} />
      ${phase() !== "over" && !(isComplete() && game.page?.open.length === 0) && html`<${Treasures} />`}
      <${Finds} />
      <${Neighbours} />
      <${Transfer} />
    </main>
    <${Celebration} />
    <${Deck} />`;
}

function Body() {
  if (game.unknown) return html`<main><p class="notice alarm">${words.noHunt}</p></main>`;
  if (game.access === "replaced") return html`<${Replaced} />`;
  if (game.access === "restored") return html`<${Restored} />`;
  if (game.isIn()) return html`<${Playing} />`;
  return html`<${Entrance} />`;
}

/** @param {boolean} loaded */
function onLanguage(loaded) {
  say(loaded ? "" : words.noLanguage);
}

function App() {
  return html`<${Announcement} /><${Top} /><${Body} />
    <footer><${Languages} onChange=${onLanguage} /></footer>`;
}

/** The player's standing when the page was last drawn, and whether it listed late results. */
let drawn = { standing: "", missed: false };

function renderPage() {
  // A notice at the top explains each change of it.
  const standing = [game.access, game.isIn(), game.page?.banned].join();
  const missed = game.outbox?.late().some(isMiss) ?? false;
  const typing = document.activeElement?.closest(".answer");
  if ((drawn.standing !== "" && drawn.standing !== standing) || (missed && !drawn.missed && !typing)) scrollTo(0, 0);
  drawn = { standing, missed };
  document.title = `${game.info?.title ?? titleOf(hunt)} · ${words.title}`;
  applyColour(look().colour);
  render(html`<${App} />`, root);
  const deck = root.querySelector(".deck")?.clientHeight ?? 0;
  document.documentElement.style.setProperty("--deck", `${deck}px`);
  claimHeldCode();
}

/**
 * Whoever made the link may play as its player, too, and would get the finds of all who open it.
 *
 * @param {string} token
 */
async function takeToken(token) {
  const player = playerOf(token);
  if (player === undefined) return say(words.brokenLink);
  game.followOtherTabs();
  if (game.isIn() && player !== game.me.player) {
    await game.outbox?.reload();
    const waiting = game.outbox?.waiting().length ?? 0;
    if (!confirm([words.otherPlayer, ...(waiting > 0 ? [words.wouldDrop(waiting)] : [])].join("\n\n"))) return;
  }
  game.comeWith(token);
}

/** The fragment is in no server's log, and must not stay in the address either. */
async function takeLink() {
  const link = new URLSearchParams(location.hash.slice(1));
  const [token, code, joinCode] = ["t", "c", "j"].map((name) => link.get(name));
  if (token === null && code === null && joinCode === null) return;
  history.replaceState(null, "", location.pathname);
  view.joinCode = joinCode ?? view.joinCode;
  if (token !== null) await takeToken(token);
  if (code) claimCode(code);
  draw();
}

/** What the service worker was last asked to keep. */
let asked = "";

/** Has the service worker keep the parts in use for a reload without a network, and fetch newer files. */
async function keepOffline() {
  const parts = { language, map: hasMap() };
  if (JSON.stringify(parts) === asked) return;
  asked = JSON.stringify(parts);
  try {
    const { installing, waiting, active } = await navigator.serviceWorker.register(
      `${BASE_PATH}/pages/play-worker.js`,
      { scope: `${BASE_PATH}/play/` },
    );
    (installing ?? waiting ?? active)?.postMessage(parts);
  } catch {
    // Without HTTPS there is none.
  }
}

/** The hunt's language when the words were last loaded. */
let followed = "";

async function followHuntLanguage() {
  if (game.info === undefined || (huntLanguage() ?? "") === followed) return;
  followed = huntLanguage() ?? "";
  await loadWords(followed);
  draw();
}

async function main() {
  // The hunt may have a language, which a first visit has to ask for.
  if (game.info === undefined) await Promise.race([game.lookAtHunt().catch(() => {}), sleep(LANGUAGE_MS)]);
  followed = huntLanguage() ?? "";
  await loadWords(followed);
  view.render = () => {
    renderPage();
    followHuntLanguage();
    keepOffline();
  };
  game.start();
  takeLink();
  addEventListener("hashchange", takeLink);
  draw();
}

const root = document.body.appendChild(document.createElement("div"));
main();
