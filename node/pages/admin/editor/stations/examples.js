/** The offer above the list to remove a template's example stations, or to place them around the organiser. */
import { html, useState } from "../../../vendor/preact.js";
import { editStation } from "./edits.js";
import { lacksPlace, placed, pointAround } from "./places.js";
import { sw } from "./words.js";
import { locate } from "../../../shared/position.js";

/** In metres: a short walk, on which the stations' circles neither overlap nor contain the start. */
const AROUND = 80;

/**
 * @param {Form & { ids: string[], remove: () => void }} props `ids` are those of the examples that are unchanged.
 */
export function Examples({ hunt, change, ids, remove }) {
  const [status, setStatus] = useState({ text: "", kind: "" });
  const canPlace = hunt.plane !== "flat" && hunt.treasures?.some((one) => ids.includes(one.id) && lacksPlace(one));
  const placeAround = async () => {
    setStatus({ text: sw.locating, kind: "quiet" });
    try {
      const { lat, lon } = await locate(() => {});
      // The position may take seconds, in which the organiser can place a station.
      /** @type {(tree: Definition, id: string, index: number) => Definition} */
      const place = (tree, id, index) =>
        editStation(tree, id, (one) =>
          lacksPlace(one) ? placed(one, pointAround({ lat, lon }, AROUND, index / ids.length)) : one,
        );
      change((tree) => ids.reduce(place, tree));
      setStatus({ text: sw.placedAround, kind: "note" });
    } catch (why) {
      setStatus({
        text: sw.noPosition[/** @type {import("../../../shared/position.js").Failure} */ (why)],
        kind: "error",
      });
    }
  };
  return html`${
      ids.length > 0 &&
      html`<div class="advice examples">
        <p>${sw.examplesHelp}</p>
        <button type="button" class="plain" onClick=${remove}>${sw.removeExamples}</button>
        ${canPlace && html`<button type="button" class="main" onClick=${placeAround}>${sw.placeAround}</button>`}
      </div>`
    }
    <div class="messages examples-status" role="status">
      ${status.text && html`<p class=${status.kind}>${status.text}</p>`}
    </div>`;
}
