/** The header of /play: the hunt's logo, title and times, and the state of the connection. */
import { plateFor } from "../shared/colour.js";
import { Logo } from "../shared/logo.js";
import { titleOf } from "../shared/names.js";
import { usePicture } from "../shared/picture.js";
import { Schedule } from "./notices.js";
import { authored, game, hunt, look, words } from "./session.js";
import { html, useState } from "../vendor/preact.js";

/** The side of the thumbnail from which a logo's colour is taken. */
const SAMPLE_PX = 24;

export const huntTitle = () => game.info?.title ?? titleOf(hunt);

function Emblem() {
  const url = usePicture(hunt, look().logo);
  const [pixels, setPixels] = useState(/** @type {ArrayLike<number>} */ ([]));
  const onLoad = (/** @type {Event} */ { currentTarget }) => {
    const canvas = document.createElement("canvas").getContext("2d");
    canvas?.drawImage(/** @type {HTMLImageElement} */ (currentTarget), 0, 0, SAMPLE_PX, SAMPLE_PX);
    setPixels(canvas?.getImageData(0, 0, SAMPLE_PX, SAMPLE_PX).data ?? []);
  };
  if (url === undefined) return html`<${Logo} />`;
  const background = plateFor(pixels, look().colour);
  return html`<img class="emblem" src=${url} alt="" style=${{ background }} onLoad=${onLoad} />`;
}

/** @param {{ timed: boolean }} props the lobby shows the times itself */
export function Header({ timed }) {
  const waiting = game.outbox?.waiting().length ?? 0;
  const state = [!game.online && words.offline, waiting > 0 && words.waiting(waiting)].filter(Boolean);
  return html`<header class=${game.isIn() ? "compact" : ""}>
      <${Emblem} />
      <div>
        <h1 ...${authored()}>${huntTitle()}</h1>
        ${timed && html`<${Schedule} />`}
      </div>
    </header>
    <div class="connection">${state.length > 0 && html`<p class="chip">${state.join(" · ")}</p>`}</div>`;
}
