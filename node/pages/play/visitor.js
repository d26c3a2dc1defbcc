/** A phone that is lent to one visitor after another, since it has opened a link with `lend=1`. */
import { html, useState } from "../vendor/preact.js";
import { Confirmation } from "./help.js";
import { game, hunt, view, words } from "./session.js";
import { readLocal } from "./store.js";
import { w } from "./timing-state.js";
import { isComplete } from "./treasures.js";

const isLent = () => readLocal(hunt, "lent");

/** After a reload, the link's join code is only in storage. */
export function recallJoinCode() {
  if (isLent()) view.joinCode ||= game.me.code ?? "";
}

/** Keeps only the join code. A guest's successor joins as a guest too. */
async function forgetVisitor() {
  const { code = view.joinCode, guest } = game.me;
  view.joinCode = code;
  await game.forget({ code });
  if (guest) location.hash = "guest=1";
}

function NextVisitor() {
  const [isAsking, setAsking] = useState(false);
  const unsent = game.outbox?.waiting().length ?? 0;
  const question = [unsent > 0 && words.wouldDrop(unsent), w.askForget].filter(Boolean).join(" ");
  const onClick = () => (unsent === 0 && isComplete() ? forgetVisitor() : setAsking(true));
  return html`<button onClick=${onClick}>${w.nextVisitor}</button>
    ${isAsking && html`<${Confirmation} question=${question} label=${w.forget} confirm=${forgetVisitor} cancel=${() => setAsking(false)} />`}`;
}

export const nextVisitor = () => isLent() && html`<${NextVisitor} />`;
