/** The page of a player: /play/{hunt}. `#c=` brings the code of a treasure, `#t=` a token of the organiser's. */
import { Problem } from "./cluster.js";
import { Logo } from "./logo.js";
import { namesOf, titleOf } from "./names.js";
import { Plan } from "./plan.js";
import { Game, isBusy, playerOf } from "./play-game.js";
import { distance, locate } from "./play-place.js";
import { isWaiting } from "./play-queue.js";
import * as tables from "./play-words.js";
import { html, render, useState } from "./vendor/preact.js";
import { choose, count, other, switchLanguage } from "./words.js";

/** @typedef {import("./play-game.js").Open} Open */
/** @typedef {import("./play-game.js").News} News */
/** @typedef {import("./play-place.js").Fix} Fix */

const words = choose(tables);
const hunt = decodeURIComponent(location.pathname.split("/")[2] ?? "");
const game = new Game(hunt, draw, tell);

/**
 * What the player is told last; screen readers read it out.
 *
 * @type {{ text: string, good?: boolean }}
 */
let said = { text: "" };
/** @type {Fix | undefined} */
let lastFix;
/**
 * What the thumb is busy with.
 *
 * @type {"" | "locating" | "code"}
 */
let busy = "";
/** A code that came before its player did. */
let codeAtHand = "";

// --- News

/**
 * @param {string} text
 * @param {boolean} [good]
 */
function say(text, good) {
  said = { text, good };
  draw();
}

function startOver() {
  said = { text: "" };
  lastFix = undefined;
  busy = "";
}

/** @param {News} news */
function tell(news) {
  if (news.kind === "kept") say(words.kept, true);
  else if (news.kind === "unkept") say(words.unkept);
  else if (news.kind === "busy") say(words.keptBusy, true);
  else if (news.kind === "forgotten") startOver();
  else if (news.kind === "won") say(words.saidWon(titleOf(news.treasure)), true);
  else if (news.kind === "lost") say(words.saidLost(titleOf(news.treasure)));
  else if (news.entry.refused !== undefined) say(words.refused(news.entry.refused));
  else tellResult(news.entry.result ?? { outcome: "" });
}

/** @param {import("./play-rules.js").Result} result */
function tellResult({ outcome, why, treasure = "", points = 0 }) {
  if (outcome === "found") say(words.saidFound(titleOf(treasure), points), true);
  else if (outcome === "pending") say(words.saidPending(titleOf(treasure)), true);
  else if (outcome === "won") say(words.saidWon(titleOf(treasure)), true);
  else if (outcome === "lost") say(words.saidLost(titleOf(treasure)));
  else if (why === "banned") say(words.banned);
  else say(words.said[outcome] ?? outcome, outcome === "tap");
}

// --- What a thumb does

/** @param {Fix} fix */
function onFix(fix) {
  lastFix = fix;
  say(words.exactTo(count(Math.ceil(fix.accuracy))));
}

/**
 * Where he is; undefined when that is not to be had, and he is told.
 *
 * @param {number} [patienceMs]
 */
async function whereAmI(patienceMs) {
  busy = "locating";
  say(words.locating);
  try {
    return await locate(onFix, patienceMs);
  } catch (why) {
    say(why === "denied" ? words.denied : words.noPlace);
    return undefined;
  } finally {
    busy = "";
    draw();
  }
}

async function claimHere() {
  const fix = await whereAmI();
  if (fix !== undefined) await game.claim({ lat: fix.lat, lon: fix.lon });
}

/** Some codes count at their place only, so the place goes along where the phone knows it well and soon. */
const CODE_PATIENCE_MS = 5000;
const CODE_EXACT_M = 100;

/** @param {string} code */
async function claimCode(code) {
  busy = "";
  if (!game.isIn()) {
    codeAtHand = code;
    draw();
    return;
  }
  const fix = game.info?.plane === "geo" ? await whereAmI(CODE_PATIENCE_MS) : undefined;
  const known = fix !== undefined && fix.accuracy <= CODE_EXACT_M;
  await game.claim(known ? { lat: fix.lat, lon: fix.lon } : {}, code);
}

async function saveProof() {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([await game.proofToSave()], { type: "text/plain" }));
  link.download = `${hunt}-proof.txt`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000); // some browsers ask first whether to save it
}

// --- Views

function Top() {
  const waiting = game.entries.filter(isWaiting).length;
  const state = [!game.online && words.offline, waiting > 0 && words.waiting(waiting)].filter(Boolean);
  return html`<header>
      <${Logo} />
      <h1>${game.info?.title ?? titleOf(hunt)}</h1>
    </header>
    ${state.length > 0 && html`<p class="chip">${state.join(" · ")}</p>`}`;
}

function Notices() {
  return html`
    ${game.info?.message && html`<p class="notice">${game.info.message}</p>`}
    ${game.info?.play === "paused" && html`<p class="notice">${words.paused}</p>`}
  `;
}

/** Whoever joins on this page gives a name, so a missing one was removed, and only the organiser can set another. */
function Sanction() {
  if (game.page === undefined) return null;
  if (game.page.banned) return html`<p class="notice alarm">${words.banned}</p>`;
  return game.page.name === undefined && game.me.key !== undefined && html`<p class="notice">${words.nameLocked}</p>`;
}

/** @param {unknown} error */
function refusalOf(error) {
  if (isBusy(error)) return words.tooMany;
  if (!(error instanceof Problem)) return words.noNode;
  if (error.code === "wrong_code") return words.wrongCode;
  if (error.code === "invalid_name") return words.badName;
  if (error.code === "join_closed") return words.joinClosed;
  if (error.code === "full") return words.huntFull;
  if (error.code === "no_join") return words.noJoin;
  return words.refused(error.message);
}

function Joining() {
  const [trouble, setTrouble] = useState("");
  const [asking, setAsking] = useState(false);
  const onSubmit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    setAsking(true);
    setTrouble("");
    try {
      await game.join(String(form.get("name")).trim(), String(form.get("code")).trim());
      if (codeAtHand) claimCode(codeAtHand);
      codeAtHand = "";
    } catch (error) {
      setTrouble(refusalOf(error));
    }
    setAsking(false);
  };
  return html`<section class="welcome">
    <form onSubmit=${onSubmit}>
      <h2>${words.join}</h2>
      <p>${words.joinIntro}</p>
      <label
        >${words.name}<input
          name="name"
          required
          maxlength="40"
          autocomplete="nickname"
          defaultValue=${game.me.name ?? ""}
      /></label>
      <label
        >${words.code}<input
          name="code"
          required
          maxlength="64"
          autocomplete="off"
          autocapitalize="characters"
          defaultValue=${game.me.code ?? ""}
      /></label>
      <p role="alert">${trouble}</p>
      <button class="main" disabled=${asking}>${asking ? words.joining : words.start}</button>
    </form>
  </section>`;
}

function Score() {
  const rank = game.around?.rank ?? game.page?.rank;
  const score = Number(game.page?.score ?? 0);
  const standing =
    rank === undefined ? words.unranked : words.rank(count(rank), count(Math.max(rank, game.around?.players ?? 0)));
  return html`<p class="score"><strong class="number">${count(score)}</strong> ${words.points(score)}</p>
    ${!game.page?.banned && html`<p class="quiet">${standing}</p>`}`;
}

/**
 * An id often names the place ("old-mill"), so it stands in for a missing hint only if the place is shown anyway.
 *
 * @param {Open} open
 */
function hintOf(open) {
  if (open.hint !== undefined) return open.hint;
  if (open.radius !== undefined) return titleOf(open.id);
  return open.by_code ? words.noHintCode : words.noHint;
}

/** @param {{ open: Open }} props */
function Treasure({ open }) {
  const facts = [
    open.supply_left !== undefined && words.left(count(open.supply_left)),
    open.reactions_missing !== undefined && words.emojiMissing(open.reactions_missing),
    open.lat !== undefined && lastFix !== undefined && words.away(count(Math.round(awayFrom(open, lastFix)))),
  ].filter(Boolean);
  const { x, y } = open;
  return html`<li>
    <div class="what">
      <p class="hint">${hintOf(open)}</p>
      ${facts.length > 0 && html`<p class="quiet">${facts.join(" · ")}</p>`}
    </div>
    <span class="number">${count(open.points)}</span>
    ${
      x !== undefined &&
      y !== undefined &&
      html`<button aria-label="${words.claim}: ${titleOf(open.id)}" onClick=${() => game.claim({ x, y })}>
        ${words.claim}
      </button>`
    }
  </li>`;
}

/**
 * @param {Open} open
 * @param {Fix} fix
 */
function awayFrom(open, fix) {
  return distance(fix, { lat: open.lat ?? 0, lon: open.lon ?? 0 });
}

function PlanOfPlaces() {
  const open = new Set(game.page?.open.map(({ id }) => id));
  const had = new Set([...(game.page?.found ?? []), ...(game.page?.won ?? [])]);
  const marks = Object.values(game.places).flatMap(({ id, x, y, radius = 0 }) => {
    if (x === undefined || y === undefined || !(open.has(id) || had.has(id))) return [];
    /** @type {import("./plan.js").Mark["mark"]} */
    const mark = had.has(id) ? "done" : "open";
    return [{ id, x, y, radius, label: titleOf(id), mark }];
  });
  if (marks.length === 0) return null;
  return html`<section>
    <p>${words.touchPlan}</p>
    <${Plan} label=${words.plan} marks=${marks} onTouch=${(/** @type {any} */ point) => game.claim(point)} />
  </section>`;
}

function Treasures() {
  const open = game.page?.open ?? [];
  return html`<section>
    <h2>${words.open}</h2>
    ${open.length === 0 && html`<p class="quiet">${words.nothingOpen}</p>`}
    <ul>
      ${open.map((one) => html`<${Treasure} key=${one.id} open=${one} />`)}
    </ul>
  </section>`;
}

function Finds() {
  const page = game.page;
  if (page === undefined) return null;
  const finds = /** @type {const} */ (["pending", "won", "found", "lost"]).flatMap((kind) =>
    page[kind].map((id) => ({ id, kind })),
  );
  return html`<section>
    <h2>${words.finds}</h2>
    ${finds.length === 0 && html`<p class="quiet">${words.noFinds}</p>`}
    <ul>
      ${finds.map(
        ({ id, kind }) =>
          html`<li key=${id + kind}>
            <span class="what">${titleOf(id)}</span><span class="quiet">${words[kind]}</span>
          </li>`,
      )}
    </ul>
    ${game.proof?.any && html`<button class="plain" onClick=${saveProof}>${words.saveProof}</button>`}
  </section>`;
}

function Neighbours() {
  const entries = game.around?.entries ?? [];
  const names = namesOf(entries);
  if (entries.length < 2) return null;
  return html`<section>
    <h2>${words.neighbours}</h2>
    <ol>
      ${entries.map(
        (entry, at) =>
          html`<li key=${entry.player} class=${entry.player === game.me.player ? "me" : ""}>
            <span class="place number">${entry.rank !== undefined ? count(entry.rank) : "–"}</span>
            <span class="what">${names[at]}${entry.player === game.me.player && ` (${words.you})`}</span>
            <span class="number">${count(Number(entry.score))}</span>
          </li>`,
      )}
    </ol>
  </section>`;
}

function CodeForm() {
  const onSubmit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    claimCode(String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get("code")).trim());
  };
  return html`<form onSubmit=${onSubmit}>
    <label
      >${words.treasureCode}
      <input
        name="code"
        required
        maxlength="64"
        autocomplete="off"
        autocapitalize="characters"
        ref=${(/** @type {HTMLInputElement | null} */ input) => input?.focus()}
    /></label>
    <div class="pair">
      <button type="button" onClick=${() => askForCode(false)}>${words.cancel}</button>
      <button class="main">${words.send}</button>
    </div>
  </form>`;
}

/** @param {boolean} wanted */
function askForCode(wanted) {
  busy = wanted ? "code" : "";
  draw();
}

/** What the thumb reaches; with what was said last, where the eyes are. */
function Deck() {
  return html`<div class="deck">
    <div>
      <p class="said ${said.good ? "good" : ""}" role="status">${said.text}</p>
      ${
        busy === "code"
          ? html`<${CodeForm} />`
          : html`${
                game.info?.plane !== "flat" &&
                html`<button class="main" disabled=${busy === "locating"} onClick=${claimHere}>${words.here}</button>`
              } <button onClick=${() => askForCode(true)}>${words.haveCode}</button>`
      }
    </div>
  </div>`;
}

function Playing() {
  if (game.page?.banned) return html`<main><${Notices} /><${Sanction} /><${Score} /><${Finds} /></main>`;
  return html`<main>
      <${Notices} />
      <${Sanction} />
      <${Score} />
      <${PlanOfPlaces} />
      <${Treasures} />
      <${Finds} />
      <${Neighbours} />
    </main>
    <${Deck} />`;
}

/** The token is dead: another one comes by a link, or he begins anew. */
function Refused() {
  return html`<main class="welcome">
    <p class="notice alarm">${words.tokenDead}</p>
    <p class="next"><button onClick=${() => game.forget()}>${words.joinAnew}</button></p>
  </main>`;
}

/** The player may have been erased as well, which the page cannot tell. So it is their choice. */
function Restored() {
  return html`<main>
    <p class="notice">${words.restored}</p>
    <${Joining} />
    <p class="next"><button onClick=${() => game.forget()}>${words.forgetMe}</button></p>
  </main>`;
}

function Entrance() {
  const { info, me } = game;
  const obstacle = info !== undefined && (info.join ? info.join_closed && words.joinClosed : words.noJoin);
  // A join whose response was lost can be retried after joining has closed.
  const mayTry = !obstacle || (info?.join && me.key !== undefined);
  return html`<main>
    ${me.gone && html`<p class="notice" role="status">${words.gone}</p>`}
    <${Notices} />
    ${obstacle && html`<p class="notice">${obstacle}</p>`} ${mayTry && html`<${Joining} />`}
  </main>`;
}

function Body() {
  if (game.unknown) return html`<main><p class="notice alarm">${words.noHunt}</p></main>`;
  if (game.access === "replaced") return html`<${Refused} />`;
  if (game.access === "restored") return html`<${Restored} />`;
  if (game.isIn()) return html`<${Playing} />`;
  return html`<${Entrance} />`;
}

function App() {
  return html`<${Top} /><${Body} />
    <footer>
      <button class="plain" lang=${other === "Deutsch" ? "de" : "en"} onClick=${switchLanguage}>${other}</button>
    </footer>`;
}

/** The player's standing when the page was last drawn. */
let drawn = "";

function draw() {
  // A notice at the top explains each change of it.
  const standing = [game.access, game.isIn(), game.page?.banned].join();
  if (drawn !== "" && drawn !== standing) scrollTo(0, 0);
  drawn = standing;
  document.title = `${game.info?.title ?? titleOf(hunt)} · ${words.title}`;
  render(html`<${App} />`, root);
}

// --- Beginning

/**
 * Whoever made the link may play as its player, too, and would get the finds of all who open it.
 *
 * @param {string} token
 */
function agreesTo(token) {
  return !game.isIn() || playerOf(token) === game.me.player || confirm(words.otherPlayer);
}

/** What stands behind the # is for this page only: it is in no server's log, and not to stay in the address. */
function takeLink() {
  const link = new URLSearchParams(location.hash.slice(1));
  const token = link.get("t");
  const code = link.get("c");
  if (token === null && code === null) return;
  history.replaceState(null, "", location.pathname);
  if (token !== null && agreesTo(token)) game.comeWith(token);
  if (code !== null) claimCode(code);
}

const root = document.body.appendChild(document.createElement("div"));
game.start();
takeLink();
addEventListener("hashchange", takeLink);
draw();

/* Kept for a reload without a network. Its worker fetches newer files when this page has all of its own. */
navigator.serviceWorker?.register("/pages/play-worker.js", { scope: "/play/" }).then(
  (registration) => registration.active?.postMessage("renew"),
  () => {}, // without HTTPS there is none
);
