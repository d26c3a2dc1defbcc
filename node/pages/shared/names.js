/** What players and treasures are called, where others read it. */

/**
 * Of all that stand on one page. Names are not unique: equal ones get the first digits of their players' ids.
 *
 * @param {{ player: string, name?: string }[]} players
 * @returns {string[]} in their order
 */
export function namesOf(players) {
  // A player may be listed more than once, and has no namesake for that.
  const owners = new Map(players.map(({ player, name }) => [name, player]));
  const shared = new Set(players.filter(({ player, name }) => owners.get(name) !== player).map(({ name }) => name));
  return players.map(({ player, name }) => {
    const digits = player.slice(0, 4);
    if (name === undefined) return digits;
    return shared.has(name) ? `${name} (${digits})` : name;
  });
}

/**
 * Ids are all that treasures are called by: "golden-frog" is "Golden frog".
 *
 * @param {string} id
 */
export function titleOf(id) {
  const text = id.replaceAll("-", " ");
  return text.charAt(0).toUpperCase() + text.slice(1);
}
