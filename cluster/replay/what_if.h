/* cluster/replay/what_if.h -- The what-if analysis: replays the logged claims under another hunt
 * definition.
 *
 * The logs of all ranges are applied in lockstep, each to two states: `played`, as it really
 * happened, and `changed`, with the new definition. In the changed state:
 * - The new definition replaces every version of the hunt, starting with the first. Treasures are
 *   matched by name and keep their numbers.
 * - Pauses stay where they were. A pause that shifted the hunt's times shifts the new times too, so
 *   the definition gives the times as they were before the pause. A timer excludes the
 *   pauses, even if the real hunt had none.
 * - Limited treasures are settled again from the new ledgers of all ranges, at the log positions
 *   where the epochs were settled. Other hunts keep their logged settlements.
 * - Corrections and erasures are applied again, to claims whose outcome may differ. A void of a
 *   claim that is still pending is deferred until the claim is decided.
 * - A grant is repeated if it added a find in the real history. It then consumes its seq even if it
 *   adds none, because the player's later actions and the organiser's voids count on that. One with
 *   `as_of` adds none unless its answer is wrong there too or, for a prize, unless the player has
 *   lost it in the same epoch or has a sold-out claim. A gift of what is now unlimited is a grant.
 * - A repair of a timer is repeated, with the same times, unless it was refused.
 * - With a timer, an action whose seq is in use only there gets the next one, and voids follow it.
 * - A deleted hunt is judged up to its deletion. An earlier hunt with the same number is unchanged.
 * Players might have acted differently under other rules, and such claims are in no log. The replay
 * therefore counts the claims that follow their player's first changed result.
 *
 * Stamps are the logged ones, except for small offsets in the lowest bits where a different number
 * of claims is settled. Deterministic; not thread-safe. */
#ifndef CAIRN_CLUSTER_REPLAY_WHAT_IF_H
#define CAIRN_CLUSTER_REPLAY_WHAT_IF_H

#include <stdint.h>

#include "cluster/hunt/engine.h"
#include "cluster/ranges/range_state.h"
#include "cluster/replay/log_reader.h"
#include "cluster/values/settings.h"

struct what_if;

/* A range's starting point: two identical states, either new or restored from one snapshot. */
struct what_if_range {
    struct range_state *played, *changed;
    struct log_reader entries; /* the log after that point */
};

/* An action with its real and its hypothetical result, for tests. */
struct what_if_answer {
    uint32_t range;
    uint64_t index; /* in the range's log */
    const struct action *action;
    const struct result *played, *changed;
};

struct what_if_config {
    const struct settings *settings;
    uint16_t hunt;          /* its number in the logs */
    uint32_t first_version; /* lower versions belong to an earlier hunt with the same number and are
                             * unchanged; 0: unknown */
    const struct definition *text; /* the new definition; has passed definition_check; copied */
    bool keeps_seqs; /* for comparisons with a model: no action or void is renumbered */
    void (*answered)(void *context, const struct what_if_answer *answer); /* optional */
    void *context;
};

/* Takes over all settings->ranges states, even on failure. Returns NULL if out of memory. */
struct what_if *what_if_new(const struct what_if_config *config,
                            const struct what_if_range *ranges);
void what_if_free(struct what_if *what_if);

enum what_if_end {
    WHAT_IF_DONE,
    WHAT_IF_BEGUN,      /* players had claimed, or won elsewhere, before the range's log starts */
    WHAT_IF_NOT_FOUND,  /* no log contains the hunt */
    WHAT_IF_PLANE,      /* the definition's plane differs from the hunt's */
    WHAT_IF_TOO_NEW,    /* the definition needs a higher level than the logs have */
    WHAT_IF_FULL,       /* the hunt has too few numbers left for the new treasures */
    WHAT_IF_UNREADABLE, /* the range's log_reader failed, and has the details */
    WHAT_IF_CORRUPT,    /* the range's log is invalid */
    WHAT_IF_NO_MEMORY,
};

/* Applies all logs to their end. *ret_range is the range that caused a failure. The results are
 * meaningful only after WHAT_IF_DONE. */
enum what_if_end what_if_run(struct what_if *what_if, uint32_t *ret_range);

struct what_if_counts {
    uint64_t claims, reactions; /* excluding retries */
    uint64_t changed;           /* actions whose result or final outcome differs */
    uint64_t players;           /* players with at least one such action */
    uint64_t later;             /* claims after their player's first changed result */
    uint64_t others;            /* changed results in other hunts; 0 unless a range was full */
    struct {
        uint64_t played, changed;
    } finds[HOW_COUNT]; /* of unlimited treasures, by `how`; voided ones included */
};
const struct what_if_counts *what_if_counts(const struct what_if *what_if);

/* Returns a range's real or hypothetical state. */
struct range_state *what_if_state(const struct what_if *what_if, uint32_t range, bool changed);

/* --- Report ----------------------------------------------------------------------------------- */

struct what_if_standing {
    int64_t score;
    uint32_t elapsed_s; /* of a timed finish; 0: none */
    uint64_t rank; /* as on the board; 0: unranked, because the player is banned or never played */
};

struct what_if_player {
    struct player_id player;
    struct what_if_standing played, changed;
};

/* Lists the players whose score, time or rank differs, sorted by the better of their two ranks. The
 * caller frees the list with free(). May return STATUS_NO_MEMORY. */
MUST_USE enum status what_if_players(const struct what_if *what_if,
                                     struct what_if_player **ret_list, uint32_t *ret_count);

struct what_if_winner {
    const char *treasure; /* its name, owned by the state */
    uint32_t rank;        /* in claim order, from 1 */
    struct player_id player;
    uint32_t seq;
};

/* Lists the awards that were not voided, by treasure and rank. Otherwise like what_if_players. */
MUST_USE enum status what_if_winners(const struct what_if *what_if, bool changed,
                                     struct what_if_winner **ret_list, uint32_t *ret_count);

/* Returns false if the player has no name. */
bool what_if_name(const struct what_if *what_if, const struct player_id *player,
                  struct player_name *ret_name);

#endif
