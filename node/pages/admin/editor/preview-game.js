/**
 * One game in the preview. The node keeps nothing, so this holds the actions and the clock, and sends them all with
 * each request. To the page in the frame it responds like a cluster.
 */
import { send } from "../api.js";
import { draftPicture } from "./pictures.js";
import { toYaml } from "../yaml.js";
import { Problem } from "../../shared/cluster.js";
import { titleOf } from "../../shared/names.js";

/**
 * @typedef {import("../../play/preview/types").Host} Host
 * @typedef {{ claims?: Omit<Api.Claim, "time_ms">[], reactions?: Omit<Api.Reaction, "time_ms">[] }} Actions
 */

/** The poll that follows an action needs no request of its own. */
const FRESH_MS = 5000;
/** The most actions that the node judges in one game. */
const ACTIONS_MAX = 1000;

/** @param {number} number */
const playerId = (number) => `00000000-0000-4000-8000-${String(number).padStart(12, "0")}`;
const ADMIRER = playerId(0);

/**
 * On a rotating route the teams start at one station after another, as published teams do.
 *
 * @param {Definition} hunt
 * @param {number} team from 1
 */
function withStart(hunt, team) {
  if (hunt.route?.order !== "rotate") return hunt;
  const { stations } = hunt.route;
  return { ...hunt, route: { ...hunt.route, starts: { [playerId(team)]: stations[(team - 1) % stations.length] } } };
}

/** @implements {Host} */
export class PreviewGame {
  /**
   * @param {{ id: string, hunt: Definition, team: number, name: string, position: Host["position"] }} setup
   * @param {{ changed: () => void, close: () => void }} dialog
   */
  constructor({ id, hunt, team, name, position }, { changed, close }) {
    this.id = id;
    this.name = name;
    this.player = playerId(team);
    this.draft = toYaml({ ...withStart(hunt, team), hunt: id });
    this.position = position;
    this.changed = changed;
    this.close = close;
    /** @type {{ claims: Api.Claim[], reactions: Api.Reaction[] }} */
    this.actions = { claims: [], reactions: [] };
    /** @type {Api.Preview | undefined} */
    this.played = undefined;
    /** @type {Refusal | undefined} of the last request */
    this.trouble = undefined;
    /** How far the preview's clock is ahead of performance.now(). */
    this.aheadMs = 0;
    /** @type {Promise<unknown>} */
    this.last = Promise.resolve();
    /** @type {Host["phone"]} */
    this.phone = undefined;
  }

  now() {
    return Math.floor(performance.now() + this.aheadMs);
  }

  /**
   * Plays the game again, with further actions. They are kept only if the node has judged them. Requests run one at a
   * time, in the order of the calls.
   *
   * @param {Actions} [more]
   * @returns {Promise<Api.Preview>}
   */
  play(more = {}) {
    const played = this.last.then(() => this.request(more));
    const end = (/** @type {(Refusal & { field?: string }) | undefined} */ refusal) => {
      // The page itself explains a mistyped code or answer.
      this.trouble = refusal?.field?.startsWith("claims[") ? undefined : refusal;
      this.changed();
    };
    this.last = played.then(() => end(undefined), end);
    return played;
  }

  /** @param {Actions} more */
  async request({ claims = [], reactions = [] }) {
    const now_ms = this.now();
    /** @type {<Action>(action: Action) => Action & { time_ms: number }} */
    const stamp = (action) => ({ ...action, time_ms: now_ms });
    const actions = {
      claims: [...this.actions.claims, ...claims.map(stamp)],
      reactions: [...this.actions.reactions, ...reactions.map(stamp)],
    };
    const clock = this.played && { start_ms: this.played.start_ms, now_ms };
    const body = { draft: this.draft, player: this.player, ...clock, ...actions };
    const played = (await send("POST", `/v1/hunts/${this.id}/preview`, body)).value;
    if (clock === undefined) this.aheadMs = played.now_ms - performance.now();
    this.actions = actions;
    return (this.played = played);
  }

  /** @param {number} ms the clock only moves forward */
  async skipTo(ms) {
    this.aheadMs += Math.max(0, ms - this.now());
    await this.play();
    this.phone?.refresh();
  }

  /** The coming moments that depend on the player, and so are not in `next_ms`. Times count in whole seconds. */
  moments() {
    const { player, info } = this.played ?? {};
    const start = player?.timer?.finish_ms ? undefined : player?.timer?.start_ms;
    const past = (/** @type {number | undefined} */ ms) => (start && ms ? start + ms + 1000 : 0);
    const drop = Math.min(...(player?.open ?? []).flatMap(({ drop_ms }) => drop_ms ?? []));
    const all = { drop, limit: past(info?.timer?.limit_ms), cutoff: past(info?.timer?.cutoff_ms) };
    const coming = Object.entries(all).filter(([, ms]) => ms > this.now() && ms < (info?.closes_at_ms ?? Infinity));
    return /** @type {[keyof typeof all, number][]} */ (coming);
  }

  /** How many reactions would unlock the next station; 0 if none waits for any. */
  reactionsMissing() {
    const missing = (this.played?.player.open ?? []).flatMap((open) => open.reactions_missing ?? []);
    return missing.length > 0 && this.played?.info.reactions ? Math.min(...missing) : 0;
  }

  /** Has another player send them. */
  async receiveReactions() {
    const reaction = { player: ADMIRER, to: this.player, emoji: this.played?.info.reactions?.[0] ?? "" };
    const first = this.actions.reactions.length + 1;
    const length = Math.min(this.reactionsMissing(), ACTIONS_MAX + 1);
    await this.play({ reactions: Array.from({ length }, (_, at) => ({ ...reaction, seq: first + at })) });
    this.phone?.refresh();
  }

  /** The player's page with the hunt's description. A lone player is in the lead, and joins without a team card. */
  async page() {
    const { played } = this;
    const isFresh = played && this.now() < Math.min(played.now_ms + FRESH_MS, played.next_ms ?? Infinity);
    const { player, info } = isFresh ? played : await this.play();
    const neighbours = { players: 1, entries: [], final: true, epoch: info.active_from_epoch };
    const described = { title: titleOf(this.id), ...info, join_closed: undefined };
    return { ...player, name: this.name, rank: 1, neighbours, info: described };
  }

  /**
   * @param {string} path
   * @param {Actions} body
   */
  async valueAt(path, body) {
    if (path.endsWith("/v1/cluster"))
      return { cluster_id: "", epoch: this.now(), epoch_ms: 1, time_ms: this.now(), members: [] };
    if (path.endsWith("/info")) return (await this.page()).info;
    if (path.endsWith(`/players/${this.player}`)) return this.page();
    if (!path.endsWith("/claims")) throw new Problem(404, { code: "unknown_path" });
    const { results } = await this.play({ claims: body.claims });
    return { results: [results[this.actions.claims.length - 1]] };
  }

  /** @type {Host["respond"]} */
  async respond(path, body) {
    try {
      return { status: 200, value: await this.valueAt(path, body) };
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      return { status: error.status, value: error.told };
    }
  }

  /** @param {string} file */
  picture(file) {
    return draftPicture(this.id, file);
  }
}
