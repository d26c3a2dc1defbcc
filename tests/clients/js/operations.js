/** The operations of tests/clients/driver.py. They run in Node.js and in a page alike. */
import { Cairn, Device, playerId, Problem, Unavailable } from "cairn-client";

const clients = new Map();

function clientOf(settings) {
  const { nodes, token, patience_ms: patienceMs, attempt_ms: attemptMs, batch } = settings;
  const key = JSON.stringify(settings);
  if (!clients.has(key)) clients.set(key, new Cairn(nodes, { token, patienceMs, attemptMs, batch }));
  return clients.get(key);
}

async function settle(operation) {
  try {
    return { value: await operation() };
  } catch (error) {
    const { message, status, code, field } = error;
    const kinds = { problem: Problem, unavailable: Unavailable, argument: TypeError };
    const kind = Object.keys(kinds).find((name) => error instanceof kinds[name]);
    return { error: { kind: kind ?? error.stack, message, status, code, field } };
  }
}

async function events(cairn, { hunt, cursor, types, count }) {
  const events = [];
  for await (const page of cairn.events(hunt, cursor, { types })) {
    events.push(...page.events);
    if (events.length >= count) return { events, next_cursor: page.next_cursor };
  }
}

async function device(cairn, { hunt, player, queue, attempts }) {
  const device = new Device(cairn, hunt, player, queue);
  for (const attempt of attempts) await device.add(attempt);
  const results = [];
  for (let result; (result = await device.sendNext());) results.push(result);
  return { results, queue: device.queue };
}

async function failingDevice(cairn, { hunt, player, attempts, disk_full }) {
  let [isFull, failures] = [false, 0];
  const device = new Device(cairn, hunt, player, undefined, () => isFull && Promise.reject(new Error("disk full")));
  for (const attempt of attempts) await device.add(attempt);
  isFull = disk_full;
  for (let sends = attempts.length; sends > 0; sends--) await device.sendNext().catch(() => failures++);
  return { failures, queue: device.queue };
}

async function progress(cairn, { hunt, cursor, epoch }) {
  for await (const page of cairn.events(hunt, cursor, { progress: true }))
    if (Number(page.told_through_epoch) >= epoch) return page;
}

async function load(cairn, { hunt, players, first_seq, claim, seconds }) {
  const end = performance.now() + 1000 * seconds;
  const outcomes = {};
  async function play(player) {
    let seq = first_seq - 1;
    while (performance.now() < end) {
      const next = { ...claim, player, seq: ++seq, time_ms: Date.now() };
      const { outcome } = await cairn.claimOne(hunt, next).catch(() => ({ outcome: "error" }));
      outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
    }
    return seq;
  }
  return { outcomes, last_seqs: await Promise.all(players.map(play)) };
}

const bytesOf = (base64) => Uint8Array.from(atob(base64), (one) => one.charCodeAt(0));

const OPERATIONS = {
  claim: (cairn, { hunt, claim, claims }) => (claims ? cairn.claim(hunt, claims) : cairn.claimOne(hunt, claim)),
  claim_next: (cairn, { hunt, player, attempt }) => cairn.claimNext(hunt, player, attempt),
  react_next: (cairn, { hunt, player, reaction }) => cairn.reactNext(hunt, player, reaction),
  react: (cairn, { hunt, reaction }) => cairn.react(hunt, reaction),
  receipt: (cairn, { hunt, player, seq }) => cairn.receipt(hunt, player, seq),
  wait_for_prize: (cairn, { hunt, player, seq, timeout_ms }) => cairn.waitForPrize(hunt, player, seq, timeout_ms),
  player: (cairn, { hunt, player, ...options }) => cairn.player(hunt, player, options),
  info: (cairn, { hunt }) => cairn.info(hunt),
  leaderboard: (cairn, { hunt, ...options }) => cairn.leaderboard(hunt, options),
  around: (cairn, { hunt, player, ...options }) => cairn.around(hunt, player, options),
  awards: (cairn, { hunt, ...options }) => cairn.awards(hunt, options),
  join: (cairn, { hunt, key, code, name, division }) => cairn.join(hunt, key, code, name, division),
  create_team: (cairn, { hunt, key, name, division }) => cairn.createTeam(hunt, key, name, division),
  player_token: (cairn, { hunt, player, renew }) => cairn.playerToken(hunt, player, { renew }),
  set_name: (cairn, { hunt, player, name }) => cairn.setName(hunt, player, name),
  upload_photo: (cairn, { hunt, treasure, photo, thumbnail }) =>
    cairn.uploadPhoto(hunt, treasure, new Blob([bytesOf(photo)]), bytesOf(thumbnail)),
  request: (cairn, { method, path, body }) => cairn.request(method, path, body),
  exchange: (cairn, { method, path, body, headers }) => cairn.exchange(method, path, body, { headers }),
  player_id: (_, { namespace, name }) => playerId(namespace, name),
  together: (cairn, { calls }) => Promise.all(calls.map(({ op, args }) => settle(() => OPERATIONS[op](cairn, args)))),
  events,
  progress,
  device,
  failing_device: failingDevice,
  load,
};

/** Resolves to the reply to one line. */
export async function reply(line) {
  const { id, client, op, args } = JSON.parse(line);
  return JSON.stringify({ id, ...(await settle(() => OPERATIONS[op](clientOf(client), args))) });
}
