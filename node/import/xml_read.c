/* GPX and KML reader, on top of expat. Namespace prefixes are ignored. Nothing outside the file is
 * ever read, and a DOCTYPE, which could declare entities, is rejected. */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include <expat.h>

#include "cluster/hunt/definition.h"
#include "node/import/readers.h"

struct xml_reading {
    XML_Parser parser;
    struct import_places *places;
    enum status status;  /* from places_take */
    const char *refusal; /* why parsing was stopped, or NULL */
    bool kml;
    unsigned depth;

    /* The current place. */
    unsigned place_depth; /* 0 outside a place */
    struct place_fields fields;
    unsigned points; /* Point elements in it */
    bool in_point;
    unsigned data_rank; /* of the next value */

    /* The text of the innermost element. */
    char text[PLACE_FIELD_BYTES];
    size_t used;

    unsigned routes, tracks, shapes, links;
};

static const char *local_name(const char *name)
{
    const char *colon = strchr(name, ':');
    return colon != NULL ? colon + 1 : name;
}

static const char *attribute(const char **attributes, const char *name)
{
    for (; attributes[0] != NULL; attributes += 2) {
        if (strcmp(attributes[0], name) == 0)
            return attributes[1];
    }
    return "";
}

static void stop(struct xml_reading *reading, const char *refusal)
{
    if (reading->refusal == NULL)
        reading->refusal = refusal;
    (void)XML_StopParser(reading->parser, XML_FALSE);
}

static void on_doctype(void *context, const char *name, const char *system_id,
                       const char *public_id, int has_subset)
{
    (void)system_id, (void)public_id, (void)has_subset;
    stop(context, strcasecmp(name, "html") == 0 ? "this is a web page: download the file itself"
                                                : "a DOCTYPE is not allowed: delete it");
}

/* --- Start tags ------------------------------------------------------------------------------- */

static void begin_root(struct xml_reading *reading, const char *name)
{
    reading->kml = strcmp(name, "kml") == 0;
    if (!reading->kml && strcmp(name, "gpx") != 0)
        stop(reading, strcasecmp(name, "html") == 0 ? "this is a web page: download the file itself"
                                                    : "this XML is neither GPX nor KML");
    (void)snprintf(reading->places->form, sizeof reading->places->form, "%s",
                   reading->kml ? "KML" : "GPX");
}

static void begin_place(struct xml_reading *reading)
{
    reading->place_depth = reading->depth;
    reading->points = 0;
    reading->in_point = false;
    reading->data_rank = 0;
    place_begin(&reading->fields, (uint32_t)XML_GetCurrentLineNumber(reading->parser));
}

static void begin_gpx(struct xml_reading *reading, const char *name, const char **attributes)
{
    if (reading->depth != 2)
        return;
    reading->routes += strcmp(name, "rte") == 0;
    reading->tracks += strcmp(name, "trk") == 0;
    if (strcmp(name, "wpt") != 0)
        return;
    const char *latitude = attribute(attributes, "lat");
    const char *longitude = attribute(attributes, "lon");
    begin_place(reading);
    reading->points = 1;
    place_set(&reading->fields, PLACE_FIELD_LATITUDE, latitude, strlen(latitude));
    place_set(&reading->fields, PLACE_FIELD_LONGITUDE, longitude, strlen(longitude));
}

static void begin_kml(struct xml_reading *reading, const char *name, const char **attributes)
{
    reading->links += strcmp(name, "NetworkLink") == 0;
    if (reading->place_depth == 0) {
        if (strcmp(name, "Placemark") == 0)
            begin_place(reading);
        return;
    }
    if (strcmp(name, "Point") == 0) {
        reading->points++;
        reading->in_point = true;
    } else if (strcmp(name, "Data") == 0 || strcmp(name, "SimpleData") == 0) {
        reading->data_rank = heading_rank(attribute(attributes, "name"));
    }
}

static void on_start(void *context, const char *full_name, const char **attributes)
{
    struct xml_reading *reading = context;
    const char *name = local_name(full_name);
    reading->used = 0;
    if (++reading->depth == 1)
        begin_root(reading, name);
    else if (reading->kml)
        begin_kml(reading, name, attributes);
    else
        begin_gpx(reading, name, attributes);
}

static void on_text(void *context, const char *text, int length)
{
    struct xml_reading *reading = context;
    const size_t capacity = sizeof reading->text - reading->used;
    const size_t kept = (size_t)length < capacity ? (size_t)length : capacity;
    if (reading->place_depth == 0)
        return;
    memcpy(reading->text + reading->used, text, kept);
    reading->used += kept;
}

/* --- End tags --------------------------------------------------------------------------------- */

/* Parses "13.3777,52.5163,34", ignoring the height. */
static void take_coordinates(struct xml_reading *reading)
{
    const char *text = reading->text + strspn(reading->text, " \n\t");
    const size_t longitude = strcspn(text, ", \n\t");
    const char *rest = text + longitude + (text[longitude] == ',');
    place_set(&reading->fields, PLACE_FIELD_LONGITUDE, text, longitude);
    place_set(&reading->fields, PLACE_FIELD_LATITUDE, rest, strcspn(rest, ", \n\t"));
}

static void end_place(struct xml_reading *reading)
{
    reading->place_depth = 0;
    if (reading->points == 0) {
        reading->shapes++;
        return;
    }
    if (reading->points > 1) {
        hunt_fault(&reading->places->faults, reading->fields.line, "",
                   "this placemark has several points: split it into one for each");
        return;
    }
    reading->status = places_take(reading->places, &reading->fields);
    if (reading->status != STATUS_OK)
        stop(reading, "");
}

static void end_inside(struct xml_reading *reading, const char *name)
{
    unsigned rank = 0;
    if (reading->in_point && strcmp(name, "coordinates") == 0)
        take_coordinates(reading);
    else if (strcmp(name, "Point") == 0)
        reading->in_point = false;
    else if (reading->depth == reading->place_depth + 1)
        rank = heading_rank(name);
    else if (strcmp(name, "value") == 0 || strcmp(name, "SimpleData") == 0)
        rank = reading->data_rank;
    if (rank > 0)
        place_offer(&reading->fields, rank, reading->text, strlen(reading->text));
}

static void on_end(void *context, const char *full_name)
{
    struct xml_reading *reading = context;
    const size_t capacity = sizeof reading->text - 1;
    /* The last character may have been truncated. */
    reading->text[utf8_prefix(reading->text, reading->used < capacity ? reading->used : capacity)] =
        '\0';
    if (reading->place_depth > 0 && reading->depth == reading->place_depth)
        end_place(reading);
    else if (reading->place_depth > 0)
        end_inside(reading, local_name(full_name));
    reading->used = 0;
    reading->depth--;
}

/* --- The document ----------------------------------------------------------------------------- */

static void leave_out(struct import_places *places, unsigned count, const char *one,
                      const char *more)
{
    if (count > 0)
        places_leave_out(places, "%u %s", count, count == 1 ? one : more);
}

static void parse(struct xml_reading *reading, const char *text, size_t size)
{
    XML_SetUserData(reading->parser, reading);
    XML_SetStartDoctypeDeclHandler(reading->parser, on_doctype);
    XML_SetElementHandler(reading->parser, on_start, on_end);
    XML_SetCharacterDataHandler(reading->parser, on_text);
    if (XML_Parse(reading->parser, text, (int)size, XML_TRUE) == XML_STATUS_OK)
        return;
    const uint32_t line = (uint32_t)XML_GetCurrentLineNumber(reading->parser);
    if (reading->status != STATUS_OK)
        return;
    if (reading->refusal != NULL)
        hunt_fault(&reading->places->faults, line, "", "%s", reading->refusal);
    else
        hunt_fault(&reading->places->faults, line, "",
                   "malformed XML, so the rest of the file is ignored: %s",
                   XML_ErrorString(XML_GetErrorCode(reading->parser)));
}

enum status xml_read(struct import_places *places, const char *text, size_t size)
{
    /* The text is already UTF-8, whatever it declares. */
    struct xml_reading reading = {.places = places, .parser = XML_ParserCreate("UTF-8")};
    if (reading.parser == NULL)
        return STATUS_NO_MEMORY;
    parse(&reading, text, size);
    XML_ParserFree(reading.parser);
    leave_out(places, reading.routes, "route", "routes");
    leave_out(places, reading.tracks, "track", "tracks");
    leave_out(places, reading.shapes, "placemark that is not a point",
              "placemarks that are not points");
    leave_out(places, reading.links, "link to another file", "links to other files");
    return reading.status;
}
