/** Loaded only by an open page of release 0.5.0. */
export { reloadCurrentPage as loadFinale } from "./outdated.js";
