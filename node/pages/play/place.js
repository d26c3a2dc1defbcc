/** The player's live position, for distances and the map. It stays on the phone. */
import { draw, say, view, words } from "./session.js";
import { isPermitted, watch } from "../shared/position.js";
import { useEffect } from "../vendor/preact.js";

/** @typedef {import("../shared/position.js").Fix} Fix */
/** @typedef {import("../shared/position.js").Watcher} Watcher */

/** @type {boolean | undefined} */
let permitted;
/** @type {Fix | undefined} */
let live;
let users = 0;
/** @type {(() => void) | undefined} */
let unwatch;

/** @type {Watcher} */
const follower = {
  onFix(next) {
    live = next;
    draw();
  },
  onFailure(why) {
    live = undefined;
    if (why === "unknown") return draw();
    view.located = false;
    setPermitted(false);
    say(words.noPosition[why]);
  },
};

function startOrStop() {
  if (users > 0 && permitted) unwatch ??= watch(follower);
  else {
    unwatch?.();
    unwatch = live = undefined;
  }
}

/** @param {boolean} value */
function setPermitted(value) {
  permitted = value;
  startOrStop();
  draw();
}

/** Starts to follow the phone. The browser may ask for permission. */
export const askForPosition = () => setPermitted(true);

/**
 * Follows the phone while any component wants that. It asks for permission only when the player calls `ask`.
 *
 * @param {boolean} wanted
 * @returns {{ fix?: Fix, ask?: () => void }}
 */
export function usePosition(wanted) {
  // The player may have given permission for a claim. Safari reports "prompt" even then.
  useEffect(() => {
    if (wanted && !permitted) isPermitted().then((granted) => permitted || setPermitted(granted || view.located));
  }, [wanted, view.locating]);
  useEffect(() => {
    if (!wanted) return undefined;
    users++;
    startOrStop();
    return () => {
      users--;
      startOrStop();
    };
  }, [wanted]);
  if (!wanted) return {};
  return permitted === false && isSecureContext ? { ask: askForPosition } : { fix: live };
}
