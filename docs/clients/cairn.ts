/**
 * A client in TypeScript: it sends claims until it is known what became of them.
 *
 *     const cairn = new Cairn(["http://127.0.0.1:7801", "http://127.0.0.1:7802"]);
 *     const [result] = await cairn.claim("harbour", [{ player, seq: 1, x: 0, y: 0, time_ms: Date.now() }]);
 *     if (result.outcome === "found") ...
 *
 * Where players let themselves in, each phone has a client of its own:
 *
 *     const me = await cairn.join("park", key, "HAFEN", "Anna"); // the key was drawn and stored before
 *     const mine = new Cairn(nodes, 30_000, me.token);
 *
 * Devices that share a player, such as the phones of a team, each send their claims through a `Device`.
 *
 * All it needs is `fetch`: Node 18, Deno, Bun, browsers. A server with many players sends many claims in one
 * request (up to 1000, 16 of them of one player).
 */

/** A claim without its player and number. */
export type Attempt = {
  time_ms: number; // when it was made, by the player's clock; stays as it is, too
  code?: string; // what the card at the treasure says, as the player typed it
  treasure?: string; // with `answer`, `tip` or `skip`, instead of `code`: the id of the treasure
  answer?: string; // as the player typed it, or one of the treasure's `choices`
} & (
  | { x: number; y: number }
  | { lat: number; lon: number }
  | { code: string }
  | { treasure: string; answer: string }
  | { treasure: string; tip: number } // from 1; after `revealed`, its text is on the player's page
  | { treasure: string; skip: true }
);

export type Claim = Attempt & {
  player: string; // a UUID
  seq: number; // the player's own number for this claim; the same one when it is sent again
};

export type Outcome =
  | "found" | "pending" | "won" | "lost" | "tap" | "nothing" | "already" | "sold_out" | "closed" | "not_open"
  | "ended" | "too_fast" | "rate_limited" | "clock_skew" | "expired" | "stale" | "conflict" | "full" | "unavailable"
  | "revealed";

/** How a treasure came to be `found`, if not by finding it. The first two earn no points. */
export type How = "skipped" | "failed" | "granted";

/** The members that most need; the description that every node serves (/v1/openapi.yaml) has all. */
export interface Result {
  player: string;
  seq: string;
  outcome: Outcome;
  why?: "paused" | "banned"; // paused: send it again, with the same `seq`, when the hunt goes on
  how?: How;
  treasure?: string;
  points?: number;
  score?: string;
  replayed?: boolean;
  voided?: true;
  last_seq?: string; // of `stale` and `conflict`: go on above it
}

export interface Player {
  name?: string; // text from a stranger: escape it
  score: string;
  rank?: number;
  found: string[];
  pending: string[];
  won: string[];
  lost: string[];
  open: {
    id: string;
    points: number;
    title?: string;
    hint?: string;
    by_answer?: true; // claim it with `treasure` and `answer`, and with a position unless it is `placeless`
    placeless?: true;
    display?: { question?: string; picture?: string };
    choices?: string[];
    tries_left?: number;
    wrong_cost?: number;
    tips?: { cost: number; text?: string }[];
    skip?: true;
  }[];
  how?: Record<string, How>; // by treasure id
  after?: Record<string, string>;
  vouchers?: { treasure: string; code: string; collected_ms?: number }[];
  last_seq: string; // the next `seq` is one more
}

/** Somebody who has let himself in. */
export interface Joined {
  player: string;
  token: string; // whoever has it is he
  name?: string;
  last_seq: string; // the next `seq` is one more
}

/** The hunt's public description. */
export interface Info {
  rate?: { claims: number; per_ms: number };
  timing?: "server" | "player";
  closes_at_ms?: number;
  late_ms?: number;
}

/** The members that all have; what else there is depends on `type`. */
export interface HuntEvent {
  id: string; // the same one when it comes again
  type: "found" | "pending" | "won" | "lost" | "voided" | "adjusted" | "banned" | "unbanned" | "erased";
  range: number;
  hlc: string; // orders the events of a range; compare as BigInt
  player: string; // of `erased`: the replacement id
  was_hash?: string; // of `erased`: the first 32 hex digits of the SHA-256 of the old id
  name?: string; // text from a stranger: escape it
  treasure?: string;
  how?: How; // of `found`
  points?: number; // what it changes: below 0 when something is taken back
}

export interface Page {
  events: HuntEvent[];
  next_cursor: string;
}

/** The request is wrong. Sending it again does not help. */
export class Problem extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    detail: string,
    readonly field?: string, // as in "claims[3].x"
  ) {
    super(detail);
  }
}

/** No node has answered. */
class Silence extends Error {}

function ignoreSilence(error: unknown): undefined {
  if (!(error instanceof Silence)) throw error;
  return undefined;
}

function parseProblem(answer: Response, text: string): Problem {
  try {
    const problem = JSON.parse(text);
    return new Problem(answer.status, problem.code ?? "", problem.detail ?? answer.statusText, problem.field);
  } catch {
    return new Problem(answer.status, "", answer.statusText); // from a proxy on the way it may be anything
  }
}

const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

export class Cairn {
  private at = 0; // the node that answered last

  /**
   * Any node answers everything; with several, one may die. `token` is the one in `http.backend_token_file`, where the
   * nodes have one, or that of a player who has let himself in.
   */
  constructor(
    private readonly nodes: readonly string[],
    private readonly patienceMs = 30_000,
    private readonly token = "",
  ) {}

  /**
   * One result for each claim, in their order. `unavailable` means that nobody has told within the client's
   * patience what became of it. Keep such a claim as it is and send it later: however often it comes, it counts once.
   */
  async claim(hunt: string, claims: readonly Claim[]): Promise<Result[]> {
    const until = Date.now() + this.patienceMs;
    const results = claims.map(
      (claim): Result => ({ player: claim.player, seq: String(claim.seq), outcome: "unavailable" }),
    );
    for (;;) {
      const open = [...results.keys()].filter((i) => results[i].outcome === "unavailable");
      if (open.length === 0) return results;
      try {
        const body = JSON.stringify({ hunt, claims: open.map((i) => claims[i]) });
        const answer = await this.ask<{ results: Result[] }>("/hunt", until, body);
        open.forEach((i, place) => (results[i] = answer.results[place]));
      } catch (error) {
        if (error instanceof Silence) return results;
        throw error;
      }
      if (results.some((result) => result.outcome === "unavailable")) await sleep(200);
    }
  }

  /**
   * Registers a player in a hunt that has `join`. Generate the key with `crypto.randomUUID()`, and store it before it is
   * sent. The same key always gives the same player and token. If claims are rejected with 401, join again with it.
   *
   * A Problem has the code `wrong_code`, `join_closed`, `full` or `unauthorized`. The last means that the player was
   * erased or got a new token: delete the stored key, name and unsent claims, and join with a new key only if the player
   * asks to.
   */
  join(hunt: string, key: string, code: string, name = ""): Promise<Joined> {
    const body = JSON.stringify({ key, code, name });
    return this.ask<Joined>(`/v1/hunts/${hunt}/join`, Date.now() + this.patienceMs, body);
  }

  /**
   * Creates a team, which is one player for several devices. Needs the admin token, and works while joining is closed.
   * The key is as for `join`.
   */
  createTeam(hunt: string, key: string, name: string): Promise<Joined> {
    return this.ask<Joined>(`/v1/hunts/${hunt}/join`, Date.now() + this.patienceMs, JSON.stringify({ key, name }));
  }

  /** A player's current token. With `renew` it is a new one, and the previous one is revoked. Needs the admin token. */
  async playerToken(hunt: string, player: string, { renew = false } = {}): Promise<string> {
    const path = `/v1/hunts/${hunt}/players/${player}/token?keep=${!renew}`;
    return (await this.ask<{ token: string }>(path, Date.now() + this.patienceMs, "", "PUT")).token;
  }

  info(hunt: string): Promise<Info> {
    return this.ask<Info>(`/v1/hunts/${hunt}/info`, Date.now() + this.patienceMs);
  }

  /** What a player has, and what is open. */
  player(hunt: string, player: string): Promise<Player> {
    return this.ask<Player>(`/v1/hunts/${hunt}/players/${player}`, Date.now() + this.patienceMs);
  }

  /**
   * What happens in a hunt; it does not end. Begins with the hunt, or where `cursor` says. Keep `next_cursor` together
   * with what you make of a page, in one transaction, and go on from it after a restart. Once the cluster was restored
   * from a backup, the cursor is a Problem with the code `cursor_gone`: forget the hunt's events, and begin without one.
   *
   * An `erased` event asks you to forget a player. In the stored events of its `range` with a lower `hlc` whose `player`
   * hashes to `was_hash`, replace `player` with that of the event, and delete `name`.
   */
  async *events(hunt: string, cursor = ""): AsyncGenerator<Page> {
    for (;;) {
      const asked = new URLSearchParams({ wait_ms: "3000", ...(cursor && { cursor }) });
      try {
        const page = await this.ask<Page>(`/v1/hunts/${hunt}/events?${asked}`, Date.now() + this.patienceMs);
        cursor = page.next_cursor;
        if (page.events.length > 0) yield page;
      } catch (error) {
        ignoreSilence(error);
      }
    }
  }

  /** Asks one node after the other, with the same bytes. */
  private async ask<T>(path: string, until: number, body?: string, method = "POST"): Promise<T> {
    for (let failures = 0; Date.now() < until; this.at = (this.at + 1) % this.nodes.length) {
      let pauseMs = 0;
      const timeout = new AbortController();
      const timer = setTimeout(() => timeout.abort(), 5000);
      try {
        const answer = await fetch(this.nodes[this.at] + path, {
          method: body === undefined ? "GET" : method,
          headers: {
            ...(body !== undefined && { "Content-Type": "application/json" }),
            ...(this.token && { Authorization: `Bearer ${this.token}` }),
          },
          body,
          signal: timeout.signal,
        });
        const text = await answer.text(); // throws if the response is incomplete
        if (answer.ok) return JSON.parse(text) as T;
        if (answer.status < 500 && ![408, 429].includes(answer.status)) throw parseProblem(answer, text);
        pauseMs = 1000 * (Number(answer.headers.get("Retry-After")) || 1); // a proxy may send a date
      } catch (error) {
        if (error instanceof Problem) throw error;
        // A busy node may close any connection, even as it is reused. Back off once all nodes have failed.
        if (++failures % this.nodes.length === 0) pauseMs = 500;
      } finally {
        clearTimeout(timer);
      }
      await sleep(Math.min(pauseMs, Math.max(0, until - Date.now())));
    }
    throw new Silence("no node has answered");
  }
}

/** A device's unsent claims, the oldest first. It is plain JSON. */
export interface Queue {
  last_seq: number;
  waiting: (Attempt & { seq?: number })[];
}

/**
 * One of several devices that share a player. It sends one claim at a time, in order, and numbers each just before
 * sending it, so that the devices need no coordination.
 *
 *     const device = new Device(new Cairn(nodes, 30_000, token), "park", player, stored, store);
 *     await device.add({ treasure: "zoo", answer: "L'éléphant", time_ms: Date.now() });
 *     for (let result; (result = await device.sendNext()); ) show(result);
 */
export class Device {
  /** `save` stores the queue durably. Pass the stored one after a restart, or with a new token. */
  constructor(
    private readonly cairn: Cairn,
    private readonly hunt: string,
    private readonly player: string,
    readonly queue: Queue = { last_seq: 0, waiting: [] },
    private readonly save: (queue: Queue) => unknown = () => {},
  ) {}

  async add(attempt: Attempt): Promise<void> {
    this.queue.waiting.push({ ...attempt });
    await this.save(this.queue);
  }

  /**
   * Sends the oldest claim until it is judged, waiting for the hunt's `rate` if necessary. Do not call it concurrently.
   * Resolves to undefined if no claim is waiting, no node responds or the hunt is paused: call it again later.
   * A Problem leaves the queue as it is, unless the claim itself is invalid.
   */
  async sendNext(): Promise<Result | undefined> {
    const { queue } = this;
    for (let limited = 0; queue.waiting.length > 0; ) {
      const [claim] = queue.waiting;
      // A random step keeps the devices from choosing the same number again and again.
      claim.seq ??= queue.last_seq += 1 + Math.floor(Math.random() * 64);
      await this.save(queue);
      const result = await this.send({ ...claim, player: this.player, seq: claim.seq });
      if (result.outcome === "unavailable" || result.why === "paused") return undefined;
      if (result.outcome === "stale" || result.outcome === "conflict") {
        const last = await this.lastSeq(result);
        if (last === undefined) return undefined;
        queue.last_seq = last;
      } else {
        const again = result.outcome === "rate_limited" && (await this.awaitRate(limited++));
        if (again === undefined) return undefined;
        if (!again) return this.remove().then(() => result);
      }
      delete claim.seq;
    }
    return undefined;
  }

  private async send(claim: Claim): Promise<Result> {
    try {
      return (await this.cairn.claim(this.hunt, [claim]))[0];
    } catch (error) {
      if (error instanceof Problem && [400, 422].includes(error.status) && error.code !== "") await this.remove();
      throw error;
    }
  }

  /** Falls back to the player's page, which may lag, if the result lacks `last_seq`. Undefined if no node responds. */
  private async lastSeq(result: Result): Promise<number | undefined> {
    if (result.last_seq !== undefined) return Number(result.last_seq);
    const page = await this.cairn.player(this.hunt, this.player).catch(ignoreSilence);
    return page && Math.max(this.queue.last_seq, Number(page.last_seq ?? 0));
  }

  private async remove(): Promise<void> {
    this.queue.waiting.shift();
    await this.save(this.queue);
  }

  /** Resolves to whether a retry can succeed, or to undefined if no node responds. */
  private async awaitRate(retries: number): Promise<boolean | undefined> {
    const info = await this.cairn.info(this.hunt).catch(ignoreSilence);
    if (!info) return undefined;
    const { rate, timing, closes_at_ms = Infinity } = info;
    const tokenMs = rate ? Math.ceil(rate.per_ms / rate.claims) : 0;
    if (timing === "player" && this.queue.waiting[0].time_ms >= closes_at_ms - 1) return false;
    await sleep(Math.min(tokenMs, 60_000));
    if (timing !== "player") return true;
    // The limit goes by `time_ms`, so the claims move forward in time, but not past the end of the hunt.
    const latest = Math.min(Date.now(), closes_at_ms - 1);
    for (const claim of this.queue.waiting)
      claim.time_ms = Math.max(claim.time_ms, Math.min(latest, claim.time_ms + tokenMs * 2 ** retries));
    return true;
  }
}
