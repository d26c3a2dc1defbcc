/* Used to verify that a restored backup has the same boards as the original cluster. */
#include "cluster/base/check.h"
#include "cluster/ranges/range_backup.h"
#include "cluster/recovery/recovery_parts.h"

enum status recovery_boards(struct recovery *recovery, uint32_t range, uint64_t *ret_digest)
{
    const uint64_t last = recovery->config.last_epoch;
    const struct range_state *state = recovery->ranges[range];
    CHECK(last != 0);
    if (state == NULL)
        return STATUS_NOT_FOUND;
    if (range_state_open_epoch(state) <= last) {
        struct record record = {.kind = RECORD_CLOSE, .epoch = last};
        const enum status status = recovery_apply(recovery, range, &record);
        if (status != STATUS_OK)
            return status;
    }
    return range_backup_boards(state, last, ret_digest) ? STATUS_OK : STATUS_NOT_FOUND;
}
