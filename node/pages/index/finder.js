/**
 * The start page's field for a link or a code. A team's code and a generated join code lead to their hunt. A handwritten
 * join code could be guessed, so it leads only to listed hunts.
 */
import { html, useLayoutEffect, useRef, useState } from "../vendor/preact.js";
import { nameOf, offerOf, playLink } from "./hunts.js";
import { readInvitation } from "./invitation.js";
import { BASE_PATH } from "../shared/base.js";
import { ask, findHunt, nodesInTurn, Problem } from "../shared/cluster.js";
import { withJoinCode } from "../shared/join-link.js";
import { wordsOf } from "../shared/words.js";

/**
 * @typedef {{ message: keyof typeof w.finder | "silent", choices?: { label: string, href: string }[] }} Advice
 * @typedef {string | Advice} Outcome the address to open, or what to tell the visitor
 */

/** @type {typeof import("./words/index-en.js").default} */
const w = wordsOf("index");

/** Of the codes that a node redeems. */
const CODE_LENGTH = 12;
/** @type {Advice["message"][]} The others report a failure. */
const GUIDANCE = ["elsewhere", "whichHunt"];

/**
 * @param {import("./invitation.js").Link} link
 * @returns {Promise<Outcome>}
 */
async function resolveLink({ scheme, site, hunt, target }) {
  const isOurs = (/** @type {string} */ node) => node.replace(/^\w+:\/\//, "").toLowerCase() === site.toLowerCase();
  // Another server may have a hunt with the same id, and the link's secrets are not for this one.
  if (site !== "" && !nodesInTurn().some(isOurs))
    return { message: "elsewhere", choices: [{ label: site, href: (scheme || "https://") + site + target }] };
  return hunt === undefined || (await findHunt(hunt)) ? BASE_PATH + target : { message: "unknownLink" };
}

/**
 * @param {string} code
 * @returns {Promise<Outcome | undefined>} undefined if the code is wrong
 */
async function redeem(code) {
  /** @type {{ hunt?: string, token?: string, hunts?: string[] }} */
  let entered;
  try {
    entered = await ask("/v1/enter", { method: "POST", json: { code } });
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    return error.status === 429 ? { message: "tooMany" } : undefined;
  }
  const { hunt, token, hunts = [] } = entered;
  if (token !== undefined) return `${BASE_PATH}/play/${hunt}#t=${token}`;
  const linkTo = (/** @type {string} */ id) => withJoinCode(`${BASE_PATH}/play/${id}`, code);
  if (hunts.length === 1) return linkTo(hunts[0]);
  const choiceOf = async (/** @type {string} */ id) => ({
    label: nameOf((await findHunt(id)) ?? { hunt: id }),
    href: linkTo(id),
  });
  return { message: "whichHunt", choices: await Promise.all(hunts.map(choiceOf)) };
}

/**
 * @param {import("./invitation.js").Typed} typed
 * @param {Api.HuntInfo[]} listed
 * @returns {Promise<Outcome>}
 */
async function resolveTyped({ hunt, code }, listed) {
  const open = code && listed.find(({ join_code }) => join_code === code);
  if (open) return playLink(open);
  const redeemed = code?.length === CODE_LENGTH && (await redeem(code));
  if (redeemed) return redeemed;
  if (hunt !== undefined && (await findHunt(hunt))) return `${BASE_PATH}/play/${hunt}`;
  if (code === undefined) return { message: "unreadable" };
  const choices = listed
    .filter((one) => offerOf(one) === "code")
    .map((one) => ({ label: nameOf(one), href: withJoinCode(`${BASE_PATH}/play/${one.hunt}`, code) }));
  return { message: choices.length > 0 ? "wrongOrListed" : "needsLink", choices };
}

/** @param {{ listed: Api.HuntInfo[] }} props */
export function Finder({ listed }) {
  const [advice, setAdvice] = useState(/** @type {Advice | undefined} */ (undefined));
  const [busy, setBusy] = useState(false);
  const section = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    if (advice) section.current?.scrollIntoView({ block: "nearest" });
  }, [advice]);
  const onSubmit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    if (busy) return;
    const text = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)).get("invitation");
    const invitation = readInvitation(String(text));
    setAdvice(undefined);
    setBusy(true);
    try {
      const outcome = await ("target" in invitation ? resolveLink(invitation) : resolveTyped(invitation, listed));
      if (typeof outcome === "string") location.assign(outcome);
      else setAdvice(outcome);
    } catch {
      setAdvice({ message: "silent" });
    }
    setBusy(false);
  };
  return html`<section class="finder" aria-label=${w.invited} ref=${section}>
    <form onSubmit=${onSubmit}>
      <label
        >${w.invitation}<input
          name="invitation"
          placeholder="XXXX-XXXX-XXXX"
          required
          autocomplete="off"
          autocapitalize="none"
          spellcheck=${false}
      /></label>
      <button aria-disabled=${busy}>${w.go}</button>
    </form>
    <div role="status">
      ${advice && html`<p class="message ${GUIDANCE.includes(advice.message) ? "" : "alarm"}">${advice.message === "silent" ? w.silent : w.finder[advice.message]}</p>`}
      ${advice?.choices?.map(({ label, href }) => html`<a class="choice" href=${href} dir="auto">${label}</a>`)}
    </div>
  </section>`;
}
