/* The plan of a table: the organiser's roles, the proposal for the other columns, and the
 * description that is shown. */
#include <string.h>

#include "node/import/csv_table.h"

/* --- Roles ------------------------------------------------------------------------------------ */

/* Keeps what the heading says about its unit, hemisphere and label, as far as that still applies.
 */
static void assign(struct csv_column *column, enum place_field role)
{
    struct heading *heading = &column->heading;
    const struct heading read = *heading;
    if (read.field != role) {
        /* As a solution, it names the right one of numbered answers. */
        *heading = (struct heading){.field = role,
                                    .role = ANSWERS_SOLUTION,
                                    .unit_um = read.unit_um,
                                    .ordinal = read.ordinal,
                                    .lettered = read.lettered};
        memcpy(heading->text, read.text, sizeof read.text);
        if (read.partial)
            memcpy(heading->letters, read.letters, sizeof read.letters);
    }
    heading->assigned = true;
    heading->certainty = HEADING_SURE;
    heading->rank = 0;
    heading->not_degrees = heading->cartesian = false;
    if (heading_is_angle(heading))
        heading->axis = role == PLACE_FIELD_LATITUDE ? AXIS_LATITUDE : AXIS_LONGITUDE;
    else if (role == PLACE_FIELD_POSITION)
        column->role = ROLE_POSITION;
    else /* Nothing in its cells may suggest a position. */
        *column = (struct csv_column){.heading = *heading,
                                      .cells = column->cells,
                                      .covered = column->covered,
                                      .filled = column->filled};
}

static void assign_requested(struct csv_table *table, const struct import_places *places)
{
    int roles[CSV_CELLS_MAX];
    plan_requested_roles(&places->request, places->table_count, roles);
    for (unsigned i = 0; i < table->count; i++) {
        if (roles[i] >= 0)
            assign(&table->columns[i], (enum place_field)roles[i]);
    }
}

/* Lists the columns that no row can use. */
static void note_ignored(const struct csv_table *table, struct ignored *ignored)
{
    for (const struct csv_column *column = table->columns; column < csv_table_end(table);
         column++) {
        const struct heading *heading = &column->heading;
        const bool usable =
            heading->field == PLACE_FIELD_POSITION
                ? heading->rank > 0
                : heading->field != PLACE_FIELD_NONE && heading->field < PLACE_TEXT_FIELDS;
        if (column->role == ROLE_TEXT && !usable &&
            (column->filled > 0 ||
             (heading->text[0] != '\0' && heading->field == PLACE_FIELD_NONE)))
            ignored_add_name(ignored, heading->text);
    }
}

static void propose(struct csv_table *table)
{
    struct proposal_column columns[CSV_CELLS_MAX];
    bool assigned[PLACE_FIELD_CRS + 1] = {false};
    unsigned count = 0;
    for (unsigned i = 0; i < table->count; i++)
        assigned[table->columns[i].heading.field] |= table->columns[i].heading.assigned;
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        struct heading *heading = &column->heading;
        if (column->role != ROLE_TEXT)
            continue;
        proposal_settle(heading, &column->cells);
        columns[count++] = (struct proposal_column){heading, column->cells};
    }
    proposal_sort(columns, count);
    for (unsigned i = 0; i < count; i++) {
        struct heading *heading = columns[i].heading;
        if (heading->field < PLACE_SINGLE_FIELDS && assigned[heading->field] && !heading->assigned)
            heading->field = PLACE_FIELD_NONE;
    }
}

static unsigned count_role(const struct csv_table *table, enum place_field role)
{
    unsigned count = 0;
    for (unsigned i = 0; i < table->count; i++)
        count += table->columns[i].heading.field == role;
    return count;
}

/* Marks without labels belong to the choices by their order, so each choice needs one. */
static bool check_marks(const struct csv_table *table, struct import_places *places)
{
    const unsigned choices = count_role(table, PLACE_FIELD_CHOICE);
    const unsigned marks = count_role(table, PLACE_FIELD_MARK);
    bool labelled = marks > 0;
    for (unsigned i = 0; i < table->count; i++) {
        const struct heading *heading = &table->columns[i].heading;
        labelled &=
            heading->field != PLACE_FIELD_MARK || (heading->ordinal > 0 && !heading->counted);
    }
    if (marks == choices || labelled)
        return true;
    places_report(&places->faults, table->line, "", fault_mark_count(marks, choices));
    return false;
}

bool csv_plan(struct csv_table *table, struct import_places *places)
{
    assign_requested(table, places);
    const bool usable = csv_assign_roles(table, places);
    if (usable)
        note_ignored(table, &places->ignored);
    propose(table);
    const unsigned marks = count_role(table, PLACE_FIELD_MARK);
    const unsigned choices = count_role(table, PLACE_FIELD_CHOICE);
    table->has_choices = choices > 0;
    table->key = plan_requested_key(&places->request, places->table_count);
    if (table->key == PLAN_UNDECIDED && marks > 0)
        table->key = PLAN_MARKS;
    table->stacked = table->key == PLAN_MARKS && marks == 1 && choices == 1;
    for (unsigned i = 0; table->stacked && i < table->count; i++) {
        struct heading *heading = &table->columns[i].heading;
        if (heading->field == PLACE_FIELD_CHOICE || heading->field == PLACE_FIELD_MARK)
            heading->ordinal = 1;
    }
    return usable && (table->key != PLAN_MARKS || check_marks(table, places));
}

/* --- The description -------------------------------------------------------------------------- */

enum place_field csv_role_of(const struct csv_column *column, bool read)
{
    const struct heading *heading = &column->heading;
    if (heading->assigned)
        return heading->field;
    if (column->gave_choice)
        return PLACE_FIELD_CHOICE;
    if (column->role == ROLE_TEXT)
        return read && heading->field <= PLACE_FIELD_ANSWERS && column->filled > 0 && !column->used
                   ? PLACE_FIELD_NONE
                   : heading->field;
    if (column->role == ROLE_SPARE && column->used)
        return PLACE_FIELD_NAME;
    if (column->axis == AXIS_UNKNOWN)
        return column->role == ROLE_CRS ? PLACE_FIELD_NONE : PLACE_FIELD_POSITION;
    return column->axis == AXIS_LATITUDE ? PLACE_FIELD_LATITUDE : PLACE_FIELD_LONGITUDE;
}

json_t *csv_describe(const struct csv_table *table, bool read)
{
    json_t *columns = json_array();
    for (unsigned i = 0; i < table->count; i++) {
        const struct csv_column *column = &table->columns[i];
        if (column->heading.text[0] != '\0' || column->filled > 0)
            columns = places_append(columns,
                                    json_pack("{s:s, s:s, s:s, s:s}", "letter", plan_letter(i).text,
                                              "heading", column->heading.text, "role",
                                              plan_role_name(csv_role_of(column, read)), "sample",
                                              table->samples[i]));
    }
    const enum plan_key key = table->key != PLAN_UNDECIDED ? table->key : PLAN_ANY;
    return json_pack("{s:I, s:s*, s:o}", "line", (json_int_t)table->line, "key",
                     table->has_choices ? plan_key_name(key) : NULL, "columns", columns);
}
