/** A file that the page has built. It is saved at once; the link is for a browser that has blocked that. */
import { html, useEffect, useMemo, useRef } from "../../vendor/preact.js";

/** @param {{ blob: Blob, name: string }} props */
export function SavedFile({ blob, name }) {
  const link = useRef(/** @type {HTMLElement | null} */ (null));
  const url = useMemo(() => URL.createObjectURL(blob), [blob]);
  useEffect(() => {
    link.current?.click();
    return () => URL.revokeObjectURL(url);
  }, [url]);
  return html`<a ref=${link} href=${url} download=${name}>${name}</a>`;
}
