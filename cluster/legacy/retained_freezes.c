#include "cluster/legacy/retained_freezes.h"

#include "cluster/base/check.h"

static bool covers(const struct summary *summary, uint64_t epoch)
{
    return summary->from <= epoch && epoch <= summary->through;
}

void retained_freezes_drop(struct retained_freezes *freezes, uint16_t hunt)
{
    CHECK(hunt < HUNTS_MAX);
    if (freezes->hunts[hunt].summary != NULL)
        summary_release(freezes->hunts[hunt].summary);
    freezes->hunts[hunt].summary = NULL;
    freezes->hunts[hunt].frozen = false;
    freezes->hunts[hunt].last = 0;
}

void retained_freezes_fini(struct retained_freezes *freezes)
{
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++)
        retained_freezes_drop(freezes, hunt);
}

void retained_freezes_begin(struct retained_freezes *freezes, uint16_t hunt, uint64_t last,
                            const struct range_kept *kept)
{
    CHECK(hunt < HUNTS_MAX);
    if (freezes->hunts[hunt].frozen && freezes->hunts[hunt].last == last)
        return;
    retained_freezes_drop(freezes, hunt);
    freezes->hunts[hunt].frozen = true;
    freezes->hunts[hunt].last = last;
    for (uint32_t i = range_kept_first_with_boards(kept); i < kept->count; i++) {
        if (covers(kept->list[i], last))
            freezes->hunts[hunt].summary = summary_hold(kept->list[i]);
    }
}

void retained_freezes_closed(struct retained_freezes *freezes, struct summary *summary)
{
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        if (freezes->hunts[hunt].frozen && freezes->hunts[hunt].summary == NULL &&
            covers(summary, freezes->hunts[hunt].last))
            freezes->hunts[hunt].summary = summary_hold(summary);
    }
}

void retained_freezes_put(const struct retained_freezes *freezes, struct writer *writer)
{
    uint64_t which = 0, closed = 0;
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        which |= (uint64_t)freezes->hunts[hunt].frozen << hunt;
        closed |= (uint64_t)(freezes->hunts[hunt].summary != NULL) << hunt;
    }
    put_u64(writer, which);
    put_u64(writer, closed);
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        if (freezes->hunts[hunt].frozen)
            put_u64(writer, freezes->hunts[hunt].last);
    }
}

bool retained_freezes_take(struct retained_freezes *freezes, struct reader *reader)
{
    const uint64_t which = take_u64(reader);
    freezes->expected = take_u64(reader);
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        freezes->hunts[hunt].frozen = (which >> hunt & 1) != 0;
        if (freezes->hunts[hunt].frozen)
            freezes->hunts[hunt].last = take_u64(reader);
    }
    return reader_ok(reader) && (freezes->expected & ~which) == 0;
}

enum status retained_freezes_restore(struct retained_freezes *freezes, uint32_t range,
                                     struct summary *summary)
{
    uint16_t hunt = 0;
    while (hunt < HUNTS_MAX && (freezes->expected >> hunt & 1) == 0)
        hunt++;
    if (hunt == HUNTS_MAX || summary->range != range || !covers(summary, freezes->hunts[hunt].last))
        return STATUS_CORRUPT;
    freezes->expected &= ~(UINT64_C(1) << hunt);
    freezes->hunts[hunt].summary = summary;
    return STATUS_OK;
}

bool retained_freezes_restored(const struct retained_freezes *freezes)
{
    return freezes->expected == 0;
}
