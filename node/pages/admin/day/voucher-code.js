/** A voucher's code, as it reaches the desk. */

/**
 * The code in a text, or "" if it cannot be one. Codes are in Crockford's base32, which reads O as 0, and I and L as 1.
 * A hand scanner types the whole link.
 *
 * @param {string} text
 */
export function voucherCodeOf(text) {
  const code = text
    .normalize("NFKC")
    .replace(/^.*\/winners\//is, "")
    .replace(/%20|[\s\p{P}\p{Cf}\u2212]/gu, "")
    .toUpperCase()
    .replaceAll("O", "0")
    .replace(/[IL]/g, "1");
  return /^[0-9A-Z]{8}$/.test(code) ? code : "";
}
