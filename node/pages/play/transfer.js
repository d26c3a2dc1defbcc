/** The link with which a player continues on another phone, or a team adds one. It holds their token. */
import { publicUrl } from "../shared/public-url.js";
import { game, hunt, isTeam, words } from "./session.js";
import { useQr } from "./voucher.js";
import { html, useEffect, useState } from "../vendor/preact.js";

/** @param {{ link: string }} props */
function Link({ link }) {
  const qr = useQr();
  const [copied, setCopied] = useState(false);
  useEffect(() => {
    document.querySelector(".transfer .qr")?.scrollIntoView({ block: "nearest" });
  }, [qr]);
  const copy = async () => {
    await navigator.clipboard.writeText(link);
    setCopied(true);
  };
  // A team goes on using this phone, so its waiting finds are in no danger.
  const waiting = isTeam() ? 0 : (game.outbox?.waiting().length ?? 0);
  return html`<p>${isTeam() ? words.addPhoneIntro : words.transferIntro}</p>
    ${waiting > 0 && html`<p class="notice">${words.transferWaiting(waiting)}</p>`}
    ${qr !== undefined && html`<${qr.QrCode} text=${link} label=${isTeam() ? words.teamCode : words.transferCode} />`}
    <label
      >${isTeam() ? words.teamLink : words.transferLink}
      <input readonly value=${link} onFocus=${(/** @type {EventOn} */ event) => event.currentTarget.select()}
    /></label>
    ${
      navigator.clipboard !== undefined &&
      html`<button onClick=${() => copy().catch(() => {})}>${copied ? words.copied : words.copy}</button>`
    }`;
}

export function Transfer() {
  const [open, setOpen] = useState(false);
  const link = `${publicUrl()}/play/${hunt}#t=${game.me.token}`;
  return html`<section class="transfer">
    <button aria-expanded=${open} onClick=${() => setOpen(!open)}>${isTeam() ? words.addPhone : words.transfer}</button>
    ${open && html`<${Link} link=${link} />`}
  </section>`;
}
