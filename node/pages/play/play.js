/**
 * The player's page, /play/{hunt}. Its link may carry a treasure's code (`#c=`), the join code (`#j=`), a token (`#t=`)
 * with its team's code (`&e=`), the code that shows a question (`#q=`), or the request to join without a form (`#guest=1`).
 */
import { Problem, sleep } from "../shared/cluster.js";
import { applyColour } from "../shared/colour.js";
import { Languages } from "../shared/languages.js";
import { checkLink } from "./access.js";
import { claimCode, claimHeldCode } from "./actions.js";
import { Celebration } from "./celebration.js";
import { Deck } from "./deck.js";
import { describeFailure, Entrance, Replaced, Restored } from "./entrance.js";
import { Greetings, Lobby, Stories } from "./greetings.js";
import { Header, huntTitle } from "./header.js";
import { isBusy, playerOf } from "./identity.js";
import { keepOffline, linkManifest } from "./install.js";
import { hasMap, MapSection } from "./map.js";
import { hasEnded, Neighbours, Score } from "./neighbours.js";
import { Announcement, Dropped, Freeze, LateResults, Notices, Sanction, Waiting } from "./notices.js";
import { scan } from "./scan.js";
import {
  draw,
  game,
  hasPhotos,
  hunt,
  huntLanguage,
  isMiss,
  look,
  phase,
  say,
  sayBriefly,
  view,
  words,
} from "./session.js";
import { Transfer } from "./transfer.js";
import { findable, Finds, isComplete, Treasures } from "./treasures.js";
import { Vouchers } from "./voucher.js";
import { html, render, useEffect, useState } from "../vendor/preact.js";
import { loadWords } from "../shared/words.js";

/** How long a first visit waits for the hunt's language. */
const LANGUAGE_MS = 3000;

const isPlaying = () => !game.unknown && game.mayPlay() && !game.page?.banned;
const isInLobby = () => isPlaying() && game.awaitsStart();

/** The map may fill the first screen, which would hide that there are clues below it. */
function Shortcut() {
  const { length } = findable();
  const onClick = () => {
    const heading = /** @type {HTMLElement} */ (document.querySelector(".cards")?.parentElement?.firstElementChild);
    heading.scrollIntoView();
    heading.focus();
  };
  if (!hasMap() || length === 0) return null;
  return html`<button class="plain shortcut" onClick=${onClick}>${words.toClues(length)}</button>`;
}

/** Only guests need this module, so it is loaded on demand. Offline it may be missing. */
const loadGuest = () => import("./guest.js").catch(() => undefined);

function ChangeName() {
  const [module, setModule] = useState(/** @type {Awaited<ReturnType<typeof loadGuest>>} */ (undefined));
  useEffect(() => void (game.me.guest && loadGuest().then(setModule)), [game.me.guest]);
  return module && html`<${module.ChangeName} />`;
}

/** @type {typeof import("./finale.js") | "loading" | "failed" | undefined} The result's screen is loaded on demand, too. */
let finale;

/** A browser never repeats a failed import, so without a signal it is left for the next poll. */
async function loadFinale() {
  finale = "loading";
  const response = await fetch(new URL("play-finale.js", import.meta.url)).catch(() => undefined);
  if (!response?.ok) return void (finale = undefined);
  try {
    const module = await import("./finale.js");
    await module.loadFinale();
    finale = module;
  } catch {
    finale = "failed";
  }
  draw();
}

let wantsPhotos = false;

/** Only a hunt with photo stations loads their code. */
async function loadPhotos() {
  wantsPhotos = true;
  try {
    const module = await import("./photo.js");
    await module.loadPhotos();
    view.photos = module;
  } catch {
    view.photos = null;
  }
  draw();
}

function Photos() {
  if (view.photos) return html`<${view.photos.Leftovers} />`;
  const reload = html`<p class="next"><button onClick=${() => location.reload()}>${words.reloadForPhotos}</button></p>`;
  return view.photos === null && reload;
}

function Ending() {
  useEffect(() => void (finale ?? loadFinale()), [game.page]);
  if (typeof finale === "object") return html`<${finale.Finale} />`;
  const reload = html`<p class="next"><button onClick=${() => location.reload()}>${words.reloadForResult}</button></p>`;
  return html`<${Score} />${finale === "failed" && reload}`;
}

/** After a route, the list still explains a prize that has run out. */
const isFinishEnough = () =>
  isComplete() && view.verdicts.size === 0 && !(game.page?.open.length && game.page.found.length);

function Playing() {
  if (game.page?.banned)
    return html`<main><${Notices} /><${Sanction} /><${LateResults} /><${Score} /><${Finds} /></main>`;
  const notices = html`<${Notices} /><${Sanction} /><${Dropped} /><${Waiting} /><${Photos} />`;
  const lobby = html`<main>
    <${Vouchers} />${notices}<${Lobby}><${ChangeName} /><//><${LateResults} /><${Transfer} />
  </main>`;
  const isOver = phase() === "over";
  const ending = html`<${LateResults} /><${Ending} />`;
  const standing = html`<${Score}><${ChangeName} /><//>
    <${Freeze} /><${LateResults} /><${Stories} /><${Greetings} /><${Shortcut} />`;
  const playing = html`<main class="playing">
    <div class="top"><${Vouchers} />${notices}${isOver ? ending : standing}</div>
    <div class="map-column ${game.info?.plane}"><${MapSection} /></div>
    <div class="clues">
      ${!isOver && !isFinishEnough() && html`<${Treasures} />`}
      <${Finds} />
      ${!hasEnded() && html`<${Neighbours} />`}
      <${Transfer} />
    </div>
  </main>`;
  // The bar outlasts the lobby, since screen readers announce changes only in a region that they know.
  return html`${isInLobby() ? lobby : playing}<${Celebration} /><${Deck} />`;
}

function Body() {
  if (game.unknown) return html`<main><p class="notice alarm">${words.noHunt}</p></main>`;
  if (game.access === "replaced") return html`<${Replaced} />`;
  if (game.access === "restored") return html`<${Restored} />`;
  if (game.isIn()) return html`<${Playing} />`;
  if (view.joining) return html`<main><p class="next" role="status">${words.joining}</p></main>`;
  return html`<${Entrance} />`;
}

/** @param {boolean} loaded */
function onLanguage(loaded) {
  say(loaded ? "" : words.noLanguage);
}

function App() {
  return html`<${Announcement} /><${Header} timed=${!isInLobby()} /><${Body} />
    <footer><${Languages} onChange=${onLanguage} /></footer>`;
}

/** The player's standing when the page was last drawn, and whether it listed late results or showed the lobby. */
let drawn = { standing: "", missed: false, lobby: false };

function announceStart() {
  /** @type {HTMLElement | null} */ (root.querySelector(".clues h2"))?.focus({ preventScroll: true });
  sayBriefly(words.started, true);
}

function renderPage() {
  // A notice or a voucher at the top explains each change of it.
  const standing = [game.access, game.isIn(), game.page?.banned, game.page?.vouchers?.length ?? 0].join();
  const missed = game.outbox?.late().some(isMiss) ?? false;
  const typing = document.activeElement?.closest(".answer");
  if ((drawn.standing !== "" && drawn.standing !== standing) || (missed && !drawn.missed && !typing)) scrollTo(0, 0);
  const hasStarted = drawn.lobby && !isInLobby() && findable().length > 0;
  drawn = { standing, missed, lobby: isInLobby() && game.page !== undefined };
  document.title = `${huntTitle()} · ${words.title}`;
  applyColour(look().colour);
  root.className = isPlaying() && !isInLobby() && hasMap() ? "with-map" : "";
  render(html`<${App} />`, root);
  const deck = root.querySelector(".deck")?.clientHeight ?? 0;
  document.documentElement.style.setProperty("--deck", `${deck}px`);
  if (hasStarted) announceStart();
  claimHeldCode();
}

/**
 * An old card must not sign a phone out, so its token is checked first.
 *
 * @param {{ player: string, token: string }} link
 * @param {string | null} code
 * @returns {Promise<string | undefined>} the token to adopt
 */
async function tokenOf(link, code) {
  view.joining = true;
  draw();
  try {
    return await checkLink(hunt, link, code);
  } catch (error) {
    if (error instanceof Problem) return void say(isBusy(error) ? describeFailure(error) : words.oldCard);
    // Without an answer, the phone's own token may well be the newer one.
    return game.mayPlay() && link.player === game.me.player ? undefined : link.token;
  } finally {
    view.joining = false;
  }
}

/**
 * Whoever made the link may play as its player, too, and would get the finds of all who open it.
 *
 * @param {string} given
 * @param {string | null} code
 */
async function takeToken(given, code) {
  const player = playerOf(given);
  if (player === undefined) return say(words.brokenLink);
  const token = await tokenOf({ player, token: given }, code);
  if (token === undefined) return;
  game.followOtherTabs();
  if (game.isIn() && player !== game.me.player) {
    await game.outbox?.reload();
    const waiting = game.outbox?.waiting().length ?? 0;
    if (!confirm([words.otherPlayer, ...(waiting > 0 ? [words.wouldDrop(waiting)] : [])].join("\n\n"))) return;
  }
  if (view.said.text === words.oldCard) say("");
  game.comeWith(token);
}

async function takeGuestLink() {
  if (view.joining) return;
  view.joining = true;
  // A reload tries again, with the stored key and so as the same player.
  history.replaceState(null, "", "#guest=1");
  await (await loadGuest())?.joinAsGuest();
  history.replaceState(null, "", location.pathname);
  view.joining = false;
  draw();
}

/** The fragment is in no server's log, and must not stay in the address either. */
async function takeLink() {
  const link = new URLSearchParams(location.hash.slice(1));
  const parts = ["t", "c", "j", "q", "guest"].map((name) => link.get(name));
  if (parts.every((part) => part === null)) return;
  const [token, code, joinCode, scanned, guest] = parts;
  view.joinCode = joinCode ?? view.joinCode;
  // On a poor signal the check takes a while, and a reload must not lose the link.
  if (token !== null) await takeToken(token, link.get("e"));
  history.replaceState(null, "", location.pathname);
  if (token === null && guest === "1") takeGuestLink();
  if (code) claimCode(code);
  if (scanned) scan(scanned);
  draw();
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
  linkManifest();
  // The hunt may have a language, which a first visit has to ask for.
  if (game.info === undefined) await Promise.race([game.lookAtHunt().catch(() => {}), sleep(LANGUAGE_MS)]);
  followed = huntLanguage() ?? "";
  await loadWords(followed);
  view.render = () => {
    renderPage();
    followHuntLanguage();
    keepOffline();
    if (hasPhotos() && !wantsPhotos) loadPhotos();
    view.photos?.review();
  };
  game.start();
  takeLink();
  addEventListener("hashchange", takeLink);
  draw();
}

const root = document.body.appendChild(document.createElement("div"));
main();
