/** The views of /play about who is playing: joining, and a token that no longer works. */
import { BASE_PATH } from "../shared/base.js";
import { ask, Problem, Silence } from "../shared/cluster.js";
import { Languages } from "../shared/languages.js";
import { heldCode } from "./actions.js";
import { CodeInput } from "./code.js";
import { MainButton, Note, View } from "./dock.js";
import { isBusy } from "./identity.js";
import { Greeting } from "./lobby.js";
import { Schedule } from "./schedule.js";
import { game, hunt, isolated, isTeam, look, phase, say, view, wording, words } from "./session.js";
import { Link } from "./station.js";
import { html, useLayoutEffect, useRef, useState } from "../vendor/preact.js";

/** @typedef {import("../vendor/preact.js").Children} Children */

/** A warning is not worth a longer wait. */
const NAME_CHECK_MS = 3000;

/** Only iOS has this member. */
const isHomeScreenApp = /** @type {{ standalone?: boolean }} */ (navigator).standalone === true;

/** @param {unknown} error */
export function describeFailure(error) {
  if (isBusy(error)) return error instanceof Silence ? words.serverBusy : words.tooMany;
  if (!(error instanceof Problem)) return words.noNode;
  if (error.code === "wrong_code" || error.field === "code") return words.wrongCode;
  if (error.code === "invalid_name")
    return words.badName[/** @type {{ why?: string }} */ (error.told).why ?? ""] ?? words.badName.other;
  if (error.code === "join_closed") return words.joinClosed;
  if (error.code === "full") return words.huntFull;
  if (error.code === "name_locked") return words.nameLocked;
  if (error.code === "admin_only") return words.nameFixed;
  if (error.code === "no_join") return words.noJoin;
  return words.refused(error.message);
}

const knowsJoinCode = () => game.info?.join_code !== undefined || view.joinCode !== "";

/** @param {{ action?: Children, children: Children }} props The frame of these views, which ends with the languages. */
function Gate({ action, children }) {
  const onChange = (/** @type {boolean} */ loaded) => say(loaded ? "" : words.noLanguage);
  return html`<${View} kind="entrance" side=${false} action=${action}
    >${children}<${Languages} onChange=${onChange}
  /><//>`;
}

/**
 * Whether another player has the name. Rejects only for a wrong code, so that it is not tried twice.
 *
 * @param {string} name
 * @param {string} code
 */
async function isNameTaken(name, code) {
  // The limit is for all nodes together, since a range that is down would hold up each of them in turn.
  const limit = new AbortController();
  setTimeout(() => limit.abort(), NAME_CHECK_MS);
  try {
    const asking = { method: "POST", json: { name, code }, signal: limit.signal };
    return (await ask(`/v1/hunts/${hunt}/name-check`, asking)).taken === true;
  } catch (error) {
    if (error instanceof Problem && error.code === "wrong_code") throw error;
    return false;
  }
}

function DivisionChoice() {
  const options = game.info?.display?.divisions?.map(
    ({ id, title }) => html`<option key=${id} value=${id} defaultSelected=${id === view.division}>${title}</option>`,
  );
  return (
    options &&
    html`<label
      >${words.division}<select name="division" required key=${view.division}>
        <option value="">${words.choose}</option>
        ${options}
      </select></label
    >`
  );
}

/** @param {{ before?: Children, children?: Children }} props shown above and below the form */
function JoinView({ before, children }) {
  const [trouble, setTrouble] = useState(view.joinFailure);
  const [asking, setAsking] = useState(false);
  const [taken, setTaken] = useState("");
  const alert = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => void (trouble && alert.current?.scrollIntoView({ block: "nearest" })), [trouble]);
  const publicCode = game.info?.join_code;
  const onSubmit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    const [name, code] = [
      String(form.get("name")).trim(),
      publicCode ?? String(form.get("code") ?? view.joinCode).trim(),
    ];
    if (asking) return;
    setAsking(true);
    setTrouble("");
    try {
      // With a key, the name may be the player's own, from a join whose response was lost.
      const mustWarn = name !== taken && game.me.key === undefined && (await isNameTaken(name, code));
      if (mustWarn) setTrouble(`${words.nameTaken(isolated(name))} ${wording().playingAlready}`);
      else await game.join(name, code, undefined, form.get("division")?.toString());
      setTaken(mustWarn ? name : "");
    } catch (error) {
      const failure = describeFailure(error);
      if (failure === words.wrongCode) view.isCodeWrong = true;
      setTrouble(failure);
      if (publicCode !== undefined) game.refresh(); // the organiser may have replaced it
    }
    setAsking(false);
  };
  const asksForCode = publicCode === undefined && (view.joinCode === "" || view.isCodeWrong);
  const label = asking ? words.joining : taken ? words.joinAnyway : words.start;
  // `maxlength` counts UTF-16 units and would cut an emoji in half, so the server judges the lengths.
  return html`<${Gate} action=${html`<${MainButton} form="join" label=${label} busy=${asking} />`}>
    <h2 tabindex="-1">${words.join}</h2>
    ${before}
    <form id="join" class="join" onSubmit=${onSubmit}>
      <label
        >${wording().name}<input
          name="name"
          required
          dir="auto"
          autocomplete="nickname"
          defaultValue=${game.me.name ?? ""}
          onInput=${() => setTaken("")}
      /></label>
      ${asksForCode && html`<label>${words.code}<${CodeInput} key=${view.joinCode} text=${view.joinCode || (game.me.code ?? "")} /></label>`}
      <${DivisionChoice} />
      <p class="feedback" role="alert" ref=${alert}>${trouble}</p>
      <p class="quiet small">
        ${asksForCode ? wording().joinIntro : wording().joinIntroWithCode}${" "}
        <${Link} url=${look().privacy} label=${() => words.privacy} />
      </p>
    </form>
    ${children}
  <//>`;
}

/** On an iPhone, a page on the home screen has storage of its own, and links open in Safari instead. */
function PasteLink() {
  const onSubmit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const link = String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get("link"));
    const [fragment] = /#t=[\w.-]+(&e=[\w-]+)?/.exec(link) ?? [];
    if (fragment === undefined) say(words.brokenLink);
    else location.hash = fragment;
  };
  return html`<section>
    <form onSubmit=${onSubmit}>
      <p>${words.pasteIntro(isTeam() ? words.addPhone : words.transfer)}</p>
      <label>${isTeam() ? words.teamLink : words.transferLink}<input name="link" required autocomplete="off" /></label>
      <button>${words.paste}</button>
    </form>
  </section>`;
}

/** A scanner or a chat app may open a link in a browser of its own, which does not know the phone's player. */
function PlayingAlready() {
  const code = heldCode();
  if (code === "") return html`<p class="quiet">${wording().playingAlready}</p>`;
  return html`<${Note} icon="code"
    ><p>${words.playingAlreadyCode}</p>
    <p class="code">${code}</p><//
  >`;
}

export function Replaced() {
  const waiting = game.outbox?.waiting().length ?? 0;
  // A team that came by its card is on the organiser's list. Joining again would add a second one.
  const mayJoin = !game.info?.join_closed && !(isTeam() && game.me.key === undefined);
  return html`<${Gate}>
    <${Note} icon="warning" tone="alarm" role="alert">${isTeam() ? words.teamCardReplaced : words.tokenDead}<//>
    ${waiting > 0 && html`<p>${words.keptForNewLink} ${mayJoin && words.wouldDrop(waiting)}</p>`}
    ${mayJoin && html`<button onClick=${() => game.forget()}>${wording().joinAnew}</button>`}
  <//>`;
}

/** The player may have been erased as well, which the page cannot tell. So it is their choice. */
export function Restored() {
  return html`<${JoinView} before=${html`<${Note} icon="message">${words.restored}<//>`}>
    <button onClick=${() => game.forget()}>${words.forgetMe}</button>
  <//>`;
}

/** @param {{ text: string, isAlarm?: boolean }} props A view that says one thing. */
export const Statement = ({ text, isAlarm }) =>
  html`<${Gate}><${Note} icon=${isAlarm ? "warning" : "clock"} tone=${isAlarm ? "alarm" : "calm"}>${text}<//><//>`;

export function Entrance() {
  const { info, me } = game;
  const over = phase() === "over";
  const obstacle = info !== undefined && (info.join ? info.join_closed && words.joinClosed : words.noJoin);
  // A join whose response was lost can be retried after joining has closed.
  const mayTry = !over && (!obstacle || (info?.join && me.key !== undefined));
  const byCard = isTeam() && info?.join && !over && (me.reset || obstacle);
  const scanned = heldCode() !== "";
  // Whoever has scanned a card but cannot join with it is probably a player in the wrong browser.
  const strayed = scanned && !(mayTry && knowsJoinCode());
  const before = html`${me.gone && html`<${Note} icon="message" role="alert">${me.reset ? wording().reset : words.gone}<//>`}
  ${isHomeScreenApp && html`<${PasteLink} />`} ${obstacle && !byCard && html`<${Note} icon="lock">${obstacle}<//>`}
  ${
    byCard &&
    html`<h2>${words.scanCard}</h2>
      <p>${words.scanCardHow}</p>
      <a class="button" href="${BASE_PATH}/">${words.typeCard}</a>`
  }
  ${strayed && !over && html`<${PlayingAlready} />`}`;
  const already = html`<details class="already">
    <summary>${wording().playingAlreadyLink}</summary>
    <${PlayingAlready} />
  </details>`;
  const after = html`<${Schedule} /><${Greeting} text=${over ? look().farewell : look().welcome} />
    ${!strayed && !over && (scanned || !me.gone) && already}`;
  return mayTry ? html`<${JoinView} before=${before}>${after}<//>` : html`<${Gate}>${before}${after}<//>`;
}
