/** The frame that all tasks share: a station's title and texts, its picture, the way there, and its help. */
import { Picture } from "../shared/picture.js";
import { count } from "../shared/words.js";
import { html } from "../vendor/preact.js";
import { StationDecisions } from "./decisions.js";
import { Heading, Note, View } from "./dock.js";
import { Help, Tips } from "./help.js";
import { OfflineState } from "./install.js";
import { isByPlace } from "./itinerary.js";
import { timing } from "./on-demand.js";
import { needsScan } from "./scan.js";
import { authored, game, hunt, textOf, words } from "./session.js";
import { savedFor, tally, titleOfOpen, worth } from "./treasures.js";
import { MapSwitch, showsMap, Way } from "./way.js";

/** @typedef {import("../vendor/preact.js").Children} Children */

/** @param {{ url: unknown, label: (host: string) => string }} props The organiser's link; replicas do not validate it. */
export function Link({ url, label }) {
  try {
    const { href, host, protocol } = new URL(String(url));
    return protocol === "https:" && html`<a href=${href} target="_blank" rel="noopener noreferrer">${label(host)}</a>`;
  } catch {
    return null;
  }
}

/**
 * @param {string | undefined} title
 * @param {number} [step]
 */
export function numbered(title, step) {
  if (step === undefined) return title ?? words.station;
  return title === undefined ? `${words.station} ${count(step)}` : `${count(step)}. ${title}`;
}

/** @param {Api.OpenTreasure} open */
function chipOf({ points, supply_left, timer }) {
  if (timer && points === 0) return undefined;
  return supply_left === undefined ? worth(points) : `${worth(points)} · ${words.left(count(supply_left))}`;
}

/**
 * @typedef {object} Props
 * @property {Api.OpenTreasure} open
 * @property {import("../shared/icons.js").IconName} icon
 * @property {string} verb
 * @property {string} [kind] a class for the view
 * @property {Children} action the main button
 * @property {Children} [figure] fills the room that neither a picture nor the way there takes
 * @property {Children} [links] beside those for a tip and for skipping
 * @property {Children} [children] the form
 */

/** @param {Props} props */
export function Station({ open, icon, verb, kind = "", action, figure, links, children }) {
  const isHidden = needsScan(open);
  const { question, picture, alt, link } = (isHidden ? undefined : open.display) ?? {};
  const title = titleOfOpen(open);
  const isBare = [title, open.hint, textOf(question)].every((text) => text === undefined);
  const hint = open.hint ?? (isBare ? (open.by_code ? words.noHintCode : words.noHint) : undefined);
  const saved = savedFor(open);
  const labels = { enlarge: words.enlarge, close: words.close };
  const hasRoom = !picture && (isByPlace(open) || open.by_code || isHidden);
  const heading = { icon: saved ? "clock" : icon, chip: chipOf(open), title: numbered(title, open.step) };
  return html`<${View} kind="task ${kind} ${showsMap(open) ? "has-map" : ""}" action=${action}>
    <${Heading} ...${heading} verb=${saved ? words.saved : open.supply_left ? `${words.prize}: ${verb}` : verb} />
    ${timing()?.stationNotes(open)}
    ${hint && html`<p class="hint ${textOf(question) || isByPlace(open) || open.by_code ? "quiet" : "ask"}" ...${authored()}>${hint}</p>`}
    <${Picture} hunt=${hunt} file=${picture} alt=${textOf(alt) ?? words.picture} labels=${labels} />
    ${textOf(question) && html`<p class="question ask" id="question" ...${authored()}>${question}</p>`}
    <${Link} url=${link} label=${words.openLink} />
    <${Way} open=${open} hasRoom=${hasRoom} figure=${!picture && figure} />
    ${open.reactions_missing && html`<${Note} icon="lock">${words.locked(open.reactions_missing)}<//>`}
    ${!isHidden && html`<${Tips} open=${open} />`} ${!open.photo && html`<${StationDecisions} id=${open.id} isOpen />`}
    ${children} ${game.online && tally().done === 0 && html`<${OfflineState} />`}
    <${Help} open=${isHidden ? { ...open, tips: undefined } : open}>${links}<${MapSwitch} open=${open} /><//>
  <//>`;
}
