/** The marks on a hunt's photos: their bonuses, and which ones this browser has shown at full size or picked. */
import { useMemo, useState } from "../../vendor/preact.js";
import { Adjustments } from "./adjustments.js";
import { usePolled } from "../parts.js";
import { storageName } from "../../shared/base.js";

/**
 * @typedef {import("./photo-requests.js").Photo} Photo
 * @typedef {ReturnType<typeof useMarks>} Marks
 */

const BONUSES_MS = 3000;

/**
 * A set in localStorage. It is read at each render, because another tab may change it.
 * @param {string} name
 */
export function useStoredSet(name) {
  const [, redraw] = useState({});
  const read = () => new Set(localStorage.getItem(storageName(name))?.split(" "));
  const put = (/** @type {string} */ member, /** @type {boolean} */ included) => {
    const members = read();
    members[included ? "add" : "delete"](member);
    localStorage.setItem(storageName(name), [...members].join(" "));
    redraw({});
  };
  return { members: read(), put };
}

/** Two teams can share a photo's id, and the next run repeats a kept team's seq. */
const claimOf = (/** @type {Photo} */ { player, seq, time_ms }) => `${player.slice(0, 8)}-${seq}-${time_ms}`;

/** @param {string} hunt */
export function useMarks(hunt) {
  const adjustments = useMemo(() => new Adjustments(hunt), [hunt]);
  usePolled(() => adjustments.catchUp(), BONUSES_MS, [hunt]);
  const picks = useStoredSet(`cairn-photo-picks-${hunt}`);
  const viewed = useStoredSet(`cairn-photos-viewed-${hunt}`);
  return {
    bonusOf: (/** @type {Photo} */ photo) => adjustments.bonusOf(photo),
    isPicked: (/** @type {Photo} */ photo) => picks.members.has(photo.id),
    pick: (/** @type {Photo} */ photo) => picks.put(photo.id, !picks.members.has(photo.id)),
    /** A photo with a bonus has been judged, perhaps on another device. */
    isNew: (/** @type {Photo} */ photo) => !viewed.members.has(claimOf(photo)) && !adjustments.bonusOf(photo),
    noteViewed: (/** @type {Photo} */ photo) => viewed.put(claimOf(photo), true),
  };
}
