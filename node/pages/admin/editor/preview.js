/** The editor's preview: /play in a frame the size of a phone, and the controls that stand in for the world. */
import { html, useEffect, useLayoutEffect, useMemo, useRef, useState } from "../../vendor/preact.js";
import { Trouble as ErrorMessage } from "../parts.js";
import { PreviewGame } from "./preview-game.js";
import { numberedName } from "./stations/words.js";
import { moment, w } from "../words.js";
import { wordsOf } from "../../shared/words.js";

/** @type {typeof import("./words/preview-en.js").default} */
const words = wordsOf("preview");

/** Those of play.html, and the frame's own. */
const STYLE_SHEETS = ["style", "picture", "play", "play-celebration", "preview-frame"];
/** The places that are not stations. No id has a colon. */
const [AWAY, REAL] = [":away", ":real"];
/** How far "away" is outside the radius of every station. */
const AWAY_M = 150;
const METRES_PER_DEGREE = 111_000;

/** @typedef {{ id: string, at: import("../../shared/map-places.js").Geo, radius: number }} Placed */

/** @type {(hunt: Definition) => Station[]} */
const stationsOf = (hunt) => hunt.treasures;

/**
 * @param {Definition} hunt
 * @param {string} choice a station's id, AWAY or REAL
 * @returns {PreviewGame["position"]}
 */
function positionOf(hunt, choice) {
  if (choice === REAL) return "real";
  const placed = /** @type {Placed[]} */ (stationsOf(hunt).filter(({ at }) => at && "lat" in at));
  const { at } = placed.find(({ id }) => id === choice) ?? {};
  if (at !== undefined) return at;
  const south = placed.map(({ at, radius }) => ({
    lat: Math.max(-90, at.lat - (radius + AWAY_M) / METRES_PER_DEGREE),
    lon: at.lon,
  }));
  return south.sort((a, b) => a.lat - b.lat)[0] ?? { lat: 0, lon: 0 };
}

/**
 * The frame loads no URL, so the security policy need not allow framing, and it inherits that policy. It gives the
 * page its own viewport, styles and module instances.
 *
 * @param {{ game: PreviewGame }} props
 */
function Phone({ game }) {
  const onLoad = (/** @type {Event} */ { currentTarget }) => {
    const frame = /** @type {HTMLIFrameElement} */ (currentTarget);
    const page = frame.contentDocument;
    if (page?.URL !== "about:srcdoc") return;
    Object.assign(frame, { game });
    const url = (/** @type {string} */ file) => new URL(file, import.meta.url).href;
    const element = (/** @type {string} */ tag, /** @type {object} */ props) =>
      Object.assign(page.createElement(tag), props);
    page.head.append(
      ...STYLE_SHEETS.map((name) => element("link", { rel: "stylesheet", href: url(`${name}.css`) })),
      element("script", { type: "module", src: url("preview-frame.js") }),
    );
  };
  return html`<iframe class="preview-phone" title=${words.phone} srcdoc="" onLoad=${onLoad}></iframe>`;
}

/** @param {{ game: PreviewGame, hunt: Definition, choice: string, choose: (choice: string) => void }} props */
function Whereabouts({ game, hunt, choice, choose }) {
  const flat = game.played?.info.plane === "flat";
  const stations = stationsOf(hunt);
  const open = new Set(game.played?.player.open?.map(({ id }) => id));
  const group = (/** @type {string} */ label, /** @type {boolean} */ isOpen) => {
    const options = stations.flatMap((station, at) => {
      const { id } = station;
      if (open.has(id) !== isOpen) return [];
      return html`<option key=${id} value=${id} selected=${id === choice}>${numberedName(station, at)}</option>`;
    });
    return options.length > 0 && html`<optgroup label=${label}>${options}</optgroup>`;
  };
  const { code, scan, answers, photo, at } = stations.find(({ id }) => id === choice) ?? {};
  const place = flat && !photo ? at : undefined;
  const answer = answers?.[0];
  const facts = [(code ?? scan) && words.code(code ?? scan ?? ""), answer !== undefined && words.answer(answer)];
  const onChange = (/** @type {Event} */ { target }) => choose(/** @type {HTMLSelectElement} */ (target).value);
  const claim = () => game.phone?.claim({ ...place, code }, choice === hunt.timer?.finish);
  return html`<div class="preview-place">
    <label for="preview-place">${words.standAt}</label>
    <select id="preview-place" value=${choice} onChange=${onChange}>
      <option value=${AWAY}>${words.away}</option>
      ${!flat && isSecureContext && html`<option value=${REAL}>${words.real}</option>`}
      ${group(words.openNow, true)}${group(words.others, false)}
    </select>
    ${(code || (place && answer === undefined)) && html`<button onClick=${claim}>${code ? words.scan : words.tap}</button>`}
    ${scan && html`<button onClick=${() => game.phone?.scan(scan)}>${words.scan}</button>`}
    <p class="quiet" aria-live="polite">${facts.filter(Boolean).join(" · ")}</p>
  </div>`;
}

/** @param {{ game: PreviewGame, hunt: Definition, restart: (nextTeam: boolean) => void }} props */
function Controls({ game, hunt, restart }) {
  const { next_ms, start_ms = 0, info } = game.played ?? {};
  const personal = Boolean(hunt.route) || stationsOf(hunt).some(({ one_of }) => one_of);
  const missing = game.reactionsMissing();
  // The game reports a failure as its trouble.
  const ignore = () => {};
  const skip = (/** @type {number} */ ms) => () => game.skipTo(ms).catch(ignore);
  const receive = () => game.receiveReactions().catch(ignore);
  return html`<div class="preview-controls">
    <div class="buttons">
      <button onClick=${() => restart(false)}>${words.restart}</button>
      ${personal && html`<button onClick=${() => restart(true)}>${words.nextTeam}</button>`}
      ${
        next_ms &&
        html`<button onClick=${skip(next_ms)}>
          ${next_ms === info?.closes_at_ms ? words.skipToEnd : words.skipTo(moment(next_ms))}
        </button>`
      }
      ${game.moments().map(([name, ms]) => html`<button key=${name} onClick=${skip(ms)}>${words.skips[name]}</button>`)}
      ${missing > 0 && html`<button onClick=${receive}>${words.receive(missing)}</button>`}
    </div>
    <ul class="quiet">
      <li>${words.nothingKept}</li>
      ${Math.abs(game.now() - Date.now()) > 60_000 && html`<li>${words.clock(moment(Math.max(start_ms, game.now())))}</li>`}
      <li>${words.noLimits}</li>
    </ul>
  </div>`;
}

/** @param {{ id: string, hunt: Definition, close: () => void }} props `hunt` as the dry run understood it */
export function Preview({ id, hunt, close }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const [{ team, round }, setRound] = useState({ team: 1, round: 0 });
  const [choice, setChoice] = useState(AWAY);
  const [, redraw] = useState({});
  // Closing the element, rather than removing it, returns the focus to where it was.
  const dismiss = () => dialog.current?.close();
  const game = useMemo(() => {
    const name = (hunt.look?.teams ? words.team : words.player)(team);
    const setup = { id, hunt, team, name, position: positionOf(hunt, AWAY) };
    return new PreviewGame(setup, { changed: () => redraw({}), close: dismiss });
  }, [round]);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  useEffect(() => void game.play().catch(() => {}), [game]);
  const restart = (/** @type {boolean} */ nextTeam) => {
    setRound({ team: team + Number(nextTeam), round: round + 1 });
    setChoice(AWAY);
  };
  const choose = (/** @type {string} */ next) => {
    setChoice(next);
    game.position = positionOf(hunt, next);
    game.phone?.moved();
  };
  // The controls stay during a restart, so that the focus does too.
  const running = game.played !== undefined || round > 0;
  const { trouble } = game;
  const tooLong = trouble?.code === "too_many_actions";
  return html`<dialog
    ref=${dialog}
    class="preview ${running ? "running" : ""}"
    onClose=${close}
    aria-labelledby="preview-title"
  >
    <div class="preview-head">
      <h2 id="preview-title">${words.title}</h2>
      <button onClick=${dismiss}>${w.close}</button>
      ${tooLong ? html`<p class="trouble" role="alert">${words.tooLong}</p>` : html`<${ErrorMessage} trouble=${trouble} />`}
      ${!running && !trouble && html`<p class="quiet" role="status">${words.loading}</p>`}
      ${trouble && !game.played && html`<button onClick=${() => game.play().catch(() => {})}>${words.retry}</button>`}
    </div>
    ${
      running &&
      html`<${Whereabouts} game=${game} hunt=${hunt} choice=${choice} choose=${choose} />
        ${game.played ? html`<${Phone} key=${round} game=${game} />` : html`<div class="preview-phone"></div>`}
        <${Controls} game=${game} hunt=${hunt} restart=${restart} />`
    }
  </dialog>`;
}
