/**
 * The state machine of a phone's queue of actions. It does no I/O: time and randomness are arguments.
 *
 * One action is in flight at a time, the oldest first, because a claim may depend on the one before it. An action gets
 * its `seq` just before its first send, and is resent unchanged until a response arrives, so it counts at most once.
 * The `seq` advances by a random step, so that phones that share a token rarely choose the same one. An action leaves
 * the queue only with a result or a rejection, and stays `untold` until the player has seen that.
 */

/** @typedef {Api.DisplayPoint} Place */
/** @typedef {{ treasure?: string, answer?: string, tip?: number, skip?: true, photo?: string }} Request `treasure` and one other */
/** @typedef {Place & Request & { code?: string }} Claim with `code`, or a request, or neither */
/** @typedef {Claim & { to?: string, emoji?: string }} Action a claim, or a reaction if it has `to` */
/** @typedef {Partial<Omit<Api.Result, "outcome">> & { outcome: Api.Outcome | "" }} Result */
/** @typedef {{ code: string, field?: string, detail?: string }} Rejection */

/**
 * @typedef {object} Draft
 * @property {Action} action
 * @property {string} [instance] of the hunt in which the player made it
 * @property {string} [run] of the token that the phone had then, which it knows even without an `instance`
 * @property {string} [title] of its treasure, which the player's page omits after the end
 * @property {string} [station] at which the player gave a code or a place, which does not name it
 * @property {number} [accuracy] of the position, in metres
 * @property {number} [ahead_ms] how far the cluster's clock was ahead of the phone's, if that was known
 * @property {number} [offset_ms] the same, if `time_ms` is corrected by it
 * @property {number} [made_ms] by the phone's clock, if that was before it was queued
 * @property {true} [finish] it is meant to stop the player's timer
 * @property {true} [unplaced] a code that may need a position, which the phone has not supplied
 * @property {number} [photo_id] of the photo that it claims
 */

/**
 * @typedef {object} Progress
 * @property {number} id
 * @property {number} made_ms
 * @property {number} time_ms as sent: `made_ms` plus `offset_ms`, or later if the hunt's limits required that
 * @property {number} [seq]
 * @property {number} [numbered_ms] when `seq` was assigned
 * @property {number} [sends] under this `seq`
 * @property {number} [retries] under a new `seq`
 * @property {Place} [fallback] the position for a second attempt, if the code alone finds nothing
 * @property {{ why: Delay, since_ms: number, for_ms: number }} [hold]
 * @property {number} [lag_ms] how long after `made_ms` it was judged, by the clock that the hunt's limits use
 * @property {Result} [result]
 * @property {Rejection} [rejection]
 * @property {true} [untold]
 */

/** @typedef {Draft & Progress} Entry */
/** @typedef {Entry & { claim?: number }} Photo See photo-rules.js. `claim` is the id of the entry with its ticket. */
/** @typedef {{ last_id: number, last_seq: number, entries: Entry[], photos?: Photo[] }} State */

/**
 * @typedef {object} Limits of the hunt
 * @property {string} [instance]
 * @property {string} [run]
 * @property {{ claims: number, per_ms: number }} [rate]
 * @property {string} [timing]
 * @property {number} [closes_at_ms]
 * @property {number} [late_ms]
 */

/** @typedef {"unavailable" | "paused" | "rate" | "speed"} Delay */

export const WAITING_MAX = 1000;
/** Entries that the player has seen stay for a while, so that their receipts can be fetched. */
export const TOLD_MAX = 50;
const SEQ_MAX = 4294967295;
const SEQ_STEP_MAX = 64;
/** Conflicts that are retried at once. */
const RENUMBERS_MAX = 8;
const RETRY_MS = 2000;
const RETRY_MAX_MS = 15000;
/** The organiser may relax a limit meanwhile. */
const HOLD_MAX_MS = 60000;
/** Differences in lag up to this are ordinary network jitter. */
const JITTER_MS = 500;

/** @returns {State} */
export function emptyState() {
  return { last_id: 0, last_seq: 0, entries: [] };
}

/** @param {Entry} entry */
export function isWaiting(entry) {
  return entry.result === undefined && entry.rejection === undefined;
}

/** @param {Entry} entry */
export function isClaim(entry) {
  return entry.action.to === undefined;
}

/**
 * Whether the claim was accepted, so that it has a permanent receipt.
 *
 * @param {Entry} entry
 */
export function isAccepted(entry) {
  return ["found", "pending", "won", "lost"].includes(entry.result?.outcome ?? "");
}

/**
 * Whether a treasure that is `found` was in fact closed without points.
 *
 * @param {Api.How} [how]
 */
export function isUnsolved(how) {
  return how === "skipped" || how === "failed";
}

/** @param {Entry} entry A photo has no part in the speed limit. */
function hasPlace({ action }) {
  return !action.photo && (action.x ?? action.lat) !== undefined;
}

/** @param {Entry} entry that has ended. If so, its photo is uploaded again. */
export function lostTicket({ result, rejection }) {
  return result?.why === "upload" || rejection?.code === "invalid_ticket";
}

/**
 * Until when the hunt accepts claims that were made before it closed.
 *
 * @param {Limits} hunt
 * @returns {number | undefined} undefined if it accepts no late claims
 */
export function lateUntilMs({ closes_at_ms, late_ms }) {
  return closes_at_ms !== undefined && late_ms ? closes_at_ms + late_ms : undefined;
}

/**
 * Whether the phone must queue nothing new, even offline. Without `late_ms` the cluster alone decides, since an offline
 * phone would not know of an extension.
 *
 * @param {Limits} hunt
 * @param {number} clusterNowMs
 */
export function isClosed(hunt, clusterNowMs) {
  return lateUntilMs(hunt) !== undefined && clusterNowMs >= Number(hunt.closes_at_ms);
}

/**
 * The latest `time_ms` with which the entry may be sent. A claim that was made in time must say so, however far the
 * hunt's limits have moved it, and even if the phone's clock is fast.
 *
 * @param {Entry} entry
 * @param {Limits} hunt
 */
function latestTimeMs({ made_ms, ahead_ms = 0 }, hunt) {
  const inTime = lateUntilMs(hunt) !== undefined && !isClosed(hunt, made_ms + ahead_ms);
  return inTime ? Number(hunt.closes_at_ms) - 1 : Infinity;
}

/**
 * @param {State} state
 * @param {Draft} draft
 * @param {number} nowMs
 * @returns {number | undefined} the entry's id; undefined if the queue is full
 */
export function enqueue(state, draft, nowMs) {
  if (state.entries.filter(isWaiting).length >= WAITING_MAX) return undefined;
  const done = state.entries.filter((entry) => !isWaiting(entry));
  const excess = new Set([
    ...done.filter((entry) => !entry.untold).slice(0, -TOLD_MAX),
    ...done.filter((entry) => entry.untold).slice(0, -WAITING_MAX),
  ]);
  state.entries = state.entries.filter((entry) => !excess.has(entry));
  const { made_ms = nowMs } = draft;
  state.entries.push({ ...draft, id: ++state.last_id, made_ms, time_ms: corrected(draft, made_ms) });
  return state.last_id;
}

/**
 * A time of the phone, on the clock of an entry's `time_ms`. The offset is the one from when the action was made, so
 * every send has the same time.
 *
 * @param {Draft} draft
 * @param {number} phoneMs
 */
const corrected = ({ offset_ms = 0 }, phoneMs) => phoneMs + offset_ms;

/**
 * How long the entry is still held back. A clock that was set back ends the hold.
 *
 * @param {Entry} entry
 * @param {number} nowMs
 */
export function heldMs({ hold }, nowMs) {
  return hold === undefined || nowMs < hold.since_ms ? 0 : Math.max(0, hold.since_ms + hold.for_ms - nowMs);
}

/** @type {(a?: string, b?: string) => boolean} An unknown value differs from none. */
export const differ = (a, b) => a !== undefined && b !== undefined && a !== b;

/**
 * Whether a later claim may close the station of this waiting tip, which would then be charged in vain. If an earlier
 * send has arrived, the player's page has the tip.
 *
 * @param {State} state
 * @param {Entry} entry
 */
function isOvertakenTip({ entries }, { id, action: { tip, treasure } }) {
  const mayClose = (/** @type {Entry} */ one) =>
    one.id > id && isClaim(one) && !one.action.tip && (one.action.treasure ?? treasure) === treasure;
  return tip !== undefined && entries.some(mayClose);
}

/**
 * Returns the entry that is next, with a `seq` unless it is held back. The state must be stored before it is sent.
 *
 * @param {State} state
 * @param {Limits} hunt
 * @param {number} nowMs
 * @param {number} random from 0 up to 1
 * @returns {Entry | undefined}
 */
export function prepare(state, hunt, nowMs, random) {
  for (const entry of state.entries.filter(isWaiting)) {
    if (differ(entry.instance, hunt.instance) || differ(entry.run, hunt.run))
      finish(entry, { rejection: { code: "other_hunt" } });
    else if (isOvertakenTip(state, entry)) entry.result = { outcome: "closed" };
  }
  const entry = state.entries.find(isWaiting);
  if (entry === undefined || heldMs(entry, nowMs) > 0) return entry;
  delete entry.hold;
  if (entry.seq === undefined) {
    state.last_seq = Math.min(SEQ_MAX, state.last_seq + 1 + Math.floor(random * SEQ_STEP_MAX));
    Object.assign(entry, { seq: state.last_seq, numbered_ms: nowMs, sends: 0 });
    entry.time_ms = Math.min(entry.time_ms, corrected(entry, nowMs), latestTimeMs(entry, hunt));
  }
  entry.sends = (entry.sends ?? 0) + 1;
  return entry;
}

/**
 * @param {Entry} entry
 * @param {{ result: Result } | { rejection: Rejection }} end
 */
function finish(entry, end) {
  delete entry.hold;
  if (!lostTicket(Object.assign(entry, end))) entry.untold = true;
}

/** @param {Entry} entry */
function renumber(entry) {
  delete entry.seq;
  entry.retries = (entry.retries ?? 0) + 1;
}

/**
 * Retries a claim that one of the hunt's limits has turned down, `delayMs` later. With `timing: player` the limits go
 * by `time_ms`, so waiting alone would never help: this claim and its successors move forward in time instead.
 *
 * @param {State} state
 * @param {Entry} entry
 * @param {Limits} hunt
 * @param {{ why: Delay, delayMs: number, nowMs: number, ownClock: boolean }} how
 */
function postpone(state, entry, hunt, { why, delayMs, nowMs, ownClock }) {
  renumber(entry);
  let forMs = delayMs;
  if (ownClock && entry.time_ms < latestTimeMs(entry, hunt)) {
    for (const later of state.entries) {
      if (isWaiting(later) && later.seq === undefined) later.time_ms += delayMs;
    }
    forMs = Math.min(delayMs, entry.time_ms - corrected(entry, nowMs));
  }
  if (forMs > 0) entry.hold = { why, since_ms: nowMs, for_ms: Math.min(HOLD_MAX_MS, forMs) };
}

/**
 * @param {State} state
 * @param {Entry} entry
 * @param {Limits} hunt
 * @param {number} nowMs
 */
function awaitToken(state, entry, hunt, nowMs) {
  const { rate, timing } = hunt;
  const tokenMs = rate === undefined ? RETRY_MS : Math.ceil(rate.per_ms / rate.claims);
  const ownClock = timing === "player";
  // Another phone of the same player may have drained the bucket much later than this claim was made.
  const catchUpMs = Math.min(tokenMs * 2 ** (entry.retries ?? 0), corrected(entry, nowMs) - entry.time_ms);
  postpone(state, entry, hunt, { why: "rate", delayMs: Math.max(tokenMs, ownClock ? catchUpMs : 0), nowMs, ownClock });
}

/**
 * How much closer to its predecessors the claim was judged than the player made it. The speed limit measures from the
 * last accepted claim or from the last one that passed it, depending on the hunt.
 *
 * @param {State} state
 * @param {number} lagMs the claim's own
 */
function compressionMs(state, lagMs) {
  const passed = state.entries
    .filter((entry) => hasPlace(entry) && entry.lag_ms !== undefined && entry.result?.outcome !== "too_fast")
    .reverse();
  return Math.max(passed[0]?.lag_ms ?? 0, passed.find(isAccepted)?.lag_ms ?? 0) - lagMs;
}

/**
 * @param {State} state
 * @param {Entry} entry
 * @param {Result} result
 * @param {Limits} hunt
 * @param {number} nowMs
 */
function recordJudged(state, entry, result, hunt, nowMs) {
  const ownClock = hunt.timing === "player";
  // The limits go by `time_ms`, which has reached the end of the hunt, so they would reject every retry.
  const outOfTime =
    ownClock &&
    entry.time_ms >= latestTimeMs(entry, hunt) &&
    isClosed(hunt, (entry.numbered_ms ?? nowMs) + (entry.ahead_ms ?? 0));
  const movedMs = entry.time_ms - corrected(entry, entry.made_ms);
  if (result.outcome === "rate_limited" && !outOfTime) return awaitToken(state, entry, hunt, nowMs);
  if (result.outcome === "too_fast" && !outOfTime) {
    const missingMs = compressionMs(state, ownClock ? movedMs : (entry.numbered_ms ?? nowMs) - entry.made_ms);
    const delayMs = Math.min(missingMs, RETRY_MS * 2 ** (entry.retries ?? 0));
    if (missingMs > JITTER_MS) return postpone(state, entry, hunt, { why: "speed", delayMs, nowMs, ownClock });
  }
  if (result.outcome === "nothing" && entry.fallback !== undefined) return retryAt(entry, entry.fallback);
  entry.lag_ms = ownClock ? movedMs : nowMs - entry.made_ms;
  finish(entry, { result });
}

/**
 * Returns the entry that was sent, unless another tab has already recorded a response to it.
 *
 * @param {State} state
 * @param {Entry} sent
 */
function inFlight(state, sent) {
  return state.entries.find((entry) => entry.id === sent.id && entry.seq === sent.seq && isWaiting(entry));
}

/**
 * Records the cluster's result for an entry that `prepare` returned.
 *
 * @param {State} state
 * @param {Entry} sent
 * @param {Result} result
 * @param {Limits} hunt
 * @param {number} nowMs
 */
export function record(state, sent, result, hunt, nowMs) {
  const entry = inFlight(state, sent);
  if (entry === undefined) return;
  const { outcome } = result;
  const paused = outcome === "not_open" && result.why === "paused";
  // A stale reaction may have counted if an earlier response was lost. Accepted claims never become stale.
  const mayHaveCounted = outcome === "stale" && !isClaim(entry) && (entry.sends ?? 0) > 1;
  if ((outcome === "stale" || outcome === "conflict") && !mayHaveCounted) {
    state.last_seq = Number(result.last_seq ?? state.last_seq);
    renumber(entry);
    if ((entry.retries ?? 0) > RENUMBERS_MAX) entry.hold = { why: "unavailable", since_ms: nowMs, for_ms: RETRY_MS };
  } else if (!isClaim(entry))
    finish(entry, { result }); // a reaction must not hold up finds
  else if (paused || outcome === "unavailable") {
    const forMs = Math.min(RETRY_MAX_MS, RETRY_MS * (entry.sends ?? 1));
    entry.hold = { why: paused ? "paused" : "unavailable", since_ms: nowMs, for_ms: forMs };
  } else recordJudged(state, entry, result, hunt, nowMs);
}

/**
 * Whether an error response means that the same request can never succeed. A proxy's response has no `code`, and a
 * missing hunt is handled when the hunt comes back.
 *
 * @param {number} status
 * @param {string} code
 */
export function isFinalError(status, code) {
  return code !== "" && status >= 400 && status < 500 && ![401, 404, 408, 429].includes(status);
}

/**
 * @param {State} state
 * @param {Entry} sent
 * @param {Rejection} rejection
 */
export function reject(state, sent, rejection) {
  const entry = inFlight(state, sent);
  if (entry !== undefined) finish(entry, { rejection });
}

/**
 * @param {Entry} entry
 * @param {Place} place
 */
function retryAt(entry, place) {
  entry.action = { ...entry.action, ...place };
  for (const key of /** @type {const} */ (["fallback", "unplaced", "result", "lag_ms", "untold"])) delete entry[key];
  renumber(entry);
}

/**
 * Supplies the position for a code that was queued without one. The entry may be in flight, so its action changes only
 * once the code alone has found nothing.
 *
 * @param {State} state
 * @param {number} id
 * @param {Place} place
 * @param {number} accuracy
 */
export function addPlace(state, id, place, accuracy) {
  const entry = state.entries.find((one) => one.id === id);
  if (entry === undefined) return;
  entry.accuracy = accuracy;
  if (isWaiting(entry)) entry.fallback = place;
  else if (entry.result?.outcome === "nothing") retryAt(entry, place);
}

/**
 * @param {State} state
 * @param {number[]} ids of entries whose end the player has seen
 */
export function markTold(state, ids) {
  for (const entry of state.entries) {
    if (ids.includes(entry.id)) delete entry.untold;
  }
}

/**
 * granted: the token works. replaced: the organiser has issued another one. restored: the cluster was restored from a
 * backup that does not have the player. reset: the hunt was run again, or re-created. gone: the player was erased.
 *
 * @typedef {"granted" | "replaced" | "restored" | "reset" | "gone"} Access
 */

/**
 * @param {{ key?: string, cluster?: string, instance?: string }} me with the cluster and hunt that accepted the token
 * @param {{ why?: string, cluster: string, instance?: string }} now `why` the token is rejected
 * @returns {Access}
 */
export function accessAfterRejection(me, { why, cluster, instance }) {
  if (why === "other_hunt" || differ(me.instance, instance)) return "reset";
  if (why === "replaced") return "replaced";
  return me.key !== undefined && me.cluster !== undefined && me.cluster !== cluster ? "restored" : "gone";
}
