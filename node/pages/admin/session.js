/**
 * Who uses /admin in this tab: the administrator, or the organiser of one hunt.
 *
 * The admin token is kept until the tab closes. An organiser's token stays in the browser until they sign out, because
 * they build a hunt over several days, and its link is in their mailbox anyway. Anyone can send them a link, so
 * its token stays in the tab, and replaces the stored one only once the cluster has accepted it.
 */
import { storageName } from "../shared/base.js";

const ADMIN_TOKEN = storageName("cairn-admin-token");
const NAME = storageName("cairn-admin-name");
/** In sessionStorage, the hunt of this tab. In localStorage, the hunt whose link was accepted last. */
const HUNT = storageName("cairn-organiser-hunt");
/** Followed by the hunt's id. In localStorage, the accepted token. In sessionStorage, that of a link to be checked. */
const ORGANISER_TOKEN = storageName("cairn-organiser-token-");

/** The hunt's id if an organiser's link has signed this tab in, else "". */
export const organiserOf = () => sessionStorage.getItem(HUNT) ?? "";

/** Whether the session ends with this tab. On a node that asks for no admin token, there is none to end. */
export const endsWithTab = () => !organiserOf() && token() !== "";

/** The storage for secrets other than tokens, such as drafts. It lasts as long as the session. */
export const privateStorage = () => (endsWithTab() ? sessionStorage : localStorage);

/** An organiser who has signed out in another tab gets an invalid token, since no token may mean full access. */
export function token() {
  const hunt = organiserOf();
  if (!hunt) return sessionStorage.getItem(ADMIN_TOKEN) ?? "";
  return sessionStorage.getItem(ORGANISER_TOKEN + hunt) ?? localStorage.getItem(ORGANISER_TOKEN + hunt) ?? "o1.";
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

/** Signing out an organiser removes the links of all hunts from this browser. */
export function signOut() {
  if (!organiserOf()) return sessionStorage.removeItem(ADMIN_TOKEN);
  for (const storage of [sessionStorage, localStorage]) {
    for (const key of Object.keys(storage)) {
      if (key === HUNT || key.startsWith(ORGANISER_TOKEN)) storage.removeItem(key);
    }
  }
}

/**
 * Signs in with the organiser's link in the address, if there is one, and removes it from the address bar. Messengers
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
  const found = /^o1\.[\w-]+/.exec(members.get("o") ?? "")?.[0];
  if (found) sessionStorage.setItem(ORGANISER_TOKEN + hunt, found);
  sessionStorage.setItem(HUNT, hunt);
  history.replaceState(null, "", "#/");
  return true;
}

/** @param {string} accepted The token that the cluster has accepted. If it is the link's, it is stored. */
export function keepLink(accepted) {
  const key = ORGANISER_TOKEN + organiserOf();
  if (sessionStorage.getItem(key) !== accepted) return;
  localStorage.setItem(key, accepted);
  localStorage.setItem(HUNT, organiserOf());
  sessionStorage.removeItem(key);
}

/**
 * @param {string} rejected The token that the cluster has rejected. If it is the link's, it is forgotten.
 * @returns {boolean} whether a stored token takes its place
 */
export function dropLink(rejected) {
  const key = ORGANISER_TOKEN + organiserOf();
  if (sessionStorage.getItem(key) !== rejected) return false;
  sessionStorage.removeItem(key);
  return localStorage.getItem(key) !== null;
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
