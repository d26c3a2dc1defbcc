/* Fuzz target for imports of any format. The output must be a valid hunt file that has every place
 * that was read. */
#include "node/import/import.h"
#include "node/import/summary.h"
#include "tests/fuzz/fuzz.h"

static void check_text(const char *text)
{
    CHECK(utf8_prefix(text, strlen(text)) == strlen(text));
}

static void check_faults(const struct hunt_faults *faults)
{
    for (uint32_t i = 0; i < faults->listed; i++) {
        check_text(faults->list[i].field);
        check_text(faults->list[i].detail);
        CHECK(faults->list[i].detail[0] != '\0');
    }
}

static void check_summary(char *line)
{
    if (line != NULL)
        check_text(line);
    free(line);
}

static void check_hunt(struct import_places *places)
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
        CHECK(name_equal(&definition->treasures[i].id, &places->list[i].id));
    }
    check_summary(summary_of_places(places, definition));
    import_hunt_fini(&hunt);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fuzz_input input = {data, size};
    struct import_places places = {.radius = 30, .points = 10};
    uint8_t *bytes = fuzz_bytes(&input, SIZE_MAX, &size);
    CHECK(import_read(&places, (const char *)bytes, size) == STATUS_OK);
    free(bytes);
    CHECK(places.count > 0 || places.faults.count > 0);
    if (places.count > 0 && places.count <= TREASURES_MAX)
        check_hunt(&places);
    check_faults(&places.faults);
    check_faults(&places.notes);
    check_summary(summary_of_ignored(&places));
    places_fini(&places);
    return 0;
}
