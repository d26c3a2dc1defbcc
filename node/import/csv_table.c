#include "node/import/csv_table.h"

const struct csv_column *csv_table_end(const struct csv_table *table)
{
    return table->columns + table->count;
}

bool csv_is_most(const struct csv_column *column, unsigned cells)
{
    return 2 * cells > column->filled;
}

struct csv_column *csv_find_role(struct csv_table *table, enum column_role role, enum axis axis)
{
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        if (column->role == role && (axis == AXIS_UNKNOWN || column->axis == axis))
            return column;
    }
    return NULL;
}
