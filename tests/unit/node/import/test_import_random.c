/* Random places, written in every format and spelling, must be read back. The writers share no code
 * with the importer. CAIRN_SEED is the first seed, CAIRN_SEEDS their number. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <iconv.h>
#include <inttypes.h>
#include <math.h>

#include "cluster/base/rng.h"
#include "tests/lib/environment.h"
#include "tests/lib/test.h"
#include "tests/unit/node/import/import_checks.h"

#define SEEDS      2000
#define PLACES_MAX 6

/* In 1e-7 degrees: the rounding of seconds, minutes and the longest plus codes. */
#define TOLERANCE 3

#define PICK(writer, list) ((list)[rng_below(&(writer)->rng, sizeof(list) / sizeof((list)[0]))])

static const char *const names[PLACES_MAX][2] = {
    {"Hauptbühne", "hauptbuehne"}, {"Café, Süd", "cafe-sued"}, {"Tor; 2", "tor-2"},
    {"Anna's Mill", "annas-mill"}, {"Señal | A", "senal-a"},   {"North Point", "north-point"}};

struct sample {
    double degrees[2]; /* latitude, longitude */
    unsigned points;
};

struct writer_state {
    struct rng rng;
    FILE *file;
    unsigned count;
    struct sample samples[PLACES_MAX];
    bool decimal_comma;
    char separator;
};

static bool coin(struct writer_state *writer)
{
    return rng_chance(&writer->rng, 1, 2);
}

/* The places are within a few kilometres, so all in the same hemispheres. */
static void choose_places(struct writer_state *writer)
{
    writer->count = (unsigned)rng_between(&writer->rng, 1, PLACES_MAX);
    for (unsigned axis = 0; axis < 2; axis++) {
        const uint64_t whole = rng_below(&writer->rng, axis == 0 ? 90 : 180);
        const double sign = coin(writer) ? -1 : 1;
        for (unsigned i = 0; i < writer->count; i++)
            writer->samples[i].degrees[axis] =
                sign * ((double)whole + (double)rng_between(&writer->rng, 4000000, 4300000) / 1e7);
    }
    for (unsigned i = 0; i < writer->count; i++)
        writer->samples[i].points = (unsigned)rng_between(&writer->rng, 1, 99999);
}

/* --- Cells ------------------------------------------------------------------------------------ */

struct cell {
    char text[256];
};

PRINTF_LIKE(1, 2) static struct cell cell_of(const char *format, ...)
{
    struct cell cell;
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(cell.text, sizeof cell.text, format, arguments);
    va_end(arguments);
    return cell;
}

static struct cell localised(const struct writer_state *writer, struct cell cell)
{
    for (char *at = cell.text; writer->decimal_comma && (at = strchr(at, '.')) != NULL;)
        *at = ',';
    return cell;
}

static const char *hemisphere(double degrees, unsigned axis, unsigned language)
{
    static const char *const words[][4] = {{"N", "S", "E", "W"},
                                           {"North", "South", "East", "West"},
                                           {"Nord", "Süd", "Ost", "West"},
                                           {"nord", "sud", "est", "ouest"},
                                           {"Norte", "Sur", "Este", "Oeste"}};
    return words[language % 5][2 * axis + (degrees < 0)];
}

static struct cell magnitude(const struct writer_state *writer, double degrees, unsigned form)
{
    const double size = fabs(degrees);
    const double minutes = (size - floor(size)) * 60;
    const double seconds = (minutes - floor(minutes)) * 60;
    const struct cell forms[] = {cell_of("%.7f", size),
                                 cell_of("%.7f°", size),
                                 cell_of("%03d° %.6f'", (int)size, minutes),
                                 cell_of("%d %.6f", (int)size, minutes),
                                 cell_of("%d°%02d'%.4f\"", (int)size, (int)minutes, seconds),
                                 cell_of("%d:%02d:%.4f", (int)size, (int)minutes, seconds)};
    return localised(writer, forms[form % 6]);
}

static struct cell spell_angle(const struct writer_state *writer, double degrees, unsigned axis,
                               unsigned style)
{
    const struct cell size = magnitude(writer, degrees, style);
    const char *word = hemisphere(degrees, axis, style / 18);
    if (style / 6 % 3 == 0)
        return cell_of("%s%s", degrees < 0 ? "-" : "", size.text);
    return style / 6 % 3 == 1 ? cell_of("%s %s", word, size.text)
                              : cell_of("%s %s", size.text, word);
}

static struct cell plus_code(const double degrees[2])
{
    static const char digits[] = "23456789CFGHJMPQRVWX";
    struct cell cell = {""};
    double rest[2] = {(degrees[0] + 90) / 400, (degrees[1] + 180) / 400};
    char *out = cell.text;
    for (unsigned i = 0; i < 15; i++) {
        if (i == 8)
            *out++ = '+';
        int digit[2] = {0, 0};
        for (unsigned axis = 0; axis < 2; axis++) {
            if (i < 10 && i % 2 != axis)
                continue;
            rest[axis] *= i < 10 ? 20 : axis == 0 ? 5 : 4;
            digit[axis] = (int)rest[axis];
            rest[axis] -= digit[axis];
        }
        *out++ = digits[digit[0] * (i < 10 ? 1 : 4) + digit[1]];
    }
    return cell;
}

static struct cell spell_notation(struct writer_state *writer, const double degrees[2])
{
    const double y = degrees[0], x = degrees[1];
    const struct cell forms[] = {
        cell_of("POINT (%.7f %.7f)", x, y),
        cell_of("SRID=4326;POINT Z(%.7f %.7f 12)", x, y),
        cell_of("MULTIPOINT ((%.7f %.7f))", x, y),
        cell_of("geo:%.7f,%.7f;u=5", y, x),
        cell_of("geo:0,0?q=%.7f,%.7f(Here)", y, x),
        cell_of("https://www.google.com/maps/place/A/@1.5,2.5,17z/data=!8m2!3d%.7f!4d%.7f", y, x),
        cell_of("https://www.google.co.jp/maps/@%.7f,%.7f,17z", y, x),
        cell_of("https://maps.google.com/?q=%.7f%%2C+%.7f", y, x),
        cell_of("https://www.openstreetmap.org/?mlat=%.7f&mlon=%.7f#map=9/1.5/2.5", y, x),
        cell_of("https://maps.apple.com/?q=A&ll=%.7f,%.7f", y, x),
        cell_of("https://www.bing.com/maps?cp=%.7f~%.7f", y, x),
        cell_of("https://yandex.com/maps/?pt=%.7f,%.7f", x, y),
        plus_code(degrees)};
    return PICK(writer, forms);
}

static struct cell spell_points(struct writer_state *writer, unsigned points)
{
    static const char *const marks[] = {"", ",", ".", " ", "'", "\xc2\xa0"};
    return points < 1000 ? cell_of("%u", points)
                         : cell_of("%u%s%03u", points / 1000, PICK(writer, marks), points % 1000);
}

/* --- Tables ----------------------------------------------------------------------------------- */

#define COLUMNS_MAX 7

/* Row 0 is the header. */
struct sheet {
    unsigned columns;
    struct cell cells[COLUMNS_MAX][PLACES_MAX + 1];
};

static struct cell *add_column(struct sheet *sheet, struct cell heading)
{
    sheet->cells[sheet->columns][0] = heading;
    return &sheet->cells[sheet->columns++][1];
}

enum signing { SIGN_IN_CELL, SIGN_IN_HEADING, SIGN_IN_COLUMN };

static void add_angles(struct writer_state *writer, struct sheet *sheet, unsigned style)
{
    static const char *const pairs[][2] = {
        {"lat", "lng"},          {"Latitude", "Longitude"},       {"Breite", "Länge"},
        {"LATITUD", "LONGITUD"}, {"GPSLatitude", "GPSLongitude"}, {"Y", "X"}};
    static const char *const refs[][2] = {
        {"N/S", "E/W"}, {"LatRef", "LonRef"}, {"", ""}, {"This", "That"}};
    const char *const *headings = PICK(writer, pairs);
    const char *const *ref = PICK(writer, refs);
    const enum signing signing = (enum signing)rng_below(&writer->rng, 3);
    for (unsigned axis = 0; axis < 2; axis++) {
        const char *word = hemisphere(writer->samples[0].degrees[axis], axis, style / 18);
        struct cell *cells =
            add_column(sheet, signing == SIGN_IN_HEADING ? cell_of("%s (%s)", headings[axis], word)
                                                         : cell_of("%s", headings[axis]));
        struct cell *letters =
            signing == SIGN_IN_COLUMN ? add_column(sheet, cell_of("%s", ref[axis])) : NULL;
        for (unsigned i = 0; i < writer->count; i++) {
            const double degrees = writer->samples[i].degrees[axis];
            cells[i] = signing == SIGN_IN_CELL ? spell_angle(writer, degrees, axis, style)
                                               : magnitude(writer, degrees, style);
            if (letters != NULL)
                letters[i] = cell_of("%s", word);
        }
    }
}

static void add_positions(struct writer_state *writer, struct sheet *sheet, unsigned style)
{
    static const char *const headings[] = {"Coordinates", "Location", "Standort", "Lieu",
                                           "Ubicación",   "GPS",      "Link",     "Whereabouts"};
    static const char *const orders[] = {"", " (lat, lon)", " (lon, lat)"};
    static const char *const gaps[] = {", ", "; ", " ", " / "};
    const bool notation = coin(writer);
    const unsigned order = (unsigned)rng_below(&writer->rng, 3);
    const unsigned first = order == 2;
    const char *heading = PICK(writer, headings);
    struct cell *cells = add_column(sheet, cell_of("%s%s", heading, orders[order]));
    for (unsigned i = 0; i < writer->count; i++) {
        const double *degrees = writer->samples[i].degrees;
        const struct cell angles[] = {spell_angle(writer, degrees[first], first, style),
                                      spell_angle(writer, degrees[1 - first], 1 - first, style)};
        cells[i] = notation ? spell_notation(writer, degrees)
                            : cell_of("%s%s%s", angles[0].text, PICK(writer, gaps), angles[1].text);
    }
}

static void write_cell(struct writer_state *writer, const char *text)
{
    const bool quote = strchr(text, writer->separator) != NULL || strchr(text, '"') != NULL ||
                       rng_chance(&writer->rng, 1, 8);
    (void)fputs(quote ? "\"" : "", writer->file);
    for (; *text != '\0'; text++)
        (void)fprintf(writer->file, *text == '"' ? "\"%c" : "%c", *text);
    (void)fputs(quote ? "\"" : "", writer->file);
}

static void write_table(struct writer_state *writer)
{
    static const char separators[] = {',', ';', '\t', '|'};
    static const char *const endings[] = {"\n", "\r\n", "\r", "\n\n"};
    static const char *const titles[] = {"Name", "Nom", "Nombre", "TITLE"};
    static struct sheet sheet;
    unsigned order[COLUMNS_MAX] = {0};
    const unsigned style = (unsigned)rng_below(&writer->rng, 90);
    const char *ending = PICK(writer, endings);
    writer->separator = PICK(writer, separators);
    writer->decimal_comma = coin(writer);
    sheet.columns = 0;
    struct cell *labels = add_column(&sheet, cell_of("%s", PICK(writer, titles)));
    struct cell *points = add_column(&sheet, cell_of(coin(writer) ? "Points" : "Punkte"));
    struct cell *lengths = add_column(&sheet, cell_of("Länge (m)"));
    for (unsigned i = 0; i < writer->count; i++) {
        labels[i] = cell_of("%s", names[i][0]);
        points[i] = spell_points(writer, writer->samples[i].points);
        lengths[i] = localised(writer, cell_of("%u.5", i));
    }
    (coin(writer) ? add_angles : add_positions)(writer, &sheet, style);
    for (unsigned i = 0; i < sheet.columns; i++) {
        const uint64_t other = rng_below(&writer->rng, i + 1);
        order[i] = order[other];
        order[other] = i;
    }
    if (coin(writer))
        (void)fprintf(writer->file, "Summer hunt%c%s", writer->separator, ending);
    for (unsigned row = 0; row <= writer->count; row++) {
        for (unsigned i = 0; i < sheet.columns; i++) {
            if (i > 0)
                (void)fputc(writer->separator, writer->file);
            write_cell(writer, sheet.cells[order[i]][row].text);
        }
        (void)fputs(ending, writer->file);
    }
}

/* --- Map formats ------------------------------------------------------------------------------ */

static void write_gpx(struct writer_state *writer)
{
    (void)fputs("<?xml version='1.0'?>\n<gpx><trk/>\n", writer->file);
    for (unsigned i = 0; i < writer->count; i++) {
        const struct sample *sample = &writer->samples[i];
        (void)fprintf(writer->file, "<wpt lon='%.7f' lat='%.9f'><points>%u</points>",
                      sample->degrees[1], sample->degrees[0], sample->points);
        (void)fprintf(writer->file,
                      coin(writer)
                          ? "<name>%s</name></wpt>\n"
                          : "<name>GC1</name><g:cache><g:name>%s</g:name></g:cache></wpt>\n",
                      names[i][0]);
    }
    (void)fputs("</gpx>", writer->file);
}

static void write_kml(struct writer_state *writer)
{
    static const char *const commas[] = {",", ", ", " ,\n\t"};
    (void)fputs("<kml><Document><name>Map</name>\n", writer->file);
    for (unsigned i = 0; i < writer->count; i++) {
        const struct sample *sample = &writer->samples[i];
        const char *comma = PICK(writer, commas);
        (void)fprintf(writer->file,
                      "<Placemark><name><![CDATA[%s]]></name><ExtendedData><Data "
                      "name='Points'><value>%s</value></Data></ExtendedData>",
                      names[i][0], spell_points(writer, sample->points).text);
        (void)fprintf(writer->file,
                      "<Point><coordinates>\n  %.7f%s%.7f%s\n</coordinates></Point></Placemark>\n",
                      sample->degrees[1], comma, sample->degrees[0], coin(writer) ? ",0" : "");
    }
    (void)fputs("</Document></kml>", writer->file);
}

static void write_geojson(struct writer_state *writer)
{
    (void)fputs("{\"type\":\"FeatureCollection\",\"features\":[", writer->file);
    for (unsigned i = 0; i < writer->count; i++) {
        const struct sample *sample = &writer->samples[i];
        (void)fprintf(writer->file, "%s\n{\"type\":\"Feature\",\"properties\":{\"points\":%u,",
                      i > 0 ? "," : "", sample->points);
        (void)fprintf(writer->file,
                      coin(writer) ? "\"name\":\"%s\"}," : "\"location\":{\"name\":\"%s\"}},",
                      names[i][0]);
        (void)fprintf(
            writer->file,
            coin(writer)
                ? "\"geometry\":{\"type\":\"Point\",\"coordinates\":[%.7f,%.7f,3]}}"
                : "\"geometry\":{\"type\":\"MultiPoint\",\"coordinates\":[[%.10e,%.10e]]}}",
            sample->degrees[1], sample->degrees[0]);
    }
    (void)fputs("]}", writer->file);
}

/* --- Files ------------------------------------------------------------------------------------ */

static char *encode(char *text, const char *encoding, size_t *size)
{
    size_t capacity = 2 * *size + 2;
    char *bytes = malloc(capacity), *out = bytes;
    const iconv_t converter = iconv_open(encoding, "UTF-8");
    assert_true(bytes != NULL && converter != (iconv_t)-1);
    assert_int_equal(iconv(converter, &text, size, &out, &capacity), 0);
    assert_int_equal(iconv_close(converter), 0);
    *size = (size_t)(out - bytes);
    return bytes;
}

static bool matches(const struct writer_state *writer, const struct import_places *places)
{
    bool same = places->count == writer->count && places->faults.count == 0;
    for (unsigned i = 0; same && i < writer->count; i++) {
        const struct import_place *place = &places->list[i];
        const struct sample *sample = &writer->samples[i];
        same = fabs(place->latitude - sample->degrees[0] * 1e7) <= TOLERANCE &&
               fabs(place->longitude - sample->degrees[1] * 1e7) <= TOLERANCE &&
               place->points == sample->points && strcmp(place->id.text, names[i][1]) == 0;
    }
    return same;
}

static void check_seed(uint64_t seed)
{
    static void (*const formats[])(struct writer_state *) = {write_table, write_table,  write_table,
                                                             write_table, write_table,  write_gpx,
                                                             write_kml,   write_geojson};
    static const char *const encodings[] = {"UTF-8", "UTF-8", "UTF-16", "UTF-16BE", "WINDOWS-1252"};
    char *text = NULL;
    size_t size;
    struct writer_state writer = {.file = open_memstream(&text, &size)};
    assert_non_null(writer.file);
    rng_init(&writer.rng, seed);
    choose_places(&writer);
    void (*const format)(struct writer_state *) = PICK(&writer, formats);
    format(&writer);
    assert_int_equal(fclose(writer.file), 0);
    char *bytes = encode(text, PICK(&writer, encodings), &size);
    if (format == write_kml && coin(&writer)) {
        const struct archived entry = {"doc.kml", bytes, size, .stored = coin(&writer)};
        char *archive = write_zip(&entry, 1, &size);
        free(bytes);
        bytes = archive;
    }
    struct import_places places = read_bytes(bytes, size);
    if (!matches(&writer, &places))
        fail_msg("seed %" PRIu64 ": %s\n%s", seed,
                 places.faults.count > 0 ? places.faults.list[0].detail : "misread", text);
    places_fini(&places);
    free(bytes);
    free(text);
}

TEST(random_places_are_read_back)
{
    const uint64_t first = environment_number("CAIRN_SEED", 1);
    const uint64_t count = environment_number("CAIRN_SEEDS", SEEDS);
    for (uint64_t i = 0; i < count; i++)
        check_seed(first + i);
}
