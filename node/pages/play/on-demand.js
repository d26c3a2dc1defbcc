/** The parts of /play that load when they are first needed, so that a first visit stays small. */
import { loadWords } from "../shared/words.js";
import { html } from "../vendor/preact.js";
import { draw, game } from "./session.js";

/** @param {string} file its name below /pages/ */
const urlOf = (file) => new URL(file, import.meta.url).href;

/** @param {string} file */
export function loadStyle(file) {
  return new Promise((onload, onerror) => {
    document.head.append(
      Object.assign(document.createElement("link"), { rel: "stylesheet", href: urlOf(file), onload, onerror }),
    );
  });
}

/** @template {object} T */
class Part {
  /**
   * @param {string} file the module's name below /pages/
   * @param {() => Promise<T>} load
   */
  constructor(file, load) {
    this.file = file;
    this.load = load;
    /** @type {T | undefined} */
    this.module = undefined;
    /** @type {"idle" | "loading" | "failed"} A browser never repeats a failed import, so "failed" is final. */
    this.state = "idle";
    /** @type {unknown} the player's page when it could not be reached; it is tried again after the next poll */
    this.unreachedAt = null;
  }

  /** The module, once it has loaded. The page is redrawn then. */
  get() {
    if (this.state === "idle" && this.unreachedAt !== game.page) this.fetch();
    return this.module;
  }

  /** Whether waiting for it is of no use. */
  isMissing() {
    return this.state === "failed" || (this.state === "idle" && this.unreachedAt !== null);
  }

  async fetch() {
    this.state = "loading";
    const response = await fetch(urlOf(this.file)).catch(() => undefined);
    if (response?.ok) this.module = await this.load().catch(() => void (this.state = "failed"));
    else Object.assign(this, { state: "idle", unreachedAt: game.page });
    draw();
  }
}

/**
 * Waits for the texts that a module has registered, and for whatever else it needs.
 *
 * @template {{ start: () => Promise<unknown> }} T
 * @param {T} module
 */
async function started(module) {
  await loadWords();
  await module.start();
  return module;
}

export const parts = {
  map: new Part("play-map-view.js", () => import("./map-view.js").then((one) => one.loadMap().then(() => one))),
  photos: new Part("play-photo-task.js", () => import("./photo-task.js").then(started)),
  result: new Part("play-result.js", () => import("./result.js").then(started)),
  more: new Part("play-more.js", () => import("./more.js")),
};

/** @param {{ label: string }} props */
export const Reload = ({ label }) => html`<button class="plain" onClick=${() => location.reload()}>${label}</button>`;
