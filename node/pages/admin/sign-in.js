/** What /admin shows instead of its pages when a token is missing or rejected. */
import { html } from "../vendor/preact.js";
import { signIn, signature, token } from "./session.js";
import { w } from "./words.js";

/** @param {{ refusal: Refusal, again: () => void }} props */
export function SignIn({ refusal, again }) {
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const fields = new FormData(/** @type {HTMLFormElement} */ (event.target));
    signIn(String(fields.get("token")).trim(), String(fields.get("name")).trim());
    again();
  };
  const wrong = token() !== "" && refusal.status === 401;
  return html`<main class="signin">
    <h1 tabindex="-1">${w.signIn}</h1>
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

/** @param {{ refusal: Refusal, again: () => void }} props */
export function LinkRejected({ refusal, again }) {
  const invalid = refusal.status === 401 || refusal.status === 404;
  return html`<main class="signin">
    <h1 tabindex="-1">${invalid ? w.linkInvalid : w.noConnection}</h1>
    <p role="alert">${invalid ? w.linkInvalidHelp : w.noConnectionHelp}</p>
    <p class="buttons"><button class="main" onClick=${again}>${w.tryAgain}</button></p>
  </main>`;
}
