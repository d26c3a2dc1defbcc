/** The Progress section: how far each player or team has got, and who may need help. */
import { html, useMemo, useState } from "./vendor/preact.js";
import { Activity, useEvents } from "./admin-activity.js";
import { Misses } from "./admin-misses.js";
import { Badge, Trouble } from "./admin-parts.js";
import { countHeld, matching, search, stationsOf, timeOf, usePages, useRoster } from "./admin-roster.js";
import { t } from "./admin-team-rules.js";
import { age, number, w } from "./admin-words.js";
import { namesOf, titleOf } from "./names.js";
import { phaseOf } from "./screen-state.js";

/**
 * @typedef {import("./admin-day.js").Day} Day
 * @typedef {import("./admin-roster.js").Person} Person
 * @typedef {import("./screen-feed.js").HuntEvent} HuntEvent
 * @typedef {Person & { lastFind?: number, since: number }} Row `since` is when the present search began.
 */

/** Each row in view costs a request. */
const ROWS = 20;
/** Without a find for this long, a player is marked as stuck. */
const STUCK_MINUTES = 15;
/** More open stations are only counted. */
const NAMED = 3;
const FINDS = ["found", "pending", "won", "lost"];

const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/**
 * Teams are often created days before, so a search begins no earlier than the earliest find that is known.
 *
 * @param {Day["hunt"]} hunt
 * @param {Person[]} people
 * @param {HuntEvent[]} events Newest first.
 * @param {boolean} stamped `people` have their `hlc`.
 * @returns {Row[]}
 */
function rowsOf(hunt, people, events, stamped) {
  const finds = events.filter((one) => FINDS.includes(one.type));
  const recent = new Map([...finds].reverse().map((one) => [one.player, one.time_ms]));
  const times = people.map((one) => Math.max(one.hlc ? timeOf(one.hlc) : 0, recent.get(one.player) ?? 0) || undefined);
  const began = Math.min(...times.flatMap((time) => time ?? []), ...finds.map((one) => one.time_ms));
  return people.map((one, i) => {
    const isUnknown = !stamped || (one.found?.length ?? 0) + (one.won?.length ?? 0) > 0;
    const start = isUnknown ? Infinity : Math.max(began, one.joined_ms ?? 0);
    return { ...one, lastFind: times[i], since: Math.max(times[i] ?? start, hunt.opens_at_ms ?? 0) };
  });
}

/** @param {Person} person */
function describeOpen({ open, remaining }) {
  if (open === undefined || remaining === 0) return "";
  if (open.length === 0) return t.nothingOpen;
  if (open.length > NAMED) return t.manyOpen(open.length);
  return t.lookingFor(open.map((one) => one.title ?? titleOf(one.id)).join(" · "));
}

/** @param {{ hunt: string, row: Row, name: string, held: number, total: number, stuck: boolean, playing: boolean }} props */
function Standing({ hunt, row, name, held, total, stuck, playing }) {
  const wrong = (row.misses ?? 0) + (row.wrong_codes ?? 0);
  const facts = [
    row.found && t.foundOf(held, total),
    row.lastFind && t.lastFind(Date.now() - row.lastFind < 60_000 ? t.justNow : age(row.lastFind)),
    wrong > 0 && t.wrongTries(wrong),
  ];
  return html`<li class=${stuck ? "stuck" : ""}>
    <span class="rank"><span class="unseen">${w.rank} </span>${row.rank ? number(row.rank) : "–"}</span>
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
    if (UUID.test(text.trim())) location.hash = `#/hunt/${hunt}/${text.trim().toLowerCase()}`;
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

/** @param {Day & { events: HuntEvent[] }} props */
function Standings({ hunt, file, board, events }) {
  const { value: roster, trouble } = useRoster({ hunt, board });
  const { text, setText, found, look } = useSearch(hunt.hunt, roster?.complete !== false);
  const [byWait, setByWait] = useState(false);
  const [wanted, go] = useState(0);
  const stations = useMemo(() => stationsOf(file), [file]);
  const total = new Set(stations.values()).size;
  const phase = phaseOf(hunt, Date.now());

  // A prize that has gone to others does not keep a player searching.
  const required = stationsOf({ treasures: file.treasures.filter((/** @type {any} */ one) => !one.supply) });
  const needed = required.size > 0 ? required : stations;
  const goal = new Set(needed.values()).size;
  const isSearching = (/** @type {Row} */ row) => !row.banned && row.remaining !== 0 && countHeld(needed, row) < goal;
  const isStuck = (/** @type {Row} */ row) =>
    phase === "open" && row.found !== undefined && isSearching(row) && Date.now() - row.since >= STUCK_MINUTES * 60_000;
  const waitingSince = (/** @type {Row} */ row) => (byWait && isSearching(row) ? Math.min(row.since, 1e15) : 2e15);

  const all = rowsOf(hunt, found?.people ?? roster?.people ?? [], events, !found);
  const rows = (roster?.complete ? all.filter(matching(text)) : all).sort(
    (a, b) => waitingSince(a) - waitingSince(b) || (a.rank ?? 0) - (b.rank ?? 0),
  );
  const first = wanted < rows.length ? wanted : 0;
  const inView = rows.slice(first, first + ROWS);
  const active = Number(board?.epoch) >= Number(hunt.active_from_epoch) - 1;
  const stampOf = (/** @type {Row} */ { player, score, name }) =>
    [score, name, hunt.version, active, phase, events.find((one) => one.player === player)?.id].join();
  const pages = usePages(hunt.hunt, new Map(inView.map((row) => [row.player, stampOf(row)])));
  const names = namesOf(rows);
  const stuck = all.filter(isStuck).length;

  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    void look({ people: [], cursor: "" });
  };
  const type = (/** @type {any} */ event) => {
    setText(event.target.value);
    go(0);
  };
  const order = (/** @type {boolean} */ value, /** @type {string} */ label) =>
    html`<button aria-pressed=${byWait === value} onClick=${() => (setByWait(value), go(0))}>${label}</button>`;
  const isFiltered = found !== undefined || (roster?.complete && text.trim() !== "");
  const matches = rows.length === 0 ? w.nobodyFound : w.foundPeople(rows.length);
  const title = html`<h2 id="players">
    ${file.look?.teams ? t.teams : w.players} ${board && html`<span class="quiet">${number(board.players)}</span>`}
  </h2>`;
  if (!roster || (roster.complete && all.length === 0)) {
    return html`<section class="card" aria-labelledby="players">
      ${title}<${Trouble} trouble=${trouble} />
      ${
        roster &&
        html`<p>${t.nobodyYet}</p>
          <p class="buttons"><a class="button main" href=${`#/hunt/${hunt.hunt}/invite`}>${t.invitePlayers}</a></p>`
      }
    </section>`;
  }
  return html`<section class="card" aria-labelledby="players">
    ${title}
    <form class="search" role="search" onSubmit=${submit}>
      <label>${w.searchLabel}<input type="search" value=${text} onInput=${type} /></label>
      ${!roster.complete && html`<button>${w.search}</button>`}
    </form>
    <${Trouble} trouble=${found?.trouble ?? trouble} />
    ${roster.complete && html`<p class="order">${order(false, t.byRank)}${order(true, t.byWait)}</p>`}
    <p role="status" class=${stuck > 0 && !isFiltered ? "trouble" : "quiet"}>
      ${found?.busy ? t.searching : isFiltered ? matches : !roster.complete ? t.leadersOnly : stuck > 0 && t.stuckCount(stuck, STUCK_MINUTES)}
    </p>
    <ol class="standings" role="list">
      ${inView.map((listed, i) => {
        const row = { ...listed, ...pages.get(listed.player), rank: listed.rank };
        const view = { row, total, name: names[first + i], held: countHeld(stations, row), stuck: isStuck(row) };
        return html`<${Standing} key=${row.player} hunt=${hunt.hunt} playing=${phase === "open"} ...${view} />`;
      })}
    </ol>
    ${rows.length > ROWS && html`<${Pager} first=${first} count=${rows.length} go=${go} />`}
    ${found?.cursor && html`<p><button onClick=${() => look(found)}>${w.searchOn}</button></p>`}
  </section>`;
}

/** @param {Day} day */
export function Progress(day) {
  const id = day.hunt.hunt;
  const events = useEvents(id);
  return html`<div class="columns wide">
    <div><${Standings} ...${day} events=${events ?? []} /></div>
    <div>
      ${events && html`<${Activity} hunt=${id} events=${events} />`}
      <${Misses} hunt=${id} joinable=${day.hunt.join} doer=${day.doer} />
    </div>
  </div>`;
}
