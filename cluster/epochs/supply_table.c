#include "cluster/epochs/supply_table.h"

#include <stdlib.h>

#include "cluster/base/bounds.h"

static int compare_rows(const void *left, const void *right)
{
    const struct supply_row *a = left, *b = right;
    return (a->treasure > b->treasure) - (a->treasure < b->treasure);
}

struct supply_table supply_table_of(const struct definition *definition, uint16_t hunt,
                                    uint32_t version, struct arena *arena)
{
    struct supply_row *rows = arena_alloc(arena, (definition->treasure_count + 1U) * sizeof *rows);
    uint32_t count = 0;
    for (uint32_t i = 0; i < definition->treasure_count; i++) {
        const struct treasure *treasure = &definition->treasures[i];
        if (treasure->supply != 0)
            rows[count++] = (struct supply_row){treasure->number, treasure->supply};
    }
    qsort(rows, count, sizeof *rows, compare_rows);
    return (struct supply_table){.hunt = hunt, .version = version, .count = count, .rows = rows};
}

uint32_t supply_table_find(const struct supply_table *table, uint16_t treasure)
{
    const struct supply_row key = {.treasure = treasure};
    const struct supply_row *row =
        table->count > 0 ? bsearch(&key, table->rows, table->count, sizeof key, compare_rows)
                         : NULL;
    return row != NULL ? row->supply : 0;
}

size_t supply_table_bytes(const struct supply_table *table)
{
    return SUPPLY_TABLE_BYTES_MIN + (size_t)table->count * SUPPLY_ROW_BYTES;
}

void supply_table_put(const struct supply_table *table, struct writer *writer)
{
    put_u32(writer, table->version);
    put_u16(writer, (uint16_t)table->count);
    for (uint32_t i = 0; i < table->count; i++) {
        put_u16(writer, (uint16_t)table->rows[i].treasure);
        put_u32(writer, table->rows[i].supply);
    }
}

bool supply_table_take(struct supply_table *table, struct supply_row *rows, struct reader *reader)
{
    table->version = take_u32(reader);
    table->count = take_u16(reader);
    table->rows = rows;
    if (!reader_ok(reader) || table->count > (table->version != 0 ? TREASURES_MAX : 0))
        return false;
    for (uint32_t i = 0, lowest = 0; i < table->count; i++) {
        struct supply_row row = {.treasure = take_u16(reader)};
        row.supply = take_u32(reader);
        if (!reader_ok(reader) || row.treasure < lowest || row.treasure >= TREASURE_NUMBERS_MAX ||
            row.supply < SUPPLY_MIN || row.supply > SUPPLY_MAX)
            return false;
        lowest = row.treasure + 1;
        if (rows != NULL)
            rows[i] = row;
    }
    return true;
}

static_assert(sizeof(struct supply_table) % 8 == 0 && sizeof(struct supply_row) % 8 == 0,
              "what follows a copy is aligned");

size_t supply_tables_memory(const struct supply_table *tables, uint32_t count)
{
    size_t bytes = count * sizeof *tables;
    for (uint32_t i = 0; i < count; i++)
        bytes += tables[i].count * sizeof(struct supply_row);
    return bytes;
}

struct supply_table *supply_tables_copy(const struct supply_table *tables, uint32_t count,
                                        void *memory)
{
    struct supply_table *copies = memory;
    struct supply_row *next = (void *)(copies + count);
    for (uint32_t i = 0; i < count; i++) {
        copies[i] = tables[i];
        copies[i].rows = next;
        for (uint32_t row = 0; row < tables[i].count; row++)
            *next++ = tables[i].rows[row];
    }
    return copies;
}
