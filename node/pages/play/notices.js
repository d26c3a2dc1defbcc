/** The notices above the dock of /play: one message to dismiss, the state of the hunt and the connection, and the last result. */
import { phaseOf } from "../shared/hunt-model.js";
import { Icon } from "../shared/icons.js";
import { html, useEffect } from "../vendor/preact.js";
import { Decision, decisionsOn, keyOf } from "./decisions.js";
import { Note } from "./dock.js";
import { go, isSeen, markSeen } from "./navigation.js";
import { parts, timing } from "./on-demand.js";
import { lateUntilMs } from "./rules.js";
import { NEVER_MS, timeOf } from "./schedule.js";
import {
  authored,
  describe,
  draw,
  game,
  hasClosed,
  hunt,
  isFind,
  isMiss,
  needsPosition,
  phase,
  say,
  titleOfTreasure,
  view,
  words,
} from "./session.js";
import { readLocal, writeLocal } from "./store.js";
import { isFinished } from "./treasures.js";

/** The announcement that the player has dismissed. */
let dismissed = readLocal(hunt, "dismissed");

/** @param {string | undefined} message */
function dismiss(message) {
  dismissed = message;
  writeLocal(hunt, "dismissed", message);
}

/** @param {() => void} act */
export function button(act, label = words.ok) {
  const onClick = () => {
    act();
    draw();
    /** @type {HTMLElement | null} */ (document.querySelector("main h2"))?.focus();
  };
  return html`<button onClick=${onClick}>${label}</button>`;
}

function announcement() {
  const message = game.info?.message;
  if (message === undefined || message === dismissed) return undefined;
  return html`<div class="announcement" key=${message}>
    <${Note} icon="message" role="alert" button=${button(() => dismiss(message))}><p ...${authored()}>${message}</p><//>
  </div>`;
}

/** Finds that were deleted with the previous player. */
function dropped() {
  const { dropped = 0 } = game.me;
  const ok = game.isIn() && button(() => game.identity.update({ dropped: undefined }));
  return dropped > 0 && html`<${Note} icon="warning" tone="alarm" button=${ok}>${words.dropped(dropped)}<//>`;
}

/** @param {import("./rules.js").Entry} entry */
function lateRow(entry) {
  const { treasure, answer, code } = entry.action;
  return html`<li key=${entry.id}>
    <span class="number">${timeOf(entry.made_ms)}</span>${" "}
    ${treasure && answer && html`<span class="subject"><b>${titleOfTreasure(treasure)}</b> <q ...${authored()}>${answer}</q> </span>`}
    ${describe(entry)} ${code !== undefined && !isFind(entry) && html` <span class="code">${code}</span>`}
  </li>`;
}

/** The results of claims that had to wait, if any of them did not count. */
function lateResults() {
  const { outbox } = game;
  const late = outbox?.late() ?? [];
  if (!late.some(isMiss)) return undefined;
  const ok = button(() => {
    say("");
    outbox?.acknowledge(late);
  });
  return html`<div class="late">
    <${Note} icon="clock" tone="warm" title=${words.late} button=${ok}
      ><ul>
        ${late.map(lateRow)}
      </ul><//
    >
  </div>`;
}

function decision() {
  // That a find was granted is in the status already.
  const unseen = game.page?.decisions?.find((one) => !isSeen(keyOf(one)) && (one.type !== "granted" || one.reason));
  return (
    unseen &&
    html`<${Decision}
      key=${keyOf(unseen)}
      decision=${unseen}
      isElsewhere
      button=${button(() => markSeen(keyOf(unseen)))}
    />`
  );
}

function voucher() {
  const id = game.page?.vouchers?.find((one) => !one.collected_ms && !isSeen(`voucher ${one.treasure}`))?.treasure;
  const show = id && button(() => go({ name: "station", id }), words.scanOpen);
  return (
    id &&
    html`<${Note} icon="star" tone="warm" title=${words.youWon(titleOfTreasure(id))} button=${show}
      >${words.showAtDesk}<//
    >`
  );
}

/** The text after a find whose verdict the player has not opened: it was sent later, or made by a team-mate. */
function story() {
  const isVoucher = (/** @type {string} */ id) => game.page?.vouchers?.some(({ treasure }) => treasure === id);
  const id = phase() !== "over" && game.unread.find((one) => game.about("after", one) && !isVoucher(one));
  const ok = button(() => game.setUnread(game.unread.filter((one) => one !== id)));
  return (
    id &&
    html`<div class="story">
      <${Note} icon="check" title=${titleOfTreasure(id)} button=${ok}
        ><p ...${authored()}>${game.about("after", id)}</p><//
      >
    </div>`
  );
}

/** Whoever joins on this page gives a name, so a missing one was removed, and only the organiser can set another. */
function namelessness() {
  const isRemoved = game.page && !game.page.banned && game.page.name === undefined && game.me.key !== undefined;
  return (
    isRemoved &&
    !isSeen("name") &&
    html`<${Note} icon="message" button=${button(() => markSeen("name"))}>${words.nameLocked}<//>`
  );
}

/** The lost signal or whatever else holds finds up, and what could cost them. */
function connection() {
  const { info, outbox, online } = game;
  const waiting = (online ? outbox?.saved() : outbox?.waiting())?.length ?? 0;
  const isFailing = game.mayPlay() && game.isServerFailing();
  if (online && waiting === 0 && !isFailing) return undefined;
  const lateMs = info && lateUntilMs(info);
  const untilMs = lateMs ?? info?.closes_at_ms ?? 0;
  const isUrgent = waiting > 0 && (!online || hasClosed()) && game.now() < untilMs && untilMs - game.now() < NEVER_MS;
  const mayPlayOn = game.mayPlay() && phase() !== "over" && !game.awaitsStart() && !isFinished();
  const title = online ? undefined : mayPlayOn ? words.noSignalPlayOn : words.noSignal;
  const isVolatile = outbox?.isVolatile();
  return html`<div class="connection">
    <${Note} icon=${online ? "clock" : "offline"} tone=${isVolatile ? "alarm" : "calm"} title=${title}>
      ${waiting > 0 && html`<p>${words.waiting(waiting)}</p>`}
      ${isFailing && html`<p role="alert">${words.serverProblem}</p>`}
      ${isVolatile && view.said.text !== words.keptInMemory && html`<p>${words.keptInMemory}</p>`}
      ${isUrgent && html`<p>${(lateMs ? words.lateDeadline : words.deadline)(timeOf(untilMs))}</p>`}
    <//>
  </div>`;
}

/** @param {string} id of the station in view, which shows these messages itself */
function markRead(id) {
  const hasVoucher = game.page?.vouchers?.some(({ treasure }) => treasure === id);
  markSeen(...decisionsOn(id).map(keyOf), ...(hasVoucher ? [`voucher ${id}`] : []));
  if (view.said.unseen === id) view.said.unseen = true;
  if (game.unread.includes(id)) game.setUnread(game.unread.filter((one) => one !== id));
}

/**
 * It outlasts every view, since screen readers announce changes only in a region that they know.
 *
 * @param {{ route?: import("./types").Route }} props
 */
export function Notices({ route }) {
  const { info } = game;
  useEffect(() => {
    if (info?.message !== undefined && info.message !== dismissed) navigator.vibrate?.(400);
    // The same text is news again after another one, or after none.
    if (info !== undefined && info.message !== dismissed) dismiss(undefined);
  }, [info?.message]);
  if (route?.name === "station") markRead(route.id);
  const listsVouchers = ["prizes", "finish", "overview"].includes(route?.name ?? "");
  const own = () => lateResults() || decision() || (!listsVouchers && voucher()) || story() || namelessness();
  const Leftovers = parts.photos.module?.Leftovers;
  const { text, good, unseen } = view.said;
  const isUnseen = text === "" || unseen === true;
  return html`<aside class="notices" aria-label=${words.messages}>
    ${announcement() || dropped() || (game.mayPlay() && own())}
    ${info && phaseOf(info, game.now()) === "paused" && html`<${Note} icon="pause" tone="warm">${words.paused}<//>`}
    ${info && !isSecureContext && needsPosition() && !isSeen("https") && html`<${Note} icon="warning" tone="alarm" button=${button(() => markSeen("https"))}>${words.noPosition.insecure}<//>`}
    ${route && timing()?.timerNotice(route)} ${connection()} ${Leftovers && html`<${Leftovers} />`}
    <div class=${isUnseen ? "unseen" : `note said ${good ? "calm" : "alarm"}`}>
      <${Icon} name=${good ? "check" : "warning"} />
      <p role="status">${text}</p>
    </div>
  </aside>`;
}
