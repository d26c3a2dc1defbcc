/**
 * The teams that Run again keeps. A new run has no players, so the browser holds their names and tokens until it has
 * entered them again. Every step is idempotent, and a reload resumes.
 */
import { html, useEffect } from "../../vendor/preact.js";
import { privateStorage } from "../api.js";
import { amend, readClockAhead } from "./ending.js";
import { reuseWords as w } from "../reuse-words.js";
import { lobbyKeys } from "../../shared/start-rules.js";
import { namesakesOf, startOf } from "../team-rules.js";
import { enqueue, listTeams, persist, readCards, reenterTeams, useTeamJob } from "../teams.js";
import { storageName } from "../../shared/base.js";

/**
 * @typedef {object} Kept
 * @property {number} run The first epoch of the run that had the teams.
 * @property {number} savedMs
 * @property {{ name: string, token: string, division?: string }[]} teams
 * @property {Setup} [setup] Until it is published.
 *
 * @typedef {{ lobby: boolean, starts: Record<string, string> }} Setup
 */

const PREFIX = storageName("cairn-kept-teams-");
/** After this long, the organiser is asked: the hunt may have been run again by somebody else. */
const RESUME_MS = 3_600_000;

/** @type {(id: string) => Kept | undefined} */
const readKept = (id) => JSON.parse(privateStorage().getItem(PREFIX + id) ?? "null") ?? undefined;

/** @type {(id: string, kept: Kept) => void} */
const writeKept = (id, kept) => privateStorage().setItem(PREFIX + id, JSON.stringify(kept));

export const discardKeptTeams = (/** @type {string} */ id) => privateStorage().removeItem(PREFIX + id);

const runOf = (/** @type {Day["hunt"]} */ hunt) => Number(hunt.first_epoch ?? 0);

/**
 * The saved teams that belong in the hunt's present run.
 *
 * @param {Day["hunt"]} hunt
 */
export function pendingTeams(hunt) {
  const kept = readKept(hunt.hunt);
  return kept && kept.run < runOf(hunt) ? kept : undefined;
}

/**
 * Saves the teams that have a card. It takes up to an epoch.
 *
 * @param {Pick<Day, "hunt" | "file">} day
 * @param {boolean} lobby The next run begins in a lobby.
 */
export async function saveTeams({ hunt, file }, lobby) {
  const named = (await listTeams(hunt.hunt, 0)).filter((one) => one.name);
  const namesakes = namesakesOf(named);
  const listed = named.filter((one) => !namesakes.includes(one));
  const players = listed.map((one) => one.player);
  const cards = await readCards(hunt.hunt, players);
  const teams = listed.map(({ player, name = "", division }) => ({
    name,
    division,
    token: cards.get(player)?.token ?? "",
  }));
  const starts = players.map((player) => [player, startOf(file.route?.starts, player)]).filter(([, start]) => start);
  const setup = { lobby, starts: Object.fromEntries(starts) };
  writeKept(hunt.hunt, { run: runOf(hunt), savedMs: Date.now(), teams, setup });
}

/**
 * Publishes the lobby and the teams' first stations in a new run.
 *
 * @param {string} id
 * @param {Setup} setup
 */
export async function setUpRun(id, { lobby, starts }) {
  if (!lobby && Object.keys(starts).length === 0) return;
  const now = Date.now() + (await readClockAhead(id));
  const withStarts = (/** @type {Tree | undefined} */ route) => {
    const valid = Object.entries(starts).filter(([, station]) => route?.stations.includes(station));
    if (route?.order !== "rotate" || valid.length === 0) return route;
    return { ...route, starts: { ...Object.fromEntries(valid), ...route.starts } };
  };
  await persist(() => amend(id, (file) => ({ ...(lobby && lobbyKeys(file, now)), route: withStarts(file.route) })));
}

/**
 * Restores the saved teams in the background. After a failure they stay saved, and `KeptTeams` offers to try again.
 *
 * @param {string} id
 * @param {Doer} doer
 */
export function restoreTeams(id, doer) {
  const restore = async (/** @type {(job: import("../teams.js").Job) => void} */ report) => {
    const kept = readKept(id);
    if (!kept) return;
    if (kept.setup) await setUpRun(id, kept.setup);
    // A later attempt must not put a hunt that has started back into the lobby.
    writeKept(id, { ...kept, setup: undefined });
    await reenterTeams(id, kept.teams, report);
    discardKeptTeams(id);
    if (!location.hash.startsWith("#/edit/")) doer.tell(w.teamsRestored(kept.teams.length));
  };
  enqueue(id, restore).catch(doer.fail);
}

/**
 * Resumes after a reload, or says that teams are still to be restored.
 *
 * @param {Day} day
 */
export function KeptTeams({ hunt, doer }) {
  const { step } = useTeamJob(hunt.hunt);
  const kept = pendingTeams(hunt);
  const restore = () => restoreTeams(hunt.hunt, doer);
  useEffect(() => {
    if (kept && !step && Date.now() - kept.savedMs < RESUME_MS) restore();
  }, [hunt.first_epoch]);
  if (!kept || step) return null;
  const discard = () => {
    discardKeptTeams(hunt.hunt);
    doer.tell(w.teamsDiscarded, async () => writeKept(hunt.hunt, kept));
  };
  return html`<div class="notices">
    <div class="advice obstacle">
      <p>${w.teamsPending(kept.teams.length)}</p>
      <button class="main" onClick=${restore}>${w.restoreTeams}</button>
      <button onClick=${discard}>${w.discardTeams}</button>
    </div>
  </div>`;
}
