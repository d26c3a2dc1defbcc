/** The forms for timed stations: one station's opening times and falling points, and one station each day. */
import { html, useState } from "../../../vendor/preact.js";
import { Toggle } from "../choice.js";
import { DurationField, Field, Group, Messages, NumberField, TimeField, zoneName } from "../fields.js";
import { fromLocal, toLocal } from "../typed.js";
import { e, tw } from "../words.js";
import { merged } from "./edits.js";
import { dailyStations, setDaily, withWindow } from "./schedule.js";
import { timeOf } from "../../../shared/words.js";

/** @typedef {import("./card.js").Card} Card */

const DECAY = { per_ms: 3_600_000, points: 1 };

/** @param {Card} card */
function Decay({ station, path, edit, bind }) {
  const bindDecay = (/** @type {string} */ key) => ({
    ...bind("decay", (one, value) => ({ ...one, decay: merged(one.decay, { [key]: value }) })),
    path: [...path, "decay", key],
  });
  const set = (/** @type {boolean} */ on) => edit((one) => merged(one, { decay: on ? DECAY : undefined }));
  return html`<${Toggle} label=${tw.decay} help=${tw.decayHelp} checked=${"decay" in station} set=${set} /> ${
      station.decay &&
      html`<div class="field-pair is-even">
          <${NumberField} ...${bindDecay("points")} label=${tw.decayPoints} />
          <${DurationField} ...${bindDecay("per_ms")} label=${tw.decayPeriod} />
        </div>
        <div class="field-pair is-even">
          <${NumberField} ...${bindDecay("floor")} label=${tw.decayFloor} placeholder="0" />
          <${DurationField} ...${bindDecay("delay_ms")} label=${tw.decayDelay} placeholder="0" />
        </div>`
    }`;
}

/** @param {Card} card */
export function ScheduleForm(card) {
  const { form, station, path, bind, role } = card;
  const bindWindow = (/** @type {string} */ key) => ({
    ...bind("window", (one, time) => withWindow(one, { ...one.window, [key]: time })),
    path: [...path, "window", key],
  });
  const leavesRoute = form.hunt.route && !role && !station.window;
  return html`<p class="quiet">${e.zone(zoneName())} ${leavesRoute && tw.leavesRoute}</p>
    <${TimeField} ...${bindWindow("from")} label=${tw.opens} />
    <${Messages} faults=${form.faults} path=${[...path, "window"]} exact />
    ${station.window && html`<${TimeField} ...${bindWindow("to")} label=${tw.closes} ifEmpty=${tw.staysOpen} />`}
    ${(!role || station.decay) && html`<${Decay} ...${card} />`}
    <${Messages} faults=${form.faults} path=${[...path, "decay"]} exact />`;
}

/** @param {{ form: Form }} props */
export function DailyForm({ form: { hunt, change } }) {
  const stations = dailyStations(hunt);
  const { from, to } = stations[0]?.window ?? {};
  const [times, setTimes] = useState({ first: toLocal(from), closes: toLocal(to).slice(11) });
  const [applied, setApplied] = useState(false);
  /** @type {(key: keyof typeof times, attributes: object) => (own: object) => unknown} */
  const input = (key, attributes) => (own) => {
    const onInput = (/** @type {{ target: HTMLInputElement }} */ { target }) => {
      setTimes({ ...times, [key]: target.value });
      setApplied(false);
    };
    return html`<input ...${{ ...own, ...attributes, onInput }} value=${times[key]} />`;
  };
  const apply = () => {
    change((tree) => setDaily(tree, times.first, times.closes));
    setApplied(true);
  };
  const unbound = { faults: [], path: ["daily"], kind: "time" };
  const first = input("first", { type: "datetime-local", max: "9990-12-31T23:59" });
  const last = stations.at(-1)?.window?.from;
  return html`<${Group} title=${tw.daily}>
    <p>${tw.dailyHelp} ${hunt.route && tw.replacesRoute}</p>
    <${Field} ...${unbound} label=${tw.firstDay} control=${first} />
    <${Field} ...${unbound} label=${tw.dailyClose} help=${tw.staysOpen} control=${input("closes", { type: "time" })} />
    <div class="messages">
      <button type="button" disabled=${!fromLocal(times.first) || stations.length === 0} onClick=${apply}>
        ${tw.setDaily}
      </button>
      <div role="status">
        ${applied && from && last && html`<p class="note">${tw.dailySet(timeOf(from, 0), timeOf(last, 0))}</p>`}
      </div>
    </div>
  <//>`;
}
