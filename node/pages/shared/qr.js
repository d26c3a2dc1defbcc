/** A QR code as an SVG image, black on white in both colour schemes. The page's style sheet sets its width. */
import { html, useMemo } from "../vendor/preact.js";
import { qrcode } from "../vendor/qrcode.js";

/** The blank border that scanners need, in modules. */
const MARGIN = 4;

/**
 * @param {string} text
 * @param {"M" | "Q"} level
 */
function encode(text, level) {
  const code = qrcode(0, level);
  code.addData(text);
  code.make();
  const size = code.getModuleCount();
  const all = Array.from({ length: size * size }, (_, i) => [Math.floor(i / size), i % size]);
  const dark = all.filter(([row, column]) => code.isDark(row, column));
  const path = dark.map(([row, column]) => `M${column + MARGIN} ${row + MARGIN}h1v1h-1z`).join("");
  return { side: size + 2 * MARGIN, path };
}

/**
 * @param {{ text: string, label: string, level?: "M" | "Q" }} props `text` is ASCII, such as a URL; `label` is for screen
 * readers. Level Q tolerates dirt or rain on a quarter of the symbol.
 */
export function QrCode({ text, label, level = "M" }) {
  const { side, path } = useMemo(() => encode(text, level), [text, level]);
  return html`<svg class="qr" viewBox="0 0 ${side} ${side}" role="img" aria-label=${label}>
    <rect width=${side} height=${side} fill="#fff" />
    <path d=${path} fill="#000" />
  </svg>`;
}
