/** The rankings that take turns on the screen: everyone's, and that of each division. No I/O. */

/**
 * @typedef {Api.Leaderboard["entries"][0]} Entry
 * @typedef {{ id: string, title: string, board: Api.Leaderboard }} Ranking The overall one has no id and no title.
 */

/**
 * The overall ranking, then the divisions that the hunt still lists. In those, `rank` is the rank in the division.
 * @param {Api.Leaderboard} board
 * @param {{ id: string, title: string }[]} [divisions]
 * @returns {Ranking[]}
 */
export function rankingsOf(board, divisions = []) {
  const within = (/** @type {string} */ id) =>
    board.entries.flatMap((one) =>
      one.division === id && one.division_rank ? { ...one, rank: one.division_rank } : [],
    );
  return [
    { id: "", title: "", board },
    ...divisions.map(({ id, title }) => ({ id, title, board: { ...board, entries: within(id) } })),
  ];
}

/**
 * The rules that have separated equal scores on the podium, as keys of their texts.
 * @param {Entry[]} entries
 */
export function tieRulesOf(entries) {
  const rules = entries.flatMap((below, at) => {
    const above = entries[at - 1];
    if (!above || above.rank > 3 || above.rank === below.rank || above.score !== below.score) return [];
    return below.elapsed_ms ? "timeRule" : above.elapsed_ms ? "noTimeRule" : "tieRule";
  });
  return [...new Set(rules)];
}

/**
 * The time that all these entries have. With `ties: shared`, those of one rank may differ.
 * @param {Entry[]} entries
 */
export const commonTime = ([first, ...others]) =>
  others.every((one) => one.elapsed_ms === first.elapsed_ms) ? first.elapsed_ms : undefined;
