/** A player's photo or its thumbnail, or a placeholder that says why it is not shown. */
import { html, useEffect, useState } from "../../vendor/preact.js";
import { fetchPhoto, newLanes } from "./photo-requests.js";
import { photoWords as w } from "./photo-words.js";
import { w as admin } from "../words.js";
import { backoffMs, sleep } from "../../shared/cluster.js";

/** @typedef {{ id?: string, url?: string, fault?: keyof typeof w.faults }} Loaded */

/** A full-size photo does not wait behind the thumbnails. */
const inTurn = newLanes();

/**
 * Fetches a photo, with retries. Its URL is released when the component no longer shows it.
 *
 * @param {string} hunt
 * @param {string | undefined} id
 * @returns {Loaded}
 */
export function usePhoto(hunt, id, thumbnail = false) {
  const [loaded, set] = useState(/** @type {Loaded} */ ({}));
  useEffect(() => {
    if (!id) return undefined;
    const control = new AbortController();
    const { signal } = control;
    const read = () => fetchPhoto(hunt, id, signal, thumbnail);
    let url = "";
    const load = async () => {
      for (let failures = 1; !signal.aborted; failures++) {
        const blob = await (thumbnail ? inTurn(read) : read()).catch(() => null);
        if (signal.aborted) return;
        if (blob) url = URL.createObjectURL(blob);
        set(blob ? { id, url } : { id, fault: blob === null ? "unavailable" : "missing" });
        if (blob !== null) return;
        await sleep(backoffMs(failures));
      }
    };
    void load();
    return () => {
      control.abort();
      URL.revokeObjectURL(url);
      set({});
    };
  }, [id]);
  return loaded.id === id ? loaded : {};
}

/** @param {Loaded & { alt: string }} props */
export function Picture({ url, fault, alt }) {
  // A node checks only the header, so the rest may not be a picture.
  const [damaged, setDamaged] = useState(/** @type {string | undefined} */ (undefined));
  if (url && url !== damaged) return html`<img class="photo" src=${url} alt=${alt} onError=${() => setDamaged(url)} />`;
  const why = url ? "damaged" : fault;
  return html`<span class="photo placeholder">${why ? w.faults[why] : admin.loading}</span>`;
}
