/** The top of the Cluster page: the verdict, the next step and the notes, or the reason why there is no verdict. */
import { html, useState } from "../../vendor/preact.js";
import { duration, t } from "./cluster-words.js";
import { describeStep, describeVerdict, notesOf } from "./status-rules.js";

/** @typedef {import("./monitor.js").View} View */

const FAILURES_MAX = 6;

/** The states differ in shape as well as in colour. */
const SYMBOLS = {
  healthy: "M13 25l8 8 14-16",
  degraded: "M24 13v14M24 35v.1",
  down: "M16 16l16 16M32 16L16 32",
  unknown: "M17.5 18.5a6.5 6.5 0 1 1 10 5.5c-2 1.3-3.5 2.3-3.5 4.5M24 36v.1",
  checking: "M14 24h.1M24 24h.1M34 24h.1",
};

/** @param {{ command: string }} props */
function Command({ command }) {
  const [result, setResult] = useState("");
  const copy = () =>
    navigator.clipboard.writeText(command).then(
      () => setResult(t.copied),
      () => setResult(t.notCopied),
    );
  return html`<p class="command">
    <code translate="no">${command}</code>
    ${"clipboard" in navigator && html`<button type="button" onClick=${copy}>${t.copy}</button>`}
    <span aria-live="polite">${result}</span>
  </p>`;
}

/** @param {{ health: Api.ClusterHealth }} props */
function NextStep({ health }) {
  const step = describeStep(health);
  return (
    step &&
    html`<div class="cluster-step">
      <p><b>${step.automatic ? t.inProgress : t.nextStep}</b> <span lang=${step.lang}>${step.text}</span></p>
      ${step.command && html`<${Command} key=${step.command} command=${step.command} />`}
    </div>`
  );
}

/**
 * What each node has said, and links to those that this page cannot ask.
 *
 * @param {{ view: View, blocked: string[] }} props
 */
function Failures({ view: { cluster, failures }, blocked }) {
  const asked = failures.filter(({ url }) => !blocked.includes(url));
  const known = [...blocked, ...(cluster?.members ?? []).flatMap((member) => member.public ?? [])];
  const unasked = [...new Set(known)].filter((url) => !asked.some((failure) => failure.url === url));
  const said = (/** @type {string[]} */ reasons) =>
    reasons.length > 0 ? reasons.map((text) => html`<dd lang="en">${text}</dd>`) : html`<dd>${t.noResponse}</dd>`;
  const rows = [
    ...asked
      .sort((a, b) => b.reasons.length - a.reasons.length || a.url.localeCompare(b.url))
      .slice(0, FAILURES_MAX)
      .map(
        ({ url, reasons }) =>
          html`<dt><code>${url}</code></dt>
            ${said(reasons)}`,
      ),
    ...unasked.slice(0, FAILURES_MAX).map(
      (url) =>
        html`<dt><code>${url}</code></dt>
          <dd><a href="${url}/admin#/cluster">${t.openPage}</a></dd>`,
    ),
  ];
  const isAlone = known.length === 0 && cluster !== undefined && cluster.members.length > 1;
  return html`<div class="cluster-step">
    ${asked.every(({ reasons }) => reasons.length === 0) && html`<p>${isAlone ? t.aloneHelp : t.unknownHelp}</p>`}
    <dl>${rows}</dl>
  </div>`;
}

/** @param {{ view: View, blocked: string[] }} props */
export function Verdict({ view, blocked }) {
  const { state, cluster, stale, failures } = view;
  const health = stale ? undefined : cluster?.health;
  const silence = failures.some(({ reasons }) => reasons.length > 0) ? t.noneReady : t.noneResponds;
  /** @type {ReturnType<typeof describeVerdict>} */
  const detail = health ? describeVerdict(health) : { text: state === "unknown" ? silence : "" };
  return html`<section class="cluster-verdict" data-state=${state}>
    <svg viewBox="0 0 48 48" aria-hidden="true">
      <circle cx="24" cy="24" r="24" />
      <path d=${SYMBOLS[state]} />
    </svg>
    <p role="status">
      <strong>${t.states[state]}${detail.text && t.colon}</strong> <span lang=${detail.lang}>${detail.text}</span>
    </p>
    ${detail.cause && html`<p class="cause" lang="en">${detail.cause}</p>`}
    ${health && html`<${NextStep} health=${health} />`}
    ${state === "unknown" && html`<${Failures} ...${{ view, blocked }} />`}
  </section>`;
}

/** @param {{ health: Api.ClusterHealth }} props */
export function Notes({ health }) {
  const notes = notesOf(health);
  return (
    notes.length > 0 &&
    html`<ul class="cluster-notes" role="list" aria-label=${t.notes}>
      ${notes.map(({ summary, detail }) => html`<li>${summary && html`<b>${summary}</b>`} <span lang="en">${detail}</span></li>`)}
    </ul>`
  );
}

/** @param {{ cluster: Api.Cluster, ageMs: number }} props */
export const Age = ({ cluster, ageMs }) =>
  html`<p class="cluster-age">
    <strong>${t.outdated(duration(ageMs))}</strong> ${t.lastVerdict(cluster.node, t.states[cluster.health.state])}
  </p>`;
