// One player: what he has, and the organiser's hand on it.
import { html, useEffect, useState } from "./vendor/preact.js";
import { correct, send } from "./admin-api.js";
import { Dialog, Reason, Trouble, usePolled } from "./admin-parts.js";
import { read, titlesOf } from "./admin-publish.js";
import { clock, signed, treasureName, w, whatHappened } from "./admin-words.js";
import { BASE_URL } from "./base.js";

/**
 * @typedef {import("./admin-parts.js").Doer} Doer
 * @typedef {{ player: string, name?: string, score: string, banned?: boolean, rank?: number, last_seq: string,
 *             found: string[], pending: string[], won: string[], lost: string[], titles?: Map<string, string | undefined> }} Player
 * @typedef {Pick<Player, "player" | "name" | "score" | "titles"> & { won?: string[] }} Subject
 * @typedef {{ player: string, seq: string, outcome: string, voided?: boolean, points: number, time_ms: number }} Claim
 * @typedef {{ type: string, range: number, hlc: string, time_ms: number, key?: string, points?: number, withdrawn?: true,
 *             treasure?: string, reason?: string, by?: string }} Correction
 * @typedef {{ hunt: string, player: Player, close: () => void, again: () => Promise<void>, doer: Doer }} Asked
 */

/** The hunt's titles and its `join` hardly ever change. */
const HUNT_MS = 60_000;

/** @param {Subject} player */
const callHim = (player) => player.name || player.player.slice(0, 8);

/**
 * @param {Subject} player
 * @param {string} treasure
 */
const nameFor = (player, treasure) => treasureName(treasure, player.titles?.get(treasure));

/** Whom an order hits: the name alone may be another's, too. */
const Whom = (/** @type {{ player: Subject }} */ { player }) =>
  html`<p class="whom">
    <b>${callHim(player)}</b> ${w.hasPoints(Number(player.score))}
    ${player.won !== undefined && player.won.length > 0 && html`<br />★ ${player.won.map((id) => nameFor(player, id)).join(", ")}`}
    <br /><small>${player.player}</small>
  </p>`;

/** @param {string} path Of the ban. */
async function liftBan(path) {
  try {
    await correct("DELETE", path);
  } catch (error) {
    const { status, code } = /** @type {import("./admin-api.js").Refusal} */ (error);
    throw status === 422 && code === "full" ? new Error(w.unbanFull) : error;
  }
}

/** @param {Omit<Asked, "player"> & { player: Subject }} props */
export function Ban({ hunt, player, close, again, doer }) {
  const path = `/v1/hunts/${hunt}/players/${player.player}/ban`;
  const act = async (/** @type {FormData} */ fields) => {
    await correct("PUT", path, { reason: fields.get("reason") });
    await again();
    doer.tell(w.isBanned(callHim(player)), () => liftBan(path).then(again));
  };
  return html`<${Dialog} title=${w.ban} label=${w.ban} danger ...${{ close, act }}>
    <${Whom} player=${player} />
    <p>${w.banHelp}</p>
    <${Reason} />
  <//>`;
}

/**
 * His standing claim on a treasure: a list has those of all, so his is looked for.
 * @param {string} hunt
 * @param {string} treasure
 * @param {string} player
 * @returns {Promise<Claim | undefined>}
 */
async function findClaim(hunt, treasure, player) {
  let cursor = "";
  do {
    const after = cursor ? `&cursor=${encodeURIComponent(cursor)}` : "";
    const { value } = await send("GET", `/v1/hunts/${hunt}/treasures/${treasure}/finders?limit=1000${after}`);
    const claim = value.finders.find(
      (/** @type {Claim} */ one) =>
        one.player === player && !one.voided && (one.outcome === "found" || one.outcome === "won"),
    );
    if (claim) return claim;
    cursor = value.next_cursor ?? "";
  } while (cursor);
  return undefined;
}

/** @param {Asked & { treasure: string }} props */
function Void({ hunt, player, treasure, close, again, doer }) {
  const [claim, setClaim] = useState(/** @type {Claim | undefined} */ (undefined));
  const [trouble, setTrouble] = useState(/** @type {Error | undefined} */ (undefined));
  useEffect(() => {
    findClaim(hunt, treasure, player.player).then(
      (found) => (found ? setClaim(found) : setTrouble(new Error(w.noClaim))),
      setTrouble,
    );
  }, [hunt, treasure, player.player]);
  const act = async (/** @type {FormData} */ fields) => {
    await correct("PUT", `/v1/hunts/${hunt}/players/${player.player}/actions/${claim?.seq}/void`, {
      reason: fields.get("reason"),
    });
    await again();
    doer.tell(w.isVoided(nameFor(player, treasure), callHim(player)));
  };
  return html`<${Dialog}
    title=${w.voidTitle(nameFor(player, treasure))}
    label=${w.void}
    danger
    ready=${claim !== undefined}
    ...${{ close, act }}
  >
    <${Whom} player=${player} />
    <${Trouble} trouble=${trouble} />
    ${claim && html`<p>${w.claimedAt(clock(claim.time_ms), claim.points)}</p>`}
    <p><strong>${w.noWayBack}</strong> ${w.voidHelp}</p>
    <${Reason} />
  <//>`;
}

/** @param {Asked} props */
function Erase({ hunt, player, close, doer }) {
  const act = async () => {
    await send("DELETE", `/v1/hunts/${hunt}/players/${player.player}`);
    doer.tell(w.isErased);
    location.hash = `#/hunt/${hunt}`;
  };
  return html`<${Dialog} title=${w.erase} label=${w.erase} danger ...${{ close, act }}>
    <${Whom} player=${player} />
    <p><strong>${w.noWayBack}</strong> ${w.eraseHelp}</p>
  <//>`;
}

/** @param {Asked} props */
function NewToken({ hunt, player, close }) {
  const [link, setLink] = useState("");
  const act = async () => {
    if (link) return false;
    const { value } = await send("PUT", `/v1/hunts/${hunt}/players/${player.player}/token`, {});
    setLink(`${BASE_URL}/play/${hunt}#t=${value.token}`);
    return true;
  };
  return html`<${Dialog} title=${w.newToken} label=${link ? w.close : w.newToken} danger=${!link} ...${{ close, act }}>
    <${Whom} player=${player} />
    ${link ? html`<label>${w.tokenLink}<textarea readonly rows="4" value=${link}></textarea></label>` : html`<p>${w.tokenHelp}</p>`}
  <//>`;
}

/** Points by hand have a name of their own, so that a repeated order counts once. */
const newKey = () => `hand-${Date.now().toString(36)}`;

/** @param {Omit<Asked, "close">} props */
function Points({ hunt, player, again, doer }) {
  const [key, setKey] = useState(newKey);
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    const fields = new FormData(form);
    const path = `/v1/hunts/${hunt}/players/${player.player}/adjustments/${key}`;
    const points = Number(fields.get("points"));
    const give = async () => {
      await correct("PUT", path, { points, reason: fields.get("reason") });
      setKey(newKey());
      form.reset();
      await again();
    };
    void doer.run(give, w.isAdjusted(callHim(player), points), () => correct("DELETE", path).then(again));
  };
  return html`<section class="card" aria-labelledby="points">
    <h2 id="points">${w.points}</h2>
    <form onSubmit=${submit}>
      <div class="row">
        <label>${w.pointsLabel}<input name="points" type="number" min="-1000000" max="1000000" required /></label>
        <label class="wide">${w.reason}<input name="reason" maxlength="200" /></label>
      </div>
      <p class="buttons"><button class="main">${w.adjust}</button></p>
    </form>
  </section>`;
}

/** @param {Omit<Asked, "close">} props */
function Name({ hunt, player, again, doer }) {
  const path = `/v1/hunts/${hunt}/players/${player.player}/name`;
  const put = (/** @type {string} */ name) => send("PUT", path, { name }).then(again);
  const before = player.name ?? "";
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const name = String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get("name"));
    void doer.run(
      () => put(name),
      w.isNamed(name),
      () => put(before),
    );
  };
  return html`<section class="card" aria-labelledby="name">
    <h2 id="name">${w.name}</h2>
    <form onSubmit=${submit}>
      <label>${w.nameLabel}<input name="name" required value=${before} /></label>
      <p class="buttons">
        <button class="main">${w.rename}</button>
        ${
          before &&
          html`<button
            type="button"
            onClick=${() =>
              doer.run(
                () => put(""),
                w.isNameless,
                () => put(before),
              )}
          >
            ${w.unname}
          </button>`
        }
      </p>
    </form>
  </section>`;
}

/** @param {{ player: Player, ask: (treasure: string) => void }} props */
function Finds({ player, ask }) {
  const lists = /** @type {const} */ (["won", "found", "pending", "lost"]);
  return html`<section class="card" aria-labelledby="finds">
    <h2 id="finds">${w.finds}</h2>
    ${lists.every((list) => player[list].length === 0) && html`<p class="quiet">${w.noFinds}</p>`}
    <ul class="finds" role="list">
      ${lists.flatMap((list) =>
        player[list].map(
          (treasure) =>
            html`<li key=${list + treasure}>
              <span>${list === "won" ? "★ " : ""}${nameFor(player, treasure)}</span>
              <span class="quiet">${w.has[list]}</span>
              ${
                (list === "found" || list === "won") &&
                html`<button onClick=${() => ask(treasure)} aria-label=${w.voidTitle(nameFor(player, treasure))}>
                  ${w.void}
                </button>`
              }
            </li>`,
        ),
      )}
    </ul>
  </section>`;
}

/**
 * The points by hand that count: what follows a withdrawn one under the same key is its withdrawal.
 * @param {Correction[]} list
 * @returns {Correction[]}
 */
function standing(list) {
  const adjusted = list.filter((one) => one.type === "adjusted");
  return adjusted.filter((one, i) => {
    const before = adjusted.slice(0, i).filter((other) => other.key === one.key);
    return !one.withdrawn && !before[before.length - 1]?.withdrawn;
  });
}

/** @param {Omit<Asked, "close">} props */
function Corrections({ hunt, player, again, doer }) {
  const path = `/v1/hunts/${hunt}/players/${player.player}`;
  const readList = async () =>
    /** @type {Correction[]} */ ((await send("GET", `${path}/corrections`)).value.corrections);
  const { value: list, again: anew } = usePolled(readList, 4000, [path]);
  if (!list || list.length === 0) return null;
  const stand = standing(list);
  const withdraw = (/** @type {Correction} */ one) =>
    doer.run(() => correct("DELETE", `${path}/adjustments/${one.key}`).then(again).then(anew), w.undone);
  return html`<section class="card" aria-labelledby="corrections">
    <h2 id="corrections">${w.corrections}</h2>
    <ol class="events" role="list">
      ${[...list].reverse().map(
        (one) =>
          html`<li key=${`${one.range} ${one.hlc}`}>
            <time>${clock(one.time_ms)}</time>
            <span
              >${whatHappened({ ...one, title: player.titles?.get(one.treasure ?? "") })}${one.by ? `, ${one.by}` : ""}</span
            >
            <b>${signed(one.points)}</b>
            ${stand.includes(one) && html`<button onClick=${() => withdraw(one)}>${w.undo}</button>`}
          </li>`,
      )}
    </ol>
  </section>`;
}

/** @param {{ hunt: string, id: string, doer: Doer }} props */
export function PlayerPage({ hunt, id, doer }) {
  const path = `/v1/hunts/${hunt}/players/${id}`;
  const { value: page, trouble, again } = usePolled(async () => (await send("GET", path)).value, 4000, [path]);
  const { value: file } = usePolled(async () => (await read(hunt)).hunt, HUNT_MS, [hunt]);
  const [asked, ask] = useState("");
  const close = () => ask("");
  if (!page)
    return html`<h1 tabindex="-1">${w.player}</h1>
      <${Trouble} trouble=${trouble} />`;
  // The page lacks the titles of voided finds, and the file those of removed treasures.
  /** @type {Player} */
  const value = { ...page, titles: new Map([...titlesOf(file), ...Object.entries(page.titles ?? {})]) };
  const all = { hunt, player: value, close, again, doer };
  const unban = () => doer.run(() => liftBan(`${path}/ban`).then(again), w.isUnbanned(callHim(value)));
  return html`<p><a href=${`#/hunt/${hunt}`}>← ${hunt}</a></p>
    <div class="title">
      <h1 tabindex="-1">${callHim(value)}</h1>
      ${value.banned && html`<span class="badge over">${w.banned}</span>`}
    </div>
    <p>
      ${w.hasPoints(Number(value.score))}${value.rank ? `, ${w.hasRank(value.rank)}` : ""} ${" "}<small class="quiet"
        >${id}</small
      >
    </p>
    <${Trouble} trouble=${trouble} />
    <div class="columns">
      <div>
        <${Finds} player=${value} ask=${(/** @type {string} */ treasure) => ask(`void ${treasure}`)} />
        <${Corrections} ...${all} />
      </div>
      <div>
        <${Points} ...${all} />
        <${Name} key=${value.name} ...${all} />
        <section class="card" aria-labelledby="hand">
          <h2 id="hand">${w.hand}</h2>
          <p class="buttons">
            ${value.banned ? html`<button onClick=${unban}>${w.unban}</button>` : html`<button onClick=${() => ask("ban")}>${w.ban}…</button>`}
            ${file?.join && html`<button onClick=${() => ask("token")}>${w.newToken}…</button>`}
            <button class="danger" onClick=${() => ask("erase")}>${w.erase}…</button>
          </p>
        </section>
      </div>
    </div>
    ${asked === "ban" && html`<${Ban} ...${all} />`} ${asked === "token" && html`<${NewToken} ...${all} />`}
    ${asked === "erase" && html`<${Erase} ...${all} />`}
    ${asked.startsWith("void ") && html`<${Void} ...${all} treasure=${asked.slice(5)} />`}`;
}
