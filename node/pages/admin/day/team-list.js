/** The Teams card: the teams with their starting stations, adding more, and each team's card. */
import { html, useEffect, useState } from "../../vendor/preact.js";
import { send } from "../api.js";
import { Places } from "./joining.js";
import { SharedLink, playLink } from "../links.js";
import { Dialog, Trouble, usePolled } from "../parts.js";
import { useRoster } from "./roster.js";
import {
  STARTS_MAX,
  TEAMS_MAX,
  checkTeamNames,
  namesakesOf,
  splitTeamNames,
  startOf,
  t,
  withoutStart,
} from "../team-rules.js";
import { addTeams, epochBefore, persist, spreadTeams, useTeamJob } from "../teams.js";
import { number } from "../words.js";
import { namesOf, titleOf } from "../../shared/names.js";
import { language } from "../../shared/words.js";

/** @typedef {import("../teams.js").Team} Team */

/** A longer list is folded. */
const SHOWN = 12;
/** Another organiser may replace a card while it is on display. */
const TOKEN_MS = 30_000;

/**
 * A player's current token. It revokes nothing.
 *
 * @param {string} hunt
 * @param {string} player
 * @returns {Promise<string>}
 */
export const readToken = async (hunt, player) =>
  (await persist(() => send("PUT", `/v1/hunts/${hunt}/players/${player}/token?keep=true`, {}))).value.token;

/**
 * The teams by name, and whether their cards may be handed out: a team that scans its card before its start is active
 * is sent to another station.
 *
 * @param {Day} day
 */
export function useTeams(day) {
  const { hunt, file } = day;
  const { value: roster, trouble, again } = useRoster(day);
  const job = useTeamJob(hunt.hunt);
  // What was read during a job may lack its result.
  const [outdated, setOutdated] = useState(false);
  useEffect(() => {
    if (job.step) setOutdated(true);
    else if (outdated) void Promise.all([again(), day.again()]).then(() => setOutdated(false));
  }, [job.step === undefined]);

  // An erased team stays on the list of players, without its name.
  const named = /** @type {Team[]} */ (roster?.complete ? roster.people.filter((one) => one.name && !one.banned) : []);
  // Two cards with one name could be mixed up.
  const namesakes = namesakesOf(named);
  const people = named.filter((one) => !namesakes.includes(one));
  const { compare } = new Intl.Collator(language, { numeric: true });
  const names = namesOf(people);
  const teams = people.map((one, i) => ({ ...one, name: names[i] })).sort((a, b) => compare(a.name, b.name));
  const starting = file.route?.order === "rotate" && (roster?.epoch ?? Infinity) < epochBefore(hunt);
  const step = job.step ?? (starting || outdated ? "starting" : undefined);
  const waiting = step === "creating" ? t.creating(job.done ?? 0, job.of ?? 0) : step ? t[step] : "";
  // Players who join by themselves get their starts at random.
  const unspread = file.look?.teams || file.join?.closed ? withoutStart(file.route, teams).length : 0;
  const ready = roster !== undefined && !waiting && !(unspread > 0 && file.join?.closed);
  return { roster, teams, namesakes, waiting, unspread, ready, trouble, failure: job.trouble };
}

/** @param {{ hunt: string, kept: string, keep: (text: string) => void, close: () => void }} props */
function AddTeams({ hunt, kept, keep, close }) {
  const [fault, setFault] = useState("");
  const act = async () => {
    const names = splitTeamNames(kept);
    const found = names.length === 0 ? t.emptyName : checkTeamNames(names);
    setFault(found);
    // The card shows the job's progress and failure. The names are kept for another try.
    if (!found)
      addTeams(hunt, names).then(
        () => keep(""),
        () => {},
      );
    return found !== "";
  };
  return html`<${Dialog} title=${t.addTeams} label=${t.addTeams} ...${{ close, act }}>
    <label>
      ${t.teamNames}
      <textarea
        rows="6"
        required
        value=${kept}
        onInput=${(/** @type {any} */ event) => keep(event.target.value)}
      ></textarea>
    </label>
    <p class="quiet">${t.addTeamsHelp}</p>
    ${fault && html`<p class="trouble" role="alert">${fault}</p>`}
  <//>`;
}

/**
 * A team's or player's card on the organiser's screen, from which a phone can scan it.
 *
 * @param {{ hunt: Day["hunt"], team: { player: string, name?: string }, close: () => void }} props
 */
export function Card({ hunt, team, close }) {
  const { value: token, trouble, again } = usePolled(() => readToken(hunt.hunt, team.player), TOKEN_MS, []);
  const [step, setStep] = useState("");
  const name = team.name ?? team.player.slice(0, 8);
  if (step === "asked") {
    const replace = async () => {
      await send("PUT", `/v1/hunts/${hunt.hunt}/players/${team.player}/token`, {});
      await again();
      setStep("replaced");
      return true;
    };
    return html`<${Dialog}
      key="ask"
      title=${t.replaceTitle(name)}
      label=${t.replace}
      danger
      close=${() => setStep("")}
      act=${replace}
    >
      <p>${t.replaceHelp}</p>
    <//>`;
  }
  const print = async () => void (location.hash = `#/hunt/${hunt.hunt}/team-cards=${team.player}`);
  return html`<${Dialog} key="card" title=${t.cardOf(name)} label=${t.print} close=${close} act=${print}>
    <p>${step === "replaced" ? html`<strong>${t.isReplaced}</strong>` : t.cardHelp}</p>
    <${Trouble} trouble=${trouble} />
    ${
      token &&
      !trouble &&
      html`<${SharedLink} link=${playLink(hunt.hunt, "t", token)} label=${t.cardLink} title=${name}>
        <button type="button" onClick=${() => setStep("asked")}>${t.lostCard}…</button>
      <//>`
    }
  <//>`;
}

/**
 * A group is called by its treasures.
 *
 * @param {Tree} file
 * @param {string} station
 */
const stationName = (file, station) =>
  file.treasures
    .filter((/** @type {any} */ one) => one.id === station || one.one_of === station)
    .map((/** @type {any} */ one) => one.title ?? titleOf(one.id))
    .join(" / ");

/** @param {Day & { teams: Team[], usable: boolean }} props */
function List({ hunt, file, teams, usable }) {
  const [all, setAll] = useState(false);
  const [shown, show] = useState(/** @type {Team | undefined} */ (undefined));
  const startNote = (/** @type {Team} */ team) => {
    const station = startOf(file.route?.starts, team.player);
    return station && html`<small>${t.startsAt(stationName(file, station))}</small>`;
  };
  return html`<ul class="teams" role="list">
      ${(all ? teams : teams.slice(0, SHOWN)).map(
        (team) =>
          html`<li key=${team.player}>
            <p>
              <a href=${`#/hunt/${hunt.hunt}/${team.player}`}><bdi>${team.name}</bdi></a>
              ${startNote(team)}
            </p>
            <button disabled=${!usable} aria-label=${t.cardOf(team.name ?? "")} onClick=${() => show(team)}>
              ${t.card}
            </button>
          </li>`,
      )}
    </ul>
    ${teams.length > SHOWN && html`<button class="plain" aria-expanded=${all} onClick=${() => setAll(!all)}>${all ? t.showFewer : t.showAll(teams.length)}</button>`}
    ${shown && html`<${Card} hunt=${hunt} team=${shown} close=${() => show(undefined)} />`}`;
}

/**
 * Why the cards are not ready.
 *
 * @param {{ hunt: string, waiting: string, unspread: number, trouble?: Error, failure?: Error }} props
 */
export const TeamStatus = ({ hunt, waiting, unspread, trouble, failure }) =>
  html`<div role="status">${waiting && html`<p class="advice waiting">${waiting}</p>`}</div>
    <${Trouble} trouble=${trouble} />
    ${failure && html`<p class="trouble" role="alert">${failure.message}</p>`}
    ${
      !waiting &&
      unspread > 0 &&
      html`<div class="advice obstacle">
        <p>${t.unspread(unspread)}</p>
        <button onClick=${() => spreadTeams(hunt).catch(() => {})}>${t.spread}</button>
      </div>`
    }`;

/** @param {Day} day */
export function Teams(day) {
  const { hunt, file } = day;
  const state = useTeams(day);
  const { roster, teams, namesakes, waiting, ready } = state;
  const [adding, setAdding] = useState(false);
  const [kept, keep] = useState("");
  const rotates = file.route?.order === "rotate";
  return html`<section class="card" aria-labelledby="teams">
    <h2 id="teams">${t.teamCards} ${teams.length > 0 && html`<span class="quiet">${number(teams.length)}</span>`}</h2>
    <p>${roster?.complete === false ? t.tooManyTeams(TEAMS_MAX) : t.teamsHelp}</p>
    <${TeamStatus} hunt=${hunt.hunt} ...${state} />
    ${namesakes.slice(0, SHOWN).map(
      ({ player, name = "" }) =>
        html`<div class="advice obstacle" key=${player}>
          <p>${t.namesake(name)}</p>
          <a href=${`#/hunt/${hunt.hunt}/${player}`}>${t.showNamesake}</a>
        </div>`,
    )}
    ${rotates && file.route.starts && teams.length > STARTS_MAX && html`<p class="advice">${t.startsFull(STARTS_MAX)}</p>`}
    <p class="buttons">
      ${
        teams.length > 0 &&
        html`<button
          class="main"
          disabled=${!ready}
          onClick=${() => (location.hash = `#/hunt/${hunt.hunt}/team-cards`)}
        >
          ${t.printTeamCards}
        </button>`
      }
      <button onClick=${() => setAdding(true)}>${t.addTeams}…</button>
    </p>
    <${List} ...${day} teams=${teams} usable=${!waiting} />
    ${file.join.closed && html`<${Places} ...${day} />`}
    ${adding && html`<${AddTeams} hunt=${hunt.hunt} close=${() => setAdding(false)} ...${{ kept, keep }} />`}
  </section>`;
}
