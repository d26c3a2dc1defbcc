/* The greedy hunt. Each attack takes one shared resource until it is refused, and the honest hunt
 * then needs that resource. The refusal must be the documented one, and come at the documented
 * bound: neither later, nor much earlier. The bounds are repeated here, so that a change of the
 * core's constants does not go unnoticed. */
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/epochs/ledger.h"
#include "cluster/ranges/range_state_internal.h"
#include "tests/lib/sample_files.h"
#include "tests/sim/world_noisy.h"

#define KIB UINT64_C(1024)
#define MIB (KIB * KIB)

/* The part of a table that one hunt gets. */
#define SHARE(capacity) ((8 * (uint64_t)(capacity) + 8) / 9)

static struct tally *begin(struct noisy *noisy, const char *resource, const char *refusal)
{
    struct tally *tally = &noisy->tallies[GREEDY];
    world_trace(noisy->world, "the greedy hunt is after %s", resource);
    if (!noisy->world->report->failed)
        *tally = (struct tally){.name = resource, .refusal = refusal};
    return tally;
}

static void expect(struct noisy *noisy, uint64_t taken, uint64_t least, uint64_t most)
{
    const char *resource = noisy->tallies[GREEDY].name;
    world_trace(noisy->world, "%s: took %llu", resource, (unsigned long long)taken);
    if (taken < least || taken > most)
        world_fail(noisy->world, "G14: the greedy hunt took %llu of %s, instead of %llu to %llu",
                   (unsigned long long)taken, resource, (unsigned long long)least,
                   (unsigned long long)most);
}

static void expect_refusal(struct noisy *noisy, uint64_t taken, uint64_t least, uint64_t most)
{
    expect(noisy, taken, least, most);
    if (noisy->tallies[GREEDY].refused == 0)
        world_fail(noisy->world, "G14: the bound on %s was never reached",
                   noisy->tallies[GREEDY].name);
    noisy->world->report->bounds_reached++;
}

/* Awaits the replies. Returns true if there has been no refusal, and `most` is not exceeded. */
static bool gets_more(struct noisy *noisy, uint64_t taken, uint64_t most)
{
    noisy_await(noisy);
    return !noisy->world->report->failed && noisy->tallies[GREEDY].refused == 0 && taken <= most;
}

static void honest_round_in(struct noisy *noisy, uint32_t range)
{
    honest_round(noisy, noisy_any_node(noisy), range, BY_ORGANISER);
}

/* Waits until every clock is in the next epoch, or in `epoch` if that is later. */
static void await_epoch(struct world *world, uint64_t epoch)
{
    const uint64_t next = epoch > world_epoch(world) ? epoch : world_epoch(world) + 1;
    world_wait(world,
               next * world->settings.epoch_ms * 1000 + 120000 - WORLD_START_US - world->now_us);
}

static struct definition *greedy_definition(struct noisy *noisy, uint16_t treasures)
{
    return noisy_definition(noisy, noisy->greedy->name, GREEDY_PLAYERS, treasures);
}

/* Publishes a version, and waits until it is in force. */
static void prepare(struct noisy *noisy, struct definition *definition)
{
    noisy_publish(noisy, GREEDY, BY_ORGANISER, definition);
    noisy_await(noisy);
    world_await_stable(noisy->world);
}

static struct player_id join(struct noisy *noisy, uint32_t range)
{
    const struct player_id player = call_new_player(noisy->world, range);
    noisy_join(noisy, GREEDY, noisy_any_node(noisy), noisy->greedy, &player);
    return player;
}

static void send_actions(struct noisy *noisy, const struct action *actions, uint32_t count)
{
    noisy_send(noisy, GREEDY, noisy->entry,
               (struct cluster_event){.kind = EVENT_ACTIONS,
                                      .actions = {.list = actions, .count = count}});
}

/* Claims the treasures from `first` on. */
static void send_claims(struct noisy *noisy, const struct player_id *player, uint16_t first,
                        uint32_t count)
{
    struct action claims[ACTIONS_PER_REQUEST_MAX];
    CHECK(count <= ACTIONS_PER_REQUEST_MAX);
    for (uint32_t i = 0; i < count; i++)
        claims[i] = noisy_claim(noisy->greedy, player, ++noisy->seq, (uint16_t)(first + i));
    send_actions(noisy, claims, count);
}

/* Reacts to made-up players. */
static void send_reactions(struct noisy *noisy, uint32_t count)
{
    struct action reactions[ACTIONS_PER_REQUEST_MAX];
    CHECK(count <= ACTIONS_PER_REQUEST_MAX);
    for (uint32_t i = 0; i < count; i++) {
        struct player_id to = {0};
        memcpy(to.bytes, &noisy->seq, sizeof noisy->seq);
        reactions[i] = noisy_reaction(noisy->greedy, &noisy->reactor, ++noisy->seq, &to);
    }
    send_actions(noisy, reactions, count);
}

/* --- What a range stores ---------------------------------------------------------------------- */

static void take_players(struct noisy *noisy)
{
    const struct tally *tally = begin(noisy, "players", "too large");
    noisy->crowded = (uint32_t)rng_below(noisy->rng, noisy->world->settings.ranges);
    noisy->finder = join(noisy, (noisy->crowded + 1) % noisy->world->settings.ranges);
    noisy->reactor = join(noisy, noisy->crowded);
    noisy->rusher = join(noisy, noisy->crowded);
    noisy->erased = join(noisy, noisy->crowded);
    noisy->banned = join(noisy, noisy->crowded);
    noisy_await(noisy);
    for (uint32_t i = 0; i < 2 * GREEDY_PLAYERS; i++)
        (void)join(noisy, noisy->crowded);
    honest_round_in(noisy, noisy->crowded);
    expect_refusal(noisy, tally->accepted, GREEDY_PLAYERS, GREEDY_PLAYERS);

    tally = begin(noisy, "a higher quota", "invalid");
    noisy_publish(noisy, GREEDY, BY_ORGANISER,
                  noisy_definition(noisy, noisy->greedy->name, GREEDY_PLAYERS + 1, 1));
    noisy_await(noisy);
    expect_refusal(noisy, tally->accepted, 0, 0);
}

/* Gives the treasures ids that no other attack uses. */
static struct definition *with_ids(struct definition *definition, char prefix)
{
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        definition->treasures[i].id.text[0] = prefix;
    return definition;
}

/* No version has enough treasures. */
static void take_finds(struct noisy *noisy)
{
    const uint16_t treasures = (uint16_t)rng_between(noisy->rng, 520, 600);
    struct tally *tally = begin(noisy, "finds", "full or unavailable");
    prepare(noisy, with_ids(greedy_definition(noisy, treasures), 'a'));
    send_claims(noisy, &noisy->finder, 0, treasures);
    noisy_await(noisy);
    prepare(noisy, with_ids(greedy_definition(noisy, treasures), 'b'));
    send_claims(noisy, &noisy->finder, 0, treasures);
    honest_round_in(noisy, noisy_range_of(noisy, &noisy->finder));
    tally->refusal = "full"; /* now that no claim is in flight */
    send_claims(noisy, &noisy->finder, treasures - 1, 1);
    noisy_await(noisy);
    expect_refusal(noisy, tally->accepted - 2, 1024, 1024);
}

static struct correction greedy_correction(const struct noisy *noisy, enum correction_kind kind,
                                           const struct player_id *player)
{
    return (struct correction){.kind = kind, .hunt = noisy->greedy->number, .player = *player};
}

/* Bans and unbans a player, many times at once. Every 64 bytes of text count as a correction. */
static void take_corrections(struct noisy *noisy)
{
    const uint32_t bound = 128 + 32 * (GREEDY_PLAYERS - 1);
    const uint32_t weight = (uint32_t)rng_between(noisy->rng, 2, 4);
    const struct tally *tally = begin(noisy, "corrections", "too large");
    const struct player_id *player = &noisy->banned;
    struct correction correction = greedy_correction(noisy, CORRECTION_BAN, player);
    correction.reason.text_bytes = (uint8_t)(64 * (weight - 1));
    memset(correction.reason.text, 'x', correction.reason.text_bytes);
    while (gets_more(noisy, (uint64_t)tally->accepted * weight, 2 * bound)) {
        for (uint32_t i = 0; i < 16; i++) {
            correction.kind = i % 2 == 0 ? CORRECTION_BAN : CORRECTION_UNBAN;
            noisy_correct(noisy, GREEDY, correction);
        }
    }
    /* A ban always passes, but takes space only after an unban that has passed. */
    const uint32_t stored = tally->accepted - tally->refused;
    honest_round_in(noisy, noisy->crowded);
    expect_refusal(noisy, (uint64_t)stored * weight, bound * 3 / 4, bound + 2 * weight);
}

/* Erases a player, and then the id that has replaced theirs, again and again. */
static void take_erasures(struct noisy *noisy)
{
    const struct tally *tally = begin(noisy, "erasures", "not found");
    struct player_id player = noisy->erased;
    for (uint32_t i = 0; i < 4; i++) {
        player = noisy_erase(noisy, GREEDY, noisy_any_node(noisy), noisy->greedy, &player);
        noisy_await(noisy);
    }
    honest_round_in(noisy, noisy->crowded);
    /* The second one succeeds, but replaces no id. */
    expect_refusal(noisy, tally->accepted, 1, 2);
}

static uint32_t waiting_versions(const struct noisy *noisy, uint32_t range)
{
    const struct node *leader = world_range_leader(noisy->world, range);
    const struct range_state *state =
        leader != NULL ? cluster_range_state(leader->core, range) : NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; state != NULL && i < state->coming_count; i++)
        count += state->coming[i].hunt == noisy->greedy->number;
    return count;
}

/* A new version replaces a waiting one, so nothing is refused. */
static void take_versions(struct noisy *noisy)
{
    struct world *world = noisy->world;
    const struct tally *tally = begin(noisy, "waiting versions", NULL);
    const uint64_t until_epoch = world_epoch(world) + 2;
    uint32_t most = 0;
    while (gets_more(noisy, 0, 0) && (world_epoch(world) <= until_epoch || tally->accepted < 8)) {
        const uint32_t waiting = waiting_versions(noisy, noisy->crowded);
        most = waiting > most ? waiting : most;
        world_wait(world, 30000);
        noisy_publish(noisy, GREEDY, BY_ORGANISER, greedy_definition(noisy, 1));
    }
    honest_round_in(noisy, noisy->crowded);
    expect(noisy, most, 2, 2);
    world->report->bounds_reached++;
}

/* --- Ledgers ---------------------------------------------------------------------------------- */

/* Waits until no ledger holds anything of an earlier attack. */
static void await_settled(struct noisy *noisy)
{
    await_epoch(noisy->world, world_epoch(noisy->world) + 5);
}

static void take_reactions(struct noisy *noisy)
{
    const uint32_t capacity = 1000;
    const struct tally *tally = begin(noisy, "an epoch's reactions", "unavailable");
    await_epoch(noisy->world, 0);
    send_reactions(noisy, capacity);
    if (rng_chance(noisy->rng, 1, 2))
        noisy_await(noisy);
    honest_round(noisy, noisy->entry, noisy->crowded, BY_ORGANISER);
    expect_refusal(noisy, tally->accepted, SHARE(capacity) - 16, SHARE(capacity));
}

/* Floods a range in three epochs. The honest hunt comes while the flood is in flight, in the open
 * epoch, and in a ledger. Returns how many actions the first flood got. */
static uint32_t flood_backlog(struct noisy *noisy, void (*flood)(struct noisy *, uint32_t round))
{
    const struct tally *tally = &noisy->tallies[GREEDY];
    const uint32_t before = tally->accepted;
    uint32_t first = 0;
    await_settled(noisy);
    for (uint32_t round = 0; round < 3; round++) {
        flood(noisy, round);
        if (round == 1)
            noisy_await(noisy);
        honest_round(noisy, noisy->entry, noisy->crowded, BY_ORGANISER);
        first = round == 0 ? tally->accepted - before : first;
        await_epoch(noisy->world, 0);
    }
    return first;
}

#define FLOOD 340 /* actions, enough for the largest backlog */

static void flood_reactions(struct noisy *noisy, uint32_t round)
{
    (void)round;
    send_reactions(noisy, FLOOD);
}

static void flood_prizes(struct noisy *noisy, uint32_t round)
{
    send_claims(noisy, &noisy->rusher, (uint16_t)(round * FLOOD), FLOOD);
}

static void take_backlog_by_reactions(struct noisy *noisy)
{
    const uint64_t bound = SHARE(noisy->world->caps.core.backlog_bytes);
    (void)begin(noisy, "the backlog of reactions", "unavailable");
    const uint64_t each = sizeof(struct ledger_reaction);
    expect_refusal(noisy, each * flood_backlog(noisy, flood_reactions), bound / 2, bound + each);
}

static void take_backlog_by_prizes(struct noisy *noisy)
{
    const uint64_t bound = SHARE(2 * noisy->world->caps.core.backlog_bytes);
    (void)begin(noisy, "the backlog of claims", "unavailable");
    struct definition *definition = with_ids(greedy_definition(noisy, 3 * FLOOD), 'p');
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        definition->treasures[i].supply = 1;
    prepare(noisy, definition);
    const uint64_t each = sizeof(struct ledger_claim);
    expect_refusal(noisy, each * flood_backlog(noisy, flood_prizes), bound / 2, bound + each);
    await_settled(noisy);
}

/* --- Queues ----------------------------------------------------------------------------------- */

/* Call with a burst in flight that exceeds the queue's capacity. */
static void check_queue(struct noisy *noisy, struct node *node, uint32_t capacity)
{
    const uint32_t held = noisy->tallies[GREEDY].waiting;
    honest_round(noisy, node, noisy->crowded, BY_ORGANISER);
    expect_refusal(noisy, held, SHARE(capacity) - 16, SHARE(capacity));
}

static void take_player_commands(struct noisy *noisy)
{
    (void)begin(noisy, "player commands", "full");
    const struct player_command naming = {.kind = RECORD_NAME,
                                          .hunt = noisy->greedy->number,
                                          .player = noisy->rusher,
                                          .generation = 1,
                                          .bytes = 1,
                                          .body = "x"};
    for (uint32_t i = 0; i < 300; i++)
        noisy_send(noisy, GREEDY, noisy->entry,
                   (struct cluster_event){.kind = EVENT_PLAYER_COMMAND, .command.what = &naming});
    check_queue(noisy, noisy->entry, 256);
}

static void take_waiting_corrections(struct noisy *noisy)
{
    (void)begin(noisy, "waiting corrections", "full");
    for (uint32_t i = 0; i < 1100; i++)
        noisy_correct(noisy, GREEDY, greedy_correction(noisy, CORRECTION_BAN, &noisy->banned));
    check_queue(noisy, noisy->entry, 1000);
}

/* A node that leads every range answers at once. */
static void take_scatter_queries(struct noisy *noisy)
{
    (void)begin(noisy, "scatter queries", "full");
    struct node *node = noisy->entry;
    while (node == world_range_leader(noisy->world, 0))
        node = noisy_any_node(noisy);
    for (uint32_t i = 0; i < 300; i++)
        noisy_list_players(noisy, GREEDY, node, noisy->greedy);
    check_queue(noisy, node, 256);
}

/* --- The system group ------------------------------------------------------------------------- */

static void send_messages(struct noisy *noisy, const struct played_hunt *hunt, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        noisy_command(noisy, GREEDY, BY_ORGANISER, noisy_new_message(noisy, hunt));
}

static void take_system_requests(struct noisy *noisy)
{
    const struct tally *tally = begin(noisy, "system requests", "too many requests");
    send_messages(noisy, noisy->greedy, 70);
    honest_round_in(noisy, noisy->crowded);
    expect_refusal(noisy, tally->accepted, 4, 4);
}

/* Then only an administrator is sure to get through. */
static void take_system_requests_together(struct noisy *noisy)
{
    const struct tally *tally = begin(noisy, "all organisers' requests", "too many requests");
    send_messages(noisy, noisy->greedy, 5);
    for (uint32_t i = 0; i < ACCOMPLICES; i++)
        send_messages(noisy, noisy->accomplices[i], 5);
    honest_round(noisy, noisy->entry, noisy->crowded, BY_ADMIN);
    expect_refusal(noisy, tally->accepted, 48, 48);
}

static void delete_pictures(struct noisy *noisy, const struct played_hunt *hunt, enum sender sender)
{
    const struct node *leader = world_system_leader(noisy->world);
    while (leader != NULL && !noisy->world->report->failed) {
        const struct hunt_files *files =
            &system_state_hunt(cluster_system(leader->core), hunt->number)->files;
        if (files->count == 0)
            return;
        noisy_command(noisy, GREEDY, sender,
                      (struct hunt_command){.kind = HUNT_DELETE_FILE,
                                            .hunt = hunt->number,
                                            .file = files->list[0].info});
        noisy_await(noisy);
    }
}

static void take_pictures(struct noisy *noisy)
{
    const struct tally *tally = begin(noisy, "pictures", "full");
    while (gets_more(noisy, tally->accepted, 16))
        noisy_command(noisy, GREEDY, BY_ORGANISER,
                      noisy_new_picture(noisy, noisy->greedy, 512 * KIB));
    honest_round_in(noisy, noisy->crowded);
    expect_refusal(noisy, tally->accepted, 16, 16);
    memory_check(noisy->world);
    delete_pictures(noisy, noisy->greedy, BY_ADMIN);
}

static uint64_t system_index(struct world *world)
{
    const struct node *leader = world_system_leader(world);
    return leader != NULL ? cluster_system_index(leader->core) : 0;
}

/* Repeats a pause, a message and a picture. Few entries of other origin come in between. */
static void take_log_by_repeating(struct noisy *noisy)
{
    (void)begin(noisy, "the system log", NULL);
    const struct hunt_command commands[] = {{.kind = HUNT_PAUSE, .hunt = noisy->greedy->number},
                                            noisy_new_message(noisy, noisy->greedy),
                                            noisy_new_picture(noisy, noisy->greedy, 1000)};
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        const uint64_t before = system_index(noisy->world);
        for (uint32_t n = 0; n < 16 && gets_more(noisy, 0, 0); n++)
            noisy_command(noisy, GREEDY, BY_ORGANISER, commands[i]);
        noisy_await(noisy);
        expect(noisy, system_index(noisy->world) - before, 1, 8);
    }
    noisy->world->report->bounds_reached++;
    noisy_command(noisy, GREEDY, BY_ORGANISER,
                  (struct hunt_command){.kind = HUNT_RESUME, .hunt = noisy->greedy->number});
    honest_round_in(noisy, noisy->crowded);
    delete_pictures(noisy, noisy->greedy, BY_ADMIN);
    world_await_stable(noisy->world);
}

static uint64_t seconds_since(const struct world *world, uint64_t us)
{
    return (world->now_us - us) / 1000000 + 1;
}

/* A change passes again after the time that the refusal has named. */
static void retry_later(struct noisy *noisy, struct hunt_command command)
{
    const struct tally *tally = &noisy->tallies[GREEDY];
    const uint32_t refused = tally->refused;
    world_wait(noisy->world, UINT64_C(1000) * tally->retry_after_ms);
    noisy_command(noisy, GREEDY, BY_ORGANISER, command);
    noisy_await(noisy);
    if (tally->refused != refused)
        world_fail(noisy->world, "G14: %s is not refilled when the refusal says", tally->name);
}

/* This and the next need an organiser with full balances. */
static void take_changes(struct noisy *noisy)
{
    const struct played_hunt *hunt = noisy->accomplices[0];
    const struct tally *tally = begin(noisy, "the rate of changes", "too many changes");
    const uint64_t since_us = noisy->world->now_us;
    while (gets_more(noisy, tally->accepted, 300 + seconds_since(noisy->world, since_us)))
        send_messages(noisy, hunt, 4);
    expect_refusal(noisy, tally->accepted, 300, 301 + seconds_since(noisy->world, since_us));
    honest_round_in(noisy, noisy->crowded);
    retry_later(noisy, noisy_new_message(noisy, hunt));
}

/* Close to the largest that an organiser may publish. */
static struct definition *large_definition(struct noisy *noisy, const struct played_hunt *hunt)
{
    char hint[HINT_BYTES_MAX];
    memset(hint, 'x', sizeof hint);
    struct definition *definition = noisy_definition(noisy, hunt->name, 1, 200);
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        definition->treasures[i].hint = definition_text(definition, hint, sizeof hint);
    return definition;
}

/* By pictures and by definitions, which every range logs. */
static void take_byte_rate(struct noisy *noisy)
{
    struct world *world = noisy->world;
    const struct played_hunt *hunt = noisy->accomplices[1];
    (void)begin(noisy, "the rate of bytes", "too many bytes");
    const uint64_t burst = 9 * MIB, since_us = world->now_us;
    uint64_t bytes = 0, next = 0;
    for (uint32_t i = 0; gets_more(noisy, bytes, 2 * burst); i++) {
        bytes += next;
        if (i % 2 == 0) {
            next = 300 * KIB;
            noisy_command(noisy, GREEDY, BY_ORGANISER,
                          noisy_new_picture(noisy, hunt, (uint32_t)next));
            continue;
        }
        struct definition *definition = large_definition(noisy, hunt);
        next = definition_bytes(definition) * world->settings.ranges;
        noisy_publish(noisy, GREEDY, BY_ORGANISER, definition);
    }
    expect_refusal(noisy, bytes, burst,
                   burst + 512 * KIB + 16 * KIB * seconds_since(world, since_us));
    honest_round_in(noisy, noisy->crowded);
}

/* Another run takes a second number until the first is freed. */
static void take_numbers(struct noisy *noisy)
{
    struct world *world = noisy->world;
    struct played_hunt **hunt = &noisy->accomplices[2];
    const struct tally *tally = begin(noisy, "hunt numbers", "conflict");
    struct played_hunt *previous = *hunt;
    *hunt = clients_succeed(world, previous);
    for (uint32_t i = 0; i < 2 && gets_more(noisy, 0, 0); i++) {
        const struct played_hunt *run = i == 0 ? previous : *hunt;
        noisy_command(
            noisy, GREEDY, BY_ORGANISER,
            (struct hunt_command){.kind = HUNT_RERUN, .hunt = run->number, .base = run->version});
        honest_round_in(noisy, noisy->crowded);
        await_epoch(world, world_epoch(world) + 3);
    }
    expect_refusal(noisy, tally->accepted, 1, 1);
}

/* --- All of them ------------------------------------------------------------------------------ */

typedef void attack_fn(struct noisy *noisy);

static void run_shuffled(struct noisy *noisy, attack_fn **attacks, size_t count)
{
    for (; count > 0 && !noisy->world->report->failed; count--) {
        const size_t at = rng_below(noisy->rng, count);
        noisy->entry = noisy_any_node(noisy);
        attacks[at](noisy);
        attacks[at] = attacks[count - 1];
    }
    memory_check(noisy->world);
}

static void delete_greedy(struct noisy *noisy)
{
    (void)begin(noisy, "its deletion", NULL);
    noisy->greedy->ending = true;
    noisy_command(noisy, GREEDY, BY_ADMIN,
                  (struct hunt_command){.kind = HUNT_DELETE, .hunt = noisy->greedy->number});
    honest_round_in(noisy, noisy->crowded);
}

/* An epoch's reactions exceed a backlog that is small enough to fill. */
void greedy_run(struct noisy *noisy)
{
    attack_fn *first[] = {take_finds,           take_backlog_by_reactions, take_backlog_by_prizes,
                          take_versions,        take_system_requests,      take_player_commands,
                          take_scatter_queries, take_log_by_repeating,     take_erasures,
                          take_corrections};
    attack_fn *second[] = {take_reactions,
                           take_waiting_corrections,
                           take_system_requests_together,
                           take_pictures,
                           take_changes,
                           take_byte_rate,
                           take_numbers};
    take_players(noisy);
    run_shuffled(noisy, first, sizeof first / sizeof first[0]);
    noisy_restart(noisy, 0);
    run_shuffled(noisy, second, sizeof second / sizeof second[0]);
    delete_greedy(noisy);
}
