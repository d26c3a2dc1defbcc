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
 * All it needs is `fetch`: Node 18, Deno, Bun, browsers. A server with many players sends many claims in one
 * request (up to 1000, 16 of them of one player).
 */

export type Claim = {
  player: string; // a UUID
  seq: number; // the player's own number for this claim; the same one when it is sent again
  time_ms: number; // when it was made, by the player's clock; stays as it is, too
  code?: string; // what the card at the treasure says, as the player typed it
} & ({ x: number; y: number } | { lat: number; lon: number } | { code: string });

export type Outcome =
  | "found" | "pending" | "won" | "lost" | "tap" | "nothing" | "already" | "sold_out" | "closed" | "not_open"
  | "ended" | "too_fast" | "rate_limited" | "clock_skew" | "expired" | "stale" | "conflict" | "full" | "unavailable";

/** The members that most need; the description that every node serves (/v1/openapi.yaml) has all. */
export interface Result {
  player: string;
  seq: string;
  outcome: Outcome;
  why?: "paused" | "banned"; // paused: send it again, with the same `seq`, when the hunt goes on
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
  open: { id: string; points: number; hint?: string }[];
  last_seq: string; // the next `seq` is one more
}

/** Somebody who has let himself in. */
export interface Joined {
  player: string;
  token: string; // whoever has it is he
  name?: string;
  last_seq: string; // the next `seq` is one more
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
        if (!(error instanceof Silence)) throw error;
      }
    }
  }

  /** Asks one node after the other, with the same bytes. */
  private async ask<T>(path: string, until: number, body?: string): Promise<T> {
    for (let failures = 0; Date.now() < until; this.at = (this.at + 1) % this.nodes.length) {
      let pauseMs = 0;
      const timeout = new AbortController();
      const timer = setTimeout(() => timeout.abort(), 5000);
      try {
        const answer = await fetch(this.nodes[this.at] + path, {
          method: body === undefined ? "GET" : "POST",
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
