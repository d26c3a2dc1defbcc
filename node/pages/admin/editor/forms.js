/** The forms for the whole hunt: its name, players and teams, times and rules, and look. */
import { html, useEffect, useState } from "../../vendor/preact.js";
import { organiserOf, readQuota } from "../api.js";
import { e, MINUTE_MS, rateLabel } from "./words.js";
import { CheckField, Field, Messages, NumberField, SelectField, TextField, TimeField } from "./fields.js";
import { PositionNeedsHttps } from "../links.js";
import { PictureField } from "./picture-field.js";
import { checkTeamNames, splitTeamNames, t, TEAMS_MAX } from "../team-rules.js";
import { randomCode, setAt } from "../tree.js";
import { parseNumber } from "./typed.js";
import { language, LANGUAGES } from "../../shared/words.js";

/** @typedef {(tree: Tree, value: any) => Tree} Write */

const LATE_MS = 15 * MINUTE_MS;
/** How long a find may wait on a phone when the phone's clock counts. The dry run asks for this much. */
const OFFLINE_MS = 240 * MINUTE_MS;
const PLAYERS_DEFAULT = 500;
/** --brand of style.css. */
const COLOUR_DEFAULT = "#0b5a45";

/** @param {{ title: string, children: unknown }} props */
const Group = ({ title, children }) =>
  html`<section class="card fields">
    <h2>${title}</h2>
    ${children}
  </section>`;

/** @param {{ form: Form, isNew: boolean }} props */
export const NameForm = ({ form, isNew }) =>
  html`<div class="naming">
      <${TextField} ...${form} path=${["title"]} label=${e.labels.title} />
      ${isNew && html`<${TextField} ...${form} path=${["hunt"]} label=${e.labels.hunt} help=${e.help.hunt} verbatim />`}
    </div>
    <${PositionNeedsHttps} plane=${form.hunt.plane} />`;

/**
 * Why the teams cannot be created, as a fault of the field `team_names`.
 *
 * @param {Tree | undefined} hunt
 * @param {string} teams
 * @returns {Fault[]}
 */
export function teamFaults(hunt, teams) {
  const names = splitTeamNames(teams);
  if (!hunt || names.length === 0) return [];
  const full = names.length > hunt.join?.max ? e.tooManyTeams(names.length, hunt.join.max) : "";
  const detail = hunt.join ? checkTeamNames(names) || full : t.needsJoin;
  return detail ? [{ field: "team_names", detail }] : [];
}

/**
 * Adds or removes numbered teams. Names that the organiser has typed always stay.
 *
 * @param {string[]} names
 * @param {number} wanted
 */
function withTeamCount(names, wanted) {
  const all = names.filter((name) => name !== e.teamName(Number(/\d+$/.exec(name)?.[0])));
  for (let number = all.length + 1; number <= wanted; number++) all.push(e.teamName(number));
  return all;
}

/** @param {{ form: Form, teams: string, setTeams: (text: string) => void, published: boolean }} props */
function Teams({ form, teams, setTeams, published }) {
  const names = splitTeamNames(teams);
  const [typed, setTyped] = useState(/** @type {string | undefined} */ (undefined));
  const set = (/** @type {string} */ text) => {
    // The cards carry the names, so teams should not change them.
    if (names.length === 0 && text.trim() && !form.hunt.look?.teams && form.hunt.join)
      form.change((tree) => setAt(setAt(tree, ["look", "teams"], true), ["join", "rename"], false));
    setTeams(text);
  };
  const setCount = (/** @type {any} */ { target: { value } }) => {
    setTyped(value);
    const wanted = Math.min(parseNumber(value || "0") ?? names.length, TEAMS_MAX + 1);
    set(withTeamCount(names, wanted).join("\n"));
  };
  const number = (/** @type {object} */ attributes) =>
    html`<input
      ...${attributes}
      inputmode="numeric"
      autocomplete="off"
      value=${typed ?? (names.length || "")}
      onInput=${setCount}
      onBlur=${() => setTyped(undefined)}
    />`;
  const list = (/** @type {object} */ attributes) =>
    html`<textarea
      ...${attributes}
      rows="6"
      dir="auto"
      value=${teams}
      onInput=${(/** @type {any} */ event) => set(event.target.value)}
    ></textarea>`;
  return html`<${Group} title=${e.teams}>
    <p>${published ? e.moreTeamsHelp : e.teamsHelp}</p>
    <${Field} faults=${[]} path=${["team_count"]} label=${e.labels.teamCount} kind="short" control=${number} />
    <${Field}
      faults=${form.faults}
      path=${["team_names"]}
      label=${e.labels.teamNames}
      help=${e.help.teamNames}
      control=${list}
    />
    <${CheckField} ...${form} path=${["look", "teams"]} label=${e.labels.teams} />
    ${form.hunt.join && html`<${CheckField} ...${form} path=${["join", "rename"]} on=${null} off=${false} label=${e.labels.rename} />`}
  <//>`;
}

/** @type {Write} An empty code is an error, and never removes `join`, which would expose the players. */
const writeCode = (tree, code) => setAt(tree, ["join", "code"], code ?? "");

/** @param {{ id: string, form: Form, teams: string, setTeams: (text: string) => void, published: boolean }} props */
export function PlayersForm({ id, form, ...rest }) {
  const [quota, setQuota] = useState(/** @type {number | undefined} */ (undefined));
  const [wasClosed] = useState(form.hunt.join?.closed);
  // Without the quota, the dry run still enforces it.
  useEffect(() => void (id && readQuota(id).then(setQuota, () => {})), [id]);
  const allow = () => form.change((tree) => ({ ...tree, join: { code: randomCode(), max: quota ?? PLAYERS_DEFAULT } }));
  const joining = html`<${TextField}
      ...${form}
      path=${["join", "code"]}
      label=${e.labels.code}
      help=${e.help.code}
      write=${writeCode}
      verbatim
    />
    <p>
      <button type="button" onClick=${() => form.change((tree) => writeCode(tree, randomCode()))}>${e.newCode}</button>
    </p>
    <${NumberField}
      ...${form}
      path=${["join", "max"]}
      label=${e.labels.max}
      help=${quota ? e.quota(quota) : e.help.max}
    />
    ${(wasClosed || form.hunt.join?.closed) && html`<${CheckField} ...${form} path=${["join", "closed"]} label=${e.labels.closed} />`}`;
  const listing = html`<${CheckField}
    ...${form}
    path=${["listed"]}
    on=${null}
    off=${false}
    label=${e.labels.listed}
    help=${e.help.listed}
  />`;
  const noJoining = html`<p class="advice">${e.noJoining}</p>
    <p><button type="button" onClick=${allow}>${e.allowJoining}</button></p>`;
  return html`<div class="columns">
    <${Teams} ...${{ form, ...rest }} />
    <${Group} title=${e.joining}>
      ${form.hunt.join ? joining : noJoining}
      <${Messages} faults=${form.faults} path=${["join"]} exact />
      ${organiserOf() ? html`<p class="quiet">${e.listedByAdmin}</p>` : listing}
    <//>
  </div>`;
}

/** @type {Write} The grace period comes and goes with the end. */
function writeEnd(tree, time) {
  const late = time === undefined ? undefined : tree.closes_at ? tree.late_ms : (tree.late_ms ?? LATE_MS);
  return setAt(setAt(tree, ["closes_at"], time), ["late_ms"], late);
}

/** @type {Write} */
const writeLate = (tree, ms) => setAt(tree, ["late_ms"], ms || undefined);

/** @type {Write} */
function writeTiming(tree, timing) {
  const own = tree.claim_ttl_ms === OFFLINE_MS ? undefined : tree.claim_ttl_ms;
  return setAt({ ...tree, timing }, ["claim_ttl_ms"], timing === "player" ? own || OFFLINE_MS : own);
}

function zoneName() {
  const format = new Intl.DateTimeFormat(language, { timeZoneName: "longGeneric" });
  const id = format.resolvedOptions().timeZone.replaceAll("_", " ");
  return `${format.formatToParts().find(({ type }) => type === "timeZoneName")?.value} (${id})`;
}

/** @param {{ form: Form }} props */
export function TimesForm({ form }) {
  const { closes_at, late_ms, rate } = form.hunt;
  // Clearing the field to type another number must not turn "per hour" into "per minute".
  const [period] = useState(rate?.per_ms ?? MINUTE_MS);
  /** @type {Write} */
  const write = (tree, claims) =>
    setAt(tree, ["rate"], claims === undefined ? undefined : { ...tree.rate, claims, per_ms: period });
  return html`<div class="columns">
    <${Group} title=${e.times}>
      <p>${e.zone(zoneName())}</p>
      <${TimeField} ...${form} path=${["opens_at"]} label=${e.labels.opens} help=${e.help.opens} />
      <${TimeField} ...${form} path=${["closes_at"]} label=${e.labels.closes} help=${e.help.closes} write=${writeEnd} />
      ${(closes_at || late_ms) && html`<${NumberField} ...${form} path=${["late_ms"]} unit=${MINUTE_MS} label=${e.labels.late} help=${e.help.late} write=${writeLate} />`}
      <${TimeField} ...${form} path=${["frozen_at"]} label=${e.labels.frozen} help=${e.help.frozen} />
    <//>
    <${Group} title=${e.rules}>
      <${NumberField}
        ...${form}
        path=${["rate", "claims"]}
        label=${rateLabel(period)}
        help=${e.help.rate}
        write=${write}
      />
      <${Messages} faults=${form.faults} path=${["rate"]} exact />
      <${SelectField}
        ...${form}
        path=${["timing"]}
        fallback="server"
        label=${e.labels.timing}
        options=${Object.entries(e.timings)}
        help=${e.help.timing}
        write=${writeTiming}
      />
      <${SelectField}
        ...${form}
        path=${["ties"]}
        fallback="first"
        label=${e.labels.ties}
        options=${Object.entries(e.ties)}
      />
    <//>
  </div>`;
}

/** @param {{ form: Form }} props */
function Colour({ form: { hunt, change, faults } }) {
  const path = ["look", "colour"];
  const set = (/** @type {string | undefined} */ colour) => change((tree) => setAt(tree, path, colour));
  const control = (/** @type {object} */ attributes) =>
    html`<div class="beside">
      <input
        type="color"
        ...${attributes}
        value=${hunt.look?.colour ?? COLOUR_DEFAULT}
        onInput=${(/** @type {any} */ event) => set(event.target.value)}
      />
      ${hunt.look?.colour && html`<button type="button" class="plain" onClick=${() => set(undefined)}>${e.defaultColour}</button>`}
    </div>`;
  return html`<${Field} ...${{ faults, path, control }} label=${e.labels.colour} />`;
}

/** @param {{ id: string, form: Form }} props */
export const LookForm = ({ id, form }) =>
  html`<div class="columns">
    <${Group} title=${e.texts}>
      <${SelectField}
        ...${form}
        path=${["language"]}
        label=${e.labels.language}
        help=${e.help.language}
        options=${[["", e.phoneLanguage], ...Object.entries(LANGUAGES)]}
      />
      <${TextField} ...${form} path=${["look", "welcome"]} rows=${4} label=${e.labels.welcome} help=${e.help.welcome} />
      <${TextField}
        ...${form}
        path=${["look", "farewell"]}
        rows=${4}
        label=${e.labels.farewell}
        help=${e.help.farewell}
      />
    <//>
    <${Group} title=${e.colourAndLogo}>
      <${Colour} form=${form} />
      <${PictureField} ...${form} id=${id} path=${["look", "logo"]} label=${e.labels.logo} kind="logo" />
    <//>
  </div>`;
