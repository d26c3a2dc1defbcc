/** A hunt's pictures as components. A page that uses them links picture.css. */
import { loadPicture } from "./picture-store.js";
import { html, useEffect, useRef, useState } from "../vendor/preact.js";

const RETRY_MS = 5000;
const RETRY_MAX_MS = 300000;

/**
 * Calls `onLoad` once the picture is available. A missing one is retried, since the organiser may upload it later.
 *
 * @param {string} hunt
 * @param {string} file
 * @param {typeof loadPicture} load
 * @param {(picture: Blob) => void} onLoad
 * @returns {() => void} cancels it
 */
function whenLoaded(hunt, file, load, onLoad) {
  let cancelled = false;
  let failures = 0;
  let timer = 0;
  const cancel = () => {
    cancelled = true;
    clearTimeout(timer);
    removeEventListener("online", attempt);
  };
  const attempt = async () => {
    const picture = await load(hunt, file);
    if (cancelled) return;
    clearTimeout(timer);
    if (picture === undefined) {
      timer = setTimeout(attempt, Math.min(RETRY_MAX_MS, RETRY_MS * 2 ** failures++) * (0.5 + Math.random() / 2));
      return;
    }
    cancel();
    onLoad(picture);
  };
  addEventListener("online", attempt);
  attempt();
  return cancel;
}

/**
 * @param {string} hunt
 * @param {unknown} file a SHA-256; anything else gives no picture
 * @param {typeof loadPicture} [load]
 * @returns {string | undefined} a `blob:` URL that is valid while the component is mounted
 */
export function usePicture(hunt, file, load = loadPicture) {
  const [loaded, setLoaded] = useState({ file: "", url: "" });
  useEffect(() => {
    if (typeof file !== "string") return undefined;
    let url = "";
    const cancel = whenLoaded(hunt, file, load, async (picture) => {
      const image = new Image();
      image.src = url = URL.createObjectURL(picture);
      // Nodes check only the first bytes of a file, so it may not be an image.
      image.onload = () => image.src === url && setLoaded({ file, url });
    });
    return () => {
      cancel();
      URL.revokeObjectURL(url);
      url = "";
      setLoaded({ file: "", url });
    };
  }, [hunt, file]);
  return (loaded.file === file && loaded.url) || undefined;
}

/**
 * Zooms in on the point that was tapped, or out again.
 *
 * @param {MouseEvent} event
 */
function toggleZoom({ currentTarget, clientX, clientY }) {
  const frame = /** @type {HTMLElement} */ (currentTarget);
  frame.classList.toggle("zoomed");
  const { scrollWidth, scrollHeight, clientWidth, clientHeight } = frame;
  frame.scrollTo(clientX * (scrollWidth / clientWidth - 1), clientY * (scrollHeight / clientHeight - 1));
}

/**
 * @typedef {object} Props
 * @property {string} hunt
 * @property {unknown} file
 * @property {string} [alt]
 * @property {string} [class] of the image
 * @property {import("../vendor/preact.js").Children} [fallback] shown while there is no picture
 * @property {{ enlarge: string, close: string }} [labels] with these, a tap enlarges the picture
 */

/** @param {Props} props */
export function Picture({ hunt, file, alt = "", class: names, fallback = null, labels }) {
  const url = usePicture(hunt, file);
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  if (url === undefined) return fallback;
  const image = html`<img class=${names} src=${url} alt=${alt} />`;
  if (labels === undefined) return image;
  const label = alt === "" ? labels.enlarge : `${labels.enlarge}: ${alt}`;
  return html`<button type="button" class="picture" aria-label=${label} onClick=${() => dialog.current?.showModal()}>
      ${image}
    </button>
    <dialog class="enlarged" ref=${dialog} aria-label=${alt || labels.enlarge}>
      <div tabindex="0" onClick=${toggleZoom}><img src=${url} alt=${alt} /></div>
      <button type="button" class="main" onClick=${() => dialog.current?.close()}>${labels.close}</button>
    </dialog>`;
}
