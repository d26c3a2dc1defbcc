/** The administrator's dialog that copies a hunt and its pictures to a new id. */
import { html, useState } from "../vendor/preact.js";
import { changeHunt } from "./api.js";
import { Dialog } from "./parts.js";
import { copyPictures } from "./editor/pictures.js";
import { read } from "./publish.js";
import { reuseWords as w } from "./reuse-words.js";
import { huntId } from "./editor/templates.js";
import { randomCode, setAt } from "./tree.js";
import { w as admin } from "./words.js";
import { toYaml } from "./yaml.js";

const TITLE_LENGTH_MAX = 60;

/**
 * @param {Definition} original
 * @param {{ hunt: string, title: string, code: string }} own
 */
function duplicateOf(original, { hunt, title, code }) {
  const joining = original.join && { join: { ...original.join, code } };
  const copy = setAt({ ...original, hunt, title, ...joining, solutions: undefined }, ["retired"], undefined);
  return original.route ? setAt(copy, ["route", "starts"], undefined) : copy;
}

/** @param {{ id: string, title: string, close: () => void, doer: Notifier }} props */
export function Duplicate({ id, title, close, doer }) {
  // A second attempt continues with the hunt of the first.
  const [made] = useState({ hunt: "", code: randomCode() });
  const act = async (/** @type {FormData} */ fields) => {
    const typed = String(fields.get("title")).trim();
    const { hunt: original } = await read(id);
    if (!original) throw new Error(admin.noSuchHunt);
    made.hunt ||= huntId(typed);
    await changeHunt("PUT", `/v1/hunts/${made.hunt}`, toYaml(duplicateOf(original, { ...made, title: typed })));
    await copyPictures(id, made.hunt, original);
    doer.tell(w.duplicated);
    location.hash = `#/edit/${made.hunt}/times`;
  };
  const suggested = w.copyOf(title);
  return html`<${Dialog} title=${w.duplicateTitle(title)} label=${w.duplicate} ...${{ close, act }}>
    <p>${w.duplicateHelp}</p>
    <p>${w.duplicateCodes}</p>
    <label
      >${w.copyName}<input
        name="title"
        required
        maxlength=${TITLE_LENGTH_MAX}
        pattern=".*\\S.*"
        autocomplete="off"
        defaultValue=${suggested.length <= TITLE_LENGTH_MAX ? suggested : ""}
    /></label>
  <//>`;
}
