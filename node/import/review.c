#include "node/import/review.h"

#include <stdlib.h>
#include <string.h>

#include "node/hunts/hunt_extent.h"

/* In 1e-7 degrees: a spreadsheet shows a sum with two decimals or more, and a mean with as many as
 * the places have. */
#define SUM_TOLERANCE  100000
#define MEAN_TOLERANCE 1000
#define DEGREE         10000000

/* A degree of latitude. */
#define DEGREE_M 111200

/* --- Totals ----------------------------------------------------------------------------------- */

struct column_sums {
    int64_t latitude, longitude, count;
};

static void add_position(struct column_sums *sums, const struct import_place *place, int sign)
{
    sums->latitude += (int64_t)sign * place->latitude;
    sums->longitude += (int64_t)sign * place->longitude;
    sums->count += sign;
}

static bool is_near(const struct import_place *place, int64_t latitude, int64_t longitude,
                    int64_t tolerance)
{
    return llabs(place->latitude - latitude) <= tolerance &&
           llabs(place->longitude - longitude) <= tolerance;
}

/* Within a degree of 0, 0, a sum cannot be told from a neighbour. */
static bool is_sum(const struct import_place *place, const struct column_sums *sums)
{
    return sums->count >= 2 && !is_near(place, 0, 0, DEGREE) &&
           is_near(place, sums->latitude, sums->longitude, SUM_TOLERANCE);
}

static bool is_mean(const struct import_place *place, const struct column_sums *sums)
{
    return sums->count >= 2 && is_near(place, sums->latitude / sums->count,
                                       sums->longitude / sums->count, MEAN_TOLERANCE);
}

/* A label alone proves nothing, because Total is also a petrol station. `all` sums the places
 * without a label, and `section` those since the last total. */
static bool is_total(const struct import_place *place, struct column_sums all,
                     const struct column_sums *section)
{
    if (place->label == AGGREGATE_SUM)
        return is_sum(place, &all) || is_sum(place, section);
    if (place->label == AGGREGATE_MEAN)
        return is_mean(place, &all) || is_mean(place, section);
    add_position(&all, place, -1);
    return (place->latitude % DEGREE != 0 || place->longitude % DEGREE != 0) && is_sum(place, &all);
}

/* Detects counts and sums under a table of questions, in a row that says nothing else. */
static bool is_sum_of_points(const struct import_places *places, const struct import_place *place,
                             uint64_t points)
{
    return place->placeless && places->count > 2 && place->name[0] == '\0' &&
           place->question[0] == '\0' && place->hint[0] == '\0' && place->points > 0 &&
           place->points != places->points && 2 * (uint64_t)place->points == points;
}

static void remove_totals(struct import_places *places)
{
    struct column_sums all = {0}, section = {0};
    uint64_t points = 0;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < places->count; i++) {
        points += places->list[i].points;
        if (!places->list[i].placeless && places->list[i].label == AGGREGATE_NONE)
            add_position(&all, &places->list[i], 1);
    }
    for (uint32_t i = 0; i < places->count; i++) {
        const struct import_place *place = &places->list[i];
        const bool labelled = place->label != AGGREGATE_NONE;
        const bool outer = i == 0 || i + 1 == places->count;
        if (i + 1 == places->count && is_sum_of_points(places, place, points)) {
            places_report(&places->faults, place->line, place->name, fault_row_of_totals());
            continue;
        }
        if (!place->placeless && (labelled || outer) && is_total(place, all, &section)) {
            places_report(&places->faults, place->line, place->name,
                          labelled ? fault_row_of_totals() : fault_row_of_totals__sum());
            section = (struct column_sums){0};
            continue;
        }
        if (!place->placeless)
            add_position(&section, place, 1);
        places->list[kept++] = *place;
    }
    places->count = kept;
}

/* --- Codes ------------------------------------------------------------------------------------ */

static void remove_repeated_codes(struct import_places *places)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < places->count; i++) {
        const struct import_place *place = &places->list[i];
        uint32_t first = code_given(&place->code) ? 0 : kept;
        while (first < kept && strcmp(places->list[first].code.text, place->code.text) != 0)
            first++;
        if (first == kept)
            places->list[kept++] = *place;
        else
            places_report(
                &places->faults, place->line, place->name,
                fault_repeated_code(places->list[first].line, place->line, place->code.text));
    }
    places->count = kept;
}

/* --- Precision -------------------------------------------------------------------------------- */

/* Returns how far rounding may have moved the place, in metres, or 0 if that is within its radius.
 * Whole degrees have a warning of their own. */
static uint32_t rounding_error_m(const struct import_place *place)
{
    uint32_t error_m = DEGREE_M / 2;
    for (unsigned i = 0; i < place->decimals && error_m > 0; i++)
        error_m /= 10;
    return !place->placeless && place->decimals > 0 && error_m > place->radius ? error_m : 0;
}

/* A spreadsheet saves CSV with only the decimals that it shows. One warning covers all places, so
 * that it does not bury the others. */
static void note_rounding(struct import_places *places)
{
    const struct import_place *first = NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; i < places->count; i++) {
        if (rounding_error_m(&places->list[i]) > 0 && count++ == 0)
            first = &places->list[i];
    }
    if (first != NULL)
        places_report(&places->notes, first->line, first->name,
                      fault_coarse_position(rounding_error_m(first), count));
}

static bool needs_only_position(const struct import_place *place)
{
    return !place->placeless && !code_given(&place->code) && place->answer_count == 0 &&
           !place->photo;
}

/* Several questions may share a place, but one visit would find two plain places. */
static void note_same_positions(struct import_places *places)
{
    for (uint32_t i = 0; i < places->count; i++) {
        const struct import_place *place = &places->list[i], *first = places->list;
        if (!needs_only_position(place) || place->decimals == 0 || rounding_error_m(place) > 0)
            continue;
        while (!needs_only_position(first) || !is_near(first, place->latitude, place->longitude, 0))
            first++;
        if (first < place)
            places_report(&places->notes, place->line, place->name,
                          fault_same_position(first->line));
    }
}

void review_places(struct import_places *places)
{
    if (places->ignored.table)
        remove_totals(places);
    remove_repeated_codes(places);
    note_rounding(places);
    note_same_positions(places);
}

/* --- Warnings --------------------------------------------------------------------------------- */

static void note_codes(struct import_places *places)
{
    for (uint32_t i = 0; i < places->count; i++) {
        if (!code_given(&places->list[i].code) || places->list[i].placeless)
            continue;
        hunt_fault(&places->notes, 0, "",
                   fault_code_required(places->ignored.table ? "column" : "property"));
        return;
    }
}

void review_hunt(struct import_places *places, const struct definition *definition)
{
    bool swapped[TREASURES_MAX];
    uint32_t far_km[TREASURES_MAX];
    hunt_find_swapped(definition, swapped);
    hunt_extent_find_far(definition, far_km);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct import_place *place = &places->list[i];
        const char *name = place->name[0] != '\0' ? place->name : place->id.text;
        if (swapped[i])
            places_report(&places->notes, place->line, name, fault_swapped());
        else if (far_km[i] > 0)
            places_report(&places->notes, place->line, name,
                          place->label == AGGREGATE_SUM ? fault_outlier__totals(far_km[i])
                                                        : fault_outlier(far_km[i]));
    }
    if (places->too_large > places->count)
        hunt_fault(&places->notes, 0, "", fault_doubtful_degrees());
    note_codes(places);
}
