/** The view by station of Progress: each station's finds and wrong answers. */
import { html, useState } from "../../vendor/preact.js";
import { Accept } from "./accept.js";
import { useFollowing } from "./day.js";
import { amend } from "./ending.js";
import { WRONG_ANSWERS_MAX, readWrongAnswers } from "./grants.js";
import { LateAnswers } from "./late-answers.js";
import { ROWS, usePager } from "./pager.js";
import { Badge, Trouble as ErrorMessage } from "../parts.js";
import { Names, Typed } from "./quoted.js";
import {
  ANSWERS_MAX,
  canGrant,
  creditedAmong,
  datedFinders,
  groupsOf,
  holdersOf,
  obstacleTo,
  remediesFor,
} from "./rescue-rules.js";
import { rescueWords as w } from "./rescue-words.js";
import { usePages } from "./roster.js";
import { t } from "../team-rules.js";
import { number } from "../words.js";
import { stationTitle } from "../../shared/names.js";

/**
 * @typedef {import("./rescue-rules.js").Group} Group
 * @typedef {import("../api.js").Privileged<Api.Finders>} Finders
 *
 * @typedef {object} Credits Who has yet to be credited for a wrong answer at one station.
 * @property {boolean} known The station's finders have been read.
 * @property {(group: Group) => Group["players"]} lackingIn
 * @property {(groups: Group[], player: string) => void} settle
 *
 * @typedef {{ day: Day, station: Station, group: Group, groups: Group[], credits: Credits,
 *   finders: Finders["finders"] }} Answer
 */

/** Further wrong answers of a station are shown on request, and further names are only counted. */
const SHOWN = 5;

/** @param {Answer} answer */
function WrongAnswer(answer) {
  const { day, station, group, credits } = answer;
  const [asked, ask] = useState(false);
  const obstacle = obstacleTo(station, group);
  const remedies = remediesFor(station, group, credits.known && credits.lackingIn(group).length > 0);
  const label = w[remedies[0]];
  const isStuck = station.supply && obstacle && obstacle !== "accepted";
  const look = obstacle && remedies[0] === "replace" ? "plain" : "";
  return html`<li>
    <div>
      <p>
        <b><${Typed} group=${group} /></b> <span class="quiet">×${number(group.players.length)}</span>
        ${obstacle === "accepted" && html`${" "}<${Badge}>${w.accepted}<//>`}
      </p>
      <p class="quiet"><${Names} hunt=${day.hunt.hunt} players=${group.players} max=${SHOWN} /></p>
      ${isStuck && html`<p class="quiet">${w.obstacles[obstacle](ANSWERS_MAX)}</p>`}
    </div>
    ${label && html`<button class=${look} aria-label=${`${label}: ${group.answer}`} onClick=${() => ask(true)}>${label}</button>`}
    ${asked && html`<${Accept} ...${answer} remedies=${remedies} close=${() => ask(false)} />`}
  </li>`;
}

/**
 * The finds beside the count of each wrong choice. Which right choice a team made is not stored.
 * @param {{ station: With<Station, "choices" | "answers">, groups: Group[], found: number }} props
 */
function Choices({ station, groups, found }) {
  const wrong = station.choices
    .filter((text) => !station.answers.includes(text))
    .map((text) => ({
      text,
      count: groups.find((one) => one.answer === text)?.players.length ?? 0,
    }));
  const rows = [{ text: station.answers.join(" · "), count: found }, ...wrong];
  const most = Math.max(1, ...rows.map(({ count }) => count));
  return html`<ul class="choice-counts" role="list" aria-label=${w.choices}>
    ${rows.map(
      ({ text, count }, at) =>
        html`<li key=${text} style=${{ "--share": `${(100 * count) / most}%` }}>
          <span>${at === 0 && `${t.solution}: `}<bdi>${text}</bdi></span> <b class="number">${number(count)}</b>
        </li>`,
    )}
  </ul>`;
}

/**
 * @param {boolean} grantable
 * @param {Finders | undefined} page
 * @returns {Credits}
 */
function useCredits(grantable, page) {
  // The finders follow only with the next leaderboard, and may be too many to read.
  const [settled, setSettled] = useState(/** @type {Set<string>} */ (new Set()));
  return {
    known: page !== undefined,
    lackingIn({ key, players }) {
      const credited = page && creditedAmong(players, page.finders);
      return players.filter(({ player }) => grantable && !credited?.has(player) && !settled.has(`${player} ${key}`));
    },
    settle: (groups, player) =>
      setSettled((before) => new Set([...before, ...groups.map(({ key }) => `${player} ${key}`)])),
  };
}

/** @param {{ day: Day, station: Station, groups: Group[], page?: Finders, players?: Set<string> }} props */
function Station({ day, station, groups, page, players }) {
  const [shown, setShown] = useState(SHOWN);
  const holders = page && holdersOf(page.finders);
  const credited = page && { finders: datedFinders(day.file, station, page.finders) };
  const credits = useCredits(canGrant(day.file, station), credited);
  const sizeOf = (/** @type {Set<string>} */ set) => [...set].filter((player) => players?.has(player) ?? true).length;
  const facts = Object.entries(holders ?? {}).flatMap(([kind, set]) => {
    const size = sizeOf(set);
    const text = w.held[/** @type {keyof typeof w.held} */ (kind)](`${number(size)}${page?.next_cursor ? "+" : ""}`);
    return size > 0 || kind === "found" ? text : [];
  });
  const solution =
    station.choices && holders
      ? html`<${Choices} ...${{ station, groups }} found=${sizeOf(holders.found)} />`
      : station.answers && html`<p>${t.solution}: <bdi>${station.answers.join(" · ")}</bdi></p>`;
  const answer = { day, station, groups, credits, finders: page?.finders ?? [] };
  return html`<li>
    <div class="summary">
      <h3>
        <bdi>${stationTitle(station.id, station.title, day.file)}</bdi>
        ${!day.file.treasures.includes(station) && html`${" "}<${Badge} kind="over">${w.retired}<//>`}
      </h3>
      <p class="quiet">${facts.join(" · ")}</p>
    </div>
    ${
      groups.length > 0 &&
      html`<p class="quiet" dir="auto">${station.question}</p>
        ${solution}
        <ul class="wrong-answers" role="list" aria-label=${w.wrongAnswers}>
          ${groups
            .slice(0, shown)
            .map((group) => html`<${WrongAnswer} key=${group.key} ...${answer} group=${group} />`)}
        </ul>`
    }
    ${
      groups.length > shown &&
      html`<button class="plain" onClick=${() => setShown(shown + ROWS)}>
        ${w.moreAnswers(groups.length - shown)}
      </button>`
    }
  </li>`;
}

/** @param {Day} day */
function KeepAnswers({ hunt, file, again, doer }) {
  const isUnkept = (/** @type {Station} */ one) => one.answers && !one.choices && !one.tries && !one.wrong_cost;
  if (file.keep_answers || !file.treasures.some(isUnkept)) return null;
  const keep = () => doer.run(() => amend(hunt.hunt, () => ({ keep_answers: true })).finally(again), w.isKeeping);
  return html`<div class="advice obstacle">
    <p>${w.notKept}</p>
    <button onClick=${keep}>${w.keep}</button>
  </div>`;
}

/** @param {Day & { roster?: import("./roster.js").Roster, events: Api.Event[] }} props */
export function ByStation({ roster, events, ...day }) {
  const { hunt, file, board } = day;
  const { value: wrong, trouble } = useFollowing(() => readWrongAnswers(hunt.hunt), board?.epoch);
  const stations = /** @type {Station[]} */ ([...file.treasures, ...(file.retired ?? [])]).filter(
    (one, at, all) => at < file.treasures.length || all.findIndex(({ id }) => id === one.id) === at,
  );
  const missed = new Set(wrong?.list.map((one) => one.treasure));
  // A wrong answer on a later page would go unnoticed.
  if (stations.length > ROWS) stations.sort((a, b) => Number(missed.has(b.id)) - Number(missed.has(a.id)));
  const { inView, list, pager } = usePager(stations);
  const stampOf = (/** @type {string} */ id) => {
    const event = events.find((one) => one.treasure === id);
    return `${event?.id} ${Number(board?.epoch) >= Number(event?.epoch)}`;
  };
  const stamps = new Map(inView.map(({ id }) => [id, stampOf(id)]));
  /** @type {Map<string, Finders>} */
  const pages = usePages(hunt.hunt, stamps, (id) => `treasures/${id}/finders?limit=1000`);
  // The finders include banned players.
  const players = roster?.complete ? new Set(roster.people.map((one) => one.player)) : undefined;
  return html`<${ErrorMessage} trouble=${trouble} />
    ${wrong && html`<${KeepAnswers} ...${day} />`}
    ${wrong?.full && file.keep_answers && html`<p class="advice obstacle">${w.answersFull}</p>`}
    ${wrong?.complete === false && html`<p class="advice">${w.firstAnswers(WRONG_ANSWERS_MAX)}</p>`}
    <${LateAnswers} ...${day} roster=${roster} />
    <ol class="by-station" role="list" tabindex="-1" ref=${list}>
      ${inView.map((station) => {
        const view = { day, station, players, groups: groupsOf(station, wrong?.list ?? []) };
        return html`<${Station} key=${station.id} ...${view} page=${pages.get(station.id)} />`;
      })}
    </ol>
    ${pager}`;
}
