/** Removing a team that should not exist, as `cairnctl teams remove` does. */
import { html } from "../../vendor/preact.js";
import { correct, send } from "../api.js";
import { amend } from "./ending.js";
import { Dialog } from "../parts.js";
import { PhotoWarning } from "./photo-warning.js";
import { read } from "../publish.js";
import { rescueWords as w } from "./rescue-words.js";
import { startOf } from "../team-rules.js";
import { noteRemoved, persist } from "../teams.js";
import { w as admin } from "../words.js";

/**
 * The route without the player's start, which an erasure puts under a hashed id.
 *
 * @param {Setting<"route">} route
 * @param {string} player
 */
function withoutStartOf(route, player) {
  const others = Object.entries(route.starts ?? {}).filter(([key, station]) => !startOf({ [key]: station }, player));
  return { ...route, starts: others.length > 0 ? Object.fromEntries(others) : undefined };
}

/**
 * Bans the team, which takes it off the leaderboard, erases it, and frees its start. Idempotent.
 *
 * @param {string} hunt
 * @param {string} player
 * @returns {Promise<unknown>} The response to the publication, if there was one.
 */
async function removeTeam(hunt, player) {
  const path = /** @type {const} */ (`/v1/hunts/${hunt}/players/${player}`);
  await correct("PUT", `${path}/ban`, { reason: w.removedReason }).catch((/** @type {Refusal} */ refusal) => {
    // An earlier try has erased the team already.
    if (refusal.code !== "unknown_player") throw refusal;
  });
  await persist(() => send("DELETE", path));
  noteRemoved(player);
  if (!startOf((await read(hunt)).hunt?.route?.starts, player)) return undefined;
  return amend(hunt, ({ route }) => ({ route: route && withoutStartOf(route, player) }));
}

/**
 * @param {{ hunt: string, file?: Definition, team: { player: string, name?: string, won?: string[] },
 *   noun?: "team" | "player", again: () => unknown, doer: Notifier, close: () => void }} props
 *   `again` is called once the team is removed.
 */
export function RemoveTeam({ hunt, file, team, noun = "team", again, doer, close }) {
  const act = async () => {
    doer.tell(w.isRemoved[noun], undefined, await removeTeam(hunt, team.player));
    await again();
  };
  return html`<${Dialog} title=${w.remove[noun]} label=${w.remove[noun]} danger ...${{ close, act }}>
    <p class="whom">
      <b><bdi>${team.name ?? team.player.slice(0, 8)}</bdi></b>
    </p>
    <p><strong>${admin.noWayBack}</strong> ${w.removeHelp}</p>
    <${PhotoWarning} file=${file} of="player" />
    ${Boolean(team.won?.length) && html`<p class="caution">${w.keepsPrizes}</p>`}
  <//>`;
}
