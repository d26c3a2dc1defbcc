/**
 * The screen's requests as the organiser, if /admin is signed in (admin/session.js). A tab that /admin opens inherits its
 * sessionStorage, so no token is ever in an address. Scores, finds and winners are never read this way, because a token
 * would lift a freeze.
 */
import { storageName } from "../shared/base.js";
import { ask, learnNodes, Problem, send } from "../shared/cluster.js";
import { isThisMachine } from "../shared/join-link.js";
import { hasPublicTitle } from "../shared/public-title.js";
import { withLastSeen } from "../shared/seen.js";
import { earliestStart, startKeys } from "../shared/start-rules.js";

/**
 * @typedef {Pick<Api.HuntInfo, "hunt" | "first_epoch">} Hunt
 * @typedef {Pick<Api.Players["players"][0], "player" | "name" | "seen_ms" | "own_name" | "division">} Team
 *
 * @typedef {object} Details The parts of the hunt file that a screen may show.
 * @property {string} activeFrom The `active_from_epoch` of the version that was read.
 * @property {string} [joinCode]
 * @property {Map<string, string | undefined>} titles By id, of the stations that every phone names.
 */

/** A larger hunt is only counted. */
export const ROSTER_MAX = 1000;
/** A page of players may be short. */
const PAGES_MAX = 20;
const START_TRIES = 3;
/** @type {(keyof Api.Hunt)[]} The members of a hunt's response that are not keys of its file. */
const STATE = ["version", "active_from_epoch", "play", "paused_since_ms", "message"];

/** @type {Set<string>} */
const rejected = new Set();

/**
 * The first token that the cluster has not rejected. It is "" on the node's own machine, which may need none.
 * @param {string} hunt
 */
export function tokenFor(hunt) {
  const tokens = [isThisMachine ? "" : null];
  try {
    tokens.unshift(
      sessionStorage.getItem(storageName("cairn-admin-token")),
      localStorage.getItem(storageName(`cairn-organiser-token-${hunt}`)),
    );
  } catch {
    // Storage is blocked, so nobody has signed in.
  }
  return tokens.find((token) => token !== null && !rejected.has(token)) ?? undefined;
}

/**
 * @template {string} Path
 * @param {string} hunt
 * @param {Path} path Below the hunt's.
 * @param {{ method?: "PUT", json?: Definition, headers?: Record<string, string> }} [asking]
 * @returns {Promise<ResponseOf<"GET", `/v1/hunts/-${Path}`>>}
 */
async function askAsOrganiser(hunt, path, asking = {}) {
  const token = tokenFor(hunt);
  try {
    return await ask(/** @type {string} */ (`/v1/hunts/${hunt}${path}`), { token, personal: true, ...asking });
  } catch (error) {
    if (error instanceof Problem && [401, 403].includes(error.status)) rejected.add(token ?? "");
    throw error;
  }
}

/**
 * @param {Hunt} hunt
 * @returns {Promise<Details>}
 */
export async function readDetails({ hunt }) {
  const file = await askAsOrganiser(hunt, "");
  const named = file.treasures.filter((one) => hasPublicTitle(file, one));
  const titles = new Map(named.map(({ id, title }) => [id, title]));
  return { activeFrom: file.active_from_epoch, joinCode: file.join?.code, titles };
}

/**
 * The teams in the order of joining, without their scores. Undefined if the list is incomplete or of an earlier run.
 * @param {Hunt} hunt
 * @returns {Promise<Team[] | undefined>}
 */
export async function readTeams(hunt) {
  const roster = {
    epoch: Infinity,
    complete: false,
    people: /** @type {Api.Players["players"]} */ ([]),
  };
  for (let pages = 0, after = ""; !roster.complete && pages < PAGES_MAX; pages++) {
    const page = await askAsOrganiser(hunt.hunt, `/players?limit=${ROSTER_MAX}${after}`);
    roster.people.push(...page.players);
    roster.epoch = Math.min(roster.epoch, Number(page.epoch));
    roster.complete = page.next_cursor === undefined;
    after = `&cursor=${encodeURIComponent(page.next_cursor ?? "")}`;
  }
  if (!roster.complete || roster.epoch < Number(hunt.first_epoch)) return undefined;
  return withLastSeen(hunt, roster)
    .people.filter(({ banned, erased }) => !banned && !erased)
    .map(({ player, name, seen_ms, own_name, division }) => ({ player, name, seen_ms, own_name, division }));
}

/**
 * Publishes a start after a short countdown. The hunt's other times stay.
 * @param {string} hunt
 */
export async function startNow(hunt) {
  const { epoch_ms } = await learnNodes();
  for (let tries = 1; ; tries++) {
    const { status, headers, text } = await send(`/v1/hunts/${hunt}`, { token: tokenFor(hunt), personal: true });
    const stored = /** @type {Api.Hunt & Partial<Api.Problem>} */ (JSON.parse(text));
    if (status >= 400) throw new Problem(status, stored);
    // The cluster's clock counts, and the header rounds it down.
    const now = Date.parse(headers.get("Date") ?? "") + 1000 || Date.now();
    const json = { ...stored, ...startKeys(stored, earliestStart(now, epoch_ms), false) };
    for (const key of STATE) delete json[key];
    try {
      return await askAsOrganiser(hunt, "?allow_missing=true", {
        method: "PUT",
        json,
        headers: { "If-Match": headers.get("ETag") ?? "" },
      });
    } catch (error) {
      if (!(error instanceof Problem && [409, 412].includes(error.status)) || tries === START_TRIES) throw error;
    }
  }
}
