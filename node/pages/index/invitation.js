/** The parser of invitations as people paste or type them: a link, an address from a poster, a hunt's id or a code. */

/**
 * @typedef {object} Link
 * @property {string} scheme such as "https://", or "" if it was left out
 * @property {string} site the host and any path prefix; "" if they were left out
 * @property {string} [hunt] absent in a link to /admin
 * @property {string} target the path below the site, with the fragment
 *
 * @typedef {object} Typed
 * @property {string} [hunt] the text, if it can be a hunt's id
 * @property {string} [code] the text without separators, if it can be a join code
 */

const SITE = /(?:[\w.-]+|\[[\da-f:]+\])(?::\d+)?(?:\/[\w.~-]+)*?/.source;
const PAGE = /\/(?:(play|screen)\/([a-z0-9-]+)\/?|admin(?![\w/-]))/.source;
const LINK = new RegExp(`(https?://)?(${SITE})?${PAGE}(?:\\?[^\\s#]*)?(#[^\\s<>"]*)?`, "i");
/** A poster and the big screen show the code, in capitals, beside the address. */
const CODE_AFTER = /(?:^|[Cc][oó]d(?:e|igo)\s*:?)\s*([A-Z0-9]+(?:[ -][A-Z0-9]+)*)[\s.]*$/;
/** A card's code at the end of a sentence or an address, with any separators. Two spaces give a full stop on phones. */
const GROUPS = /(?:^|[\s/:])([a-z\d]{4})\s*[-.,_/]\s*([a-z\d]{4})\s*[-.,_/]\s*([a-z\d]{4})[\s.]*$/i;
/** It is a secret, so it is not looked up as an id, which would put it in a URL. */
const GENERATED_CODE = /^[CDFGHJKMNPRTWXY34679]{12}$/;

const ID_LENGTH_MAX = 64;
const CODE_LENGTH_MAX = 24;

/** Undoes what keyboards, word processors, messengers and mail filters do to a text. */
function clean(/** @type {string} */ pasted) {
  const text = pasted
    .normalize("NFKC")
    .replace(/\p{Cf}/gu, "")
    .replace(/[\p{Pd}−]/gu, "-")
    .replace(/&amp;/gi, "&");
  // A redirector has the link in one of its parameters.
  const [, wrapped] = /=(https?(?::|%3A)[^&\s]+)/i.exec(text) ?? [];
  return (wrapped ?? text).replace(/%(2[356F]|3[ADF])/gi, decodeURIComponent);
}

/**
 * @param {string} pasted
 * @returns {Link | Typed}
 */
export function readInvitation(pasted) {
  const text = clean(pasted).trim();
  const match = LINK.exec(text);
  if (match === null) return readTyped(text);
  const [whole, scheme = "", site = "", page = "admin", id, tail = ""] = match;
  const hunt = id?.toLowerCase();
  const code = hunt && CODE_AFTER.exec(text.slice(match.index + whole.length))?.[1].replaceAll(" ", "");
  const fragment = tail.replace(/[^\w%=-]+$/, "") || (code ? `#j=${code}` : "");
  const path = hunt === undefined ? "/admin" : `/${page.toLowerCase()}/${hunt}`;
  return { scheme: scheme.toLowerCase(), site, hunt, target: path + fragment };
}

/**
 * @param {string} text
 * @returns {Typed}
 */
function readTyped(text) {
  const words = (GROUPS.exec(text)?.slice(1).join("-") ?? text)
    .replace(/^.*c[oó]d(e|igo)\s*:/is, "")
    .replace(/^[\s"'“„«(]+|[\s"'“”».)]+$/g, "")
    .split(/[\s-]+/);
  const code = words.join("").toUpperCase();
  if (!/^[A-Z0-9]+$/.test(code)) return {};
  const hunt = words.join("-").toLowerCase();
  return {
    ...(hunt.length <= ID_LENGTH_MAX && !GENERATED_CODE.test(code) && { hunt }),
    ...(code.length <= CODE_LENGTH_MAX && { code }),
  };
}
