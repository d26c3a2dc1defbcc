/** The views of /play about who is playing: joining, and a token that no longer works. */
import { BASE_PATH } from "../shared/base.js";
import { Problem, Silence } from "../shared/cluster.js";
import { heldCode } from "./actions.js";
import { Greeting } from "./greetings.js";
import { isBusy } from "./identity.js";
import { Dropped, Notices } from "./notices.js";
import { CodeInput, Link } from "./question.js";
import { game, isTeam, look, phase, say, view, wording, words } from "./session.js";
import { html, useState } from "../vendor/preact.js";

// The pages of earlier releases import these from here.
export { CodeInput, Greeting };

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

function JoinForm() {
  const [trouble, setTrouble] = useState(view.joinFailure);
  const [asking, setAsking] = useState(false);
  const publicCode = game.info?.join_code;
  const onSubmit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
    setAsking(true);
    setTrouble("");
    try {
      await game.join(String(form.get("name")).trim(), publicCode ?? String(form.get("code")).trim());
    } catch (error) {
      setTrouble(describeFailure(error));
      if (publicCode !== undefined) game.refresh(); // the organiser may have replaced it
    }
    setAsking(false);
  };
  // `maxlength` counts UTF-16 units and would cut an emoji in half, so the server judges the lengths.
  return html`<section class="join card">
    <form onSubmit=${onSubmit}>
      <h2>${words.join}</h2>
      <p>${knowsJoinCode() ? wording().joinIntroWithCode : wording().joinIntro}</p>
      <label
        >${wording().name}<input
          name="name"
          required
          dir="auto"
          autocomplete="nickname"
          defaultValue=${game.me.name ?? ""}
      /></label>
      ${
        publicCode === undefined &&
        html`<label>
          ${words.code}<${CodeInput} key=${view.joinCode} text=${view.joinCode || (game.me.code ?? "")} />
        </label>`
      }
      <p role="alert">${trouble}</p>
      <button class="main" disabled=${asking}>${asking ? words.joining : words.start}</button>
      <${Link} url=${look().privacy} label=${() => words.privacy} />
    </form>
  </section>`;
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
  return html`<section class="card">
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
  return html`<div class="notice">
    <p>${words.playingAlreadyCode}</p>
    <p class="code">${code}</p>
  </div>`;
}

/** Why the last link was not accepted. */
const Said = () => view.said.text !== "" && html`<p class="notice alarm" role="alert">${view.said.text}</p>`;

function ScanCard() {
  return html`<section class="lobby card">
    <h2>${words.scanCard}</h2>
    <p>${words.scanCardHow}</p>
    <a class="button" href="${BASE_PATH}/">${words.typeCard}</a>
  </section>`;
}

export function Replaced() {
  const waiting = game.outbox?.waiting().length ?? 0;
  // A team that came by its card is on the organiser's list. Joining again would add a second one.
  const mayJoin = !game.info?.join_closed && !(isTeam() && game.me.key === undefined);
  return html`<main>
    <p class="notice alarm">${isTeam() ? words.teamCardReplaced : words.tokenDead}</p>
    ${view.said.text === words.oldCard && html`<${Said} />`}
    ${waiting > 0 && html`<p class="next">${words.keptForNewLink} ${mayJoin && words.wouldDrop(waiting)}</p>`}
    ${mayJoin && html`<p class="next"><button onClick=${() => game.forget()}>${wording().joinAnew}</button></p>`}
  </main>`;
}

/** The player may have been erased as well, which the page cannot tell. So it is their choice. */
export function Restored() {
  return html`<main>
    <p class="notice">${words.restored}</p>
    <${JoinForm} />
    <p class="next"><button onClick=${() => game.forget()}>${words.forgetMe}</button></p>
  </main>`;
}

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
  const greeting = html`<${Greeting} text=${over ? look().farewell : look().welcome} />`;
  const already = html`<details class="already">
    <summary>${wording().playingAlreadyLink}</summary>
    <${PlayingAlready} />
  </details>`;
  return html`<main>
    ${me.gone && html`<p class="notice" role="status">${me.reset ? wording().reset : words.gone}</p>`}
    <${Dropped} />
    <${Notices} />
    ${!scanned && greeting} <${Said} />
    ${isHomeScreenApp && html`<${PasteLink} />`} ${obstacle && !byCard && html`<p class="notice">${obstacle}</p>`}
    ${byCard && html`<${ScanCard} />`} ${strayed && !over && html`<${PlayingAlready} />`}
    ${mayTry && html`<${JoinForm} />`} ${!strayed && !over && (scanned || !me.gone) && already} ${scanned && greeting}
  </main>`;
}
