/** The Progress section: how far each player or team has got, and who may need help. */
import { html, useRef, useState } from "../../vendor/preact.js";
import { Activity, useEvents } from "./activity.js";
import { isPlayerId } from "../api.js";
import { Misses } from "./misses.js";
import { Badge, Trouble } from "../parts.js";
import { STUCK_MINUTES, isStuck, rowsOf, tallyOf } from "./progress-rules.js";
import { matching, search, usePages, useRoster } from "./roster.js";
import { t } from "../team-rules.js";
import { epochBefore } from "../teams.js";
import { age, number, w } from "../words.js";
import { namesOf, titleOf } from "../../shared/names.js";
import { phaseOf } from "../../shared/hunt-model.js";

/**
 * @typedef {import("./roster.js").Person} Person
 * @typedef {import("../../shared/event-feed.js").HuntEvent} HuntEvent
 * @typedef {import("./progress-rules.js").Row} Row
 */

/** Each row in view costs a request. */
const ROWS = 20;
/** More open stations are only counted. */
const NAMED = 3;

/** @param {Person} person */
function describeOpen({ open, remaining }) {
  if (open === undefined || remaining === 0) return "";
  if (open.length === 0) return t.nothingOpen;
  if (open.length > NAMED) return t.manyOpen(open.length);
  return t.lookingFor(open.map((one) => one.title ?? titleOf(one.id)).join(" · "));
}

/** @param {{ hunt: string, row: Row, name: string, held: number, total: number, playing: boolean }} props */
function Standing({ hunt, row, name, held, total, playing }) {
  const stuck = playing && isStuck(row, Date.now());
  const wrong = (row.misses ?? 0) + (row.wrong_codes ?? 0);
  const facts = [
    row.found && t.foundOf(held, total),
    row.lastFind && t.lastFind(Date.now() - row.lastFind < 60_000 ? t.justNow : age(row.lastFind)),
    wrong > 0 && t.wrongTries(wrong),
  ];
  return html`<li class=${stuck ? "stuck" : ""}>
    <span class="rank"
      ><span class="unseen">${w.rank} </span>${row.rank && Number(row.score) > 0 ? number(row.rank) : "–"}</span
    >
    <p class="who">
      <a href=${`#/hunt/${hunt}/${row.player}`}><bdi>${name}</bdi></a>
      ${row.banned && html`<${Badge} kind="over">${w.banned}<//>`}
      ${(held === total || row.remaining === 0) && html`<${Badge}>${t.finished}<//>`}
      ${stuck && html`<${Badge} kind="over">${t.stuck}<//>`}
    </p>
    <b>${w.hasPoints(Number(row.score))}</b>
    <progress value=${held} max=${total} aria-hidden="true"></progress>
    <p class="quiet">${facts.filter(Boolean).join(" · ")}</p>
    <p class="open">${playing && !row.banned && describeOpen(row)}</p>
  </li>`;
}

/**
 * The text that the list is filtered by. A hunt that is too large to list is searched on request.
 *
 * @param {string} hunt
 * @param {boolean} complete
 */
function useSearch(hunt, complete) {
  const [text, setText] = useState("");
  const [result, setResult] = useState(
    /** @type {{ text: string, people: Person[], cursor: string, busy?: true, trouble?: Error } | undefined} */ (
      undefined
    ),
  );
  const found = !complete && result?.text === text ? result : undefined;
  const look = async (/** @type {{ people: Person[], cursor: string }} */ { people, cursor }) => {
    if (isPlayerId(text.trim())) location.hash = `#/hunt/${hunt}/${text.trim().toLowerCase()}`;
    else if (!complete && text.trim() && !found?.busy) {
      const started = { text, people, cursor, busy: /** @type {const} */ (true) };
      setResult(started);
      const next = await search(hunt, text, cursor).then(
        (more) => ({ text, people: [...people, ...more.people], cursor: more.cursor }),
        (trouble) => ({ text, people, cursor, trouble }),
      );
      setResult((now) => (now === started ? next : now));
    }
  };
  return { text, setText, found, look };
}

/** @param {{ first: number, count: number, go: (first: number) => void }} props */
function Pager({ first, count, go }) {
  const button = (/** @type {string} */ label, /** @type {number} */ to) => {
    const valid = to >= 0 && to < count;
    return html`<button aria-disabled=${!valid} onClick=${() => valid && go(to)}>${label}</button>`;
  };
  return html`<p class="pager">
    ${button(t.previous, first - ROWS)}
    <span role="status">${t.rows(first + 1, Math.min(first + ROWS, count), count)}</span>
    ${button(t.next, first + ROWS)}
  </p>`;
}

/**
 * Some rows at a time, each brought up to date by the player's page.
 * @param {Day & { rows: Row[], events: HuntEvent[], selection: string }} props A new `selection` starts at the top.
 */
function Rows({ hunt, file, board, rows, events, selection }) {
  const [wanted, setWanted] = useState({ selection, first: 0 });
  const first = wanted.selection === selection && wanted.first < rows.length ? wanted.first : 0;
  const list = useRef(/** @type {HTMLElement | null} */ (null));
  const go = (/** @type {number} */ to) => {
    setWanted({ selection, first: to });
    list.current?.focus({ preventScroll: true });
    list.current?.scrollIntoView();
  };
  const inView = rows.slice(first, first + ROWS);
  const playing = phaseOf(hunt, Date.now()) === "open";
  const active = Number(board?.epoch) >= epochBefore(hunt);
  const stampOf = (/** @type {Row} */ { player, score, name }) =>
    [score, name, hunt.version, active, playing, events.find((one) => one.player === player)?.id].join();
  const pages = usePages(hunt.hunt, new Map(inView.map((row) => [row.player, stampOf(row)])));
  const { total, held } = tallyOf(file.treasures);
  const names = namesOf(rows);
  return html`<ol class="standings" role="list" tabindex="-1" ref=${list}>
      ${inView.map((listed, i) => {
        const row = { ...listed, ...pages.get(listed.player), rank: listed.rank };
        const view = { row, total, playing, name: names[first + i], held: held(row) };
        return html`<${Standing} key=${row.player} hunt=${hunt.hunt} ...${view} />`;
      })}
    </ol>
    ${rows.length > ROWS && html`<${Pager} first=${first} count=${rows.length} go=${go} />`}`;
}

/** @param {Day & { roster: import("./roster.js").Roster, events: HuntEvent[] }} props */
function Standings({ roster: { people, complete }, ...props }) {
  const { hunt, file, events } = props;
  const { text, setText, found, look } = useSearch(hunt.hunt, complete);
  const [byWait, setByWait] = useState(false);
  const all = rowsOf(file, found?.people ?? people, events);
  const rows = (complete ? all.filter(matching(text)) : all).sort(
    (a, b) => (byWait && a.since - b.since) || (a.rank ?? 0) - (b.rank ?? 0),
  );
  const filter = (complete ? text : (found?.text ?? "")).trim();
  const isWatched = complete && !filter && phaseOf(hunt, Date.now()) === "open";
  const stuck = isWatched ? all.filter((row) => isStuck(row, Date.now())).length : 0;
  const status = () => {
    if (found?.busy) return t.searching;
    if (filter) return rows.length === 0 ? w.nobodyFound : w.foundPeople(rows.length);
    return complete ? stuck > 0 && t.stuckCount(stuck, STUCK_MINUTES) : t.leadersOnly;
  };
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    void look({ people: [], cursor: "" });
  };
  const order = (/** @type {boolean} */ value, /** @type {string} */ label) =>
    html`<button aria-pressed=${byWait === value} onClick=${() => setByWait(value)}>${label}</button>`;
  return html`<form class="search" role="search" onSubmit=${submit}>
      <label>
        ${w.searchLabel}
        <input type="search" value=${text} onInput=${(/** @type {any} */ event) => setText(event.target.value)} />
      </label>
      ${!complete && html`<button>${w.search}</button>`}
    </form>
    <${Trouble} trouble=${found?.trouble} />
    ${complete && html`<p class="order">${order(false, t.byRank)}${order(true, t.byWait)}</p>`}
    <p role="status" class=${stuck > 0 ? "trouble" : "quiet"}>${status()}</p>
    <${Rows} ...${props} rows=${rows} selection=${`${byWait} ${filter}`} />
    ${found?.cursor && html`<p><button onClick=${() => look(found)}>${w.searchOn}</button></p>`}`;
}

/** @param {Day} day */
export function Progress(day) {
  const id = day.hunt.hunt;
  const events = useEvents(id);
  const { value: roster, trouble } = useRoster(day);
  const invitation = html`<p>${t.nobodyYet}</p>
    <p class="buttons"><a class="button main" href=${`#/hunt/${id}/invite`}>${t.invitePlayers}</a></p>`;
  const isEmpty = roster?.complete && roster.people.length === 0;
  return html`<div class="columns wide">
    <div>
      <section class="card" aria-labelledby="players">
        <h2 id="players">
          ${day.file.look?.teams ? t.teams : w.players}${" "}
          ${day.board && html`<span class="quiet">${number(day.board.players)}</span>`}
        </h2>
        <${Trouble} trouble=${trouble} />
        ${isEmpty ? invitation : roster && html`<${Standings} ...${day} roster=${roster} events=${events ?? []} />`}
      </section>
    </div>
    <div>
      ${events && html`<${Activity} hunt=${id} events=${events} />`}
      <${Misses} hunt=${id} joinable=${day.hunt.join} doer=${day.doer} />
    </div>
  </div>`;
}
