/* The choice of position columns. In order of preference:
 *
 *   1. latitude and longitude, and columns of whole positions; these must agree in each row
 *   2. X and Y, or North and East, if their numbers can only be degrees
 *   3. the one column that has the most map links or positions, whatever its heading
 *   4. none, if the table has codes, answers or photo tasks, and nothing that resembles a
 * coordinate */
#include <string.h>

#include "node/import/csv_table.h"
#include "node/import/labels.h"

/* Numbers under a vague heading are degrees only with this many decimals. */
#define DECIMALS_PLAUSIBLE 3
#define DECIMALS_CERTAIN   4

/* In 1e-7 degrees. Places that are further apart suggest a site plan in metres. */
#define SPREAD_MAX 100000000
#define NEAR_ZERO  40000000

static bool has_angles(struct csv_table *table)
{
    return csv_find_role(table, ROLE_ANGLE, AXIS_LATITUDE) != NULL &&
           csv_find_role(table, ROLE_ANGLE, AXIS_LONGITUDE) != NULL;
}

static bool has_source(struct csv_table *table)
{
    return has_angles(table) || csv_find_role(table, ROLE_POSITION, AXIS_UNKNOWN) != NULL;
}

static void release(struct csv_table *table, enum column_role role)
{
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        if (column->role == role)
            column->role = ROLE_TEXT;
    }
}

/* --- Positions -------------------------------------------------------------------------------- */

static bool is_free_angle(const struct csv_column *column, enum axis axis)
{
    return column->role == ROLE_TEXT && heading_is_angle(&column->heading) &&
           column->heading.axis == axis && !column->heading.not_degrees &&
           column->heading.part == 0;
}

static void assign_angle(struct csv_column *column)
{
    column->role = ROLE_ANGLE;
    column->axis = column->heading.axis;
}

/* A column of links never competes: a link's view is seldom centred on the place. */
static void choose_positions(struct csv_table *table)
{
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        const struct heading *heading = &column->heading;
        if (column->role != ROLE_TEXT || heading->field != PLACE_FIELD_POSITION ||
            heading->not_degrees)
            continue;
        if (heading->certainty == HEADING_SURE
                ? column->recognised > column->links
                : csv_is_most(column, column->found) && column->decimals >= DECIMALS_PLAUSIBLE)
            column->role = ROLE_POSITION;
    }
}

/* Returns the column that is most likely to give positions, of those that have some; or NULL. */
static struct csv_column *find_fallback(struct csv_table *table)
{
    struct csv_column *best = NULL;
    unsigned best_score = 0;
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        const enum place_field field = column->heading.field;
        const bool named = field == PLACE_FIELD_POSITION || field == PLACE_FIELD_LINK;
        const bool evident = csv_is_most(column, column->links) ||
                             (csv_is_most(column, column->recognised) && column->found > 0 &&
                              column->decimals >= DECIMALS_PLAUSIBLE);
        const unsigned score = column->recognised + (named ? CSV_SURVEY_ROWS_MAX : 0);
        if (column->role == ROLE_TEXT && !column->heading.not_degrees && score > best_score &&
            (named ? column->recognised > 0 : field == PLACE_FIELD_NONE && evident)) {
            best = column;
            best_score = score;
        }
    }
    return best;
}

/* Breite and Länge are a width and a length if they are coarse and another column does better. */
static void choose_angles(struct csv_table *table, enum axis axis, bool has_fallback)
{
    bool better = csv_find_role(table, ROLE_POSITION, AXIS_UNKNOWN) != NULL;
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        const enum heading_certainty certainty = column->heading.certainty;
        if (is_free_angle(column, axis) && column->filled > 0 &&
            (certainty == HEADING_SURE ||
             (certainty == HEADING_WEAK && column->decimals >= DECIMALS_CERTAIN))) {
            assign_angle(column);
            better = true;
        }
    }
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        if (!better && is_free_angle(column, axis) && column->filled > 0 &&
            column->heading.certainty == HEADING_WEAK &&
            (!has_fallback || column->decimals >= DECIMALS_PLAUSIBLE))
            assign_angle(column);
    }
}

/* An empty column completes the pair, so that each row reports what it lacks. */
static void choose_empty_angle(struct csv_table *table)
{
    const struct csv_column *lone = csv_find_role(table, ROLE_ANGLE, AXIS_UNKNOWN);
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        if (lone != NULL && !has_source(table) && column->filled == 0 &&
            is_free_angle(column, lone->axis == AXIS_LATITUDE ? AXIS_LONGITUDE : AXIS_LATITUDE))
            assign_angle(column);
    }
}

/* Picks the most precise of the columns such as X and North, unless the axis has an angle. */
static struct csv_column *choose_axis(struct csv_table *table, enum axis axis)
{
    struct csv_column *best = csv_find_role(table, ROLE_ANGLE, axis);
    if (best != NULL)
        return best;
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        if (is_free_angle(column, axis) && column->heading.certainty == HEADING_AXIS &&
            column->filled > 0 && (best == NULL || column->decimals > best->decimals))
            best = column;
    }
    if (best != NULL)
        assign_angle(best);
    return best;
}

static bool is_spread(const struct csv_column *column)
{
    return (int64_t)column->high - column->low > SPREAD_MAX;
}

/* The sea around 0, 0 is where the numbers of a plan end up. */
static bool is_near_zero(const struct csv_column *column)
{
    return column->low > -NEAR_ZERO && column->high < NEAR_ZERO;
}

static bool are_degrees(const struct csv_column *x, const struct csv_column *y)
{
    const unsigned decimals = x->decimals > y->decimals ? x->decimals : y->decimals;
    if (x->angles == 0 || y->angles == 0 || decimals < DECIMALS_PLAUSIBLE ||
        (is_near_zero(x) && is_near_zero(y)))
        return false;
    return !(is_spread(x) || is_spread(y)) ||
           (decimals >= DECIMALS_CERTAIN && x->too_large + y->too_large == 0);
}

static void choose_axes(struct csv_table *table)
{
    struct csv_column *pair[] = {choose_axis(table, AXIS_LONGITUDE),
                                 choose_axis(table, AXIS_LATITUDE)};
    if (pair[0] == NULL || pair[1] == NULL || !are_degrees(pair[0], pair[1]))
        release(table, ROLE_ANGLE);
}

static void choose_sources(struct csv_table *table)
{
    choose_positions(table);
    struct csv_column *fallback = find_fallback(table);
    const bool other = fallback != NULL && csv_is_most(fallback, fallback->valid);
    choose_angles(table, AXIS_LATITUDE, other);
    choose_angles(table, AXIS_LONGITUDE, other);
    choose_empty_angle(table);
    if (!has_source(table))
        choose_axes(table);
    if (!has_angles(table))
        release(table, ROLE_ANGLE);
    if (fallback != NULL && !has_source(table))
        fallback->role = ROLE_POSITION;
    else if (fallback != NULL && fallback->heading.field != PLACE_FIELD_NONE)
        fallback->role = ROLE_SPARE;
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        if (column->role == ROLE_TEXT && heading_is_angle(&column->heading) &&
            column->heading.part > 0 && has_angles(table)) {
            column->role = ROLE_PART;
            column->axis = column->heading.axis;
        }
        if (column->heading.field == PLACE_FIELD_CRS)
            column->role = ROLE_CRS;
    }
}

/* --- Tables without positions ----------------------------------------------------------------- */

typedef struct hunt_fault column_fault_fn(const char *heading);

/* Returns why an unused column rules out a table of codes, or NULL. */
static column_fault_fn *find_obstacle(const struct csv_column *column)
{
    const struct heading *heading = &column->heading;
    const bool angle = heading_is_angle(heading);
    const bool sure = heading->field == PLACE_FIELD_POSITION && heading->certainty == HEADING_SURE;
    if (column->filled == 0 || column->role != ROLE_TEXT ||
        (angle && heading->certainty == HEADING_AXIS && column->angles + column->too_large == 0))
        return NULL;
    if (heading->partial && column->decimals > 0)
        return fault_unclear_heading;
    if ((angle || sure) && heading->not_degrees)
        return fault_projected__heading;
    if (angle && heading->certainty == HEADING_AXIS && column->too_large > 0)
        return fault_projected__column;
    if (angle && heading->cartesian)
        return fault_unclear_heading__xy;
    if (angle && (heading->certainty != HEADING_AXIS || column->decimals > 0))
        return heading->axis == AXIS_LATITUDE ? fault_columns_missing__longitude
                                              : fault_columns_missing__latitude;
    if (sure)
        return fault_address__column;
    if ((heading->field == PLACE_FIELD_NONE || heading->field == PLACE_FIELD_POSITION) &&
        column->decimals >= DECIMALS_CERTAIN)
        return fault_columns_missing__unknown;
    return NULL;
}

/* Of several obstacles, the one with the highest value explains the most. */
static unsigned relevance(const struct heading *heading)
{
    if (heading->partial)
        return 3;
    return heading->field == PLACE_FIELD_NONE ? 0 : heading->not_degrees ? 2 : 1;
}

static struct csv_column *find_code(struct csv_table *table)
{
    struct csv_column *code = NULL;
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        if (column->heading.field == PLACE_FIELD_CODE &&
            (code == NULL || column->heading.rank < code->heading.rank))
            code = column;
    }
    return code;
}

static bool has_answers(struct csv_table *table)
{
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        if (column->heading.field == PLACE_FIELD_ANSWERS ||
            column->heading.field == PLACE_FIELD_MARK)
            return true;
    }
    return false;
}

static bool has_photos(struct csv_table *table)
{
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        if (proposal_marks_photos(&column->heading, &column->cells))
            return true;
    }
    return false;
}

static bool choose_codes(struct csv_table *table, struct import_places *places)
{
    struct csv_column *code = find_code(table), *obstacle = NULL;
    const bool findable = has_answers(table) || has_photos(table);
    bool rows = false;
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        const struct heading *heading = &column->heading;
        const bool size = heading->certainty == HEADING_WEAK && heading->unit_um > 0;
        rows |= column->filled > 0;
        if (find_obstacle(column) == NULL || (size && code != NULL))
            continue;
        if (obstacle == NULL || relevance(heading) > relevance(&obstacle->heading))
            obstacle = column;
    }
    if (obstacle != NULL)
        places_report(&places->faults, table->line, "",
                      find_obstacle(obstacle)(obstacle->heading.text));
    else if (code != NULL)
        code->heading.certainty = HEADING_SURE;
    else if (rows && !findable)
        places_report(&places->faults, table->line, "", fault_columns_missing());
    return obstacle == NULL && (code != NULL || findable || !rows);
}

/* --- Assumptions ------------------------------------------------------------------------------ */

static void note_assumptions(struct csv_table *table, struct import_places *places)
{
    const struct csv_column *latitude = csv_find_role(table, ROLE_ANGLE, AXIS_LATITUDE);
    const struct csv_column *longitude = csv_find_role(table, ROLE_ANGLE, AXIS_LONGITUDE);
    bool cartesian = false;
    for (struct csv_column *column = table->columns; column < csv_table_end(table); column++) {
        const bool used = column->role == ROLE_ANGLE || column->role == ROLE_POSITION;
        cartesian |= used && column->heading.cartesian;
        if (used && column->heading.field == PLACE_FIELD_NONE)
            places_report(&places->notes, table->line, "",
                          fault_position_column(column->heading.text));
    }
    if (cartesian)
        places_report(&places->notes, table->line, "", fault_x_and_y());
    if (latitude != NULL && longitude != NULL && latitude->heading.certainty == HEADING_WEAK &&
        longitude->heading.certainty == HEADING_WEAK && latitude->decimals < DECIMALS_PLAUSIBLE &&
        longitude->decimals < DECIMALS_PLAUSIBLE &&
        csv_find_role(table, ROLE_PART, AXIS_UNKNOWN) == NULL)
        places_report(
            &places->notes, table->line, "",
            fault_doubtful_degrees__columns(latitude->heading.text, longitude->heading.text));
}

/* Counts the neighbouring columns from `first` on that are headed A, B, C and so on, in any order.
 */
static unsigned count_lettered(const struct csv_column *first, const struct csv_column *end)
{
    unsigned complete = 0;
    uint32_t seen = 0;
    for (unsigned count = 1; first < end && first->heading.ordinal == 0; first++, count++) {
        const uint32_t letter = labels_read(first->heading.text).letters;
        if (letter == 0 || (letter & (letter - 1)) != 0 || (seen & letter) != 0)
            break;
        seen |= letter;
        complete = seen == (2u << count) - 2 ? count : complete;
    }
    return complete;
}

/* Beside answers, they are choices. */
static void choose_lettered(struct csv_table *table)
{
    for (struct csv_column *first = table->columns; first < csv_table_end(table); first++) {
        const unsigned count = count_lettered(first, csv_table_end(table));
        for (unsigned i = 0; count >= CHOICES_MIN && i < count; i++) {
            const uint32_t letter = labels_read(first[i].heading.text).letters;
            struct heading choice = {.field = PLACE_FIELD_CHOICE,
                                     .ordinal = (unsigned)__builtin_ctz(letter),
                                     .lettered = true};
            memcpy(choice.text, first[i].heading.text, sizeof choice.text);
            if (!first[i].heading.assigned)
                first[i].heading = choice;
        }
    }
}

bool csv_assign_roles(struct csv_table *table, struct import_places *places)
{
    if (has_answers(table))
        choose_lettered(table);
    csv_choose_named_hemispheres(table);
    choose_sources(table);
    if (!has_source(table)) {
        release(table, ROLE_HEMISPHERE);
        release(table, ROLE_CRS);
        return choose_codes(table, places);
    }
    csv_choose_unnamed_hemispheres(table, places);
    note_assumptions(table, places);
    return true;
}
