/* tests/lib/process_compare.h -- Checker that compares a node's view of the hunt "field" with the
 * acknowledged claims. All claims must have been acknowledged (load_finish). */
#ifndef CAIRN_TESTS_LIB_PROCESS_COMPARE_H
#define CAIRN_TESTS_LIB_PROCESS_COMPARE_H

#include "tests/lib/process.h"
#include "tests/lib/process_players.h"

#define DIGEST_BYTES 17

/* Checks player pages, receipts, retried claims, the leaderboard and the epoch's digest. Fails at
 * the first difference. */
void compare_all(struct players *players, const struct process *process,
                 char ret_digest[DIGEST_BYTES]);

#endif
