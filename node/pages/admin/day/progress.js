/** The Progress section: how far each player or team has got, and who may need help. */
import { html, useState } from "../../vendor/preact.js";
import { Activity, useEvents } from "./activity.js";
import { isPlayerId } from "../api.js";
import { ByStation } from "./by-station.js";
import { describeDivision, useDivisionFilter } from "./divisions.js";
import { Misses } from "./misses.js";
import { usePager } from "./pager.js";
import { Badge, Trouble as ErrorMessage } from "../parts.js";
import { STUCK_MINUTES, isStuck, rowsOf, tallyOf } from "./progress-rules.js";
import { describeFinds, nounOf } from "./rescue.js";
import { rescueWords } from "./rescue-words.js";
import { matching, search, usePages, useRoster } from "./roster.js";
import { Time, TimerBadges, useClockAhead } from "./timer.js";
import { roleOf, stationsOf } from "./timer-rules.js";
import { t } from "../team-rules.js";
import { epochBefore } from "../teams.js";
import { age, number, w } from "../words.js";
import { TeamEmblem } from "../../shared/emblem.js";
import { namesOf, stationTitle } from "../../shared/names.js";
import { phaseOf } from "../../shared/hunt-model.js";

/**
 * @typedef {import("./roster.js").Person} Person
 * @typedef {import("./progress-rules.js").Row} Row
 */

/** A list that is this short is searched and sorted only on request. */
const FEW = 12;
/** More open stations are only counted. */
const NAMED = 3;
const UNRANKED = Number.MAX_SAFE_INTEGER;

/**
 * @param {Person} person
 * @param {Definition} file
 */
function describeOpen({ open, remaining }, file) {
  if (open === undefined || remaining === 0) return "";
  // A player's page lists a sold-out prize as open.
  const findable = open.filter((one) => one.supply_left !== 0);
  if (findable.length === 0) return t.nothingOpen;
  const stations = findable.filter((one) => !roleOf(file, one.id));
  if (stations.length > NAMED) return t.manyOpen(stations.length);
  return t.lookingFor(
    (stations.length > 0 ? stations : findable).map((one) => stationTitle(one.id, one.title, file)).join(" · "),
  );
}

const ago = (/** @type {number} */ time) => (Date.now() - time < 60_000 ? t.justNow : age(time));

/**
 * It never says "offline", because a locked phone does not poll. A team that has played was seen by an earlier leader.
 * @param {Row} row
 */
function describeContact({ seen_ms, found, misses, wrong_codes }) {
  if (seen_ms) return rescueWords.lastSeen(ago(seen_ms));
  return found?.length === 0 && !misses && !wrong_codes && rescueWords.notSeen;
}

/**
 * @param {{ hunt: Day["hunt"], file: Definition, row: Row, name: string, held: number, total: number, playing: boolean,
 *   tracked: boolean, ahead: number }} props `tracked`: the roster says when each player was last seen.
 */
function Standing({ hunt, file, row, name, held, total, playing, tracked, ahead }) {
  const stuck = playing && isStuck(row, Date.now());
  const lastTries = Object.values(row.how ?? {}).filter((how) => how === "failed").length;
  const wrong = (row.misses ?? 0) + (row.wrong_codes ?? 0) + lastTries;
  const facts = [
    describeDivision(file, row),
    row.found && total > 0 && describeFinds(held, total, row.how, file),
    row.lastFind && t.lastFind(ago(row.lastFind)),
    wrong > 0 && t.wrongTries(wrong),
    tracked && !row.erased && describeContact(row),
  ];
  const timer = row.found ? row.timer : row.elapsed_ms ? { elapsed_ms: row.elapsed_ms } : undefined;
  return html`<li class=${stuck ? "stuck" : ""}>
    <span class="rank"
      ><span class="unseen">${w.rank} </span>${row.rank && Number(row.score) > 0 ? number(row.rank) : "–"}</span
    >
    <p class="who">
      <${TeamEmblem} player=${row.player} name=${row.name} look=${file.look} />
      <a href=${`#/hunt/${hunt.hunt}/${row.player}`}><bdi>${name}</bdi></a>
      ${row.banned && html`<${Badge} kind="over">${w.banned}<//>`}
      ${file.timer ? html`<${TimerBadges} timer=${timer} />` : (held === total || row.remaining === 0) && html`<${Badge}>${t.finished}<//>`}
      ${stuck && html`<${Badge} kind="over">${t.stuck}<//>`}
    </p>
    <b
      >${w.hasPoints(Number(row.score))}${file.timer && (row.found || timer) && html`<small class="time"><${Time} ...${{ hunt, timer, ahead }} /></small>`}</b
    >
    <progress value=${held} max=${total} aria-hidden="true"></progress>
    <p class="quiet">${facts.filter(Boolean).join(" · ")}</p>
    <p class="open">${playing && !row.banned && describeOpen(row, file)}</p>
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

/**
 * Some rows at a time, each brought up to date by the player's page.
 * @param {Day & { rows: Row[], events: Api.Event[], selection: string, complete: boolean }} props A new `selection`
 *   starts at the top.
 */
function Rows({ hunt, file, board, rows, events, selection, complete }) {
  const tracked = complete && file.join !== undefined;
  const { first, inView, list, pager } = usePager(rows, selection);
  const playing = phaseOf(hunt, Date.now()) === "open";
  const active = Number(board?.epoch) >= epochBefore(hunt);
  const stampOf = (/** @type {Row} */ { player, score, name, timer, division_rank, division }) => {
    const event = events.find((one) => one.player === player)?.id;
    return JSON.stringify([score, name, timer, division, division_rank, hunt.version, active, playing, event]);
  };
  const pages = usePages(hunt.hunt, new Map(inView.map((row) => [row.player, stampOf(row)])));
  const { total, held } = tallyOf(stationsOf(file));
  const ahead = useClockAhead(hunt);
  const names = namesOf(rows.map((row) => (row.erased ? { ...row, name: w.erasedPlayer } : row)));
  return html`<ol class="standings" role="list" tabindex="-1" ref=${list}>
      ${inView.map((listed, i) => {
        const row = { ...listed, ...pages.get(listed.player), rank: listed.rank };
        const view = { file, row, total, playing, tracked, ahead, name: names[first + i], held: held(row) };
        return html`<${Standing} key=${row.player} hunt=${hunt} ...${view} />`;
      })}
    </ol>
    ${pager}`;
}

/** @param {Day & { roster: import("./roster.js").Roster, events: Api.Event[], searchable: boolean }} props */
function Standings({ roster: { people, complete }, searchable, ...props }) {
  const { hunt, file, events } = props;
  const { text, setText, found, look } = useSearch(hunt.hunt, complete);
  const [byWait, setByWait] = useState(false);
  const { division, menu, isIn } = useDivisionFilter(file);
  // Below the leaderboard, a rank ignores the times.
  const withKnownRank = (/** @type {Person} */ one) =>
    file.timer ? { ...one, rank: people.find(({ player }) => player === one.player)?.rank } : one;
  const all = rowsOf(file, found?.people.map(withKnownRank) ?? people, events).filter((row) => !complete || isIn(row));
  const rows = (complete ? all.filter(matching(text)) : all).sort(
    (a, b) => (byWait && a.since - b.since) || (a.rank ?? UNRANKED) - (b.rank ?? UNRANKED),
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
  const controls = html`<form class="search" role="search" onSubmit=${submit}>
      <label>
        ${w.searchLabel}
        <input type="search" value=${text} onInput=${(/** @type {EventOn} */ event) => setText(event.target.value)} />
      </label>
      ${complete ? menu : html`<button>${w.search}</button>`}
    </form>
    <${ErrorMessage} trouble=${found?.trouble} />
    ${complete && html`<p class="order">${order(false, t.byRank)}${order(true, t.byWait)}</p>`}`;
  return html`${searchable && controls}
    <p role="status" class=${stuck > 0 ? "trouble" : "quiet"}>${status()}</p>
    <${Rows} ...${props} ...${{ rows, complete }} selection=${`${byWait} ${division} ${filter}`} />
    ${found?.cursor && html`<p><button onClick=${() => look(found)}>${w.searchOn}</button></p>`}`;
}

/** @param {Day & { roster?: import("./roster.js").Roster, events: Api.Event[] }} props */
function ByPlayer(props) {
  const { hunt, file, board, roster } = props;
  const [asked, ask] = useState(false);
  const isEmpty = roster?.complete && roster.people.length === 0;
  const searchable = asked || !roster?.complete || roster.people.length > FEW;
  const invitation = html`<p>${t.nobodyYet}</p>
    <p class="buttons"><a class="button main" href=${`#/hunt/${hunt.hunt}/invite`}>${t.invitePlayers}</a></p>`;
  const open = () => {
    ask(true);
    setTimeout(() => /** @type {HTMLElement | null} */ (document.querySelector(".search input"))?.focus());
  };
  return html`<div class="card-head">
      <h2 id="progress">
        ${file.look?.teams ? t.teams : w.players} ${board && html`<span class="quiet">${number(board.players)}</span>`}
      </h2>
      ${!searchable && !isEmpty && html`<button class="plain" onClick=${open}>${w.searchOrSort}</button>`}
    </div>
    ${isEmpty ? invitation : roster && html`<${Standings} ...${props} searchable=${searchable} />`}`;
}

/** @param {Day & { byStation?: boolean }} props */
export function Progress({ byStation = false, ...day }) {
  const id = day.hunt.hunt;
  const events = useEvents(id);
  const { value: roster, trouble } = useRoster(day);
  const view = { ...day, roster, events: events ?? [] };
  const link = (/** @type {string} */ section, /** @type {boolean} */ current, /** @type {string} */ label) =>
    html`<a href=${`#/hunt/${id}/${section}`} aria-current=${current || undefined}>${label}</a>`;
  return html`<div class="columns wide">
    <div>
      <section class="card" aria-labelledby="progress">
        <p class="views">
          ${link("progress", !byStation, rescueWords.by[nounOf(day.file)])}
          ${link("stations", byStation, rescueWords.by.station)}
        </p>
        <${ErrorMessage} trouble=${trouble} />
        ${
          byStation
            ? html`<h2 id="progress">${rescueWords.stations}</h2>
                <${ByStation} ...${view} />`
            : html`<${ByPlayer} ...${view} />`
        }
      </section>
    </div>
    <div>
      ${events && html`<${Activity} hunt=${id} file=${day.file} events=${events} />`}
      <${Misses} hunt=${id} file=${day.file} joinable=${day.hunt.join} doer=${day.doer} />
    </div>
  </div>`;
}
