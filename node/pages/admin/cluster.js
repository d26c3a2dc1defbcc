/** The nodes, what each leads and holds, and what moves between them. */
import { html } from "../vendor/preact.js";
import { Figures } from "./figures.js";
import { Trouble, usePolled } from "./parts.js";
import { moment, number, w } from "./words.js";
import { ask } from "../shared/cluster.js";

/**
 * @typedef {{ name: string, state: string, draining: boolean, drained?: boolean, zone?: string, http: string, public?: string,
 *             leads: number, replicas: number, version?: string, clock_offset_us?: number }} Member
 * @typedef {{ range: number, leader?: string, voters: string[], joining?: string[], leaving?: string[] }} Range
 * @typedef {{ node: string, members: Member[], ranges: Range[], ranges_moving: number, last_backup_ms?: number,
 *             certificate_end_ms?: number, level: { level: number, next?: number } }} Cluster
 */

/** Leaders are told apart by colours, too, as far as there are any. */
const COLOURS = 9;

const milliseconds = (/** @type {number | undefined} */ us) =>
  us === undefined ? "–" : `${us > 0 ? "+" : ""}${number(Math.round(us / 100) / 10 || 0)} ms`;

/** @param {Member} member */
const standing = (member) =>
  member.drained ? w.drained : member.draining ? w.draining : (w.memberStates[member.state] ?? member.state);

/** @param {{ members: Member[] }} props */
const Members = ({ members }) =>
  html`<div class="scroll" tabindex="0" role="group" aria-label=${w.nodes}>
    <table>
      <thead>
        <tr>
          <th scope="col">${w.node}</th>
          <th scope="col">${w.state}</th>
          <th scope="col" class="number">${w.leads}</th>
          <th scope="col" class="number">${w.holds}</th>
          <th scope="col" class="number">${w.clockOffset}</th>
          <th scope="col">${w.version}</th>
          <th scope="col">${w.address}</th>
        </tr>
      </thead>
      <tbody>
        ${members.map(
          (member, i) =>
            html`<tr key=${member.name}>
              <th scope="row">
                <span class=${`dot c${i % COLOURS}`}></span
                >${member.name}${member.zone && html`${" "}<small class="quiet">${member.zone}</small>`}
              </th>
              <td>
                <span class=${`badge ${member.state === "alive" && !member.draining ? "open" : "over"}`}
                  >${standing(member)}</span
                >
              </td>
              <td class="number">${number(member.leads)}</td>
              <td class="number">${number(member.replicas)}</td>
              <td class="number">${milliseconds(member.clock_offset_us)}</td>
              <td>${member.version ?? "–"}</td>
              <td>${member.public ?? member.http}</td>
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;

/** @param {{ range: Range, colour: number }} props */
function Cell({ range, colour }) {
  const { joining = [], leaving = [] } = range;
  const moves = [...joining.map((name) => `+${name}`), ...leaving.map((name) => `−${name}`)].join(" ");
  return html`<li class=${range.leader ? `c${colour % COLOURS}` : "none"}>
    <b>${range.range}</b> ${range.leader ?? w.noLeader}
    <small>${range.voters.join(" ")}${moves && html` <strong>${moves}</strong>`}</small>
  </li>`;
}

export function ClusterPage() {
  const { value: cluster, trouble } = usePolled(
    async () => /** @type {Cluster} */ (await ask("/v1/cluster")),
    2000,
    [],
  );
  /** A node says of itself what an operator should see to. */
  const { value: ready } = usePolled(
    async () => /** @type {{ warnings: string[] }} */ (await ask("/readyz")),
    5000,
    [],
  );
  const colour = (/** @type {string | undefined} */ name) =>
    cluster?.members.findIndex((member) => member.name === name) ?? 0;
  return html`<div class="title"><h1 tabindex="-1">${w.cluster}</h1></div>
    <${Figures} />
    <${Trouble} trouble=${trouble} />
    ${
      ready &&
      ready.warnings.length > 0 &&
      html`<ul class="warnings">
        ${ready.warnings.map((text) => html`<li key=${text}>${text}</li>`)}
      </ul>`
    }
    ${
      cluster &&
      html`<section class="card" aria-labelledby="nodes">
          <h2 id="nodes">${w.nodes}</h2>
          <${Members} members=${cluster.members} />
        </section>
        <section class="card" aria-labelledby="ranges">
          <h2 id="ranges">${w.ranges}</h2>
          <p>${cluster.ranges_moving > 0 ? w.moving(cluster.ranges_moving) : w.still}</p>
          <ul class="ranges" role="list">
            ${cluster.ranges.map((range) => html`<${Cell} key=${range.range} range=${range} colour=${colour(range.leader)} />`)}
          </ul>
        </section>
        <p class="quiet">
          ${[
            cluster.last_backup_ms ? w.backupOf(moment(cluster.last_backup_ms)) : w.noBackup,
            cluster.certificate_end_ms && w.certificate(moment(cluster.certificate_end_ms)),
            w.asToldBy(cluster.node),
          ]
            .filter(Boolean)
            .join(" ")}
        </p>`
    }`;
}
