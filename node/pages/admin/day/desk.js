/** The page that a desk link opens: it checks one voucher at a time, and hands its prize over. */
import { html, useEffect, useMemo, useRef, useState } from "../../vendor/preact.js";
import { checkDesk, readInfo, send } from "../api.js";
import { useHanding } from "./handing.js";
import { Handovers } from "./handovers.js";
import { usePolled } from "../parts.js";
import { CHECK_MS, Voucher } from "./voucher.js";
import { voucherCodeOf } from "./voucher-code.js";
import { Silence } from "../../shared/cluster.js";
import { namesOf, stationTitle } from "../../shared/names.js";
import { wordsOf } from "../../shared/words.js";

/** @typedef {import("./handing.js").Win} Win */

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

const TITLE_MS = 60_000;
const ACCESS_MS = 5000;

/**
 * @param {string} id The hunt's.
 * @param {string} code
 * @returns {Promise<{ win?: Win }>}
 */
async function lookUp(id, code) {
  // Crockford's base32 has no U, so the server would reject the code.
  if (code.includes("U")) return {};
  const { value } = await send("GET", `/v1/hunts/${id}/awards?voucher=${code}`);
  const [award] = value.awards;
  const winner = award?.winners.find((/** @type {{ voucher?: string }} */ { voucher }) => voucher === code);
  if (!winner && value.behind_since_ms !== undefined) throw new Silence("the list of winners is out of date", true);
  if (!winner) return {};
  const { treasure, title } = award;
  return {
    win: {
      key: code,
      player: winner.player,
      treasure,
      prize: stationTitle(treasure, title),
      label: namesOf([winner])[0],
    },
  };
}

/** @param {{ id: string, code: string, handing: import("./handing.js").Handing }} props The code is its `key` too. */
function LookedUp({ id, code, handing }) {
  // A code never changes its winner.
  const found = useRef(/** @type {{ win?: Win }} */ ({}));
  const read = async () => (found.current.win ? found.current : (found.current = await lookUp(id, code)));
  const { value, trouble } = usePolled(read, CHECK_MS, []);
  return html`<${Voucher}
    ...${{ code, handing }}
    win=${value?.win}
    missing=${value !== undefined}
    lookupTrouble=${trouble}
  />`;
}

/** @param {{ id: string, code: string, doer: Notifier, again: () => void }} props `code` is from a voucher's link. */
export function Desk({ id, code: linked, doer, again }) {
  const [text, setText] = useState(linked);
  const field = useRef(/** @type {HTMLInputElement | null} */ (null));
  const handing = useHanding(
    useMemo(() => new Handovers(id), []),
    doer,
  );
  const hunt = usePolled(() => readInfo(id), TITLE_MS, []).value;
  const status = usePolled(checkDesk, ACCESS_MS, []).trouble?.status;
  useEffect(() => void ((status === 401 || status === 404) && again()), [status]);
  useEffect(doer.clear, [text]);
  const code = voucherCodeOf(text);
  // A hand scanner ends with Enter, and its next code must replace this one.
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    if (code) setText(code);
    requestAnimationFrame(() => field.current?.select());
  };
  return html`<div class="desk">
    <h1 tabindex="-1">${w.desk.title}</h1>
    <p class="quiet"><bdi>${hunt?.title ?? "\u00a0"}</bdi></p>
    <form onSubmit=${submit}>
      <label>
        ${w.desk.code}
        <input
          ref=${field}
          type="search"
          autocomplete="off"
          autocorrect="off"
          autocapitalize="characters"
          spellcheck=${false}
          value=${text}
          onFocus=${() => field.current?.select()}
          onInput=${(/** @type {EventOn} */ event) => setText(event.target.value)}
        />
      </label>
    </form>
    ${
      code
        ? html`<${LookedUp} key=${code} ...${{ id, code, handing }} />`
        : html`<p class="quiet" role="status">${text.trim() ? w.codeLength : w.desk.help}</p>`
    }
    ${handing.dialog}
  </div>`;
}
