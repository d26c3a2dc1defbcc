/** The notice that teams have given an answer that has become right, and have yet to be credited for it. */
import { html, useState } from "../../vendor/preact.js";
import { grantAll, readWrongAnswers } from "./grants.js";
import { pagesOf } from "../lists.js";
import { Dialog, usePolled } from "../parts.js";
import { useStoredSet } from "./photo-marks.js";
import { Names } from "./quoted.js";
import { nounOf } from "./rescue.js";
import { canGrant, creditedAmong, datedFinders, earliestOf } from "./rescue-rules.js";
import { rescueWords as w } from "./rescue-words.js";
import { TeamMessage, reasonIn } from "./team-message.js";
import { roleOf } from "./timer-rules.js";
import { epochBefore } from "../teams.js";
import { isRunning } from "../unfinished.js";
import { w as common } from "../words.js";
import { stationTitle } from "../../shared/names.js";

/** @typedef {{ station: Station, players: import("./rescue-rules.js").Group["players"] }} Owed */

const EVERY_MS = 30_000;
const NAMES_SHOWN = 12;

/**
 * A player whose find the organiser has voided is owed nothing at that station.
 *
 * @param {string} hunt
 * @param {Definition} file
 * @returns {Promise<Owed[]>}
 */
async function readOwed(hunt, file) {
  /** @type {Station[]} */
  const stations = file.treasures.filter((one) => one.answers && canGrant(file, one));
  const right = stations.length > 0 ? (await readWrongAnswers(hunt)).list.filter((one) => one.right) : [];
  const owed = [];
  for (const station of stations) {
    const givers = earliestOf(right.filter((one) => one.treasure === station.id));
    if (givers.length === 0) continue;
    const ids = new Set(givers.map((one) => one.player));
    /** @type {import("./rescue-rules.js").Finder[]} */
    const finders = [];
    for await (const page of pagesOf(`/v1/hunts/${hunt}/treasures/${station.id}/finders`))
      finders.push(...page.finders.filter((/** @type {{ player: string }} */ one) => ids.has(one.player)));
    const settled = creditedAmong(givers, datedFinders(file, station, finders));
    for (const { player, voided } of finders) if (voided) settled.add(player);
    owed.push({ station, players: givers.filter(({ player }) => !settled.has(player)) });
  }
  return owed;
}

/** @param {Day & Owed & { settle: (player: string) => void, close: () => void }} props */
function Count({ hunt, file, doer, station, players, settle, close }) {
  const act = async (/** @type {FormData} */ fields) =>
    doer.tell(w.areGranted(await grantAll(hunt.hunt, players, station, settle, reasonIn(fields) || w.acceptedReason)));
  return html`<${Dialog} title=${w.count} label=${w.count} ...${{ close, act }}>
    <p class="whom">
      <bdi>${stationTitle(station.id, station.title, file)}</bdi><br />
      <${Names} hunt=${hunt.hunt} players=${players} max=${NAMES_SHOWN} />
    </p>
    <p>${w.willGrant(players.length)} ${roleOf(file, station.id) && w.timer.finishesThen}</p>
    <${TeamMessage} />
  <//>`;
}

/** @param {Day} day */
export function OwedAnswers(day) {
  const { hunt, file, board } = day;
  const [asked, ask] = useState(/** @type {Owed | undefined} */ (undefined));
  // The answers that this browser has counted or dismissed. Some cannot be counted, such as a second one of a group.
  const closed = useStoredSet(`cairn-closed-answers-${hunt.hunt}`);
  // Only a new version makes an answer right. Whoever has published it credits the teams before it is active.
  const mayBeOwed = file.version > 1 && Number(board?.epoch) >= epochBefore(file);
  const isAccepting = file.treasures.some(({ id }) => isRunning({ kind: "take-back", hunt: hunt.hunt, id }));
  const read = async () => (mayBeOwed && !isAccepting ? readOwed(hunt.hunt, file) : []);
  const { value } = usePolled(read, EVERY_MS, [file.version, mayBeOwed, isAccepting]);
  const notice = (/** @type {Owed} */ { station, players: all }) => {
    const players = all.filter(({ hlc = "" }) => !closed.members.has(hlc));
    if (players.length === 0) return null;
    const title = stationTitle(station.id, station.title, file);
    return html`<div class="advice obstacle" key=${station.id}>
      <p><bdi>${title}</bdi>: ${w.nowRight[nounOf(file)](players.length)}</p>
      <button class="main" onClick=${() => ask({ station, players })}>${w.count}…</button>
      <button onClick=${() => players.forEach(({ hlc = "" }) => closed.put(hlc, true))}>${common.close}</button>
    </div>`;
  };
  const settle = (/** @type {string} */ id) =>
    closed.put(asked?.players.find((one) => one.player === id)?.hlc ?? "", true);
  return html`${value?.map(notice)}
  ${asked && html`<${Count} ...${{ ...day, ...asked, settle }} close=${() => ask(undefined)} />`}`;
}
