/** The form for the timer: its start and finish, time limit, penalty and cut-off. */
import { html, useRef } from "../../vendor/preact.js";
import { Toggle } from "./choice.js";
import { DurationField, Group, Messages, NumberField, SelectField } from "./fields.js";
import { editStation, merged, stationsOf } from "./stations/edits.js";
import { numberedName } from "./stations/words.js";
import { candidatesFor, setRole, withoutTimer, withTimer } from "./timer-edits.js";
import { randomCode, randomId, setAt } from "../tree.js";
import { tw } from "./words.js";

/** @typedef {import("./stations/edits.js").Role} Role */

/** The menu's entry for a card of its own. No id has a colon. */
const NEW = ":new";
const PENALTY = 10;

/** @type {(role: Role) => Station} */
export const timerCard = (role) => ({ id: randomId(), ...tw.cards[role], points: 0, code: randomCode() });

/** Whether the station is such a card. One that the organiser has renamed is theirs, and outlives its role. */
const isCard = (/** @type {Station} */ { title, code }) =>
  code && Object.values(tw.cards).some((card) => card.title === title);

/** Keeps what a change of roles takes away, so that arrowing through a menu loses neither points nor a printed code. */
function useRoles(/** @type {Definition} */ hunt) {
  const earlier = useRef({
    cards: /** @type {Partial<Record<Role, Station>>} */ ({}),
    points: /** @type {Map<string, number>} */ (new Map()),
  }).current;
  const cardFor = (/** @type {Role} */ role) => {
    const card = earlier.cards[role];
    return card && !stationsOf(hunt).some(({ id }) => id === card.id) ? card : timerCard(role);
  };
  const release = (/** @type {Station} */ station) => {
    const role = station.id === hunt.timer?.start ? "start" : "finish";
    if (!isCard(station)) return [{ ...station, points: earlier.points.get(station.id) ?? station.points }];
    earlier.cards[role] = station;
    return [];
  };
  /** @type {(tree: Definition, role: Role, id: string | undefined) => Definition} */
  const choose = (tree, role, id) => {
    const station = id === NEW ? cardFor(role) : stationsOf(tree).find((one) => one.id === id);
    if (station && role === "start") earlier.points.set(station.id, station.points);
    return setRole(tree, role, station, release);
  };
  return { cardFor, release, choose };
}

/** @param {{ form: Form, role: Role, choose: ReturnType<typeof useRoles>["choose"] }} props */
function RoleField({ form, role, choose }) {
  const { hunt } = form;
  const candidates = new Set(candidatesFor(hunt, role));
  const hasCard = [...candidates].some((one) => one.id === hunt.timer?.[role] && isCard(one));
  return html`<${SelectField}
    ...${form}
    path=${["timer", role]}
    label=${tw.roles[role]}
    help=${tw.roleHelps[role]}
    options=${[
      ...(role === "start" ? [["", tw.firstFind]] : []),
      ...stationsOf(hunt).flatMap((one, at) => (candidates.has(one) ? [[one.id, numberedName(one, at)]] : [])),
      ...(hasCard ? [] : [[NEW, tw.newCard]]),
    ]}
    write=${(/** @type {Definition} */ tree, /** @type {string} */ id) => choose(tree, role, id)}
  />`;
}

/**
 * The points that penalties come out of. The dry run says how many are enough.
 *
 * @param {Form} form
 */
function FinishPoints(form) {
  const { hunt, change, faults } = form;
  const index = stationsOf(hunt).findIndex(({ id }) => id === hunt.timer?.finish);
  const points = Number(faults.find(({ code }) => code === "timer_finish_low")?.args?.points);
  const accept = (/** @type {{ currentTarget: HTMLElement }} */ { currentTarget }) => {
    currentTarget.parentElement?.querySelector("input")?.focus();
    change((tree) => editStation(tree, tree.timer?.finish ?? "", (one) => ({ ...one, points })));
  };
  if (index < 0) return null;
  return html`<div class="finish-points">
    <${NumberField} ...${form} path=${["treasures", index, "points"]} label=${tw.finishPoints} help=${tw.finishHelp} />
    ${points > 0 && html`<button type="button" class="main" onClick=${accept}>${tw.giveFinish(points)}</button>`}
  </div>`;
}

/** @param {Form} form */
function Limits(form) {
  const { limit_ms, penalty } = form.hunt.timer ?? {};
  const lastPenalty = useRef(PENALTY);
  lastPenalty.current = penalty ?? lastPenalty.current;
  /** @type {(tree: Definition, ms?: number) => Definition} The penalty comes and goes with the limit. */
  const write = (tree, ms) =>
    setAt(tree, ["timer"], merged(tree.timer, { limit_ms: ms, penalty: ms === undefined ? ms : lastPenalty.current }));
  const bind = (/** @type {string} */ key) => ({ ...form, path: ["timer", key] });
  return html`<${DurationField} ...${bind("limit_ms")} label=${tw.limit} ifEmpty=${tw.noLimit} write=${write} />
    ${
      (limit_ms ?? penalty) !== undefined &&
      html`<${NumberField} ...${bind("penalty")} label=${tw.penalty} help=${tw.penaltyHelp} />
        <${FinishPoints} ...${form} />`
    }
    <${DurationField} ...${bind("cutoff_ms")} label=${tw.cutoff} help=${tw.cutoffHelp} ifEmpty=${tw.noCutoff} />`;
}

/** @param {{ form: Form }} props */
export function TimerForm({ form }) {
  const { hunt, change, faults } = form;
  const { cardFor, release, choose } = useRoles(hunt);
  const set = (/** @type {boolean} */ on) =>
    change((tree) => (on ? withTimer(tree, cardFor) : withoutTimer(tree, release)));
  return html`<${Group} title=${tw.timer}>
    <${Toggle} label=${tw.useTimer} help=${tw.timerHelp} checked=${"timer" in hunt} set=${set} />
    <${Messages} faults=${faults} path=${["timer"]} exact />
    ${
      hunt.timer &&
      html`<${Messages} faults=${faults} path=${["timing"]} />
        <${RoleField} role="start" ...${{ form, choose }} />
        <${RoleField} role="finish" ...${{ form, choose }} />
        <${Limits} ...${form} />`
    }
  <//>`;
}
