/** The views of /play that have no current station: a search for hidden places, a prize rush, and waiting for one. */
import { Cairn } from "../shared/cover.js";
import { count } from "../shared/words.js";
import { html } from "../vendor/preact.js";
import { Heading, MainButton, Placeholder, View } from "./dock.js";
import { MapSwitch } from "./way.js";
import { hasBackground, HuntMap, supplyPlace } from "./map.js";
import { go } from "./navigation.js";
import { timing } from "./on-demand.js";
import { OpenRow, Rows, VoucherRows } from "./rows.js";
import { game, needsPosition, phase, titleOfTreasure, view, words } from "./session.js";
import { CodeButton, PlaceButton } from "./task.js";
import { findable, signed, tally } from "./treasures.js";

function describeLatest() {
  const { treasure, points = 0 } =
    game.outbox?.entries.filter((one) => one.result?.outcome === "found").at(-1)?.result ?? {};
  return treasure && game.holds(treasure) && words.latest(titleOfTreasure(treasure), signed(points));
}

export function Search() {
  const { solved, all } = tally();
  const isFlat = game.info?.plane === "flat";
  const clues = findable().filter(({ hint, title }) => hint ?? title).length;
  const total = all > 0 && words.ofAllFound(count(all));
  const tower = html`<div class="figure tally">
    <${Cairn} />
    <p class="big number">${count(solved)}</p>
    <p class="ask">${total}</p>
    <p class="quiet small">${describeLatest()}</p>
  </div>`;
  const chip = hasBackground() && all > 0 ? words.progress(solved, all) : undefined;
  return html`<${View} kind="task" action=${html`<${PlaceButton} />`}>
    <${Heading} icon="search" verb=${words.verbs.search} chip=${chip} title=${words.findHidden} />
    <p class="quiet">${isFlat ? words.verbs.plan : words.thereYet}</p>
    ${hasBackground() ? html`<${HuntMap} />` : tower}
    <div class="help">
      ${clues > 0 && html`<button class="plain" onClick=${() => go({ name: "overview", tab: "stations" })}>${words.seeClues(clues)}</button>`}
      <${MapSwitch} />
    </div>
  <//>`;
}

export function Prizes() {
  const prizes = [...(game.page?.open ?? [])].sort((a, b) => Number(a.supply_left === 0) - Number(b.supply_left === 0));
  return html`<${View} kind="task prizes" action=${html`<${CodeButton} />`}>
    <${Heading} icon="gift" verb=${words.verbs.prizes} title=${words.findPrize} />
    <p class="quiet">${words.scanOrType}</p>
    <${Rows}
      items=${prizes}
      row=${(/** @type {Api.OpenTreasure} */ open) => html`<${OpenRow} key=${open.id} open=${open} />`}
    >
      <${VoucherRows} />
    <//>
  <//>`;
}

/** Why there is no station to show. @returns {[import("../shared/icons.js").IconName, string, string]} */
function reasonToWait() {
  const saved = game.outbox?.saved().length ?? 0;
  if (phase() === "paused") return ["pause", words.pausedTitle, words.notDuringPause];
  if (game.page === undefined || game.awaitsPage()) return ["clock", words.loading, ""];
  if (!game.online) return ["offline", words.noneLoaded, saved > 0 && !hasMore() ? words.allSaved : words.needsSignal];
  if (saved + game.page.pending.length > 0) return ["clock", words.oneMoment, ""];
  return ["clock", words.nothingNow, words.nothingOpen];
}

/** Whether stations may open that the phone does not know of. */
const hasMore = () => (game.page?.remaining ?? Infinity) > findable().length;

/** The cluster may know of an open station that the phone has not loaded, so a code and a place can still be claimed. */
export function Waiting() {
  const [icon, title, text] = reasonToWait();
  const opening = [words.nothingNow, words.noneLoaded].includes(title) && timing()?.nextOpening();
  if (opening) return opening;
  const mayClaim = hasMore() && !game.awaitsPage();
  const byCode = mayClaim && !game.info?.codeless;
  const byPlace = mayClaim && (needsPosition() || (game.info?.plane === "flat" && !game.info.placeless));
  const onPlan = byPlace && game.info?.plane === "flat";
  const action = byPlace ? html`<${PlaceButton} />` : byCode && html`<${CodeButton} />`;
  return html`<${View} kind="task waiting" action=${action}>
    <h2 tabindex="-1">${title}</h2>
    ${
      onPlan
        ? html`<p class="quiet">${text}</p>
            <${HuntMap} />`
        : html`<${Placeholder} icon=${icon}>${text}<//>`
    }
    <div class="help">
      ${byCode && byPlace && html`<button class="plain" onClick=${() => go({ name: "code" })}>${words.haveCode}</button>`}
    </div>
  <//>`;
}

/** On a flat hunt, a code, an answer or a photo may need a place too. */
export function Placing() {
  const send = () => supplyPlace(view.marker);
  return html`<${View}
    kind="task"
    side=${false}
    action=${html`<${MainButton} label=${words.send} busy=${!view.marker} onClick=${send} />`}
  >
    <${Heading} icon="pin" verb=${words.verbs.plan} title=${words.whereIsIt} />
    <${HuntMap} />
    <div class="help"><button class="plain" onClick=${() => supplyPlace(undefined)}>${words.withoutPlace}</button></div>
  <//>`;
}
