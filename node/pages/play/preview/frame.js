/** The script of the preview's frame: /play itself, on a pretended phone whose player has joined. */
import { host, moved } from "./device.js";
import "../play.js";
import { claim, claimCode } from "../actions.js";
import { Outbox } from "../outbox.js";
import { scan } from "../scan.js";
import { game } from "../session.js";

// The page is still waiting for the hunt's description, and starts the game afterwards.
game.identity.replace({ player: host.player, token: "preview" });
game.now = () => host.now();
// A player's phone has storage, so they would not be warned of its absence.
Outbox.prototype.isVolatile = () => false;

host.phone = {
  moved,
  scan,
  refresh: () => game.refresh(),
  claim: (action) => (action.x === undefined ? claimCode(action.code ?? "") : claim({ action })),
};

// The dialog gets no key events from its frame.
addEventListener(
  "keydown",
  ({ key, isComposing }) => {
    if (key === "Escape" && !isComposing && !document.querySelector("dialog[open], .map.is-enlarged")) host.close();
  },
  { capture: true },
);
