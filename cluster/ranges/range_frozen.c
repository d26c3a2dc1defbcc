#include "cluster/ranges/range_frozen.h"

#include <stddef.h>

#include "cluster/base/check.h"
#include "cluster/base/hlc.h"

static bool covers(const struct summary *summary, uint64_t epoch)
{
    return summary->from <= epoch && epoch <= summary->through;
}

void range_frozen_drop(struct range_frozen *frozen, uint16_t hunt)
{
    CHECK(hunt < HUNTS_MAX);
    if (frozen->hunts[hunt].summary != NULL)
        summary_release(frozen->hunts[hunt].summary);
    frozen->hunts[hunt].summary = NULL;
    frozen->hunts[hunt].frozen = false;
    frozen->hunts[hunt].last = 0;
    frozen_view_free(&frozen->views[hunt]);
}

void range_frozen_fini(struct range_frozen *frozen)
{
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++)
        range_frozen_drop(frozen, hunt);
}

void range_frozen_drop_views(struct range_frozen *frozen)
{
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++)
        frozen_view_free(&frozen->views[hunt]);
}

bool range_frozen_sources(struct range_frozen *frozen, struct engine *engine, uint32_t epoch_ms,
                          uint64_t through, struct summary_freeze_source list[HUNTS_MAX],
                          uint32_t *ret_count)
{
    *ret_count = 0;
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        struct summary_freeze_source freeze = {.source.hunt = hunt};
        const struct definition *definition = engine_definition(engine, hunt, &freeze.version);
        if (definition == NULL || !definition_frozen(definition, epoch_ms, &freeze.last))
            continue;
        if (freeze.last <= through) {
            struct frozen_view **view = &frozen->views[hunt];
            if (!frozen_view_update(view, engine, hunt, epoch_start(freeze.last + 1, epoch_ms)))
                return false;
            freeze.source.ties = definition->ties;
            freeze.source.board = (*view)->board;
            freeze.source.awards = (*view)->awards;
            freeze.source.unchanged = !board_collect_changed((*view)->board);
        }
        list[(*ret_count)++] = freeze;
    }
    return true;
}

/* --- Below LEVEL_FROZEN_FIXED ----------------------------------------------------------------- */

void range_frozen_from(struct range_frozen *frozen, uint16_t hunt, uint64_t last,
                       const struct range_kept *kept)
{
    CHECK(hunt < HUNTS_MAX);
    if (frozen->hunts[hunt].frozen && frozen->hunts[hunt].last == last)
        return;
    range_frozen_drop(frozen, hunt);
    frozen->hunts[hunt].frozen = true;
    frozen->hunts[hunt].last = last;
    for (uint32_t i = range_kept_first_with_boards(kept); i < kept->count; i++) {
        if (covers(kept->list[i], last))
            frozen->hunts[hunt].summary = summary_hold(kept->list[i]);
    }
}

void range_frozen_closed(struct range_frozen *frozen, struct summary *summary)
{
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        if (frozen->hunts[hunt].frozen && frozen->hunts[hunt].summary == NULL &&
            covers(summary, frozen->hunts[hunt].last))
            frozen->hunts[hunt].summary = summary_hold(summary);
    }
}

struct summary *range_frozen_find(const struct range_frozen *frozen, uint64_t epoch)
{
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        struct summary *summary = frozen->hunts[hunt].summary;
        if (summary != NULL && covers(summary, epoch))
            return summary;
    }
    return NULL;
}

void range_frozen_put(const struct range_frozen *frozen, struct writer *writer)
{
    uint64_t which = 0, closed = 0;
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        which |= (uint64_t)frozen->hunts[hunt].frozen << hunt;
        closed |= (uint64_t)(frozen->hunts[hunt].summary != NULL) << hunt;
    }
    put_u64(writer, which);
    put_u64(writer, closed);
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        if (frozen->hunts[hunt].frozen)
            put_u64(writer, frozen->hunts[hunt].last);
    }
}

bool range_frozen_take(struct range_frozen *frozen, struct reader *reader)
{
    const uint64_t which = take_u64(reader);
    frozen->expected = take_u64(reader);
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        frozen->hunts[hunt].frozen = (which >> hunt & 1) != 0;
        if (frozen->hunts[hunt].frozen)
            frozen->hunts[hunt].last = take_u64(reader);
    }
    return reader_ok(reader) && (frozen->expected & ~which) == 0;
}

enum status range_frozen_restore(struct range_frozen *frozen, uint32_t range,
                                 struct summary *summary)
{
    uint16_t hunt = 0;
    while (hunt < HUNTS_MAX && (frozen->expected >> hunt & 1) == 0)
        hunt++;
    if (hunt == HUNTS_MAX || summary->range != range || !covers(summary, frozen->hunts[hunt].last))
        return STATUS_CORRUPT;
    frozen->expected &= ~(UINT64_C(1) << hunt);
    frozen->hunts[hunt].summary = summary;
    return STATUS_OK;
}

bool range_frozen_restored(const struct range_frozen *frozen)
{
    return frozen->expected == 0;
}
