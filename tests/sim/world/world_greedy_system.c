/* A noisy neighbour's attacks by changes of its hunt, which go through the system group. */
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/ranges/range_state_internal.h"
#include "tests/sim/world/world_greedy.h"

#define KIB UINT64_C(1024)

/* The accomplices whose balances or pictures an attack needs for itself. */
enum { FOR_CHANGES, FOR_BYTES, FOR_PICTURES };

/* Returns the hunt as the system group's leader has it, or else as any node does. */
static const struct hunt *state_of(struct world *world, const struct played_hunt *hunt)
{
    const struct node *leader = world_system_leader(world);
    return system_state_hunt(cluster_system((leader != NULL ? leader : world->nodes)->core),
                             hunt->number);
}

static void command(struct noisy *noisy, const struct played_hunt *hunt,
                    enum hunt_command_kind kind)
{
    noisy_command(noisy, GREEDY, BY_ORGANISER,
                  (struct hunt_command){.kind = kind, .hunt = hunt->number, .base = hunt->version});
}

static void send_messages(struct noisy *noisy, const struct played_hunt *hunt, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        noisy_command(noisy, GREEDY, BY_ORGANISER, noisy_new_message(noisy, hunt));
}

/* --- Tables ----------------------------------------------------------------------------------- */

static uint32_t waiting_versions(const struct noisy *noisy)
{
    const struct node *leader = world_range_leader(noisy->world, noisy->range);
    const struct range_state *state =
        leader != NULL ? cluster_range_state(leader->core, noisy->range) : NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; state != NULL && i < state->coming_count; i++)
        count += state->coming[i].hunt == noisy->greedy->number;
    return count;
}

/* A new version replaces a waiting one, so nothing is refused. */
void exhaust_versions(struct noisy *noisy)
{
    struct world *world = noisy->world;
    const struct tally *tally = greedy_begin(noisy, "waiting versions", NULL);
    const uint64_t until_epoch = world_epoch(world) + 2;
    uint32_t most = 0;
    while (greedy_gets_more(noisy) && (world_epoch(world) <= until_epoch || tally->accepted < 16)) {
        const uint32_t waiting = waiting_versions(noisy);
        most = waiting > most ? waiting : most;
        world_wait(world, 20000);
        noisy_publish(noisy, GREEDY, BY_ORGANISER,
                      noisy_definition(noisy, noisy->greedy->name, noisy->quota, 1));
    }
    honest_round(noisy);
    greedy_expect(noisy, most, 2, 2);
    world_await_stable(world);
}

void exhaust_system_requests(struct noisy *noisy)
{
    const struct tally *tally = greedy_begin(noisy, "system requests", "too many requests");
    send_messages(noisy, noisy->greedy, 70);
    honest_round(noisy);
    greedy_expect_refusal(noisy, tally->accepted, 4, 4);
}

/* Half of the table goes to further requests, and a quarter to organisers who have none yet. Then
 * only an administrator gets through. */
void exhaust_system_requests_together(struct noisy *noisy)
{
    const struct tally *tally =
        greedy_begin(noisy, "all organisers' requests", "too many requests");
    send_messages(noisy, noisy->greedy, 5);
    for (uint32_t i = FOR_CHANGES + 1; i < ACCOMPLICES; i++)
        send_messages(noisy, noisy->accomplices[i], 5);
    honest_round_by(noisy, BY_ADMIN);
    greedy_expect_refusal(noisy, tally->accepted, 48, 48);
}

/* --- Pictures --------------------------------------------------------------------------------- */

#define PICTURE_BYTES (512 * KIB)
#define HUNT_PICTURES 16

static void delete_pictures(struct noisy *noisy, const struct played_hunt *hunt)
{
    while (!noisy->world->report->failed && state_of(noisy->world, hunt)->files.count > 0) {
        const struct file_info file = state_of(noisy->world, hunt)->files.list[0].info;
        noisy_command(
            noisy, GREEDY, BY_ADMIN,
            (struct hunt_command){.kind = HUNT_DELETE_FILE, .hunt = hunt->number, .file = file});
        noisy_await(noisy);
    }
}

static void upload_pictures(struct noisy *noisy, const struct played_hunt *hunt, uint32_t count)
{
    for (uint32_t i = 0; i < count && greedy_gets_more(noisy); i++)
        noisy_command(noisy, GREEDY, BY_ORGANISER, noisy_new_picture(noisy, hunt, PICTURE_BYTES));
}

void exhaust_pictures(struct noisy *noisy)
{
    const struct tally *tally = greedy_begin(noisy, "pictures", "full");
    upload_pictures(noisy, noisy->greedy, HUNT_PICTURES + 1);
    honest_round(noisy);
    greedy_expect_refusal(noisy, tally->accepted, HUNT_PICTURES, HUNT_PICTURES);
    memory_check(noisy->world);
    delete_pictures(noisy, noisy->greedy);
}

/* They get 48 MiB, of which the honest organiser has a little. The rest is for administrators. */
void exhaust_pictures_together(struct noisy *noisy)
{
    struct played_hunt *const *hunts = &noisy->accomplices[FOR_PICTURES];
    const uint32_t count = 6;
    const struct tally *tally = greedy_begin(noisy, "all organisers' pictures", "too many files");
    for (uint32_t i = 0; i < count; i++)
        upload_pictures(noisy, hunts[i], HUNT_PICTURES);
    honest_round_by(noisy, BY_ADMIN);
    greedy_expect_refusal(noisy, tally->accepted, count * HUNT_PICTURES - 1,
                          count * HUNT_PICTURES - 1);
    memory_check(noisy->world);
    for (uint32_t i = 0; i < count; i++)
        delete_pictures(noisy, hunts[i]);
}

/* --- The log ---------------------------------------------------------------------------------- */

static uint64_t system_index(struct world *world)
{
    const struct node *leader = world_system_leader(world);
    return leader != NULL ? cluster_system_index(leader->core) : 0;
}

static bool is_resuming(struct world *world)
{
    return hunt_undecided(state_of(world, world->noisy.phase->greedy)) != NULL;
}

/* A pause is free, so one that would have no effect must be refused before it is proposed. */
static void pause_while_resuming(struct noisy *noisy)
{
    const struct tally *tally = greedy_begin(noisy, "the system log, by pausing", "conflict");
    command(noisy, noisy->greedy, HUNT_RESUME);
    (void)world_await(noisy->world, is_resuming, 1000000);
    command(noisy, noisy->greedy, HUNT_PAUSE);
    greedy_expect_refusal(noisy, tally->waiting - 1, 0, 0);
}

/* Repeats a pause, a message and a picture. Few entries of other origin come in between. */
void exhaust_log(struct noisy *noisy)
{
    (void)greedy_begin(noisy, "the system log, by repeating", NULL);
    const struct hunt_command commands[] = {{.kind = HUNT_PAUSE, .hunt = noisy->greedy->number},
                                            noisy_new_message(noisy, noisy->greedy),
                                            noisy_new_picture(noisy, noisy->greedy, 1000)};
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        const uint64_t before = system_index(noisy->world);
        for (uint32_t n = 0; n < 16 && greedy_gets_more(noisy); n++)
            noisy_command(noisy, GREEDY, BY_ORGANISER, commands[i]);
        noisy_await(noisy);
        greedy_expect(noisy, system_index(noisy->world) - before, 1, 8);
    }
    pause_while_resuming(noisy);
    honest_round(noisy);
    delete_pictures(noisy, noisy->greedy);
    world_await_stable(noisy->world);
}

/* --- Rates ------------------------------------------------------------------------------------ */

static uint64_t seconds_since(const struct world *world, uint64_t us)
{
    return (world->now_us - us) / 1000000 + 1;
}

/* `burst` is what the organiser had left at `since_us`. */
static void drain_changes(struct noisy *noisy, const struct played_hunt *hunt, uint32_t burst,
                          uint64_t since_us)
{
    const struct tally *tally = greedy_begin(noisy, "the rate of changes", "too many changes");
    while (greedy_gets_more(noisy) &&
           tally->accepted <= burst + seconds_since(noisy->world, since_us))
        send_messages(noisy, hunt, 4);
    greedy_expect_refusal(noisy, tally->accepted, burst,
                          burst + seconds_since(noisy->world, since_us));
    const uint32_t retry_after_ms = tally->retry_after_ms;
    honest_round(noisy);
    world_wait(noisy->world, UINT64_C(1000) * retry_after_ms);
}

/* The next run takes a second number, and there is no third until the first is freed. */
static void exhaust_numbers(struct noisy *noisy, struct played_hunt **hunt)
{
    const struct tally *tally = greedy_begin(noisy, "hunt numbers", "conflict");
    const struct played_hunt *previous = *hunt;
    *hunt = clients_succeed(noisy->world, *hunt);
    command(noisy, previous, HUNT_RERUN);
    honest_round(noisy);
    greedy_await_epochs(noisy, 4);
    command(noisy, *hunt, HUNT_RERUN);
    honest_round(noisy);
    greedy_expect_refusal(noisy, tally->accepted, 1, 1);
}

/* Hunts that are less than an hour old leave eight numbers, which an administrator may use. */
void exhaust_numbers_together(struct noisy *noisy)
{
    struct world *world = noisy->world;
    const struct system_state *system = cluster_system(world_system_leader(world)->core);
    uint32_t count = HUNTS_MAX - 8;
    for (uint32_t i = 0; i < system_state_hunts(system); i++)
        count -= !system_state_hunt(system, i)->freed;
    struct played_hunt **hunts = &noisy->accomplices[FOR_PICTURES];
    /* The model cannot tell the hunts of a reused number apart. */
    if (system_state_hunts(system) + count >= HUNTS_MAX)
        return;
    CHECK(FOR_PICTURES + count < ACCOMPLICES);
    const struct tally *tally = greedy_begin(noisy, "all organisers' hunt numbers", "full");
    for (uint32_t i = 0; i <= count; i++) {
        if (i < count)
            (void)clients_succeed(world, hunts[i]);
        command(noisy, hunts[i], HUNT_RERUN);
    }
    honest_round(noisy);
    greedy_expect_refusal(noisy, tally->accepted, count, count);
    (void)greedy_begin(noisy, "a number for an administrator", NULL);
    (void)clients_succeed(world, hunts[count]);
    noisy_command(noisy, GREEDY, BY_ADMIN,
                  (struct hunt_command){.kind = HUNT_RERUN,
                                        .hunt = hunts[count]->number,
                                        .base = hunts[count]->version});
    noisy_await(noisy);
}

/* A change passes again when the refusal has said so. Another run does not refill the balance. */
void exhaust_changes(struct noisy *noisy)
{
    struct played_hunt **hunt = &noisy->accomplices[FOR_CHANGES];
    const uint64_t since_us = noisy->world->now_us;
    drain_changes(noisy, *hunt, 300, since_us);
    exhaust_numbers(noisy, hunt);
    drain_changes(noisy, *hunt, 0, since_us);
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

/* By pictures, and by definitions, which the system group and every range log. */
void exhaust_byte_rate(struct noisy *noisy)
{
    struct world *world = noisy->world;
    const struct played_hunt *hunt = noisy->accomplices[FOR_BYTES];
    const uint64_t burst = world->caps.core.organiser_bytes, since_us = world->now_us;
    uint64_t bytes = 0, next = 0;
    (void)greedy_begin(noisy, "the rate of bytes", "too many bytes");
    for (uint32_t i = 0; greedy_gets_more(noisy) && bytes < burst * 3 / 2; i++) {
        bytes += next;
        if (i % 2 == 0) {
            next = 300 * KIB;
            noisy_command(noisy, GREEDY, BY_ORGANISER,
                          noisy_new_picture(noisy, hunt, (uint32_t)next));
            continue;
        }
        world_wait(world, UINT64_C(1000) * world->settings.epoch_ms / 3);
        struct definition *definition = large_definition(noisy, hunt);
        next = definition_bytes(definition) * (world->settings.ranges + 1);
        noisy_publish(noisy, GREEDY, BY_ORGANISER, definition);
    }
    greedy_expect_refusal(noisy, bytes, burst,
                          burst + 600 * KIB + 16 * KIB * seconds_since(world, since_us));
    honest_round(noisy);
    delete_pictures(noisy, hunt);
}
