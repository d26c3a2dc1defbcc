/** The dialog that voids an award and passes the prize on to the runner-up. */
import { html, useRef } from "../../vendor/preact.js";
import { readInfo, send } from "../api.js";
import { canBackdate } from "./grants.js";
import { Dialog, Reason, Trouble, usePolled } from "../parts.js";
import { read } from "../publish.js";
import { advance, readPlan } from "./runner-up.js";
import { clock, w as common } from "../words.js";
import { sleep } from "../../shared/cluster.js";
import { isLate, phaseOf } from "../../shared/hunt-model.js";
import { stationTitle } from "../../shared/names.js";
import { wordsOf } from "../../shared/words.js";

/**
 * @typedef {import("./runner-up.js").Award} Award
 * @typedef {import("./runner-up.js").Plan} Plan
 */

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

const LEVEL_MS = 30_000;
const PLAN_MS = 2000;
const STEP_MS = 1000;

/** Whether the cluster's level allows passing prizes on. */
export const useCanPassOn = () => usePolled(canBackdate, LEVEL_MS, []).value === true;

const nameOf = (/** @type {Plan["next"]} */ claim) => `\u2068${claim?.name || claim?.player.slice(0, 8)}\u2069`;

const isUnderWay = (/** @type {Plan} */ { step }) => step === "wait" || step === "pass" || step === "void";

/** @param {Award} award */
async function readPrize(award) {
  const [info, { hunt: file }] = await Promise.all([readInfo(award.hunt), read(award.hunt)]);
  const supply = file?.treasures.find((/** @type {Tree} */ one) => one.id === award.treasure)?.supply ?? 0;
  return { info, supply, title: stationTitle(award.treasure, undefined, file), plan: await readPlan(award, supply) };
}

/**
 * Takes the steps after the first, which wait for settlement, and reports the result.
 *
 * @param {Award} award
 * @param {{ supply: number, title: string, plan: Plan }} prize
 * @param {unknown} reason
 * @param {Doer} doer
 */
async function finish(award, { supply, title, plan }, reason, doer) {
  try {
    for (let chosen; isUnderWay(plan); await advance(award, plan, reason)) {
      if (plan.step === "pass") chosen = plan.next?.player;
      await sleep(STEP_MS);
      plan = await readPlan(award, supply, chosen);
    }
    const { play } = await readInfo(award.hunt);
    const text =
      plan.step === "passed" ? w.isPassed(title, nameOf(plan.next)) : w.passOnSteps[plan.step](nameOf(plan.next));
    doer.tell(play === "paused" ? `${text} ${w.stillPaused}` : text);
  } catch (error) {
    doer.fail(new Error(`${/** @type {Error} */ (error).message}. ${w.passOnInterrupted}`));
  }
}

/** @param {Award & { again?: () => unknown, close: () => void, doer: Doer }} props */
export function PassOn({ again, close, doer, ...award }) {
  // Reading a long list of finders can outlast the poll's period.
  const reading = useRef(/** @type {ReturnType<readPrize> | undefined} */ (undefined));
  const readOnce = () => (reading.current ??= readPrize(award).finally(() => (reading.current = undefined)));
  const { value: prize, trouble, again: reread } = usePolled(readOnce, PLAN_MS, []);
  const { step = "wait", award: claim, next } = prize?.plan ?? {};
  const phase = prize && phaseOf(prize.info, Date.now());
  // A back end numbers its players' actions until the end.
  const mustEnd = prize && !prize.info.join && (phase !== "over" || isLate(prize.info, Date.now()));
  const ready = (step === "pass" || step === "void") && !mustEnd;
  const act = async (/** @type {FormData} */ fields) => {
    if (!prize) return;
    await advance(award, prize.plan, fields.get("reason"));
    await again?.();
    doer.tell(w.isPassing(prize.title, nameOf(next)));
    void finish(award, prize, fields.get("reason"), doer);
  };
  const pause = () => send("PUT", `/v1/hunts/${award.hunt}/pause`, {}).then(reread, doer.fail);
  const label = claim?.voided ? w.passOn : w.voidAndPassOn;
  return html`<${Dialog} title=${label} danger=${!claim?.voided} ...${{ label, ready, close, act }}>
    <${Trouble} trouble=${trouble} />
    ${claim && html`<p class="whom"><b>${nameOf(claim)}</b><br /><bdi>${prize?.title}</bdi></p>`}
    <p role="status">${!prize ? w.loading : mustEnd ? w.passOnAfterEnd : w.passOnSteps[step](nameOf(next))}</p>
    ${
      ready &&
      html`${step === "pass" && next && html`<p>${w.passOnHelp(clock(next.time_ms))}</p>`}
        ${!claim?.voided && html`<p><strong>${common.noWayBack}</strong></p>`}
        ${
          phase === "open" &&
          html`<p class="caution">${w.passOnDuringPlay}</p>
            <p><button type="button" onClick=${pause}>${w.pauseFirst}</button></p>`
        }
        ${phase === "paused" && html`<p class="advice" role="status">${w.passOnPaused}</p>`} <${Reason} />`
    }
  <//>`;
}
