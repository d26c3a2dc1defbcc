/** The overview of /play, with its tabs: all stations, the map, the ranking, and everything that is rarely needed. */
import { Icon } from "../shared/icons.js";
import { html } from "../vendor/preact.js";
import { Decision } from "./decisions.js";
import { MainButton, Note, SideButton, View } from "./dock.js";
import { OfflineState } from "./install.js";
import { inOrder, modeOf, suggest } from "./itinerary.js";
import { hasBackground, HuntMap } from "./map.js";
import { currentStation, go, goHome, goNext } from "./navigation.js";
import { parts, Reload, timing } from "./on-demand.js";
import { usePosition } from "./place.js";
import { DoneRow, OpenRow, Row, Rows, VoucherRows } from "./rows.js";
import { Schedule } from "./schedule.js";
import { authored, game, phase, words } from "./session.js";
import { PlaceButton } from "./task.js";
import { clock, findable, isFinished, stateOf, tally, titleOfOpen, unsaved } from "./treasures.js";

/** @typedef {import("./types").Tab} Tab */

/** @param {{ next?: Api.OpenTreasure, position: ReturnType<typeof usePosition> }} props */
function Stations({ next, position: { fix, ask } }) {
  const { page, info } = game;
  const open = phase() === "over" || isFinished() ? [] : (page?.open ?? []);
  const listed = [
    ...inOrder(
      open.filter((one) => one.supply_left !== 0),
      clock(),
    ),
    ...open.filter((one) => one.supply_left === 0),
  ];
  const coming = timing()?.comingRows() ?? [];
  const unlisted = (page?.remaining ?? 0) - findable().length - coming.length - Number(timing()?.hidesFinish() ?? 0);
  const later = phase() === "open" && !isFinished() ? unlisted : 0;
  const closed = [...new Set([page?.pending, page?.won, page?.found, page?.lost].flatMap((ids) => ids ?? []))];
  const { all, done, solved } = tally();
  const general = (page?.decisions ?? []).filter(({ treasure }) => treasure === undefined);
  const openRow = (/** @type {Api.OpenTreasure} */ one) =>
    html`<${OpenRow} key=${one.id} open=${one} isNext=${one === next} fix=${fix} />`;
  return html`<${Schedule} />
    ${info?.message && html`<${Note} icon="message"><p ...${authored()}>${info.message}</p><//>`}
    <${Rows} items=${listed} row=${openRow}><${VoucherRows} /><//>
    <ul class="rows">
      ${coming}${later > 0 && html`<${Row} kind="is-off" badge=${html`<${Icon} name="lock" />`} title=${words.later(later)} />`}
    </ul>
    ${ask && html`<button class="plain" onClick=${ask}>${words.showDistances}</button>`}
    <h3 id="progress">${all > 0 ? (solved < done ? words.progressDone : words.progress)(done, all) : words.finds}</h3>
    <${Rows}
      items=${closed.filter(stateOf)}
      row=${(/** @type {string} */ id) => html`<${DoneRow} key=${id} id=${id} />`}
    />
    ${timing()?.missedRows()}${general.map((decision) => html`<${Decision} decision=${decision} />`)}
    ${phase() !== "over" && html`<${OfflineState} />`}`;
}

/** @param {{ tab: "ranking" | "more" }} props */
function LoadedTab({ tab }) {
  const more = parts.more.get();
  if (more) return html`<${tab === "ranking" ? more.Ranking : more.More} />`;
  if (parts.more.isMissing() && !game.online) return html`<p class="quiet">${words.noNode}</p>`;
  return parts.more.isMissing()
    ? html`<${Reload} label=${words.reloadForMore} />`
    : html`<p class="quiet">${words.loading}</p>`;
}

/** @returns {Tab[]} After the end, ranks are kept for the result. */
function tabsNow() {
  if (game.awaitsStart()) return ["more"];
  const hasRanking = phase() !== "over" || game.me.ending?.shown;
  return [
    "stations",
    ...(hasBackground() ? /** @type {const} */ (["map"]) : []),
    ...(hasRanking ? /** @type {const} */ (["ranking"]) : []),
    "more",
  ];
}

/** @param {{ tab: Tab, next?: Api.OpenTreasure, isChoice: boolean }} props */
function Action({ tab, next, isChoice }) {
  const isLive = phase() !== "over" && !game.awaitsStart();
  if (tab === "map" && isLive && !game.info?.placeless) return html`<${PlaceButton} />`;
  if (!isChoice || next === undefined) {
    const onClick = () => (next === undefined ? goHome(true) : goNext());
    return html`<${MainButton} label=${words.resume} icon="next" onClick=${onClick} />`;
  }
  const onClick = () => go({ name: "station", id: next.id });
  return html`<${MainButton} label=${titleOfOpen(next) ?? words.next} icon="next" onClick=${onClick} />`;
}

/** @param {{ tab: Tab }} props */
export function Overview({ tab: wanted }) {
  const tabs = tabsNow();
  const tab = tabs.includes(wanted) ? wanted : tabs[0];
  const open = phase() === "over" ? [] : unsaved();
  const position = usePosition(open.some((one) => (one.lat ?? one.display?.area?.at?.lat) !== undefined));
  const mode = modeOf(open, game.info?.plane, clock());
  const current = open.find(({ id }) => id === currentStation()?.id);
  const next = current ?? (["station", "choice"].includes(mode) ? suggest(open, position.fix, clock()) : undefined);
  const hasCodes =
    phase() !== "over" && !game.awaitsStart() && (!game.info?.codeless || open.some((one) => one.display?.scan));
  const side =
    hasCodes && html`<${SideButton} icon="code" label=${words.kinds.code} onClick=${() => go({ name: "code" })} />`;
  const button = (/** @type {Tab} */ one) =>
    html`<button aria-pressed=${one === tab} onClick=${() => go({ name: "overview", tab: one }, true)}>
      ${words.tabs[one]}
    </button>`;
  const action = html`<${Action} tab=${tab} next=${next} isChoice=${mode === "choice" && !current} />`;
  return html`<${View} kind="overview" side=${side} action=${action}>
    <h2 class="unseen" tabindex="-1">${words.tabs[tab]}</h2>
    ${tabs.length > 1 && html`<nav class="tabs">${tabs.map(button)}</nav>`}
    ${tab === "stations" && html`<${Stations} next=${next} position=${position} />`}
    ${tab === "map" && html`<${HuntMap} next=${next} />`}
    ${(tab === "ranking" || tab === "more") && html`<${LoadedTab} tab=${tab} />`}
  <//>`;
}
