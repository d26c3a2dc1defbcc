/** The card of the ranges: the ring, or a tile for each range. Screen readers use the tiles. */
import { html, useState } from "../../vendor/preact.js";
import { number, w } from "../words.js";
import { t } from "./cluster-words.js";
import { conditionOf, CONDITIONS, fitsRing, namesDown, rolesOf } from "./range-rules.js";
import { Ring } from "./ring.js";

/** Beyond this number, the tiles that need attention come first, since the others would push them out of sight. */
const IN_ORDER_MAX = 32;

/** @type {Record<string, string>} */
const SIGNS = { joining: "+", leaving: "−" };

/** @param {{ range: Api.Range, down: Set<string>, condition: string }} props */
function Tile({ range, down, condition }) {
  const others = [...rolesOf(range, down)].filter(([, role]) => role !== "leader");
  return html`<li class=${condition}>
    <span class="index">#${range.range}</span> <b>${condition === "leaderless" ? w.noLeader : range.leader}</b>
    <small>
      ${others.map(
        ([name, role]) =>
          html`${" "}<span class=${role}
              >${SIGNS[role]}${name}${role !== "follower" && html`<span class="unseen"> (${t.roles[role]})</span>`}</span
            >`,
      )}
    </small>
  </li>`;
}

/** @param {{ cluster: Api.Cluster }} props */
function Tiles({ cluster }) {
  const down = namesDown(cluster);
  const tiles = cluster.ranges.map((range) => ({ range, down, condition: conditionOf(range, down) }));
  const groups = CONDITIONS.map((condition) => tiles.filter((tile) => tile.condition === condition));
  return html`<ul class="legend conditions" role="list">
      ${CONDITIONS.map(
        (condition, index) =>
          groups[index].length > 0 &&
          html`<li key=${condition} class=${condition}>
            <b>${number(groups[index].length)}</b> ${t.conditions[condition]}
          </li>`,
      )}
    </ul>
    <div class="tiles" tabindex="0" role="group" aria-label=${w.ranges}>
      <ul role="list">
        ${(tiles.length > IN_ORDER_MAX ? groups.flat() : tiles).map(
          (tile) => html`<${Tile} key=${tile.range.range} ...${tile} />`,
        )}
      </ul>
    </div>
    <p class="help">${t.tilesHelp}</p>`;
}

/** @param {{ cluster: Api.Cluster }} props */
export function Ranges({ cluster }) {
  const [asTiles, setAsTiles] = useState(false);
  const fits = fitsRing(cluster);
  const toggle = () => setAsTiles(!asTiles);
  return html`<section class="card cluster-ranges" aria-labelledby="ranges">
    <header>
      <h2 id="ranges">${w.ranges}</h2>
      <p>${cluster.ranges_moving > 0 ? w.moving(cluster.ranges_moving) : t.rangesHelp}</p>
      ${fits && html`<button type="button" class="plain" onClick=${toggle}>${asTiles ? t.showRing : t.showList}</button>`}
    </header>
    <${fits && !asTiles ? Ring : Tiles} cluster=${cluster} />
  </section>`;
}
