/** The player's actions on /play: claims by position, code or answer, requests for help, and reactions. */
import { storageName } from "../shared/base.js";
import { sleep } from "../shared/cluster.js";
import { phaseOf } from "../shared/hunt-model.js";
import { placeOnMap } from "./map.js";
import { distance, locate } from "../shared/position.js";
import { isByPlace } from "./itinerary.js";
import { countMoves, currentStation, go, goNext, isAt } from "./navigation.js";
import { timing } from "./on-demand.js";
import { distanceTo, isFinished, savedFor } from "./treasures.js";
import { isAccepted, isWaiting } from "./rules.js";
import {
  accuracyAdvice,
  describe,
  draw,
  game,
  hasClosed,
  hunt,
  isMiss,
  onNews,
  say,
  sayBriefly,
  sayResult,
  titleOfTreasure,
  view,
  words,
} from "./session.js";
import { count } from "../shared/words.js";

/** @typedef {import("./outbox.js").Reply} Reply */
/** @typedef {Omit<import("./rules.js").Draft, "action">} Context */
/** @typedef {import("../shared/position.js").Fix} Fix */

/** A worse position would find a treasure by luck only, unless its radius is as large. */
const USELESS_M = 500;
/** For the result of a code alone, before the page fetches a position in case it needs one. */
const CODE_ALONE_MS = 1500;
/** How long the main button waits for a result. On a slow network the player can then go on. */
const BUSY_MS = 2000;
const CODE_KEY = storageName(`cairn-play-${hunt}-code`);
const FINISH_KEY = `${CODE_KEY} finish`;

/**
 * A code that is not in the queue yet: it came before the player joined, or waits for its place. It survives a reload
 * of this tab.
 */
let codeAtHand = "";
/** That code is from the finish's card, and the player has not been asked about it. */
let isFinishAtHand = false;
try {
  codeAtHand = sessionStorage.getItem(CODE_KEY) ?? "";
  isFinishAtHand = sessionStorage.getItem(FINISH_KEY) !== null;
} catch {
  // Storage is blocked.
}

/** @type {Promise<unknown> | undefined} the position or the tap for which that code waits */
let placing;

export function heldCode() {
  return codeAtHand;
}

/** @param {string} code */
function holdCode(code, isFinish = false) {
  [codeAtHand, isFinishAtHand] = [code, isFinish];
  try {
    if (isFinish) sessionStorage.setItem(FINISH_KEY, "1");
    else sessionStorage.removeItem(FINISH_KEY);
    if (code === "") sessionStorage.removeItem(CODE_KEY);
    else sessionStorage.setItem(CODE_KEY, code);
  } catch {
    // It then lasts only while the page is open.
  }
}

function releaseCode() {
  placing = undefined;
  holdCode("");
}

/**
 * Holds a code until its place is known. A later code takes over.
 *
 * @template T
 * @param {string} code
 * @param {Promise<T>} place
 */
async function holdCodeUntil(code, place) {
  placing = place;
  holdCode(code);
  const known = await place;
  if (placing === place) releaseCode();
  return known;
}

// The next player must not send this one's code.
onNews(({ kind }) => kind === "forgotten" && placing !== undefined && releaseCode());

/**
 * Never rejects.
 *
 * @returns {Promise<{ fix: Fix, trouble?: undefined } | { fix?: undefined, trouble: string }>}
 */
async function usablePosition() {
  try {
    const fix = await locate(() => {});
    view.located = true;
    const radii = (game.page?.open ?? []).map(({ radius = 0 }) => radius);
    return fix.accuracy <= Math.max(USELESS_M, ...radii) ? { fix } : { trouble: accuracyAdvice(fix.accuracy) };
  } catch (why) {
    return { trouble: words.noPosition[/** @type {import("../shared/position.js").Failure} */ (why)] };
  }
}

/** @param {string} label of the main button, until the next message */
function showBusy(label) {
  say(label, true, true);
  view.busy = label;
  draw();
}

/** The same as usablePosition(), while the player watches. */
async function findPosition() {
  view.locating = true;
  showBusy(words.locating);
  const position = await usablePosition();
  view.locating = false;
  return position;
}

/** The value of countMoves() when the last action was queued. */
let movesAtAction = 0;

/**
 * Changes the view after the first news of an action, unless the player has gone elsewhere meanwhile.
 *
 * @param {Reply} reply
 */
function followReply(reply) {
  if (movesAtAction !== countMoves()) return;
  if ("obstacle" in reply) {
    const [current, mayLast] = [currentStation(), ["offline", "busy", "unavailable"].includes(reply.obstacle)];
    if (isAt("code") || (isAt("station") && mayLast && current && savedFor(current))) goNext();
    return;
  }
  const { action, unplaced, rejection, result: { outcome, how, treasure: id } = {} } = reply.entry;
  const mayRetype = (unplaced && outcome === "nothing") || rejection?.field?.endsWith(".code");
  if (how === "skipped" || isFinished()) goNext();
  else if (id !== undefined && isAccepted(reply.entry)) go({ name: "station", id }, isAt("station", "code"));
  else if (mayRetype && !isAt("code")) go({ name: "code", text: action.code });
}

/**
 * @param {Reply} reply
 * @param {string} [trouble] why a claim may fail: a code has no position, or the position is far away
 */
function sayReply(reply, trouble) {
  const { outbox } = game;
  followReply(reply);
  if ("obstacle" in reply) {
    const isSafe = !outbox?.isVolatile();
    const kept = isSafe ? words.kept[reply.obstacle] : words.keptInMemory;
    const isPlain = isSafe && trouble === undefined;
    // The notice of a lost signal says the same.
    if (outbox !== undefined) sayBriefly(trouble ? `${kept} ${trouble}` : kept, isPlain, isPlain && !game.online);
    return;
  }
  const { entry } = reply;
  if (entry.unplaced && entry.result?.outcome === "nothing" && trouble) say(`${describe(entry)} ${trouble}`);
  else sayResult(entry);
  if (!document.hidden) outbox?.acknowledge([entry]);
}

const isEarly = () => game.info?.timer !== undefined && phaseOf(game.info, game.now()) === "early";

/**
 * @param {import("./rules.js").Draft} draft
 * @returns {Promise<number | undefined>} the entry's id; undefined if the player was told why it was not queued
 */
async function submit(draft) {
  if (hasClosed()) return void say(words.closedNow);
  // A start that was queued in the lobby would be timed too early. A new tab may not know that the hunt has begun.
  if (isEarly() && game.online) await game.lookAtHunt().catch(() => {});
  if (isEarly()) return void say(words.scanAgain);
  movesAtAction = countMoves();
  showBusy(words.sending);
  const { said } = view;
  setTimeout(() => view.said === said && say(words.sending, true), BUSY_MS);
  const id = await game.submit(draft);
  if (id === undefined && game.isIn()) say(words.queueFull);
  return id;
}

/**
 * @param {import("./rules.js").Draft} draft
 * @param {string} [trouble] as for sayReply()
 */
export async function claim(draft, trouble) {
  if (timing()?.asksFirst(draft)) return;
  const id = await submit(draft);
  if (id !== undefined) sayReply(await game.follow(id), trouble);
}

/**
 * A warning for a claim that has to wait, if it is outside every place that the player may be looking for.
 *
 * @param {Fix} fix
 */
function describeDistance(fix) {
  const gaps = (game.page?.open ?? [])
    .filter(isByPlace)
    .map((open) => ({ open, metres: distanceTo(fix, open) }))
    .sort((a, b) => a.metres - b.metres);
  if (gaps.length === 0 || !gaps.every(({ open, metres }) => metres > Number(open.radius))) return undefined;
  return words.stillAway(count(Math.round(gaps[0].metres)), titleOfTreasure(gaps[0].open.id));
}

/** @param {Api.OpenTreasure} [open] Whether a claim is for a shown place follows from its position. */
const stationIfHidden = (open) => (open?.radius === undefined ? open?.id : undefined);

/** @param {Api.OpenTreasure} [open] the station in view. The claim finds any open place. */
export async function claimHere(open) {
  const { fix, trouble } = await findPosition();
  if (fix === undefined) return say(trouble);
  const { lat, lon, accuracy } = fix;
  await claim({ action: { lat, lon }, accuracy, station: stationIfHidden(open) }, describeDistance(fix));
}

/** @param {Api.OpenTreasure} [open] the station in view. Without a marker on the plan, the claim is for its pin. */
export async function searchHere(open) {
  const { x, y } = view.marker ?? open ?? {};
  if (x === undefined) return sayBriefly(words.tapFirst, true);
  view.marker = undefined;
  await claim({ action: { x, y }, station: stationIfHidden(open) });
}

/**
 * @param {string} code
 * @param {Context} context
 */
async function claimCodeWithPosition(code, context) {
  const { fix, trouble } = await holdCodeUntil(code, findPosition());
  if (fix === undefined) await claim({ action: { code }, unplaced: true, ...context }, trouble);
  else await claim({ action: { code, lat: fix.lat, lon: fix.lon }, accuracy: fix.accuracy, ...context });
}

/** @param {Reply} reply to a code without a position */
function mayNeedPosition(reply) {
  return "obstacle" in reply || (reply.entry.unplaced && reply.entry.result?.outcome === "nothing");
}

/**
 * For a code that may or may not need a position: it is sent alone at once, and with a position if that finds nothing.
 *
 * @param {string} code
 * @param {Context} context
 */
async function claimCodeAloneFirst(code, context) {
  const { outbox } = game;
  const id = await submit({ action: { code }, unplaced: true, ...context });
  if (id === undefined || outbox === undefined) return;
  const first = game.follow(id);
  const prompt = await Promise.race([first, sleep(CODE_ALONE_MS)]);
  if (prompt !== undefined && !mayNeedPosition(prompt)) return sayReply(prompt);
  const placed = usablePosition().then(async ({ fix, trouble }) => {
    if (fix !== undefined) await outbox.queue.addPlace(id, { lat: fix.lat, lon: fix.lon }, fix.accuracy);
    return trouble;
  });
  const reply = await first;
  if (!mayNeedPosition(reply)) return sayReply(reply);
  if ("entry" in reply) {
    showBusy(words.locating);
    const trouble = await placed;
    return sayReply(trouble === undefined ? await game.follow(id) : reply, trouble);
  }
  followReply(reply);
  say(words.addingPosition, true);
  const trouble = await placed;
  if (view.said.text === words.addingPosition) sayReply(reply, trouble);
  game.deliver();
}

/** On a flat hunt, only the player's list tells whether a code needs a place. */
function knowsEnoughForCode() {
  const { info, page } = game;
  return info !== undefined && (page !== undefined || info.plane !== "flat" || !info.placed_codes);
}

/**
 * @param {string} code
 * @param {Api.OpenTreasure} [open] the station at which it was typed
 * @param {Context} [known] if its link has said that it is the finish's
 */
export async function claimCode(code, open, known) {
  if (!game.isIn() || !knowsEnoughForCode()) {
    holdCode(code);
    return draw();
  }
  holdCode("");
  const coded = (game.page?.open ?? []).filter((one) => one.by_code);
  // On a route and before the start, a scanned card is most likely the current station's.
  const likely =
    open ?? coded.find(({ id, step, timer }) => (step || timer === "start") && id === currentStation()?.id);
  const context = known ?? { station: likely?.id, finish: open?.timer === "finish" || undefined };
  if (game.info?.plane !== "geo") {
    const place = await holdCodeUntil(code, placeOnMap(open ? [open] : coded));
    return claim({ action: { code, ...place }, ...context });
  }
  if (game.info.placed_codes === false) return claim({ action: { code }, ...context });
  // The list may be out of date, so it decides only the order of the attempts.
  const allPlaced = coded.length > 0 && !coded.some((one) => one.placeless);
  return (allPlaced ? claimCodeWithPosition : claimCodeAloneFirst)(code, context);
}

/**
 * @param {string} code of a scanned card
 * @param {number} [made_ms] the time of the scan, if it is the finish's card
 * @param {number} [left] as in a Finish
 */
export async function claimCard(code, made_ms, left) {
  if (!made_ms || (game.info && !game.info.timer)) return claimCode(code);
  if (!game.info || !game.mayPlay()) {
    holdCode(code, true);
    return draw();
  }
  holdCode("");
  if (isEarly()) {
    if (game.online) await game.lookAtHunt().catch(() => {});
    if (isEarly()) return say(words.scanAgain);
    // Leaving the lobby resets the view, so that must come before the question.
    draw();
  }
  go({ name: "code", text: code, finish: { action: { code }, made_ms, left } }, isAt("code"));
}

/**
 * The place to send with an answer or a photo. One at the wrong place is a miss, so none is sent from far away.
 *
 * @param {Api.OpenTreasure} open
 * @returns {Promise<{ place?: import("./rules.js").Place, accuracy?: number, trouble?: string, metres?: number }>}
 */
export async function placeOfAnswer(open) {
  const { lat, lon, radius = 0 } = open;
  if (open.placeless) return {};
  if (game.info?.plane === "flat") return { place: await placeOnMap([open]) };
  const { fix, trouble } = await findPosition();
  if (fix === undefined) return { trouble };
  const metres = lat === undefined || lon === undefined ? 0 : distance(fix, { lat, lon });
  if (metres > radius + fix.accuracy) return { trouble: words.tooFar(count(Math.round(metres))), metres };
  return { place: { lat: fix.lat, lon: fix.lon }, accuracy: fix.accuracy };
}

/** Why an answer has to wait. */
export function describeKeptAnswer() {
  if (game.outbox?.isVolatile()) return words.keptInMemory;
  const obstacle = game.online ? game.outbox?.entries.find(isWaiting)?.hold?.why : "offline";
  return words.answerKept[obstacle ?? ""] ?? words.answerKept.other;
}

/**
 * The question's own form reports a miss, beside the answer.
 *
 * @param {Api.OpenTreasure} open
 * @param {string} answer
 * @returns {Promise<string>} why it was not queued, or ""
 */
export async function claimAnswer(open, answer) {
  const { place, accuracy, trouble } = await placeOfAnswer(open);
  say("");
  if (trouble !== undefined) return trouble;
  if (hasClosed()) return words.closedNow;
  const action = { treasure: open.id, answer, ...place };
  // Each copy would use up one of the hunt's attempts.
  const { outbox } = game;
  const same = outbox?.waiting().find((one) => JSON.stringify(one.action) === JSON.stringify(action));
  movesAtAction = countMoves();
  const id = same?.id ?? (await game.submit({ action, accuracy }));
  if (id === undefined) return words.queueFull;
  const reply = await game.follow(id);
  if ("obstacle" in reply) {
    followReply(reply);
    const isSafe = !outbox?.isVolatile();
    sayBriefly(describeKeptAnswer(), isSafe, isSafe && (!game.online || movesAtAction === countMoves()));
  } else if (isMiss(reply.entry) && !isAccepted(reply.entry) && movesAtAction === countMoves())
    await outbox?.acknowledge([reply.entry]);
  else sayReply(reply);
  return "";
}

/** Claims a code that came before its player did. */
export function claimHeldCode() {
  if (codeAtHand === "" || placing !== undefined || !game.mayPlay() || !knowsEnoughForCode()) return;
  // Nobody knows how far the team had got at the scan, so a finish needs a tap, and gets its time.
  if (isFinishAtHand) claimCard(codeAtHand, Date.now(), Infinity);
  else claimCode(codeAtHand);
}

/**
 * @param {string} to a player's id
 * @param {string} name
 * @param {string} emoji
 */
export async function react(to, name, emoji) {
  const id = await submit({ action: { to, emoji } });
  if (id === undefined) return;
  const reply = await game.follow(id);
  if ("obstacle" in reply) return sayReply(reply);
  const outcome = reply.entry.result?.outcome;
  if (outcome === "reacted") say(words.reactionSent(emoji, name), true);
  else say(outcome === "rate_limited" ? words.said.rate_limited : words.reactionFailed);
  await game.outbox?.acknowledge([reply.entry]);
}
