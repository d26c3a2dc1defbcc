/** The finish of /play, which is loaded on demand: the team's haul, the wait for the result, the medal and the solutions. */
import { TeamEmblem } from "../shared/emblem.js";
import { isFrozen, isLate } from "../shared/hunt-model.js";
import { count, wordsOf } from "../shared/words.js";
import { html, useEffect, useState } from "../vendor/preact.js";
import { Confetti, isStill, vibrate } from "./celebration.js";
import { MainButton, RankingButton, SideButton, sizeOf, View } from "./dock.js";
import { Greeting } from "./lobby.js";
import { loadStyle, parts, timing } from "./on-demand.js";
import { VoucherRows } from "./rows.js";
import { divisionOf, draw, game, isolated, isTeam, look, phase, team, words } from "./session.js";
import { Solutions } from "./solutions.js";
import { tally } from "./treasures.js";

/** @type {typeof import("./words/result-en.js").default} */
const w = wordsOf("result");

const METALS = ["gold", "silver", "bronze"];

/** Rejects if the style sheet or the texts are unavailable. */
export async function start() {
  await loadStyle("play-finale.css");
  if (w.show === undefined) throw new Error("cannot load the result's texts");
}

/** @param {{ rank: number }} props from 1 to 3 */
const Medal = ({ rank }) =>
  html`<svg class="medal ${METALS[rank - 1]}" viewBox="0 0 160 160" aria-hidden="true">
    <path class="ribbon" d="M38 0h34l24 52H62z" />
    <path class="ribbon front" d="M122 0H88L64 52h34z" />
    <circle class="rim" cx="80" cy="98" r="60" />
    <circle class="face" cx="80" cy="98" r="49" />
    <path class="gleam" d="M40 92a41 41 0 0 1 30-34" />
    <text x="80" y="121">${count(rank)}</text>
  </svg>`;

const Rosette = () =>
  html`<svg class="medal rosette" viewBox="0 0 160 160" aria-hidden="true">
    <path class="ribbon" d="M50 100l-16 52 20-7 12 15 18-54zM110 100l16 52-20-7-12 15-18-54z" />
    <circle class="petals" cx="80" cy="66" r="50" pathLength="16" />
    <circle class="face" cx="80" cy="66" r="44" />
    <path class="star" d="M80 38l8.5 18 19.5 2.5-14.3 13.5 3.6 19.5L80 82l-17.3 9.5 3.6-19.5L52 58.5 71.5 56z" />
  </svg>`;

/** Why the result is not shown yet. */
function describeWait() {
  const { info, me } = game;
  if (me.ending?.frozen) return w.bigScreen;
  return info !== undefined && isLate(info, game.now()) ? w.late : w.counting;
}

/** Whether the result may be shown. It redraws the page when that begins. */
function useResultDue() {
  const leftMs = (game.me.ending?.due_ms ?? Infinity) - Date.now();
  useEffect(() => {
    const timer = leftMs > 0 && leftMs < Infinity ? setTimeout(draw, leftMs) : undefined;
    return () => clearTimeout(timer);
  });
  return leftMs <= 0;
}

/** As on the podium, it takes a point to have a rank. Below the listed players, ranks ignore times. */
function ownRank() {
  const { around, page, info } = game;
  return Number(page?.score) > 0 ? (around?.rank ?? (info?.timer ? undefined : page?.rank)) : undefined;
}

const ownEntry = () => game.around?.entries.find(({ player }) => player === game.me.player);

function divisionRank() {
  const { division, division_rank: rank } = ownEntry() ?? {};
  const title = divisionOf(division)?.title;
  return rank && title ? { rank, text: w.rankIn(count(rank), isolated(title)) } : undefined;
}

/** Each division has a podium of its own, so the medal is for the rank there. */
function finalRank() {
  const [overall, division] = [ownRank(), divisionRank()];
  const text = overall && words.rank(count(overall), count(Math.max(overall, game.around?.players ?? 0)));
  const rank = division?.rank ?? overall;
  return { rank, texts: [division?.text, text].filter(Boolean), hasMedal: rank !== undefined && rank <= METALS.length };
}

/** @param {{ fresh: boolean }} props the player has just asked for it */
function Award({ fresh }) {
  const { rank = 0, texts, hasMedal } = finalRank();
  const { solved, all } = tally();
  const [first, ...others] = [!hasMedal && all > 0 && w.solved(solved, all), ...texts].filter(Boolean);
  return html`<div class="figure award ${fresh ? "is-fresh" : ""}">
    <div class="burst">
      ${hasMedal ? html`<${Medal} rank=${rank} />` : html`<${Rosette} />`}
      ${hasMedal && fresh && html`<${Confetti} pieces=${60} />`}
    </div>
    <p class="headline">${first}</p>
    <p>${others.join(" · ")}</p>
  </div>`;
}

/** @param {{ hasRank: boolean }} props */
function Figures({ hasRank }) {
  const [score, { solved, all }] = [Number(game.page?.score ?? 0), tally()];
  // The board is a few seconds behind a finish.
  const isCurrent = hasRank && ownEntry()?.elapsed_ms === game.page?.timer?.elapsed_ms && !timing()?.awaitsFinish();
  const [rank, division] = isCurrent ? [ownRank(), divisionRank()] : [];
  const figure = (/** @type {string} */ value, /** @type {string} */ label, kind = "") =>
    html`<p class=${kind}><strong class="number">${value}</strong> <small>${label}</small></p>`;
  return html`<div class="figures">
      ${timing()?.timeFigure()}${figure(count(score), words.points(score), "score")}
      ${all > 0 && figure(`${count(solved)}/${count(all)}`, w.stationsSolved)}
      ${rank && figure(count(rank), w.rankSoFar)}
    </div>
    ${division && html`<p class="ask">${division.text}</p>`}${timing()?.scoreDetails()}`;
}

/** @param {{ action: unknown, status: string, isQuiet?: boolean, children: unknown }} props `isQuiet`: `status` is only read out */
function Frame({ action, status, isQuiet, children }) {
  const { name } = team();
  const title = name === undefined ? w.wellPlayed : w.wellPlayedBy(isolated(name));
  return html`<div class="crest"><${TeamEmblem} ...${team()} /></div>
    <${View} kind="hello finish" action=${action}>
      <h2 class=${sizeOf(title)} tabindex="-1">${title}</h2>
      <ul class="rows">
        <${VoucherRows} />
      </ul>
      ${children}
      <p class=${isQuiet ? "unseen" : "wait"} aria-live="polite">${status}</p>
      ${timing()?.nextVisitor()}<${Greeting} text=${look().farewell} />
    <//>`;
}

/** After the end, the rank is kept for the moment when the player asks for it. */
function Ending() {
  const { info, page, me } = game;
  const [fresh, setFresh] = useState(false);
  const [hasSolutions, showSolutions] = useState(false);
  const isDue = useResultDue();
  const show = () => {
    game.identity.update({ ending: { ...me.ending, shown: true } });
    setFresh(!isStill());
    vibrate();
    draw();
  };
  if (!isDue || !me.ending?.shown) {
    const action = html`<${MainButton} label=${isTeam() ? w.showTeam : w.show} busy=${!isDue} onClick=${show} />`;
    return html`<${Frame} action=${action} status=${isDue ? w.ready : describeWait()}
      ><${Figures} hasRank=${false} />${parts.photos.module?.album()}<//
    >`;
  }
  const isReleased = info?.instance !== undefined && info.display?.solutions === info.instance;
  if (isReleased && hasSolutions) {
    const side = html`<${SideButton} icon="cross" label=${words.close} onClick=${() => showSolutions(false)} />`;
    return html`<${View} key="solutions" kind="review" side=${side} action=${html`<${RankingButton} />`}
      ><${Solutions}
    /><//>`;
  }
  const [score, { texts }] = [Number(page?.score ?? 0), finalRank()];
  const result = [texts.length > 0 && words.finalRank(texts.join(". ")), `${count(score)} ${words.points(score)}`]
    .filter(Boolean)
    .join(". ");
  return html`<${Frame} action=${html`<${RankingButton} />`} status=${result} isQuiet>
    <${Award} fresh=${fresh} /><${Figures} hasRank=${false} />
    ${isReleased && html`<button onClick=${() => showSolutions(true)}>${w.solutions}</button>`}
  <//>`;
}

export const timeIsUp = () => phase() !== "over" && game.page?.timer?.cut_off && w.timeIsUp;

export function Finish() {
  const { info } = game;
  if (phase() === "over") return html`<${Ending} />`;
  const hasEnd = info?.closes_at_ms !== undefined || isTeam();
  return html`<${Frame} action=${html`<${RankingButton} />`} status=${hasEnd ? w.comesAtEnd : ""}>
    <${Figures} hasRank=${info !== undefined && !isFrozen(info, game.now())} />${parts.photos.module?.album()}
  <//>`;
}
