/** The dry run's errors and notes in the page's language, and in the words of the forms. */
import { count, wordsOf } from "../../shared/words.js";

/**
 * @typedef {object} Fault
 * @property {string} detail The server's English.
 * @property {string} [field] Such as "treasures[3].radius".
 * @property {number} [line]
 * @property {boolean} [translated] The page has found it, and `detail` is in its language.
 * @property {boolean} [note] It does not prevent publishing.
 */

/** @type {typeof import("./words/faults-en.js").default} */
export const f = wordsOf("faults");

/**
 * Every message that the forms can provoke, matched against "field: detail". The first match counts.
 *
 * @type {Record<keyof typeof f.said, RegExp>}
 */
const PATTERNS = {
  needsPlace: /\.at: is missing$/,
  needsCorners: /^map\.bounds: (is missing|must be two positions)/,
  missing: /: (is missing|must not be empty)$/,
  noStations: /must contain at least one treasure/,
  noAnswers: /must contain at least one answer/,
  minutes: /^late_ms: must be (?:a whole number )?from/,
  duration: /_ms: must be (?:a whole number )?from/,
  players: /^join\.max: must be a whole number/,
  degrees: /must be (?:degrees )?from -(90|180) to \d+(?:,| degrees)/,
  whole: /must be (?:a whole number )?from (-?\d+) to (\d+)/,
  tooLong: /: has \d+ bytes; at most (\d+)/,
  tooMany: /(\d+) items; at most (\d+)/,
  tooLarge: /^treasures: (must take at most|their titles)/,
  tooManyEver: /over all its versions; at most (\d+)/,
  invisible: /must not contain control characters|: contains .*: retype it|must be UTF-8/,
  id: /must be 1 to (\d+) of a-z/,
  otherHunt: /^hunt: (?:is \S+, but the URL names|does not match the existing hunt) (\S+)/,
  plane: /^plane: cannot change/,
  code: /code: must (be 1 to 24|have)/,
  sameCode: /code: is the same as/,
  sameId: /id: is the same as|a group cannot have a treasure's id/,
  emptyAnswer: /has only spaces or punctuation/,
  answersAndCode: /cannot be combined with `code`/,
  withoutPlace: /needs a position|not allowed for a treasure without `at`/,
  area: /must contain the treasure's place/,
  time: /must be a time such as|must be in the years/,
  endsEarly: /must be after (opens_at|from)/,
  needsEnd: /needs `closes_at`/,
  colour: /must be #rrggbb, such/,
  corners: /the first needs the lower/,
  flatTiles: /needs `plane: geo`/,
  floor: /must not be above points/,
  staysLimited: /must stay limited/,
  staysUnlimited: /must stay unlimited/,
  cycle: /creates a cycle|refers to the treasure itself/,
  unknownStation: /no treasure has the id|names no treasure or group|names none of/,
  twice: /is (listed|required) twice/,
  onRoute: /a station cannot have `requires`/,
  shortRoute: /must list at least (\d+) stations/,
  last: /`last` must be a treasure outside/,
  starts: /`starts` needs/,
  groupSize: /a group must have (\d+) to (\d+)/,
  member: /`one_of` member/,
  quota: /^join(?:\.max)?: .*at most (\d+)/,
  swapped: /(at|area): .*swapped/,
  far: /is far from the other places/,
  shortCode: /is short enough to be guessed/,
  shortJoinCode: /^join\.code: can be guessed.* use (\d+)/,
  noMaximum: /^join\.max: is missing, so/,
  noRate: /^rate: is missing, so/,
  ratePerPlayer: /^rate: applies to each player/,
  serverTiming: /^timing: is `server`, so finds made offline arrive only as fast as `rate`/,
  playerTiming: /^timing: is `player`, so/,
  shortTtl: /^claim_ttl_ms: is short/,
  teamSpeed: /^max_speed: applies to all/,
  tellingId: /`(.*)` may give the place away/,
  tellsAnswer: /is visible to players, and is the answer/,
  punctuation: /is compared without punctuation/,
  guessedPrize: /goes to the first correct answers/,
  centredArea: /has its centre within/,
  emptyPlan: /contains none of the places/,
  offPlan: /is outside `map\.bounds`/,
  unreachable: /cannot be found on \/play/,
  noPicture: /is not uploaded/,
  joinRemoved: /^join: is removed/,
  reopens: /^join\.closed: is no longer set/,
  reopensResult: /^closes_at: reopens the ended hunt/,
  displaces: /changes which stations are open/,
  regroups: /extends the group|leaves its `one_of` group/,
};

const KINDS = /** @type {(keyof typeof PATTERNS)[]} */ (Object.keys(PATTERNS));

const lineOf = (/** @type {Fault} */ { field = "", detail }) => `${field}: ${detail}`;

/** The key of a fault's translation, if it has one. */
export const kindOf = (/** @type {Fault} */ fault) =>
  fault.translated ? undefined : KINDS.find((kind) => PATTERNS[kind].test(lineOf(fault)));

/** A sentence to show at the fault's field. Without a translation, it is the server's text. */
export function explain(/** @type {Fault} */ fault) {
  const kind = kindOf(fault);
  if (!kind) return fault.detail;
  const parts = PATTERNS[kind].exec(lineOf(fault)) ?? [];
  return f.said[kind].replace(/{(\d)}/g, (_, at) => (/^-?\d+$/.test(parts[at]) ? count(Number(parts[at])) : parts[at]));
}
