/** What /admin shows instead of its pages when a token is missing or rejected. */
import { html, useEffect, useState } from "../vendor/preact.js";
import { Trouble as ErrorMessage } from "./parts.js";
import { deskOf, organiserOf, scannedVoucher, signIn, signature, token } from "./session.js";
import { w } from "./words.js";
import { ask, nodesInTurn } from "../shared/cluster.js";
import { isThisMachine } from "../shared/join-link.js";

/** The problems with which a node that has no admin token refuses. */
const NO_TOKEN = ["loopback_only", "foreign_origin"];

/** The responding node's /admin on its own computer. A proxy in between has its own port, and usually the TLS. */
async function readLoopbackUrl() {
  /** @type {{ node: string, members: { name: string, http: string }[] }} */
  const { node, members } = await ask("/v1/cluster");
  const address = members.find(({ name }) => name === node)?.http ?? "";
  const port = address.split(":").pop();
  const used = new URL(nodesInTurn()[0]);
  const scheme = (used.port || "443") === port ? used.protocol : "http:";
  return `${scheme}//${address.startsWith("[::1]") ? "[::1]" : "127.0.0.1"}:${port}/admin`;
}

/** @param {{ refusal: Refusal }} props */
function LoopbackOnly({ refusal }) {
  const [url, setUrl] = useState("");
  useEffect(() => void readLoopbackUrl().then(setUrl, () => {}), []);
  return html`<main class="signin">
    <h1 tabindex="-1">${w.loopbackOnly}</h1>
    <p role="alert">${w.loopbackOnlyHelp}</p>
    <p class="buttons">${url && html`<a class="button main" href=${url + location.hash}>${url}</a>`}</p>
    <p class="quiet">${w.loopbackOnlyToken}</p>
    ${isThisMachine && html`<p class="trouble">${refusal.message}</p>`}
  </main>`;
}

/** @param {{ refusal: Refusal, again: () => void }} props */
export function SignIn({ refusal, again }) {
  if (NO_TOKEN.includes(refusal.code ?? "")) return html`<${LoopbackOnly} refusal=${refusal} />`;
  // Without a response, nobody knows whether there is a token to ask for.
  if (refusal.status === undefined) return html`<${LinkRejected} ...${{ refusal, again }} />`;
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const fields = new FormData(/** @type {HTMLFormElement} */ (event.target));
    signIn(String(fields.get("token")).trim(), String(fields.get("name")).trim());
    again();
  };
  const wrong = token() !== "" && refusal.status === 401;
  return html`<main class="signin">
    <h1 tabindex="-1">${w.signIn}</h1>
    ${scannedVoucher() && html`<p class="advice">${w.voucherSignIn}</p>`}
    <p>${w.signInHelp}</p>
    ${(wrong || refusal.status !== 401) && html`<p class="trouble" role="alert">${wrong ? w.wrongToken : refusal.message}</p>`}
    <form onSubmit=${submit}>
      <label>${w.token}<input name="token" type="password" required autocomplete="current-password" /></label>
      <label>${w.yourName}<input name="name" maxlength="40" autocomplete="name" value=${signature()} /></label>
      <p class="buttons"><button class="main">${w.signIn}</button></p>
    </form>
    <p class="quiet">${w.organiserSignIn}</p>
  </main>`;
}

/** @param {{ role: import("./session.js").Role, again: () => void }} props */
export const SignedOut = ({ role, again }) =>
  html`<main class="signin">
    <h1 tabindex="-1">${w.signedOut}</h1>
    <p role="status">${w.toReturn[role]}</p>
    ${role === "organiser" && html`<p class="buttons"><button onClick=${again}>${w.signInAsAdministrator}</button></p>`}
  </main>`;

/** @param {{ refusal: Refusal, again: () => void }} props */
export function LinkRejected({ refusal, again }) {
  const invalid = refusal.status === 401 || refusal.status === 404;
  return html`<main class="signin">
    <h1 tabindex="-1">${invalid ? w.linkInvalid : w.outage.waiting}</h1>
    ${
      invalid
        ? html`<p role="alert">${deskOf() ? w.deskInvalidHelp : w.linkInvalidHelp}</p>`
        : html`<${ErrorMessage} trouble=${refusal} />
            <p>${w.outage.waitingHelp}</p>`
    }
    <p class="buttons">
      <button class="main" onClick=${again}>${w.tryAgain}</button>
      ${!organiserOf() && !deskOf() && html`<a class="button" href="#/cluster">${w.cluster}</a>`}
    </p>
  </main>`;
}
