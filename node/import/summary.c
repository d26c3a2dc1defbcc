#include "node/import/summary.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/hunts/hunt_extent.h"

static void write_distance(FILE *text, uint64_t metres, const char *where)
{
    if (metres < 100)
        (void)fprintf(text, ", %" PRIu64 " m %s", metres, where);
    else
        (void)fprintf(text, ", %.1f km %s", (double)metres / 1000, where);
}

static void write_extent(FILE *text, const struct definition *definition)
{
    const struct hunt_extent extent = hunt_extent_measure(definition);
    if (extent.placed == 0)
        return;
    if (extent.placed > 1) {
        write_distance(text, extent.height_m, "north to south");
        write_distance(text, extent.width_m, "west to east");
    }
    (void)fprintf(text, ", %s %.4f %c %.4f %c", extent.placed > 1 ? "around" : "at",
                  (double)abs(extent.latitude) / 1e7, extent.latitude < 0 ? 'S' : 'N',
                  (double)abs(extent.longitude) / 1e7, extent.longitude < 0 ? 'W' : 'E');
}

/* Closes a memory stream, and returns its buffer. */
static char *finish(FILE *text, char **line)
{
    const bool failed = ferror(text) != 0;
    if (fclose(text) == 0 && !failed)
        return *line;
    free(*line);
    return NULL;
}

char *summary_of_places(const struct import_places *places, const struct definition *definition)
{
    char *line = NULL;
    size_t size;
    unsigned codes = 0, answers = 0;
    FILE *text = open_memstream(&line, &size);
    if (text == NULL)
        return NULL;
    (void)fprintf(text, "%u place%s (%s)", (unsigned)places->count, places->count == 1 ? "" : "s",
                  places->form);
    for (uint32_t i = 0; i < places->count; i++) {
        codes += code_given(&places->list[i].code);
        answers += places->list[i].answer_count > 0;
    }
    if (codes > 0)
        (void)fprintf(text, ", %u need%s a code", codes, codes == 1 ? "s" : "");
    if (answers > 0)
        (void)fprintf(text, ", %u need%s an answer", answers, answers == 1 ? "s" : "");
    write_extent(text, definition);
    return finish(text, &line);
}

char *summary_of_ignored(const struct import_places *places)
{
    char *line = NULL;
    size_t size;
    FILE *text = ignored_any(&places->ignored) ? open_memstream(&line, &size) : NULL;
    if (text == NULL)
        return NULL;
    (void)fputs("ignored: ", text);
    ignored_write(&places->ignored, text);
    return finish(text, &line);
}
