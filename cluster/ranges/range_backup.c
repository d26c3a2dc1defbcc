#include "cluster/ranges/range_backup.h"

#include "cluster/base/hlc.h"
#include "cluster/epochs/summary_codec.h"
#include "cluster/ranges/range_state_internal.h"

uint64_t range_backup_epoch(const struct range_state *state, const struct log_entry *entry)
{
    struct record record;
    if (record_decode(&record, entry->data, entry->bytes) != STATUS_OK)
        return epoch_of(state->last_hlc, state->epoch_ms);
    const uint32_t stamps = range_state_stamps(state, &record);
    return epoch_of(range_state_stamp(state, record.stamp, stamps), state->epoch_ms);
}

bool range_backup_boards(const struct range_state *state, uint64_t epoch, uint64_t *ret_digest)
{
    uint32_t count, whole;
    struct summary *const *kept = range_state_kept(state, &count, &whole);
    for (uint32_t i = whole; i < count; i++) {
        const struct summary *summary = kept[i];
        if (epoch < summary->from || epoch > summary->through)
            continue;
        /* Only the hunts: a restore may change run bounds and settlement progress. */
        *ret_digest = summary_hunts_digest(summary);
        return true;
    }
    return false;
}
