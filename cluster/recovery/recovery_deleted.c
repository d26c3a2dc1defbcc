/* Removal of hunts that one group has deleted and a stale group still has.
 *
 * A deletion known to any group holds in the new cluster. The log with the DELETE record may be
 * lost, so deletion is inferred for each hunt number from two facts:
 * - Only a tombstone leaves a group without an active version. A group that has passed the newest
 *   active version and has none left has therefore deleted the hunt.
 * - A freed number is reused, and its version numbers continue. A group whose newest version
 *   predates the newest hunt has an earlier hunt under that number, possibly with the same id. */
#include "cluster/ranges/range_recover.h"
#include "cluster/recovery/recovery_parts.h"
#include "cluster/system/system_recover.h"

/* One group's view of a hunt number. */
struct hunt_view {
    struct range_version active; /* newest active or scheduled; version 0: none */
    uint64_t began;              /* first active epoch; 0: unknown */
    uint32_t decided;            /* all versions through this one are active or cancelled */
};

static struct hunt_view range_view(const struct range_state *state, uint16_t hunt)
{
    struct hunt_view view = {
        .began = range_recover_began(state, hunt),
        .decided = range_state_learned(state, hunt),
    };
    (void)range_state_newest_version(state, hunt, &view.active);
    struct range_learned learned;
    for (uint32_t at = 0; range_state_unresolved(state, at, &learned); at++) {
        if (learned.hunt == hunt && learned.version <= view.decided)
            view.decided = learned.version - 1;
    }
    return view;
}

/* Level 3 does not record the first epoch, so it comes from the oldest active version. Once the
 * list is full, that may not be the first, and the epoch is unknown. */
static uint64_t system_began(const struct hunt *hunt)
{
    if (hunt->began_plus_1 != 0)
        return hunt->began_plus_1 - 1;
    for (uint32_t i = 0; i < hunt->version_count && hunt->version_count < HUNT_VERSIONS_KEPT; i++) {
        if (hunt->versions[i].state == VERSION_ACTIVE)
            return hunt->versions[i].active_from_epoch;
    }
    return 0;
}

static struct hunt_view system_view(const struct hunt *hunt)
{
    struct hunt_view view = {0};
    if (hunt == NULL)
        return view;
    const struct hunt_version *active = hunt_newest_active(hunt);
    if (active != NULL)
        view.active =
            (struct range_version){active->version, active->active_from_epoch, active->definition};
    view.began = system_began(hunt);
    view.decided = hunt->newest - (hunt_undecided(hunt) != NULL);
    return view;
}

/* Returns range `at`'s view, or the system group's if `at` is the range count. */
static struct hunt_view view_at(const struct recovery *recovery, uint32_t at, uint16_t hunt)
{
    return at < recovery->settings.ranges ? range_view(recovery->ranges[at], hunt)
                                          : system_view(system_state_hunt(recovery->system, hunt));
}

/* A range that learned the hunt in an earlier recovery may report too late a first epoch, so the
 * earliest among the groups with the newest version counts. */
static struct hunt_view newest_view(const struct recovery *recovery, uint16_t hunt)
{
    struct hunt_view newest = {0};
    for (uint32_t at = 0; at <= recovery->settings.ranges; at++) {
        const struct hunt_view view = view_at(recovery, at, hunt);
        if (view.active.version > newest.active.version)
            newest = view;
        else if (view.active.version == newest.active.version && view.began < newest.began)
            newest.began = view.began;
    }
    return newest;
}

static bool has_deleted(const struct hunt_view *view, const struct hunt_view *newest)
{
    return view->active.version == 0 && view->decided >= newest->active.version;
}

static bool is_deleted(const struct recovery *recovery, uint16_t hunt,
                       const struct hunt_view *newest)
{
    for (uint32_t at = 0; at <= recovery->settings.ranges; at++) {
        const struct hunt_view view = view_at(recovery, at, hunt);
        if (has_deleted(&view, newest))
            return true;
    }
    return false;
}

static bool has_same_hunt(const struct hunt_view *view, const struct hunt_view *newest)
{
    const struct range_version *own = &view->active;
    if (own->version == 0 || own->version == newest->active.version)
        return own->version != 0;
    return !own->definition->ends && own->active_from >= newest->began &&
           name_equal(&own->definition->hunt, &newest->active.definition->hunt);
}

/* A range without an active version has nothing worth keeping, and may have an earlier hunt's
 * treasure names or players. It drops the hunt and learns it again. */
static void reconcile_number(struct recovery *recovery, uint16_t hunt)
{
    const struct hunt_view newest = newest_view(recovery, hunt);
    const bool deleted = is_deleted(recovery, hunt, &newest);
    for (uint32_t range = 0; range < recovery->settings.ranges; range++) {
        const struct hunt_view view = view_at(recovery, range, hunt);
        if (deleted || !has_same_hunt(&view, &newest))
            recovery->dropped[range] |= UINT64_C(1) << hunt;
    }
    /* Below LEVEL_HUNT_COMMANDS no hunt can be deleted, and no slot can be free. */
    if (hunt >= system_state_hunts(recovery->system) ||
        system_state_level(recovery->system) < LEVEL_HUNT_COMMANDS)
        return;
    const struct hunt_view system = view_at(recovery, recovery->settings.ranges, hunt);
    if (!has_deleted(&system, &newest) && (deleted || !has_same_hunt(&system, &newest)))
        system_recover_delete(recovery->system, hunt);
}

enum status recovery_drop_deleted(struct recovery *recovery)
{
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++)
        reconcile_number(recovery, hunt);
    enum status status = STATUS_OK;
    for (uint32_t range = 0; range < recovery->settings.ranges && status == STATUS_OK; range++)
        status = range_recover_forget(recovery->ranges[range], recovery->dropped[range]);
    return status;
}

static bool has_reused_name(const struct system_state *system, const struct hunt *hunt)
{
    const uint64_t own = system_view(hunt).active.active_from;
    for (uint32_t i = 0; i < system_state_hunts(system); i++) {
        const struct hunt *other = system_state_hunt(system, i);
        if (other != hunt && !other->freed && name_equal(&other->name, &hunt->name) &&
            system_view(other).active.active_from > own)
            return true;
    }
    return false;
}

enum status recovery_drop_reused_names(struct recovery *recovery)
{
    uint64_t hunts = 0;
    for (uint32_t i = 0; i < system_state_hunts(recovery->system); i++) {
        const struct hunt *hunt = system_state_hunt(recovery->system, i);
        if (hunt->ended_from != 0 || !has_reused_name(recovery->system, hunt))
            continue;
        hunts |= UINT64_C(1) << i;
        system_recover_delete(recovery->system, hunt->number);
    }
    enum status status = STATUS_OK;
    for (uint32_t range = 0; range < recovery->settings.ranges && status == STATUS_OK; range++) {
        recovery->dropped[range] |= hunts;
        status = range_recover_forget(recovery->ranges[range], hunts);
    }
    return status;
}
