#include "cluster/ranges/range_supplies.h"

void range_supplies_drop(struct range_supplies *supplies, uint64_t hunts)
{
    for (uint32_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        if ((hunts >> hunt & 1) == 0)
            continue;
        intern_release(supplies->settled[hunt].rows);
        supplies->settled[hunt] = (struct supply_table){.rows = NULL};
        supplies->whole[hunt] = supplies->announced[hunt] = 0;
    }
}

void range_supplies_restart(struct range_supplies *supplies, const uint32_t learned[HUNTS_MAX])
{
    range_supplies_drop(supplies, UINT64_MAX);
    for (uint32_t hunt = 0; hunt < HUNTS_MAX; hunt++)
        supplies->whole[hunt] = learned[hunt];
}

uint32_t range_supplies_announce(struct range_supplies *supplies, const struct engine *engine,
                                 struct arena *arena, struct supply_table ret_tables[HUNTS_MAX])
{
    uint32_t count = 0;
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        if (supplies->announced[hunt] >= supplies->whole[hunt])
            continue;
        uint32_t version;
        const struct definition *definition = engine_definition(engine, hunt, &version);
        if (definition == NULL || version <= supplies->announced[hunt])
            continue;
        supplies->announced[hunt] = version;
        ret_tables[count++] = supply_table_of(definition, hunt, version, arena);
    }
    return count;
}

enum status range_supplies_store(struct range_supplies *supplies, struct intern_pool *pool,
                                 const struct supply_table *table)
{
    const struct supply_row *rows =
        table->count > 0 ? intern(pool, table->rows, table->count * sizeof *rows, NULL) : NULL;
    if (rows == NULL && table->count > 0)
        return STATUS_NO_MEMORY;
    struct supply_table *settled = &supplies->settled[table->hunt];
    intern_release(settled->rows);
    *settled = *table;
    settled->rows = rows;
    return STATUS_OK;
}

size_t range_supplies_bytes_max(const struct range_supplies *supplies)
{
    size_t bytes = 8;
    for (uint32_t hunt = 0; hunt < HUNTS_MAX; hunt++)
        bytes += 4 + 4 + supply_table_bytes(&supplies->settled[hunt]);
    return bytes;
}

static uint64_t known_hunts(const struct range_supplies *supplies)
{
    uint64_t known = 0;
    for (uint32_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        const uint32_t any =
            supplies->whole[hunt] | supplies->announced[hunt] | supplies->settled[hunt].version;
        known |= (uint64_t)(any != 0) << hunt;
    }
    return known;
}

void range_supplies_put(const struct range_supplies *supplies, struct writer *writer)
{
    const uint64_t known = known_hunts(supplies);
    put_u64(writer, known);
    for (uint32_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        if ((known >> hunt & 1) == 0)
            continue;
        put_u32(writer, supplies->whole[hunt]);
        put_u32(writer, supplies->announced[hunt]);
        supply_table_put(&supplies->settled[hunt], writer);
    }
}

enum status range_supplies_take(struct range_supplies *supplies, struct intern_pool *pool,
                                struct reader *reader)
{
    const uint64_t known = take_u64(reader);
    for (uint16_t hunt = 0; hunt < HUNTS_MAX; hunt++) {
        if ((known >> hunt & 1) == 0)
            continue;
        supplies->whole[hunt] = take_u32(reader);
        supplies->announced[hunt] = take_u32(reader);
        struct supply_row rows[TREASURES_MAX];
        struct supply_table table = {.hunt = hunt};
        const enum status status = supply_table_take(&table, rows, reader)
                                       ? range_supplies_store(supplies, pool, &table)
                                       : STATUS_CORRUPT;
        if (status != STATUS_OK)
            return status;
    }
    return reader_ok(reader) && known_hunts(supplies) == known ? STATUS_OK : STATUS_CORRUPT;
}
