#include "cluster/step/hunts/frozen.h"

#include "cluster/hunt_numbers.h"
#include "cluster/step/replicas/replicas.h"
#include "cluster/step/state.h"
#include "cluster/system/hunt_versions.h"

#define LOOK_MS 250

/* --- Freezes ---------------------------------------------------------------------------------- */

#define NOT_FROZEN UINT64_MAX

static uint64_t earlier(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static uint64_t epoch_at(const struct cluster *cluster, uint64_t us)
{
    return epoch_of(hlc_from_us(us), cluster_settings(cluster)->epoch_ms);
}

static void note_freeze(struct frozen *frozen, uint16_t hunt, uint32_t version, uint64_t at_ms)
{
    if (version < frozen->in_ranges[hunt].version)
        return;
    if (version == frozen->in_ranges[hunt].version)
        at_ms = earlier(at_ms, frozen->in_ranges[hunt].at_ms);
    frozen->in_ranges[hunt].version = version;
    frozen->in_ranges[hunt].at_ms = at_ms;
}

static void note_epoch(struct frozen *frozen, uint64_t epoch)
{
    if (epoch > frozen->reached)
        frozen->reached = epoch;
}

void frozen_note_replica(struct cluster *cluster, const struct range_replica *local)
{
    note_epoch(&cluster->frozen, range_state_open_epoch(local->state));
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        uint32_t version;
        const struct definition *definition =
            engine_definition(range_state_engine(local->state), hunt, &version);
        if (definition != NULL && definition->has_frozen_at)
            note_freeze(&cluster->frozen, hunt, version, (uint64_t)definition->frozen_at_ms);
    }
}

/* A summary gives only the epoch of `frozen_at`, so the freeze counts from its start. */
void frozen_note_summary(struct cluster *cluster, const struct summary *summary)
{
    note_epoch(&cluster->frozen, summary->through);
    for (uint32_t i = 0; i < summary->boards->freeze_count; i++) {
        const struct summary_freeze *freeze = &summary->boards->freezes[i];
        note_freeze(&cluster->frozen, freeze->hunt, freeze->version,
                    (freeze->last + 1) * cluster_settings(cluster)->epoch_ms);
    }
}

static uint64_t frozen_at_ms(const struct cluster *cluster, const struct hunt *hunt, uint64_t epoch)
{
    const struct frozen *frozen = &cluster->frozen;
    /* Earlier version numbers belong to a deleted hunt that had this hunt's number, so a freeze in
     * the ranges counts only if its version is above those known here. */
    const struct hunt_version *newest = hunt_newest_active(hunt);
    const uint32_t known = newest != NULL ? newest->version : hunt->newest - hunt->version_count;
    const uint64_t in_ranges = frozen->in_ranges[hunt->number].version > known
                                   ? frozen->in_ranges[hunt->number].at_ms
                                   : NOT_FROZEN;
    const uint64_t begun = frozen->reached != 0 ? earlier(epoch, frozen->reached) : epoch;
    int64_t at_ms;
    return hunt_versions_frozen_at(hunt, begun, &at_ms) ? earlier((uint64_t)at_ms, in_ranges)
                                                        : in_ranges;
}

static uint64_t last_public(const struct cluster *cluster, uint64_t at_ms)
{
    const uint64_t epoch = at_ms / cluster_settings(cluster)->epoch_ms;
    return epoch > 0 ? epoch - 1 : 0;
}

bool cluster_frozen(const struct cluster *cluster, const struct hunt *hunt, uint64_t epoch,
                    uint64_t *ret_last)
{
    const uint64_t at_ms = frozen_at_ms(cluster, hunt, epoch);
    if (at_ms != NOT_FROZEN)
        *ret_last = last_public(cluster, at_ms);
    return at_ms != NOT_FROZEN;
}

/* This node's clock may be behind the leaders', so their progress also begins a freeze. */
static bool any_range_reached(const struct cluster *cluster, uint64_t at_ms)
{
    uint64_t newest;
    if (cluster->boards.merge != NULL && merge_newest(cluster->boards.merge, &newest) &&
        newest > last_public(cluster, at_ms))
        return true;
    for (uint32_t range = 0; range < cluster->range_end; range++) {
        const struct range_replica *local = cluster->range_replicas[range];
        if (local != NULL && local->state != NULL &&
            hlc_us(range_state_last_hlc(local->state)) / 1000 >= at_ms)
            return true;
    }
    return false;
}

uint64_t cluster_frozen_since(const struct cluster *cluster, const struct hunt *hunt,
                              uint64_t now_us)
{
    const uint64_t at_ms = frozen_at_ms(cluster, hunt, epoch_at(cluster, now_us));
    if (at_ms == NOT_FROZEN || (now_us / 1000 < at_ms && !any_range_reached(cluster, at_ms)))
        return 0;
    return epoch_start(last_public(cluster, at_ms) + 1, cluster_settings(cluster)->epoch_ms);
}

/* Without a current system state, a complete epoch among the last two will do: a single range may
 * be late for the freeze. A node that is cut off from a range has neither, and serves stale reads
 * from its own replicas. */
bool cluster_freezes_known(const struct cluster *cluster)
{
    uint64_t complete;
    return cluster_system_current(cluster) || cluster_all_behind_since_ms(cluster) != 0 ||
           (cluster->boards.merge != NULL && merge_complete(cluster->boards.merge, &complete) &&
            complete + 2 >= epoch_at(cluster, cluster->now.physical_us));
}

/* --- Boards ----------------------------------------------------------------------------------- */

/* Releases `board`, which may be NULL. Returns a new reference to the frozen board of this freeze
 * that it holds, or NULL. */
static struct global_board *carried_by(struct global_board *board, uint16_t hunt, uint64_t last)
{
    struct global_board *frozen = global_board_frozen(board, hunt, last);
    if (frozen != NULL)
        (void)global_board_hold(frozen);
    global_board_release(board);
    return frozen;
}

static bool is_carried(const struct cluster *cluster, uint16_t hunt, uint64_t last)
{
    struct global_board *board = carried_by(cluster_newest_board(cluster), hunt, last);
    const bool carried = board != NULL;
    global_board_release(board);
    return carried;
}

/* Passes on the reference to a complete board. Releases a partial one, and returns NULL. */
static struct global_board *only_complete(struct global_board *board)
{
    if (board == NULL || board->complete)
        return board;
    global_board_release(board);
    return NULL;
}

void frozen_free(struct cluster *cluster)
{
    for (uint32_t i = 0; i < HUNTS_MAX; i++)
        global_board_release(cluster->frozen.pins[i].board);
}

static void look_at(struct cluster *cluster, const struct hunt *hunt, uint64_t present)
{
    struct frozen_pin *pin = &cluster->frozen.pins[hunt->number];
    uint64_t last, complete;
    const bool wanted = cluster_frozen(cluster, hunt, present, &last) &&
                        merge_complete(cluster->boards.merge, &complete) && complete >= last &&
                        !is_carried(cluster, hunt->number, last);
    if (wanted && pin->board != NULL && pin->last == last)
        return;
    global_board_release(pin->board);
    *pin = wanted ? (struct frozen_pin){only_complete(cluster_board(cluster, last)), last}
                  : (struct frozen_pin){};
}

void frozen_tick(struct cluster *cluster)
{
    const uint64_t now_ms = cluster_now_ms(cluster);
    if (cluster->boards.merge == NULL || now_ms < cluster->frozen.due_ms)
        return;
    cluster->frozen.due_ms = now_ms + LOOK_MS;
    const uint64_t present = epoch_at(cluster, cluster->now.physical_us);
    for (uint32_t i = 0; i < system_state_hunts(cluster->system); i++)
        look_at(cluster, system_state_hunt(cluster->system, i), present);
}

/* Returns a new reference to the live board of epoch `last`, for a freeze that no range carries. */
static struct global_board *last_board(const struct cluster *cluster, uint16_t hunt, uint64_t last)
{
    const struct frozen_pin *pin = hunt < HUNTS_MAX ? &cluster->frozen.pins[hunt] : NULL;
    const bool pinned = pin != NULL && pin->board != NULL && pin->last == last;
    return pinned ? global_board_hold(pin->board) : cluster_board(cluster, last);
}

struct global_board *cluster_frozen_board(const struct cluster *cluster, uint16_t hunt,
                                          uint64_t last)
{
    struct global_board *carried = carried_by(cluster_newest_board(cluster), hunt, last);
    return carried != NULL ? carried : last_board(cluster, hunt, last);
}

struct global_board *frozen_complete_board(const struct cluster *cluster, uint16_t hunt,
                                           uint64_t last)
{
    uint64_t complete;
    if (cluster->boards.merge == NULL || !merge_complete(cluster->boards.merge, &complete))
        return NULL;
    struct global_board *carried = carried_by(cluster_board(cluster, complete), hunt, last);
    return only_complete(carried != NULL ? carried : last_board(cluster, hunt, last));
}

struct global_board *cluster_public_board(const struct cluster *cluster, const struct hunt *hunt,
                                          uint64_t epoch, uint64_t *ret_epoch)
{
    struct global_board *newest = cluster_newest_board(cluster);
    uint64_t last;
    if (!cluster_frozen(cluster, hunt, epoch, &last) ||
        (newest != NULL && newest->through < last)) {
        *ret_epoch = newest != NULL ? newest->through : 0;
        return newest;
    }
    global_board_release(newest);
    *ret_epoch = last;
    return cluster_frozen_board(cluster, hunt->number, last);
}
