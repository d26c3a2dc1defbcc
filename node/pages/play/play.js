/**
 * The player's page, /play/{hunt}. Its link may carry a treasure's code (`#c=`), the join code (`#j=`), a token (`#t=`)
 * with its team's code (`&e=`), the code that shows a question (`#q=`), or the request to join without a form (`#guest=1`).
 * `finish=1` marks the finish's code, `division=` proposes a division, and `lend=1` marks a phone that visitors borrow.
 */
import { Problem, sleep } from "../shared/cluster.js";
import { applyColour } from "../shared/colour.js";
import { checkLink } from "./access.js";
import { claimCard, claimHeldCode } from "./actions.js";
import { App } from "./app.js";
import { describeFailure } from "./entrance.js";
import { huntTitle } from "./header.js";
import { isBusy, playerOf } from "./identity.js";
import { keepOffline, linkManifest, storePictures } from "./install.js";
import { markSeen } from "./navigation.js";
import { needsTiming, parts } from "./on-demand.js";
import { followScan, scan } from "./scan.js";
import { followSchedule } from "./schedule.js";
import { draw, game, hasPhotos, hunt, huntLanguage, look, say, view, words } from "./session.js";
import { writeLocal } from "./store.js";
import { followViewport } from "./viewport.js";
import { html, render } from "../vendor/preact.js";
import { loadWords } from "../shared/words.js";

/** How long the first view waits for the hunt's language, and for the timer. */
const FIRST_VIEW_MS = 3000;

/** Only guests need this module at the start, so it is loaded on demand. Offline it may be missing. */
const loadGuest = () => import("./guest.js").catch(() => undefined);

/** @param {string} fragment The history's state holds the view. */
const setFragment = (fragment) => history.replaceState(history.state, "", location.pathname + fragment);

function renderPage() {
  document.title = `${huntTitle()} · ${words.title}`;
  applyColour(look().colour);
  render(html`<${App} />`, root);
  // A keyboard can scroll the notices only if they take the focus.
  const notices = /** @type {HTMLElement} */ (root.querySelector(".notices"));
  notices.tabIndex = notices.scrollHeight > notices.clientHeight ? 0 : -1;
  // An enlarged map leaves the notices and the dock free.
  const below = [".notices", ".dock"].map((part) => root.querySelector(part)?.clientHeight ?? 0);
  root.style.setProperty("--deck", `${below[0] + below[1]}px`);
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
  setFragment(view.division ? `#guest=1&division=${encodeURIComponent(view.division)}` : "#guest=1");
  await (await loadGuest())?.joinAsGuest();
  setFragment("");
  view.joining = false;
  draw();
}

/**
 * The fragment is in no server's log, and must not stay in the address either.
 *
 * @param {number} openedMs when the player opened the link
 */
async function takeLink(openedMs) {
  const link = new URLSearchParams(location.hash.slice(1));
  const given = ["t", "c", "j", "q", "guest", "division", "lend"].map((name) => link.get(name));
  if (given.every((part) => part === null)) return;
  const [token, code, joinCode, scanned, guest, division, lend] = given;
  view.joinCode = joinCode ?? view.joinCode;
  view.division = division ?? view.division;
  if (lend !== null) writeLocal(hunt, "lent", lend === "1" || undefined);
  // On a poor signal the check takes a while, and a reload must not lose the link.
  if (token !== null) await takeToken(token, link.get("e"));
  setFragment("");
  if (token === null && guest === "1") takeGuestLink();
  // The player came for this station.
  if (code || scanned) markSeen("welcome");
  if (code) claimCard(code, link.get("finish") === "1" ? openedMs : undefined);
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
  if (game.info === undefined) await Promise.race([game.lookAtHunt().catch(() => {}), sleep(FIRST_VIEW_MS)]);
  followed = huntLanguage() ?? "";
  await loadWords(followed);
  if (needsTiming()) await Promise.race([parts.timing.fetch(), sleep(FIRST_VIEW_MS)]);
  view.render = () => {
    renderPage();
    claimHeldCode();
    followScan();
    followHuntLanguage();
    keepOffline();
    storePictures();
    // Without a service worker, these could not be loaded once the signal or the page's own node is gone.
    if ((game.page?.found.length || game.info?.timer) && !navigator.serviceWorker?.controller)
      [parts.more, parts.result].forEach((part) => part.get());
    if (hasPhotos()) parts.photos.get()?.review();
    if (needsTiming()) parts.timing.get()?.review();
  };
  followViewport(root);
  followSchedule();
  game.start();
  takeLink(Math.round(Date.now() - performance.now()));
  addEventListener("hashchange", () => takeLink(Date.now()));
  draw();
}

const root = document.body.appendChild(Object.assign(document.createElement("div"), { className: "play" }));
main();
