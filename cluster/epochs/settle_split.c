/* Partitioning of a settlement by range. */
#include <stdlib.h>

#include "cluster/epochs/settle.h"

/* Allocates the next bytes of a block. The lists follow in the order of a settlement's own, so each
 * is aligned (settle.c). */
static void *carve(unsigned char **next, size_t bytes)
{
    void *start = *next;
    *next += bytes;
    return start;
}

static void count_items(const struct settlement *whole, struct settlement *shares)
{
    for (uint32_t range = 0; range < whole->ranges; range++) {
        shares[range] = *whole;
        shares[range].winner_count = 0;
        shares[range].reaction_count = 0;
    }
    for (uint32_t i = 0; i < whole->winner_count; i++)
        shares[whole->winners[i].range].winner_count++;
    for (uint32_t i = 0; i < whole->reaction_count; i++)
        shares[whole->reaction_ranges[i]].reaction_count++;
}

/* Gives each share its lists, empty but for the common lists of tables and totals. */
static void lay_out(const struct settlement *whole, struct settlement *shares)
{
    struct settlement *const end = shares + whole->ranges;
    unsigned char *next = (unsigned char *)end;
    struct supply_table *tables =
        supply_tables_copy(whole->tables, whole->table_count,
                           carve(&next, supply_tables_memory(whole->tables, whole->table_count)));
    for (struct settlement *share = shares; share < end; share++)
        share->winners = carve(&next, share->winner_count * sizeof *share->winners);
    struct engine_awarded *awarded = carve(&next, whole->awarded_count * sizeof *awarded);
    for (uint32_t i = 0; i < whole->awarded_count; i++)
        awarded[i] = whole->awarded[i];
    for (struct settlement *share = shares; share < end; share++)
        share->reactions = carve(&next, share->reaction_count * sizeof *share->reactions);
    for (struct settlement *share = shares; share < end; share++) {
        share->reaction_ranges = carve(&next, share->reaction_count * sizeof(uint32_t));
        share->tables = tables;
        share->awarded = awarded;
        share->winner_count = 0;
        share->reaction_count = 0;
    }
}

struct settlement *settlement_split(const struct settlement *whole)
{
    struct settlement *shares =
        calloc(1, whole->ranges * sizeof *shares +
                      supply_tables_memory(whole->tables, whole->table_count) +
                      whole->winner_count * sizeof *whole->winners +
                      whole->awarded_count * sizeof *whole->awarded +
                      whole->reaction_count * (sizeof *whole->reactions + sizeof(uint32_t)));
    if (shares == NULL)
        return NULL;
    count_items(whole, shares);
    lay_out(whole, shares);
    for (uint32_t i = 0; i < whole->winner_count; i++) {
        struct settlement *share = &shares[whole->winners[i].range];
        share->winners[share->winner_count++] = whole->winners[i];
    }
    for (uint32_t i = 0; i < whole->reaction_count; i++) {
        struct settlement *share = &shares[whole->reaction_ranges[i]];
        share->reaction_ranges[share->reaction_count] = whole->reaction_ranges[i];
        share->reactions[share->reaction_count++] = whole->reactions[i];
    }
    return shares;
}
