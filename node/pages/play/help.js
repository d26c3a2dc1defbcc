/** The help at a station: tips on request, and skipping. */
import { claim } from "./actions.js";
import { Icon } from "../shared/icons.js";
import { timing } from "./on-demand.js";
import { isWaiting } from "./rules.js";
import { authored, game, isTip, words } from "./session.js";
import { savedFor } from "./treasures.js";
import { html, useLayoutEffect, useRef, useState } from "../vendor/preact.js";

/** @param {Api.OpenTreasure} open */
export const isSkipping = (open) => game.requestsFor(open.id).some((entry) => entry.action.skip && isWaiting(entry));

/** @param {{ question: string, label: string, confirm: () => void, cancel: () => void }} props */
export function Confirmation({ question, label, confirm, cancel }) {
  const group = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    const opener = /** @type {HTMLElement | null} */ (document.activeElement);
    group.current?.querySelector("button")?.focus();
    group.current?.scrollIntoView({ block: "nearest" });
    return () => opener?.focus({ preventScroll: true });
  }, []);
  return html`<div class="confirmation" role="group" aria-label=${question} ref=${group}>
    <p>${question}</p>
    <button onClick=${cancel}>${words.cancel}</button>
    <button class="main" onClick=${confirm}>${label}</button>
  </div>`;
}

/** @param {{ open: Api.OpenTreasure, tip: number, cost: number, onClick: () => void }} props */
function TipButton({ open, tip, cost, onClick }) {
  // The text comes with the poll that follows the result.
  const coming = game
    .requestsFor(open.id)
    .some((entry) => entry.action.tip === tip && (isWaiting(entry) || isTip(entry)));
  const label = !game.online ? words.tipOffline : coming ? words.loading : words.showTip(cost);
  return html`<button class="plain" disabled=${coming || !game.online} onClick=${onClick}>
    <${Icon} name="tip" />${label}
  </button>`;
}

/** @param {{ open: Api.OpenTreasure }} props */
export function Tips({ open }) {
  const taken = (open.tips ?? []).filter(({ text }) => text !== undefined);
  const latest = useRef(/** @type {HTMLElement | null} */ (null));
  const known = useRef(taken.length);
  useLayoutEffect(() => {
    if (taken.length > known.current) latest.current?.scrollIntoView({ block: "nearest" });
  }, [taken.length]);
  if (open.tips === undefined) return null;
  return html`<div class="tips" aria-live="polite" ref=${latest}>
    ${taken.map(({ text }, at) => html`<p key=${at}><b>${words.tip(at + 1)}</b> <span ...${authored()}>${text}</span></p>`)}
  </div>`;
}

/** @param {{ id: string }} props a closed treasure. It may have closed before its view could show a tip. */
export function PaidTips({ id }) {
  const { tips = {} } = game.page ?? {};
  return (Object.hasOwn(tips, id) ? tips[id] : []).map(
    ({ cost, text }) =>
      html`<p class="paid-tip"><b>${words.paidTip(cost)}</b> <span ...${authored()}>${text}</span></p>`,
  );
}

/** @param {{ open: Api.OpenTreasure, children?: unknown }} props `children` are further links */
export function Help({ open, children }) {
  // A tip is asked about by its number, so that the player does not buy the next one if a team-mate was faster.
  const [asking, setAsking] = useState(/** @type {number | "skip" | undefined} */ (undefined));
  const { id: treasure, tips = [] } = open;
  const tip = tips.findIndex(({ text }) => text === undefined) + 1;
  const cost = tips[tip - 1]?.cost ?? 0;
  const cancel = () => setAsking(undefined);
  const takeTip = () => {
    cancel();
    claim({ action: { treasure, tip } });
  };
  const skip = () => {
    cancel();
    claim({ action: { treasure, skip: true } });
  };
  if (isSkipping(open)) return html`<p class="feedback">${words.skipKept}</p>`;
  const onTip = cost > 0 ? () => setAsking(tip) : takeTip;
  const asked =
    asking === "skip"
      ? { question: words.askSkip, label: words.doSkip, confirm: skip }
      : asking === tip && game.online && { question: words.askTip(cost), label: words.doTip, confirm: takeTip };
  // A locked station takes no request, and a waiting photo closes it.
  const mayAsk = open.reactions_missing === undefined && !(open.photo && savedFor(open));
  return html`<div class="help">
      ${children}
      ${mayAsk && tip > 0 && (timing()?.comingTip(tips[tip - 1]) || html`<${TipButton} open=${open} tip=${tip} cost=${cost} onClick=${onTip} />`)}
      ${mayAsk && open.skip && html`<button class="plain" onClick=${() => setAsking("skip")}>${words.skip}</button>`}
    </div>
    ${asked && html`<${Confirmation} key=${asking} ...${asked} cancel=${cancel} />`}`;
}
