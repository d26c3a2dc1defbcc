/** The frame of the event-day screen: it follows the hunt, and puts its title and the dock around a section. */
import { html, useEffect, useRef } from "../../vendor/preact.js";
import { organiserOf, readInfo, readQuota, send } from "../api.js";
import { Announcement, Dock } from "./dock.js";
import { Trouble as ErrorMessage, usePolled } from "../parts.js";
import { hasPrizes } from "./progress-rules.js";
import { read } from "../publish.js";
import { t } from "../team-rules.js";
import { moment, w } from "../words.js";
import { isFrozen, isPartial } from "../../shared/hunt-model.js";

/**
 * @typedef {Api.HuntInfo} Hunt
 *
 * @typedef {object} Day What every section is given.
 * @property {Api.HuntInfo} hunt From `/info`.
 * @property {NonNullable<Stored["hunt"]>} file
 * @property {Api.Leaderboard} [board] With only its first entry.
 * @property {number} [quota] An organiser's limit on `join.max`.
 * @property {() => Promise<void>} again Reads the hunt at once.
 * @property {Notifier} doer
 */

const HUNT_MS = 3000;
/** For what is read whenever it changes, in case that failed. */
const FALLBACK_MS = 30_000;

/**
 * Reads again when `key` changes, and keeps the old value until then.
 *
 * @template T
 * @param {() => Promise<T>} readValue
 * @param {unknown} key Undefined while it is unknown.
 */
export function useFollowing(readValue, key) {
  const polled = usePolled(readValue, FALLBACK_MS, []);
  const last = useRef(key);
  useEffect(() => {
    if (key !== last.current) void polled.again();
    last.current = key;
  }, [key]);
  return polled;
}

/** @param {string} id The caller has it as its `key`. */
function useHunt(id) {
  const info = usePolled(() => readInfo(id), HUNT_MS, []);
  const readBoard = async () => (await send("GET", `/v1/hunts/${id}/leaderboard?limit=1`)).value;
  const board = usePolled(readBoard, HUNT_MS, []);
  const version = info.value && `${info.value.version} ${info.value.active_from_epoch}`;
  const file = useFollowing(async () => (await read(id)).hunt, version);
  // The two routes above are public, so this one tells that a link has been revoked.
  const quota = usePolled(async () => (organiserOf() ? readQuota(id) : undefined), HUNT_MS, []);
  const troubles = [info.trouble, file.trouble, quota.trouble];
  return {
    hunt: info.value,
    file: file.value,
    board: board.value,
    quota: quota.value,
    again: async () => void (await Promise.all([info.again(), file.again()])),
    trouble: troubles.find(Boolean),
    revoked: organiserOf() !== "" && troubles.some((one) => one?.status === 401),
    gone: info.trouble?.code === "unknown_hunt" || info.trouble?.code === "malformed",
  };
}

/**
 * The organiser sees live results, and could otherwise take them for public.
 * @param {{ hunt: Api.HuntInfo }} props
 */
function FreezeNotice({ hunt }) {
  const since = isFrozen(hunt, Date.now()) ? hunt.frozen_at_ms : undefined;
  return html`<p class="freeze">${since === undefined ? w.revealing : t.frozenHelp(moment(since))}</p>`;
}

/**
 * @param {{ id: string, section: string, doer: Day["doer"], heading: (hunt?: Hunt, file?: Definition) => unknown,
 *           body: (day: Day) => unknown }} props `section` is the dock's current link.
 */
export function Frame({ id, section, doer, heading, body }) {
  const { hunt, file, board, quota, again, trouble, revoked, gone } = useHunt(id);
  if (revoked || gone) {
    return html`<h1 tabindex="-1">${revoked ? w.linkInvalid : id}</h1>
      <p role="alert">${revoked ? t.revoked : w.noSuchHunt}</p>`;
  }
  // `/info` drops `frozen_at_ms` before the reveal takes effect; the board says when it has.
  const frozen = hunt !== undefined && (isFrozen(hunt, Date.now()) || board?.frozen_epoch !== undefined);
  const showsRanks = section === "progress" || (section === "winners" && file && !hasPrizes(file));
  return html`<div class="day">
    ${heading(hunt, file)} ${hunt && html`<${Dock} ...${{ hunt, file, section, frozen, again, doer }} />`}
    <div class="notices">
      <${ErrorMessage} trouble=${trouble} />
      ${isPartial(board) && html`<p class="trouble" role="status">${w.playersMissing}</p>`}
      ${frozen && showsRanks && html`<${FreezeNotice} hunt=${hunt} />`}
      ${hunt?.message && html`<${Announcement} ...${{ hunt, again, doer }} />`}
    </div>
    ${hunt && file && body({ hunt, file, board, quota, again, doer })}
  </div>`;
}
