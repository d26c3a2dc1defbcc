/* A random hunt with an organiser, who runs it again at any time: during elections, uploads and
 * pauses, and at levels that do not support it. An administrator appoints and revokes the
 * organiser, whose quota some uploads exceed.
 *
 * Each run is a hunt of its own to the players and to the model, so it must begin without players.
 * It must have the definition, the picture and the organiser of the previous run, but not the time
 * that its pauses have added.
 *
 * Uses its own random stream, so that a seed's other draws are unaffected. */
#include <stdlib.h>
#include <string.h>

#include "cluster/base/check.h"
#include "cluster/system/hunt_rerun.h"
#include "tests/lib/sample_files.h"
#include "tests/sim/world/world_internal.h"

#define EVERY_US UINT64_C(50000)

/* There are join slots for all players of a random hunt. */
#define SLOTS_LEAST 30
#define SLOTS_MOST  60

/* Every upload has these values, so anything more comes from a pause. */
#define DELAY_MS 500
#define LATE_MS  1000

static struct file_info picture(void)
{
    return sample_file(UINT32_MAX, 1000);
}

void runs_draw(struct world *world)
{
    struct world_runs *runs = &world->runs;
    const struct world_options *options = &world->options;
    rng_init(&runs->rng, options->seed * UINT64_C(0x9e3779b97f4a7c15) + 4949);
    runs->next_us = UINT64_MAX;
    /* A seq near the end of the range is rejected based on the player's record, which deletion
     * removes. */
    if (!rng_chance(&runs->rng, 1, 4) || options->single || options->high || options->misnumbered)
        return;
    runs->next_us = EVERY_US;
    runs->hunt = &world->hunts[world->hunt_count];
    clients_create(world, "organised");
}

void runs_free(struct world *world)
{
    definition_free(world->runs.base);
}

static void set_delays(struct definition *definition)
{
    definition->late_ms = definition->late_ms != 0 ? LATE_MS : 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        struct treasure *treasure = &definition->treasures[i];
        treasure->decay_delay_ms = treasure->decay_per_ms != 0 ? DELAY_MS : 0;
    }
}

void runs_choose(struct world *world, struct played_hunt *hunt)
{
    if (hunt != world->runs.hunt)
        return;
    struct join_settings *join = &hunt->wanted->join;
    CHECK(code_set(&join->code, "WELCOME", strlen("WELCOME")) == STATUS_OK);
    join->max = (uint32_t)rng_between(&world->runs.rng, SLOTS_LEAST, SLOTS_MOST);
    struct treasure *first = &hunt->wanted->treasures[0];
    if (first->decay_per_ms == 0) {
        first->decay_per_ms = 1000;
        first->decay_points = 1;
    }
    first->has_window = hunt->wanted->has_opens_at = false; /* a pause then delays the decay */
    set_delays(hunt->wanted);
}

static const struct hunt *newest_run(const struct world *world, const struct node *node)
{
    return system_state_find_hunt(cluster_system(node->core), world->runs.hunt->name);
}

bool runs_by_organiser(const struct world *world, const struct node *node,
                       const struct played_hunt *played)
{
    const struct hunt *hunt = played == world->runs.hunt ? newest_run(world, node) : NULL;
    return hunt != NULL && hunt->organiser.players_max != 0;
}

/* --- Commands --------------------------------------------------------------------------------- */

static void send(struct world *world, struct node *leader, struct hunt_command command,
                 struct runs_command *sent)
{
    command.request_id = ++world->next_request_id;
    command.hunt = world->runs.hunt->number;
    *sent = (struct runs_command){.request_id = command.request_id, .in_doubt = true};
    node_event(world, leader, &(struct cluster_event){.kind = EVENT_HUNT, .hunt_command = command});
}

static void change_organiser(struct world *world, struct node *leader)
{
    struct world_runs *runs = &world->runs;
    const bool revokes = rng_chance(&runs->rng, 1, 5);
    runs->organiser = (struct organiser){0};
    if (!revokes) {
        runs->organiser.players_max = SLOTS_MOST + 20 - (uint32_t)rng_below(&runs->rng, 30);
        memcpy(runs->organiser.token_hash, &world->next_request_id, sizeof world->next_request_id);
        if (world->photos.happen)
            runs->organiser.photos_mib = (uint32_t)rng_below(&world->photos.rng, 8);
    }
    send(world, leader,
         (struct hunt_command){.kind = revokes ? HUNT_REVOKE_ORGANISER : HUNT_SET_ORGANISER,
                               .organiser = runs->organiser},
         &runs->appointing);
}

static void change_picture(struct world *world, struct node *leader, bool puts)
{
    struct world_runs *runs = &world->runs;
    const struct file_info file = picture();
    runs->has_picture = puts;
    send(world, leader,
         (struct hunt_command){.kind = runs->has_picture ? HUNT_PUT_FILE : HUNT_DELETE_FILE,
                               .by_organiser = runs_by_organiser(world, leader, runs->hunt),
                               .file = file,
                               .content = sample_content(&file)},
         &runs->uploading);
}

/* A deposed leader may show an older version, with which the command cannot succeed. */
static void run_again(struct world *world, struct node *leader, const struct hunt_version *base)
{
    struct world_runs *runs = &world->runs;
    if (base->version > runs->base_version) {
        definition_free(runs->base);
        runs->base = definition_copy(base->definition);
        CHECK(runs->base != NULL);
        runs->base_version = base->version;
    }
    world_trace(world, "%s: run again, from version %u", runs->hunt->name, base->version);
    runs->ended = runs->hunt;
    send(world, leader,
         (struct hunt_command){.kind = HUNT_RERUN,
                               .by_organiser = runs_by_organiser(world, leader, runs->hunt),
                               .base = base->version},
         &runs->rerunning);
}

static void pause_or_resume(struct world *world, struct node *leader, enum hunt_command_kind kind)
{
    send(world, leader, (struct hunt_command){.kind = kind, .extends = true},
         &(struct runs_command){0});
}

/* Returns a node that believes that it leads the system group, but has a successor, or NULL. */
static struct node *deposed_leader(struct world *world, const struct node *leader)
{
    uint64_t term;
    for (uint32_t i = 0; i < world->options.nodes; i++) {
        struct node *node = &world->nodes[i];
        if (node != leader && node_responds(world, node) &&
            cluster_leads(node->core, GROUP_SYSTEM, &term))
            return node;
    }
    return NULL;
}

/* A repeated upload is not logged. It must not seem to succeed if a deletion is in flight, or if
 * only another leader knows of one. */
static void repeat_picture(struct world *world, struct node *leader)
{
    struct node *deposed = deposed_leader(world, leader);
    const bool deleted = !world->runs.has_picture && !world->runs.uploading.in_doubt;
    if (deposed == NULL || !deleted)
        change_picture(world, leader, false);
    if (deposed == NULL || deleted)
        change_picture(world, deposed != NULL ? deposed : leader, true);
}

static bool has_resumed(const struct hunt *hunt)
{
    return hunt_newest_active(hunt)->definition->resumes != 0;
}

void runs_wake(struct world *world)
{
    struct world_runs *runs = &world->runs;
    if (world->now_us < runs->next_us)
        return;
    runs->next_us = world->now_us + rng_between(&runs->rng, 1, 2 * EVERY_US);
    struct node *leader = world_system_leader(world);
    const struct hunt *hunt = leader != NULL ? newest_run(world, leader) : NULL;
    const uint64_t dice = rng_below(&runs->rng, 64);
    if (hunt == NULL || !runs->hunt->known || hunt->number != runs->hunt->number ||
        hunt_newest_active(hunt) == NULL)
        return;
    if (dice == 0 || deposed_leader(world, leader) != NULL)
        repeat_picture(world, leader);
    else if (dice == 1)
        change_picture(world, leader, rng_chance(&runs->rng, 3, 4));
    else if (dice == 2)
        change_organiser(world, leader);
    else if (dice < (has_resumed(hunt) ? 16 : 4) && world->hunt_count < WORLD_RANDOM_HUNTS_MAX)
        run_again(world, leader, hunt_newest_active(hunt));
    else if (dice >= 48 && hunt_paused(hunt, RECORD_NO_EPOCH - 1))
        pause_or_resume(world, leader, HUNT_RESUME);
    else if (dice < 7 && world->hunt_count < WORLD_RANDOM_HUNTS_MAX &&
             !hunt_rerun_awaits_free(cluster_system(leader->core), hunt))
        pause_or_resume(world, leader, HUNT_PAUSE);
}

void runs_defined(struct world *world, const struct node *node, const struct effect *effect)
{
    struct world_runs *runs = &world->runs;
    struct runs_command *const commands[] = {&runs->appointing, &runs->uploading, &runs->rerunning};
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        if (commands[i]->request_id == effect->defined.request_id &&
            effect->defined.status == STATUS_OK)
            *commands[i] = (struct runs_command){.index = cluster_system_index(node->core)};
    }
}

/* --- Checks ----------------------------------------------------------------------------------- */

/* Encodes what a run takes over. The caller frees the result. */
static uint8_t *encode_inherited(const struct definition *definition, bool resets,
                                 size_t *ret_bytes)
{
    struct definition *copy = definition_copy(definition);
    CHECK(copy != NULL);
    if (resets)
        set_delays(copy);
    copy->instance = 0;
    copy->binds_tokens = false;
    copy->matcher = MATCHER_FIRST;
    copy->resumes = 0;
    copy->keeps_freeze = false;
    copy->pauses.count = 0;
    copy->route.start_count = 0;
    copy->route.hashed = false;
    for (uint16_t i = 0; i < copy->treasure_count; i++)
        copy->treasures[i].number = i;
    uint8_t *bytes = definition_encoded(copy, ret_bytes);
    CHECK(bytes != NULL);
    definition_free(copy);
    return bytes;
}

static bool inherits(const struct definition *next, const struct definition *previous)
{
    size_t next_bytes, previous_bytes;
    uint8_t *a = encode_inherited(next, false, &next_bytes);
    uint8_t *b = encode_inherited(previous, true, &previous_bytes);
    const bool same = next_bytes == previous_bytes && memcmp(a, b, next_bytes) == 0;
    free(a);
    free(b);
    return same;
}

static uint32_t count_numbers(const struct system_state *system, const struct hunt *hunt)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < system_state_hunts(system); i++) {
        const struct hunt *other = system_state_hunt(system, i);
        count += !other->freed && name_equal(&other->name, &hunt->name);
    }
    return count;
}

/* Returns what is wrong with a run that nobody can have changed yet, or NULL. */
static const char *fault_of(const struct world *world, const struct node *node,
                            const struct hunt *next)
{
    const struct definition *base = world->runs.base;
    if (next == NULL || hunt_newest_active(next) == NULL || base == NULL)
        return "is missing, although the previous one has ended";
    const struct definition *definition = hunt_newest_active(next)->definition;
    if (!inherits(definition, base) || definition->pauses.count > 0)
        return "has another definition, or the delays of a pause";
    if (definition->instance == base->instance || !definition->binds_tokens ||
        definition->route.start_count > 0)
        return "still knows the players of the previous one";
    if (next->message[0] != '\0' || next->pause.number != 0)
        return "has the message or the pause of the previous one";
    return count_numbers(cluster_system(node->core), next) > 2 ? "takes a third number" : NULL;
}

static bool must_show(const struct node *node, const struct runs_command *command)
{
    return !command->in_doubt && cluster_system_index(node->core) >= command->index;
}

static void check_run(struct world *world, const struct node *node, const struct hunt *hunt)
{
    const struct world_runs *runs = &world->runs;
    const struct file_info info = picture();
    const struct stored_file *file = hunt_files_find(&hunt->files, &info.hash);
    const uint32_t quota = hunt->organiser.players_max;
    if (must_show(node, &runs->appointing) &&
        memcmp(&hunt->organiser, &runs->organiser, sizeof runs->organiser) != 0)
        world_fail(world, "n%u has lost an acknowledged change of an organiser", node->number + 1);
    if (must_show(node, &runs->uploading) && (file != NULL) != runs->has_picture)
        world_fail(world, "n%u has lost an acknowledged change of a picture", node->number + 1);
    if (must_show(node, &runs->rerunning) && runs->ended == runs->hunt)
        world_fail(world, "running %s again was acknowledged, but had no effect", runs->hunt->name);
    if (quota != 0 && hunt_join_settings(hunt)->max > quota)
        world_fail(world, "n%u: `join.max` is above the organiser's quota", node->number + 1);
}

void runs_look(struct world *world, const struct node *node)
{
    struct world_runs *runs = &world->runs;
    if (runs->hunt == NULL || !runs->hunt->known)
        return;
    const struct hunt *hunt = system_state_hunt(cluster_system(node->core), runs->hunt->number);
    if (hunt != NULL && hunt->ended_from == 0)
        check_run(world, node, hunt);
    if (hunt == NULL || hunt->ended_from == 0)
        return;
    const char *fault = fault_of(world, node, newest_run(world, node));
    if (fault != NULL)
        world_fail(world, "n%u: the next run of %s %s", node->number + 1, runs->hunt->name, fault);
    runs->hunt = clients_succeed(world, runs->hunt);
    world->report->reruns++;
    world->report->timed_reruns += runs->base != NULL && runs->base->pauses.count > 0;
}
