/** The field that explains a correction: a message to the team or, below the level for that, a private reason. */
import { html, useState } from "../../vendor/preact.js";
import { LEVEL_DECISIONS, useLevel } from "./level.js";
import { w } from "../words.js";

/** The field's name follows its label, and both stay while it has text: the level may rise meanwhile. */
export function TeamMessage() {
  const [typedAsShown, setTypedAsShown] = useState(/** @type {boolean | undefined} */ (undefined));
  const canShow = useLevel() >= LEVEL_DECISIONS;
  const shown = typedAsShown ?? canShow;
  const onInput = (/** @type {{ target: HTMLInputElement }} */ { target }) =>
    setTypedAsShown(target.value ? shown : undefined);
  return html`<label class="wide">
    ${shown ? w.messageToTeam : w.reason}
    <input name=${shown ? "message" : "reason"} maxlength="200" autocomplete="off" onInput=${onInput} />
  </label>`;
}

/**
 * @param {FormData} fields Of a form with a TeamMessage.
 * @returns {import("../api.js").Reason}
 */
export function reasonIn(fields) {
  const message = String(fields.get("message") ?? "").trim();
  return message ? { message } : String(fields.get("reason") ?? "");
}
