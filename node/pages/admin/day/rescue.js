/** The help on a team's page: its wrong answers, and counting a station as found or skipping it. */
import { html, useState } from "../../vendor/preact.js";
import { useFollowing } from "./day.js";
import { grant, readWrongAnswers } from "./grants.js";
import { Dialog } from "../parts.js";
import { Typed } from "./quoted.js";
import { canGrant, groupsOf, isGivenUp } from "./rescue-rules.js";
import { rescueWords as w } from "./rescue-words.js";
import { TeamMessage, reasonIn } from "./team-message.js";
import { Repair } from "./timer.js";
import { roleOf, stationsOf } from "./timer-rules.js";
import { t } from "../team-rules.js";
import { stationTitle } from "../../shared/names.js";

/**
 * @typedef {object} Rescue
 * @property {Day} day
 * @property {import("./player.js").Player} player
 * @property {() => Promise<void>} again Reads the player's page.
 * @property {import("./rescue-rules.js").WrongAnswer[]} [wrongAnswers] Undefined until they have been read.
 */

/**
 * @param {Day} day
 * @param {Rescue["player"]} player
 * @param {Rescue["again"]} again
 * @returns {Rescue}
 */
export function useRescue(day, player, again) {
  const read = () => readWrongAnswers(day.hunt.hunt, { player: player.player });
  return { day, player, again, wrongAnswers: useFollowing(read, day.board?.epoch).value?.list };
}

/** A hunt's words for those who play it. */
export const nounOf = (/** @type {Definition} */ file) => (file.look?.teams ? "team" : "player");

/**
 * Such as "3 of 7 found, 1 failed".
 *
 * @param {number} held Includes the stations that were skipped or failed.
 * @param {number} total
 * @param {Record<string, string>} [how] From the player's page.
 * @param {Definition} [file] Leaves out the stations that have been removed.
 */
export function describeFinds(held, total, how = {}, file = undefined) {
  /** @type {(string | undefined)[]} */
  const ways = file?.treasures.map(({ id }) => how[id]) ?? Object.values(how);
  const [failed, skipped] = ["failed", "skipped"].map((way) => ways.filter((one) => one === way).length);
  const found = t.foundOf(Math.max(0, held - failed - skipped), total);
  return [found, failed > 0 && w.givenUp(failed), skipped > 0 && w.skipped(skipped)].filter(Boolean).join(", ");
}

/** @param {Rescue & { station: Station, kind: "count" | "skip", close: () => void }} props */
function Grant({ day: { hunt, file, doer }, player, again, station, kind, close }) {
  const title = stationTitle(station.id, station.title, file);
  const act = async (/** @type {FormData} */ fields) => {
    const body = { skip: kind === "skip" || undefined, reason: reasonIn(fields) };
    const { how, points } = await grant(hunt.hunt, player.player, station.id, body).finally(again);
    doer.tell(isGivenUp(how) ? w.isSkipped(title) : w.isCounted(title, points));
  };
  const label = kind === "skip" ? w.skip[nounOf(file)] : w.count;
  return html`<${Dialog} title=${label} ...${{ label, close, act }}>
    <p class="whom">
      <b><bdi>${player.name}</bdi></b
      ><br /><bdi>${title}</bdi>
    </p>
    <p>${kind === "skip" ? w.skipHelp : w.countHelp}</p>
    <${TeamMessage} />
  <//>`;
}

/** @param {Rescue & { id: string }} props `id` is a station's. */
export function StationHelp({ id, ...rescue }) {
  const { day, player, wrongAnswers } = rescue;
  const [asked, ask] = useState(/** @type {"count" | "skip" | "repair" | undefined} */ (undefined));
  const station = day.file.treasures.find((one) => one.id === id) ?? /** @type {Station} */ ({ id });
  const groups = groupsOf(station, wrongAnswers ?? []);
  const isHeld = player.found.includes(id);
  const lacksPoints = !isHeld || isGivenUp(player.how?.[id]);
  const title = stationTitle(id, station.title, day.file);
  const button = (/** @type {NonNullable<typeof asked>} */ kind, /** @type {string} */ label) =>
    html`<button aria-label=${`${label}: ${title}`} onClick=${() => ask(kind)}>${label}</button>`;
  const role = roleOf(day.file, id);
  const answered = wrongAnswers?.filter((one) => one.treasure === id).map((one) => one.time_ms) ?? [];
  const finishMs = role === "finish" && !isHeld && answered.length > 0 ? Math.max(...answered) : undefined;
  const close = () => ask(undefined);
  return html`${
    groups.length > 0 &&
    html`<p class="tried">
      ${w.tried} ${groups.map((group, at) => html`${at > 0 && " · "}<b><${Typed} group=${group} /></b>`)}
    </p>`
  }
  ${role && html`<div class="grants">${button("repair", finishMs ? w.count : w.timer.repair)}</div>`}
  ${
    wrongAnswers &&
    !role &&
    lacksPoints &&
    canGrant(day.file, station) &&
    html`<div class="grants">${button("count", w.count)} ${!isHeld && button("skip", w.skip[nounOf(day.file)])}</div>`
  }
  ${asked && html`<${asked === "repair" ? Repair : Grant} ...${{ ...rescue, station, finishMs, close }} kind=${asked} />`}`;
}

/**
 * The stations that the team is not shown, or not yet: a hidden card may have gone missing.
 * @param {Rescue} rescue
 */
export function OtherStations(rescue) {
  const { day, player, wrongAnswers } = rescue;
  const [isOpen, setOpen] = useState(false);
  const stations = stationsOf(day.file);
  const listed = new Set([...player.found, ...(player.open ?? []).map((one) => one.id)]);
  const groups = new Set(stations.filter((one) => listed.has(one.id)).flatMap((one) => one.one_of ?? []));
  const others = stations.filter(
    (one) => !listed.has(one.id) && !groups.has(one.one_of ?? "") && canGrant(day.file, one),
  );
  if (!wrongAnswers || player.banned || others.length === 0) return null;
  const row = (/** @type {Station} */ { id, title }) =>
    html`<li key=${id}><b>${stationTitle(id, title, day.file)}</b><${StationHelp} ...${rescue} id=${id} /></li>`;
  return html`<details class="card folded" onToggle=${(/** @type {Toggle} */ event) => setOpen(event.target.open)}>
    <summary>${w.otherStations(others.length)}</summary>
    ${
      isOpen &&
      html`<ul class="sought" role="list">
        ${others.map(row)}
      </ul>`
    }
  </details>`;
}
