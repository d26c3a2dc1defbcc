#include <stdlib.h>
#include <string.h>

#include "cluster/hunt/definition.h"
#include "node/import/csv_table.h"
#include "node/import/notation.h"
#include "node/import/plain.h"

/* In 1e-7 degrees, about 100 m: the same place, rounded differently. */
#define AGREEMENT 10000

/* The row being read. */
struct csv_row {
    const struct csv_table *table;
    const struct csv_rows *rows;
    struct position_context context; /* from its hemisphere columns */
    struct position position;
    const struct csv_column *source; /* of `position` */
};

static const char *cell_of(const struct csv_row *row, const struct csv_column *column)
{
    return csv_rows_cell(row->rows, (unsigned)(column - row->table->columns));
}

/* Returns the next column after `after`, or from the start if that is NULL; or NULL. */
static const struct csv_column *next_column(const struct csv_table *table,
                                            const struct csv_column *after, enum column_role role,
                                            enum axis axis)
{
    const struct csv_column *column = after != NULL ? after + 1 : table->columns;
    for (; column < csv_table_end(table); column++) {
        if (column->role == role && column->axis == axis)
            return column;
    }
    return NULL;
}

/* --- Hemispheres ------------------------------------------------------------------------------ */

/* Returns false if the cell is no hemisphere of its column's axis, or contradicts another. */
static bool read_hemisphere(struct csv_row *row, const struct csv_column *column)
{
    const char *cell = cell_of(row, column);
    char letters[2] = {0};
    if (column->role == ROLE_UNSURE) {
        row->context.column[column->axis == AXIS_LONGITUDE] = HEMISPHERE_UNSURE;
        return true;
    }
    if (!plain_is_blank(cell) && !csv_read_hemispheres(cell, column->axis, letters))
        return false;
    if (column->heading.letter_o != '\0')
        row->context.letter_o = column->heading.letter_o;
    for (unsigned i = 0; i < 2; i++) {
        char *slot = &row->context.column[i];
        const bool own = column->axis == (i == 0 ? AXIS_LATITUDE : AXIS_LONGITUDE) ||
                         (column->axis == AXIS_UNKNOWN && column->letters[i] > 0);
        if (letters[i] != '\0' && !own && column->axis != AXIS_UNKNOWN)
            return false;
        if (letters[i] != '\0' && *slot != '\0' && *slot != HEMISPHERE_MISSING &&
            *slot != letters[i])
            return false;
        if (letters[i] != '\0')
            *slot = letters[i];
        else if (own && *slot == '\0')
            *slot = HEMISPHERE_MISSING;
    }
    return true;
}

/* --- Sources ---------------------------------------------------------------------------------- */

static bool agree(const struct position *a, const struct position *b)
{
    const int64_t apart = llabs((int64_t)a->longitude - b->longitude);
    return llabs((int64_t)a->latitude - b->latitude) <= AGREEMENT &&
           (apart <= AGREEMENT || apart >= 2 * (int64_t)LONGITUDE_MAX - AGREEMENT);
}

/* The first column with anything in it gives the position. The others can only contradict it. */
static void offer(struct csv_row *row, const struct csv_column *column, struct position position)
{
    /* The centre of a link's view proves nothing. */
    const bool comparable = row->position.state == POSITION_FOUND &&
                            position.state == POSITION_FOUND && position.remark == NULL;
    if (row->position.state == POSITION_ABSENT || (comparable && row->position.remark != NULL)) {
        row->position = position;
        row->source = column;
    } else if (comparable && !agree(&row->position, &position)) {
        row->position = position_invalid(
            fault_several_positions__columns(row->source->heading.text, column->heading.text));
    }
}

/* Joins degrees with their minutes and seconds, which follow them. */
static const char *join_parts(const struct csv_row *row, const struct csv_column *degrees,
                              char text[PLACE_FIELD_BYTES])
{
    const char *parts[3] = {cell_of(row, degrees), "", ""};
    const struct csv_column *end = next_column(row->table, degrees, ROLE_ANGLE, degrees->axis);
    const struct csv_column *part = degrees;
    while ((part = next_column(row->table, part, ROLE_PART, degrees->axis)) != NULL &&
           (end == NULL || part < end))
        parts[part->heading.part] = cell_of(row, part);
    if (parts[1][0] == '\0' && parts[2][0] == '\0')
        return parts[0];
    (void)snprintf(text, PLACE_FIELD_BYTES, "%s:%s%s%s", parts[0][0] != '\0' ? parts[0] : "?",
                   parts[1][0] != '\0' ? parts[1] : "0", parts[2][0] != '\0' ? ":" : "", parts[2]);
    return text;
}

static void offer_angles(struct csv_row *row, const struct csv_column *latitude,
                         const struct csv_column *longitude, const struct csv_column *named)
{
    char texts[2][PLACE_FIELD_BYTES];
    struct position_context context = row->context;
    context.heading[0] = latitude->heading.letters[0];
    context.heading[1] = longitude->heading.letters[1];
    if (context.letter_o == '\0')
        context.letter_o = longitude->heading.letter_o;
    offer(row, named,
          position_read_angles(join_parts(row, latitude, texts[0]),
                               join_parts(row, longitude, texts[1]), &context));
}

/* Pairs the columns in order. If one axis has more, they share the other's last column. */
static void offer_pairs(struct csv_row *row)
{
    const struct csv_column *latitude = next_column(row->table, NULL, ROLE_ANGLE, AXIS_LATITUDE);
    const struct csv_column *longitude = next_column(row->table, NULL, ROLE_ANGLE, AXIS_LONGITUDE);
    const struct csv_column *named = latitude;
    while (named != NULL) {
        offer_angles(row, latitude, longitude, named);
        const struct csv_column *north =
            next_column(row->table, latitude, ROLE_ANGLE, AXIS_LATITUDE);
        const struct csv_column *east =
            next_column(row->table, longitude, ROLE_ANGLE, AXIS_LONGITUDE);
        named = north != NULL ? north : east;
        latitude = north != NULL ? north : latitude;
        longitude = east != NULL ? east : longitude;
    }
}

static struct position read_cell(const struct csv_row *row, const struct csv_column *column)
{
    const struct heading *heading = &column->heading;
    struct position_context context = row->context;
    memcpy(context.heading, heading->letters, sizeof context.heading);
    if (context.letter_o == '\0')
        context.letter_o = heading->letter_o;
    context.first = heading->axis;
    context.order_needed = heading->order_needed;
    return notation_read(cell_of(row, column), &context);
}

/* A spare column may hold names as well as positions. */
static void offer_spare(struct csv_row *row, const struct csv_column *column,
                        struct place_fields *fields)
{
    const struct position position = read_cell(row, column);
    if (!position.recognised) {
        const unsigned at = (unsigned)(column - row->table->columns);
        struct heading heading = column->heading;
        proposal_settle(&heading, &column->cells);
        fields_put(fields, &heading,
                   (struct field_cell){cell_of(row, column), row->rows->kinds[at],
                                       row->rows->displays[at], at + 1});
    } else if (row->position.state == POSITION_ABSENT) {
        offer(row, column, position);
    } else {
        ignored_add_name(fields->ignored, column->heading.text);
        if (position.state == POSITION_FOUND && position.remark == NULL &&
            row->position.state == POSITION_FOUND && !agree(&row->position, &position))
            row->position.remark = fault_position_ignored;
    }
}

static struct position read_row(const struct csv_table *table, const struct csv_rows *rows,
                                struct place_fields *fields)
{
    const struct csv_column *end = csv_table_end(table);
    struct csv_row row = {.table = table, .rows = rows};
    char shown[QUOTED_BYTES];
    for (const struct csv_column *column = table->columns; column < end; column++) {
        const enum cell_kind kind = rows->kinds[column - table->columns];
        if (column->role != ROLE_TEXT && column->role != ROLE_SPARE && !cell_is_readable(kind))
            return position_invalid(places_cell_fault(kind, &column->heading));
        if ((column->role == ROLE_HEMISPHERE || column->role == ROLE_UNSURE) &&
            !read_hemisphere(&row, column))
            return position_invalid(fault_unclear_hemisphere__column(
                quoted(shown, cell_of(&row, column)), column->heading.text));
    }
    offer_pairs(&row);
    for (const struct csv_column *column = table->columns; column < end; column++) {
        if (column->role == ROLE_POSITION)
            offer(&row, column, read_cell(&row, column));
    }
    const struct csv_column *spare = next_column(table, NULL, ROLE_SPARE, AXIS_UNKNOWN);
    if (spare != NULL)
        offer_spare(&row, spare, fields);
    /* Beside a latitude and a longitude, a CRS describes other columns. */
    if (row.position.state == POSITION_ABSENT || row.position.state == POSITION_SHAPE ||
        (row.source->role == ROLE_ANGLE && row.source->heading.certainty != HEADING_AXIS))
        return row.position;
    for (const struct csv_column *column = table->columns; column < end; column++) {
        const char *cell = cell_of(&row, column);
        if (column->role == ROLE_CRS && !plain_is_blank(cell) && !heading_names_wgs84(cell))
            return position_invalid(fault_projected__crs(quoted(shown, cell)));
    }
    return row.position;
}

void csv_read_position(const struct csv_table *table, const struct csv_rows *rows,
                       struct place_fields *fields)
{
    fields->position = read_row(table, rows, fields);
}
