/* XML reader for GPX and KML, on top of expat. Nothing outside the file is ever read, and a
 * DOCTYPE, which could declare entities, is rejected. */
#include <string.h>
#include <strings.h>

#include <expat.h>

#include "cluster/hunt/definition.h"
#include "node/import/readers.h"
#include "node/import/xml_memory.h"
#include "node/import/xml_reading.h"

struct xml_parsing {
    XML_Parser parser;
    struct xml_reading reading;
    enum status status; /* from the dialect */
    fault_fn *refusal;  /* why parsing was stopped, or NULL */
    bool kml;
    size_t used; /* of reading.text */
};

/* expat 2.9 deprecates the older function. */
static uint32_t current_line(XML_Parser parser)
{
#if XML_MAJOR_VERSION > 2 || XML_MINOR_VERSION >= 9
    return (uint32_t)XML_GetCurrentLineNumber64(parser);
#else
    return (uint32_t)XML_GetCurrentLineNumber(parser);
#endif
}

const char *xml_attribute(const char **attributes, const char *name)
{
    for (; attributes[0] != NULL; attributes += 2) {
        if (strcmp(attributes[0], name) == 0)
            return attributes[1];
    }
    return "";
}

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
    fields_offer(&reading->fields, &heading, reading->text, false);
}

/* --- Handlers --------------------------------------------------------------------------------- */

static const char *local_name(const char *name)
{
    const char *colon = strchr(name, ':');
    return colon != NULL ? colon + 1 : name;
}

static void stop(struct xml_parsing *parsing, fault_fn *refusal)
{
    if (parsing->refusal == NULL)
        parsing->refusal = refusal;
    (void)XML_StopParser(parsing->parser, XML_FALSE);
}

static void on_doctype(void *context, const char *name, const char *system_id,
                       const char *public_id, int has_subset)
{
    (void)system_id, (void)public_id, (void)has_subset;
    stop(context,
         strcasecmp(name, "html") == 0 ? fault_unknown_format__html : fault_syntax__doctype);
}

/* Some programs omit the kml element. */
static void begin_root(struct xml_parsing *parsing, const char *name)
{
    parsing->kml = strcmp(name, "kml") == 0 || strcmp(name, "Document") == 0 ||
                   strcmp(name, "Folder") == 0 || strcmp(name, "Placemark") == 0;
    if (parsing->kml || strcmp(name, "gpx") == 0)
        places_add_form(parsing->reading.places, parsing->kml ? "KML" : "GPX");
    else if (strcasecmp(name, "html") == 0)
        stop(parsing, fault_unknown_format__html);
    else
        stop(parsing, fault_unknown_format__xml);
}

static void on_start(void *context, const char *full_name, const char **attributes)
{
    struct xml_parsing *parsing = context;
    struct xml_reading *reading = &parsing->reading;
    const char *name = local_name(full_name);
    parsing->used = 0;
    reading->truncated = false;
    reading->line = current_line(parsing->parser);
    if (++reading->depth == 1)
        begin_root(parsing, name);
    if (parsing->kml)
        kml_start(reading, name, attributes);
    else
        gpx_start(reading, name, attributes);
}

static void on_text(void *context, const char *text, int length)
{
    struct xml_parsing *parsing = context;
    struct xml_reading *reading = &parsing->reading;
    for (int i = 0; i < length; i++) {
        const bool space = text[i] == ' ' || text[i] == '\n' || text[i] == '\t';
        if (parsing->used == sizeof reading->text - 1)
            reading->truncated |= !space;
        else if (parsing->used > 0 || !space)
            reading->text[parsing->used++] = text[i];
    }
}

static void on_end(void *context, const char *full_name)
{
    struct xml_parsing *parsing = context;
    struct xml_reading *reading = &parsing->reading;
    const char *name = local_name(full_name);
    /* The last character may have been truncated. */
    reading->text[utf8_prefix(reading->text, parsing->used)] = '\0';
    if (parsing->status == STATUS_OK)
        parsing->status = parsing->kml ? kml_end(reading, name) : gpx_end(reading, name);
    if (parsing->status != STATUS_OK)
        stop(parsing, NULL);
    if (reading->depth-- == reading->place_depth)
        reading->place_depth = 0;
    parsing->used = 0;
    reading->truncated = false;
}

/* --- The document ----------------------------------------------------------------------------- */

/* Returns false after an error. */
static bool feed(struct xml_parsing *parsing, const char *text, size_t size)
{
    for (; size > IMPORT_CHUNK_BYTES; text += IMPORT_CHUNK_BYTES, size -= IMPORT_CHUNK_BYTES) {
        if (import_is_interrupted(&parsing->reading.places->interrupt)) {
            parsing->status = STATUS_TOO_LARGE;
            return false;
        }
        if (XML_Parse(parsing->parser, text, (int)IMPORT_CHUNK_BYTES, XML_FALSE) != XML_STATUS_OK)
            return false;
    }
    return XML_Parse(parsing->parser, text, (int)size, XML_TRUE) == XML_STATUS_OK;
}

static void parse(struct xml_parsing *parsing, const char *text, size_t size)
{
    struct hunt_faults *faults = &parsing->reading.places->faults;
    XML_SetUserData(parsing->parser, parsing);
    XML_SetStartDoctypeDeclHandler(parsing->parser, on_doctype);
    XML_SetElementHandler(parsing->parser, on_start, on_end);
    XML_SetCharacterDataHandler(parsing->parser, on_text);
    if (feed(parsing, text, size) || parsing->status != STATUS_OK)
        return;
    const uint32_t line = current_line(parsing->parser);
    if (parsing->refusal != NULL)
        hunt_fault(faults, line, "", parsing->refusal());
    else if (XML_GetErrorCode(parsing->parser) == XML_ERROR_NO_MEMORY)
        hunt_fault(faults, line, "", fault_file_too_large__xml());
    else
        hunt_fault(faults, line, "",
                   fault_damaged__xml(XML_ErrorString(XML_GetErrorCode(parsing->parser))));
}

enum status xml_read(struct import_places *places, const char *text, size_t size, bool archived)
{
    /* The text is already UTF-8, whatever it declares. */
    struct xml_parsing parsing = {.parser = XML_ParserCreate_MM("UTF-8", &xml_memory, NULL),
                                  .reading = {.places = places, .archived = archived}};
    if (parsing.parser == NULL)
        return STATUS_NO_MEMORY;
    parse(&parsing, text, size);
    XML_ParserFree(parsing.parser);
    return parsing.status;
}
