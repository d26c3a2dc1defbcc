/** The button and the dialog that create a desk link, or end all of them. */
import { html, useState } from "../../vendor/preact.js";
import { send } from "../api.js";
import { OnlyThisMachine, SharedLink } from "../links.js";
import { Dialog } from "../parts.js";
import { moment, w as common } from "../words.js";
import { publicUrl } from "../../shared/public-url.js";
import { language, wordsOf } from "../../shared/words.js";

/** @type {typeof import("./words/finale-en.js").default} */
const w = wordsOf("finale");

const HOURS = [4, 12, 24, 72, 168, 720];
const DEFAULT_HOURS = 24;

function durationOf(/** @type {number} */ hours) {
  const [unit, count] = hours > 24 ? ["day", hours / 24] : ["hour", hours];
  return count.toLocaleString(language, { style: "unit", unit, unitDisplay: "long" });
}

/** @param {{ id: string, doer: Notifier, close: () => void }} props */
function DeskLinkDialog({ id, doer, close }) {
  const [ending, setEnding] = useState(false);
  const [issued, setIssued] = useState(/** @type {{ token: string, expires_ms: number } | undefined} */ (undefined));
  const act = async (/** @type {FormData} */ fields) => {
    setIssued((await send("POST", `/v1/hunts/${id}/desk`, { hours: Number(fields.get("hours")) })).value);
    return true;
  };
  if (ending) {
    const end = () => send("DELETE", `/v1/hunts/${id}/desk`).then(() => doer.tell(w.desk.areEnded));
    return html`<${Dialog} key="end" title=${w.desk.endAll} label=${w.desk.endAll} danger close=${close} act=${end}>
      <p>${w.desk.endHelp}</p>
    <//>`;
  }
  if (issued) {
    const link = `${publicUrl()}/admin#hunt=${id}&d=${issued.token}`;
    return html`<${Dialog} key="issued" title=${w.desk.link} label=${common.close} close=${close}>
      <p>${w.desk.linkReady(moment(issued.expires_ms))}</p>
      <${SharedLink} link=${link} label=${w.desk.link} title=${w.desk.title} />
      <${OnlyThisMachine} />
    <//>`;
  }
  const option = (/** @type {number} */ hours) =>
    html`<option value=${hours} defaultSelected=${hours === DEFAULT_HOURS}>${durationOf(hours)}</option>`;
  return html`<${Dialog} title=${w.desk.link} label=${w.desk.create} ...${{ close, act }}>
    <p>${w.desk.linkHelp}</p>
    <label
      >${w.desk.validFor}<select name="hours">
        ${HOURS.map(option)}
      </select></label
    >
    <p><button type="button" class="plain" onClick=${() => setEnding(true)}>${w.desk.endAll}…</button></p>
  <//>`;
}

/** @param {{ id: string, doer: Notifier }} props `id` is the hunt's. */
export function DeskLink({ id, doer }) {
  const [open, setOpen] = useState(false);
  return html`<button onClick=${() => setOpen(true)}>${w.desk.link}…</button>
    ${open && html`<${DeskLinkDialog} id=${id} doer=${doer} close=${() => setOpen(false)} />`}`;
}
