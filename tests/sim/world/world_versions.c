#include "tests/sim/world/world_versions.h"

#include <stdlib.h>
#include <string.h>

#include "cluster/base/array.h"
#include "cluster/base/check.h"
#include "cluster/ranges/range_state.h"
#include "tests/sim/model/model.h"

/* By hunt number: the version in force, by one node's system state and clock. */
struct in_force {
    uint32_t versions[WORLD_HUNTS_MAX];
};

struct world_versions {
    struct known_hunt_version *list;
    uint32_t count, capacity;
    uint32_t lapsed[WORLD_HUNTS_MAX]; /* the newest pause for which LAPSE was proposed */
    struct node_knowledge {
        uint64_t digest, epoch; /* from which `now` was computed */
        struct in_force now;
        struct in_force least; /* since it last had no batched action */
    } nodes[WORLD_NODES_MAX];
    struct range_acceptances {
        struct acceptance {
            uint64_t term;
            struct in_force known;
        } *list; /* by log index */
        uint32_t count, capacity;
    } ranges[WORLD_RANGES_MAX];
};

struct world_versions *versions_new(void)
{
    struct world_versions *versions = calloc(1, sizeof *versions);
    CHECK(versions != NULL);
    return versions;
}

void versions_free(struct world_versions *versions)
{
    for (uint32_t i = 0; i < versions->count; i++)
        definition_free(versions->list[i].definition);
    for (uint32_t i = 0; i < WORLD_RANGES_MAX; i++)
        free(versions->ranges[i].list);
    free(versions->list);
    free(versions);
}

const struct known_hunt_version *versions_list(const struct world *world, uint32_t *ret_count)
{
    *ret_count = world->versions->count;
    return world->versions->list;
}

/* --- The system group's decisions ------------------------------------------------------------- */

static struct known_hunt_version *find(const struct world_versions *versions, uint16_t hunt,
                                       uint32_t version)
{
    for (uint32_t i = versions->count; i-- > 0;) {
        if (versions->list[i].hunt == hunt && versions->list[i].version == version)
            return &versions->list[i];
    }
    return NULL;
}

/* The system group's leader applies a version before it decides it, so it is first seen undecided.
 */
static struct known_hunt_version *add(struct world_versions *versions, uint16_t hunt,
                                      const struct hunt_version *version)
{
    versions->list = array_reserve(versions->list, sizeof *versions->list, versions->count,
                                   &versions->capacity, 64);
    CHECK(versions->list != NULL);
    struct known_hunt_version *known = &versions->list[versions->count++];
    *known = (struct known_hunt_version){.hunt = hunt,
                                         .version = version->version,
                                         .definition = definition_copy(version->definition),
                                         .amends = version->amendment.base != 0,
                                         .from = RECORD_NO_EPOCH,
                                         .takeover = RECORD_NO_EPOCH};
    CHECK(known->definition != NULL);
    return known;
}

/* Returns the newest pause that a decided version before this one has ended, or 0. */
static uint32_t last_resumed(const struct world_versions *versions,
                             const struct known_hunt_version *known)
{
    uint32_t number = 0;
    for (const struct known_hunt_version *each = versions->list; each < known; each++) {
        if (each->hunt == known->hunt && each->from != RECORD_NO_EPOCH &&
            each->definition->resumes > number)
            number = each->definition->resumes;
    }
    return number;
}

/* Times that lie in the past decide few claims, so compare them directly. */
static void check_extended(struct world *world, const struct known_hunt_version *known,
                           const struct hunt_version *version)
{
    struct definition *expected = definition_copy(known->definition);
    const struct definition *actual = version->definition;
    CHECK(expected != NULL);
    if (!expected->keeps_times)
        model_extend(expected, expected->paused_at_ms,
                     (int64_t)(version->active_from_epoch * world->settings.epoch_ms));
    if (actual->opens_at_ms != expected->opens_at_ms ||
        actual->closes_at_ms != expected->closes_at_ms ||
        actual->frozen_at_ms != expected->frozen_at_ms || actual->late_ms != expected->late_ms)
        world_fail(world, "version %u of %s extends the hunt by the wrong times", known->version,
                   actual->hunt.text);
    definition_free(expected);
}

static void note_version(struct world *world, const struct hunt *hunt,
                         const struct hunt_version *version)
{
    struct known_hunt_version *known = find(world->versions, hunt->number, version->version);
    if (version->state == VERSION_CANCELLED)
        return;
    if (known == NULL) {
        known = add(world->versions, hunt->number, version);
        if (known->amends && version->definition->resumes > last_resumed(world->versions, known))
            known->paused_at_ms = (int64_t)(hunt->pause.since_us / 1000);
    }
    if (version->state != VERSION_ACTIVE)
        return;
    if (known->from != RECORD_NO_EPOCH && known->from != version->active_from_epoch)
        world_fail(world, "version %u of %s has two different first epochs", version->version,
                   hunt->name.text);
    if (known->from == RECORD_NO_EPOCH && known->amends && known->definition->paused_at_ms != 0)
        check_extended(world, known, version);
    if (known->from == RECORD_NO_EPOCH && version->resumed != 0 &&
        version->resumed == world->versions->lapsed[hunt->number])
        known->lapsed = version->resumed;
    if (known->from == RECORD_NO_EPOCH && version->definition != NULL)
        known->pauses = version->definition->pauses;
    known->from = version->active_from_epoch;
    known->dates_treasures |= version->definition != NULL;
    if (hunt_version_confirmed(version))
        known->takeover = hunt_version_takeover(version);
}

static void note_freed(struct world *world, const struct hunt *hunt)
{
    struct known_hunt_version *tombstone = find(world->versions, hunt->number, hunt->newest);
    if (tombstone == NULL || tombstone->freed)
        return;
    tombstone->freed = true;
    memcpy(tombstone->freed_at, world->archive_count, sizeof tombstone->freed_at);
}

static void note_hunt(struct world *world, const struct hunt *hunt)
{
    for (uint32_t i = 0; i < hunt->version_count; i++)
        note_version(world, hunt, &hunt->versions[i]);
    if (hunt->freed)
        note_freed(world, hunt);
}

void versions_answered(struct world *world, const char *name, const struct effect *effect)
{
    struct world_versions *versions = world->versions;
    uint32_t punctual = UINT32_MAX;
    if (effect->defined.status != STATUS_OK)
        return;
    for (uint32_t i = 0; i < effect->defined.missing_count; i++)
        punctual &= ~(UINT32_C(1) << effect->defined.missing[i]);
    for (uint32_t i = versions->count; i-- > 0;) {
        struct known_hunt_version *known = &versions->list[i];
        if (known->version == effect->defined.version &&
            strcmp(known->definition->hunt.text, name) == 0) {
            known->punctual |= punctual;
            return;
        }
    }
}

/* --- What the leaders knew -------------------------------------------------------------------- */

static void refresh(struct world *world, const struct node *node)
{
    struct node_knowledge *knowledge = &world->versions->nodes[node->number];
    const struct system_state *system = cluster_system(node->core);
    const uint64_t digest = system_state_digest(system);
    const uint64_t epoch = node_now(world, node).physical_us / 1000 / world->settings.epoch_ms;
    if (digest == knowledge->digest && epoch == knowledge->epoch)
        return;
    knowledge->now = (struct in_force){0};
    CHECK(system_state_hunts(system) <= WORLD_HUNTS_MAX);
    for (uint32_t i = 0; i < system_state_hunts(system); i++) {
        const struct hunt *hunt = system_state_hunt(system, i);
        const struct hunt_version *active = hunt_active_in(hunt, epoch);
        knowledge->now.versions[i] = active != NULL ? active->version : 0;
        if (digest != knowledge->digest)
            note_hunt(world, hunt);
    }
    knowledge->digest = digest;
    knowledge->epoch = epoch;
}

void versions_look(struct world *world, const struct node *node)
{
    struct node_knowledge *knowledge = &world->versions->nodes[node->number];
    refresh(world, node);
    const bool idle = !cluster_gathered(node->core);
    for (uint32_t hunt = 0; hunt < WORLD_HUNTS_MAX; hunt++) {
        if (idle || knowledge->now.versions[hunt] < knowledge->least.versions[hunt])
            knowledge->least.versions[hunt] = knowledge->now.versions[hunt];
    }
}

static struct acceptance *acceptance_at(struct range_acceptances *range, uint64_t index)
{
    while (range->count <= index) {
        range->list =
            array_reserve(range->list, sizeof *range->list, range->count, &range->capacity, 256);
        CHECK(range->list != NULL);
        range->list[range->count++] = (struct acceptance){0};
    }
    return &range->list[index];
}

/* The ranges drop a pause that has lapsed with the next version. */
static void note_lapses(struct world *world, const struct effect *effect)
{
    for (uint32_t i = 0; i < effect->append.count; i++) {
        const struct log_entry *entry = &effect->append.entries[i];
        struct record record;
        if (entry->type != ENTRY_COMMAND ||
            record_decode(&record, entry->data, entry->bytes) != STATUS_OK ||
            record.kind != RECORD_LAPSE)
            continue;
        struct reader reader;
        reader_init(&reader, record.body, record.body_bytes);
        const uint32_t number = take_u32(&reader);
        if (number > world->versions->lapsed[record.hunt]) {
            world->versions->lapsed[record.hunt] = number;
            world->report->lapses++;
        }
    }
}

/* The actions were accepted between the last idle moment and now. The clock may have gone back. */
void versions_appended(struct world *world, const struct node *node, const struct effect *effect)
{
    const struct node_knowledge *knowledge = &world->versions->nodes[node->number];
    uint64_t term;
    if (effect->group == GROUP_SYSTEM)
        note_lapses(world, effect);
    if (effect->group == GROUP_SYSTEM || !cluster_leads(node->core, effect->group, &term))
        return;
    refresh(world, node);
    for (uint32_t i = 0; i < effect->append.count; i++) {
        struct acceptance *acceptance =
            acceptance_at(&world->versions->ranges[effect->group], effect->append.first + i);
        if (effect->append.entries[i].term != term || acceptance->term >= term)
            continue;
        acceptance->term = term;
        for (uint32_t hunt = 0; hunt < WORLD_HUNTS_MAX; hunt++) {
            const uint32_t least = knowledge->least.versions[hunt],
                           now = knowledge->now.versions[hunt];
            acceptance->known.versions[hunt] = least < now ? least : now;
        }
    }
}

uint32_t versions_known_for(const struct world *world, uint32_t range, uint64_t index,
                            uint64_t term, uint16_t hunt)
{
    const struct range_acceptances *accepted = &world->versions->ranges[range];
    return index < accepted->count && accepted->list[index].term == term
               ? accepted->list[index].known.versions[hunt]
               : 0;
}

/* --- After the faults ------------------------------------------------------------------------- */

static bool is_in_force(const struct world *world, const struct hunt *hunt, uint32_t version)
{
    for (uint32_t i = 0; i < world->options.nodes * world->settings.ranges; i++) {
        struct range_state *state = cluster_range_state(
            world->nodes[i / world->settings.ranges].core, i % world->settings.ranges);
        uint32_t judging = 0;
        if (state != NULL &&
            (engine_definition(range_state_engine(state), hunt->number, &judging) == NULL ||
             judging != version))
            return false;
    }
    return true;
}

const char *versions_why_unfinished(struct world *world)
{
    const struct node *leader = world_system_leader(world);
    if (leader == NULL)
        return "the system group has no leader";
    const struct system_state *system = cluster_system(leader->core);
    for (uint32_t i = 0; i < system_state_hunts(system); i++) {
        const struct hunt *hunt = system_state_hunt(system, i);
        const struct hunt_version *newest = hunt_newest_active(hunt);
        if (hunt_undecided(hunt) != NULL)
            return "a version is undecided";
        if (newest != NULL && !hunt_version_confirmed(newest))
            return "a version has not been confirmed";
        if (hunt->ended_from != 0 && !hunt->freed)
            return "a deleted hunt has not been freed";
        if (hunt->ended_from == 0 && newest != NULL && !is_in_force(world, hunt, newest->version))
            return "a version is not in force in every range";
    }
    return NULL;
}
