/** The chart of actions per second, with a mark for each event. Its times are those of the reporting node. */
import { html, useLayoutEffect, useRef, useState } from "../../vendor/preact.js";
import { clock, number } from "../words.js";
import { LANES, outagesOf, placeMarks, runsOf, scalesOf } from "./chart-rules.js";
import { t } from "./cluster-words.js";
import { describeEvent, symbolOf } from "./timeline.js";
import { formatTime } from "../../shared/words.js";

/**
 * @typedef {ReturnType<typeof scalesOf> & { width: number, x: (time: number) => number,
 *   y: (rate: number) => number }} Frame
 */

const LANE_PX = 17;
const [LEFT, RIGHT, TOP, BOTTOM, HEIGHT] = [42, 8, LANES * LANE_PX + 6, 208, 230];
/** The room that the label of a time needs. */
const TICK_PX = 76;

/**
 * @param {import("./report.js").History} history
 * @param {number} width
 * @returns {Frame}
 */
function frameOf(history, width) {
  const scales = scalesOf(history);
  const share = (/** @type {number} */ time) => (time - scales.start) / (scales.end - scales.start);
  return {
    ...scales,
    width,
    x: (time) => Math.round(10 * (LEFT + Math.min(1, Math.max(0, share(time))) * (width - LEFT - RIGHT))) / 10,
    y: (rate) => Math.round(10 * (BOTTOM - (rate / scales.top) * (BOTTOM - TOP))) / 10,
  };
}

/** @param {{ frame: Frame }} props */
function Axes({ frame: { x, y, top, ticks, width, minutes } }) {
  const stepMs = ticks[1] - ticks[0];
  const isCrowded = x(ticks[1]) - x(ticks[0]) < TICK_PX;
  const times = ticks.filter((time) => !(isCrowded && time % (2 * stepMs)) && x(time) < width - TICK_PX / 2);
  const timeStyle = minutes > 2 ? "short" : "medium";
  return html`<g class="axes">
    ${[0, top / 2, top].map(
      (rate) =>
        html`<path d="M${LEFT},${y(rate)}H${width - RIGHT}" />
          <text x=${LEFT - 6} y=${y(rate) + 4} text-anchor="end">
            ${top >= 10_000 && rate > 0 ? `${number(rate / 1000)}k` : number(rate)}
          </text>`,
    )}
    ${times.map(
      (time) =>
        html`<path d="M${x(time)},${BOTTOM}v4" />
          <text x=${x(time)} y=${HEIGHT - 4} text-anchor="middle">${formatTime(time, { timeStyle })}</text>`,
    )}
  </g>`;
}

/** @param {{ frame: Frame, history: import("./report.js").History }} props */
function Rates({ frame: { x, y, start, end }, history }) {
  const runs = runsOf(history);
  /** @type {(kind: string, from: number, to: number, label: string) => unknown} */
  const band = (kind, from, to, label) =>
    x(to) > x(from) &&
    html`<g class=${kind}>
      <rect x=${x(from)} y=${TOP} width=${x(to) - x(from)} height=${BOTTOM - TOP}><title>${label}</title></rect>
      ${x(to) - x(from) > 8 * label.length && html`<text x=${(x(from) + x(to)) / 2} y=${TOP + 36}>${label}</text>`}
    </g>`;
  const gapStarts = [start, ...runs.map((run) => run[run.length - 1].time + 1000)];
  return html`${gapStarts.map((from, index) => band("gap", from, runs[index]?.[0].time ?? end, t.noData))}
  ${outagesOf(history.events).map((outage) => band("outage", outage.start, outage.end, t.noQuorum))}
  ${runs.map((run) => {
    const last = run[run.length - 1];
    const line = `M${run.map(({ time, rate }) => [x(time), y(rate)]).join("L")}H${x(last.time + 1000)}`;
    return html`<path class="area" d="${line}V${BOTTOM}H${x(run[0].time)}Z" /><path class="rate" d=${line} />`;
  })}`;
}

/** @param {{ frame: Frame, history: import("./report.js").History }} props */
function Marks({ frame: { x, start, width }, history }) {
  const events = history.events.filter((event) => event.time_ms >= start);
  const marks = placeMarks(
    events.map((event) => ({ event, x: x(event.time_ms), label: describeEvent(event) })),
    width,
  );
  const middle = (/** @type {number} */ lane) => (lane + 0.5) * LANE_PX;
  return html`${marks.map(
    ({ event, x, lane }) =>
      html`<path
        class="stem ${symbolOf(event).tone}"
        d="M${x},${lane === undefined ? TOP : middle(lane) + 8}V${BOTTOM}"
      />`,
  )}
  ${marks.map(
    ({ event, x, label, lane, side }) =>
      lane !== undefined &&
      html`<g class="mark ${symbolOf(event).tone}" transform="translate(${x},${middle(lane)})">
        <title>${clock(event.time_ms)} ${label}</title>
        <circle r="7" />
        <path class="symbol" d=${symbolOf(event).path} />
        ${side !== 0 && html`<text x=${11 * side} y="4" text-anchor=${side > 0 ? "start" : "end"}>${label}</text>`}
      </g>`,
  )}`;
}

/** Returns a reference for an element, and that element's width. */
function useWidth() {
  const element = useRef(/** @type {HTMLElement | null} */ (null));
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([{ contentRect }]) => setWidth(contentRect.width));
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return { element, width };
}

/** @param {{ history: import("./report.js").History }} props */
export function Chart({ history }) {
  const { element, width } = useWidth();
  const [pointer, setPointer] = useState(NaN);
  const frame = frameOf(history, width);
  const pointed = frame.start + ((pointer - LEFT) / (width - LEFT - RIGHT)) * (frame.end - frame.start);
  const second = Math.floor((pointed - history.from_ms) / 1000);
  const [time, rate] = [history.from_ms + 1000 * second, history.actions_per_s[second] ?? undefined];
  const rates = history.actions_per_s.flatMap((one) => one ?? []);
  const point = (/** @type {PointerEvent} */ event) =>
    setPointer(event.clientX - (element.current?.getBoundingClientRect().left ?? NaN));
  return html`<section class="card cluster-chart" aria-labelledby="chart">
    <header>
      <h2 id="chart">${t.throughput}</h2>
      <p>
        ${rate === undefined ? t.window(frame.minutes) : html`${clock(time)} · <b>${t.perSecond(number(rate))}</b>`}
      </p>
    </header>
    <div ref=${element} onPointerMove=${point} onPointerLeave=${() => setPointer(NaN)}>
      <svg
        height=${HEIGHT}
        role="img"
        aria-label=${rates.length > 0 ? t.chartLabel(Math.min(...rates), Math.max(...rates)) : t.noData}
      >
        ${
          width > 0 &&
          html`<${Axes} frame=${frame} /><${Rates} ...${{ frame, history }} /><${Marks} ...${{ frame, history }} />`
        }
        ${rate !== undefined && html`<circle class="pointed" cx=${frame.x(time)} cy=${frame.y(rate)} r="4" />`}
      </svg>
    </div>
  </section>`;
}
