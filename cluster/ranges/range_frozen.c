#include "cluster/ranges/range_frozen.h"

#include <stddef.h>

#include "cluster/base/hlc.h"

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
