/** The verdict, the next step and the notes, in the page's language. A node's English sentences add the details. */
import { duration, nameList, t } from "./cluster-words.js";

/** @typedef {{ text: string, lang?: string }} Sentence */

/** @param {Api.ClusterHealth} health */
const causeOf = ({ cause, warnings }) => warnings.find((warning) => cause !== undefined && warning.cause === cause);

/** Undefined for a cause that only a later release knows. */
const summaryOf = (/** @type {{ cause?: string }} */ { cause = "" }) =>
  cause === "few_copies" ? t.fewCopies : t.causes[cause];

const LINKS_NAMED = 3;

/** @param {Api.ClusterHealth} health */
function describeLinks({ broken_links: links = [], broken_link_count: count = 0 }) {
  const named = links.slice(0, LINKS_NAMED).map(([a, b]) => t.between(a, b));
  return t.linksBroken(nameList(count > named.length ? [...named, t.more(count - named.length)] : named), count);
}

/**
 * What follows the state in the headline. Screen readers announce each change of it, so the node's sentence about the
 * cause, which may count epochs, is apart from it.
 *
 * @param {Api.ClusterHealth} health
 * @returns {Sentence & { cause?: string }}
 */
export function describeVerdict(health) {
  const { state, survives, down, suspected = [] } = health;
  const cause = health.cause === "few_copies" || health.cause === "broken_link" ? undefined : causeOf(health)?.text;
  const summary = cause && summaryOf(health);
  if (state === "down" && cause) return summary ? { text: summary, cause } : { text: cause, lang: "en" };
  const parts = [];
  if (down.length > 0) parts.push(t.areDown(nameList(down), down.length));
  if (suspected.length > 0) parts.push(t.areSuspected(nameList(suspected), suspected.length));
  if (parts.length === 0 && health.cause === "few_copies") parts.push(t.fewCopies);
  if (summary) parts.push(summary);
  if (health.broken_links) parts.push(describeLinks(health));
  else if (survives !== undefined && !cause) parts.push(t.survives(survives, state !== "healthy"));
  return { text: parts.join(t.semicolon), cause };
}

/**
 * @param {Api.ClusterHealth} health
 * @returns {(Sentence & { automatic?: boolean, command?: string }) | undefined}
 */
export function describeStep({ state, cause, next }) {
  if (!next) return undefined;
  const { nodes = [], count = 0, in_ms: inMs = 0, command } = next;
  const names = nameList(nodes);
  switch (next.step) {
    case "start":
      return {
        text:
          state === "down" || cause === "system_no_quorum"
            ? t.startForQuorum(names, nodes.length)
            : t.startOrAdd(names),
      };
    case "rebuild":
      return { text: inMs >= 500 ? t.rebuildIn(names, duration(inMs)) : t.rebuild(names), automatic: true };
    case "move":
      return { text: t.move(count), automatic: true };
    case "remove":
      return { text: t.remove(names, nodes.length), command };
    case "add":
      return { text: t.add(count) };
    case "network":
      return { text: t.network(names) };
  }
  return { text: next.text, lang: "en", command };
}

/**
 * The warnings that the verdict and the step do not cover. A step replaces the one about missing copies, which advises
 * adding nodes even while a repair is under way.
 *
 * @param {Api.ClusterHealth} health
 */
export const notesOf = (health) =>
  health.warnings
    .filter((warning) => (warning.cause === "few_copies" ? !health.next : warning !== causeOf(health)))
    .map((warning) => ({ summary: summaryOf(warning), detail: warning.text }));
