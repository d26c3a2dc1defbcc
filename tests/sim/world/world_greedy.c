/* The order of a noisy neighbour's attacks, and what they have in common. */
#include "tests/sim/world/world_greedy.h"

#include "cluster/base/check.h"

/* The clocks differ from true time by less. */
#define CLOCK_MARGIN_US 120000

struct tally *greedy_begin(struct noisy *noisy, const char *resource, const char *refusal)
{
    struct tally *tally = &noisy->tallies[GREEDY];
    if (!noisy->world->report->failed)
        *tally = (struct tally){.name = resource, .refusal = refusal};
    return tally;
}

bool greedy_gets_more(struct noisy *noisy)
{
    noisy_await(noisy);
    return !noisy->world->report->failed && noisy->tallies[GREEDY].refused == 0;
}

void greedy_expect(struct noisy *noisy, uint64_t used, uint64_t least, uint64_t most)
{
    const char *resource = noisy->tallies[GREEDY].name;
    world_trace(noisy->world, "the greedy hunt took %llu of %s", (unsigned long long)used,
                resource);
    if (used < least || used > most)
        world_fail(noisy->world, "G14: the greedy hunt took %llu of %s, instead of %llu to %llu",
                   (unsigned long long)used, resource, (unsigned long long)least,
                   (unsigned long long)most);
    noisy->world->report->bounds_reached++;
}

void greedy_expect_refusal(struct noisy *noisy, uint64_t used, uint64_t least, uint64_t most)
{
    greedy_expect(noisy, used, least, most);
    if (noisy->tallies[GREEDY].refused == 0)
        world_fail(noisy->world, "G14: the bound on %s was never reached",
                   noisy->tallies[GREEDY].name);
}

void greedy_await_epochs(struct noisy *noisy, uint32_t count)
{
    struct world *world = noisy->world;
    const uint64_t start_us = (world_epoch(world) + count) * world->settings.epoch_ms * 1000;
    world_wait(world, start_us + CLOCK_MARGIN_US - WORLD_START_US - world->now_us);
}

void greedy_publish(struct noisy *noisy, char prefix, uint16_t treasures, uint32_t supply)
{
    struct definition *definition =
        noisy_definition(noisy, noisy->greedy->name, noisy->quota, treasures);
    for (uint16_t i = 0; i < treasures; i++) {
        definition->treasures[i].id.text[0] = prefix;
        definition->treasures[i].supply = supply;
    }
    noisy_publish(noisy, GREEDY, BY_ORGANISER, definition);
    noisy_await(noisy);
    world_await_stable(noisy->world);
}

void greedy_act(struct noisy *noisy, const struct action *actions, uint32_t count)
{
    noisy_send(noisy, GREEDY, noisy->entry,
               (struct cluster_event){.kind = EVENT_ACTIONS,
                                      .actions = {.list = actions, .count = count}});
}

void greedy_claim(struct noisy *noisy, const struct played_hunt *hunt,
                  const struct player_id *player, uint16_t first_treasure, uint32_t count)
{
    struct action claims[ACTIONS_PER_REQUEST_MAX];
    CHECK(count <= ACTIONS_PER_REQUEST_MAX);
    for (uint32_t i = 0; i < count; i++)
        claims[i] = noisy_claim(hunt, player, ++noisy->seq, (uint16_t)(first_treasure + i));
    greedy_act(noisy, claims, count);
}

static void run(struct noisy *noisy, attack_fn *attack)
{
    noisy->entry = noisy_any_node(noisy);
    if (!noisy->world->report->failed)
        attack(noisy);
}

static void run_shuffled(struct noisy *noisy, attack_fn **attacks, size_t count)
{
    for (; count > 0; count--) {
        const size_t at = rng_below(noisy->rng, count);
        run(noisy, attacks[at]);
        attacks[at] = attacks[count - 1];
    }
    memory_check(noisy->world);
}

static void delete_hunts(struct noisy *noisy)
{
    (void)greedy_begin(noisy, "its deletion", NULL);
    struct played_hunt *const hunts[] = {noisy->greedy, noisy->hoarder};
    for (size_t i = 0; i < sizeof hunts / sizeof hunts[0]; i++) {
        hunts[i]->ending = true;
        noisy_command(noisy, GREEDY, BY_ADMIN,
                      (struct hunt_command){.kind = HUNT_DELETE, .hunt = hunts[i]->number});
    }
    noisy_await(noisy);
    world_await_stable(noisy->world);
    honest_round(noisy);
}

/* A backlog that is small enough to fill would stop the later attacks early. */
void greedy_run(struct noisy *noisy)
{
    attack_fn *first[] = {exhaust_finds,           exhaust_corrections,
                          exhaust_erasures,        exhaust_player_commands,
                          exhaust_scatter_queries, exhaust_backlog_by_reactions,
                          exhaust_versions,        exhaust_backlog_by_prizes,
                          exhaust_system_requests, exhaust_log};
    attack_fn *second[] = {exhaust_reactions,
                           exhaust_waiting_corrections,
                           exhaust_system_requests_together,
                           exhaust_pictures,
                           exhaust_changes,
                           exhaust_byte_rate,
                           exhaust_corrections_of_one};
    run(noisy, exhaust_players);
    run(noisy, exhaust_attempts);
    run(noisy, exhaust_work);
    run_shuffled(noisy, first, sizeof first / sizeof first[0]);
    noisy_restart(noisy, 0);
    run_shuffled(noisy, second, sizeof second / sizeof second[0]);
    /* It takes as long as all the others. */
    if (rng_chance(noisy->rng, 1, 4))
        run(noisy, exhaust_pictures_together);
    run(noisy, exhaust_numbers_together);
    run(noisy, exhaust_range);
    run(noisy, delete_hunts);
}
