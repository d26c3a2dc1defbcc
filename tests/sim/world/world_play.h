/* tests/sim/world/world_play.h -- Replay of the committed logs into the reference model.
 *
 * Ranges are replayed side by side, because settlement couples them: a SETTLE of epoch e is
 * replayed once every range has passed e. Winners are not read from the SETTLE but computed here,
 * by sorting the pending claims of all ranges. The nodes' own decisions are then checked through
 * receipts, scores and boards. */
#ifndef CAIRN_TESTS_SIM_WORLD_WORLD_PLAY_H
#define CAIRN_TESTS_SIM_WORLD_WORLD_PLAY_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/values/action.h"
#include "cluster/values/result.h"
#include "tests/sim/model/model.h"
#include "tests/sim/world/world_internal.h"

/* One occurrence of an action in a log, with the model's result. */
struct occurrence {
    struct player_id player;
    uint16_t hunt;
    uint32_t seq;
    uint64_t content;
    struct result expected;
};

struct play;

/* Returns true if every applied entry can be read from some node's disk. Only then does play_new,
 * which replays all applied entries and reports failures to the world, see complete logs. */
bool play_can_read_all(const struct world *world);
struct play *play_new(struct world *world);
void play_free(struct play *play);

/* A replay of the same logs in which one hunt has a different definition from the start.
 * Settlements and erasures take effect at the same entries as in `played`. */
struct play_change {
    const struct play *played;
    uint16_t hunt;
    const struct definition *text; /* with numbered treasures */
};
struct play *play_new_changed(struct world *world, const struct play_change *change);

/* Returns a replayed entry, or NULL past the end. */
const struct log_entry *play_entry(const struct play *play, uint32_t range, uint64_t index);

struct model *play_model(const struct play *play);

/* Returns all occurrences, sorted by player, seq, content and hunt. */
const struct occurrence *play_occurrences(const struct play *play, size_t *ret_count);
int occurrence_compare(const void *left, const void *right);

/* Returns the number of winners of a treasure in the whole cluster. */
uint32_t play_awarded(const struct play *play, uint16_t hunt, uint16_t treasure);

/* Returns the logged corrections with their results. */
const struct ordered_correction *play_corrections(const struct play *play, size_t *ret_count);

/* Returns true if an erasure after this stamp took the id from a player or assigned it to one. */
bool play_erased(const struct play *play, uint16_t hunt, const struct player_id *player,
                 uint64_t after_hlc);

#endif
