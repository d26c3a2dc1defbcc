/** The tab More of /play, which is loaded on demand together with the ranking: everything that is rarely needed. */
import { Languages } from "../shared/languages.js";
import { html } from "../vendor/preact.js";
import { ChangeName } from "./guest.js";
import { Greeting } from "./lobby.js";
import { timing } from "./on-demand.js";
import { game, hasPhotos, hunt, look, say, words } from "./session.js";
import { Link } from "./station.js";
import { Transfer } from "./transfer.js";

export { Ranking, start } from "./ranking.js";

async function saveProof() {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([await game.proofToSave()], { type: "text/plain" }));
  link.download = `${hunt}-proof.txt`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000); // some browsers ask first whether to save it
}

export function More() {
  const { info } = game;
  const privacy = [
    info?.keep_answers && words.answersSeen,
    hasPhotos() && words.photosSeen(info?.photo_days ?? 0),
    info?.tiles && words.tilesSeen,
  ];
  return html`<div class="more">
    <${Greeting} text=${look().welcome} />
    ${timing()?.nextVisitor()}<${ChangeName} /><${Transfer} />
    ${game.proof?.any && html`<button onClick=${saveProof}>${words.saveProof}</button>`}
    <${Languages} onChange=${(/** @type {boolean} */ loaded) => say(loaded ? "" : words.noLanguage)} />
    <p class="quiet small">
      ${privacy.filter(Boolean).join(" ")} <${Link} url=${look().privacy} label=${() => words.privacy} />
    </p>
  </div>`;
}
