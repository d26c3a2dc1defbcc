/** The view in which a player types a code: a station's, or the one that shows a question. */
import { html, useLayoutEffect, useRef } from "../vendor/preact.js";
import { claimCode } from "./actions.js";
import { Heading, MainButton, SideButton, View } from "./dock.js";
import { go, goHome, openStation } from "./navigation.js";
import { timing } from "./on-demand.js";
import { needsScan, scan, stationOfScan } from "./scan.js";
import { say, view, words } from "./session.js";
import { numbered } from "./station.js";
import { titleOfOpen } from "./treasures.js";

/** @param {{ text: string, inputRef?: { current: HTMLInputElement | null } }} props */
export function CodeInput({ text, inputRef }) {
  return html`<input
    name="code"
    required
    autocomplete="off"
    autocapitalize="characters"
    spellcheck=${false}
    enterkeyhint="send"
    defaultValue=${text}
    ref=${inputRef}
  />`;
}

/** @param {{ id?: string, text?: string }} props `id`: the station from which the player came */
export function CodeView({ id, text = "" }) {
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  useLayoutEffect(() => input.current?.focus(), []);
  const open = id === undefined ? undefined : openStation(id);
  const onSubmit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const code = input.current?.value.trim() ?? "";
    if (code === "" || view.busy !== "") return;
    if (stationOfScan(code)) scan(code, true);
    else if (open && needsScan(open)) say(words.wrongCode);
    else claimCode(code, open);
  };
  const cancel = () => (open ? go({ name: "station", id: open.id }, true) : goHome(true));
  const side = html`<${SideButton} icon="cross" label=${words.cancel} onClick=${cancel} />`;
  const action = html`<${MainButton} form="code" label=${view.busy || words.send} busy=${view.busy !== ""} />`;
  return html`<${View} kind="code-entry" side=${side} action=${action}>
    <${Heading}
      icon="code"
      verb=${words.verbs.type}
      title=${open ? numbered(titleOfOpen(open), open.step) : words.haveCode}
    />
    <form id="code" class="answer" onSubmit=${onSubmit}>
      <label>${words.treasureCode}<${CodeInput} text=${text} inputRef=${input} /></label>
    </form>
    ${timing()?.codeNote(open)}
  <//>`;
}
