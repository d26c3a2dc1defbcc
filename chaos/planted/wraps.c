/* Linker wrappers (--wrap) that inject the faults, so that the tested object files are the
 * production ones. Linked only into the target cairnd-planted. */
#include <stdio.h>

#include <rocksdb/c.h>

#include "chaos/planted/chance.h"
#include "chaos/planted/forget.h"
#include "chaos/planted/pardon.h"
#include "chaos/planted/points.h"
#include "cluster/raft/group.h"
#include "cluster/ranges/range_snapshot.h"
#include "cluster/step/reads/query_list.h"
#include "cluster/step/snapshots/purge.h"
#include "cluster/values/photo.h"
#include "node/store/snapshots.h"
#include "node/store/store.h"
#include "node/turn/node_requests.h"

/* WRAP(type, name, parameters...) declares the real function and begins its wrapper. */
#define WRAP(type, name, ...)                                                                      \
    type __real_##name(__VA_ARGS__);                                                               \
    type __wrap_##name(__VA_ARGS__);                                                               \
    type __wrap_##name(__VA_ARGS__)

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names. */

__attribute__((constructor)) static void warn(void)
{
    (void)fputs("planted: this build contains deliberate faults, for testing only\n", stderr);
}

WRAP(void, store_append, struct store *store, uint32_t group, uint64_t first_index,
     const struct store_entry *entries, size_t count)
{
    point_reached(BEFORE_APPEND);
    __real_store_append(store, group, first_index, entries, count);
    point_reached(AFTER_APPEND);
}

WRAP(void, rocksdb_write, rocksdb_t *db, const rocksdb_writeoptions_t *options,
     rocksdb_writebatch_t *batch, char **error)
{
    point_reached(BEFORE_SYNC);
    __real_rocksdb_write(db, options, batch, error);
    point_reached(AFTER_SYNC);
}

WRAP(void, group_persisted, struct group *group, const struct group_turn *turn, uint64_t write_seq)
{
    point_reached(BEFORE_COMMIT);
    __real_group_persisted(group, turn, write_seq);
}

WRAP(bool, group_next_committed, struct group *group, const struct group_turn *turn,
     uint64_t *ret_index, struct log_entry *ret_entry)
{
    const bool found = __real_group_next_committed(group, turn, ret_index, ret_entry);
    if (found)
        point_reached(AFTER_COMMIT);
    return found;
}

WRAP(struct range_state *, range_state_new, const struct settings *settings, uint32_t range,
     uint64_t index_secret)
{
    forget_settings(settings);
    return __real_range_state_new(settings, range, index_secret);
}

WRAP(struct range_state *, range_restore_finish, struct range_restore *restore,
     struct settings *ret_settings, struct group_base *ret_base)
{
    struct range_state *state = __real_range_restore_finish(restore, ret_settings, ret_base);
    if (state != NULL)
        forget_restored(state, ret_base->term);
    return state;
}

WRAP(enum status, range_state_begin_apply, struct range_state *state, uint64_t index,
     const struct log_entry *entry, struct arena *arena, struct range_applied *ret_applied)
{
    point_reached(BEFORE_APPLY);
    const enum status status =
        forget_apply(__real_range_state_begin_apply, state, index, entry, arena, ret_applied);
    point_reached(AFTER_APPLY);
    return status;
}

static bool answered;

WRAP(void, requests_result, struct requests *requests, const struct reply *reply)
{
    point_reached(BEFORE_ANSWER);
    __real_requests_result(requests, reply);
    answered = true;
}

WRAP(void, requests_deliver, struct requests *requests, uint64_t now_us, struct metrics *metrics)
{
    __real_requests_deliver(requests, now_us, metrics);
    if (answered)
        point_reached(AFTER_ANSWER);
    answered = false;
}

/* A large range takes snapshots so seldom that a run might never reach these points. */
WRAP(enum purge_need, purge_need, const struct cluster *cluster, struct local_replica *replica)
{
    const enum purge_need need = __real_purge_need(cluster, replica);
    const bool is_wanted = point_is_selected(BEFORE_SNAPSHOT) || point_is_selected(AFTER_SNAPSHOT);
    return need == PURGE_NOT_DUE && is_wanted ? PURGE_DUE : need;
}

WRAP(void, snapshots_commit, struct snapshots *snapshots)
{
    point_reached(BEFORE_SNAPSHOT);
    __real_snapshots_commit(snapshots);
}

WRAP(void, group_compact, struct group *group, const struct group_turn *turn,
     const struct group_base *base)
{
    point_reached(AFTER_SNAPSHOT);
    __real_group_compact(group, turn, base);
}

WRAP(void, engine_close_epoch, struct engine *engine)
{
    point_reached(BEFORE_CLOSE);
    __real_engine_close_epoch(engine);
    point_reached(AFTER_CLOSE);
}

WRAP(enum status, engine_settle, struct engine *engine, const struct engine_settlement *settlement)
{
    point_reached(BEFORE_SETTLE);
    const enum status status = __real_engine_settle(engine, settlement);
    point_reached(AFTER_SETTLE);
    return status;
}

WRAP(void, engine_correct, struct engine *engine, const struct correction *correction,
     const struct moment *moment, struct engine_corrected *ret_corrected)
{
    pardon_correct(__real_engine_correct, engine, correction, moment, ret_corrected);
}

WRAP(enum status, group_transfer, struct group *group, const struct group_turn *turn,
     uint64_t replica)
{
    point_reached(BEFORE_HAND_OVER);
    const enum status status = __real_group_transfer(group, turn, replica);
    point_reached(AFTER_HAND_OVER);
    return status;
}

/* CAIRN_OVERLOOK=N:SEED: the collector of photos misses the rows of one range in N. */
WRAP(void, query_list_read, struct cluster *cluster, const struct query_message *query,
     struct query_reply_message *response)
{
    const struct range_set all = response->ranges;
    struct range_set left = all;
    if (query->kind == SCATTER_PHOTOS && query->every_hunt) {
        response->ranges = (struct range_set){0};
        for (uint32_t range = 0; range_set_pop(&left, &range);) {
            if (!chance_hits("CAIRN_OVERLOOK", range))
                range_set_add(&response->ranges, range);
        }
    }
    __real_query_list_read(cluster, query, response);
    response->ranges = all;
}

/* CAIRN_HURRY=N:SEED: it does not wait for the claim of one upload in N. The engine's own call is
 * within photo.c, so it is not wrapped. */
WRAP(bool, photo_past_claiming, const struct photo_id *id, uint64_t hlc)
{
    return chance_hits("CAIRN_HURRY", photo_hash(id)[0]) || __real_photo_past_claiming(id, hlc);
}

/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
