#include "cluster/snapshot/snapshot_info.h"

bool snapshot_info_read(struct snapshot_info *info, const struct snapshot_item *item)
{
    struct reader reader;
    struct snapshot_info decoded = {0};
    if (item->section != SECTION_HEAD)
        return false;
    reader_init(&reader, item->data, item->size);
    if (!snapshot_head_take(&decoded.head, &reader))
        return false;
    if (decoded.head.kind == SNAPSHOT_RANGE) {
        decoded.last_hlc = take_u64(&reader);
        decoded.open_epoch = take_u64(&reader);
    }
    decoded.digest = take_u64(&reader);
    if (!reader_ok(&reader))
        return false;
    *info = decoded;
    return true;
}
