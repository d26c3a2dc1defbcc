/** A winner's vouchers on /play, which the desk scans or types. They are part of the stored page, so they work offline. */
import { publicUrl } from "../shared/public-url.js";
import { timeOf } from "./schedule.js";
import { authored, game, hunt, titleOfTreasure, words } from "./session.js";
import { html, useEffect, useRef, useState } from "../vendor/preact.js";

/** The QR encoder, once it has loaded. It is too large to load with the page, and may be missing offline. */
export function useQr() {
  const [qr, setQr] = useState(/** @type {typeof import("../shared/qr.js") | undefined} */ (undefined));
  useEffect(() => {
    import("../shared/qr.js").then(setQr, () => {});
  }, []);
  return qr;
}

/** @param {{ voucher: Api.Voucher }} props */
function Face({ voucher: { treasure, code, collected_ms } }) {
  const qr = useQr();
  const [name, after] = [game.page?.name, game.about("after", treasure)];
  const link = `${publicUrl()}/admin#/hunt/${hunt}/winners/${code}`;
  const isValid = collected_ms === undefined;
  return html`<p class="kind"><span>${words.voucher}</span></p>
    <h3 ...${authored()}>${titleOfTreasure(treasure)}</h3>
    ${name !== undefined && html`<p class="player"><bdi>${name}</bdi></p>`}
    ${isValid && after !== undefined && html`<p class="after" ...${authored()}>${after}</p>`}
    ${isValid && qr !== undefined && html`<${qr.QrCode} text=${link} label=${words.voucherCode} />`}
    <p class="voucher-code code"><span>${code.slice(0, 4)}</span><span>${code.slice(4)}</span></p>
    <p class="voucher-state" aria-live="polite">${!isValid && words.collected(timeOf(collected_ms))}</p>`;
}

/** @param {{ voucher: Api.Voucher, close: () => void }} props */
function Enlarged({ voucher, close }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useEffect(() => {
    dialog.current?.showModal();
    game.atDesk = true;
    game.refresh();
    return () => void (game.atDesk = false);
  }, []);
  return html`<dialog ref=${dialog} aria-label=${words.voucher} onClose=${close}>
    <${Face} voucher=${voucher} />
    <button onClick=${() => dialog.current?.close()}>${words.close}</button>
  </dialog>`;
}

/** @param {{ voucher: Api.Voucher }} props */
export function Voucher({ voucher }) {
  const [enlarged, setEnlarged] = useState(false);
  const isValid = voucher.collected_ms === undefined;
  return html`<section class="figure voucher ${isValid ? "" : "is-collected"}">
    <${Face} voucher=${voucher} />
    ${isValid && html`<button onClick=${() => setEnlarged(true)}>${words.showVoucher}</button>`}
    ${enlarged && html`<${Enlarged} voucher=${voucher} close=${() => setEnlarged(false)} />`}
  </section>`;
}
