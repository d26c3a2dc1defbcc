/** The ring: the angle is a player's hash, each node has a track, and each replica is an arc on it. */
import { html } from "../../vendor/preact.js";
import { number, w } from "../words.js";
import { t } from "./cluster-words.js";
import {
  angleOf,
  arcPath,
  conditionOf,
  namesDown,
  OUTER_RADIUS,
  pointAt,
  rolesOf,
  trackLabels,
  trackOf,
} from "./range-rules.js";
import { isDown } from "./report.js";

const NUMBERS_MAX = 32;
const RIM = { outer: OUTER_RADIUS + 8, inner: OUTER_RADIUS + 4 };
const ROLES = /** @type {const} */ (["leader", "follower", "joining", "leaving", "failed"]);

/** @param {{ id: string }} props They take the colour of their parent. */
const Stripes = ({ id }) =>
  html`<pattern id=${id} width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
    <rect width="2.5" height="5" />
  </pattern>`;

/** @param {{ cluster: Api.Cluster, index: number, label: string }} props */
function Track({ cluster, index, label }) {
  const member = cluster.members[index];
  const down = namesDown(cluster);
  const track = trackOf(index, cluster.members.length);
  const [middle, width] = [(track.outer + track.inner) / 2, track.outer - track.inner];
  const band = (/** @type {number} */ size) => ({ outer: middle + size / 2, inner: middle - size / 2 });
  const arc = (/** @type {Api.Range} */ range) => {
    const role = rolesOf(range, down).get(member.name);
    if (!role) return html`<path key=${range.range} class="vacant" d=${arcPath(range, band(0.8))} />`;
    return html`<path
      key=${range.range}
      class=${role}
      fill=${role === "joining" ? `url(#stripes-${index})` : undefined}
      d=${arcPath(range, role === "failed" ? band(width / 3) : track)}
    >
      <title>${t.replica(range.range, member.name, t.roles[role])}</title>
    </path>`;
  };
  return html`<g class="c${index} ${isDown(member) ? "off" : ""}" data-node=${member.name}>
    <${Stripes} id="stripes-${index}" />
    ${cluster.ranges.map(arc)}
    <text y=${-middle} font-size=${Math.min(14, width + 1, label.length > 3 ? 11 : 14)}>${label}</text>
  </g>`;
}

/** @param {{ cluster: Api.Cluster }} props The ranges' numbers, and a mark on those without a leader. */
function Rim({ cluster }) {
  const down = namesDown(cluster);
  const every = cluster.ranges.length > NUMBERS_MAX ? 8 : 1;
  return cluster.ranges.map((range) => {
    const [x, y] = pointAt(angleOf((range.from + range.to) / 2), OUTER_RADIUS + 19);
    const leaderless = conditionOf(range, down) === "leaderless";
    return html`<g key=${range.range} class="rim">
      ${leaderless && html`<path class="leaderless" d=${arcPath(range, RIM)} />`}
      ${range.range % every === 0 && html`<text x=${x} y=${y}>${range.range}</text>`}
    </g>`;
  });
}

/** @param {{ role: string }} props */
const Swatch = ({ role }) =>
  html`<svg class="swatch" viewBox="0 0 22 14" aria-hidden="true">
    ${role === "joining" && html`<${Stripes} id="stripes" />`}
    <path
      class=${role}
      fill=${role === "joining" ? "url(#stripes)" : undefined}
      d=${role === "failed" || role === "leaderless" ? "M1 5h20v4H1z" : "M1 1h20v12H1z"}
    />
  </svg>`;

/** @param {{ cluster: Api.Cluster }} props */
export function Ring({ cluster }) {
  const { members, ranges } = cluster;
  const labels = trackLabels(members.map((member) => member.name));
  const leads = (/** @type {string} */ name) => ranges.filter((range) => range.leader === name).length;
  const down = namesDown(cluster);
  const present = new Set(ranges.flatMap((range) => [...rolesOf(range, down).values()]));
  const moves = cluster.ranges_moving > 0;
  const roles = ROLES.filter((role) => present.has(role) || (moves && role !== "failed"));
  const lacksLeader = ranges.some((range) => conditionOf(range, down) === "leaderless");
  return html`<svg class="ring" viewBox="-200 -200 400 400" role="img" aria-label=${t.ringLabel}>
      ${members.map(({ name }, index) => html`<${Track} key=${name} ...${{ cluster, index, label: labels[index] }} />`)}
      <${Rim} cluster=${cluster} />
      <text class="total" y="-8">${number(ranges.length)}</text>
      <text class="unit" y="24">${t.rangeUnit(ranges.length)}</text>
    </svg>
    <ul class="legend tracks" role="list">
      ${members.map(
        (member, index) =>
          html`<li key=${member.name} class="c${index} ${isDown(member) ? "off" : ""}">
            <span class="dot"></span>
            <b>${labels[index] !== member.name && `${labels[index]} · `}${member.name}</b>
            <span>${isDown(member) ? w.memberStates[member.state] : t.leads(leads(member.name))}</span>
          </li>`,
      )}
    </ul>
    <ul class="legend" role="list">
      ${roles.map((role) => html`<li key=${role}><${Swatch} role=${role} />${t.roles[role]}</li>`)}
      ${lacksLeader && html`<li><${Swatch} role="leaderless" />${w.noLeader}</li>`}
    </ul>`;
}
