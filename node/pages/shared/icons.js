/** Line icons in the colour and size of the text around them. */
import { html } from "../vendor/preact.js";

const PATHS = {
  list: "M9 6h12M9 12h12M9 18h12M3 6h1M3 12h1M3 18h1",
  question: "M2 12a10 10 0 1 0 20 0a10 10 0 1 0-20 0M9 9.5a3 3 0 1 1 4 2.8l-1 1.2M12 17h0",
  pin: "M12 22c-5-5-8-8-8-12a8 8 0 0 1 16 0c0 4-3 7-8 12zM9.5 10a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0",
  camera: "M3 7h4l2-3h6l2 3h4v13H3zM8.5 13a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0",
  check: "M5 13l5 5 9-11",
  next: "M4 12h16m-6-6 6 6-6 6",
  tip: "M9 17c0-3-4-4-4-8a7 7 0 0 1 14 0c0 4-4 5-4 8zM10 21h4",
  clock: "M4 13.5a8 8 0 1 0 16 0a8 8 0 1 0-16 0M12 9v5h3M9 2h6",
  lock: "M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4",
  star: "M12 3l2.8 6 6.2.7-4.6 4.4 1.2 6.4-5.6-3.2-5.6 3.2 1.2-6.4L3 9.7 9.2 9z",
  code: "M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h2v2m4-2v6h-6",
  offline: "M5 20v-3M10 20v-6M15 20v-1M20 20V5M3 4l18 18",
  gift: "M4 9h16v12H4zM12 21V9C10 2 4 4 8 9m4 0c2-7 8-5 4 0",
  message: "M4 4h16v12h-9l-5 5v-5H4z",
  search: "M3 10a7 7 0 1 0 14 0a7 7 0 1 0-14 0M15 15l6 6",
  menu: "M4 7h16M4 12h16M4 17h16",
  flag: "M5 22V3h14l-3 5 3 5H5",
  cross: "M6 6l12 12M18 6L6 18",
  dash: "M6 12h12",
  pause: "M8 5v14M16 5v14",
  warning: "M12 3l10 18H2zM12 10v4M12 17.5h0",
};

/** @typedef {keyof typeof PATHS} IconName */

/** @param {{ name: IconName }} props */
export const Icon = ({ name }) =>
  html`<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;
