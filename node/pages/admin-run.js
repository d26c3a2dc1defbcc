// A hunt while it runs: interrupt it, tell everybody something, see what is found, find a player.
import { html, useEffect, useRef, useState } from "./vendor/preact.js";
import { send, token } from "./admin-api.js";
import { State, readHunts } from "./admin-hunts.js";
import { Joining } from "./admin-joining.js";
import { Misses } from "./admin-misses.js";
import { Trouble, usePolled } from "./admin-parts.js";
import { read } from "./admin-publish.js";
import { clock, moment, number, signed, w, whatHappened } from "./admin-words.js";
import { BASE_PATH } from "./base.js";
import { namesOf } from "./names.js";
import { follow } from "./screen-feed.js";
import { withJoinCode } from "./screen-link.js";
import { isFrozen, phaseOf } from "./screen-state.js";

/**
 * @typedef {import("./admin-hunts.js").Hunt} Hunt
 * @typedef {import("./screen-feed.js").HuntEvent} HuntEvent
 * @typedef {{ player: string, name?: string, score: string, rank?: number, banned?: boolean }} Person
 */

/** Events that are listed. */
const EVENTS = 50;
/** Of the board, and of those whom a search finds. */
const PEOPLE = 50;
/** So many players a search looks through before it asks whether to go on. */
const PAGES = 20;

/** The join code and `late_ms` are read again with each new version, and after this long in case that failed. */
const FILE_MS = 30_000;

const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** @param {{ hunt: Hunt, frozen: boolean, again: () => Promise<void>, doer: import("./admin-parts.js").Doer }} props */
function Pause({ hunt, frozen, again, doer }) {
  const path = `/v1/hunts/${hunt.hunt}/pause`;
  const then = (/** @type {Promise<unknown>} */ done) => done.then(again);
  const resume = (/** @type {boolean} */ extend) =>
    doer.run(() => then(send("DELETE", `${path}?extend=${extend}`)), w.goesOn);
  const pause = () =>
    doer.run(
      () => then(send("PUT", path, {})),
      w.isPaused,
      () => then(send("DELETE", `${path}?extend=true`)),
    );
  return html`<section class="card" aria-labelledby="pause">
    <h2 id="pause">${w.state}</h2>
    <p><${State} ...${{ hunt, frozen }} /></p>
    ${
      hunt.play === "paused"
        ? html`<p>${w.resumeHelp}</p>
            <p class="buttons">
              <button class="main" onClick=${() => resume(true)}>${w.resumeExtend}</button>
              <button onClick=${() => resume(false)}>${w.resume}</button>
            </p>`
        : html`<p>${w.pauseHelp}</p>
            <p class="buttons">
              <button class="main" disabled=${phaseOf(hunt, Date.now()) === "over"} onClick=${pause}>${w.pause}</button>
            </p>`
    }
  </section>`;
}

/** @param {{ hunt: Hunt, again: () => Promise<void>, doer: import("./admin-parts.js").Doer }} props */
function Message({ hunt, again, doer }) {
  const path = `/v1/hunts/${hunt.hunt}/message`;
  const field = useRef(/** @type {HTMLInputElement | null} */ (null));
  const before = hunt.message;
  const put = (/** @type {string | undefined} */ text) =>
    (text ? send("PUT", path, { text }) : send("DELETE", path)).then(again);
  const tell = (/** @type {Event} */ event) => {
    event.preventDefault();
    const input = /** @type {HTMLInputElement} */ (field.current);
    const text = input.value.trim();
    const say = () => put(text).then(() => (input.value = ""));
    if (text) void doer.run(say, w.isTold, () => put(before));
  };
  return html`<section class="card" aria-labelledby="message">
    <h2 id="message">${w.message}</h2>
    ${before && html`<p class="message">${before}</p>`}
    <form onSubmit=${tell}>
      <label>${w.messageLabel}<input ref=${field} maxlength="200" required placeholder=${w.messageExample} /></label>
      <p class="buttons">
        <button class="main">${w.tell}</button>
        ${
          before &&
          html`<button
            type="button"
            onClick=${() =>
              doer.run(
                () => put(undefined),
                w.isUntold,
                () => put(before),
              )}
          >
            ${w.untell}
          </button>`
        }
      </p>
    </form>
  </section>`;
}

/** @param {{ hunt: string }} props */
function Events({ hunt }) {
  const [events, set] = useState(/** @type {HuntEvent[]} */ ([]));
  const [refused, refuse] = useState(false);
  // Events that are listed already may name the erased player, so each new erasure reloads the list.
  const [erasures, setErasures] = useState(/** @type {string[]} */ ([]));
  useEffect(() => {
    const stop = new AbortController();
    set([]);
    const event = (/** @type {HuntEvent} */ one) => {
      if (one.type === "erased") setErasures((known) => (known.includes(one.id) ? known : [...known, one.id]));
      set((before) => [one, ...before].sort((a, b) => b.time_ms - a.time_ms).slice(0, EVENTS));
    };
    void follow(hunt, { token: token(), limit: EVENTS, stop: stop.signal }, { event, state: () => {} }).then((status) =>
      refuse(status !== 0),
    );
    return () => stop.abort();
  }, [hunt, erasures]);
  if (refused) return null;
  return html`<section class="card" aria-labelledby="events">
    <h2 id="events">${w.events}</h2>
    ${events.length === 0 && html`<p class="quiet">${w.noEvents}</p>`}
    <ol class="events" role="list">
      ${events.map(
        (event) =>
          html`<li key=${event.id}>
            <time>${clock(event.time_ms)}</time>
            <a href=${`#/hunt/${hunt}/${event.player}`}>${event.name || event.player?.slice(0, 8)}</a>
            <span>${whatHappened(event)}</span>
            <b>${signed(event.points)}</b>
          </li>`,
      )}
    </ol>
  </section>`;
}

/**
 * Looks through all players for a name: the list is in the order in which they came.
 * @param {string} hunt
 * @param {string} text
 * @param {string} cursor Where an earlier search has stopped; "": at the beginning.
 * @returns {Promise<{ people: Person[], cursor: string }>}
 */
async function search(hunt, text, cursor) {
  const wanted = text.toLocaleLowerCase();
  /** @type {Person[]} */
  const people = [];
  for (let page = 0; page < PAGES; page++) {
    const after = cursor ? `&cursor=${encodeURIComponent(cursor)}` : "";
    const { value } = await send("GET", `/v1/hunts/${hunt}/players?limit=1000${after}`);
    people.push(
      ...value.players.filter(
        (/** @type {Person} */ one) =>
          (one.name ?? "").toLocaleLowerCase().includes(wanted) || one.player.startsWith(wanted),
      ),
    );
    cursor = value.next_cursor ?? "";
    if (!cursor || people.length >= PEOPLE) break;
  }
  return { people, cursor };
}

/** @param {{ hunt: string, people: Person[] }} props */
function People({ hunt, people }) {
  const names = namesOf(people);
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${w.players}>
    <table>
      <thead>
        <tr>
          <th scope="col">${w.rank}</th>
          <th scope="col">${w.name}</th>
          <th scope="col" class="number">${w.score}</th>
        </tr>
      </thead>
      <tbody>
        ${people.map(
          (one, i) =>
            html`<tr key=${one.player}>
              <td>${one.rank === undefined ? "–" : number(one.rank)}</td>
              <td>
                <a href=${`#/hunt/${hunt}/${one.player}`}>${names[i]}</a>
                ${one.banned && html`${" "}<span class="badge over">${w.banned}</span>`}
              </td>
              <td class="number">${number(one.score)}</td>
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}

/**
 * The organiser sees live results, and could otherwise take them for public.
 * @param {{ hunt: Hunt }} props
 */
function FreezeNotice({ hunt }) {
  const since = isFrozen(hunt, Date.now()) ? hunt.frozen_at_ms : undefined;
  return html`<p class="freeze">${since === undefined ? w.revealing : w.frozenHelp(moment(since))}</p>`;
}

/** @param {{ hunt: string, board?: import("./screen-state.js").Board }} props */
function Players({ hunt, board }) {
  const [text, setText] = useState("");
  const [found, setFound] = useState(/** @type {{ people: Person[], cursor: string } | undefined} */ (undefined));
  const [trouble, setTrouble] = useState(/** @type {import("./admin-api.js").Refusal | undefined} */ (undefined));
  const look = async (/** @type {string} */ cursor) => {
    if (UUID.test(text.trim())) {
      location.hash = `#/hunt/${hunt}/${text.trim().toLowerCase()}`;
      return;
    }
    setTrouble(undefined);
    try {
      const more = await search(hunt, text.trim(), cursor);
      setFound({ people: [...(cursor ? (found?.people ?? []) : []), ...more.people], cursor: more.cursor });
    } catch (refusal) {
      setTrouble(/** @type {import("./admin-api.js").Refusal} */ (refusal));
    }
  };
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (text.trim()) void look("");
    else setFound(undefined);
  };
  return html`<section class="card" aria-labelledby="players">
    <h2 id="players">${w.players} ${board && html`<span class="quiet">${number(board.players)}</span>`}</h2>
    <form class="search" role="search" onSubmit=${submit}>
      <label
        >${w.searchLabel}<input
          type="search"
          value=${text}
          onInput=${(/** @type {any} */ event) => setText(event.target.value)}
      /></label>
      <button>${w.search}</button>
    </form>
    <${Trouble} trouble=${trouble} />
    <p class="quiet" role="status">
      ${found && (found.people.length === 0 ? w.nobodyFound : w.foundPeople(found.people.length))}
    </p>
    <${People} hunt=${hunt} people=${found?.people ?? board?.entries ?? []} />
    ${found?.cursor && html`<p><button onClick=${() => look(found.cursor)}>${w.searchOn}</button></p>`}
  </section>`;
}

/** @param {{ id: string, doer: import("./admin-parts.js").Doer }} props */
export function Run({ id, doer }) {
  const { value: hunts, trouble, again } = usePolled(readHunts, 3000, []);
  const hunt = hunts?.find((one) => one.hunt === id);
  const readBoard = async () => (await send("GET", `/v1/hunts/${id}/leaderboard?limit=${PEOPLE}`)).value;
  const { value: board } = usePolled(readBoard, 4000, [id]);
  const readFile = async () => (hunt?.join || hunt?.closes_at_ms ? (await read(id)).hunt : undefined);
  const { value: file } = usePolled(readFile, FILE_MS, [id, hunt?.active_from_epoch, hunt?.version]);
  const code = file?.join?.code;
  // The list drops `frozen_at_ms` before the reveal takes effect; the board says when it has.
  const frozen = hunt !== undefined && (isFrozen(hunt, Date.now()) || board?.frozen_epoch !== undefined);
  return html`<div class="title">
      <h1 tabindex="-1">${hunt?.title || id}</h1>
      <a class="button" href=${`#/edit/${id}`}>${w.edit}</a>
      <a class="button" href=${`${BASE_PATH}/screen/${id}`} target="_blank" rel="noopener">${w.screen}</a>
      ${code && html`<a class="button" href=${withJoinCode(`${BASE_PATH}/screen/${id}`, code)} target="_blank" rel="noopener">${w.screenWithCode}</a>`}
    </div>
    <${Trouble} trouble=${trouble} />
    ${frozen && html`<${FreezeNotice} hunt=${hunt} />`} ${hunts && !hunt && html`<p>${w.noSuchHunt}</p>`}
    ${
      hunt &&
      html`<div class="columns">
        <div>
          <${Pause} hunt=${{ ...hunt, late_ms: file?.late_ms }} ...${{ frozen, again, doer }} />
          <${Message} ...${{ hunt, again, doer }} />
          ${hunt.join && html`<${Joining} ...${{ hunt, code, again, doer }} />`}
          <${Events} hunt=${id} />
        </div>
        <div><${Players} hunt=${id} board=${board} /><${Misses} hunt=${id} doer=${doer} /></div>
      </div>`
    }`;
}
