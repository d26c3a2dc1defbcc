/** A team's emblem: an animal or its initials on one of eight colours. It is always shown beside the team's name. */
import { ANIMALS } from "./animals.js";
import { hashOf } from "./colour.js";
import { html } from "../vendor/preact.js";

/** Dark text is readable on each. */
const COLOURS = ["#ffc53d", "#ff9a5c", "#ff9ec4", "#c3a6ff", "#7cc4ff", "#5fdccb", "#b5e05a", "#e3cfae"];

/**
 * @typedef {object} Team
 * @property {string} player its id
 * @property {string} [name]
 * @property {{ emblems?: unknown }} [look] the hunt's
 */

/**
 * The id selects the animal and the colour. A team that is named after an animal gets that one, and if the name says
 * nothing else also its colour, so that a class's Owls and Foxes never look alike.
 *
 * @param {Team} team
 * @returns {{ colour: string, animal?: (typeof ANIMALS)[number], initials: string }} `initials` stand in for no `animal`
 */
export function emblemOf({ player, name = "", look }) {
  const words = name.normalize("NFC").match(/[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu) ?? [];
  const initials = words.slice(0, 2).map((word) => (/^\d\d$/.test(word) && words.length === 1 ? word : [...word][0]));
  const hash = hashOf(player);
  const plain = { colour: COLOURS[hash % COLOURS.length], initials: initials.join("").toUpperCase() };
  if (look?.emblems === "initials") return plain;
  const folded = words.map((word) => word.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase());
  const named = ANIMALS.find(({ names }) => folded.some((word) => names.test(word)));
  const colour = named && words.length === 1 ? COLOURS[named.colour] : plain.colour;
  return { ...plain, colour, animal: named ?? ANIMALS[Math.floor(hash / COLOURS.length) % ANIMALS.length] };
}

/**
 * The `style` of an element whose style sheet uses the team's colour as `--team`.
 *
 * @param {Team} team
 */
export const teamStyle = (team) => ({ "--team": emblemOf(team).colour });

/** @param {Team} team The style sheet sets its size as `--emblem`. The disc is drawn, since printers omit backgrounds. */
export function TeamEmblem(team) {
  const { colour, animal, initials } = emblemOf(team);
  return html`<svg class="emblem" viewBox="0 0 48 48" color=${colour} data-animal=${animal?.id} aria-hidden="true">
    <circle cx="24" cy="24" r="24" fill="currentColor" />
    ${animal ? animal.paths.map((path) => html`<path ...${path} />`) : html`<text x="24" y="31.5">${initials}</text>`}
  </svg>`;
}
