/** A program that must type-check against the package. It is never run. */
import { Cairn, Device, playerId, Problem, Unavailable } from "cairn-client";
import type { Claim, Outcome, Result } from "cairn-client";

// claim() has one signature, so programs can override it and mock it.
export class Logged extends Cairn {
  override async claim(hunt: string, claims: readonly Claim[]): Promise<Result[]> {
    return super.claim(hunt, claims);
  }
}
export const mock: Pick<Cairn, "claim"> = { claim: async (): Promise<Result[]> => [] };

export async function serve(cairn: Cairn, player: string): Promise<[Outcome, string | undefined]> {
  // @ts-expect-error The client chooses the number.
  await cairn.claimNext("park", player, { seq: 1, code: "K7QX", time_ms: 1 });
  const { etag } = await cairn.exchange("GET", "/v1/hunts/park");
  return [(await cairn.claimNext("park", player, { code: "K7QX", time_ms: 1 })).outcome, etag];
}

export async function play(token: string | undefined, signal: AbortSignal): Promise<unknown[]> {
  const cairn = new Cairn(["http://127.0.0.1:7801"], { token, batch: true });
  const player = playerId("6f1d2c3e-8a47-4b9e-b5c1-0d7e3f9a2b64", "steam:1");
  const claim: Claim = { player, seq: 1, time_ms: 1, treasure: "zoo", tip: 1 };
  const one: Outcome = (await cairn.claimOne("park", claim)).outcome;
  const many: Result[] = await cairn.claim("park", [claim, { player, seq: 2, time_ms: 1, lat: 0, lon: 0 }]);
  // @ts-expect-error A claim needs a position, a code, an answer, a tip or a skip.
  await cairn.claimOne("park", { player, seq: 3, time_ms: 1 });
  await cairn.claimNext("park", player, { x: 0, y: 0 });
  await cairn.reactNext("park", player, { to: player, emoji: "🔥" });
  const reacted = (await cairn.react("park", { player, seq: 3, time_ms: 1, to: player, emoji: "🔥" })).outcome;

  const title: string | undefined = (await cairn.info("park")).title;
  const page = await cairn.player("park", player, { neighbours: 5 });
  const remaining: number | undefined = page.remaining;
  const places: (number | undefined)[] = page.open.map((open) => open.x ?? open.display?.area?.at.x);
  const board = await cairn.leaderboard("park", { limit: 10 });
  await cairn.leaderboard("park", { cursor: board.next_cursor });
  await new Device(new Cairn(["http://127.0.0.1:7801"], 30_000, token), "park", player).sendNext();
  try {
    for await (const { events } of cairn.events("park", "latest", { types: ["found"], signal })) return events;
  } catch (error) {
    if (error instanceof Problem) return [error.code, error.members.restart_cursor?.length];
    if (error instanceof Unavailable) return [error.message];
  }
  return [one, many, reacted === "reacted", title, remaining, places];
}
