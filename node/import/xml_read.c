/* Reader of the XML formats that list places: GPX, KML and IOF XML. The root element decides. */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/import/readers.h"
#include "node/import/xml_reading.h"

/* Some programs omit the kml element. */
static const struct xml_dialect {
    const char *root, *form;
    void (*start)(struct xml_reading *reading, const char *name, const char **attributes);
    enum status (*end)(struct xml_reading *reading, const char *name);
} dialects[] = {
    {"gpx", "GPX", gpx_start, gpx_end},       {"kml", "KML", kml_start, kml_end},
    {"Document", "KML", kml_start, kml_end},  {"Folder", "KML", kml_start, kml_end},
    {"Placemark", "KML", kml_start, kml_end}, {"CourseData", "IOF XML", iof_start, iof_end},
};

struct xml_parsing {
    struct xml_parser parser;
    struct xml_reading reading;
    const struct xml_dialect *dialect;
    size_t used; /* of reading.text */
};

void xml_begin_place(struct xml_reading *reading)
{
    reading->place_depth = reading->depth;
    fields_begin(&reading->fields, reading->line, &reading->places->ignored);
}

void xml_offer(struct xml_reading *reading, const char *name)
{
    if (reading->text[0] == '\0')
        return;
    const struct heading heading = heading_read(name);
    fields_offer(&reading->fields, &heading, reading->text, CELL_TEXT);
}

static void begin_root(struct xml_parsing *parsing, const char *name)
{
    for (size_t i = 0; i < sizeof dialects / sizeof dialects[0]; i++) {
        if (strcmp(name, dialects[i].root) == 0)
            parsing->dialect = &dialects[i];
    }
    if (parsing->dialect != NULL)
        places_add_form(parsing->reading.places, parsing->dialect->form);
    else if (strcasecmp(name, "html") == 0)
        xml_refuse(&parsing->parser, fault_unknown_format__html);
    else
        xml_refuse(&parsing->parser, fault_unknown_format__xml);
}

static void on_start(void *context, const char *name, const char **attributes)
{
    struct xml_parsing *parsing = context;
    struct xml_reading *reading = &parsing->reading;
    parsing->used = 0;
    reading->truncated = false;
    reading->line = parsing->parser.line;
    reading->depth = parsing->parser.depth;
    if (reading->depth == 1)
        begin_root(parsing, name);
    if (parsing->dialect != NULL)
        parsing->dialect->start(reading, name, attributes);
}

static void on_text(void *context, const char *text, size_t length)
{
    struct xml_parsing *parsing = context;
    struct xml_reading *reading = &parsing->reading;
    for (size_t i = 0; i < length; i++) {
        const bool space = text[i] == ' ' || text[i] == '\n' || text[i] == '\t';
        if (parsing->used == sizeof reading->text - 1)
            reading->truncated |= !space;
        else if (parsing->used > 0 || !space)
            reading->text[parsing->used++] = text[i];
    }
}

static void on_end(void *context, const char *name)
{
    struct xml_parsing *parsing = context;
    struct xml_reading *reading = &parsing->reading;
    reading->depth = parsing->parser.depth;
    /* The last character may have been truncated. */
    reading->text[utf8_prefix(reading->text, parsing->used)] = '\0';
    xml_fail(&parsing->parser, parsing->dialect->end(reading, name));
    if (reading->depth == reading->place_depth)
        reading->place_depth = 0;
    parsing->used = 0;
    reading->truncated = false;
}

enum status xml_read(struct import_places *places, const char *text, size_t size, bool archived)
{
    static const struct xml_handlers handlers = {on_start, on_text, on_end};
    /* The text is already UTF-8, whatever it declares. */
    struct xml_parsing parsing = {
        .parser = {.encoding = "UTF-8", .interrupt = &places->interrupt},
        .reading = {.places = places, .source = text, .size = size, .archived = archived}};
    struct xml_parser *parser = &parsing.parser;
    (void)xml_parse(parser, &handlers, &parsing, text, size);
    free(parsing.reading.iof.courses);
    if (parser->status != STATUS_INVALID)
        return parser->status;
    hunt_fault(&places->faults, parser->line, "",
               parser->refusal != NULL ? parser->refusal() : fault_damaged__xml(parser->malformed));
    return STATUS_OK;
}
