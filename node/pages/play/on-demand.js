/** The parts of /play that load when they are first needed, so that a first visit stays small. */
import { loadWords } from "../shared/words.js";
import { html } from "../vendor/preact.js";
import { draw, game, hunt } from "./session.js";
import { readLocal } from "./store.js";

/** @param {string} file its name below /pages/ */
const urlOf = (file) => new URL(file, import.meta.url).href;

/** @param {string} file */
export async function loadStyle(file) {
  const link = Object.assign(document.createElement("link"), { rel: "stylesheet", href: urlOf(file) });
  await new Promise((onload, onerror) => document.head.append(Object.assign(link, { onload, onerror }))).catch(() => {
    link.remove();
    throw new Error(`cannot load ${file}`);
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
    this.isLoading = false;
    /** It was reached but did not load. Most browsers never repeat a failed import, so it may need a reload. */
    this.hasFailed = false;
    /** @type {unknown} the player's page at the last attempt that did not succeed; the next poll brings another */
    this.missedAt = null;
  }

  /** The module, once it has loaded. The page is redrawn then. */
  get() {
    if (this.module === undefined && !this.isLoading && this.missedAt !== game.page) this.fetch();
    return this.module;
  }

  /** Whether an attempt to load it has not succeeded. */
  isMissing() {
    return this.module === undefined && this.missedAt !== null;
  }

  async fetch() {
    this.isLoading = true;
    const response = await fetch(urlOf(this.file)).catch(() => undefined);
    if (response?.ok) this.module = await this.load().catch(() => void (this.hasFailed = true));
    Object.assign(this, { isLoading: false, missedAt: game.page });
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
  more: new Part("play-more.js", () => import("./more.js").then(started)),
  timing: new Part("play-timing.js", () => import("./timing.js").then(started)),
};

/** The part for the timer, timed stations and lent phones, once it has loaded. */
export const timing = () => parts.timing.module;

export function needsTiming() {
  const { info, page } = game;
  const isTimed = (/** @type {Api.OpenTreasure} */ { closes_ms, drop_ms, tips }) =>
    closes_ms || drop_ms || tips?.some((tip) => tip.from_ms);
  return Boolean(
    info?.timer || page?.upcoming_ms || page?.missed || page?.open.some(isTimed) || readLocal(hunt, "lent"),
  );
}

/** @param {{ label: string }} props */
export const Reload = ({ label }) => html`<button class="plain" onClick=${() => location.reload()}>${label}</button>`;
