/** The view of an open station, by its kind. */
import { html } from "../vendor/preact.js";
import { claimHere, searchHere } from "./actions.js";
import { MainButton, NextButton, Placeholder, RankingButton } from "./dock.js";
import { isSkipping } from "./help.js";
import { isBlocked } from "./itinerary.js";
import { go } from "./navigation.js";
import { parts, Reload } from "./on-demand.js";
import { Question } from "./question.js";
import { needsScan } from "./scan.js";
import { game, view, words } from "./session.js";
import { Station } from "./station.js";
import { KIND_ICONS, kindOf, savedFor, unsaved } from "./treasures.js";

/** @param {{ open?: Api.OpenTreasure }} props The main button that claims the phone's position, or a plan's marker. */
export function PlaceButton({ open }) {
  const [label, icon, claim] =
    game.info?.plane === "flat" ? [words.searchHere, "search", searchHere] : [words.here, "pin", claimHere];
  return html`<${MainButton}
    label=${view.busy || label}
    icon=${icon}
    busy=${view.busy !== ""}
    onClick=${() => claim(open)}
  />`;
}

/** @param {{ open?: Api.OpenTreasure }} props */
export const CodeButton = ({ open }) =>
  html`<${MainButton} label=${words.haveCode} icon="code" onClick=${() => go({ name: "code", id: open?.id })} />`;

/** For a station at which nothing can be done. */
export const OnwardButton = () => (unsaved().every(isBlocked) ? html`<${RankingButton} />` : html`<${NextButton} />`);

/** @param {Api.OpenTreasure} open found by its place alone */
function verbOfPlace(open) {
  if (game.info?.plane === "flat") return words.verbs.plan;
  return open.radius === undefined ? words.verbs.hidden : words.verbs.place;
}

/** @param {{ open: Api.OpenTreasure }} props */
export function Task({ open }) {
  const kind = kindOf(open);
  const frame = { open, icon: KIND_ICONS[kind], verb: kind === "place" ? verbOfPlace(open) : words.verbs[kind] };
  const placeholder = (/** @type {string} */ icon, /** @type {string} */ text) =>
    html`<${Placeholder} icon=${icon}>${text}<//>`;
  if (open.reactions_missing) return html`<${Station} ...${frame} action=${html`<${OnwardButton} />`} />`;
  if (isSkipping(open) && savedFor(open)) return html`<${Station} ...${frame} action=${html`<${NextButton} />`} />`;
  if (needsScan(open) || kind === "code") {
    const [verb, text] = kind === "code" ? [words.verbs.code, words.scanOrType] : [words.verbs.scan, words.scanFirst];
    const action = html`<${CodeButton} open=${open} />`;
    return html`<${Station}
      open=${open}
      icon="code"
      verb=${verb}
      action=${action}
      figure=${placeholder("code", text)}
    />`;
  }
  if (kind === "answer") return html`<${Question} open=${open} />`;
  if (kind === "place") {
    // A saved claim for a hidden place may be a wrong guess.
    const isSettled = savedFor(open) && open.radius !== undefined;
    const action = isSettled ? html`<${NextButton} />` : html`<${PlaceButton} open=${open} />`;
    return html`<${Station} ...${frame} action=${action} figure=${placeholder("search", words.thereYet)} />`;
  }
  const photos = parts.photos.get();
  if (photos) return html`<${photos.PhotoTask} open=${open} />`;
  return html`<${Station} ...${frame} action=${html`<${MainButton} label=${words.loading} busy />`}>
    ${parts.photos.isMissing() && html`<${Reload} label=${words.reloadForPhotos} />`}
  <//>`;
}
