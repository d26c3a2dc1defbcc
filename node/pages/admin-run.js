/** The event-day screen: the section of a hunt that the address names. */
import { html, useEffect } from "./vendor/preact.js";
import { Frame } from "./admin-day.js";
import { Export } from "./admin-export.js";
import { Invite } from "./admin-invite.js";
import { Progress } from "./admin-progress.js";
import { reuseWords } from "./admin-reuse-words.js";
import { Reveal } from "./admin-reveal.js";
import { RunAgain } from "./admin-run-again.js";
import { CodeCards, Poster, TeamCards } from "./admin-sheets.js";
import { PageIdentity } from "./admin-usage.js";
import { Winners } from "./admin-winners.js";
import { w } from "./admin-words.js";
import { BASE_PATH } from "./base.js";

const ExportAndRunAgain = (/** @type {import("./admin-day.js").Day} */ day) =>
  html`<${Export} ...${day} /><${RunAgain} ...${day} />`;

/** Each section's component, and the dock's link that leads to it. */
const SECTIONS = new Map(
  /** @type {[string, [unknown, string]][]} */ ([
    ["invite", [Invite, "invite"]],
    ["poster", [Poster, "invite"]],
    ["team-cards", [TeamCards, "invite"]],
    ["code-cards", [CodeCards, "invite"]],
    ["reveal", [Reveal, "reveal"]],
    ["winners", [Winners, "winners"]],
    ["export", [ExportAndRunAgain, "export"]],
  ]),
);

/** @param {{ id: string, section?: string, doer: import("./admin-parts.js").Doer }} props */
export function Run({ id, section = "", doer }) {
  // "team-cards=PLAYER" is the card of one team.
  const [name, only] = section.split("=");
  const [Section, link] = SECTIONS.get(name) ?? [Progress, "progress"];
  useEffect(() => {
    scrollTo(0, 0);
  }, [section]);
  const heading = (/** @type {import("./admin-day.js").Hunt | undefined} */ hunt) =>
    html`<div class="title">
      <h1 tabindex="-1">${hunt?.title || id}</h1>
      <p class="links">
        <a href=${`#/edit/${id}`}>${w.edit}</a>
        <a href=${`${BASE_PATH}/screen/${id}`} target="_blank" rel="noopener">${w.screen}</a>
        <a href=${`#/hunt/${id}/export`}>${reuseWords.runAgain}</a>
      </p>
      <${PageIdentity} id=${id} />
    </div>`;
  const body = (/** @type {import("./admin-day.js").Day} */ day) =>
    html`<${Section} key=${`${section} ${day.hunt.first_epoch}`} ...${day} only=${only} />`;
  return html`<${Frame} section=${link} ...${{ id, doer, heading, body }} />`;
}
