/* tests/sim/world/world_greedy.h -- The attacks of a noisy neighbour. Each consumes one shared
 * resource until it is refused, and the honest hunt then needs that resource. The refusal must be
 * the documented one, and come at the documented bound: neither later, nor much earlier. The
 * attacks repeat the bounds, so that a change of the core's constants does not go unnoticed. */
#ifndef CAIRN_TESTS_SIM_WORLD_WORLD_GREEDY_H
#define CAIRN_TESTS_SIM_WORLD_WORLD_GREEDY_H

#include "tests/sim/world/world_noisy.h"

/* The part of a table that one hunt gets. */
#define SHARE(capacity) ((8 * (uint64_t)(capacity) + 8) / 9)

/* Starts a new tally of the greedy requests. */
struct tally *greedy_begin(struct noisy *noisy, const char *resource, const char *refusal);
/* Awaits all replies. Returns true if none was a refusal, and the world has not failed. */
bool greedy_gets_more(struct noisy *noisy);
/* Check how much the attack has consumed. The second also demands that it was refused. */
void greedy_expect(struct noisy *noisy, uint64_t used, uint64_t least, uint64_t most);
void greedy_expect_refusal(struct noisy *noisy, uint64_t used, uint64_t least, uint64_t most);
/* Waits until this many more epochs have begun, by every clock. */
void greedy_await_epochs(struct noisy *noisy, uint32_t count);

typedef void attack_fn(struct noisy *noisy);

/* world_greedy_tables.c. exhaust_players comes first, and exhaust_range last. */
attack_fn exhaust_players, exhaust_finds, exhaust_corrections, exhaust_erasures,
    exhaust_corrections_of_one, exhaust_range;
/* world_greedy_queues.c */
attack_fn exhaust_reactions, exhaust_backlog_by_reactions, exhaust_backlog_by_prizes,
    exhaust_player_commands, exhaust_waiting_corrections, exhaust_scatter_queries;
/* world_greedy_work.c. exhaust_attempts comes before exhaust_finds, which stops the finder. */
attack_fn exhaust_attempts, exhaust_work;
/* world_greedy_system.c */
attack_fn exhaust_versions, exhaust_system_requests, exhaust_system_requests_together,
    exhaust_pictures, exhaust_pictures_together, exhaust_log, exhaust_changes,
    exhaust_numbers_together, exhaust_byte_rate;

/* Publishes a version of the greedy hunt whose treasures' ids begin with `prefix`, and waits until
 * it is in force. */
void greedy_publish(struct noisy *noisy, char prefix, uint16_t treasures, uint32_t supply);
/* These send one request, to the node `entry`. */
void greedy_act(struct noisy *noisy, const struct action *actions, uint32_t count);
void greedy_claim(struct noisy *noisy, const struct played_hunt *hunt,
                  const struct player_id *player, uint16_t first_treasure, uint32_t count);

#endif
