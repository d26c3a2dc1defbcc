/** For the administrator: which hunt a title belongs to, whether it has an organiser, and what it uses. */
import { html } from "../vendor/preact.js";
import { organiserOf, send } from "./api.js";
import { mebibytes, photoWords } from "./day/photo-words.js";
import { Badge, usePolled } from "./parts.js";
import { number, w } from "./words.js";

const USAGE_MS = 5000;

/** @returns {Promise<Api.Usage>} */
export const readUsage = async () => (await send("GET", "/v1/usage")).value;

export const useUsage = () => usePolled(readUsage, USAGE_MS, []);

/** @type {(usage: Api.Usage | undefined, id: string) => Api.HuntUsage | undefined} */
export const usageOf = (usage, id) => usage?.hunts.find((one) => one.hunt === id);

/**
 * An organiser chooses the title, which may be another hunt's, but not the id.
 *
 * @param {{ id: string, used?: Api.HuntUsage }} props
 */
export const Identity = ({ id, used }) =>
  html`<p class="identity"><code>${id}</code>${used?.players_max && html`<${Badge}>${w.hasOrganiser}<//>`}</p>`;

/** @param {{ id: string }} props */
const PolledIdentity = ({ id }) => html`<${Identity} id=${id} used=${usageOf(useUsage().value, id)} />`;

/** @param {{ id: string }} props For the heading of one hunt's page. */
export const PageIdentity = ({ id }) => !organiserOf() && html`<${PolledIdentity} id=${id} />`;

/** @param {{ usage?: Api.Usage }} props */
export function UsageNotice({ usage }) {
  if (!usage || usage.hunts.every((one) => one.players === undefined)) return null;
  const missing = usage.missing_ranges.length;
  const text = missing > 0 ? w.usage.missing(missing) : usage.behind_since_ms && w.usage.stale;
  return text && html`<p class="trouble" role="status">${text}</p>`;
}

/**
 * Warns from 80% of a limit that fills as hunts accumulate.
 *
 * @param {{ usage?: Api.Usage }} props
 */
export function LimitsNotice({ usage }) {
  const names = /** @type {(keyof typeof w.usage.limits)[]} */ (Object.keys(w.usage.limits));
  const texts = names.flatMap((name) => {
    const limit = usage?.limits?.[name];
    if (!limit || limit.used * 5 < limit.max * 4) return [];
    const format = name === "hunts" ? number : mebibytes;
    return w.usage.limits[name](format(limit.used), format(limit.max));
  });
  if (texts.length === 0) return null;
  return html`<p class="caution notice" role="status">
    <strong>${w.usage.nearlyFull}</strong> ${texts.join(" ")}<br />${w.usage.makeRoom}
  </p>`;
}

/** @param {{ used?: Api.HuntUsage }} props */
export function UsageFigures({ used }) {
  if (!used) return null;
  const { players, players_max: quota, finds, corrections, pictures, photos = 0, throttled_changes: throttled } = used;
  /** @type {(label: string, value?: number, text?: string, warns?: boolean) => unknown} */
  const figure = (label, value, text = number(value ?? 0), warns = false) =>
    value !== undefined &&
    html`<div class=${warns ? "warns" : ""}>
      <dt>${label}</dt>
      <dd>${text}</dd>
    </div>`;
  return html`<dl class="usage">
    ${quota ? figure(w.players, players, w.usage.of(players ?? 0, quota), (players ?? 0) >= quota) : figure(w.players, players)}
    ${figure(w.usage.finds, finds)} ${figure(w.corrections, corrections)}
    ${figure(w.usage.pictures, pictures, pictures > 0 ? w.usage.sized(pictures, mebibytes(used.picture_bytes)) : undefined)}
    ${photos > 0 && figure(photoWords.photos, photos, w.usage.sized(photos, mebibytes(used.photo_bytes ?? 0)))}
    ${quota && figure(w.usage.throttled, throttled, undefined, Boolean(throttled))}
  </dl>`;
}
