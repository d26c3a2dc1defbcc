/**
 * The whole of /play: it chooses the view and its header, and moves the focus to each new view. A station shows its
 * task while it is open to the player, and its verdict otherwise, so no verdict outlives a correction.
 */
import { Icon } from "../shared/icons.js";
import { html, useLayoutEffect, useRef } from "../vendor/preact.js";
import { CodeView } from "./code.js";
import { Note, Placeholder, View } from "./dock.js";
import { Entrance, Replaced, Restored, Statement } from "./entrance.js";
import { CoverHeader, Header } from "./header.js";
import { Lobby, needsWelcome } from "./lobby.js";
import { go, openStation, presentRoute } from "./navigation.js";
import { Notices } from "./notices.js";
import { parts, Reload, timing } from "./on-demand.js";
import { Overview } from "./overview.js";
import { Schedule } from "./schedule.js";
import { Placing, Prizes, Search, Waiting } from "./search.js";
import { game, phase, sayBriefly, view, words } from "./session.js";
import { Task } from "./task.js";
import { missedPrizes } from "./treasures.js";
import { Verdict } from "./verdict.js";

/** @typedef {import("./types").Route} Route */
/** @typedef {{ key: string, header?: unknown, body: unknown, route?: Route }} Screen A new `key` is a new view. */

/** @returns {Screen | undefined} the view of someone who cannot play */
function screenOfOutsider() {
  const statement = (/** @type {string} */ text, isAlarm = false) => ({
    key: text,
    body: html`<${Statement} text=${text} isAlarm=${isAlarm} />`,
  });
  if (game.unknown) return statement(words.noHunt, true);
  if (game.access === "replaced") return { key: "replaced", body: html`<${Replaced} />` };
  if (game.access === "restored") return { key: "restored", body: html`<${Restored} />` };
  if (!game.isIn()) return view.joining ? statement(words.joining) : { key: "entrance", body: html`<${Entrance} />` };
  if (!game.page?.banned) return undefined;
  const body = html`<${View} side=${false}><${Note} icon="warning" tone="alarm" role="alert">${words.banned}<//><//>`;
  return { key: "banned", header: html`<${Header} />`, body };
}

function headlineOfFinish() {
  if (phase() === "over") return words.huntOver;
  if (game.page?.found.length || missedPrizes() === 0) return words.finished;
  return game.page?.won.length ? words.prizesGoneOrYours : words.prizesGone;
}

/** @returns {Screen} */
function screenOfFinish() {
  const result = parts.result.get();
  if (result)
    return {
      key: "finish",
      header: html`<${CoverHeader} headline=${result.timeIsUp() || headlineOfFinish()} />`,
      body: html`<${result.Finish} />`,
    };
  const body = html`<${View} kind="task">
    <h2 tabindex="-1">${headlineOfFinish()}</h2>
    <${Placeholder} icon="flag"><${Schedule} /><//>
    ${parts.result.hasFailed && html`<${Reload} label=${words.reloadForResult} />`}
  <//>`;
  return { key: "finishing", header: html`<${Header} />`, body };
}

/** @returns {Screen} */
function screenOfLobby() {
  const menu = html`<button class="chip clock menu" onClick=${() => go({ name: "overview", tab: "more" })}>
    <${Icon} name="menu" />${words.menu}
  </button>`;
  return { key: "lobby", header: html`<${CoverHeader}>${game.awaitsStart() && menu}<//>`, body: html`<${Lobby} />` };
}

/**
 * @param {Route} route
 * @returns {Screen}
 */
function screenOf(route) {
  const screen = (/** @type {string} */ key, /** @type {unknown} */ body, isAtFind = false) => ({
    key,
    header: html`<${Header} isAtFind=${isAtFind} />`,
    body,
  });
  if (view.placing) return screen("placing", html`<${Placing} />`);
  if (route.name === "lobby" || needsWelcome()) return screenOfLobby();
  if (route.name === "finish") return screenOfFinish();
  if (route.name === "overview") return screen("overview", html`<${Overview} tab=${route.tab} />`);
  const FinishQuestion = timing()?.FinishQuestion;
  if (route.name === "code" && route.finish && FinishQuestion)
    return screen(`finish ${route.finish.made_ms}`, html`<${FinishQuestion} draft=${route.finish} />`);
  if (route.name === "code") return screen("code", html`<${CodeView} id=${route.id} text=${route.text} />`);
  if (route.name !== "station")
    return screen(
      route.name,
      html`<${route.name === "search" ? Search : route.name === "prizes" ? Prizes : Waiting} />`,
    );
  const open = phase() === "over" ? undefined : openStation(route.id);
  if (open) return screen(`task ${route.id}`, html`<${Task} open=${open} />`);
  return screen(`verdict ${route.id}`, html`<${Verdict} id=${route.id} />`, game.holds(route.id));
}

/** @param {{ children: unknown }} props */
const Keyed = ({ children }) => children;

export function App() {
  const outsider = screenOfOutsider();
  const route = outsider ? undefined : presentRoute();
  const { key, header = html`<${CoverHeader} />`, body } = outsider ?? screenOf(/** @type {Route} */ (route));
  const before = useRef({ key, wasWaiting: false });
  const isWaiting = route !== undefined && game.page !== undefined && game.awaitsStart();
  useLayoutEffect(() => {
    const { key: last, wasWaiting } = before.current;
    before.current = { key, wasWaiting: isWaiting };
    if (wasWaiting && route && !isWaiting && phase() === "open")
      queueMicrotask(() => sayBriefly(words.started, true, true));
    // The form for a code focuses its field.
    if (key !== last && key !== "code")
      /** @type {HTMLElement | null} */ (document.querySelector("main h2"))?.focus({ preventScroll: true });
  }, [key, isWaiting]);
  return html`${header}<${Keyed} key=${key}>${body}<//><${Notices} key="notices" route=${route} />`;
}
