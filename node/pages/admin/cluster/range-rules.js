/** The roles of a range's replicas, and the geometry of the ring that shows them. */
import { isDown } from "./report.js";

/** @typedef {"leader" | "follower" | "joining" | "leaving" | "failed"} Role */

/** Also the number of colours. */
const RING_NODES_MAX = 9;
const RING_RANGES_MAX = 128;
const LABEL_LENGTH_MAX = 5;
const HASHES = 65536;

export const OUTER_RADIUS = 172;
/** The opening at the top, which holds the names of the tracks, in turns. */
const OPENING = 0.075;

/** @param {Api.Cluster} cluster */
export const fitsRing = ({ members, ranges }) => members.length <= RING_NODES_MAX && ranges.length <= RING_RANGES_MAX;

/** @param {Api.Cluster} cluster */
export const namesDown = ({ members }) => new Set(members.filter(isDown).map((member) => member.name));

/**
 * Each node that has a part in a range, with its role.
 *
 * @param {Api.Range} range
 * @param {Set<string>} down
 * @returns {Map<string, Role>}
 */
export function rolesOf({ leader, voters, learners, joining = [], leaving = [] }, down) {
  /** @type {(name: string) => Role} */
  const roleOf = (name) => {
    if (down.has(name)) return "failed";
    if (name === leader) return "leader";
    return leaving.includes(name) ? "leaving" : joining.includes(name) ? "joining" : "follower";
  };
  const names = [...(leader ? [leader] : []), ...voters, ...learners, ...joining, ...leaving];
  return new Map(names.map((name) => [name, roleOf(name)]));
}

/** The gravest first. */
export const CONDITIONS = /** @type {const} */ (["leaderless", "short", "moving", "whole"]);

/**
 * @param {Api.Range} range
 * @param {Set<string>} down
 * @returns {(typeof CONDITIONS)[number]}
 */
export function conditionOf({ leader, voters, joining, leaving }, down) {
  if (!leader || down.has(leader)) return "leaderless";
  if (voters.some((name) => down.has(name))) return "short";
  return joining || leaving ? "moving" : "whole";
}

/** @param {string[]} names The tracks are numbered if a name would not fit into the opening. */
export const trackLabels = (names) =>
  names.every((name) => name.length <= LABEL_LENGTH_MAX) ? names : names.map((_, index) => String(index + 1));

/**
 * The radii of a node's track. The first is the outermost.
 *
 * @param {number} index
 * @param {number} nodes
 */
export function trackOf(index, nodes) {
  const pitch = Math.min(30, (nodes > 6 ? 108 : 96) / nodes);
  const outer = OUTER_RADIUS - index * pitch;
  return { outer, inner: outer - pitch * 0.84 };
}

/** @param {number} hash Returns its angle, in turns clockwise from the top. */
export const angleOf = (hash) => OPENING / 2 + ((1 - OPENING) * hash) / HASHES;

/**
 * @param {number} angle
 * @param {number} radius
 */
export const pointAt = (angle, radius) =>
  [Math.sin(2 * Math.PI * angle), -Math.cos(2 * Math.PI * angle)].map((unit) => Math.round(unit * radius * 10) / 10);

/**
 * The SVG path of a span of hashes on a track. It leaves a gap to its neighbours.
 *
 * @param {{ from: number, to: number }} span inclusive
 * @param {{ outer: number, inner: number }} track
 */
export function arcPath({ from, to }, { outer, inner }) {
  const [start, end] = [angleOf(from), angleOf(to + 1)];
  /** @type {(radius: number) => number[][]} */
  const ends = (radius) => {
    const margin = Math.min(1.6 / (2 * Math.PI * radius), (end - start) / 8);
    return [pointAt(start + margin, radius), pointAt(end - margin, radius)];
  };
  const [[a, b], [d, c]] = [ends(outer), ends(inner)];
  const large = Number(end - start > 0.5);
  return `M${a}A${outer},${outer} 0 ${large} 1 ${b}L${c}A${inner},${inner} 0 ${large} 0 ${d}Z`;
}
