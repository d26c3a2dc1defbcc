/* Deleted hunts in the model. A deleted hunt's last version accepts nothing, and a range
 * purges the hunt once it has settled all earlier epochs. From level 12 on, it must also have
 * logged DROP, which names the epoch. */
#include "cluster/base/check.h"
#include "tests/sim/model/model_state.h"
#include "tests/sim/model/model_versions.h"

#define AWAITS_DROP UINT64_MAX

bool model_forgotten(const struct model *model, uint32_t range, uint16_t hunt)
{
    const struct range_log *log = &model->logs[range];
    for (uint32_t i = 0; i < model->version_count && log->settled_any; i++) {
        const struct version *version = &model->versions[i];
        if (version->what.range == range && version->what.hunt == hunt &&
            version->definition.ends && version->purge_from <= log->settled_through + 1)
            return true;
    }
    return false;
}

void model_await_drop(struct model *model, uint32_t range, uint64_t from)
{
    for (uint32_t i = 0; i < model->version_count; i++) {
        struct version *version = &model->versions[i];
        if (version->what.range == range && version->what.active_from_epoch >= from)
            version->purge_from = AWAITS_DROP;
    }
}

bool model_drop(struct model *model, const struct model_version *drop, uint64_t open)
{
    for (uint32_t i = 0; i < model->version_count; i++) {
        struct version *version = &model->versions[i];
        if (version->what.range != drop->range || version->what.hunt != drop->hunt ||
            !version->definition.ends || version->what.active_from_epoch > open ||
            version->purge_from != AWAITS_DROP)
            continue;
        version->purge_from = drop->active_from_epoch;
        return true;
    }
    return false;
}

void model_forget(struct model *model, uint32_t range)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < model->record_count; i++) {
        struct record *record = &model->records[i];
        if (record->range == range && model_forgotten(model, range, record->hunt))
            model_record_fini(record);
        else
            model->records[kept++] = *record;
    }
    model->record_count = kept;
}
