// The big screen: board, finds, what is left of the limited treasures, and the organiser's word.
import { html, render, useEffect, useLayoutEffect, useRef, useState } from "../vendor/preact.js";
import { BASE_PATH, huntOfPage } from "../shared/base.js";
import { applyColour } from "../shared/colour.js";
import { Languages } from "../shared/languages.js";
import { Emblem } from "../shared/logo.js";
import { namesOf, stationTitle, titleOf } from "../shared/names.js";
import { isLoopback, publicUrl } from "../shared/public-url.js";
import { QrCode } from "../shared/qr.js";
import { keepAwake, noteRestingMouse } from "./awake.js";
import { givenJoinCode, isGeneratedCode, readableCode, withJoinCode } from "../shared/join-link.js";
import { Podium } from "./podium.js";
import { duration, isLate, isPartial, phaseOf, standingOf } from "../shared/hunt-model.js";
import { NOTHING, watch } from "./watch.js";
import { count, formatTime, loadWords, wordsOf } from "../shared/words.js";

/**
 * @typedef {import("./watch.js").View} View
 * @typedef {import("../shared/hunt-model.js").Hunt} Hunt
 */

/** @type {typeof import("./words/screen-en.js").default} */
const w = wordsOf("screen");

/** A row glides to its new rank. */
const GLIDE_MS = 900;
/** Rows that do not fit are not seen, but read aloud. */
const ROWS = 20;
const DAY_MS = 86_400_000;

const clockTime = (/** @type {number | string} */ time) => formatTime(time, { timeStyle: "short" });

/**
 * The id of a treasure with a title is not meant to be read, even while that title is secret.
 * @param {{ treasure?: string, title?: string, title_hidden?: true }} about An event, an award or a cheer.
 */
const treasureName = ({ treasure = "", title, title_hidden }) =>
  title || (title_hidden ? w.mystery : stationTitle(treasure));

/** @param {View} view */
const hasTeams = (view) => view.hunt?.display?.look?.teams === true;

/** Stands in for a missing name. */
const somebody = (/** @type {View} */ view) => (hasTeams(view) ? w.someTeam : w.somebody);

/**
 * Loads the texts, by default in the hunt's language. Returns whether they are ready.
 * @param {Hunt} [hunt]
 */
function useWords(hunt) {
  const tag = typeof hunt?.display?.language === "string" ? hunt.display.language : "";
  const [loaded, setLoaded] = useState(/** @type {string | undefined} */ (undefined));
  useEffect(() => void loadWords(tag).then(() => setLoaded(tag)), [tag]);
  return loaded === tag;
}

/** Rows that change places glide there, unless somebody has asked for less motion. */
function useGlide(/** @type {string} */ epoch) {
  const list = useRef(/** @type {HTMLElement | null} */ (null));
  const tops = useRef(/** @type {Map<string, number>} */ (new Map()));
  useLayoutEffect(() => {
    const calm = matchMedia("(prefers-reduced-motion: reduce)").matches;
    const rows = /** @type {HTMLElement[]} */ (Array.from(list.current?.children ?? []));
    for (const row of rows) {
      const before = tops.current.get(row.dataset.player ?? "");
      if (calm || before === undefined || before === row.offsetTop) continue;
      const from = { transform: `translateY(${before - row.offsetTop}px)` };
      row.animate([from, { transform: "none" }], { duration: GLIDE_MS, easing: "cubic-bezier(.2, .8, .2, 1)" });
    }
    tops.current = new Map(rows.map((row) => [row.dataset.player ?? "", row.offsetTop]));
  }, [epoch]);
  return list;
}

/**
 * `gold` marks the leader. Once the hunt is over, that would read as "the winner". `from` is the first row's index.
 * @param {{ view: View, gold?: boolean, from?: number }} props
 */
function Board({ view, gold = false, from = 0 }) {
  const list = useGlide(view.board?.final ? "" : (view.board?.epoch ?? ""));
  const known = view.board?.entries.slice(0, from + ROWS) ?? [];
  const [entries, names] = [known.slice(from), namesOf(known).slice(from)];
  if (entries.length === 0) return html`<p class="wait">${w.noBoard}</p>`;
  return html`<ol class="rows board" role="list" ref=${list}>
    ${entries.map((entry, i) => {
      const before = view.before.get(entry.player);
      const rose = before && !view.board?.final ? before.rank - entry.rank : 0;
      return html`<li
        key=${entry.player}
        data-player=${entry.player}
        class=${gold && entry.rank === 1 ? "first" : ""}
        style=${{ "--share": `${(100 * Number(entry.score)) / (Number(known[0].score) || 1)}%` }}
      >
        <span class="rank">${count(entry.rank)}</span>
        <span class="name">${names[i]}</span>
        ${rose > 0 && html`<span class="rose" role="img" aria-label=${w.rose(rose)}>▲${count(rose)}</span>`}
        <span class="score">${count(Number(entry.score))}</span>
      </li>`;
    })}
  </ol>`;
}

function Finds(/** @type {{ view: View, finds: View["finds"] }} */ { view, finds }) {
  return html`<section aria-labelledby="finds">
    <h2 id="finds">${w.finds}</h2>
    <ul class="rows finds" role="list">
      ${finds.map(
        (find) =>
          html`<li key=${find.id} class=${find.type}>
            <p>
              <span class="name">${find.name || somebody(view)}</span>
              <span class="what">${(find.type === "won" ? w.hasWon : w.hasFound)(treasureName(find))}</span>
            </p>
            ${find.points !== undefined && html`<span class="score">+${count(find.points)}</span>`}
          </li>`,
      )}
    </ul>
  </section>`;
}

const isLeft = (/** @type {View["awards"][number]} */ { supply = 0, awarded }) => supply > awarded;

/** How many there are left, and the last ones who have won one. */
function Winners(/** @type {{ award: import("../shared/hunt-model.js").Award }} */ { award }) {
  const names = namesOf(award.winners);
  const left = (award.supply ?? 0) - award.awarded;
  const more = names.length > 2 ? ` ${w.more(names.length - 2)}` : "";
  return html`${left > 0 && html`<span class="left">${w.left(left, award.supply ?? 0)}</span>`}
  ${names.length > 0 && html`<span class="winner">★ ${names.slice(-2).reverse().join(", ")}${more}</span>`}`;
}

function Awards(/** @type {{ awards: View["awards"] }} */ { awards }) {
  return html`<section aria-labelledby="awards">
    <h2 id="awards">${w.treasures}</h2>
    <ul class="rows awards" role="list">
      ${awards.map(
        (award) =>
          html`<li key=${award.treasure} class=${isLeft(award) ? "" : "gone"}>
            <span class="what">${treasureName(award)}</span>
            <${Winners} award=${award} />
          </li>`,
      )}
    </ul>
  </section>`;
}

/** The podium, and beside it the lower ranks and the prizes. */
function Result(/** @type {{ view: View, awards: View["awards"] }} */ { view, awards }) {
  const from = view.board?.entries.findIndex(({ rank }) => rank > 3) ?? -1;
  const aside = from >= 0 || awards.length > 0;
  return html`<main class="result ${aside ? "two" : "one"}">
    <section aria-labelledby="result">
      <h2 id="result">${w.result}</h2>
      <${Podium} board=${view.board} />
    </section>
    ${
      aside &&
      html`<div class="aside">
        ${
          from >= 0 &&
          html`<section aria-labelledby="board">
            <h2 id="board">${w.board}</h2>
            <${Board} view=${view} from=${from} />
          </section>`
        }
        ${awards.length > 0 && html`<${Awards} awards=${awards} />`}
      </div>`
    }
  </main>`;
}

/** The way in: a QR code for phones, or a link if only this computer can reach the address. */
function Join(/** @type {{ view: View, hunt: Hunt }} */ { view, hunt: { hunt: id, join_code } }) {
  const [url, teams, open] = [view.standIn ?? publicUrl(), hasTeams(view), join_code !== undefined];
  const address = withJoinCode(`${url}/play/${id}`, open ? "" : givenJoinCode());
  const known = join_code ?? givenJoinCode();
  const entersByCode = view.typedCodes && isGeneratedCode(known);
  const code = entersByCode || !open ? known : "";
  const { host, pathname } = new URL(url);
  const site = html`${host}<wbr />${pathname.replace(/\/$/, "")}`;
  const shown = entersByCode ? site : html`${site}/<wbr />play/<wbr />${id}`;
  const local = isLoopback(address);
  return html`<section class="join" aria-labelledby="join">
    ${!local && html`<${QrCode} text=${address} label=${w.code} />`}
    <div>
      <h2 id="join">${teams ? w.joinAsTeam : w.join}</h2>
      <p class="address">
        ${local ? html`<a href=${open ? `${address}#guest=1` : address} target="_blank">${shown}</a>` : shown}
      </p>
      ${local && html`<p class="address quiet">${w.onThisComputer}</p>`}
    </div>
    ${code && html`<p class="code">${w.huntCode} <b>${readableCode(code)}</b></p>`}
  </section>`;
}

const lateAdvice = (/** @type {Hunt} */ hunt) => w.lateUntil(clockTime((hunt.closes_at_ms ?? 0) + (hunt.late_ms ?? 0)));

/** Takes the place of the board between the end of the hunt and its result. */
function Waiting(/** @type {{ hunt: Hunt, now: number }} */ { hunt, now }) {
  return html`<p class="wait">
    ${hunt.late_ms ? w.late : w.counting}${isLate(hunt, now) && html`<small>${lateAdvice(hunt)}</small>`}
  </p>`;
}

/** A hunt that ends in over a year is as good as always open. */
function Ends(/** @type {{ leftMs: number }} */ { leftMs }) {
  const days = Math.floor(leftMs / DAY_MS);
  if (days > 365) return null;
  return html`<p class="ends" role="timer">${w.ends(days >= 2 ? w.days(days) : duration(leftMs))}</p>`;
}

/** What everybody must read: the organiser's word before all. */
function Notice(/** @type {{ hunt: Hunt, now: number, frozenAt?: number, brief: boolean }} */ props) {
  const { hunt, now, frozenAt, brief } = props;
  // A message from before the result, such as "Come back to the hall", is out of date above the podium.
  const earlier = useRef(hunt.message);
  if (!brief) earlier.current = hunt.message;
  else if (hunt.message !== earlier.current) earlier.current = undefined;
  const phase = phaseOf(hunt, now);
  const lines = [];
  if (phase === "paused") lines.push(html`<strong>${w.paused}</strong>`);
  if (phase === "over") lines.push(html`<strong>${w.over}</strong>`);
  if (hunt.message && !(brief && earlier.current)) lines.push(html`<p class="message">${hunt.message}</p>`);
  if (phase === "paused" && hunt.paused_since_ms)
    lines.push(html`<p>${w.pausedSince(clockTime(hunt.paused_since_ms))}</p>`);
  // A frozen board stays, so `Waiting` is not shown.
  if (frozenAt !== undefined && isLate(hunt, now)) lines.push(html`<p>${w.late}. ${lateAdvice(hunt)}</p>`);
  if (frozenAt !== undefined) lines.push(html`<p>${w.frozen(clockTime(frozenAt))}</p>`);
  return html`<div class="notice ${phase} ${brief ? "brief" : ""}" role="status">${lines}</div>`;
}

function Cheer(/** @type {{ view: View }} */ { view }) {
  const shown = view.cheers.filter(({ until }) => performance.now() < until).slice(0, 3);
  return html`<div class="cheer" role="status">
    ${shown.map((one) => html`<p key=${one.treasure}>★ ${w.won(one.name || somebody(view), treasureName(one))}</p>`)}
  </div>`;
}

/** Until when: the beginning in large figures, the next board as a bar that fills. */
function Foot(/** @type {{ view: View, live: boolean, early: boolean, redraw: () => void }} */ props) {
  const { view, live, early, redraw } = props;
  const left = view.due - performance.now();
  const players = early ? 0 : (view.board?.players ?? 0);
  return html`<footer>
    ${
      live &&
      view.board !== undefined &&
      html`<span class="next" role="timer">
        <progress max="1" value=${Math.min(1, Math.max(0, 1 - left / view.epochMs))} aria-hidden="true"></progress>
        ${left > 0 ? w.next(duration(left)) : w.coming}
      </span>`
    }
    ${isPartial(view.board) && html`<span class="partial" role="status">${w.partial}</span>`}
    ${!isPartial(view.board) && players > 0 && html`<span class="count">${hasTeams(view) ? w.teams(players) : w.players(players)}</span>`}
    ${!document.fullscreenElement && html`<${Languages} onChange=${redraw} />`}
    ${
      document.fullscreenEnabled &&
      !document.fullscreenElement &&
      html`<button type="button" onClick=${() => document.documentElement.requestFullscreen()}>${w.full}</button>`
    }
  </footer>`;
}

/** The hunt's description drops the time before the reveal takes effect. A screen opened then knows only the epoch. */
const frozenAt = (/** @type {View} */ view) => view.frozenAt ?? (Number(view.board?.frozen_epoch) + 1) * view.epochMs;

/**
 * What nobody has won, and nobody can win any more, is no news.
 * @param {View} view
 * @param {string} phase
 * @param {string} standing
 */
function shownAwards(view, phase, standing) {
  if (view.awardsDated && standing !== "frozen") return [];
  return view.awards.filter((award) => award.winners.length > 0 || (phase !== "over" && isLeft(award)));
}

/** Before the start. Names are not public until they have points. A team exists before anybody has scanned its card. */
function Lobby(/** @type {{ view: View, hunt: Hunt, now: number }} */ { view, hunt, now }) {
  const joined = isPartial(view.board) ? 0 : (view.board?.players ?? 0);
  return html`<div class="lobby">
    ${
      hunt.opens_at_ms
        ? html`<p class="countdown" role="timer">${w.begins}<b>${duration(hunt.opens_at_ms - now)}</b></p>`
        : html`<p class="countdown"><strong>${w.soon}</strong></p>`
    }
    ${joined > 0 && html`<p class="joined">${hasTeams(view) ? w.teams(joined) : w.joined(w.players(joined))}</p>`}
  </div>`;
}

/** An open hunt that is mostly prizes, some of them left: passers-by want those and the way in, not a ranking. */
const isRush = (/** @type {Hunt} */ hunt, /** @type {View["awards"]} */ awards) =>
  hunt.join_code !== undefined && awards.some(isLeft) && 2 * awards.length > (hunt.treasures ?? Infinity);

/** Everything before the result: the countdown or the board, and beside it finds, prizes and the way in. */
function Play(/** @type {{ view: View, hunt: Hunt, now: number, awards: View["awards"] }} */ props) {
  const { view, hunt, now, awards } = props;
  const phase = phaseOf(hunt, now);
  const standing = standingOf(hunt, view.board, now);
  const waiting = standing === "late" || standing === "counting";
  // Events do not say which wins were voided, so after the end only the awards name winners.
  const finds = view.told ? view.finds.filter(({ type }) => !waiting || type !== "won") : [];
  // A team's card works although joining is closed or the hunt is full, so teams are not told that it is.
  const join = hunt.join && phase !== "over" && !((hunt.join_closed || hunt.join_full) && hasTeams(view));
  const aside = finds.length > 0 || awards.length > 0 || join;
  const obstacle = hunt.join_closed ? w.joinClosed : hunt.join_full && w.joinFull;
  const entrance = obstacle ? html`<p class="closed">${obstacle}</p>` : html`<${Join} view=${view} hunt=${hunt} />`;
  if (join && !obstacle && phase !== "early" && isRush(hunt, awards))
    return html`<main class="two rush">
      <div class="aside">
        <${Awards} awards=${awards} />
        ${finds.length > 0 && html`<${Finds} view=${view} finds=${finds} />`}
      </div>
      <div class="aside">${entrance}</div>
    </main>`;
  return html`<main class=${aside ? "two" : "one"}>
    ${
      phase === "early"
        ? html`<${Lobby} view=${view} hunt=${hunt} now=${now} />`
        : html`<section aria-labelledby="board">
            <h2 id="board">${w.board}</h2>
            ${waiting ? html`<${Waiting} hunt=${hunt} now=${now} />` : html`<${Board} view=${view} gold=${phase !== "over" && !isPartial(view.board)} />`}
          </section>`
    }
    ${
      aside &&
      html`<div class="aside">
        ${finds.length > 0 && html`<${Finds} view=${view} finds=${finds} />`}
        ${awards.length > 0 && html`<${Awards} awards=${awards} />`} ${join && entrance}
      </div>`
    }
  </main>`;
}

function Missing(/** @type {{ id: string }} */ { id }) {
  return html`<main class="missing">
    <h1>${w.missing(id)}</h1>
    <p><a href="${BASE_PATH}/">${w.others}</a></p>
  </main>`;
}

function Screen(/** @type {{ id: string }} */ { id }) {
  const [view, change] = useState(NOTHING);
  const [, tick] = useState(0);
  const redraw = () => tick((ticks) => ticks + 1);
  useEffect(() => {
    const stop = new AbortController();
    watch(id, stop.signal, change);
    const timer = setInterval(redraw, 1000);
    return () => {
      stop.abort();
      clearInterval(timer);
    };
  }, [id]);

  const { hunt } = view;
  const look = hunt?.display?.look ?? {};
  applyColour(look.colour);
  if (!useWords(hunt)) return html`<main aria-busy="true"></main>`;
  const outage = view.down ? w.down : view.silent ? w.silent : "";
  if (view.missing) return html`<${Missing} id=${id} />`;
  if (!hunt) return html`<main aria-busy="true"><p class="wait">${outage}</p></main>`;
  const now = Date.now() + view.ahead;
  const phase = phaseOf(hunt, now);
  const title = hunt.title || titleOf(hunt.hunt);
  document.title = title;
  const standing = standingOf(hunt, view.board, now);
  const awards = shownAwards(view, phase, standing);
  const final = standing === "final";
  return html`<header class=${look.colour ? "branded" : ""}>
      <${Emblem} hunt=${id} look=${look} />
      <h1>${title}</h1>
      ${phase === "open" && hunt.closes_at_ms && html`<${Ends} leftMs=${hunt.closes_at_ms - now} />`}
    </header>
    <${Notice} hunt=${hunt} now=${now} frozenAt=${standing === "frozen" ? frozenAt(view) : undefined} brief=${final} />
    ${final ? html`<${Result} ...${{ view, awards }} />` : html`<${Play} ...${{ view, hunt, now, awards }} />`}
    ${phase !== "over" && html`<${Cheer} view=${view} />`}
    ${outage && html`<p class="silent" role="alert">${outage}</p>`}
    <${Foot} view=${view} live=${standing === "live" && !view.down} early=${phase === "early"} redraw=${redraw} />`;
}

keepAwake();
noteRestingMouse();
render(html`<${Screen} id=${huntOfPage()} />`, document.body);
