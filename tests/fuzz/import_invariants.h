/* tests/fuzz/import_invariants.h -- The invariants of an import, for its fuzz targets. The output
 * must be a valid hunt file that has every place that was read. */
#ifndef CAIRN_TESTS_FUZZ_IMPORT_INVARIANTS_H
#define CAIRN_TESTS_FUZZ_IMPORT_INVARIANTS_H

#include "node/import/import_json.h"
#include "node/import/summary.h"
#include "tests/fuzz/fuzz.h"

static inline void check_text(const char *text)
{
    CHECK(utf8_prefix(text, strlen(text)) == strlen(text));
}

static inline void check_faults(const struct hunt_faults *faults)
{
    for (uint32_t i = 0; i < faults->listed; i++) {
        check_text(faults->list[i].field);
        check_text(faults->list[i].detail);
        CHECK(faults->list[i].detail[0] != '\0');
    }
}

static inline void check_summary(char *line)
{
    if (line != NULL)
        check_text(line);
    free(line);
}

static inline void check_json(const struct import_places *places,
                              const struct definition *definition)
{
    json_t *result = import_json(places, definition);
    CHECK(result != NULL);
    CHECK(!places_are_unclear(places) || json_array_size(places->questions) == 0);
    json_decref(result);
}

static inline void check_hunt(struct import_places *places)
{
    struct import_hunt hunt;
    CHECK(import_write(&hunt, places, &(struct name){"h"}, "") == STATUS_OK);
    const struct definition *definition = hunt.definition;
    CHECK(definition->treasure_count == places->count);
    for (uint32_t i = 0; i < places->count; i++) {
        CHECK(definition->treasures[i].x == places->list[i].longitude);
        CHECK(definition->treasures[i].y == places->list[i].latitude);
        CHECK(places->list[i].placeless || places->list[i].latitude != 0 ||
              places->list[i].longitude != 0);
        CHECK(definition->treasures[i].answer_count == places->list[i].answer_count);
        CHECK(definition->treasures[i].choice_count == places->list[i].choice_count);
        CHECK(definition->treasures[i].tolerance == places->list[i].tolerance);
        CHECK(definition->treasures[i].tries == places->list[i].tries);
        CHECK(definition->treasures[i].photo == places->list[i].photo);
        CHECK(name_equal(&definition->treasures[i].id, &places->list[i].id));
        CHECK(json_is_true(
            json_object_get(json_array_get(places->rows, places->list[i].row), "imported")));
    }
    check_summary(summary_of_places(places, definition));
    check_json(places, definition);
    import_hunt_fini(&hunt);
}

/* The parameters of each option are valid. */
static inline void check_options(const struct import_places *places)
{
    CHECK(places->count == 0 && json_array_size(places->ask.options) >= 2);
    for (size_t i = 0; i < json_array_size(places->ask.options); i++) {
        const json_t *sent = json_object_get(json_array_get(places->ask.options, i), "parameters");
        CHECK(json_object_size(sent) > 0);
        CHECK(plan_check_columns(json_string_value(json_object_get(sent, "columns"))) == NULL);
        CHECK(plan_check_key(json_string_value(json_object_get(sent, "key"))) == NULL);
    }
}

typedef enum status import_reader(struct import_places *places, const char *bytes, size_t size);

static inline void check_import_with(import_reader *read, struct plan_request request,
                                     const char *bytes, size_t size)
{
    struct import_places places = {
        .radius = IMPORT_RADIUS, .points = IMPORT_POINTS, .request = request};
    CHECK(read(&places, bytes, size) == STATUS_OK);
    CHECK(places.count > 0 || places.faults.count > 0);
    if (places.count > 0 && places.count <= TREASURES_MAX)
        check_hunt(&places);
    if (places_are_unclear(&places))
        check_options(&places);
    check_faults(&places.faults);
    check_faults(&places.notes);
    check_summary(summary_of_ignored(&places));
    check_json(&places, NULL);
    places_fini(&places);
}

static inline void check_import(import_reader *read, const char *bytes, size_t size)
{
    check_import_with(read, (struct plan_request){0}, bytes, size);
}

#endif
