/** Guests on /play: joining without a form, under a generated name that the player can change afterwards. */
import { ask } from "../shared/cluster.js";
import { describeFailure } from "./entrance.js";
import { game, hunt, phase, view, wording, words } from "./session.js";
import { html, useEffect, useRef, useState } from "../vendor/preact.js";

const isNewBrowser = () => !game.isIn() && !game.me.gone;
const linkedDivision = () => game.info?.display?.divisions?.find(({ id }) => id === view.division)?.id;

/** A name that cannot be changed must be the player's own choice, and so must a division that the link leaves open. */
function admitsGuests() {
  const { info } = game;
  return (
    info?.join &&
    !info.join_closed &&
    info.join_rename !== false &&
    phase() !== "over" &&
    (!info.display?.divisions || linkedDivision())
  );
}

/** Where that is not possible, the page shows the form or the reason. */
export async function joinAsGuest() {
  if (!isNewBrowser()) return;
  const join = async () => {
    await game.lookAtHunt();
    game.followOtherTabs();
    const code = game.info?.join_code ?? view.joinCode;
    const name = words.guest(1000 + Math.floor(9000 * Math.random()));
    if (code !== "" && isNewBrowser() && admitsGuests()) await game.join(name, code, true, linkedDivision());
  };
  try {
    // Tabs that open together would each store a key. Without HTTPS there are no locks.
    await (navigator.locks ? navigator.locks.request(`cairn-join-${hunt}`, join) : join());
  } catch (error) {
    view.joinFailure = describeFailure(error);
    if (view.joinFailure === words.wrongCode) view.isCodeWrong = true;
  }
}

/** @param {{ close: () => void }} props */
function NameDialog({ close }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const [failure, setFailure] = useState("");
  const [saving, setSaving] = useState(false);
  useEffect(() => dialog.current?.showModal(), []);
  const onSubmit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const name = String(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get("name")).trim();
    if (name === "") return setFailure(words.badName.nothing_visible); // an empty name would remove the present one
    const { player, token } = game.me;
    setSaving(true);
    try {
      await ask(`/v1/hunts/${hunt}/players/${player}/name`, { method: "PUT", token, json: { name } });
      dialog.current?.close();
    } catch (error) {
      setFailure(describeFailure(error));
    }
    setSaving(false);
    game.refresh();
  };
  return html`<dialog class="rename card" ref=${dialog} aria-label=${words.changeName} onClose=${close}>
    <form onSubmit=${onSubmit}>
      <label
        >${wording().name}<input name="name" required dir="auto" autocomplete="nickname" placeholder=${game.me.name}
      /></label>
      <p role="alert">${failure}</p>
      <button class="main" disabled=${saving}>${words.save}</button>
      <button type="button" onClick=${() => dialog.current?.close()}>${words.cancel}</button>
    </form>
  </dialog>`;
}

export function ChangeName() {
  const [open, setOpen] = useState(false);
  // A name that the organiser has removed stays removed.
  if (!game.me.guest || game.me.name === undefined || game.info?.join_rename === false) return null;
  const button = html`<button class="change-name" onClick=${() => setOpen(true)}>${words.changeName}</button>`;
  return html`${phase() !== "over" && button} ${open && html`<${NameDialog} close=${() => setOpen(false)} />`}`;
}
