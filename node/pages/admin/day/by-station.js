/** The view by station of Progress: each station's finds and wrong answers, and accepting one of those. */
import { html, useRef, useState } from "../../vendor/preact.js";
import { useFollowing } from "./day.js";
import { amend } from "./ending.js";
import { WRONG_ANSWERS_MAX, addAnswer, canBackdate, grantAll, readRightGroups, readWrongAnswers } from "./grants.js";
import { ROWS, usePager } from "./pager.js";
import { Badge, Dialog, Trouble } from "../parts.js";
import {
  ANSWERS_MAX,
  canGrant,
  creditedAmong,
  earliestOf,
  groupsOf,
  holdersOf,
  intervalOf,
  obstacleTo,
} from "./rescue-rules.js";
import { rescueWords as w } from "./rescue-words.js";
import { usePages } from "./roster.js";
import { t } from "../team-rules.js";
import { number } from "../words.js";
import { namesOf, stationTitle } from "../../shared/names.js";
import { locale } from "../../shared/words.js";

/**
 * @typedef {import("./rescue-rules.js").Group} Group
 * @typedef {{ finders: import("./rescue-rules.js").Finder[], next_cursor?: string }} Finders
 * @typedef {import("../../shared/event-feed.js").HuntEvent} HuntEvent
 *
 * @typedef {object} Credits Who has yet to be credited for a wrong answer at one station.
 * @property {boolean} known The station's finders have been read.
 * @property {(group: Group) => Group["players"]} lackingIn
 * @property {(groups: Group[], player: string) => void} settle
 *
 * @typedef {{ day: Day, station: Tree, group: Group, groups: Group[], credits: Credits }} Answer
 */

/** Further wrong answers of a station are shown on request, and further names are only counted. */
const SHOWN = 5;

/** @param {{ hunt: string, players: Group["players"] }} props */
function Names({ hunt, players }) {
  const links = namesOf(players)
    .slice(0, SHOWN)
    .map((name, at) => html`${at > 0 && ", "}<a href=${`#/hunt/${hunt}/${players[at].player}`}><bdi>${name}</bdi></a>`);
  return html`${links}${players.length > SHOWN && ` ${w.andMore(players.length - SHOWN)}`}`;
}

/** @param {{ group: Pick<Group, "answer" | "cut"> }} props */
export const Typed = ({ group }) => html`<bdi class="typed">${group.answer}${group.cut && "…"}</bdi>`;

/** @param {{ tolerance: number, answer: string }} props */
function Interval({ tolerance, answer }) {
  const format = (/** @type {number} */ value) => value.toLocaleString(locale, { maximumFractionDigits: 6 });
  const [from, to] = intervalOf(tolerance, answer)?.map(format) ?? [];
  return html`<p class="advice">${from ? w.addsInterval(from, to) : w.addsTolerance(format(tolerance))}</p>`;
}

/** @param {Answer & { close: () => void }} props */
function Accept({ day, station, group, groups, credits, close }) {
  const lacking = credits.lackingIn(group);
  const { hunt, file, again, doer } = day;
  const obstacle = obstacleTo(station, group);
  const [adds, setAdds] = useState(true);
  const adding = !obstacle && (adds || lacking.length === 0);
  // An answer that was right before is left alone: the organiser may have voided its find.
  const [wasRight] = useState(() => new Set(groups.filter((one) => one.right).map((one) => one.key)));
  /** The version that has the answer. It is kept for another try, after a grant has failed. */
  const added = useRef(0);
  const act = async () => {
    const response = adding ? await addAnswer(hunt.hunt, station.id, group).finally(again) : undefined;
    added.current = response?.value.version ?? added.current;
    const right = added.current > 0 ? await readRightGroups(hunt.hunt, station, added.current) : [];
    const accepted = [group, ...right.filter(({ key }) => !wasRight.has(key))];
    const players = earliestOf(accepted.flatMap(credits.lackingIn));
    const granted = await grantAll(hunt.hunt, players, station, (player) => credits.settle(accepted, player));
    doer.tell(
      [adding && w.isAccepted, (granted > 0 || !adding) && w.areGranted(granted)].filter(Boolean).join(" "),
      undefined,
      response,
    );
  };
  const label = adding ? w.accept : w.count;
  return html`<${Dialog} title=${label} ...${{ label, close, act }}>
    <p class="whom">
      <bdi>${stationTitle(station.id, station.title, file)}</bdi><br /><b><${Typed} group=${group} /></b>
    </p>
    <p role="status">${lacking.length > 0 && w.willGrant(lacking.length)}</p>
    ${!canGrant(file, station) && html`<p>${station.supply ? w.prizeHelp : w.answerAgain}</p>`}
    ${obstacle && obstacle !== "accepted" && html`<p class="advice">${w.obstacles[obstacle](ANSWERS_MAX)}</p>`}
    ${
      !obstacle &&
      lacking.length > 0 &&
      html`<label class="tick">
        <input type="checkbox" checked=${adds} onChange=${() => setAdds(!adds)} /> ${w.alsoAdd}
      </label>`
    }
    ${adding && station.tolerance > 0 && html`<${Interval} tolerance=${station.tolerance} answer=${group.answer} />`}
    ${adding && html`<p class="quiet">${w.addHelp} ${canGrant(file, station) && !station.choices && w.othersToo}</p>`}
  <//>`;
}

/** @param {Answer} answer */
function WrongAnswer(answer) {
  const { day, station, group, credits } = answer;
  const [asked, ask] = useState(false);
  const obstacle = obstacleTo(station, group);
  const label = obstacle ? w.count : w.accept;
  const isActionable = !obstacle || (credits.known && credits.lackingIn(group).length > 0);
  const isStuck = station.supply && obstacle && obstacle !== "accepted";
  return html`<li>
    <div>
      <p>
        <b><${Typed} group=${group} /></b> <span class="quiet">×${number(group.players.length)}</span>
        ${obstacle === "accepted" && html`${" "}<${Badge}>${w.accepted}<//>`}
      </p>
      <p class="quiet"><${Names} hunt=${day.hunt.hunt} players=${group.players} /></p>
      ${isStuck && html`<p class="quiet">${w.obstacles[obstacle](ANSWERS_MAX)}</p>`}
    </div>
    ${isActionable && html`<button aria-label=${`${label}: ${group.answer}`} onClick=${() => ask(true)}>${label}</button>`}
    ${asked && html`<${Accept} ...${answer} close=${() => ask(false)} />`}
  </li>`;
}

/**
 * @param {boolean} grantable
 * @param {Finders | undefined} page
 * @param {boolean | undefined} backdates
 * @returns {Credits}
 */
function useCredits(grantable, page, backdates) {
  // The finders follow only with the next leaderboard, and may be too many to read.
  const [settled, setSettled] = useState(/** @type {Set<string>} */ (new Set()));
  const known = page !== undefined && backdates !== undefined;
  return {
    known,
    lackingIn({ key, players }) {
      const credited = known ? creditedAmong(players, page.finders, backdates) : undefined;
      return players.filter(({ player }) => grantable && !credited?.has(player) && !settled.has(`${player} ${key}`));
    },
    settle: (groups, player) =>
      setSettled((before) => new Set([...before, ...groups.map(({ key }) => `${player} ${key}`)])),
  };
}

/** @param {{ day: Day, station: Tree, groups: Group[], page?: Finders, players?: Set<string>,
 *   backdates?: boolean }} props */
function Station({ day, station, groups, page, players, backdates }) {
  const [shown, setShown] = useState(SHOWN);
  const holders = page && holdersOf(page.finders);
  const credits = useCredits(canGrant(day.file, station), page, backdates);
  const facts = Object.entries(holders ?? {}).flatMap(([kind, set]) => {
    const size = [...set].filter((player) => players?.has(player) ?? true).length;
    const text = w.held[/** @type {keyof typeof w.held} */ (kind)](`${number(size)}${page?.next_cursor ? "+" : ""}`);
    return size > 0 || kind === "found" ? text : [];
  });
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
        ${station.answers && html`<p>${t.solution}: <bdi>${station.answers.join(" · ")}</bdi></p>`}
        <ul class="wrong-answers" role="list" aria-label=${w.wrongAnswers}>
          ${groups
            .slice(0, shown)
            .map((group) => html`<${WrongAnswer} key=${group.key} ...${{ day, station, group, groups, credits }} />`)}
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
  const isUnkept = (/** @type {Tree} */ one) => one.answers && !one.choices && !one.tries && !one.wrong_cost;
  if (file.keep_answers || !file.treasures.some(isUnkept)) return null;
  const keep = () => doer.run(() => amend(hunt.hunt, () => ({ keep_answers: true })).finally(again), w.isKeeping);
  return html`<div class="advice obstacle">
    <p>${w.notKept}</p>
    <button onClick=${keep}>${w.keep}</button>
  </div>`;
}

/** @param {Day & { roster?: import("./roster.js").Roster, events: HuntEvent[] }} props */
export function ByStation({ roster, events, ...day }) {
  const { hunt, file, board } = day;
  const { value: wrong, trouble } = useFollowing(() => readWrongAnswers(hunt.hunt), board?.epoch);
  const backdates = useFollowing(canBackdate, undefined).value;
  /** @type {Tree[]} */
  const stations = [...file.treasures, ...(file.retired ?? [])].filter(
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
  return html`<${Trouble} trouble=${trouble} />
    ${wrong && html`<${KeepAnswers} ...${day} />`}
    ${wrong?.full && file.keep_answers && html`<p class="advice obstacle">${w.answersFull}</p>`}
    ${wrong?.complete === false && html`<p class="advice">${w.firstAnswers(WRONG_ANSWERS_MAX)}</p>`}
    <ol class="by-station" role="list" tabindex="-1" ref=${list}>
      ${inView.map((station) => {
        const view = { day, station, players, backdates, groups: groupsOf(station, wrong?.list ?? []) };
        return html`<${Station} key=${station.id} ...${view} page=${pages.get(station.id)} />`;
      })}
    </ol>
    ${pager}`;
}
