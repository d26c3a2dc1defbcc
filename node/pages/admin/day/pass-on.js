/** The dialog that gives a free unit of a prize to a runner-up, or to any other player. */
import { html, useEffect, useRef, useState } from "../../vendor/preact.js";
import { send } from "../api.js";
import { Dialog, Trouble as ErrorMessage, usePolled } from "../parts.js";
import { search } from "./roster.js";
import { give, readPrize } from "./runner-up.js";
import { TeamMessage, reasonIn } from "./team-message.js";
import { clock, w as common } from "../words.js";
import { sleep } from "../../shared/cluster.js";
import { isLate, phaseOf } from "../../shared/hunt-model.js";
import { namesOf, stationTitle } from "../../shared/names.js";
import { language, wordsOf } from "../../shared/words.js";

/**
 * @typedef {import("./runner-up.js").Heir} Heir
 * @typedef {import("./runner-up.js").Prize} Prize
 * @typedef {{ hunt: string, treasure: string, again?: () => unknown, close: () => void, doer: Notifier }} Props
 */

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

const PRIZE_MS = 2500;
const RETRY_MS = 1000;
const PLAYERS_MS = 30_000;

const nameOf = (/** @type {Heir} */ heir) => `\u2068${heir.name || heir.player.slice(0, 8)}\u2069`;

/** @param {{ hunt: string, prize: Prize, heir?: Heir, choose: (heir?: Heir) => void }} props */
function HeirMenu({ hunt, prize: { runnersUp, holders }, heir, choose }) {
  const [text, setText] = useState("");
  const { value: found, trouble } = usePolled(() => search(hunt, text, ""), PLAYERS_MS, [text]);
  const { people, cursor } = found ?? { people: [], cursor: "" };
  const taken = new Set([...runnersUp, ...holders, heir?.hlc ? heir : undefined].map((one) => one?.player));
  const { compare } = new Intl.Collator(language, { numeric: true });
  /** @type {Heir[]} */
  const others = people
    .filter((one) => !one.banned && !one.erased && !taken.has(one.player))
    .map(({ player, name }) => ({ player, name }))
    .sort((a, b) => compare(a.name ?? "", b.name ?? ""));
  const all = [...runnersUp, ...others];
  // The choice must not change by itself, just before the organiser presses Give.
  if (heir && !all.some((one) => one.player === heir.player)) all.unshift(heir);
  const names = namesOf(all);
  const group = (/** @type {string} */ label, /** @type {boolean} */ hasClaim) => {
    const options = all.flatMap(({ player, time_ms }, at) =>
      (time_ms !== undefined) === hasClaim
        ? html`<option key=${player} value=${player}>${names[at]}${time_ms && ` · ${clock(time_ms)}`}</option>`
        : [],
    );
    return options.length > 0 && html`<optgroup label=${label}>${options}</optgroup>`;
  };
  const onChange = (/** @type {{ target: HTMLSelectElement }} */ { target }) =>
    choose(all.find((one) => one.player === target.value));
  const onInput = (/** @type {{ target: HTMLInputElement }} */ { target }) => setText(target.value);
  return html`${(cursor || text) && html`<label>${w.gift.search}<input type="search" onInput=${onInput} /></label>`}
    <label>
      ${w.gift.heir}
      <select required value=${heir?.player ?? ""} onChange=${onChange}>
        ${!heir && html`<option value="">${w.gift.choose}</option>`} ${group(w.gift.runnersUp, true)}
        ${group(w.gift.others, false)}
      </select>
    </label>
    <${ErrorMessage} trouble=${trouble} />`;
}

/**
 * Why the prize cannot be given at the moment.
 * @param {Prize} prize
 */
function obstacleTo({ info, free, holders }) {
  // A back end numbers its players' actions until the end.
  if (!info.join && (phaseOf(info, Date.now()) !== "over" || isLate(info, Date.now()))) return w.passOnAfterEnd;
  if (free <= 0) return holders.some((one) => one.outcome === "pending") ? w.passOnSteps.wait() : w.gift.noUnit;
  return "";
}

/** @type {(prize: Prize, heir?: Heir) => string} */
function describeChoice({ runnersUp: [first] }, heir) {
  if (!heir?.time_ms) return heir ? w.gift.worthNow : w.gift.noRunnerUp;
  const worth = w.passOnHelp(clock(heir.time_ms));
  return heir.player === first?.player ? `${w.passOnSteps.pass(nameOf(heir))} ${worth}` : worth;
}

/** Reading a long list of finders can outlast the poll's period, so there is one reading at a time. */
function usePrize(/** @type {string} */ hunt, /** @type {string} */ treasure) {
  const reading = useRef(/** @type {Promise<Prize> | undefined} */ (undefined));
  const read = () => (reading.current ??= readPrize(hunt, treasure).finally(() => (reading.current = undefined)));
  return usePolled(read, PRIZE_MS, []);
}

/**
 * Shows that the gift is recorded, until settlement has decided it.
 *
 * @param {Props & { title: string, heir: Heir, seq: string, paused: boolean }} props
 */
function Deciding({ hunt, title, heir, seq, paused, again, close, doer }) {
  const read = async () => (await send("GET", `/v1/hunts/${hunt}/players/${heir.player}/actions/${seq}`)).value.outcome;
  const { value: outcome = "pending" } = usePolled(read, RETRY_MS, []);
  useEffect(() => {
    if (outcome === "pending") return;
    const text = outcome === "won" ? w.gift.isGiven(title, nameOf(heir)) : w.gift.isLost(title, nameOf(heir));
    doer.tell(paused ? `${text} ${w.stillPaused}` : text);
    void again?.();
    close();
  }, [outcome]);
  return html`<${Dialog} title=${w.gift.title(title)} label=${common.close} close=${close}>
    <p class="advice waiting" role="status">${w.gift.deciding(nameOf(heir))}</p>
  <//>`;
}

/** @param {Props} props */
export function Give(props) {
  const { hunt, treasure, close, doer } = props;
  const { value: prize, trouble, again: reread } = usePrize(hunt, treasure);
  const [heir, choose] = useState(/** @type {Heir | undefined} */ (undefined));
  const [waiting, setWaiting] = useState(false);
  const [given, setGiven] = useState(/** @type {{ heir: Heir, seq: string } | undefined} */ (undefined));
  const isOpen = useRef(true);
  useEffect(() => () => void (isOpen.current = false), []);
  useEffect(() => choose((chosen) => chosen ?? prize?.runnersUp[0]), [prize]);
  // A void frees its unit only once its epoch is settled. Closing the dialog ends the wait.
  const giveOnceFree = async (/** @type {Heir} */ chosen, /** @type {import("../api.js").Reason} */ reason) => {
    for (; isOpen.current; await sleep(RETRY_MS)) {
      const receipt = await give(hunt, treasure, chosen, reason);
      if (receipt) return receipt;
      setWaiting(true);
      if ((await readPrize(hunt, treasure)).free <= 0) throw new Error(w.gift.noUnit);
    }
    return undefined;
  };
  const act = async (/** @type {FormData} */ fields) => {
    if (!heir) return true;
    try {
      const receipt = await giveOnceFree(heir, reasonIn(fields));
      if (receipt?.replayed) throw new Error(w.gift.hasIt(nameOf(heir)));
      setGiven(receipt && { heir, seq: receipt.seq });
      return true;
    } catch (error) {
      throw /** @type {Refusal} */ (error).code === "not_assigned"
        ? new Error(w.gift.notAssigned(nameOf(heir)))
        : error;
    } finally {
      setWaiting(false);
    }
  };
  const title = stationTitle(treasure, undefined, prize?.file);
  const phase = prize && phaseOf(prize.info, Date.now());
  if (given) return html`<${Deciding} ...${{ ...props, ...given, title }} paused=${phase === "paused"} />`;
  const obstacle = prize ? obstacleTo(prize) : w.loading;
  const pause = () => send("PUT", `/v1/hunts/${hunt}/pause`, {}).then(reread, doer.fail);
  return html`<${Dialog}
    title=${prize ? w.gift.title(title) : w.gift.giveTo}
    label=${w.gift.give}
    ready=${!obstacle}
    ...${{ close, act }}
  >
    <${ErrorMessage} trouble=${trouble} />
    <div role="status">
      ${obstacle ? html`<p>${obstacle}</p>` : waiting && html`<p class="advice waiting">${w.gift.awaitingVoid}</p>`}
    </div>
    ${
      prize &&
      !obstacle &&
      html`<fieldset class="gift" disabled=${waiting}>
        <${HeirMenu} ...${{ hunt, prize, heir, choose }} />
        <p class="quiet">${describeChoice(prize, heir)}</p>
        ${
          phase === "open" &&
          html`<p class="caution">${w.passOnDuringPlay}</p>
            <p><button type="button" onClick=${pause}>${w.pauseFirst}</button></p>`
        }
        ${phase === "paused" && html`<p class="advice" role="status">${w.passOnPaused}</p>`}
        <${TeamMessage} />
      </fieldset>`
    }
  <//>`;
}
