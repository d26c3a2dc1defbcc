/** The changes to a hunt that end an event: freeze the board, close the hunt, stop waiting for late finds, reveal. */
import { endKeys } from "./end-rules.js";
import { publish, read } from "../publish.js";
import { w } from "../words.js";
import { toYaml } from "../yaml.js";
import { send, sleep } from "../../shared/cluster.js";
import { phaseOf } from "../../shared/hunt-model.js";

/** Another version may be on its way, or the node that was read may lag. */
const TRIES = 8;
const RETRY_MS = 400;

/**
 * How far the cluster's clock is ahead of this device's, as far as a Date header tells. A phone that is a few minutes
 * wrong would otherwise end the hunt at another time than "now".
 *
 * @param {string} id The hunt's.
 */
export async function readClockAhead(id) {
  const before = Date.now();
  const { headers } = await send(`/v1/hunts/${id}/info`, { personal: true });
  const second = Date.parse(headers.get("Date") ?? "");
  if (Number.isNaN(second)) return 0;
  // The header bounds the difference. Its lower bound never puts "now" in the cluster's future.
  const [least, most] = [second - Date.now(), second + 1000 - before];
  return least <= 0 && most >= 0 ? 0 : least;
}

/**
 * Publishes the newest version with some keys changed; `undefined` removes one. It keeps what another organiser changes
 * meanwhile, and goes ahead while ranges are missing. Resolves to the response, and to the version that it replaced.
 *
 * @param {string} id
 * @param {(file: Definition) => Partial<Definition>} keysFor
 * @returns {Promise<{ value: Pick<Api.Defined, "version"> & Partial<Api.Defined>, before: Definition }>}
 */
export async function amend(id, keysFor) {
  for (let tries = 1; ; tries++) {
    const stored = await read(id);
    if (!stored.hunt) throw new Error(w.noSuchHunt);
    const members = Object.entries({ ...stored.hunt, ...keysFor(stored.hunt) });
    try {
      const file = toYaml(Object.fromEntries(members.filter(([, value]) => value !== undefined)));
      return { value: await publish(file, stored, true), before: stored.hunt };
    } catch (error) {
      const { status } = /** @type {Refusal} */ (error);
      if ((status !== 409 && status !== 412) || tries === TRIES) throw error;
      await sleep(RETRY_MS);
    }
  }
}

/**
 * Call it before resuming a hunt without postponing its times. If its end has passed during the pause, that ends it,
 * so the phones get the same wait as after End now.
 *
 * @param {Day["hunt"]} hunt
 */
export async function waitForPhonesIfOver(hunt) {
  const now = Date.now() + (await readClockAhead(hunt.hunt));
  if (phaseOf(hunt, now) !== "paused" || now < (hunt.closes_at_ms ?? Infinity)) return;
  await amend(hunt.hunt, (file) =>
    Date.parse(file.closes_at ?? "") <= now ? endKeys(file, now, { wait: true, secret: false }) : {},
  );
}
