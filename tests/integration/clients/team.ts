/** A team with two devices, played with the client in docs/clients/ for test_clients.py. team.py does the same. */
import { Cairn, Device, Problem } from "../../../docs/clients/cairn";

declare const process: { argv: string[] };
declare const console: { log(text: string): void };

let keys = 0;
const newKey = () => `the-key-of-a-test-team-${++keys}`;

/** Resolves to the outcomes, or to a problem's status and how many claims are left. */
async function drain(device: Device): Promise<unknown[]> {
  const outcomes = [];
  try {
    for (let result; (result = await device.sendNext()); ) outcomes.push(result.outcome);
    return outcomes;
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    return [error.status, device.queue.waiting.length];
  }
}

async function addChain(device: Device, length: number, time_ms: number): Promise<void> {
  for (let at = 0; at < length; at++) await device.add({ treasure: `q${at}`, answer: "ÉLÉPHANT !", time_ms });
}

async function play(admin: Cairn, nodes: string[], hunt: string): Promise<unknown[]> {
  const time_ms = Date.now();
  const { player, name, token } = await admin.createTeam(hunt, newKey(), "Foxes");
  const said: unknown[] = [[name, (await admin.playerToken(hunt, player)) === token]];
  let stored = "";
  const offline = new Device(new Cairn([], 0), hunt, player, undefined, (queue) => (stored = JSON.stringify(queue)));
  await addChain(offline, 5, time_ms);
  if ((await offline.sendNext()) !== undefined) throw new Error("a result without a node");

  const online = new Device(new Cairn(nodes, 30_000, token), hunt, player, { last_seq: 1000, waiting: [] });
  await online.add({ treasure: "gate", answer: "?!", time_ms });
  said.push(await drain(online));
  await online.add({ treasure: "gate", answer: "42", x: 0, y: 0, time_ms });
  said.push(await drain(online));
  // These fill the player's window, so the offline device's next number is stale.
  const misses = Array.from({ length: 16 }, (_, at) => ({ player, seq: 10 ** 9 + at, time_ms, x: 99, y: 99 }));
  await new Cairn(nodes, 30_000, token).claim(hunt, misses);

  for (const next of [token, await admin.playerToken(hunt, player, { renew: true })])
    said.push(await drain(new Device(new Cairn(nodes, 30_000, next), hunt, player, JSON.parse(stored))));
  return [...said, (await admin.player(hunt, player)).score];
}

async function playLate(admin: Cairn, nodes: string[]): Promise<unknown[]> {
  const { player, token } = await admin.createTeam("late", "the-late-team-of-typescript", "Owls");
  const device = new Device(new Cairn(nodes, 30_000, token), "late", player);
  await addChain(device, 4, Number((await admin.info("late")).closes_at_ms) - 60);
  return [await drain(device)];
}

async function main(token: string, nodes: string[]): Promise<void> {
  const admin = new Cairn(nodes, 30_000, token);
  const said = [await play(admin, nodes, "server"), await play(admin, nodes, "player"), await playLate(admin, nodes)];
  console.log(JSON.stringify(said.flat()));
}

void main(process.argv[2], process.argv.slice(3));
