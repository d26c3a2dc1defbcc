/* The choice of the columns that hold the letters N, S, E and W. */
#include "node/import/csv_table.h"

static bool has_letters(const struct csv_column *column)
{
    return csv_is_most(column, column->letters[0]) || csv_is_most(column, column->letters[1]);
}

/* "Latitude N/S" and "N/S" head either angles or letters. A lone "Direction" is a bearing. */
void csv_choose_named_hemispheres(struct csv_table *table)
{
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        const struct heading *heading = &column->heading;
        const bool named = heading->field == PLACE_FIELD_HEMISPHERE &&
                           heading->certainty == HEADING_SURE && column->filled > 0;
        const bool both = heading->field == PLACE_FIELD_POSITION && heading->axis != AXIS_UNKNOWN;
        const bool slashed = heading_is_angle(heading) && heading->certainty == HEADING_AXIS &&
                             heading->letters[heading->axis == AXIS_LONGITUDE] == '\0' &&
                             !heading->cartesian && column->filled > 0 &&
                             column->angles + column->too_large == 0;
        const bool lettered =
            slashed || (has_letters(column) && (heading_is_angle(heading) || both));
        if (named || lettered) {
            column->role = ROLE_HEMISPHERE;
            column->axis = heading->field != PLACE_FIELD_POSITION ? heading->axis : AXIS_UNKNOWN;
        }
    }
}

static bool is_unexplained(const struct csv_column *column)
{
    return column->role == ROLE_TEXT && (column->heading.field == PLACE_FIELD_NONE ||
                                         column->heading.field == PLACE_FIELD_HEMISPHERE);
}

/* Returns an unexplained column with the letters of only this axis (0 or 1), or NULL. */
static struct csv_column *find_letters(struct csv_table *table, unsigned axis)
{
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        if (is_unexplained(column) && csv_is_most(column, column->letters[axis]) &&
            column->letters[1 - axis] == 0)
            return column;
    }
    return NULL;
}

static bool touches_angle(const struct csv_table *table, const struct csv_column *column,
                          enum axis axis)
{
    const size_t at = (size_t)(column - table->columns);
    for (size_t i = at > 0 ? at - 1 : 0; i <= at + 1 && i < table->count; i++) {
        const struct csv_column *other = &table->columns[i];
        if ((other->role == ROLE_ANGLE || other->role == ROLE_PART) && other->axis == axis)
            return true;
    }
    return false;
}

/* Detects the North and South of a park: the places are signed, or have both letters although they
 * are close together and far from the equator or the meridian. */
static bool names_regions(struct csv_table *table, const struct csv_column *column)
{
    const struct csv_column *angle = csv_find_role(table, ROLE_ANGLE, column->axis);
    return angle != NULL && (angle->low < 0 || (column->negative < column->filled &&
                                                angle->high - angle->low < angle->low));
}

/* One column of N and S with another of E and W are hemispheres, whatever they are called. One
 * alone may be a size or a wind direction. */
void csv_choose_unnamed_hemispheres(struct csv_table *table, struct import_places *places)
{
    static const enum axis axes[] = {AXIS_LATITUDE, AXIS_LONGITUDE};
    struct csv_column *found[2];
    bool covered[2];
    for (unsigned i = 0; i < 2; i++) {
        covered[i] = csv_find_role(table, ROLE_HEMISPHERE, axes[i]) != NULL;
        found[i] = covered[i] ? NULL : find_letters(table, i);
    }
    for (unsigned i = 0; i < 2; i++) {
        if (found[i] == NULL)
            continue;
        found[i]->axis = axes[i];
        const bool touches = touches_angle(table, found[i], axes[i]);
        if (found[1 - i] != NULL || covered[1 - i] ||
            (touches && found[i]->heading.text[0] == '\0'))
            found[i]->role = ROLE_HEMISPHERE;
        else if (touches && found[i]->negative > 0 && !names_regions(table, found[i]))
            found[i]->role = ROLE_UNSURE;
        if (found[i]->role == ROLE_HEMISPHERE && !touches && found[i]->negative > 0)
            places_report(&places->notes, table->line, "",
                          fault_hemisphere_column(found[i]->heading.text));
    }
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        if (is_unexplained(column) && has_letters(column) && column->negative > 0 &&
            !(covered[0] && covered[1]))
            places_report(&places->notes, table->line, "",
                          fault_hemisphere_ignored(column->heading.text));
    }
}
