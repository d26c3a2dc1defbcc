/** The script of the preview's frame: /play itself, on a pretended phone whose player has joined, unless they have to choose a division. */
import { host, moved } from "./device.js";
import "../play.js";
import { claim, claimCard } from "../actions.js";
import { Outbox } from "../outbox.js";
import { scan } from "../scan.js";
import { game, view } from "../session.js";

// The page is still waiting for the hunt's description, and starts the game afterwards.
const hasChoice = host.played?.info.display?.divisions !== undefined;
game.identity.replace(hasChoice ? { name: host.name, key: "preview" } : { player: host.player, token: "preview" });
view.joinCode = "preview";
game.now = () => host.now();
// A player's phone has storage, so they would not be warned of its absence.
Outbox.prototype.isVolatile = () => false;

host.phone = {
  moved,
  scan,
  refresh: () => game.refresh(),
  claim: (action, finish) =>
    action.x === undefined ? claimCard(action.code ?? "", finish ? Date.now() : undefined) : claim({ action }),
};

// The dialog gets no key events from its frame.
addEventListener(
  "keydown",
  ({ key, isComposing }) => {
    if (key === "Escape" && !isComposing && !document.querySelector("dialog[open], .map.is-enlarged")) host.close();
  },
  { capture: true },
);
