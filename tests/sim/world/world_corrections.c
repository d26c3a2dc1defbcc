/* Random corrections: bans, unbans, score adjustments, voids and grants. Every result that the
 * organiser receives, also for a repair (world_timers.c), must match the log.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/base/hash.h"
#include "tests/sim/world/world_internal.h"

#define EVERY_US 40000

/* The base of this module's request ids. Synchronous queries have none. */
#define REQUEST_IDS (UINT64_C(1) << 40)

void corrections_draw(struct world *world)
{
    struct world_corrections *corrections = &world->corrections;
    rng_init(&corrections->rng, world->options.seed * UINT64_C(0x9e3779b97f4a7c15) + 4711);
    const bool happen = rng_chance(&corrections->rng, 2, 3);
    corrections->next_us = happen ? EVERY_US : UINT64_MAX;
}

uint64_t corrections_next_us(const struct world *world)
{
    return world->corrections.next_us;
}

static struct node *leader_of(struct world *world, const struct player_id *player)
{
    const uint32_t range = hash_range(hash_player(player), world->settings.ranges);
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct node *node = &world->nodes[i];
        if (node->core != NULL && !faults_paused(world, node) && cluster_serves(node->core, range))
            return node;
    }
    return NULL;
}

static struct ordered_correction *note_order(struct world *world)
{
    struct world_corrections *corrections = &world->corrections;
    if (corrections->count == corrections->capacity) {
        corrections->capacity = corrections->capacity == 0 ? 64 : 2 * corrections->capacity;
        corrections->list =
            realloc(corrections->list, corrections->capacity * sizeof *corrections->list);
        CHECK(corrections->list != NULL);
    }
    struct ordered_correction *ordered = &corrections->list[corrections->count++];
    *ordered = (struct ordered_correction){0};
    return ordered;
}

void corrections_send(struct world *world, struct correction correction)
{
    correction.reason.role = AUTHOR_ADMIN;
    struct node *leader = leader_of(world, &correction.player);
    if (leader == NULL)
        return;
    generate_show_reason(&correction, cluster_level(leader->core), world->corrections.count);
    note_order(world)->correction = correction;
    const struct cluster_event event = {
        .kind = EVENT_CORRECT,
        .correct = {.request_id = REQUEST_IDS + world->corrections.count,
                    .correction = &correction},
    };
    node_event(world, leader, &event);
}

void corrections_wake(struct world *world)
{
    struct world_corrections *corrections = &world->corrections;
    if (world->now_us < corrections->next_us)
        return;
    corrections->next_us = world->now_us + rng_between(&corrections->rng, 1, 2 * EVERY_US);
    const struct played_hunt *hunt = &world->hunts[rng_below(&corrections->rng, world->hunt_count)];
    if (!hunt->known || hunt == world->contest.hunt)
        return;
    struct correction correction;
    generate_correction(hunt->players, &corrections->rng, &correction);
    corrections_send(world, correction);
}

bool corrections_answered(struct world *world, const struct effect *effect)
{
    const uint64_t request_id = effect->queried.request_id;
    const struct query_reply *reply = effect->queried.reply;
    if (request_id <= REQUEST_IDS)
        return false;
    struct ordered_correction *ordered = &world->corrections.list[request_id - REQUEST_IDS - 1];
    if (ordered->answered)
        world_fail(world, "a correction is answered twice");
    if (reply->status != STATUS_OK)
        return true;
    ordered->answered = true;
    ordered->status = reply->corrected.status;
    if (ordered->status == STATUS_TRUNCATED)
        ordered->status = STATUS_NOT_FOUND; /* the model's status for this case */
    if (ordered->correction.as_of != 0 && reply->corrected.receipt.seq != 0 &&
        !reply->corrected.receipt.replayed)
        *(reply->corrected.receipt.final ? &world->report->accepted : &world->report->passed_on) +=
            1;
    ordered->score = reply->corrected.score;
    if (ordered->correction.kind == CORRECTION_GRANT || ordered->correction.kind == CORRECTION_TIME)
        ordered->seq = reply->corrected.receipt.seq;
    for (uint32_t i = 0; i < world->hunt_count && ordered->seq != 0; i++) {
        if (world->hunts[i].known && world->hunts[i].number == ordered->correction.hunt)
            generate_learn(world->hunts[i].players, &reply->corrected.receipt);
    }
    world->report->corrected += ordered->status == STATUS_OK;
    return true;
}

static bool is_same(const struct correction *a, const struct correction *b)
{
    return a->kind == b->kind && a->hunt == b->hunt && player_id_equal(&a->player, &b->player) &&
           a->seq == b->seq && a->skip == b->skip && a->award == b->award && a->as_of == b->as_of &&
           a->start_ms == b->start_ms && a->finish_ms == b->finish_ms && a->points == b->points &&
           a->reason.shown == b->reason.shown && strcmp(a->key.text, b->key.text) == 0 &&
           strcmp(a->reason.text, b->reason.text) == 0 && strcmp(a->reason.by, b->reason.by) == 0;
}

void corrections_check(struct world *world, const struct ordered_correction *played, size_t count)
{
    for (uint32_t i = 0; i < world->corrections.count; i++) {
        const struct ordered_correction *ordered = &world->corrections.list[i];
        bool found = !ordered->answered;
        for (size_t j = 0; j < count && !found; j++)
            found = is_same(&ordered->correction, &played[j].correction) &&
                    ordered->status == played[j].status && ordered->score == played[j].score &&
                    ordered->seq == played[j].seq;
        if (!found)
            world_fail(world,
                       "G1: correction %d of a player was answered %s, but is not in the log",
                       (int)ordered->correction.kind, status_name(ordered->status));
    }
}

void corrections_free(struct world *world)
{
    free(world->corrections.list);
}
