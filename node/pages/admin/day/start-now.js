/** The wait for a hunt's start in the dock, and the dialog that ends it. */
import { html, useEffect, useState } from "../../vendor/preact.js";
import { send } from "../api.js";
import { amend, readClockAhead } from "./ending.js";
import { Badge, Dialog, usePolled } from "../parts.js";
import { rescueWords as w } from "./rescue-words.js";
import { moment } from "../words.js";
import { duration } from "../../shared/hunt-model.js";
import { earliestStart, startKeys } from "../../shared/start-rules.js";

/** @typedef {Day["hunt"]} Hunt */

/** A start that is this near is counted down, and no longer brought forward. */
const IMMINENT_MS = 60_000;
const TICK_MS = 250;
const CLOCK_MS = 60_000;

/** @type {(hunt: Hunt, now: number) => boolean} */
export const isImminent = ({ opens_at_ms = 0 }, now) => now < opens_at_ms && opens_at_ms - now <= IMMINENT_MS;

/**
 * The time, by the cluster's clock if the hunt has a start. It redraws its component during the countdown.
 * @param {Hunt} hunt
 */
export function useNow(hunt) {
  const hasStart = hunt.opens_at_ms !== undefined;
  const ahead = usePolled(async () => (hasStart ? readClockAhead(hunt.hunt) : 0), CLOCK_MS, [hasStart]);
  const now = Date.now() + (ahead.value ?? 0);
  const [, redraw] = useState({});
  useEffect(() => {
    const timer = isImminent(hunt, now) ? setTimeout(() => redraw({}), TICK_MS) : undefined;
    return () => clearTimeout(timer);
  });
  return now;
}

/**
 * A timer is no live region, so a screen reader does not read out each second.
 * @param {{ hunt: Hunt, now: number }} props The hunt has not started.
 */
export function Waiting({ hunt, now }) {
  const start = hunt.opens_at_ms;
  if (start !== undefined && isImminent(hunt, now))
    return html`<p role="timer"><${Badge} kind="early">${w.startsIn(duration(start - now))}<//></p>`;
  return html`<p role="status"><${Badge} kind="early">${start ? w.startsAt(moment(start)) : w.lobby}<//></p>`;
}

/** @param {Pick<Day, "hunt" | "again" | "doer"> & { file?: Definition, now: number, close: () => void }} props */
export function StartNow({ hunt, file, now, again, doer, close }) {
  const { opens_at_ms, closes_at_ms, frozen_at_ms } = hunt;
  const [moveAll, setMoveAll] = useState(false);
  const hasTimes = closes_at_ms || frozen_at_ms || file?.treasures.some((one) => one.window);
  const act = async () => {
    const [ahead, cluster] = await Promise.all([readClockAhead(hunt.hunt), send("GET", "/v1/cluster")]);
    const keysFor = (/** @type {Definition} */ newest) =>
      startKeys(newest, earliestStart(Date.now() + ahead, cluster.value.epoch_ms), moveAll);
    doer.tell(w.isStarting, undefined, await amend(hunt.hunt, keysFor).finally(again));
  };
  const gained = moveAll && opens_at_ms ? Math.max(0, opens_at_ms - now) : 0;
  return html`<${Dialog} title=${w.startTitle} label=${w.start} ...${{ close, act }}>
    <p>${w.startHelp} ${opens_at_ms && w.wasPlanned(moment(opens_at_ms))}</p>
    ${
      opens_at_ms &&
      hasTimes &&
      html`<label class="tick">
        <input type="checkbox" checked=${moveAll} onChange=${() => setMoveAll(!moveAll)} /> ${w.moveAll}
      </label>`
    }
    <p class="quiet" role="status">
      ${closes_at_ms && (gained ? w.endMoves : w.endStays)(moment(closes_at_ms - gained))}
    </p>
  <//>`;
}
