/** The field that explains a correction to the team. */
import { html } from "../../vendor/preact.js";
import { w } from "../words.js";

export const TeamMessage = () =>
  html`<label class="wide">${w.messageToTeam}<input name="message" maxlength="200" autocomplete="off" /></label>`;

/**
 * @param {FormData} fields Of a form with a TeamMessage.
 * @returns {import("../api.js").Reason} "" without a message.
 */
export function reasonIn(fields) {
  const message = String(fields.get("message") ?? "").trim();
  return message && { message };
}
