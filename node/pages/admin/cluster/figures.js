/** The cluster's key figures. */
import { html } from "../../vendor/preact.js";
import { age, number, w } from "../words.js";
import { t } from "./cluster-words.js";
import { conditionOf, namesDown } from "./range-rules.js";

/** @param {{ cluster?: Api.Cluster }} props */
export function Figures({ cluster }) {
  if (!cluster) return null;
  const { members, ranges, actions_per_s: rate, epoch_lag_ms: lagMs, last_backup_ms: backup } = cluster;
  const down = namesDown(cluster);
  const alive = members.filter((member) => member.state === "alive").length;
  const led = ranges.filter((range) => conditionOf(range, down) !== "leaderless").length;
  /** A board is due one epoch after the previous one. */
  const lateMs = Math.max(0, lagMs - cluster.epoch_ms);
  /** @type {(id: string, label: string, value: string, warns?: boolean) => unknown} */
  const figure = (id, label, value, warns = false) =>
    html`<div data-figure=${id} class=${warns ? "warn" : ""}>
      <dt>${label}</dt>
      <dd>${value}</dd>
    </div>`;
  const lag = `${number(Math.round(lateMs / 100) / 10)} s`;
  return html`<section aria-label=${w.figures}>
    <dl class="figures">
      ${figure("rate", t.rate, number(rate))}
      ${figure("nodes", t.nodesAlive, `${number(alive)} / ${number(members.length)}`, alive < members.length)}
      ${figure("ranges", t.rangesLed, `${number(led)} / ${number(ranges.length)}`, led < ranges.length)}
      ${figure("lag", w.boardsLate, lag, lateMs > cluster.epoch_ms)}
      ${figure("backup", w.backup, backup ? age(backup, cluster.time_ms) : w.none, !backup)}
    </dl>
  </section>`;
}
