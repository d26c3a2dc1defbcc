/** The state that the parts of /play share: the game, what the page is busy with, and what it said last. */
import { huntOfPage } from "./base.js";
import { titleOf } from "./names.js";
import { Game } from "./play-game.js";
import { isAccepted } from "./play-rules.js";
import { count, wordsOf } from "./words.js";

/** @typedef {import("./play-rules.js").Entry} Entry */

/** A worse position may be the reason for a miss: the manual recommends this as the smallest radius. */
const DOUBTFUL_M = 30;
/** A worse position is probably not from GPS. */
export const COARSE_M = 100;
const READING_MS = 5000;

/** @type {typeof import("./words/play-en.js").default} */
export const words = wordsOf("play");
export const hunt = huntOfPage();
export const game = new Game(hunt, draw, tell);

export const view = {
  /** The last message; screen readers read it out. */
  said: { text: "", good: false, at: 0 },
  locating: false,
  /** The browser has given this page a position. */
  located: false,
  /** @type {string | undefined} the text with which the form for a code opens, while it is open */
  codeForm: undefined,
  /** The join code from the link. */
  joinCode: "",
  render: () => {},
};

export function draw() {
  view.render();
}

/**
 * @param {string} text
 * @param {boolean} [good]
 */
export function say(text, good = false) {
  view.said = { text, good, at: Date.now() };
  draw();
}

/**
 * The organiser's title, or else the id in words.
 *
 * @param {string} id
 */
export function titleOfTreasure(id) {
  return game.titleOf(id) ?? titleOf(id);
}

/** @param {number} accuracy in metres */
export function accuracyAdvice(accuracy) {
  const only = words.onlyAccurateTo(count(Math.ceil(accuracy)));
  return accuracy > COARSE_M ? `${only} ${words.precise}` : only;
}

/** @param {import("./play-rules.js").Rejection} rejection */
function describeRejection({ code, field, detail }) {
  if (code === "other_hunt") return words.otherHunt;
  return field?.endsWith(".code") ? words.badCode : words.refused(detail ?? code);
}

/** @param {Entry} entry */
function describeMiss({ action, accuracy = 0, unplaced }) {
  if (unplaced) return words.codeWithoutPlace;
  const miss = action.code === undefined ? words.said.nothing : words.nothingForCode;
  return accuracy > DOUBTFUL_M ? `${miss} ${accuracyAdvice(accuracy)}` : miss;
}

/**
 * How a claim has ended, as a sentence.
 *
 * @param {Entry} entry
 */
export function describe(entry) {
  if (entry.rejection !== undefined) return describeRejection(entry.rejection);
  const { outcome = "", why, treasure = "", points = 0 } = entry.result ?? {};
  if (outcome === "found") return words.saidFound(titleOfTreasure(treasure), points);
  if (outcome === "pending") return words.saidPending(titleOfTreasure(treasure));
  if (outcome === "won") return words.saidWon(titleOfTreasure(treasure));
  if (outcome === "lost") return words.saidLost(titleOfTreasure(treasure));
  if (outcome === "nothing") return describeMiss(entry);
  if (why === "banned") return words.banned;
  return words.said[outcome] ?? outcome;
}

/** @param {Entry} entry */
export function isFind(entry) {
  return isAccepted(entry) && entry.result?.outcome !== "lost";
}

/**
 * Whether the claim has earned nothing, so that the player needs to know why.
 *
 * @param {Entry} entry
 */
export function isMiss(entry) {
  return !isFind(entry) && !["tap", "already"].includes(entry.result?.outcome ?? "");
}

/** @param {Entry} entry */
export function sayResult(entry) {
  say(describe(entry), isFind(entry) || entry.result?.outcome === "tap");
}

/** The late results that were announced last. */
let announced = "";

/** Announces late results. Without a miss among them there is nothing to explain, and the player need not dismiss them. */
function tellLate() {
  const { outbox } = game;
  const late = outbox?.late() ?? [];
  const finds = late.filter(isFind).length;
  const ids = late.map(({ id }) => id).join();
  if (ids !== announced && late.length === 1) sayResult(late[0]);
  else if (ids !== announced) say(words.lateSummary(finds, late.length), finds > 0);
  announced = ids;
  if (!late.some(isMiss) && outbox?.waiting().length === 0 && !document.hidden) outbox.acknowledge(late);
}

/** @type {((news: import("./play-game.js").News) => void)[]} */
const listeners = [];

/** @param {(typeof listeners)[number]} listener gets all news from now on */
export function onNews(listener) {
  listeners.push(listener);
}

/** @param {import("./play-game.js").News} news */
function tell(news) {
  for (const listener of listeners) listener(news);
  if (news.kind === "late") tellLate();
  else if (news.kind === "won") say(words.saidWon(titleOfTreasure(news.treasure)), true);
  else if (news.kind === "lost") say(words.saidLost(titleOfTreasure(news.treasure)));
  else if (news.kind === "reactions") {
    // The poll that brings them often follows a claim, whose result the player must be able to read.
    if (Date.now() - view.said.at > READING_MS) say(words.reactionReceived(news.emoji.join(" ")), true);
  } else if (news.kind === "forgotten") {
    announced = "";
    Object.assign(view, { said: { text: "", good: false, at: 0 }, locating: false, codeForm: undefined });
  }
}
