/* Fuzz target for imports of any format. The output must be a valid hunt file that has every place
 * that was read. */
#include "node/hunts/hunt_file.h"
#include "node/import/hunt_yaml.h"
#include "node/import/import.h"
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

static void check_hunt(const struct import_places *places)
{
    struct name name;
    struct hunt_faults faults = {0};
    struct definition *definition = NULL;
    struct hunt_file file = {.format = HUNT_FILE_YAML};
    CHECK(name_set(&name, "h", 1) == STATUS_OK);
    char *yaml = hunt_yaml_write(places, &name, "", &file.size);
    CHECK(yaml != NULL);
    file.text = yaml;
    CHECK(hunt_file_read(&definition, &file, &faults) == STATUS_OK);
    CHECK(definition->treasure_count == places->count);
    for (uint32_t i = 0; i < places->count; i++) {
        CHECK(definition->treasures[i].x == places->list[i].longitude);
        CHECK(definition->treasures[i].y == places->list[i].latitude);
        CHECK(name_equal(&definition->treasures[i].id, &places->list[i].id));
    }
    definition_free(definition);
    free(yaml);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct fuzz_input input = {data, size};
    struct import_places places = {.radius = 30, .points = 10};
    uint8_t *bytes = fuzz_bytes(&input, SIZE_MAX, &size);
    CHECK(import_read(&places, (const char *)bytes, size) == STATUS_OK);
    free(bytes);
    check_faults(&places.faults);
    check_faults(&places.notes);
    check_text(places.left_out);
    if (places.count > 0 && places.count <= TREASURES_MAX)
        check_hunt(&places);
    places_fini(&places);
    return 0;
}
