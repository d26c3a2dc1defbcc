/** A player's page: what they have found and are looking for, and the organiser's corrections. */
import { html, useEffect, useState } from "../../vendor/preact.js";
import { correct, send } from "../api.js";
import { Frame } from "./day.js";
import { DivisionCard, describeDivision } from "./divisions.js";
import { ShownToTeam, describe } from "./event-text.js";
import { voidFind } from "./grants.js";
import { Badge, Dialog, Reason, Trouble, usePolled } from "../parts.js";
import { Give } from "./pass-on.js";
import { readPhotos, rejectPhoto } from "./photo-requests.js";
import { PhotoWarning } from "./photo-warning.js";
import { photoWords } from "./photo-words.js";
import { mergeCredits, tallyOf } from "./progress-rules.js";
import { titlesOf } from "../publish.js";
import { RemoveTeam } from "./remove-team.js";
import { OtherStations, StationHelp, describeFinds, nounOf, useRescue } from "./rescue.js";
import { rescueWords } from "./rescue-words.js";
import { useIsRanked } from "./roster.js";
import { Card } from "./team-list.js";
import { TeamMessage, reasonIn } from "./team-message.js";
import { TimerCard } from "./timer.js";
import { roleOf, stationsOf } from "./timer-rules.js";
import { t } from "../team-rules.js";
import { clock, signed, treasureName, w } from "../words.js";
import { wordsOf } from "../../shared/words.js";

/**
 * @typedef {import("../parts.js").Doer} Doer
 * @typedef {{ player: string, name?: string, score: string, banned?: boolean, rank?: number, last_seq: string,
 *             found: string[], pending: string[], won: string[], lost: string[], open?: { id: string }[],
 *             how?: Record<string, string>, titles?: Map<string, string | undefined>, file?: Tree,
 *             points?: Record<string, number>, timer?: import("./timer-rules.js").Timer, division?: string,
 *             division_rank?: number }} Player
 * @typedef {import("./rescue.js").Rescue} Rescue
 * @typedef {Pick<Player, "player" | "name" | "titles" | "file"> & { score?: string, won?: string[],
 *             pending?: string[] }} Subject
 * @typedef {{ player: string, seq: string, outcome: string, voided?: boolean, points: number, time_ms: number,
 *             photo?: import("./photo-requests.js").Photo }} Claim
 * @typedef {{ type: string, range: number, hlc: string, time_ms: number, key?: string, points?: number, withdrawn?: true,
 *             treasure?: string, reason?: string, show_reason?: boolean, by?: string,
 *             role?: "administrator" | "organiser" }} Correction
 * @typedef {{ hunt: string, player: Player, close: () => void, again: () => Promise<void>, doer: Doer }} Asked
 */

/** @type {typeof import("./words/finale-en.js").default} */
const finale = wordsOf("finale");

/** More open treasures are folded. */
const OPEN_SHOWN = 4;

/** @param {Subject} player */
const nameOf = (player) => player.name || player.player.slice(0, 8);

/**
 * @param {Subject} player
 * @param {string} treasure
 */
const nameFor = (player, treasure) => treasureName(treasure, player.titles?.get(treasure), player.file);

/** The player whom a correction affects. Names are not unique. */
const Whom = (/** @type {{ player: Subject }} */ { player }) =>
  html`<p class="whom">
    <b>${nameOf(player)}</b> ${player.score && w.hasPoints(Number(player.score))}
    ${player.won !== undefined && player.won.length > 0 && html`<br />★ ${player.won.map((id) => nameFor(player, id)).join(", ")}`}
  </p>`;

/** @param {string} path Of the ban. */
async function liftBan(path) {
  try {
    await correct("DELETE", path);
  } catch (error) {
    const { status, code } = /** @type {import("../api.js").Refusal} */ (error);
    throw status === 422 && code === "full" ? new Error(t.unbanFull) : error;
  }
}

/**
 * The ban is followed by a dialog for each prize that is to be voided.
 * @param {Omit<Asked, "player"> & { player: Subject }} props
 */
export function Ban({ hunt, player, close, again, doer }) {
  const path = `/v1/hunts/${hunt}/players/${player.player}/ban`;
  const offered = player.won ?? [];
  const [[treasure, ...later], setPrizes] = useState(/** @type {string[]} */ ([]));
  const act = async (/** @type {FormData} */ fields) => {
    await correct("PUT", path, { reason: fields.get("reason") });
    await again();
    doer.tell(w.isBanned(nameOf(player)), () => liftBan(path).then(again));
    setPrizes(fields.getAll("prize").map(String));
    return fields.has("prize");
  };
  if (treasure) {
    const next = () => (later.length > 0 ? setPrizes(later) : close());
    return html`<${Void} key=${treasure} ...${{ hunt, player, treasure, again, doer }} close=${next} />`;
  }
  return html`<${Dialog} title=${w.ban} label=${w.ban} danger ...${{ close, act }}>
    <${Whom} player=${player} />
    <p>${w.banHelp}</p>
    ${offered.length > 0 && html`<p>${finale.banKeepsPrizes}</p>`}
    ${offered.map(
      (id) =>
        html`<label class="tick"
          ><input type="checkbox" name="prize" value=${id} defaultChecked /> ${w.voidTitle(nameFor(player, id))}</label
        >`,
    )}
    ${Boolean(player.pending?.length) && html`<p class="advice">${finale.banPending}</p>`}
    <${Reason} />
  <//>`;
}

/**
 * The player's valid claim on a treasure, from the list of everyone's, with its photo if it has one.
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
    if (claim) {
      const { photos } = await readPhotos(hunt, { player });
      return { ...claim, photo: photos.find((one) => one.seq === claim.seq) };
    }
    cursor = value.next_cursor ?? "";
  } while (cursor);
  return undefined;
}

/**
 * The void of an award is followed by the dialog that gives its unit to somebody else.
 * @param {Omit<Asked, "player"> & { player: Subject, treasure: string }} props
 */
export function Void({ hunt, player, treasure, close, again, doer }) {
  const [isFreed, setFreed] = useState(false);
  const [claim, setClaim] = useState(/** @type {Claim | undefined} */ (undefined));
  const [trouble, setTrouble] = useState(/** @type {Error | undefined} */ (undefined));
  useEffect(() => {
    findClaim(hunt, treasure, player.player).then(
      (found) => (found ? setClaim(found) : setTrouble(new Error(w.noClaim))),
      setTrouble,
    );
  }, [hunt, treasure, player.player]);
  const act = async (/** @type {FormData} */ fields) => {
    if (claim?.photo) await rejectPhoto(hunt, claim.photo, reasonIn(fields));
    else if (claim) await voidFind(hunt, player.player, claim.seq, reasonIn(fields));
    await again();
    doer.tell(w.isVoided(nameFor(player, treasure), nameOf(player)));
    const frees = claim?.outcome === "won";
    setFreed(frees);
    return frees;
  };
  if (isFreed) return html`<${Give} ...${{ hunt, treasure, close, again, doer }} />`;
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
    <p><strong>${w.noWayBack}</strong> ${claim?.photo ? photoWords.rejectHelp : w.voidHelp}</p>
    ${roleOf(player.file, treasure) && html`<p class="caution">${rescueWords.timer.runsOn}</p>`}
    ${claim?.photo && html`<p class="caution">${photoWords.deletes.photo}</p>`}
    <${TeamMessage} />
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
    <${PhotoWarning} file=${player.file} of="player" />
  <//>`;
}

/** Each adjustment has its own key, so that a retry counts once. */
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
      await correct("PUT", path, { points, reason: reasonIn(fields) });
      setKey(newKey());
      form.reset();
      await again();
    };
    void doer.run(give, w.isAdjusted(nameOf(player), points), () => correct("DELETE", path).then(again));
  };
  return html`<section class="card" aria-labelledby="points">
    <h2 id="points">${w.points}</h2>
    <form onSubmit=${submit}>
      <div class="row">
        <label>${w.pointsLabel}<input name="points" type="number" min="-1000000" max="1000000" required /></label>
        <${TeamMessage} key=${key} />
      </div>
      <p class="buttons"><button class="main">${w.adjust}</button></p>
    </form>
  </section>`;
}

/**
 * @param {Omit<Asked, "close">} props
 * @param {string} name "" removes it.
 */
function rename({ hunt, player, again, doer }, name) {
  const put = (/** @type {string} */ name) =>
    send("PUT", `/v1/hunts/${hunt}/players/${player.player}/name`, { name }).then(again);
  return doer.run(
    () => put(name),
    name ? w.isNamed(name) : w.isNameless,
    () => put(player.name ?? ""),
  );
}

/** @param {Omit<Asked, "close">} props */
function Name(props) {
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const name = String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get("name"));
    void rename(props, name);
  };
  return html`<section class="card" aria-labelledby="name">
    <h2 id="name">${w.name}</h2>
    <form onSubmit=${submit}>
      <label>${w.nameLabel}<input name="name" required defaultValue=${props.player.name ?? ""} /></label>
      <p class="buttons"><button class="main">${w.rename}</button></p>
    </form>
  </section>`;
}

/** @param {{ player: Player, rescue: Rescue, ask: (dialog: string) => void }} props */
function Finds({ player, rescue, ask }) {
  const lists = /** @type {const} */ (["won", "found", "pending", "lost"]);
  return html`<section class="card" aria-labelledby="finds">
    <h2 id="finds">${w.finds}</h2>
    ${lists.every((list) => player[list].length === 0) && html`<p class="quiet">${w.noFinds}</p>`}
    <ul class="finds" role="list">
      ${lists.flatMap((list) =>
        player[list].map(
          (treasure) =>
            html`<li key=${list + treasure}>
              <div>
                <b>${list === "won" ? "★ " : ""}${nameFor(player, treasure)}</b>
                <span class="quiet">${w.has[player.how?.[treasure] ?? list]}</span>
              </div>
              ${
                (list === "found" || list === "won") &&
                roleOf(player.file, treasure) !== "start" &&
                html`<button
                  onClick=${() => ask(`void ${treasure}`)}
                  aria-label=${w.voidTitle(nameFor(player, treasure))}
                >
                  ${w.void}
                </button>`
              }
              ${(list === "found" || list === "won") && html`<${StationHelp} ...${rescue} id=${treasure} />`}
            </li>`,
        ),
      )}
    </ul>
  </section>`;
}

/**
 * The adjustments that count. The entry that follows a withdrawn one under the same key is its withdrawal.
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
      ${mergeCredits([...list].reverse()).map(
        (one) =>
          html`<li key=${`${one.range} ${one.hlc}`}>
            <time>${clock(one.time_ms)}</time>
            <span
              ><bdi dir="ltr"
                >${describe({ ...one, title: player.titles?.get(one.treasure ?? "") }, player.file)}${one.by ? `, ${one.by}` : ""}</bdi
              ><${ShownToTeam} line=${one} />${one.role && html` <${Badge}>${w.roles[one.role]}<//>`}</span
            >
            <b>${signed(one.points)}</b>
            ${stand.includes(one) && html`<button onClick=${() => withdraw(one)}>${w.undo}</button>`}
          </li>`,
      )}
    </ol>
  </section>`;
}

/**
 * With hints and solutions, for helping a team that calls.
 * @param {{ player: Player, file: import("../yaml.js").Tree, rescue: Rescue }} props
 */
function Open({ player, file, rescue }) {
  const ids = new Set(player.open?.map((one) => one.id));
  /** @type {import("../yaml.js").Tree[]} */
  const open = file.treasures.filter((/** @type {{ id: string }} */ one) => ids.has(one.id));
  if (open.length === 0 || player.banned) return null;
  const list = html`<ul class="sought" role="list">
    ${open.map(
      ({ id, hint, question, answers, code }) =>
        html`<li key=${id}>
          <b>${nameFor(player, id)}</b>
          ${[hint, question].map((text) => text && html`<p class="quiet" dir="auto">${text}</p>`)}
          ${
            (answers || code) &&
            html`<details>
              <summary>${t.solution}</summary>
              <bdi>${answers?.join(" · ") ?? code}</bdi>
            </details>`
          }
          <${StationHelp} ...${rescue} id=${id} />
        </li>`,
    )}
  </ul>`;
  return html`<section class="card" aria-labelledby="open">
    <h2 id="open">${t.sought}</h2>
    ${
      open.length > OPEN_SHOWN
        ? html`<details>
            <summary>${t.manyOpen(open.length)}</summary>
            ${list}
          </details>`
        : list
    }
  </section>`;
}

/** @param {Omit<Asked, "close"> & { file: Tree, ask: (dialog: string) => void }} props */
function RareActions({ file, ask, ...props }) {
  const { player } = props;
  return html`<details>
    <summary>${w.rarelyNeeded}</summary>
    <p class="buttons">
      ${player.name && html`<button onClick=${() => rename(props, "")}>${w.unname}</button>`}
      <button class="danger" onClick=${() => ask("erase")}>${w.erase}…</button>
      ${file.join && html`<button class="danger" onClick=${() => ask("remove")}>${rescueWords.remove[nounOf(file)]}…</button>`}
    </p>
    <p><small class="quiet">${player.player}</small></p>
  </details>`;
}

/** @param {{ day: import("./day.js").Day, page: any, again: () => Promise<void> }} props */
function Details({ day, page, again }) {
  const { file, doer } = day;
  const hunt = day.hunt.hunt;
  const [asked, ask] = useState("");
  const close = () => ask("");
  // The page lacks the titles of voided finds, and the file those of removed treasures.
  /** @type {Player} */
  const player = { ...page, file, titles: new Map([...titlesOf(file), ...Object.entries(page.titles ?? {})]) };
  const all = { hunt, player, close, again, doer };
  const rescue = useRescue(day, player, again);
  const noun = nounOf(file);
  const leave = () => (location.hash = `#/hunt/${hunt}`);
  const unban = () =>
    doer.run(() => liftBan(`/v1/hunts/${hunt}/players/${player.player}/ban`).then(again), w.isUnbanned(nameOf(player)));
  const { total, held } = tallyOf(stationsOf(file));
  const isRanked = useIsRanked(day, player.player);
  const facts = [
    w.hasPoints(Number(player.score)),
    isRanked && player.rank && Number(player.score) > 0 && w.hasRank(player.rank),
    describeDivision(file, player),
    total > 0 && describeFinds(held(page), total, player.how, file),
  ];
  return html`<p>${facts.filter(Boolean).join(" · ")}</p>
    <div class="columns">
      <div>
        ${file.timer && html`<${TimerCard} ...${{ day, player, again }} />`}
        <${Open} ...${{ player, file, rescue }} />
        <${Finds} ...${{ player, rescue, ask }} />
        <${OtherStations} ...${rescue} />
        <${Points} ...${all} />
      </div>
      <div>
        <${Corrections} ...${all} />
        <${Name} key=${player.name} ...${all} />
        ${file.divisions && html`<${DivisionCard} key=${`division ${player.division}`} ...${{ day, player, again }} />`}
        <section class="card" aria-labelledby="hand">
          <h2 id="hand">${w.hand}</h2>
          <p class="buttons">
            ${file.join && html`<button onClick=${() => ask("card")}>${t.cardOrPhone}…</button>`}
            ${player.banned ? html`<button onClick=${unban}>${w.unban}</button>` : html`<button onClick=${() => ask("ban")}>${w.ban}…</button>`}
          </p>
          <${RareActions} ...${{ ...all, file, ask }} />
        </section>
      </div>
    </div>
    ${asked === "card" && html`<${Card} hunt=${day.hunt} team=${player} close=${close} />`}
    ${asked === "ban" && html`<${Ban} ...${all} />`} ${asked === "erase" && html`<${Erase} ...${all} />`}
    ${asked === "remove" && html`<${RemoveTeam} ...${{ hunt, file, noun, doer, close }} team=${player} again=${leave} />`}
    ${asked.startsWith("void ") && html`<${Void} ...${all} treasure=${asked.slice(5)} />`}`;
}

/** @param {{ hunt: string, id: string, doer: Doer }} props */
export function PlayerPage({ hunt, id, doer }) {
  const path = `/v1/hunts/${hunt}/players/${id}`;
  const { value: page, trouble, again } = usePolled(async () => (await send("GET", path)).value, 4000, [path]);
  const heading = (/** @type {import("./day.js").Hunt | undefined} */ info) =>
    html`<p class="links">
        <a href=${`#/hunt/${hunt}`}>← <bdi>${info?.title || hunt}</bdi></a>
      </p>
      <div class="title">
        <h1 tabindex="-1">${page ? nameOf(page) : w.player}</h1>
        ${page?.banned && html`<span class="badge over">${w.banned}</span>`}
      </div>`;
  // A token that has been revoked gets the public page, which has no finds.
  const body = (/** @type {import("./day.js").Day} */ day) =>
    html`<${Trouble} trouble=${trouble} />${page?.found && html`<${Details} ...${{ day, page, again }} />`}`;
  return html`<${Frame} id=${hunt} section="progress" ...${{ doer, heading, body }} />`;
}
