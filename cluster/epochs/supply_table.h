/* cluster/epochs/supply_table.h -- Supply table: the supplies of all limited treasures in one
 * version of a hunt (LEVEL_SUPPLY_TABLES). Ledgers announce tables, and settlement awards by them.
 *
 *   u32 version, u16 rows (at most TREASURES_MAX), each by rising number: u16 treasure number, u32
 *   supply (SUPPLY_MIN to SUPPLY_MAX). Version 0 stands for no table, and has no rows. */
#ifndef CAIRN_CLUSTER_EPOCHS_SUPPLY_TABLE_H
#define CAIRN_CLUSTER_EPOCHS_SUPPLY_TABLE_H

#include <stddef.h>
#include <stdint.h>

#include "cluster/base/arena.h"
#include "cluster/base/bytes.h"
#include "cluster/hunt/definition.h"

#define SUPPLY_TABLE_BYTES_MIN (4 + 2)
#define SUPPLY_ROW_BYTES       (2 + 4)

/* It has no padding, because rows are interned. */
struct supply_row {
    uint32_t treasure, supply;
};

struct supply_table {
    uint16_t hunt;    /* not encoded */
    uint32_t version; /* 0: no table */
    uint32_t count;
    const struct supply_row *rows; /* sorted by treasure */
};

/* Returns the table of a numbered definition, with its rows in the arena. */
struct supply_table supply_table_of(const struct definition *definition, uint16_t hunt,
                                    uint32_t version, struct arena *arena);

/* Returns 0 if the table does not list the treasure. */
uint32_t supply_table_find(const struct supply_table *table, uint16_t treasure);

size_t supply_table_bytes(const struct supply_table *table);
void supply_table_put(const struct supply_table *table, struct writer *writer);

/* Decodes untrusted bytes into all fields but `hunt`. `rows` needs space for TREASURES_MAX rows, or
 * for as many as the input can hold; with NULL they are only validated. */
bool supply_table_take(struct supply_table *table, struct supply_row *rows, struct reader *reader);

/* Copies a list of tables with their rows into supply_tables_memory() bytes, a multiple of 8. */
size_t supply_tables_memory(const struct supply_table *tables, uint32_t count);
struct supply_table *supply_tables_copy(const struct supply_table *tables, uint32_t count,
                                        void *memory);

#endif
