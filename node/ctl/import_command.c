/* The `hunts import` command: converts a file of places to a hunt file for review. The hunt goes to
 * stdout, and messages to stderr. */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/ctl/commands.h"
#include "node/ctl/input.h"
#include "node/ctl/print.h"
#include "node/hunts/hunt_file.h"
#include "node/hunts/hunt_file_notes.h"
#include "node/hunts/hunt_file_section.h"
#include "node/hunts/hunt_json.h"
#include "node/hunts/hunt_summary.h"
#include "node/import/hunt_yaml.h"
#include "node/import/import.h"
#include "node/import/slug.h"

/* Derives the hunt's id from the file's name: places.csv becomes `places`. */
static struct name name_hunt(const char *path)
{
    const char *slash = strrchr(path, '/');
    char *base = strdup(slash != NULL ? slash + 1 : path);
    struct name name = {"hunt"};
    char *point = base != NULL ? strrchr(base, '.') : NULL;
    if (point != NULL && point > base)
        *point = '\0';
    if (base == NULL || slug_write(&name, base) == 0)
        name = (struct name){"hunt"};
    free(base);
    return name;
}

/* --- Messages --------------------------------------------------------------------------------- */

/* Starts a message about the file. */
static void print_file(const char *file)
{
    print_clean(stderr, file);
    (void)fputs(": ", stderr);
}

static void print_distance(uint64_t metres, const char *where)
{
    if (metres < 100)
        (void)fprintf(stderr, ", %" PRIu64 " m %s", metres, where);
    else
        (void)fprintf(stderr, ", %.1f km %s", (double)metres / 1000, where);
}

static uint16_t count_placed(const struct definition *definition)
{
    uint16_t count = 0;
    for (uint16_t i = 0; i < definition->treasure_count; i++)
        count = (uint16_t)(count + !definition->treasures[i].placeless);
    return count;
}

static void print_size(const struct definition *definition)
{
    const uint16_t placed = count_placed(definition);
    if (placed == 0) {
        (void)fputc('\n', stderr);
        return;
    }
    const struct hunt_size size = hunt_size(definition);
    if (placed > 1) {
        print_distance(size.height_m, "north to south");
        print_distance(size.width_m, "west to east");
    }
    (void)fprintf(stderr, ", %s %.4f %c %.4f %c\n", placed > 1 ? "around" : "at",
                  (double)abs(size.latitude) / 1e7, size.latitude < 0 ? 'S' : 'N',
                  (double)abs(size.longitude) / 1e7, size.longitude < 0 ? 'W' : 'E');
}

static void print_faults(const struct hunt_faults *faults, const char *file)
{
    json_t *list = ctl_list_faults(faults);
    ctl_print_faults(list, file);
    json_decref(list);
    if (faults->count > faults->listed) {
        print_file(file);
        (void)fprintf(stderr, "and %u more\n", (unsigned)(faults->count - faults->listed));
    }
}

/* Swapped coordinates show only in comparison with all other places. */
static void note_swapped(struct import_places *places, const struct definition *definition)
{
    bool swapped[TREASURES_MAX];
    hunt_find_swapped(definition, swapped);
    for (uint16_t i = 0; i < definition->treasure_count; i++) {
        const struct import_place *place = &places->list[i];
        char field[QUOTED_BYTES + 2];
        char shown[QUOTED_BYTES];
        (void)snprintf(field, sizeof field, "\"%s\"",
                       quoted(shown, place->name[0] != '\0' ? place->name : place->id.text));
        if (swapped[i])
            hunt_fault(&places->notes, place->line, field, HUNT_NOTE_SWAPPED);
    }
}

static void print_id_hint(const struct definition *definition, const char *file)
{
    uint16_t first = 0;
    if (hunt_count_telling_ids(definition, &first) == 0)
        return;
    print_file(file);
    (void)fprintf(stderr,
                  "players see ids such as `%s`: if the places are secret, add --neutral-ids\n",
                  definition->treasures[first].id.text);
}

static void print_report(struct import_places *places, const struct definition *definition,
                         const char *file)
{
    print_file(file);
    (void)fprintf(stderr, "%u place%s (%s)", (unsigned)places->count, places->count == 1 ? "" : "s",
                  places->form);
    print_size(definition);
    if (places->left_out[0] != '\0') {
        print_file(file);
        (void)fputs("ignored: ", stderr);
        print_clean(stderr, places->left_out);
        (void)fputc('\n', stderr);
    }
    note_swapped(places, definition);
    print_faults(&places->faults, file);
    print_faults(&places->notes, file);
    print_id_hint(definition, file);
}

/* JSON has no comments that could say which place has which id. */
static void print_names(const struct import_places *places, const char *file)
{
    for (uint32_t i = 0; i < places->count; i++) {
        const struct import_place *place = &places->list[i];
        if (place->name[0] == '\0')
            continue;
        print_file(file);
        (void)fprintf(stderr, "%s is ", place->id.text);
        print_clean(stderr, place->name);
        (void)fputc('\n', stderr);
    }
}

/* --- Output ----------------------------------------------------------------------------------- */

static int fail(const struct ctl *ctl, const struct hunt_faults *faults, const char *file,
                const char *detail)
{
    struct ctl_answer answer = ctl_problem(detail);
    (void)json_object_set_new(answer.json, "errors", ctl_list_faults(faults));
    ctl_print_error(ctl, &answer, file);
    json_decref(answer.json);
    return 1;
}

static void show(const struct ctl *ctl, const struct definition *definition, const char *yaml)
{
    if (!ctl->json) {
        (void)fputs(yaml, stdout);
        return;
    }
    json_t *hunt = hunt_json(definition);
    print_json(hunt);
    json_decref(hunt);
}

/* Validates the generated file as `hunts put` would, so that an invalid one is never printed. */
static int write_hunt(const struct ctl *ctl, struct import_places *places, const struct name *hunt,
                      const char *file)
{
    char source[512];
    struct hunt_file written = {.format = HUNT_FILE_YAML};
    struct hunt_faults faults = {0};
    struct definition *definition = NULL;
    (void)snprintf(source, sizeof source,
                   "Imported from %.300s. Review it, then run: cairnctl hunts put --dry-run FILE",
                   file);
    char *yaml = hunt_yaml_write(places, hunt, source, &written.size);
    written.text = yaml;
    if (yaml == NULL || hunt_file_read(&definition, &written, &faults) != STATUS_OK) {
        (void)fail(ctl, &faults, "the hunt",
                   "the places do not form a valid hunt: are their texts too long?");
    } else {
        print_report(places, definition, file);
        if (ctl->json && places->neutral_ids)
            print_names(places, file);
        show(ctl, definition, yaml);
    }
    const int code = definition != NULL && places->faults.count == 0 ? 0 : 1;
    definition_free(definition);
    hunt_faults_fini(&faults);
    free(yaml);
    return code;
}

static int import(const struct ctl *ctl, struct import_places *places, const struct name *hunt,
                  const char *file)
{
    char detail[120];
    if (places->count == 0)
        return fail(ctl, &places->faults, file, "the file has no readable places");
    if (places->count <= TREASURES_MAX)
        return write_hunt(ctl, places, hunt, file);
    (void)snprintf(detail, sizeof detail, "the file has %u places; a hunt can have at most %d",
                   (unsigned)places->count, TREASURES_MAX);
    return fail(ctl, &places->faults, file, detail);
}

int ctl_import_hunt(struct ctl *ctl, const struct ctl_arguments *arguments)
{
    const char *path = arguments->words[0];
    const char *file = input_name(path);
    struct import_places places = {.radius = arguments->radius,
                                   .points = arguments->points,
                                   .neutral_ids = arguments->neutral_ids};
    struct name hunt = arguments->hunt != NULL ? *arguments->hunt : name_hunt(path);
    char *bytes;
    size_t size;
    int code = 1;
    if (!input_read(path, IMPORT_BYTES_MAX, &bytes, &size)) {
        char detail[512];
        (void)snprintf(detail, sizeof detail, "%.400s: %s", file, strerror(errno));
        return fail(ctl, &places.faults, file, detail);
    }
    if (import_read(&places, bytes, size) == STATUS_OK)
        code = import(ctl, &places, &hunt, file);
    else
        (void)fail(ctl, &places.faults, file, "out of memory");
    places_fini(&places);
    free(bytes);
    return code;
}
