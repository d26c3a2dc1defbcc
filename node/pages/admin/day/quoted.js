/** The components that show what players have typed: their names and their answers. */
import { html } from "../../vendor/preact.js";
import { rescueWords as w } from "./rescue-words.js";
import { namesOf } from "../../shared/names.js";

/** @typedef {import("./rescue-rules.js").Group} Group */

/** @param {{ hunt: string, players: Group["players"], max: number }} props Further names are only counted. */
export function Names({ hunt, players, max }) {
  const links = namesOf(players)
    .slice(0, max)
    .map((name, at) => html`${at > 0 && ", "}<a href=${`#/hunt/${hunt}/${players[at].player}`}><bdi>${name}</bdi></a>`);
  return html`${links}${players.length > max && ` ${w.andMore(players.length - max)}`}`;
}

/** @param {{ group: Pick<Group, "answer" | "cut"> }} props */
export const Typed = ({ group }) => html`<bdi class="typed">${group.answer}${group.cut && "…"}</bdi>`;
