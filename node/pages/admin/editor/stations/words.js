/** The texts of the editor's stations, questions, route, map and pictures. */
import { wordsOf } from "../../../shared/words.js";

/** @type {typeof import("../words/stations-en.js").default} */
export const sw = wordsOf("stations");

/** @type {typeof import("../words/questions-en.js").default} */
export const qw = wordsOf("questions");

/**
 * @param {{ title?: string }} station
 * @param {number} index
 */
export const nameOf = (station, index) => station.title || sw.untitled(index + 1);

/**
 * With its number, since titles need not be unique.
 *
 * @param {{ title?: string }} station
 * @param {number} index
 */
export const numberedName = (station, index) => (station.title ? `${index + 1}. ${station.title}` : nameOf({}, index));
