/**
 * Who uses /admin in this tab: the administrator, the organiser of one hunt, or its prize desk.
 *
 * The admin token is kept until the tab closes. An organiser's token stays in the browser until they sign out, because
 * they build a hunt over several days, and its link is in their mailbox anyway. Anyone can send them a link, so
 * its token stays in the tab, and replaces the stored one only once the cluster has accepted it. A desk's token is
 * kept in the same way, because the camera opens each voucher in a new tab.
 */
import { storageName } from "../shared/base.js";

const ADMIN_TOKEN = storageName("cairn-admin-token");
const NAME = storageName("cairn-admin-name");
/** In sessionStorage, the hunt of this tab. In localStorage, the hunt whose link was accepted last. */
const HUNT = storageName("cairn-organiser-hunt");
/** Followed by the hunt's id. In localStorage, the accepted token. In sessionStorage, that of a link to be checked. */
const ORGANISER_TOKEN = storageName("cairn-organiser-token-");
const DESK_TOKEN = storageName("cairn-desk-token-");

/** The hunt's id if the address is that of its desk, `#/desk/HUNT`, else "". */
export const deskOf = (hash = location.hash) => /^#\/desk\/([a-z0-9-]+)/.exec(hash)?.[1] ?? "";

const linkKey = () => (deskOf() ? DESK_TOKEN + deskOf() : ORGANISER_TOKEN + organiserOf());

/** The hunt's id if an organiser's link has signed this tab in, else "". */
export const organiserOf = () => sessionStorage.getItem(HUNT) ?? "";

/** An organiser who has signed out in another tab gets an invalid token, since no token may mean full access. */
export function token() {
  if (!deskOf() && !organiserOf()) return sessionStorage.getItem(ADMIN_TOKEN) ?? "";
  return sessionStorage.getItem(linkKey()) ?? localStorage.getItem(linkKey()) ?? (deskOf() ? "d1." : "o1.");
}

/** The name that the audit trail records for corrections. */
export const signature = () => sessionStorage.getItem(NAME) ?? "";

/**
 * @param {string} adminToken
 * @param {string} name
 */
export function signIn(adminToken, name) {
  sessionStorage.setItem(ADMIN_TOKEN, adminToken);
  sessionStorage.setItem(NAME, name);
}

/** @typedef {"desk" | "organiser" | "administrator"} Role */

/** @returns {Role} */
export const roleOf = () => (deskOf() ? "desk" : organiserOf() ? "organiser" : "administrator");

/** Signing out an organiser removes the links of all hunts from this browser. */
export function signOut() {
  if (deskOf()) return [sessionStorage, localStorage].forEach((storage) => storage.removeItem(linkKey()));
  if (!organiserOf()) return sessionStorage.removeItem(ADMIN_TOKEN);
  for (const storage of [sessionStorage, localStorage]) {
    for (const key of Object.keys(storage)) {
      if (key === HUNT || key.startsWith(ORGANISER_TOKEN)) storage.removeItem(key);
    }
  }
}

/**
 * Signs in with the organiser's or the desk's link in the address, and removes it from the address bar. Messengers
 * may percent-encode a link or append punctuation to it.
 *
 * @returns {boolean} whether there was one
 */
export function openOrganiserLink() {
  const fragment = location.hash
    .slice(1)
    .replace(/%3D/gi, "=")
    .replace(/%26|&amp;/gi, "&");
  const members = new URLSearchParams(fragment);
  const hunt = /^[a-z0-9-]+/.exec(members.get("hunt") ?? "")?.[0];
  if (!hunt) return false;
  if (members.has("d")) {
    sessionStorage.setItem(DESK_TOKEN + hunt, /^d1\.[\w.-]*[\w-]/.exec(members.get("d") ?? "")?.[0] ?? "d1.");
    history.replaceState(null, "", `#/desk/${hunt}`);
    return true;
  }
  const found = /^o1\.[\w-]+/.exec(members.get("o") ?? "")?.[0];
  if (found) sessionStorage.setItem(ORGANISER_TOKEN + hunt, found);
  sessionStorage.setItem(HUNT, hunt);
  history.replaceState(null, "", "#/");
  return true;
}

/** @param {string} accepted The token that the cluster has accepted. If it is the link's, it is stored. */
export function keepLink(accepted) {
  const key = linkKey();
  if (sessionStorage.getItem(key) !== accepted) return;
  localStorage.setItem(key, accepted);
  if (!deskOf()) localStorage.setItem(HUNT, organiserOf());
  sessionStorage.removeItem(key);
}

/**
 * @param {string} rejected The token that the cluster has rejected. If it is the link's, it is forgotten.
 * @returns {boolean} whether a stored token takes its place
 */
export function dropLink(rejected) {
  const key = linkKey();
  if (sessionStorage.getItem(key) !== rejected) return false;
  sessionStorage.removeItem(key);
  return localStorage.getItem(key) !== null;
}

/** The hunt and the code in the address, if that is a voucher's link. */
export function scannedVoucher() {
  const [, hunt, code] = /^#\/hunt\/([a-z0-9-]+)\/winners\/(.+)/.exec(location.hash) ?? [];
  return hunt ? { hunt, code } : undefined;
}

/**
 * Turns a voucher's link into the address of the desk, if this browser has opened that hunt's desk link.
 * @returns {boolean} whether it has
 */
export function openVoucherAtDesk() {
  const voucher = scannedVoucher();
  if (!voucher || localStorage.getItem(DESK_TOKEN + voucher.hunt) === null) return false;
  history.replaceState(null, "", `#/desk/${voucher.hunt}/${voucher.code}`);
  return true;
}

/**
 * Signs a new tab in with a link that this browser has opened before.
 *
 * @param {string} hunt The hunt that the address names, or "" for the last link's.
 */
export function resumeOrganiser(hunt) {
  if (organiserOf() ? !hunt : sessionStorage.getItem(ADMIN_TOKEN)) return;
  const wanted = hunt || localStorage.getItem(HUNT);
  if (wanted && localStorage.getItem(ORGANISER_TOKEN + wanted)) sessionStorage.setItem(HUNT, wanted);
}
