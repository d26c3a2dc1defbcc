// The players with the most failed claims, who may be searching for places or codes by trial.
import { html, useState } from "../../vendor/preact.js";
import { send } from "../api.js";
import { BanPeriod } from "./ban-period.js";
import { Badge, Trouble as ErrorMessage, usePolled } from "../parts.js";
import { Ban } from "./player.js";
import { clock, number, w } from "../words.js";
import { namesOf } from "../../shared/names.js";

/** @typedef {import("./player.js").Subject & { banned?: boolean, joined_ms?: number, misses: number, wrong_codes: number }} Row */

const ROWS = 10;
/** Each request scans all players, so none is made until the organiser picks an order. */
const EVERY_MS = 5000;

/** @param {{ hunt: string, rows: Row[], ban: (row: Row) => void }} props */
function Table({ hunt, rows, ban }) {
  const names = namesOf(rows);
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${w.failedClaims}>
    <table class="misses">
      <thead>
        <tr>
          <th scope="col">${w.name}</th>
          <th scope="col" class="number">${w.orders.misses}</th>
          <th scope="col" class="number">${w.orders.wrong_codes}</th>
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          (row, i) =>
            html`<tr key=${row.player}>
              <td>
                <div class="who">
                  <span>
                    <a href=${`#/hunt/${hunt}/${row.player}`}>${names[i]}</a>
                    ${row.joined_ms !== undefined && html`<br /><small class="quiet">${w.joinedAt(clock(row.joined_ms))}</small>`}
                  </span>
                  ${
                    row.banned
                      ? html`<${Badge} kind="over">${w.banned}<//>`
                      : html`<button aria-label=${`${w.ban}: ${names[i]}`} onClick=${() => ban(row)}>${w.ban}…</button>`
                  }
                </div>
              </td>
              <td class="number">${number(row.misses)}</td>
              <td class="number">${number(row.wrong_codes)}</td>
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}

/** @param {{ hunt: string, file?: Definition, joinable?: boolean, doer: Notifier }} props */
export function Misses({ hunt, file, joinable, doer }) {
  const [banning, setBanning] = useState(false);
  const [order, setOrder] = useState("");
  const [accused, accuse] = useState(/** @type {Row | undefined} */ (undefined));
  const read = async () =>
    order === ""
      ? undefined
      : /** @type {Row[]} */ (
          (await send("GET", `/v1/hunts/${hunt}/players?order=${order}&limit=${ROWS}`)).value.players
        );
  const { value: rows, trouble, again } = usePolled(read, EVERY_MS, [hunt, order]);
  return html`<details class="card folded">
    <summary>${w.misuse}</summary>
    <p>${w.failedClaimsHelp}</p>
    <p class="buttons">
      ${Object.entries(w.listBy).map(
        ([key, label]) =>
          html`<button
            key=${key}
            class=${key === order ? "main" : ""}
            aria-pressed=${key === order}
            onClick=${() => (key === order ? again() : setOrder(key))}
          >
            ${label}
          </button>`,
      )}
    </p>
    <${ErrorMessage} trouble=${trouble} />
    ${rows?.length === 0 && html`<p class="quiet">${w.nobodyFound}</p>`}
    ${rows !== undefined && rows.length > 0 && html`<${Table} ...${{ hunt, rows }} ban=${accuse} />`}
    ${joinable && html`<p class="buttons"><button onClick=${() => setBanning(true)}>${w.banPeriod}…</button></p>`}
    ${banning && html`<${BanPeriod} hunt=${hunt} close=${() => setBanning(false)} doer=${doer} />`}
    ${accused && html`<${Ban} player=${{ ...accused, file }} close=${() => accuse(undefined)} ...${{ hunt, again, doer }} />`}
  </details>`;
}
