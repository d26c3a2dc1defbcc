/** The treasures on /play: those to find, as cards, and those that were found. */
import { Picture } from "../shared/picture.js";
import { claim, distanceTo } from "./actions.js";
import { Help, isSkipping, PaidTips, Tips } from "./help.js";
import { useReadyOffline } from "./install.js";
import { usePosition } from "./place.js";
import { distance } from "../shared/position.js";
import { AnswerForm, cardId, isCounted, Link, showCard, wasWrong } from "./question.js";
import { isUnsolved } from "./rules.js";
import { isScanned, needsScan, ScanForm } from "./scan.js";
import {
  accuracyAdvice,
  authored,
  COARSE_M,
  draw,
  game,
  hunt,
  textOf,
  titleOfTreasure,
  view,
  wording,
  words,
} from "./session.js";
import { Mark, Verdict } from "./verdict.js";
import { phaseOf } from "../shared/hunt-model.js";
import { html, useRef } from "../vendor/preact.js";
import { count } from "../shared/words.js";

/** @typedef {import("./game.js").Open} Open */
/** @typedef {import("../shared/position.js").Fix} Fix */

/** The page lists a sold-out treasure as open. */
export function findable() {
  return (game.page?.open ?? []).filter((open) => open.supply_left !== 0);
}

/** How many prizes have gone to others. */
export function missedPrizes() {
  if (game.page === undefined) return 0;
  const { open, lost } = game.page;
  return new Set([...lost, ...open.filter((one) => one.supply_left === 0).map(({ id }) => id)]).size;
}

/** Whether the player has nothing left to find or to wait for. */
export const isComplete = () => game.page?.remaining === 0 && game.page.pending.length === 0;

/**
 * The last saved claim that is meant to close the treasure.
 *
 * @param {Open} open
 */
export function savedFor(open) {
  const isFor = (/** @type {import("./rules.js").Entry} */ { action }) =>
    action.treasure
      ? action.treasure === open.id && !action.tip
      : !action.code && distanceTo(action, open) <= Number(open.radius);
  return game.outbox?.saved().filter(isFor).at(-1);
}

/**
 * An id often names the place ("old-mill"), so it stands in for a missing title only if the place is shown anyway.
 *
 * @param {Open} open
 */
function Texts(open) {
  const { id, title, hint, radius } = open;
  const display = needsScan(open) ? undefined : open.display;
  const question = textOf(display?.question);
  const bare = title === undefined && hint === undefined && question === undefined;
  const instead = radius !== undefined ? titleOfTreasure(id) : open.by_code ? words.noHintCode : words.noHint;
  return html`${title !== undefined && html`<h3 ...${authored()}>${title}</h3>`}
    ${bare && html`<p class="hint">${instead}</p>`}
    ${hint !== undefined && html`<p class="hint" ...${authored()}>${hint}</p>`}
    <${Picture}
      hunt=${hunt}
      file=${display?.picture}
      alt=${textOf(display?.alt) ?? words.picture}
      labels=${{ enlarge: words.enlarge, close: words.close }}
    />
    ${question !== undefined && html`<p class="question" id="question-${id}" ...${authored()}>${question}</p>`}
    <${Link} url=${display?.link} label=${words.openLink} />`;
}

/** @param {{ open: Open }} props A card as one line: it is saved, or its turn on the route has not come. */
function Folded({ open }) {
  const saved = savedFor(open);
  const onClick = () => {
    view.unfolded.add(open.id);
    draw();
    showCard(open.id);
  };
  const name = open.title ?? open.hint ?? (needsScan(open) ? undefined : textOf(open.display?.question));
  return html`<li id=${cardId(open.id)} class="treasure card is-folded ${saved ? "is-saved" : ""}" tabindex="-1">
    <h3>
      <button aria-expanded="false" onClick=${onClick}>
        ${saved ? html`<${Mark} kind="undecided" />` : html`<span class="step number">${count(open.step ?? 0)}</span>`}
        <span class="what" ...${authored()}>${name ?? words.noHint}</span>
        ${saved && html` <span class="quiet">${words.saved}</span>`}
      </button>
    </h3>
  </li>`;
}

/** @param {{ open: Open, fix?: Fix }} props */
function Treasure({ open, fix }) {
  const { id, x, y, lat, lon, points } = open;
  const metres = lat !== undefined && lon !== undefined && fix !== undefined && distance(fix, { lat, lon });
  const locked = open.reactions_missing !== undefined;
  const facts = [
    open.supply_left !== undefined && words.left(count(open.supply_left)),
    locked && words.emojiMissing(open.reactions_missing ?? 0),
    metres !== false && words.away(count(Math.round(metres))),
  ].filter(Boolean);
  const kind = open.photo ? "photo" : open.by_answer ? "answer" : open.by_code ? "code" : "place";
  const question = textOf(open.display?.question) && `question-${id}`;
  const [isHidden, saved] = [needsScan(open), savedFor(open)];
  const Form = open.photo ? view.photos?.PhotoForm : open.by_answer && AnswerForm;
  const state = saved ? "is-saved" : wasWrong(open) ? "wrong" : "";
  return html`<li id=${cardId(id)} class="treasure card ${state}" tabindex="-1">
    <p class="kind">
      <span>${game.info?.preloaded && open.step && `${count(open.step)} · `}${words.kinds[kind]}</span>
      ${saved && html`<span class="saved"><${Mark} kind="undecided" />${words.saved}</span>`}
      <span class="worth number">${count(points)} ${words.points(points)}</span>
    </p>
    <${Texts} ...${open} />
    ${facts.length > 0 && html`<p class="quiet">${facts.join(" · ")}</p>`}
    ${!isHidden && html`<${Tips} open=${open} />`}
    ${Form && !locked && !isSkipping(open) && html`<${isHidden ? ScanForm : Form} open=${open} describedBy=${question} />`}
    ${
      kind === "place" &&
      x !== undefined &&
      y !== undefined &&
      html`<button aria-label="${words.claim}: ${titleOfTreasure(id)}" onClick=${() => claim({ action: { x, y } })}>
        ${words.claim}
      </button>`
    }
    ${!locked && !(open.photo && saved && !saved.action.skip) && html`<${Help} open=${isHidden ? { ...open, tips: undefined } : open} />`}
  </li>`;
}

/** @param {Fix} fix */
function describeAccuracy({ accuracy }) {
  return accuracy > COARSE_M ? accuracyAdvice(accuracy) : words.accurateTo(count(Math.ceil(accuracy)));
}

function whyNothing() {
  const phase = game.info && phaseOf(game.info, game.now());
  if (phase === "early") return words.notYetOpen;
  if (phase === "paused") return words.notDuringPause;
  return game.page === undefined ? words.loading : words.nothingOpen;
}

/** @param {{ open: Open[], fix?: Fix }} props */
function Cards({ open, fix }) {
  const sorted = open.filter(({ id }) => !view.verdicts.has(id)).sort((a, b) => (a.step ?? 0) - (b.step ?? 0));
  const current = sorted.find((one) => one.step && !savedFor(one));
  const isFolded = (/** @type {Open} */ one) => {
    if (view.unfolded.has(one.id)) return false;
    const saved = savedFor(one);
    // The card of a photo shows how its upload goes.
    if (saved?.action.treasure) return !one.photo || saved.action.skip;
    const isBegun = !saved && (view.drafts.has(one.id) || wasWrong(one) || isScanned(one));
    return game.info?.preloaded && one.step && one !== current && !isBegun;
  };
  const cards = sorted.map((one) => ({
    id: one.id,
    card: html`<${isFolded(one) ? Folded : Treasure} key=${one.id} open=${one} fix=${fix} />`,
  }));
  // A verdict takes the place of its question.
  const drawn = useRef(/** @type {string[]} */ ([]));
  const placeOf = (/** @type {string} */ id) => Math.max(0, drawn.current.indexOf(id));
  for (const [id, entry] of [...view.verdicts].sort(([a], [b]) => placeOf(a) - placeOf(b)))
    cards.splice(placeOf(id), 0, { id, card: html`<${Verdict} key=${id} id=${id} entry=${entry} />` });
  drawn.current = cards.map(({ id }) => id);
  return html`<ul class="cards">
    ${cards.map(({ card }) => card)}
  </ul>`;
}

export function Treasures() {
  const open = findable();
  const isReady = useReadyOffline(open);
  const soldOut = (game.page?.open.length ?? 0) - open.length;
  const { fix, ask } = usePosition(open.some(({ lat }) => lat !== undefined));
  const later = (game.page?.remaining ?? 0) - open.length;
  const watched = open.some((one) => one.by_answer && (game.info?.keep_answers || isCounted(one)));
  return html`<section>
    <h2 tabindex="-1">${words.open}</h2>
    ${open.length + view.verdicts.size === 0 && html`<p class="quiet">${whyNothing()}</p>`}
    ${game.info?.preloaded && open.length > 0 && html`<p class="quiet ${isReady ? "is-ready" : ""}" aria-live="polite">${isReady ? words.readyOffline : words.preparing}</p>`}
    ${!game.online && !game.info?.preloaded && (game.outbox?.waiting().length ?? 0) > 0 && html`<p class="quiet">${words.listIsOld}</p>`}
    ${watched && html`<p class="quiet">${words.answersSeen}</p>`}
    ${fix !== undefined && html`<p class="quiet">${describeAccuracy(fix)}</p>`}
    ${ask !== undefined && html`<button class="plain" onClick=${ask}>${words.showDistances}</button>`}
    <${Cards} open=${open} fix=${fix} />
    ${later > 0 && open.length > 0 && html`<p class="later quiet">${words.later(later)}</p>`}
    ${soldOut > 0 && html`<p class="quiet">${words.soldOut(soldOut)}</p>`}
  </section>`;
}

async function saveProof() {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([await game.proofToSave()], { type: "text/plain" }));
  link.download = `${hunt}-proof.txt`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000); // some browsers ask first whether to save it
}

/** @param {{ id: string, kind: "pending" | "won" | "found" | "lost" }} props */
function Find({ id, kind }) {
  const [how, after] = [game.about("how", id), game.about("after", id)];
  return html`<li class=${isUnsolved(how) ? how : kind}>
    <span class="what" ...${authored()}>${titleOfTreasure(id)}</span>
    <span class="quiet">${how ? words.how[how] : words[kind]}</span>
    ${after !== undefined && html`<p class="after" ...${authored()}>${after}</p>`}
    <${PaidTips} id=${id} />
  </li>`;
}

export function Finds() {
  const page = game.page;
  if (page === undefined) return null;
  const finds = /** @type {const} */ (["pending", "won", "found", "lost"]).flatMap((kind) =>
    page[kind].map((id) => ({ id, kind })),
  );
  return html`<section>
    <h2>${wording().finds}</h2>
    ${finds.length === 0 && html`<p class="quiet">${words.noFinds}</p>`}
    <ul class="rows card collected">
      ${finds.map(({ id, kind }) => html`<${Find} key=${id + kind} id=${id} kind=${kind} />`)}
    </ul>
    ${game.proof?.any && html`<button class="plain" onClick=${saveProof}>${words.saveProof}</button>`}
  </section>`;
}
