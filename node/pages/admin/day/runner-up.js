/**
 * The requests that pass a prize on to its runner-up. Each step follows from the treasure's finders, so any tab can take
 * over after an interruption. node/ctl/pass_on_command.c does the same, and explains the rule.
 */
import { correct } from "../api.js";
import { voidFind } from "./grants.js";
import { pagesOf, withRetries } from "../lists.js";

/**
 * @typedef {import("./rescue-rules.js").Finder} Finder
 * @typedef {{ hunt: string, treasure: string, player: string }} Award
 *
 * @typedef {object} Plan The next step, or the result.
 * @property {"wait" | "pass" | "void" | "passed" | "taken" | "noAward" | "noUnit" | "noRunnerUp"} step
 * @property {Finder} [award] The winner's claim.
 * @property {Finder} [next] The claim of the player who gets the prize, or has got it.
 */

/** @param {Award} award */
async function* findersOf({ hunt, treasure }) {
  for await (const page of pagesOf(`/v1/hunts/${hunt}/treasures/${treasure}/finders`))
    yield* /** @type {Finder[]} */ (page.finders);
}

/**
 * The list is read twice, because a rush can leave more lost claims than fit into memory.
 *
 * @param {Award} award
 * @param {number} supply
 * @param {string} [chosen] The runner-up for whom this tab has sent a grant.
 * @returns {Promise<Plan>}
 */
export async function readPlan(award, supply, chosen) {
  const claims = [];
  for await (const one of findersOf(award))
    if (one.outcome === "won" || (one.as_of && one.outcome === "pending")) claims.push(one);
  const winners = new Set(claims.map((one) => one.player));
  for await (const one of findersOf(award))
    if (!one.banned && !one.erased && !winners.has(one.player))
      return planOf({ claims, runnerUp: one, supply, chosen }, award.player);
  return planOf({ claims, supply, chosen }, award.player);
}

/**
 * @param {{ claims: Finder[], runnerUp?: Finder, supply: number, chosen?: string }} prize `claims` has the awards, and
 *   the pending claims that were passed on.
 * @param {string} player The winner.
 * @returns {Plan}
 */
function planOf({ claims, runnerUp, supply, chosen }, player) {
  const awards = claims.filter((one) => one.outcome === "won");
  const award = awards.filter((one) => one.player === player).pop();
  if (!award) return { step: "noAward" };
  if (awards.length < claims.length || runnerUp?.outcome === "pending") return { step: "wait", award };
  const others = awards.filter((one) => one !== award && !one.voided);
  const heirs = awards.filter((one) => one.as_of);
  const heir = awards.find((one) => one.player === chosen);
  if (heir || heirs.length >= awards.length - others.length)
    return { step: award.voided ? "passed" : "void", award, next: heir ?? heirs.pop() };
  if (others.length < supply) return { step: runnerUp ? "pass" : "noRunnerUp", award, next: runnerUp };
  const next = others.filter((one) => BigInt(one.hlc) > BigInt(award.hlc)).pop();
  if (!award.voided || !next) return { step: "noUnit", award };
  return { step: next.as_of ? "passed" : "taken", award, next };
}

/**
 * Takes the plan's step, if it has one. The grant precedes the void, so that nothing is voided if no grant can succeed.
 *
 * @param {Award} award
 * @param {Plan} plan
 * @param {unknown} reason
 */
export async function advance({ hunt, treasure, player }, { step, award, next }, reason) {
  if (step === "pass" && next) {
    const path = `/v1/hunts/${hunt}/players/${next.player}/finds/${treasure}`;
    await withRetries(() => correct("PUT", path, { as_of: next.hlc, reason })).catch(
      (/** @type {Refusal} */ refusal) => {
        if (refusal.code !== "sold_out") throw refusal;
      },
    );
  }
  if ((step === "pass" || step === "void") && award && !award.voided)
    await withRetries(() => voidFind(hunt, player, award.seq, reason));
}
