/** The dialog that bans everyone who joined in a period. */
import { html, useState } from "../../vendor/preact.js";
import { correct } from "../api.js";
import { Dialog, Reason, Trouble as ErrorMessage } from "../parts.js";
import { w } from "../words.js";

/** The period that the dialog suggests ends now, and is this long. */
const PERIOD_MS = 600_000;

/** The value of a datetime-local input: local time, to the second. */
function localTime(/** @type {number} */ ms) {
  return new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
}

/**
 * Bans only as many players as the organiser has seen counted. If the count has changed since, it asks again.
 * @param {{ hunt: string, close: () => void, doer: Notifier }} props
 */
export function BanPeriod({ hunt, close, doer }) {
  const [period, setPeriod] = useState(() => ({ from: localTime(Date.now() - PERIOD_MS), to: localTime(Date.now()) }));
  const [preview, setPreview] = useState(
    /** @type {{ period: typeof period, count: number } | undefined} */ (undefined),
  );
  const count = preview?.period === period ? preview.count : undefined;
  const [trouble, setTrouble] = useState(/** @type {Error | undefined} */ (undefined));
  const times = { joined_from_ms: new Date(period.from).getTime(), joined_to_ms: new Date(period.to).getTime() };
  const dryRun = async () => {
    setTrouble(undefined);
    if (!(times.joined_from_ms < times.joined_to_ms)) throw new Error(w.badPeriod);
    const { banned } = (await correct("POST", `/v1/hunts/${hunt}/bans?dry_run=true`, times)).value;
    setPreview({ period, count: banned });
    return banned;
  };
  const act = async (/** @type {FormData} */ fields) => {
    if ((await dryRun()) !== count) return true;
    const { value } = await correct("POST", `/v1/hunts/${hunt}/bans`, { ...times, reason: fields.get("reason") });
    doer.tell(w.areBanned(value.banned));
    return false;
  };
  const field = (/** @type {"from" | "to"} */ end, /** @type {string} */ label) =>
    html`<label
      >${label}<input
        type="datetime-local"
        step="1"
        required
        value=${period[end]}
        onInput=${(/** @type {EventOn} */ event) => setPeriod({ ...period, [end]: event.target.value })}
    /></label>`;
  const label = count ? w.banCount(count) : w.ban;
  return html`<${Dialog} title=${w.banPeriod} danger ready=${Boolean(count)} ...${{ label, close, act }}>
    <p>${w.banPeriodHelp}</p>
    ${field("from", w.joinedFrom)} ${field("to", w.joinedTo)}
    <${Reason} />
    <p><button type="button" onClick=${() => dryRun().catch(setTrouble)}>${w.countPlayers}</button></p>
    <${ErrorMessage} trouble=${trouble} />
    <p role="status"><strong>${count !== undefined && w.wouldBan(count)}</strong></p>
  <//>`;
}
