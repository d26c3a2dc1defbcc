/** The part of a station's form for a link, tips on request, skipping, and the text after a find. */
import { html, useRef, useState } from "../../../vendor/preact.js";
import { CheckField, DurationField, LinkField, Messages, NumberField, TextField } from "../fields.js";
import { tw } from "../words.js";
import { merged } from "./edits.js";
import { qw } from "./words.js";

/** @typedef {import("./card.js").Card} Card */

const TIPS_MAX = 3;

export const STORY_KEYS = ["link", "tips", "skip", "after"];

/** @param {Station} station @param {Api.TreasureTip[]} tips */
const withTips = (station, tips) => merged(station, { tips: tips.length > 0 ? tips : undefined });

/** @param {Card & { at: number, remove: () => void }} props */
function Tip({ station, path, bind, at, remove }) {
  const bindTip = (/** @type {string} */ key) => ({
    ...bind("tips", (one, value) =>
      withTips(
        one,
        (one.tips ?? []).map((tip, i) => (i === at ? merged(tip, { [key]: value }) : tip)),
      ),
    ),
    path: [...path, "tips", at, key],
  });
  return html`<div class="tip-form">
    <${TextField} ...${bindTip("text")} label=${qw.tip(at + 1)} rows=${2} />
    <${NumberField} ...${bindTip("cost")} label=${qw.tipCost(at + 1)} placeholder="0" />
    ${
      station.window &&
      html`<${DurationField} ...${bindTip("delay_ms")} label=${tw.tipDelay(at + 1)} placeholder="0" />`
    }
    <button type="button" class="plain" onClick=${remove}>${qw.removeTip(at + 1)}</button>
  </div>`;
}

/** @param {Card} card */
export function StoryForm(card) {
  const { form, station, path, edit, bind, role } = card;
  const [open, setOpen] = useState(STORY_KEYS.some((key) => key in station));
  const root = useRef(/** @type {HTMLElement | null} */ (null));
  const tips = station.tips ?? [];
  const setTips = (/** @type {Api.TreasureTip[]} */ next, /** @type {string} */ focus) => {
    edit((one) => withTips(one, next));
    requestAnimationFrame(() =>
      /** @type {HTMLElement | null | undefined} */ (root.current?.querySelector(focus))?.focus(),
    );
  };
  const add = () =>
    setTips([...tips, /** @type {Api.TreasureTip} */ ({})], `[data-field$="tips[${tips.length}].text"] textarea`);
  const remove = (/** @type {number} */ at) =>
    setTips(
      tips.filter((_, i) => i !== at),
      ".add-tip",
    );
  return html`<details open=${open} ref=${root} onToggle=${(/** @type {Toggle} */ event) => setOpen(event.target.open)}>
    <summary>${qw.story}</summary>
    <div class="fields">
      <${LinkField} ...${bind("link")} label=${qw.link} help=${qw.linkHelp} />
      ${tips.map((_, at) => html`<${Tip} key=${at} ...${card} at=${at} remove=${() => remove(at)} />`)}
      <div class="field" hidden=${role === "start"}>
        ${tips.length < TIPS_MAX && html`<button type="button" class="add-tip" onClick=${add}>${qw.addTip}</button>`}
        <${Messages} faults=${form.faults} path=${[...path, "tips"]} exact />
        <p class="help">${qw.tipsHelp(TIPS_MAX)}</p>
      </div>
      ${
        (!(role || "supply" in station) || station.skip) &&
        html`<${CheckField} ...${bind("skip")} label=${qw.skip} help=${qw.skipHelp} />`
      }
      <${TextField}
        ...${bind("after")}
        label=${qw.after}
        help=${station.voucher ? qw.afterVoucher : qw.afterHelp}
        rows=${2}
      />
    </div>
  </details>`;
}
