#include "cluster/ranges/range_ended.h"

#include <stdlib.h>

static void free_retired(struct retired *retired)
{
    engine_free(retired->engine);
    free(retired);
}

void range_ended_fini(struct range_ended *ended)
{
    engine_deletion_free(ended->deletion);
    free(ended->retiring);
    while (ended->retired != NULL) {
        struct retired *next = ended->retired->next;
        free_retired(ended->retired);
        ended->retired = next;
    }
}

uint64_t range_ended_due(const struct range_ended *ended, uint64_t settled_next)
{
    uint64_t due = 0;
    for (uint32_t i = 0; i < HUNTS_MAX; i++)
        due |= (uint64_t)(ended->from[i] != 0 && ended->from[i] <= settled_next) << i;
    return due;
}

bool range_ended_begin(struct range_ended *ended, uint64_t gone, struct engine *engine)
{
    ended->retiring = calloc(1, sizeof *ended->retiring);
    ended->deletion = engine_deletion_new(engine, gone);
    return ended->retiring != NULL && ended->deletion != NULL;
}

bool range_ended_continue(struct range_ended *ended, uint64_t work, struct engine **engine,
                          bool snapshot_open)
{
    struct engine *left = engine_deletion_continue(ended->deletion, work);
    if (left == NULL)
        return false;
    engine_deletion_free(ended->deletion);
    ended->deletion = NULL;
    *ended->retiring = (struct retired){.next = ended->retired, .engine = *engine};
    ended->retired = ended->retiring;
    ended->retiring = NULL;
    if (!snapshot_open)
        engine_strip(*engine);
    *engine = left;
    return true;
}

void range_ended_closed(struct range_ended *ended, bool snapshot_open)
{
    struct retired **link = &ended->retired;
    while (*link != NULL) {
        struct retired *retired = *link;
        if (!snapshot_open)
            engine_strip(retired->engine);
        if (++retired->closes < RANGE_ENDED_CLOSES_MAX || snapshot_open) {
            link = &retired->next;
            continue;
        }
        *link = retired->next;
        free_retired(retired);
    }
}

void range_ended_put(const struct range_ended *ended, struct writer *writer)
{
    uint64_t which = 0;
    for (uint32_t i = 0; i < HUNTS_MAX; i++)
        which |= (uint64_t)(ended->from[i] != 0) << i;
    put_u64(writer, which);
    for (uint32_t i = 0; i < HUNTS_MAX; i++) {
        if (ended->from[i] != 0)
            put_u64(writer, ended->from[i]);
    }
}

bool range_ended_take(struct range_ended *ended, struct reader *reader)
{
    const uint64_t which = take_u64(reader);
    for (uint32_t i = 0; i < HUNTS_MAX; i++) {
        if ((which >> i & 1) == 0)
            continue;
        ended->from[i] = take_u64(reader);
        if (ended->from[i] == 0)
            return false;
    }
    return reader_ok(reader);
}
